---
- name: configure | Write the program, the settings and the service of the probe
  fraiseql.resilience.files:
    files:
      - {dest: /etc/fraiseql-resilience, directory: true, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience, directory: true, mode: "0755"}
      - {dest: /var/lib/fraiseql-resilience, directory: true, owner: "{{ __observer_owner }}", group: "{{ __observer_owner }}", mode: "0755"}
      - {dest: /var/lib/fraiseql-resilience-probe, directory: true, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/probe.py, copy: probe.py, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/api_probe.py, copy: api_probe.py, mode: "0755"}
      - {dest: /etc/systemd/system/resilience-probe@.service, template: "resilience-probe@.service.j2"}
      # The commands of runbooks log in with it.
      - {dest: /etc/fraiseql-resilience/pg_service.conf, content: "{{ __observer_service }}", mode: "0640"}
      - {dest: /etc/fraiseql-resilience/observer.json, content: "{{ __observer_descriptor | ansible.builtin.to_nice_json }}\n"}
  notify: Reload systemd for the probe's service

- name: configure | Write the PostgreSQL passwords for the probe and for monitoring
  fraiseql.resilience.files:
    files:
      - {dest: "{{ __observer_pgpass_path }}", content: "{{ __observer_pgpass }}", owner: "{{ __observer_user }}", mode: "0600"}
  no_log: "{{ resilience_secure_logging | bool }}"

- name: configure | Reload systemd if the probe's unit changed
  ansible.builtin.meta: flush_handlers

---
- name: configure | Write the program and the service of the fast failover
  fraiseql.resilience.files:
    files:
      - {dest: /etc/fraiseql-resilience, directory: true, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience, directory: true, mode: "0755"}
      - {dest: "{{ __fast_failover_copies }}", directory: true, mode: "0755"}
      - {dest: "{{ __fast_failover_program }}", program: fast_failover.py, mode: "0755"}
      - {dest: /etc/systemd/system/resilience-fast-failover.service, template: resilience-fast-failover.service.j2}
  notify: Restart the fast failover

- name: configure | Write the settings of the fast failover
  fraiseql.resilience.files:
    files:
      - dest: /etc/fraiseql-resilience/fast_failover.json
        content: "{{ __fast_failover_settings | to_nice_json }}\n"
        group: "{{ __fast_failover_user }}"
        mode: "0640"
  notify: Restart the fast failover
  no_log: "{{ resilience_secure_logging | bool }}"

- name: configure | Let the observer fence, sign and page
  when: __fast_failover_fences
  block:
    - name: configure | Copy fence agents that belong to no package
      fraiseql.resilience.files:
        files:
          - {dest: "{{ __fast_failover_copies }}/{{ item.0 }}", directory: true, mode: "0755"}
          - {dest: "{{ __fast_failover_copies }}/{{ item.0 }}/{{ item.1 | basename }}", copy: "{{ item.1 }}", group: "{{ __fast_failover_user }}", mode: "0750"}
      loop: "{{ resilience_layout.members | zip(__fast_failover_agents | map(attribute='path')) | selectattr('1', 'match', '/(?!usr/)') }}"
      notify: Restart the fast failover
      # A script may contain a password.
      diff: false

    - name: configure | Create the key that signs the evidence of a fence
      ansible.builtin.command:
        argv: [ssh-keygen, -q, -t, ed25519, -N, "", -C, "fast failover of {{ inventory_hostname }}", -f, "{{ __fast_failover_key }}"]
        creates: "{{ __fast_failover_key }}"

    - name: configure | Let the fast failover read its key
      ansible.builtin.file:
        path: "{{ __fast_failover_key }}"
        owner: root
        group: "{{ __fast_failover_user }}"
        mode: "0640"
      when: not ansible_check_mode

    - name: configure | Let the node exporter read whether a member was fenced
      fraiseql.resilience.owned_files:
        files:
          - {dest: "{{ resilience_host.settings.backup_metrics_directory }}", state: directory, mode: "0755"}
          - dest: "{{ resilience_host.settings.backup_metrics_directory }}/resilience_fast_failover.prom"
            src: "{{ __fast_failover_directory }}/metrics.prom"
            state: link
      when: resilience_layout.monitoring and not ansible_check_mode

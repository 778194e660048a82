---
- name: install | Install exporters, Prometheus and Alertmanager
  ansible.builtin.include_role:
    name: fraiseql.resilience.cluster
    tasks_from: packages.yml
  vars:
    resilience_packages: "{{ resilience_host.packages.monitoring }}"

- name: install | Install the host's certificate and let the monitoring programs read it
  ansible.builtin.include_role:
    name: fraiseql.resilience.tls
  vars:
    __tls_identity: monitoring_tls
    tls_readers: [prometheus]
  # In check mode, the user may not exist yet, because a package creates it.
  when: not (ansible_check_mode and __resilience_apt | default({}) is changed)

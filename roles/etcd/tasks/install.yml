---
- name: install | Install etcd and its client
  ansible.builtin.include_role:
    name: fraiseql.resilience.cluster
    tasks_from: packages.yml
  vars:
    resilience_packages: "{{ resilience_host.packages.etcd }}"

- name: install | Install the host's certificate and let etcd read it
  ansible.builtin.include_role:
    name: fraiseql.resilience.tls
  vars:
    tls_readers: [etcd]
    tls_notify: [Restart etcd]
  when: not (ansible_check_mode and __resilience_apt | default({}) is changed)

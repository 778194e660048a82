---
- name: install | Install Python, and the program that signs evidence
  ansible.builtin.include_role:
    name: fraiseql.resilience.cluster
    tasks_from: packages.yml
  vars:
    resilience_packages: "{{ resilience_host.packages.fast_failover }}"

# etcd needs a certificate. This one, unlike the host's own, opens neither backups nor etcd's peers.
- name: install | Install the certificate of monitoring
  ansible.builtin.include_role:
    name: fraiseql.resilience.tls
  vars:
    __tls_identity: monitoring_tls
  when: __fast_failover_fences

- name: install | Create the Linux user of the fast failover
  ansible.builtin.user:
    name: "{{ __fast_failover_user }}"
    system: true
    create_home: false
    home: /nonexistent
    shell: /usr/sbin/nologin
  register: __fast_failover_made

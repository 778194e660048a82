---
- name: install | Install Python and the programs that the responder uses
  ansible.builtin.include_role:
    name: fraiseql.resilience.cluster
    tasks_from: packages.yml
  vars:
    resilience_packages: "{{ resilience_host.packages.responder }}"

- name: install | Install the certificate of monitoring
  ansible.builtin.include_role:
    name: fraiseql.resilience.tls
  vars:
    __tls_identity: monitoring_tls

- name: install | Create the Linux user of the responder
  ansible.builtin.user:
    name: "{{ __responder_user }}"
    system: true
    create_home: false
    home: /nonexistent
    shell: /usr/sbin/nologin
  register: __responder_made

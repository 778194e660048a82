---
- name: install | Install the PostgreSQL driver and client
  ansible.builtin.include_role:
    name: fraiseql.resilience.cluster
    tasks_from: packages.yml
  vars:
    resilience_packages: "{{ resilience_host.packages.observer }}"

- name: install | Create the Linux user of the probe
  ansible.builtin.user:
    name: "{{ __observer_user }}"
    system: true
    create_home: false
    home: /nonexistent
    shell: /usr/sbin/nologin

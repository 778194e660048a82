---
- name: install | Install PostgreSQL and its Python driver
  ansible.builtin.include_role:
    name: fraiseql.resilience.cluster
    tasks_from: packages.yml
  vars:
    resilience_packages: "{{ resilience_host.packages.postgresql }}"

- name: install | Install the host's certificate and let PostgreSQL read it
  ansible.builtin.include_role:
    name: fraiseql.resilience.tls
  vars:
    tls_readers: [postgres]
    tls_notify: [Reload PostgreSQL]
  when: not __postgresql_uninstalled

---
- name: install | Install PgBouncer, HAProxy and the PostgreSQL driver
  ansible.builtin.include_role:
    name: fraiseql.resilience.cluster
    tasks_from: packages.yml
  vars:
    resilience_packages: "{{ resilience_host.packages.gateway }}"

- name: install | Allow PgBouncer to read the host's TLS key
  ansible.builtin.user:
    name: postgres
    groups: ["{{ resilience_host.tls.group }}"]
    append: true
  notify: Restart PgBouncer
  # In check mode, the group may not exist yet.
  when: __tls_there.stdout | length > 0 or not ansible_check_mode

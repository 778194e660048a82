---
- name: run | Restart HAProxy and PgBouncer if their settings changed
  ansible.builtin.meta: flush_handlers

- name: run | Start and enable HAProxy and PgBouncer
  fraiseql.resilience.units:
    names: [haproxy.service, pgbouncer.service]

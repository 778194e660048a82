---
- name: run | Restart the fast failover if its files changed
  ansible.builtin.meta: flush_handlers

- name: run | Start and enable the fast failover
  fraiseql.resilience.units:
    names: [resilience-fast-failover.service]

---
- name: Restart the fast failover
  fraiseql.resilience.units:
    names: [resilience-fast-failover.service]
    state: restarted
  when: not ansible_check_mode

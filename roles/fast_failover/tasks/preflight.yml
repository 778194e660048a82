---
- name: preflight | Check that the cluster has Patroni, and a fence agent for each member
  fraiseql.resilience.require:
    that: resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'fast_failover') | length == 0
    message: "{{ resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'fast_failover') }}"
    kind: input

---
- name: preflight | Check that the cluster has the hosts that an observer needs
  fraiseql.resilience.require:
    that: resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'observer') | length == 0
    message: "{{ resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'observer') }}"
    kind: input

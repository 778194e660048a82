---
- name: preflight | Check that the cluster has the hosts that an observer needs
  fraiseql.resilience.require:
    that: __resilience_placed | fraiseql.resilience.layout_problem('observer') | length == 0
    message: "{{ __resilience_placed | fraiseql.resilience.layout_problem('observer') }}"
    kind: input

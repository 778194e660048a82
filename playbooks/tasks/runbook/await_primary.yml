---
# Included on the observer. Waits until exactly one member accepts writes. Registers: cluster.
- name: runbook | await_primary | Read the cluster's state from the observer
  fraiseql.resilience.cluster_info:
    primary_within: 5
  register: cluster

- name: runbook | await_primary | Check that the cluster has a primary
  fraiseql.resilience.require:
    that: cluster.primary is not none
    message: >-
      {{ resilience_cluster }} has no primary: {{ cluster.hazards | map(attribute='detail') | join('; ') }}
    next_playbook: "{{ cluster.hazards | map(attribute='playbook') | first | default('detect') }}"

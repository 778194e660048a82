---
- name: preflight | Check that the cluster has the hosts that Patroni needs
  fraiseql.resilience.require:
    that: resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'patroni') | length == 0
    message: "{{ resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'patroni') }}"
    kind: input

- name: preflight | Check that Patroni's timeouts prevent a second primary
  fraiseql.resilience.require:
    that:
      - patroni_ttl_seconds | int >= 20
      - patroni_loop_wait_seconds | int >= 1
      - patroni_retry_timeout_seconds | int >= 3
      - patroni_loop_wait_seconds | int + 2 * patroni_retry_timeout_seconds | int <= patroni_ttl_seconds | int
    message: >-
      patroni_loop_wait_seconds ({{ patroni_loop_wait_seconds }}) + 2 × patroni_retry_timeout_seconds
      ({{ patroni_retry_timeout_seconds }}) must be at most patroni_ttl_seconds ({{ patroni_ttl_seconds }}), which is at least 20; otherwise
      two members could be primary at once
    kind: input

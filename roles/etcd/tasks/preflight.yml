---
- name: preflight | Check that the cluster has the hosts that etcd needs
  fraiseql.resilience.require:
    that: resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'etcd') | length == 0
    message: "{{ resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'etcd') }}"
    kind: input

- name: preflight | Check that etcd's election timeout is at least 5 heartbeats
  fraiseql.resilience.require:
    that: etcd_election_ms | int >= 5 * etcd_heartbeat_ms | int
    message: >-
      etcd_election_ms ({{ etcd_election_ms }}) must be at least five times etcd_heartbeat_ms ({{ etcd_heartbeat_ms }}), else etcd does
      not start. Possible: {{ 5 * etcd_heartbeat_ms | int }} or more
    kind: input

- name: preflight | Check that resilience_etcd_password is set and has no space or colon
  fraiseql.resilience.require:
    that: resilience_etcd_password | default('', true) is match('[^\\s:]+$')
    message: >-
      resilience_etcd_password {{ 'must not contain a space or a colon' if resilience_etcd_password | default('', true)
      else 'is missing. Patroni needs it to log in to etcd' }}
    kind: input
    next_step: >-
      set resilience_etcd_password for the whole cluster, for example to the output of: openssl rand -hex 24

---
- name: preflight | Check that the cluster has the hosts that the gateway needs
  fraiseql.resilience.require:
    that: resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'gateway') | length == 0
    message: "{{ resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'gateway') }}"
    kind: input

- name: preflight | Check that the gateway detects a lost primary soon enough
  fraiseql.resilience.require:
    that:
      - gateway_check_interval_ms | int >= 50
      - 2 * (gateway_check_interval_ms | int + gateway_check_timeout_ms | int) <= 2000
    message: >-
      The gateway would detect a lost primary too late, or check too often: gateway_check_interval_ms is {{ gateway_check_interval_ms }},
      gateway_check_timeout_ms is {{ gateway_check_timeout_ms }}. Possible: an interval of 50 or more, and a sum of at most 1000
    kind: input

# HAProxy and PgBouncer accept these values, but clients would fail, some of them only at the next switchover.
- name: preflight | Check that clients can work with the limits of the gateway
  fraiseql.resilience.require:
    that: __gateway_limits_wrong | length == 0
    message: "Clients could not work with these limits of the gateway: {{ __gateway_limits_wrong | join('; ') }}"
    kind: input

- name: preflight | Check that PgBouncer accepts the database names
  fraiseql.resilience.require:
    that: __gateway_odd | length == 0
    message: >-
      gateway_readonly_databases or gateway_session_databases has names that PgBouncer does not accept in its configuration:
      {{ __gateway_odd | join(', ') }}. Possible: letters, digits, and the characters _.-
    kind: input
  vars:
    __gateway_odd: "{{ (gateway_readonly_databases + gateway_session_databases) | reject('match', '[A-Za-z0-9_.-]+$') }}"

- name: preflight | Check that gateway_users names no PostgreSQL role twice
  fraiseql.resilience.require:
    that: __gateway_names | unique | length == __gateway_names | length
    message: >-
      gateway_users names a PostgreSQL role twice, or names the probe's role '{{ resilience_probe_user }}', which is added automatically.
      Given: {{ __gateway_names | join(', ') }}
    kind: input
  vars:
    __gateway_names: "{{ [resilience_probe_user] + gateway_users | map(attribute='name') | list }}"

---
# Included on the observer when the hosts are armed. This is the outage. Needs: plan, token, gateways, gateway (the first of them).
# Registers: hold.
- name: switchover | hold_clients | Let the other gateways wait for the first one
  fraiseql.resilience.gateway_hold:
    <<: &hold
      old_primary: "{{ plan.old_primary }}"
      token: "{{ token }}"
      gateways: "{{ gateways | length }}"
      # PgBouncer refuses a client that waited gateway_query_wait_seconds, so the hold ends sooner.
      deadline: "{{ [gateways | map('extract', resilience_layout.hosts, ['settings', 'gateway_query_wait_seconds']) | min - 5, 5] | max }}"
      pause_timeout: "{{ resilience_switchover_pause_seconds | default(omit, true) }}"
    state: started
  delegate_to: "{{ item }}"
  loop: "{{ gateways[1:] }}"

- name: switchover | hold_clients | Pause clients at the gateways while the primary moves
  fraiseql.resilience.gateway_hold:
    <<: *hold
    state: held
  delegate_to: "{{ gateway }}"
  register: hold
  # Only the old primary, or another gateway, knows why it gave up.
  failed_when: >-
    hold is failed and not (hold.outcome | default('') == 'resumed_on_old_primary'
                            and ('notified' in hold.events | map(attribute='name') or gateways | length > 1))

- name: switchover | hold_clients | Check that the other gateways have held their clients, too
  fraiseql.resilience.gateway_hold:
    <<: *hold
    state: ended
  delegate_to: "{{ item }}"
  loop: "{{ gateways[1:] }}"
  when: hold.outcome != 'resumed_on_old_primary' or 'notified' not in hold.events | map(attribute='name')

- name: switchover | hold_clients | Report why the old primary is still the primary
  fraiseql.resilience.demotion:
    state: awaited
    token: "{{ token }}"
    timeout: 10
  delegate_to: "{{ plan.old_primary }}"
  when: hold.outcome == 'resumed_on_old_primary'

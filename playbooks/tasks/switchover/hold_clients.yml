---
# Included on the observer when the hosts are armed. This is the outage. Needs: plan, token, gateway. Registers: hold.
- name: switchover | hold_clients | Pause clients at the gateway while the primary moves
  fraiseql.resilience.gateway_hold:
    old_primary: "{{ plan.old_primary }}"
    token: "{{ token }}"
    # PgBouncer refuses a client that waited gateway_query_wait_seconds, so the hold ends sooner.
    deadline: "{{ [resilience_layout.hosts[gateway].settings.gateway_query_wait_seconds - 5, 5] | max }}"
    pause_timeout: "{{ resilience_switchover_pause_seconds | default(omit, true) }}"
  delegate_to: "{{ gateway }}"
  register: hold
  # Only the old primary knows why it gave up.
  failed_when: hold is failed and not (hold.outcome | default('') == 'resumed_on_old_primary' and 'notified' in hold.events | map(attribute='name'))

- name: switchover | hold_clients | Report why the old primary is still the primary
  fraiseql.resilience.demotion:
    state: awaited
    token: "{{ token }}"
    timeout: 10
  delegate_to: "{{ plan.old_primary }}"
  when: hold.outcome == 'resumed_on_old_primary'

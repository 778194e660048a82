---
# Included on the observer, before clients are held. Needs: plan, token.
- name: engine_patroni | arm_switchover | Let Patroni use a candidate outside of its home region
  fraiseql.resilience.patroni:
    state: admitted
  delegate_to: "{{ plan.candidate }}"
  when: plan.candidate in resilience_layout.patroni_reserves

- name: engine_patroni | arm_switchover | Tell the primary to ask Patroni for a switchover once clients are paused
  fraiseql.resilience.patroni:
    state: armed
    candidate: "{{ plan.candidate }}"
    token: "{{ token }}"
  delegate_to: "{{ plan.old_primary }}"

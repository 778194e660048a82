---
# Included on the observer, before clients are held. Needs: plan, token.
- name: engine_patroni | arm_switchover | Tell the primary to ask Patroni for a switchover once clients are paused
  fraiseql.resilience.patroni:
    state: armed
    candidate: "{{ plan.candidate }}"
    token: "{{ token }}"
  delegate_to: "{{ plan.old_primary }}"

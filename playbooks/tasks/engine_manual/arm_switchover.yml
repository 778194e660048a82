---
# Included on the observer, before clients are held. Needs: plan, token.
#
# Prepare the primary first: it writes a checkpoint, which may take longer than the candidate stays armed.
- name: engine_manual | arm_switchover | Tell the primary to stop as soon as its clients are paused
  fraiseql.resilience.demotion:
    state: armed
    candidate: "{{ plan.candidate }}"
    token: "{{ token }}"
  delegate_to: "{{ plan.old_primary }}"

- name: engine_manual | arm_switchover | Tell the chosen standby to promote itself when the primary has stopped
  fraiseql.resilience.promotion:
    state: armed
    token: "{{ token }}"
  delegate_to: "{{ plan.candidate }}"

---
# Included on the observer, once clients write to the candidate. Needs: plan, token, hold.
- name: engine_manual | end_switchover | Wait until the chosen standby is the primary
  fraiseql.resilience.promotion:
    state: awaited
    token: "{{ token }}"
  delegate_to: "{{ plan.candidate }}"
  register: promoted

- name: engine_manual | end_switchover | Wait until the old primary is a standby, and drop its slots
  fraiseql.resilience.demotion:
    state: standby
  delegate_to: "{{ plan.old_primary }}"

- name: engine_manual | end_switchover | Record when the new primary accepted writes
  ansible.builtin.include_tasks: ../common/mark_writable.yml
  vars:
    member: "{{ plan.candidate }}"
    monotonic_ns: "{{ (promoted.events | selectattr('name', '==', 'promoted') | first).monotonic_ns }}"
    detail: "{{ plan.candidate }}, clients were held {{ '%.2f' | format(hold.held_seconds) }} s"

---
# Included on the observer, once clients write to the candidate. Needs: plan, token, hold, gateway. Patroni makes the old primary a
# standby by itself.
- name: engine_patroni | end_switchover | Record when the new primary accepted writes
  ansible.builtin.include_tasks: ../common/mark_writable.yml
  vars:
    member: "{{ gateway }}"
    monotonic_ns: "{{ (hold.events | selectattr('name', '==', 'writable') | first).monotonic_ns }}"
    detail: "{{ plan.candidate }}, clients were held {{ '%.2f' | format(hold.held_seconds) }} s"

- name: engine_patroni | end_switchover | Wait until Patroni has switched over
  fraiseql.resilience.patroni:
    state: switched
    token: "{{ token }}"
  delegate_to: "{{ plan.old_primary }}"

---
# Included on the observer once the old primary is fenced. Needs: plan, carried. Registers: promoted.
- name: engine_manual | promote | Promote the chosen standby
  fraiseql.resilience.promotion:
    state: promoted
    # The candidate always replays the WAL that it has itself.
    require_lsn: "{{ carried.require_lsn | default(omit) }}"
    surpass_lsn: "{{ plan.furthest_lsn }}"
    received_wal: "{{ carried.packed | default(omit) }}"
    accepted_loss: "{{ resilience_accept_loss | default(omit, true) }}"
  delegate_to: "{{ plan.candidate }}"
  register: promoted

- name: engine_manual | promote | Record when the new primary accepted writes
  ansible.builtin.include_tasks: ../common/mark_writable.yml
  when: promoted.events | length > 0
  vars:
    member: "{{ plan.candidate }}"
    monotonic_ns: "{{ (promoted.events | selectattr('name', '==', 'writable') | first).monotonic_ns }}"
    detail: "{{ plan.candidate }} on timeline {{ promoted.timeline }}"

---
# Included on the observer once the restored member has its data. Needs: restore, received, delivered. Registers: recovery.
- name: restore | recover | Record when the restored member was started
  fraiseql.resilience.rto_timer:
    mark: promote_asked
    detail: >-
      {{ restore.member }} recovers to {{ restore.type }} {{ restore.target }}{{
      ', ' ~ received.ahead_bytes ~ ' bytes of WAL come from ' ~ received.holder if received.ahead_bytes | default(0) > 0 else '' }}

- name: restore | recover | Wait until recovery has reached the restore target
  fraiseql.resilience.recovery_end:
    target_lsn: "{{ restore.target if restore.type == 'lsn' else delivered.require_lsn | default(omit, true) }}"
    direct_clients: "{{ resilience_layout.gateways | length == 0 }}"
  delegate_to: "{{ restore.member }}"
  register: recovery

# A host that is away still has the rows after the target.
- name: restore | recover | Create replication slots for the other members, and record which rows are given up
  fraiseql.resilience.promotion:
    state: promoted
    accepted_loss: "{{ reason if recovery.ended_at is defined else omit }}"
  delegate_to: "{{ restore.member }}"
  vars:
    reason: >-
      {{ resilience_accept_loss | default('', true) if restore.type == 'default' else 'a restore to %s %s' | format(restore.type, restore.target) }}

- name: restore | recover | Record when the restored member accepted writes
  ansible.builtin.include_tasks: ../common/mark_writable.yml
  vars:
    member: "{{ restore.member }}"
    monotonic_ns: "{{ recovery.clock }}"
    detail: "{{ restore.member }} on timeline {{ recovery.timeline }}, {{ recovery.ended_at.reason | default('') }}"

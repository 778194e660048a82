---
# Included on the observer. Registers: cluster. Sets: unused, the primary's physical slots that keep WAL, are not in use, and belong to no
# member and not to pg_receivewal.
- name: look | Find the primary
  ansible.builtin.include_tasks: ../../../tasks/runbook/await_primary.yml

- name: look | Store in a variable which replication slots are unused
  ansible.builtin.set_fact:
    unused: >-
      {{ slots | rejectattr('active') | rejectattr('retained_from', 'none') | rejectattr('name', 'in', resilience_layout.slots) }}
  vars:
    slots: "{{ (cluster.members | selectattr('name', '==', cluster.primary) | first).slots }}"

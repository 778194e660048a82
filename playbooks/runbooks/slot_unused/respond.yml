---
# Drop unused physical replication slots on the primary that keep WAL. Slots of members and of pg_receivewal stay.
# Logical slots stay too, because they belong to applications.
#
#   ansible-playbook fraiseql.resilience.runbooks.slot_unused.respond -e resilience_cluster=orders --check      # the plan
#   ansible-playbook fraiseql.resilience.runbooks.slot_unused.respond -e resilience_cluster=orders -e resilience_confirm=orders
#   … -e resilience_slot=old_consumer      drop only this slot
- name: Check that the runbook is confirmed and approved
  ansible.builtin.import_playbook: ../../plays/begin.yml
  vars:
    operation: respond
    runbook: slot_unused

- name: Drop unused replication slots of the primary
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    named: "{{ resilience_slot | default('', true) }}"
    dropped: "{{ unused | selectattr('name', '==', named) if named else unused }}"
  tasks:
    - name: List replication slots without a consumer
      ansible.builtin.include_tasks: tasks/look.yml

    - name: Add the unused replication slots to the evidence
      fraiseql.resilience.evidence:
        state: added
        name: slots.json
        content: "{{ {'primary': cluster.primary, 'unused': unused} }}"

    # A slot that is already gone is a success, for example after a run that was killed.
    - name: Check that the requested replication slot is unused
      fraiseql.resilience.require:
        that: named not in there or named in unused | map(attribute='name')
        message: >-
          This runbook does not drop slot {{ named }} on {{ cluster.primary }}: the slot is in use, belongs to a member or to pg_receivewal,
          or retains no WAL. Slots that can be dropped: {{ unused | map(attribute='name') | join(', ') | default('none', true) }}
        next_step: >-
          if slot {{ named }} is no longer needed, stop the program that reads from it, then run this command again
      vars:
        there: "{{ (cluster.members | selectattr('name', '==', cluster.primary) | first).slots | map(attribute='name') }}"

    - name: Show which replication slots would be dropped
      ansible.builtin.debug:
        msg: >-
          Slots that would be dropped on {{ cluster.primary }}: {{ dropped | map(attribute='name') | join(', ')
          | default('none, because every slot is in use, belongs to a member or to pg_receivewal, or retains no WAL', true) }}
      when: ansible_check_mode

    - name: Drop the unused replication slots
      ansible.builtin.include_tasks: ../../tasks/runbook/run_sql.yml
      vars:
        member: "{{ cluster.primary }}"
        statement: SELECT pg_drop_replication_slot('{{ slot.name }}')
      loop: "{{ dropped }}"
      loop_control:
        loop_var: slot
        label: "{{ slot.name }}"
      when: not ansible_check_mode

- name: Check the runbook's result and sign its evidence
  ansible.builtin.import_playbook: ../end.yml
  vars:
    runbook: slot_unused

---
# Create a replication slot on the primary without a consumer, so that the primary keeps WAL for it.
- name: "Inject the fault: create a replication slot without a consumer"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Create a replication slot without a consumer
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: slot_unused
        host: "{{ cluster.primary }}"
        detail: "the unused slot lab_forgotten on {{ cluster.primary }} retains WAL"
        made: "{{ psql }} --command=\"SELECT pg_create_physical_replication_slot('lab_forgotten', true)\""
        undone: >-
          {{ psql }} --command="SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = 'lab_forgotten'"

---
# Drop a table by mistake, between two marker rows.
- name: Check that the cluster belongs to a lab
  ansible.builtin.import_playbook: ../lab_only.yml

- name: "Inject the fault: drop a test table as if by mistake"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  vars:
    table: resilience.drill_orders
    marker: "{{ hostvars.localhost.resilience_evidence.path | basename }}"
  tasks:
    - name: Create a test table
      ansible.builtin.include_tasks: ../../practice/tasks/drill_table.yml
      vars:
        statement: >-
          DROP TABLE IF EXISTS {{ table }};
          CREATE TABLE {{ table }} AS SELECT id, md5(id::text) AS content FROM generate_series(1, 10000) AS id

    - name: Write a marker row before the test table is dropped
      fraiseql.resilience.recovery_marker:
        name: "{{ marker }}-n"
      register: last_good

    - name: Record the time at which the test table is dropped
      fraiseql.resilience.rto_timer:
        mark: fault
        detail: "{{ table }} is dropped"

    - name: Drop the test table
      ansible.builtin.include_tasks: ../../practice/tasks/drill_table.yml
      vars:
        statement: DROP TABLE {{ table }}

    - name: Write a marker row after the test table was dropped
      fraiseql.resilience.recovery_marker:
        name: "{{ marker }}-n-plus-1"

    - name: Record when the dropped table was noticed
      fraiseql.resilience.rto_timer:
        mark: detected
        detail: a user reports that the table is missing

    - name: Set the restore target to the marker row before the drop
      ansible.builtin.set_fact:
        resilience_restore_type: lsn
        resilience_restore_target: "{{ last_good.marker.lsn }}"
        resilience_restore_exclusive: true
        # An earlier drill may have abandoned a timeline with the same LSN.
        resilience_restore_timeline: "{{ last_good.marker.timeline }}"

---
# Change one byte of the newest full backup in repository 1. The original byte returns after half an hour, or when sabotage_undone.yml runs.
- name: Check that the cluster belongs to a lab
  ansible.builtin.import_playbook: ../lab_only.yml

- name: "Inject the fault: corrupt the newest full backup"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  vars:
    stanza: "{{ resilience_layout.stanza }}"
    repository: "{{ resilience_layout.repository_host }}"
  tasks:
    - name: Create a test table
      ansible.builtin.include_tasks: ../../practice/tasks/drill_table.yml
      vars:
        statement: >-
          DROP TABLE IF EXISTS resilience.drill_backup;
          CREATE TABLE resilience.drill_backup AS SELECT generate_series(1, 10000) AS id

    - name: Wait until both repositories have the test table's WAL
      fraiseql.resilience.pgbackrest_stanza:
        stanza: "{{ stanza }}"
        state: checked
      delegate_to: "{{ cluster.primary }}"

    - name: Verify each file of repository 1
      fraiseql.resilience.pgbackrest_verify_info:
        stanza: "{{ stanza }}"
      delegate_to: "{{ repository }}"
      register: before

    - name: Check that repository 1 was intact before the fault
      fraiseql.resilience.require:
        that: before.verdict == 'passed'
        message: >-
          Repository 1 has a problem already: {{ before.checks | rejectattr('verdict', '==', 'passed') | map(attribute='reason') | join('; ') }}.
          The drill did not start
        changed: true

    - name: Record when the backup was corrupted
      fraiseql.resilience.rto_timer:
        mark: fault
        detail: one byte of the newest full backup in repository 1 is changed

    - name: Flip a byte in a backup file of repository 1
      ansible.builtin.include_role:
        name: fraiseql.resilience.lab
        tasks_from: sabotage.yml
      vars:
        lab_fault: full_backup_byte
        lab_sabotaged_host: "{{ repository }}"
        lab_stanza: "{{ stanza }}"
        lab_sabotage_seconds: 1800

    - name: Verify each file of repository 1 again
      fraiseql.resilience.pgbackrest_verify_info:
        stanza: "{{ stanza }}"
      delegate_to: "{{ repository }}"
      register: found

    - name: Record when the corrupt backup was detected
      fraiseql.resilience.rto_timer:
        mark: detected
        detail: "{{ found.checks | rejectattr('verdict', '==', 'passed') | map(attribute='name') | join(', ') | default('nothing', true) }}"

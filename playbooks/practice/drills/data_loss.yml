---
# A table is dropped by mistake while clients write, twice. The first time, the drop is found in the WAL, and only the table is restored.
# The second time, the whole cluster is restored to the time just before. Expected: all rows that were acknowledged before the mistake are
# there, and no later row is. A marker row before the mistake and one after it prove this.
- name: Check the cluster and start the drill's probe clients
  ansible.builtin.import_playbook: begin.yml

- name: Check that the cluster belongs to a lab
  ansible.builtin.import_playbook: ../../runbooks/lab_only.yml

- name: Drop a test table, and restore only this table
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  vars:
    table: resilience.drill_invoices
  tasks:
    - name: Create a test table and drop it
      ansible.builtin.include_tasks: ../tasks/drill_table.yml
      loop:
        - >-
          DROP TABLE IF EXISTS {{ table }}, {{ table }}_restored;
          CREATE TABLE {{ table }} AS SELECT id, md5(id::text) AS content FROM generate_series(1, 1000) AS id
        - DROP TABLE {{ table }}; SELECT to_char(now() AT TIME ZONE 'UTC', 'YYYY-MM-DD HH24:MI:SS+00')
      loop_control:
        loop_var: statement

    - name: Find the drop in the WAL, and restore the test table
      ansible.builtin.include_tasks: ../../tasks/restore_table/restore_tables.yml
      vars:
        repository: "{{ resilience_layout.repository_host }}"
        resilience_table: "{{ resilience_host.settings.resilience_probe_database }}.{{ table }}"
        resilience_restore_since: "{{ drill_table.stdout | trim }}"
        asked_time: ""
        asked_mistake: drop
        time: "{{ searched.time }}"

    - name: Count the restored rows, and remove their table
      ansible.builtin.include_tasks: ../tasks/drill_table.yml
      vars:
        statement: SELECT count(*) FILTER (WHERE content = md5(id::text)) FROM {{ table }}_restored; DROP TABLE {{ table }}_restored

    - name: Store the number of restored rows in a variable
      ansible.builtin.set_fact:
        rows_restored_alone: "{{ drill_table.stdout | trim }}"

- name: Drop a test table as if by mistake
  ansible.builtin.import_playbook: ../../runbooks/data_loss/inject.yml

- name: Restore the cluster to just before the table was dropped
  ansible.builtin.import_playbook: ../../restore.yml

- name: Judge the drill
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  vars:
    table: resilience.drill_orders
    marker: "{{ hostvars.localhost.resilience_evidence.path | basename }}"
  tasks:
    - name: Check which marker rows are in the restored cluster
      fraiseql.resilience.recovery_marker:
        name: "{{ marker }}-{{ item }}"
        state: reported
      loop: [n, n-plus-1]
      register: markers

    - name: Read the rows of the restored test table
      ansible.builtin.include_tasks: ../tasks/drill_table.yml
      vars:
        statement: SELECT count(*) FILTER (WHERE content = md5(id::text)) FROM {{ table }}

    - name: Judge the drill and sign its evidence
      ansible.builtin.include_tasks: ../../tasks/common/judge.yml
      vars:
        outage_expected: true
        failures_allowed: true
        required_phases: [t9, t10, t11]
        cut:
          lsn: "{{ recovery.ended_at.lsn }}"
          timeline: "{{ recovery.ended_at.parent }}"
          new_timeline: "{{ recovery.timeline }}"
          inclusive: false
        more_checks:
          - name: table_is_back_alone
            verdict: "{{ 'passed' if rows_restored_alone | int == 1000 else 'failed' }}"
            reason: "{{ rows_restored_alone }} of 1000 rows of a dropped table were restored without a restore of the cluster"
          - name: marker_before_is_there
            verdict: "{{ 'passed' if markers.results[0].marker.present else 'failed' }}"
            reason: "marker N, committed just before the mistake, is {{ '' if markers.results[0].marker.present else 'not ' }}there"
          - name: marker_after_is_absent
            verdict: "{{ 'failed' if markers.results[1].marker.present else 'passed' }}"
            reason: "marker N+1, committed just after the mistake, is {{ '' if markers.results[1].marker.present else 'not ' }}there"
          - name: table_is_back
            verdict: "{{ 'passed' if drill_table.stdout | trim == '10000' else 'failed' }}"
            reason: "{{ drill_table.stdout | trim }} of 10000 rows of {{ table }} are there with their content"
        not_tested:
          - "How long people take to notice a mistake"

---
# Purpose, examples and inputs: restore_table.meta.yml
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml

- name: Check that the tables and the time to restore are set
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Require the tables, and the time or the kind of the mistake
      fraiseql.resilience.require:
        that:
          - resilience_table | default('', true) | length > 0
          - >-
            resilience_restore_before | default('', true) | lower
            in ([''] if resilience_restore_time | default('', true) else ['drop', 'truncate', 'update', 'delete'])
        kind: input
        message: resilience_table must be set, and either resilience_restore_time or resilience_restore_before
        possible: >-
          values such as resilience_table=shop.public.invoices and resilience_restore_time="2026-12-18 16:18:57+00".
          resilience_restore_before is drop, truncate, update or delete
        next_variables:
          resilience_restore_before: null
          resilience_table: "{{ resilience_table | default('<database>.<schema>.<table>', true) }}"
          resilience_restore_time: "{{ resilience_restore_time | default('<time with offset from UTC>', true) }}"

    - name: Create the evidence folder of the restore
      fraiseql.resilience.evidence:
        state: opened
        operation: restore_table
        cluster: "{{ resilience_cluster }}"
        directory: "{{ resilience_evidence_directory | default('evidence') }}"

- name: Restore the tables to an earlier time
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    # Without a repository host, the observer is a standby if it is a member and there is one.
    repository: "{{ resilience_layout.repository_host or (inventory_hostname if inventory_hostname in resilience_layout.members else cluster.primary) }}"
    asked_time: "{{ resilience_restore_time | default('', true) | string }}"
    asked_mistake: "{{ resilience_restore_before | lower }}"
    time: "{{ searched.time | default(asked_time) }}"
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
      register: cluster

    - name: Check that the cluster has a primary
      fraiseql.resilience.require:
        that: cluster.primary is not none
        message: >-
          {{ resilience_cluster }} has no primary, so no restored table can be loaded
        next_playbook: "{{ cluster.hazards | map(attribute='playbook') | first | default('detect') }}"

    - name: Restore each table beside the current table
      ansible.builtin.import_tasks: tasks/restore_table/restore_tables.yml

    - name: Show the plan to restore the tables
      ansible.builtin.debug:
        msg: >-
          {{ present.tables | join(', ') }} can be restored to {{ time }} from backup {{ extracted.label }}, along timeline
          {{ window.target.timeline }}. The temporary copy needs
          {{ (extracted.room.needed_bytes / 1048576) | round | int }} MB, and {{ (extracted.room.free_bytes / 1048576) | round | int }} MB
          are free.
      register: result_lines
      when: ansible_check_mode

    - name: Report the restored tables
      when: not ansible_check_mode
      block:
        - name: Add the SQL that merges or swaps the tables to the evidence
          fraiseql.resilience.evidence:
            state: added
            name: restore_table.sql
            content: "{{ loaded.sql }}"

        - name: Sign the evidence of the restore
          fraiseql.resilience.evidence:
            state: sealed
            report:
              checks: "{{ loaded.checks }}"
              not_tested: "{{ ['Whether the restored rows are the ones that their owner needs'] + present.plan }}"
              details:
                table: "{{ present.tables | join(', ') }}"
                time: "{{ time }}"
                backup: "{{ extracted.label }}"
                timeline: "{{ window.target.timeline }}"
                seconds: "{{ extracted.seconds }}"
                comparison: "{{ loaded.comparisons }}"
          register: sealed

        - name: Copy the evidence to the repository host
          ansible.builtin.import_tasks: tasks/common/copy_evidence.yml

        - name: Show the comparison and the SQL that merges or swaps the tables
          ansible.builtin.debug:
            msg: "{{ loaded.report + ['SQL for database ' ~ present.database ~ ', also in ' ~ sealed.path ~ '/restore_table.sql:'] + loaded.sql.splitlines() }}"

        # Mark them only now, because the next run may replace the tables of a run that was killed.
        - name: Prevent later runs from replacing the restored tables
          fraiseql.resilience.restored_table:
            state: kept
            table: "{{ loaded.tables | list }}"
            time: "{{ time }}"
          delegate_to: "{{ cluster.primary }}"

        - name: Check that the restored tables are complete
          fraiseql.resilience.require:
            that: sealed.verdict == 'passed'
            message: >-
              The verdict is {{ sealed.verdict }}:
              {{ loaded.checks | rejectattr('verdict', 'eq', 'passed') | map(attribute='reason') | join('. ') }}.
              These tables were restored: {{ loaded.tables.values() | map(attribute='restored') | join(', ') }}
            next_step: read the report above. The SQL for the tables and for missing objects is in {{ sealed.path }}/restore_table.sql
            changed: true

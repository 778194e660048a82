---
# Restore tables to an earlier time, next to the current tables. The cluster continues to serve, and clients notice nothing.
#
#   ansible-playbook fraiseql.resilience.restore_table -e resilience_cluster=orders -e resilience_table=shop.public.invoices \
#     -e 'resilience_restore_time="2026-12-18 16:18:57+00"' --check                             # check whether it can be restored
#
# Without --check, the repository host restores a temporary copy of the cluster, and the table appears as invoices_restored. The
# output compares both tables, and has the SQL that merges or swaps them. Nothing is destroyed, so nothing is confirmed.
# Several tables of one database are separated by commas.
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml
  vars:
    needed_functions: [repositories]

- name: Check that the tables and the time to restore are set
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Require resilience_table and resilience_restore_time
      fraiseql.resilience.require:
        that: resilience_table | default('', true) | length > 0 and resilience_restore_time | default('', true) | string | length > 0
        kind: input
        message: resilience_table and resilience_restore_time must both be set
        possible: values such as resilience_table=shop.public.invoices and resilience_restore_time="2026-12-18 16:18:57+00"
        next_variables:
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
    repository: "{{ groups['resilience_repositories_' ~ resilience_cluster] | first }}"
    time: "{{ resilience_restore_time | string }}"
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

    - name: Check that the tables can be restored beside the current ones
      fraiseql.resilience.restored_table:
        state: planned
        table: "{{ resilience_table }}"
        time: "{{ time }}"
        owner: "{{ resilience_table_owner | default(omit, true) }}"
      delegate_to: "{{ cluster.primary }}"
      register: present

    # Recovery stops at a time only if a later transaction follows, and an idle cluster may have no later transaction.
    - name: Commit a transaction so that WAL passes the restore time
      ansible.builtin.include_tasks: tasks/member_sql.yml
      vars:
        member: "{{ cluster.primary }}"
        statement: SELECT pg_current_xact_id()
      when: not ansible_check_mode

    - name: Archive the newest WAL of the primary
      fraiseql.resilience.pgbackrest_stanza:
        stanza: "{{ resilience_stanza | default(resilience_cluster) }}"
        state: checked
      delegate_to: "{{ cluster.primary }}"
      when: not ansible_check_mode

    - name: Check that the recovery window includes the restore time
      ansible.builtin.include_tasks: tasks/target_judged.yml
      vars:
        asked: "{{ repository }}"
        # Check mode does not archive the newest WAL. The restore will.
        awaited: "{{ ansible_check_mode and not present.archived }}"
        restore:
          type: "{{ 'default' if awaited else 'time' }}"
          target: "{{ '' if awaited else time }}"
          exclusive: false
          timeline: "{{ resilience_restore_timeline | default(cluster.timeline or '') }}"
          repo: "{{ resilience_restore_repo | default('') }}"

    - name: Create a passphrase to encrypt the copied rows
      ansible.builtin.set_fact:
        table_passphrase: "{{ lookup('ansible.builtin.password', '/dev/null', length=40, chars=['ascii_letters', 'digits']) }}"
      no_log: true

    - name: Copy the tables out of a temporary restore of the cluster
      fraiseql.resilience.restored_table:
        state: extracted
        table: "{{ resilience_table }}"
        time: "{{ time }}"
        present: "{{ present }}"
        existed: "{{ resilience_table_existed | default(false) }}"
        stanza: "{{ resilience_stanza | default(resilience_cluster) }}"
        repo: "{{ window.target.repo }}"
        set: "{{ window.target.set }}"
        timeline: "{{ window.target.timeline }}"
        passphrase: "{{ table_passphrase }}"
        directory: "{{ resilience_verify_directory | default(omit) }}"
      delegate_to: "{{ resilience_verify_host | default(repository) }}"
      register: extracted

    - name: Show the plan to restore the tables
      ansible.builtin.debug:
        msg: >-
          {{ present.tables | join(', ') }} can be restored to {{ time }} from backup {{ extracted.label }}. The temporary copy needs
          {{ (extracted.room.needed_bytes / 1048576) | round | int }} MB, and {{ (extracted.room.free_bytes / 1048576) | round | int }} MB
          are free.
      when: ansible_check_mode

    - name: Load each restored table beside the current table
      when: not ansible_check_mode
      block:
        - name: Load the restored rows and compare them with the current rows
          fraiseql.resilience.restored_table:
            state: loaded
            table: "{{ resilience_table }}"
            time: "{{ time }}"
            owner: "{{ resilience_table_owner | default(omit, true) }}"
            references: "{{ resilience_table_references | default(false) }}"
            extracted: "{{ extracted }}"
            passphrase: "{{ table_passphrase }}"
          delegate_to: "{{ cluster.primary }}"
          register: loaded

        - name: Add the SQL that merges or swaps the tables to the evidence
          fraiseql.resilience.evidence:
            state: added
            name: restore_table.sql
            content: "{{ loaded.sql }}"

        - name: Sign the evidence of the restore
          fraiseql.resilience.evidence:
            state: sealed
            report:
              checks:
                - name: table_complete
                  verdict: "{{ 'failed' if loaded.missing_parts else 'passed' }}"
                  reason: "{{ loaded.missing_parts | join(', ') }}"
              not_tested:
                - Whether the restored rows are the ones that their owner needs
              details:
                table: "{{ present.tables | join(', ') }}"
                time: "{{ time }}"
                backup: "{{ extracted.label }}"
                seconds: "{{ extracted.seconds }}"
                comparison: "{{ loaded.comparisons }}"
          register: sealed

        - name: Copy the evidence to the repository host
          ansible.builtin.import_tasks: tasks/evidence_copies.yml

        - name: Show the comparison and the SQL that merges or swaps the tables
          ansible.builtin.debug:
            msg: "{{ loaded.report + ['SQL for database ' ~ present.database ~ ', also in ' ~ sealed.path ~ '/restore_table.sql:'] + loaded.sql.splitlines() }}"

        # Mark them only now, because the next run may replace the tables of a run that was killed.
        - name: Prevent later runs from replacing the restored tables
          fraiseql.resilience.restored_table:
            state: kept
            table: "{{ resilience_table }}"
            time: "{{ time }}"
          delegate_to: "{{ cluster.primary }}"

        - name: Check that the restored tables are complete
          fraiseql.resilience.require:
            that: not loaded.missing_parts
            message: >-
              All rows are restored, but these parts are missing: {{ loaded.missing_parts | join(', ') }}
            next_step: read the reasons above, and create these parts by hand
            changed: true

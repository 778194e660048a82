---
# Included on the observer. Lets the primary archive its WAL until now. check_target.yml waits for it, if the target needs it. Needs:
# cluster, with a primary. Sets: newest_segment.

# Recovery stops at a time only if a later transaction follows, and an idle cluster may have no later transaction.
- name: restore | archive_wal | Commit a transaction and complete the WAL segment
  ansible.builtin.include_tasks: ../runbook/run_sql.yml
  vars:
    member: "{{ cluster.primary }}"
    routine: true
    statement: BEGIN; SELECT pg_current_xact_id(); COMMIT; SELECT pg_walfile_name(pg_switch_wal() - 1)
    # An empty transaction changes no data.
    reads: true

- name: restore | archive_wal | Store the name of the WAL segment in a variable
  ansible.builtin.set_fact:
    newest_segment: "{{ member_sql.stdout_lines | last }}"

- name: restore | archive_wal | Archive the WAL without repositories that do not answer
  fraiseql.resilience.pgbackrest_repository:
    stanza: "{{ resilience_layout.stanza }}"
    state: bypassed
  delegate_to: "{{ cluster.primary }}"

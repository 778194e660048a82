---
# Included on the observer. Afterwards, the recovery window reaches until now. Needs: cluster, with a primary.

# Recovery stops at a time only if a later transaction follows, and an idle cluster may have no later transaction.
- name: time_archived | Commit a transaction so that WAL passes the restore time
  ansible.builtin.include_tasks: member_sql.yml
  vars:
    member: "{{ cluster.primary }}"
    statement: SELECT pg_current_xact_id()

- name: time_archived | Archive the newest WAL of the primary
  fraiseql.resilience.pgbackrest_stanza:
    stanza: "{{ resilience_stanza | default(resilience_cluster) }}"
    state: checked
  delegate_to: "{{ cluster.primary }}"

---
# Included on the members, once they run.
- name: site | check_repositories | Read the timeline if the member is the primary
  ansible.builtin.include_tasks: ../runbook/run_sql.yml
  vars:
    member: "{{ inventory_hostname }}"
    statement: SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8) WHERE NOT pg_is_in_recovery()
    reads: true

- name: site | check_repositories | Check that the member reaches every repository
  fraiseql.resilience.pgbackrest_stanza:
    stanza: "{{ resilience_layout.stanza }}"
    state: checked
    # Only the primary can check archiving. The other members check that they can read every repository.
    check: "{{ archives }}"
  vars: &archives
    archives: "{{ member_sql.stdout != '' and not __postgresql_unarchived | default(false) }}"

- name: site | check_repositories | Copy missing timeline history files to each repository
  ansible.builtin.include_role:
    name: fraiseql.resilience.pgbackrest
    tasks_from: histories.yml
  vars: *archives
  # The first timeline has no history.
  when: archives and resilience_layout.repos | length > 1 and member_sql.stdout != '00000001'

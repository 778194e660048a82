---
- name: standby | Restore the standby's data from the repository
  fraiseql.resilience.pgbackrest_restore:
    type: standby
    delta: true
    keep: false
  when: "'data' not in __replication_there.stdout_lines and not ansible_check_mode"

- name: standby | Start and enable PostgreSQL on the standby
  fraiseql.resilience.units:
    names: ["{{ resilience_host.postgresql.unit }}"]
  when: "'data' not in __replication_there.stdout_lines"

- name: standby | Reload PostgreSQL if its configuration changed
  ansible.builtin.meta: flush_handlers

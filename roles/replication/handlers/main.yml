---
- name: Reload PostgreSQL's replication settings
  fraiseql.resilience.units:
    names: ["{{ resilience_host.postgresql.unit }}"]
    state: reloaded
  when: "'data' in __replication_there.stdout_lines and not ansible_check_mode"

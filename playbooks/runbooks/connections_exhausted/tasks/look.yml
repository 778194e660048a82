---
# Included on the observer. Finds which roles use a member's connection slots. Needs: member. Sets: slots.
- name: look | List which PostgreSQL roles use the connection slots
  ansible.builtin.include_tasks: ../../../tasks/runbook/run_sql.yml
  vars:
    reads: true
    statement: |
      SELECT json_build_object(
        'slots', current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
                 - coalesce(current_setting('reserved_connections', true)::int, 0),
        'used', (SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend'),
        'in_recovery', pg_is_in_recovery(),
        'roles', (SELECT coalesce(json_agg(one ORDER BY sessions DESC, role), '[]') FROM (
            SELECT rolname AS role, count(*) AS sessions, count(*) FILTER (WHERE state = 'idle') AS idle,
                   rolconnlimit AS connection_limit, rolsuper OR rolreplication AS kept
              FROM pg_stat_activity JOIN pg_roles ON pg_roles.oid = usesysid
             WHERE backend_type = 'client backend' GROUP BY 1, rolconnlimit, rolsuper, rolreplication) AS one),
        'holders', (SELECT coalesce(json_agg(one ORDER BY sessions DESC), '[]') FROM (
            SELECT usename AS role, application_name AS application, host(client_addr) AS client, state, count(*) AS sessions,
                   round(extract(epoch FROM max(clock_timestamp() - state_change))) AS longest_seconds
              FROM pg_stat_activity WHERE backend_type = 'client backend' GROUP BY 1, 2, 3, 4) AS one))

- name: look | Store in a variable which PostgreSQL roles use the connection slots
  ansible.builtin.set_fact:
    slots: "{{ member_sql.stdout | from_json }}"

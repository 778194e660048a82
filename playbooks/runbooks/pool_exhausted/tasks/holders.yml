---
# Included on the observer. Finds sessions on a member that use connections of these pools. Needs: member, and names, a list of SQL
# literals database/role as the member knows them. Sets: held_on, by member.
- name: holders | List statements that use connections of exhausted pools
  ansible.builtin.include_tasks: ../../../tasks/runbook/run_sql.yml
  vars:
    reads: true
    # Remove literals from the statements, because they may be personal data.
    statement: |
      SELECT coalesce(json_agg(one ORDER BY seconds DESC), '[]') FROM (
        SELECT pid, datname AS database, usename AS role, application_name AS application, host(client_addr) AS client, state,
               coalesce(wait_event, '') AS waits_for,
               round(extract(epoch FROM clock_timestamp() - state_change)) AS seconds,
               regexp_replace(left(query, 200), '''[^'']*''?|\m[0-9]+\M', '?', 'g') AS statement
          FROM pg_stat_activity
         WHERE backend_type = 'client backend' AND datname || '/' || usename IN ({{ names }}) AND state <> 'idle') AS one

- name: holders | Store in a variable which statements use exhausted pools
  ansible.builtin.set_fact:
    held_on: "{{ held_on | default({}) | combine({member: member_sql.stdout | from_json}) }}"

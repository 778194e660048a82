---
# Included on the observer. Finds sessions of a member that wait for a lock, and the sessions that block them. Needs: member. Sets: queue.
- name: look | List sessions that wait for locks
  ansible.builtin.include_tasks: ../../../tasks/runbook/run_sql.yml
  vars:
    reads: true
    # Remove literals from the statements, because they may be personal data. A long query may have waited only for a moment.
    statement: |
      WITH waiting AS (
        SELECT pid, pg_blocking_pids(pid) AS blockers,
               (SELECT min(waitstart) FROM pg_locks AS own WHERE own.pid = a.pid AND NOT own.granted) AS since
          FROM pg_stat_activity AS a WHERE wait_event_type = 'Lock'
      )
      SELECT json_build_object(
        'waiting', (SELECT count(*) FROM waiting),
        'longest_seconds', (SELECT coalesce(round(extract(epoch FROM max(clock_timestamp() - since))), 0) FROM waiting),
        'sessions', (SELECT coalesce(json_agg(one ORDER BY cardinality(waits_for), transaction_seconds DESC), '[]') FROM (
            SELECT a.pid, usename AS role, application_name AS application, host(client_addr) AS client, datname AS database,
                   backend_type AS kind, state, round(extract(epoch FROM clock_timestamp() - state_change)) AS state_seconds,
                   round(extract(epoch FROM clock_timestamp() - xact_start)) AS transaction_seconds,
                   coalesce(w.blockers, '{}') AS waits_for, l.locktype AS wants_lock_of, l.mode AS wants,
                   l.relation::bigint AS relation,
                   regexp_replace(left(query, 200), '''[^'']*''?|\m[0-9]+\M', '?', 'g') AS statement
              FROM pg_stat_activity AS a LEFT JOIN waiting AS w ON w.pid = a.pid
              LEFT JOIN pg_locks AS l ON l.pid = w.pid AND NOT l.granted
             WHERE w.pid IS NOT NULL OR a.pid IN (SELECT unnest(blockers) FROM waiting)) AS one))

- name: look | Store in a variable which sessions wait for locks
  ansible.builtin.set_fact:
    queue: "{{ member_sql.stdout | from_json }}"

# Metrics of a member, one row at each scrape. The names are our own, because the exporter's names change between versions.
# WAL positions are bytes since the beginning of WAL. A standby's lag is the difference between two members' positions, because a standby
# that is cut off reports a lag of 0 itself. Values that do not apply are NULL, never 0.
resilience_postgresql:
  query: |
    SELECT CASE WHEN s.in_recovery THEN 1 ELSE 0 END AS in_recovery,
           CASE WHEN s.in_recovery THEN coalesce(r.received_tli, (SELECT timeline_id FROM pg_control_checkpoint()))
                ELSE ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int END AS timeline,
           pg_wal_lsn_diff(CASE WHEN s.in_recovery THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END, '0/0')
             AS wal_position_bytes,
           CASE WHEN s.in_recovery THEN (coalesce(r.status, '') = 'streaming')::int END AS receiver_streaming,
           CASE WHEN s.in_recovery THEN pg_is_wal_replay_paused()::int END AS replay_paused,
           CASE WHEN NOT s.in_recovery
                THEN (SELECT count(*) FROM pg_stat_replication
                       WHERE state = 'streaming' AND sync_state IN ('sync', 'quorum')) END AS synchronous_confirmers,
           CASE WHEN NOT s.in_recovery
                THEN (current_setting('synchronous_standby_names') <> '')::int END AS synchronous_wanted,
           (SELECT count(*) FROM pg_settings WHERE name IN ('synchronous_standby_names', 'synchronous_commit', 'fsync')
               AND setting IN ('', 'off', 'local') AND sourcefile ~ '/(postgresql[.]auto|unconfirmed)[.]conf$') AS settings_weakened,
           extract(epoch FROM pg_postmaster_start_time()) AS start_timestamp_seconds,
           d.commits AS commits_total,
           d.deadlocks AS deadlocks_total,
           d.checksum_failures AS checksum_failures_total,
           a.sessions,
           current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
             - coalesce(current_setting('reserved_connections', true), '0')::int AS sessions_max,
           a.transaction_seconds,
           a.idle_in_transaction_seconds,
           a.commit_wait_seconds,
           (SELECT coalesce(extract(epoch FROM max(clock_timestamp() - waitstart)), 0) FROM pg_locks WHERE NOT granted)
             AS lock_wait_seconds,
           (SELECT coalesce(extract(epoch FROM max(clock_timestamp() - prepared)), 0) FROM pg_prepared_xacts)
             AS prepared_transaction_seconds,
           d.xid_age,
           d.multixact_age,
           (SELECT count(*) FROM pg_settings WHERE pending_restart AND name NOT LIKE 'recovery_target%') AS settings_pending_restart,
           (SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready') AS archive_ready_files,
           (SELECT coalesce(last_failed_time > coalesce(last_archived_time, '-infinity'), false)::int FROM pg_stat_archiver)
             AS archive_failing
      FROM (SELECT pg_is_in_recovery() AS in_recovery) AS s
      LEFT JOIN pg_stat_wal_receiver AS r ON true,
           (SELECT sum(xact_commit) AS commits, sum(t.deadlocks) AS deadlocks,
                   sum(t.checksum_failures) AS checksum_failures,
                   (SELECT max(age(datfrozenxid)) FROM pg_database) AS xid_age,
                   (SELECT max(mxid_age(datminmxid)) FROM pg_database) AS multixact_age
              FROM pg_stat_database AS t) AS d,
           (SELECT count(*) AS sessions,
                   coalesce(extract(epoch FROM max(clock_timestamp() - xact_start)), 0) AS transaction_seconds,
                   coalesce(extract(epoch FROM max(clock_timestamp() - state_change)
                              FILTER (WHERE state LIKE 'idle in transaction%')), 0) AS idle_in_transaction_seconds,
                   coalesce(extract(epoch FROM max(clock_timestamp() - state_change)
                              FILTER (WHERE wait_event = 'SyncRep')), 0) AS commit_wait_seconds
              FROM pg_stat_activity WHERE backend_type = 'client backend') AS a
  metrics:
    - in_recovery: {usage: GAUGE, description: 1 for a standby, 0 for a primary}
    - timeline: {usage: GAUGE, description: Timeline that is written or received}
    - wal_position_bytes: {usage: GAUGE, description: WAL position that a primary has written or a standby has replayed}
    - receiver_streaming: {usage: GAUGE, description: 1 while a standby receives a stream}
    - replay_paused: {usage: GAUGE, description: 1 while a standby's replay is paused}
    - synchronous_confirmers: {usage: GAUGE, description: "Connected synchronous standbys, pg_receivewal included"}
    - synchronous_wanted: {usage: GAUGE, description: 1 if commits wait for a synchronous standby}
    - settings_weakened: {usage: GAUGE, description: Settings of ALTER SYSTEM that switch off the protection of commits}
    - start_timestamp_seconds: {usage: GAUGE, description: When the server was started}
    - commits_total: {usage: COUNTER, description: Commits; reset by a crash}
    - deadlocks_total: {usage: COUNTER, description: Deadlocks}
    - checksum_failures_total: {usage: COUNTER, description: Pages whose checksum was wrong}
    - sessions: {usage: GAUGE, description: Sessions of clients}
    - sessions_max: {usage: GAUGE, description: Connection slots without the reserved ones}
    - transaction_seconds: {usage: GAUGE, description: Age of the oldest transaction}
    - idle_in_transaction_seconds: {usage: GAUGE, description: Age of the oldest idle session that holds a transaction}
    - commit_wait_seconds: {usage: GAUGE, description: Longest wait of a commit for a synchronous standby}
    - lock_wait_seconds: {usage: GAUGE, description: Longest wait for a lock}
    - prepared_transaction_seconds: {usage: GAUGE, description: Age of the oldest prepared transaction}
    - xid_age: {usage: GAUGE, description: Transaction ids in use}
    - multixact_age: {usage: GAUGE, description: Multixact ids in use}
    - settings_pending_restart: {usage: GAUGE, description: Settings that wait for a restart}
    - archive_ready_files: {usage: GAUGE, description: WAL segments that wait for the archive}
    - archive_failing: {usage: GAUGE, description: 1 if the last attempt to archive failed}

resilience_slot:
  query: |
    SELECT slot_name AS slot, active::int AS active, (wal_status = 'lost')::int AS lost,
           CASE WHEN NOT pg_is_in_recovery() THEN pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn) END AS retained_bytes,
           safe_wal_size AS safe_bytes
      FROM pg_replication_slots
  metrics:
    - slot: {usage: LABEL, description: Name of the slot}
    - active: {usage: GAUGE, description: 1 while the slot is in use}
    - lost: {usage: GAUGE, description: 1 once the slot's WAL is gone}
    - retained_bytes: {usage: GAUGE, description: WAL that the primary retains for the slot}
    - safe_bytes: {usage: GAUGE, description: WAL that may be written before the slot is lost}

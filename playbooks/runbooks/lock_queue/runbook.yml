---
schema: fraiseql.resilience/runbook/1
id: lock_queue
title: Sessions are blocked by a lock
owner: Database on call
reviewed: 2026-11-27
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: A primary, with or without standbys.
severity:
  level: sev2
  rule: sev2 while one table is blocked; sev1 once the waiting sessions fill the pool or all connection slots.
detection:
  alerts: [SessionsBlocked, IdleInTransaction]
  queries:
    - promql: resilience_postgresql_lock_wait_seconds
      means: Longest wait for a lock, by member
    - promql: resilience_postgresql_idle_in_transaction_seconds
      means: How long a session has been idle within its transaction
  components: [sessions]
  signs:
    - {component: sessions, at: primary, is: [warn, fail], measure: locked, weight: 6}
    - {component: heartbeat, at: observer, is: [pass, warn], weight: 1}
preconditions:
  - You can log in to the primary's host and become postgres.
objectives: {rto_seconds: 1800, rpo_seconds: 0}
phases:
  response:
    seconds: 180
    communication: Say in the incident's channel who leads, which table is blocked, and for how long.
  investigation:
    seconds: 300
    communication: Ask who is changing the schema, and who owns the blocking transaction.
  recovery:
    seconds: 600
    communication: Say which statements were cancelled and which transactions ended, so that their owners can repeat them.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  PRIMARY: The member that is primary, by its name in the inventory; label instance of the alert.
steps:
  - id: look
    type: check
    title: Are there no long waits for locks?
    text: >-
      By hand, the first command shows which session blocks which. The second one passes if no session has waited for
      longer than 5 s.
    phase: response
    seconds: 120
    evidence: ["who waits for whom, for which lock, how long, and what each of them does"]
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -Xc "SELECT pid, usename, application_name, state, xact_start, state_change, pg_blocking_pids(pid), left(query, 60)
          FROM pg_stat_activity WHERE cardinality(pg_blocking_pids(pid)) > 0
          OR pid IN (SELECT unnest(pg_blocking_pids(pid)) FROM pg_stat_activity) ORDER BY xact_start"
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT count(*) FROM pg_locks WHERE NOT granted
          AND waitstart < now() - interval '5 s'" | grep -x 0
    next: {success: steady, failure: whose, unknown: escalated}
  - id: whose
    type: decision
    title: May waiting schema changes be cancelled, and the idle transaction that blocks the others be rolled back?
    text: >-
      Step 1 shows both. Ask their owners. A transaction that has been idle for minutes is rarely work in progress. A schema change may be
      one step of a migration that has run all night.
    phase: investigation
    seconds: 300
    branches:
      - {when: "Yes, their owners can repeat them", next: end_queue}
      - {when: "No, an application still needs one of them", next: escalated}
    next: {unknown: escalated}
  - id: end_queue
    type: action
    title: Cancel schema changes that wait, then end idle transactions that block others
    text: >-
      A schema change that waits for a lock blocks every session that comes after it. Once it is cancelled, those sessions go on. If sessions
      still wait after that, the idle transactions that block them are ended. Replication and autovacuum are never ended.
    phase: recovery
    seconds: 120
    destructive: reversible
    approvals: 1
    irreversible: Their changes are rolled back and have to be repeated. None of them was committed.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT pid, pg_cancel_backend(pid) FROM pg_stat_activity WHERE backend_type = 'client backend'
          AND pid IN (SELECT pid FROM pg_locks WHERE NOT granted AND locktype = 'relation'
          AND mode IN ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock'))
          AND pid IN (SELECT unnest(pg_blocking_pids(pid)) FROM pg_stat_activity)"
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT pid, pg_terminate_backend(pid) FROM pg_stat_activity WHERE backend_type = 'client backend'
          AND state LIKE 'idle in transaction%' AND state_change < now() - interval '5 s'
          AND pid IN (SELECT unnest(pg_blocking_pids(pid)) FROM pg_stat_activity)"
    next: {success: flows, failure: escalated, unknown: escalated}
  - id: flows
    type: check
    title: Are the long waits for locks gone?
    phase: recovery
    seconds: 60
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT count(*) FROM pg_locks WHERE NOT granted
          AND waitstart < now() - interval '5 s'" | grep -x 0
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: No session waits; find out why the alert fired, verdict: unknown}
  - {id: done, type: end, title: No session is blocked any more, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [flows]
drill:
  outage: false
  failures: false
  answers: {whose: end_queue}
  not_tested:
    - A queue for a table that the clients of the drill write to
    - A lock of a prepared transaction, which stays when the session ends
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Owner of the application, for: knows whether the transaction may be rolled back, after_seconds: 300}
questions:
  - What left its transaction open, and would idle_in_transaction_session_timeout for its role have ended it?
  - Do schema changes set a lock_timeout, so that they fail instead of blocking all other sessions?
  - How many sessions were waiting, and how many connections did the pool have left?
references:
  - docs/alerts.md#sessionsblocked
  - docs/alerts.md#idleintransaction
  - docs/reference/health.md#tested-faults

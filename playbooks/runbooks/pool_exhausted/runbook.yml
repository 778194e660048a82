---
schema: fraiseql.resilience/runbook/1
id: pool_exhausted
title: The gateway's connection pool is exhausted
owner: Database on call
reviewed: 2026-11-27
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: A gateway with PgBouncer, as role gateway sets it up, in front of a primary, and of standbys for read-only databases.
severity:
  level: sev1
  rule: sev1 while no transaction succeeds; sev2 while clients wait but get a connection in the end.
detection:
  alerts: [PoolWaits, TransactionsFail, TransactionsSlow]
  queries:
    - promql: max by (cluster, instance, of) (resilience_health_measure{component="pgbouncer",measure=~"waiting|connecting"})
      means: Longest wait for a connection, by pool. A pool is a database and a role.
  components: [pgbouncer, heartbeat, login]
  signs:
    - {component: pgbouncer, at: gateway, is: [warn, fail], measure: waiting, weight: 6}
    - {component: login, at: primary, is: [pass, warn], weight: 2}
    - {component: heartbeat, at: observer, is: [fail, unknown], weight: 1}
preconditions:
  - You can log in to the members behind the pool and become postgres, and to an observer.
objectives: {rto_seconds: 1800, rpo_seconds: 0}
phases:
  response:
    seconds: 180
    communication: Say in the incident's channel who leads, and which role and database are affected.
  investigation:
    seconds: 300
    communication: Find the owner of the long statements, and ask what started them.
  recovery:
    seconds: 600
    communication: Say which statements were cancelled, and where they can run instead, for example on a standby.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  MEMBER: >-
    The member that the pool leads to, by its name in the inventory: the primary. If the pool's database ends in _readonly, run the commands on
    each standby instead. The playbook status names them.
  GATEWAY: The gateway with the exhausted pool, by its name in the inventory; label instance of the alert.
  POOL: The pool that clients wait for, as its database, a slash and its role; label pool of the alert. Step 1 shows it, too.
steps:
  - id: look
    type: check
    title: Are the pools free, and does a commit succeed?
    text: >-
      By hand, the first command lists the longest statements on a member. The second one shows how many clients wait for each pool. The
      third one prints a line only if the pools are healthy. If the second one names another pool than the alert, use the members of
      that pool.
    phase: response
    seconds: 120
    evidence: ["who waits for which pool, and which statements hold its connections"]
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: $MEMBER
        run: >-
          sudo -u postgres psql -Xc "SELECT pid, usename, datname, application_name, client_addr, state, wait_event, state_change, left(query, 60)
          FROM pg_stat_activity WHERE backend_type = 'client backend' AND state <> 'idle' ORDER BY state_change LIMIT 30"
      - host: observers
        run: |
          curl --silent --max-time 5 http://$GATEWAY:8008/healthz | grep --extended-regexp --only-matching '[0-9]+ wait for [^"]*'
          curl --silent --max-time 5 http://$GATEWAY:8008/healthz |
          grep --extended-regexp --only-matching '"pgbouncer": \{"status": "[a-z]+", "own": "pass"'
    next: {success: steady, failure: whose, unknown: escalated}
  - id: whose
    type: decision
    title: May the long statements that hold the pool's connections be cancelled?
    text: >-
      Step 1 shows them. Ask their owner. If all statements are short, the pool is too small for the load, or the member is slow. If no
      connection is in use, the gateway reaches no member, or every standby lags too far behind the primary.
    phase: investigation
    seconds: 300
    branches:
      - {when: "Yes, their owner can run them again", next: free}
      - {when: "No, or there are no long statements", next: escalated}
    next: {unknown: escalated}
  - id: free
    type: action
    title: Cancel the statements that have held connections for longest
    text: >-
      This cancels statements only in pools that clients wait for. For a pool whose database ends in _readonly, it cancels statements on
      each standby, including those of the same role's direct sessions. The command by hand cancels statements that have lasted for 3 s.
      Commits that wait for a standby are not cancelled. If a statement still runs after a few seconds, use pg_terminate_backend in place
      of pg_cancel_backend.
    phase: recovery
    seconds: 120
    destructive: reversible
    approvals: 1
    irreversible: Their changes are rolled back and have to be repeated. None of them was committed.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $MEMBER
        run: >-
          echo "SELECT pid, pg_cancel_backend(pid) FROM pg_stat_activity JOIN pg_roles ON pg_roles.oid = usesysid
          WHERE datname || CASE WHEN pg_is_in_recovery() THEN '_readonly/' ELSE '/' END || rolname = :'pool' AND NOT rolsuper
          AND NOT rolreplication AND state = 'active' AND state_change < now() - interval '3 s' AND wait_event IS DISTINCT FROM 'SyncRep'" |
          sudo -u postgres psql -XAt -v ON_ERROR_STOP=1 -v pool="$POOL"
    next: {success: flows, failure: escalated, unknown: escalated}
  - id: flows
    type: check
    title: Do clients get a connection at once?
    text: >-
      By hand, the first command checks all pools, and the second one opens a session in the probe's pool. If a pool fills up again, stop
      the application that sends the long statements, or give it a pool of its own.
    phase: recovery
    seconds: 60
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: observers
        run: |
          curl --silent --max-time 5 http://$GATEWAY:8008/healthz |
          grep --extended-regexp --only-matching '"pgbouncer": \{"status": "[a-z]+", "own": "pass"'
      - host: observers
        run: >-
          sudo env PGSERVICEFILE=/etc/fraiseql-resilience/pg_service.conf psql -XAt -d "service=probe host=$GATEWAY port=6432"
          -c 'SELECT 1' | grep -x 1
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: No session waits; find out why the alert fired, verdict: unknown}
  - {id: done, type: end, title: Clients get a connection at once, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [flows]
drill:
  outage: true
  failures: true
  answers: {whose: free}
  not_tested:
    - "Many short statements, for which the pool is too small"
    - "An application that sends its long statements again"
    - "A pool that connects to standbys (gateway_readonly_databases)"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Owner of the application, for: knows what sends the statements, after_seconds: 300}
questions:
  - What sent the statements, and would a statement_timeout of its role have ended them?
  - Should reports have a pool, or a standby, of their own?
  - How long did clients wait before the alert?
references:
  - docs/alerts.md#poolwaits
  - docs/reference/health.md#tested-faults

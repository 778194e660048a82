---
schema: fraiseql.resilience/runbook/1
id: connections_exhausted
title: No connection slot is left on the primary
owner: Database on call
reviewed: 2026-11-27
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: A primary, with or without standbys.
severity:
  level: sev1
  rule: sev1 while applications are refused; sev2 while they still have enough sessions, for example in a pool.
detection:
  alerts: [SessionsNearlyUsed, MemberNotReady, TransactionsFail]
  queries:
    - promql: resilience_postgresql_sessions / resilience_postgresql_sessions_max
      means: Share of each member's connection slots in use
  components: [login, sessions]
  signs:
    - {component: login, at: primary, is: [fail], measure: slots, weight: 6}
    - {component: sessions, at: primary, is: [warn, fail], measure: used, weight: 3}
    - {hazard: member_unseen, weight: 1}
preconditions:
  - You can log in to the primary's host and become postgres, for whom some slots are reserved.
objectives: {rto_seconds: 1800, rpo_seconds: 0}
phases:
  response:
    seconds: 180
    communication: Say in the incident's channel who leads, and that new sessions are refused.
  investigation:
    seconds: 300
    communication: Ask the owner of the application that holds most sessions what changed.
  recovery:
    seconds: 600
    communication: Say which role's sessions end, and how many it may have from now on.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  PRIMARY: The member that is primary, by its name in the inventory; label instance of the alert.
steps:
  - id: look
    type: check
    title: Does an application get a session, and is there room for more?
    text: By hand, the first command lists sessions by role and state. The second one passes if less than 80 % of the connections are in use.
    phase: response
    seconds: 120
    evidence: ["who holds how many sessions in which state, and for how long"]
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -Xc "SELECT usename, application_name, client_addr, state, count(*), min(state_change)
          FROM pg_stat_activity WHERE backend_type = 'client backend' GROUP BY 1, 2, 3, 4 ORDER BY 5 DESC"
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT count(*) < 0.8 * current_setting('max_connections')::int FROM pg_stat_activity
          WHERE backend_type = 'client backend'" | grep -x t
    next: {success: steady, failure: leaked, unknown: leaked}
  - id: leaked
    type: decision
    title: May idle sessions of the role that holds most of them be closed, and their number be limited?
    text: Step 1 shows the sessions. Closing them helps only if most of them are idle and belong to one role. Ask its owner.
    phase: investigation
    seconds: 300
    branches:
      - {when: "Yes, they are idle, and their application opens new ones when it needs them", next: free}
      - {when: "No, or most sessions are at work", next: escalated}
    next: {unknown: escalated}
  - id: free
    type: action
    title: Limit the role that holds most sessions, and close those that have been idle for longest
    text: >-
      The limit is half of max_connections. Superusers, replication roles and the collection's own roles are never limited. An idle session
      holds no data that could be lost. Its application gets an error when it uses the session next.
    phase: recovery
    seconds: 120
    destructive: reversible
    approvals: 1
    rollback: ALTER ROLE … CONNECTION LIMIT with the former limit, which the evidence holds; -1 is no limit. Applications open new sessions.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT format('ALTER ROLE %I CONNECTION LIMIT %s', rolname,
          least(nullif(rolconnlimit, -1), current_setting('max_connections')::int / 2))
          FROM pg_stat_activity JOIN pg_roles ON pg_roles.oid = usesysid
          WHERE NOT rolsuper AND NOT rolreplication AND rolname NOT LIKE 'resilience%'
          GROUP BY rolname, rolconnlimit ORDER BY count(*) DESC LIMIT 1" | sudo -u postgres psql -Xv ON_ERROR_STOP=1
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT count(pg_terminate_backend(pid)) FROM (SELECT pid, rolconnlimit,
          row_number() OVER (PARTITION BY usename ORDER BY state_change DESC) AS place
          FROM pg_stat_activity JOIN pg_roles ON pg_roles.oid = usesysid
          WHERE state = 'idle' AND NOT rolsuper AND NOT rolreplication) AS idle
          WHERE rolconnlimit > 0 AND place > rolconnlimit"
    next: {success: served, failure: escalated, unknown: escalated}
  - id: served
    type: check
    title: Does an application get a session again, and is there room for more?
    text: By hand, on the observer as the probe does it.
    phase: recovery
    seconds: 120
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT count(*) < 0.8 * current_setting('max_connections')::int FROM pg_stat_activity
          WHERE backend_type = 'client backend'" | grep -x t
      - host: observers
        run: >-
          sudo env PGSERVICEFILE=/etc/fraiseql-resilience/pg_service.conf psql -XAt -d "service=probe host=$PRIMARY port=5432"
          -c 'SELECT 1' | grep -x 1
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: There are enough connection slots; find out why the alert fired, verdict: unknown}
  - {id: done, type: end, title: "Applications get sessions, and the role that held too many is limited", verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [served]
drill:
  outage: false
  failures: true
  answers: {leaked: free}
  not_tested: [A standby whose slots are all taken, "Sessions that are all active, so that none can be ended without a failed transaction"]
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Owner of the application, for: knows why it opens sessions and does not close them, after_seconds: 300}
questions:
  - Which application opened the sessions, and why did its connection pool not limit them?
  - Which connection limit should each role have, so that one role cannot use all slots?
  - Does the application reconnect when the server closes a session?
references:
  - docs/alerts.md#sessionsnearlyused
  - docs/reference/health.md#tested-faults

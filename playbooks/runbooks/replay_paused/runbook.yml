---
schema: fraiseql.resilience/runbook/1
id: replay_paused
title: Replay is paused on a standby
owner: Database on call
reviewed: 2026-11-27
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: A primary and one standby or more.
severity:
  level: sev3
  rule: sev3 while another standby replays; sev2 if none does, because a failover would take longer.
detection:
  alerts: [ReplayPaused]
  queries:
    - promql: max by (cluster, instance) (resilience_postgresql_replay_paused) == 1
      means: Members whose replay is paused
  components: [replication, heartbeat_seen]
  signs:
    - {hazard: replay_paused, weight: 5}
    - {component: heartbeat_seen, at: standby, is: [warn, fail], weight: 2}
preconditions:
  - You can log in to the standby's host and become postgres.
objectives: {rto_seconds: 1800, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, and that a standby returns old rows.
  investigation:
    seconds: 300
    communication: Ask whether a person needs the old rows, and for how long.
  recovery:
    seconds: 600
    communication: Say when replay continues, and how much WAL it has to replay.
  aftercare:
    seconds: 600
    communication: Say when the standby has caught up.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  MEMBER: The affected standby; label instance of the alert.
steps:
  - id: look
    type: check
    title: Does every standby stream and replay?
    text: By hand, check the standby that the alert names. It passes if replay is not paused.
    phase: response
    seconds: 120
    evidence: ["how far each member has replayed, and which one has replay paused"]
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER, resilience_verify_within: 0}}
    command:
      - {host: $MEMBER, run: "sudo -u postgres psql -XAtc 'SELECT pg_is_wal_replay_paused()' | grep -x f"}
    next: {success: steady, failure: on_purpose, unknown: escalated}
  - id: on_purpose
    type: decision
    title: Does a person or a program need the old rows on this standby?
    text: Ask the teams that read from standbys, for example for reports. The old rows are gone from the standby once replay resumes.
    phase: investigation
    seconds: 300
    branches:
      - {when: "No, the old rows are not needed", next: resume}
      - {when: "Yes, and it is known until when", next: agreed}
    next: {unknown: escalated}
  - id: resume
    type: action
    title: Resume replay on the standby
    text: >-
      If max_connections, max_worker_processes, max_wal_senders, max_prepared_transactions or max_locks_per_transaction is lower on the
      standby than on the primary, PostgreSQL itself has paused replay and would shut down now. Then raise that setting and restart the
      standby instead. Ansible does that restart if the configuration files already have the higher value.
    phase: recovery
    seconds: 120
    destructive: reversible
    approvals: 1
    rollback: pg_wal_replay_pause() pauses replay again. Rows that were replayed meanwhile stay; a restore shows the old ones.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: $MEMBER, run: "sudo -u postgres psql -XAtc 'SELECT pg_wal_replay_resume()'"}
    next: {success: replays, failure: escalated, unknown: escalated}
  - id: replays
    type: check
    title: Does the standby replay again?
    text: Catching up takes time, so repeat this check until it passes.
    phase: aftercare
    seconds: 300
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: $MEMBER, run: "sudo -u postgres psql -XAtc 'SELECT pg_is_wal_replay_paused()' | grep -x f"}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: Every standby replays; find out why the alert fired, verdict: unknown}
  - {id: agreed, type: end, title: "Keep replay paused, and silence the alert until that time", verdict: unknown}
  - {id: done, type: end, title: Every standby replays, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [replays]
drill:
  outage: false
  failures: false
  answers: {on_purpose: resume}
  not_tested: ["A standby whose replay waits for a long query rather than for a person"]
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Owner of the reports, for: reads from standbys and may have paused replay, after_seconds: 300}
questions:
  - Who paused replay, and why?
  - How long would a failover have waited for this standby?
references:
  - docs/reference/health.md#checks
  - docs/how-to/failover.md#what-a-failover-does

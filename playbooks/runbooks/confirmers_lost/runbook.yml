---
schema: fraiseql.resilience/runbook/1
id: confirmers_lost
title: Commits are blocked because no synchronous standby is connected
owner: Database on call
reviewed: 2026-11-27
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual]
  topology: Protection sync or sync_strict, with standbys or pg_receivewal in the primary's region.
severity:
  level: sev1
  rule: sev1 while commits are blocked; sev2 once they continue and standbys are still missing.
detection:
  alerts: [CommitsHang, NoConfirmer, TransactionsFail]
  queries:
    - promql: resilience_postgresql_synchronous_confirmers
      means: Synchronous standbys of the primary; 0 with this fault
    - promql: resilience_postgresql_commit_wait_seconds
      means: How long the oldest commit has waited
  components: [heartbeat, replication, sessions, postgresql, login, heartbeat_seen, slots, pgbouncer]
  signs:
    - {hazard: no_synchronous_standby, weight: 6}
    # Some clusters do not run pg_receivewal, and some have no other standby in the primary's region.
    - any:
        - {hazard: member_refused}
        - {hazard: member_unseen}
        - {hazard: standby_not_streaming}
        - {hazard: receiver_away}
      weight: 2
preconditions:
  - The primary answers, and its storage accepts writes. Otherwise use another runbook.
  - "Do not cancel commits that wait, and do not restart the primary: their data would then be on the primary alone."
objectives: {rto_seconds: 3600, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the channel who leads, that writes are blocked but not lost, and that no session may be cancelled and no host restarted.
  investigation:
    seconds: 300
    communication: Say which synchronous standbys are missing, and which one returns first.
  mitigation:
    seconds: 1500
    communication: Tell the service's owner when commits continue, and how long they were blocked.
  recovery:
    seconds: 1200
    communication: If no standby returns, say who decides whether commits may continue without one, and what the risk is.
  aftercare:
    seconds: 300
    communication: Say that redundancy is back; the incident ends with that.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  PRIMARY: The member that is primary; label instance of CommitsHang.
  MEMBER: The standby in the primary's region that is missing; label instance of PostgresDown or HostDown.
  REPOSITORY: The host of pg_receivewal, in group repositories of the inventory.
steps:
  - id: look
    type: check
    title: Does a synchronous standby confirm commits?
    phase: response
    seconds: 120
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER, resilience_verify_within: 0}}
    command:
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT count(*) >= substring(current_setting('synchronous_standby_names') from '[0-9]+')::int
          FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')" | grep -x t
      - {host: $MEMBER, run: "sudo -u postgres psql -XAtc 'SELECT status FROM pg_stat_wal_receiver' | grep -x streaming"}
    next: {success: steady, failure: keep, unknown: keep}
  - id: keep
    type: check
    title: Save which commits wait, and which standbys are missing
    phase: response
    seconds: 60
    evidence: ["which commits wait, since when", "who still receives WAL, and how far"]
    task: {module: cluster_info, host: observers}
    command:
      - host: $PRIMARY
        run: |
          sudo -u postgres psql --command "SELECT pid, usename, query_start FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
          sudo -u postgres psql --command 'SELECT application_name, state, sync_state, flush_lsn FROM pg_stat_replication'
          sudo -u postgres psql --command 'SHOW synchronous_standby_names'
    next: {success: confirm, failure: confirm, unknown: confirm}
  - id: confirm
    type: action
    title: Start pg_receivewal, then the standbys
    text: >-
      pg_receivewal starts within a second, and commits continue with it. A standby may take minutes.
      synchronous_standby_names stays as it is. By hand, the first two commands are for a cluster that runs pg_receivewal.
    phase: mitigation
    seconds: 1200
    destructive: reversible
    approvals: 1
    rollback: Stop both again. Rows that only one member had are kept on its host, in /var/lib/fraiseql-resilience/diverged.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: $REPOSITORY, run: sudo systemctl start resilience-receivewal.service}
      - host: $PRIMARY
        run: timeout 60 sh -c "until sudo -u postgres psql -XAtc 'SELECT sync_state FROM pg_stat_replication' | grep -qxE 'sync|quorum'; do sleep 1; done"
      - host: $MEMBER
        run: >-
          sudo systemctl start "$(grep --only-matching --perl-regexp '"unit": "\K[^"]+' /etc/fraiseql-resilience/member.json)"
      - host: $MEMBER
        run: timeout 60 sh -c "until sudo -u postgres psql -XAtc 'SELECT status FROM pg_stat_wal_receiver' | grep -qx streaming; do sleep 1; done"
    next: {success: whole, failure: unconfirmed, unknown: unconfirmed}
  - id: unconfirmed
    type: decision
    title: May commits continue without a synchronous standby?
    text: >-
      Only if no standby can return soon. New commits are then lost if the primary is lost. The service's owner and
      the head of operations must both agree. Blocked commits lose nothing. Never do this if the step before has found a newer timeline:
      then this primary was replaced, and the runbook split_brain applies.
    phase: investigation
    seconds: 300
    branches:
      - {when: "no, a synchronous standby returns soon", next: escalated}
      - {when: "yes, both have agreed, in writing", next: alone}
    next: {unknown: escalated}
  - id: alone
    type: action
    title: Switch synchronous replication off until a standby returns
    text: >-
      Later, set resilience_protection back and run the playbook site again. By hand, do the same on each standby that answers. Once a synchronous
      standby is back, use ALTER SYSTEM RESET synchronous_standby_names and pg_reload_conf() on all of them. Then run the playbook rejoin.
    phase: recovery
    seconds: 900
    destructive: data_loss
    approvals: 2
    irreversible: New commits are on the primary's disks alone meanwhile.
    task: {playbook: site, variables: {resilience_cluster: $CLUSTER, resilience_protection: async, resilience_site_trial: "false"}}
    command:
      - host: $PRIMARY
        run: sudo -u postgres psql --command "ALTER SYSTEM SET synchronous_standby_names = ''" --command 'SELECT pg_reload_conf()'
    next: {success: exposed, failure: escalated, unknown: escalated}
  - id: whole
    type: check
    title: Are commits confirmed, and do all standbys stream?
    phase: aftercare
    seconds: 120
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT count(*) >= substring(current_setting('synchronous_standby_names') from '[0-9]+')::int
          FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')" | grep -x t
      - {host: $MEMBER, run: "sudo -u postgres psql -XAtc 'SELECT status FROM pg_stat_wal_receiver' | grep -x streaming"}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: Commits are confirmed; find out why the alert fired, verdict: unknown}
  - {id: exposed, type: end, title: "Commits continue without a synchronous standby; start one now, then restore resilience_protection", verdict: unknown}
  - {id: done, type: end, title: Commits are confirmed, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact; commits stay blocked, which loses nothing", verdict: failed}
verification: [whole]
drill:
  outage: true
  failures: true
  not_tested:
    - "Lost hosts of the synchronous standbys and of pg_receivewal"
    - "Commits that continue without a synchronous standby"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the hosts, for: repairs the hosts of the standby and of pg_receivewal, after_seconds: 300}
  - {role: Service's owner, for: decides whether commits may continue without a synchronous standby, after_seconds: 900}
  - {role: Head of operations, for: must agree as the second person, after_seconds: 900}
questions:
  - Why did the standby and pg_receivewal fail at the same time?
  - Was a session cancelled or the primary restarted meanwhile, and which commits did that acknowledge?
  - How long did it take from the first missing standby until the alert?
references:
  - docs/alerts.md#commitshang
  - docs/alerts.md#noconfirmer
  - docs/how-to/failover.md

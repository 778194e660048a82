---
schema: fraiseql.resilience/runbook/1
id: receiver_lost
title: pg_receivewal has stopped
owner: Database on call
reviewed: 2026-11-27
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: A repository host with pg_receivewal (pgbackrest_receiver_enabled).
severity:
  level: sev2
  rule: sev2 while one synchronous standby is left; sev1 once commits are blocked; sev3 while two standbys near the primary confirm commits.
detection:
  alerts: [SlotUnused, NoConfirmer]
  queries:
    - promql: resilience_slot_active == 0
      means: Slots without a consumer; here the slot of pg_receivewal
    - promql: resilience_postgresql_synchronous_confirmers
      means: Synchronous standbys that are left
  components: [slots, replication]
  signs:
    - {hazard: receiver_away, weight: 4}
    - {component: host, at: repository, is: [pass], hosts: all, weight: 2}
    - {component: heartbeat, at: observer, is: [pass, warn], weight: 1}
preconditions:
  - You can log in to the repository host and become root.
objectives: {rto_seconds: 3600, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, and which synchronous standbys are left.
  recovery:
    seconds: 600
    communication: Say when pg_receivewal streams again.
  aftercare:
    seconds: 300
    communication: Say that new commits are in two places again.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  REPOSITORY: The host of pg_receivewal, in group repositories of the inventory.
steps:
  - id: look
    type: check
    title: Does pg_receivewal stream?
    phase: response
    seconds: 120
    evidence: ["who streams from the primary, and how far"]
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER, resilience_verify_within: 0}}
    command:
      - {host: $REPOSITORY, run: systemctl show --property ActiveState resilience-receivewal.service | grep -x ActiveState=active}
      - {host: $REPOSITORY, run: "sudo -u postgres grep '\"state\": \"streaming\"' /var/lib/fraiseql-resilience/received-wal/$STANZA/receiver.json"}
    next: {success: steady, failure: keep, unknown: keep}
  - id: keep
    type: check
    title: Save the reason why it ended
    text: If its disk is full or the primary refuses its slot, it will stop again after a start.
    phase: response
    seconds: 60
    evidence: [the journal of pg_receivewal, free disk space]
    task: {module: cluster_info, host: observers}
    command:
      - host: $REPOSITORY
        run: |
          sudo journalctl --since -1h --unit resilience-receivewal.service
          df --human-readable
    next: {success: start, failure: start, unknown: start}
  - id: start
    type: action
    title: Start pg_receivewal; it finds the primary by itself
    phase: recovery
    seconds: 300
    destructive: reversible
    approvals: 1
    rollback: Stop it again.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: $REPOSITORY, run: sudo systemctl start resilience-receivewal.service}
      - host: $REPOSITORY
        run: timeout 60 sh -c "until sudo -u postgres grep -q streaming /var/lib/fraiseql-resilience/received-wal/$STANZA/receiver.json; do sleep 1; done"
    next: {success: receives, failure: escalated, unknown: escalated}
  - id: receives
    type: check
    title: Does pg_receivewal stream again?
    phase: aftercare
    seconds: 120
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: $REPOSITORY, run: systemctl show --property ActiveState resilience-receivewal.service | grep -x ActiveState=active}
      - {host: $REPOSITORY, run: "sudo -u postgres grep '\"state\": \"streaming\"' /var/lib/fraiseql-resilience/received-wal/$STANZA/receiver.json"}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: pg_receivewal streams; find out why the alert fired, verdict: unknown}
  - {id: done, type: end, title: pg_receivewal streams, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [receives]
drill:
  outage: false
  failures: false
  not_tested: ["The primary refuses pg_receivewal, because its slot is lost or its password has changed"]
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the hosts, for: repairs the repository host and its disk, after_seconds: 600}
questions:
  - Who or what stopped pg_receivewal, and what detected it?
  - Would rows have been lost if the primary had failed meanwhile?
references:
  - docs/alerts.md#noconfirmer
  - docs/how-to/failover.md#what-a-failover-does

---
schema: fraiseql.resilience/runbook/1
id: etcd_lost
title: etcd has no majority, or no space
owner: Database on call
reviewed: 2027-01-04
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [patroni]
  topology: An etcd that the collection has set up.
severity:
  level: sev2
  rule: sev2 while the primary serves, because Patroni cannot fail over; sev1 once it has stopped, which it does if one member does not answer.
detection:
  alerts: []
  queries:
    - promql: node_systemd_unit_state{name="etcd.service", state="active"}
      means: 1 for each host that answers and runs etcd; at most half of them with this fault
  components: []
  signs:
    - {hazard: patroni_etcd_lost, weight: 6}
preconditions:
  - You can log in to each host of etcd and become root.
objectives: {rto_seconds: 3600, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads. Warn that the primary stops if a member or its Patroni is restarted.
  recovery:
    seconds: 3000
    communication: Say when etcd has a majority again.
  aftercare:
    seconds: 14400
    communication: Say that Patroni can fail over again.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
steps:
  - id: look
    type: check
    title: Does the primary hold the leader lock on each host of etcd?
    phase: response
    seconds: 120
    evidence: [which hosts of etcd name the primary]
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER, resilience_verify_within: 0}}
    command:
      - {host: members, run: sudo -u postgres patronictl --config-file=/etc/patroni/config.yml list | grep Leader}
    next: {success: complete, failure: hosts, unknown: hosts}
  - id: complete
    type: check
    title: Is the rest of the cluster healthy, too?
    text: If not, an earlier run may have stopped after it had started etcd.
    phase: response
    seconds: 120
    task: {playbook: status, variables: {resilience_cluster: $CLUSTER, resilience_status_file: before.json}}
    command:
      - {host: members, run: sudo -u postgres patronictl --config-file=/etc/patroni/config.yml list | grep streaming}
    next: {success: steady, failure: rejoin, unknown: rejoin}
  - id: hosts
    type: manual
    title: Bring all hosts of etcd back
    text: >-
      Repair their network and their disks. Replace a lost host by one with the same name and address, and only Debian. If etcd does not start
      because its data are damaged, move /var/lib/etcd/ and the cluster's name away on that host.
    phase: recovery
    seconds: 1800
    destructive: none
    next: {success: start, failure: escalated, unknown: escalated}
  - id: start
    type: action
    title: Start etcd, empty if most hosts have lost its data
    text: >-
      This also frees the space of an etcd that has reached its quota. A primary that runs stays the primary. If a member is missing, the
      other standbys are stopped until the step that rejoins them; without a primary, the run then asks which member is to lead.
      Commits that this member lacks are lost, so it also asks for your consent.
    phase: recovery
    seconds: 900
    destructive: reversible
    approvals: 1
    rollback: The old data stay in /var/lib/etcd, in a directory whose name ends with .kept- and the time.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    no_command: An empty etcd needs its logins, whose passwords are in the inventory. If most hosts have their data, start etcd.service on them.
    next: {success: led, failure: escalated, unknown: escalated}
  - id: led
    type: check
    title: Does the primary hold the leader lock again?
    phase: recovery
    seconds: 300
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: members, run: sudo -u postgres patronictl --config-file=/etc/patroni/config.yml list | grep Leader}
    next: {success: rejoin, failure: escalated, unknown: escalated}
  - id: rejoin
    type: action
    title: Rejoin the members that are stopped or new
    phase: aftercare
    seconds: 7200
    destructive: reversible
    approvals: 1
    rollback: Rows that only one member had are kept on its host, in /var/lib/fraiseql-resilience/diverged.
    task: {playbook: rejoin, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    no_command: Patroni rejoins a member by itself, but a new host needs its setup.
    next: {success: site, failure: site, unknown: site}
  - id: site
    type: action
    title: Set up the rest of each new host
    phase: aftercare
    seconds: 3600
    destructive: none
    task: {playbook: site, variables: {resilience_cluster: $CLUSTER, resilience_site_trial: "false"}}
    no_command: The settings of a new host are in the inventory.
    next: {success: whole, failure: escalated, unknown: escalated}
  - id: whole
    type: check
    title: Can the cluster be recovered again right now?
    phase: aftercare
    seconds: 120
    task: {playbook: status, variables: {resilience_cluster: $CLUSTER, resilience_status_file: after.json}}
    command:
      - {host: members, run: sudo -u postgres patronictl --config-file=/etc/patroni/config.yml list | grep Leader}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: etcd is healthy; find out why it seemed lost, verdict: unknown}
  - {id: done, type: end, title: Patroni can fail over again, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact; do not run patronictl failover", verdict: failed}
verification: [whole]
drill:
  outage: false
  failures: false
  answers: {hosts: done}
  not_tested: ["New hosts for etcd, and the loss of members together with etcd"]
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the hosts, for: repairs or replaces the hosts of etcd, after_seconds: 0}
questions:
  - What did the lost hosts of etcd share?
  - For how long could Patroni not fail over?
references:
  - docs/how-to/patroni.md#the-loss-of-etcd

---
schema: fraiseql.resilience/runbook/1
id: primary_host_lost
title: The primary's host is lost
owner: Database on call
reviewed: 2026-11-26
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual]
  topology: A primary and a standby on another host. With the engine patroni, Patroni fails over once the leader lock has expired.
severity:
  level: sev1
  rule: sev1 while clients cannot write; sev2 once they can and the host is missing.
detection:
  alerts: [NoPrimary, TransactionsFail, HostDown]
  queries:
    - promql: up{job="node"} == 0
      means: Hosts that do not answer
    - promql: sum by (cluster) (probe_success{job="primary"})
      means: Members that report to be primary; 0 with this fault
  components: [heartbeat, primaries]
  signs:
    - {component: agent, at: primary, is: [gone], weight: 4}
    - {component: power, at: primary, is: [fail], weight: 3}
    - {component: heartbeat, at: observer, is: [fail], weight: 2}
    - {component: agent, at: standby, is: [pass], hosts: all, weight: 2}
    - {component: host, at: primary, is: [gone], weight: 1}
    - {hazard: member_unseen, weight: 1}
preconditions:
  - Every member has a fence agent (resilience_fence_agent), or protection is sync or sync_strict, so that a quorum can prove the fence.
  - A new host is available, with the lost host's name and address.
  - "For the commands by hand: a machine backup of the host's system disk, with its packages and configuration."
objectives: {rto_seconds: 3600, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, that clients cannot write, and that the next update comes in 15 minutes.
  investigation:
    seconds: 900
    communication: Say which member would be promoted, what proves that the lost host is off, and what would be lost.
  mitigation:
    seconds: 900
    communication: Ask the hosts' operator to switch the host off and to confirm it in writing.
  recovery:
    seconds: 1200
    communication: Tell the service's owner when the failover starts, and when clients can write again.
  aftercare:
    seconds: 14400
    communication: Say every hour that one more failure would be an outage, until the member is back.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  PRIMARY: The member that was primary, whose host is lost; label instance of HostDown.
  OTHERS: "All other members, separated by commas, such as pg-a2,pg-b1."
  CANDIDATE: The standby to promote. Step 2 shows which one; set it after that.
  VERSION: PostgreSQL's major version, such as 17. pg_lsclusters shows it.
  INSTANCE: Debian's name of the PostgreSQL cluster on the hosts, such as main. pg_lsclusters shows it.
  DATA: PostgreSQL's data directory on the members, such as /var/lib/postgresql/17/main. pg_lsclusters shows it.
  SEGMENT: The WAL segment of pg_receivewal that has the last complete record. Step 5 sets it.
  LAST: The position of the last record in that segment. Step 5 sets it.
steps:
  - id: look
    use: find_primary
    next: {success: steady, failure: plan, unknown: plan}
  - id: plan
    use: plan_failover
    evidence: ["the plan, with the candidate and with the reasons why the others are not"]
    next: {success: agree, failure: agree, unknown: agree}
  - id: agree
    type: decision
    title: Fail over?
    text: By hand, the proof is that the host is switched off.
    phase: investigation
    seconds: 300
    branches:
      - {when: "there is a candidate and a fence, and no acknowledged data are lost", next: failover}
      - {when: "there is no proof that the lost host is off, or you work by hand", next: switch_off}
      - {when: no member can be promoted, next: restored}
    next: {unknown: escalated}
  - id: switch_off
    type: manual
    title: Switch the lost host off
    text: >-
      Ask its operator to do it at the power supply or the hypervisor, until the fence agent reports that it is off.
      Before that, clients that still reach the host may write to it.
    phase: mitigation
    seconds: 900
    destructive: reversible
    approvals: 1
    rollback: Switch it on again once another member is primary, and make it a standby with the playbook rejoin.
    next: {success: failover, failure: escalated, unknown: escalated}
  - id: failover
    use: fail_over
    title: Fail over to the best standby
    text: >-
      If the run is killed, run it again. It continues.
      By hand, the standby first gets the WAL that only pg_receivewal has, and is promoted after it has replayed this WAL. Stop
      if a command fails. If the cluster does not run pg_receivewal, run only SELECT pg_promote() and CHECKPOINT in psql on the standby.
    rollback: Once the host is back, make it a standby with the playbook rejoin, then move the primary back with the playbook switchover.
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: restored
    type: runbook
    title: All members are lost
    runbook: cross_region_restore
    phase: recovery
    seconds: 60
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: serves
    use: check_one_primary
    next: {success: new_host, failure: escalated, unknown: escalated}
  - id: new_host
    type: manual
    title: Replace the lost host
    text: >-
      Use the repaired host, or a new one with the same name, address and region in the inventory and only Debian. By hand, restore the host's
      system disk from its machine backup instead. Old PostgreSQL data in that backup do no harm: the next step replaces them.
    phase: aftercare
    seconds: 7200
    destructive: none
    next: {success: rejoin, failure: escalated, unknown: escalated}
  - id: rejoin
    use: rejoin
    with: {MEMBER: $PRIMARY, SLOTS: $OTHERS}
    text: >-
      This sets up a new host and restores its data from the repository.
      By hand, the old data stay beside the new data, in a directory whose name ends with .kept- and the time, because they
      may hold rows that no other member has. Check with df that there is space for both. If the second command fails, PostgreSQL runs on
      this host and is no standby: stop, because it may be the new primary.
    seconds: 3600
    next: {success: whole, failure: whole, unknown: whole}
  - id: whole
    use: check_recoverable
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: There is a healthy primary; find out why the alert fired, verdict: unknown}
  - {id: done, type: end, title: The service and its redundancy are back, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [whole]
drill:
  outage: true
  failures: true
  answers: {agree: switch_off, switch_off: done, new_host: done}
  not_tested:
    - "A host that is cut off but alive, frozen, or on frozen storage"
    - "How long it takes to get a new host"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the hosts, for: switches the host off and provides a new one, after_seconds: 0}
  - {role: Service's owner, for: knows what failed writes mean for customers, after_seconds: 900}
  - {role: Head of operations, for: decides if data would be lost, after_seconds: 1800}
questions:
  - What proved that the host was off, and how long did that take?
  - How long was the cluster one failure away from an outage?
  - Did a write succeed on the lost host after the failover?
references:
  - docs/how-to/failover.md#what-a-failover-does
  - docs/how-to/failover.md#what-may-stop-it
  - docs/how-to/approvals.md

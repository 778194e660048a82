---
schema: fraiseql.resilience/runbook/1
id: primary_unresponsive
title: "The primary runs but does not answer: its network, PostgreSQL or storage hangs"
owner: Database on call
reviewed: 2026-11-26
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: A primary and a standby on another host. Patroni does not fail over if it hangs together with the primary.
severity:
  level: sev1
  rule: sev1 while clients cannot write or two members accept writes; sev2 while commits are only slow.
detection:
  alerts: [NoPrimary, TransactionsFail, GatewayLeadsNowhere, MemberNotReady, TwoPrimaries]
  queries:
    - promql: sum by (cluster) (probe_success{job="primary"})
      means: Members that report to be primary; 0, or 2 once another one was promoted
    - promql: probe_success{job="ready"} == 0
      means: Members that do not answer or report that PostgreSQL hangs
  components: [postgresql, login, storage, primaries]
  signs:
    # Either the host is on but does not answer, or the host answers and its PostgreSQL or its storage hangs.
    - any:
        - {component: power, at: primary, is: [pass]}
        - {component: postgresql, at: primary, is: [unknown], measure: age}
        - {hazard: member_stalled}
      weight: 5
    - {component: heartbeat, at: observer, is: [fail], weight: 2}
    - {component: agent, at: standby, is: [pass], hosts: all, weight: 2}
    - any:
        - {hazard: member_unseen}
        - {hazard: member_stalled}
      weight: 1
preconditions:
  - Every member has a fence agent (resilience_fence_agent), or protection is sync or sync_strict, so that a quorum can prove the fence.
objectives: {rto_seconds: 3600, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, that clients cannot write, and that the next update comes in 15 minutes.
  investigation:
    seconds: 900
    communication: Say from where the primary can be reached, and which member would be promoted.
  mitigation:
    seconds: 900
    communication: Ask the hosts' operator to switch the host off and to confirm it in writing.
  recovery:
    seconds: 1200
    communication: Tell the service's owner when the primary moves, and when clients can write again.
  aftercare:
    seconds: 7200
    communication: Tell the service's owner when redundancy is back. That ends the incident.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  PRIMARY: The member that was primary; label instance of MemberNotReady.
  OTHERS: "All other members, separated by commas, such as pg-a2,pg-b1."
  CANDIDATE: The standby to promote. Step 3 shows which one; set it after that.
  GATEWAY: The gateway that clients use, by its name in the inventory.
  VERSION: PostgreSQL's major version, such as 17. pg_lsclusters shows it.
  INSTANCE: Debian's name of the PostgreSQL cluster on the hosts, such as main. pg_lsclusters shows it.
  DATA: PostgreSQL's data directory on the members, such as /var/lib/postgresql/17/main. pg_lsclusters shows it.
  SEGMENT: The WAL segment of pg_receivewal that has the last complete record. Step 6 sets it.
  LAST: The position of the last record in that segment. Step 6 sets it.
steps:
  - id: look
    use: find_primary
    title: Is there a primary that accepts writes?
    next: {success: steady, failure: keep, unknown: keep}
  - id: keep
    type: check
    title: If its host answers, save what hangs
    phase: response
    seconds: 60
    evidence: [processes that wait for storage, free space on its disks, what the kernel says]
    task: {module: member_info, host: $PRIMARY}
    command:
      - host: $PRIMARY
        run: |
          ps -eo pid,stat,wchan:32,args
          df --human-readable
          sudo journalctl --since -1h --dmesg
    next: {success: plan, failure: plan, unknown: plan}
  - id: plan
    use: plan_failover
    next: {success: agree, failure: agree, unknown: agree}
  - id: agree
    type: decision
    title: What does the plan show?
    text: By hand, the proof of the fence is that the old primary's host is switched off.
    phase: investigation
    seconds: 300
    branches:
      - {when: "there is a candidate and a fence, and no acknowledged data are lost", next: failover}
      - {when: the primary accepts writes and is only slow, next: switchover}
      - {when: "the fence cannot be proven, two members accept writes, or you work by hand", next: switch_off}
    next: {unknown: escalated}
  - id: switch_off
    type: manual
    title: Switch the old primary's host off
    text: >-
      This is the silent primary, or, of two members that accept writes, the one without standbys. Do it at the power
      supply or the hypervisor, until the fence agent reports that it is off.
    phase: mitigation
    seconds: 900
    destructive: reversible
    approvals: 1
    rollback: Switch it on again once another member is primary, and make it a standby with the playbook rejoin.
    next: {success: failover, failure: escalated, unknown: escalated}
  - id: failover
    use: fail_over
    next: {success: serves, failure: serves, unknown: escalated}
  - id: switchover
    use: switch_over
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: serves
    use: check_one_primary
    next: {success: mended, failure: escalated, unknown: escalated}
  - id: mended
    type: manual
    title: Repair the old primary
    text: Repair its network, storage or host, then switch the host on. Its mask or its start guard keeps it from becoming a second primary.
    phase: aftercare
    seconds: 3600
    destructive: none
    next: {success: rejoin, failure: escalated, unknown: escalated}
  - id: rejoin
    use: rejoin
    with: {MEMBER: $PRIMARY, SLOTS: $OTHERS}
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
  answers: {agree: switch_off, switch_off: done, mended: done}
  not_tested:
    - "Clients beside the primary that bypass the gateway"
    - "A primary that is only slow, and a switchover by hand"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the hosts, for: repairs storage and network and can switch the host off, after_seconds: 0}
  - {role: Service's owner, for: knows what failed writes mean for customers, after_seconds: 900}
  - {role: Head of operations, for: decides if the fence cannot be proven, after_seconds: 1800}
questions:
  - Which clients still reached the old primary, and did one of their writes succeed?
  - What proved the fence, and how long did that take?
  - Does diverged.json list rows that must be restored, and who decides this?
references:
  - docs/how-to/failover.md#what-a-failover-does
  - docs/how-to/failover.md#what-may-stop-it
  - docs/how-to/failover.md#a-switchover
  - docs/how-to/approvals.md

---
schema: fraiseql.resilience/runbook/1
id: region_lost
title: The primary's region is lost
owner: Database on call
reviewed: 2026-11-26
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: A standby in another region, a fence agent for each member, and an object store there for new backups.
severity:
  level: sev1
  rule: sev1 while clients cannot write, and until every lost transaction is known; sev2 while the region is missing.
detection:
  alerts: [NoPrimary, TransactionsFail, HostDown, StandbyCutOff]
  queries:
    - promql: up{job="node"} == 0
      means: Hosts that do not answer; all of one region with this fault
    - promql: sum by (cluster) (probe_success{job="primary"})
      means: Members that report to be primary; 0 with this fault
  components: [heartbeat, primaries]
  signs:
    - {component: agent, at: member, is: [gone], hosts: several, weight: 4}
    - {component: agent, at: primary, is: [gone], weight: 2}
    - {component: heartbeat, at: observer, is: [fail], weight: 2}
    # At least one member in another region still answers.
    - {component: agent, at: standby, is: [pass], weight: 2}
preconditions:
  - Every member has a fence agent (resilience_fence_agent) that can be reached without the lost region.
  - The observer and the control node are outside both regions.
  - "For the commands by hand: machine backups of the hosts' system disks, with their packages and configuration."
objectives: {rto_seconds: 3600, rpo_seconds: 300}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, that a region does not answer, and that the next update comes in 15 minutes.
  investigation:
    seconds: 900
    communication: Tell the service's owner how old the newest transaction in the other region is, as in the plan.
  mitigation:
    seconds: 900
    communication: Ask the region's operator to switch the members' hosts off and to confirm it in writing.
  recovery:
    seconds: 1200
    communication: Tell the service's owner when the failover starts, when clients can write again, and what is lost.
  aftercare:
    seconds: 86400
    communication: Say every hour that one more failure would be an outage. Announce one day ahead when the primary moves back.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  REGION: The lost region, as in resilience_region of its hosts.
  REASON: Why data that only the lost region has may be lost. The evidence shows this text.
  PRIMARY: The member that was primary in the lost region.
  LOST: "All members of the lost region, separated by commas, such as pg-a1,pg-a2."
  OTHERS: "All other members, separated by commas, such as pg-b1,pg-b2."
  CANDIDATE: The standby to promote. Step 4 shows which one; set it after that.
  GATEWAY: The gateway that clients use, by its name in the inventory.
  VERSION: PostgreSQL's major version, such as 17. pg_lsclusters shows it.
  INSTANCE: Debian's name of the PostgreSQL cluster on the hosts, such as main. pg_lsclusters shows it.
  DATA: PostgreSQL's data directory on the members, such as /var/lib/postgresql/17/main. pg_lsclusters shows it.
  TIMELINE: The timeline that began with the failover. Step 12 sets it.
steps:
  - id: look
    use: find_primary
    with: {PRIMARY: $LOST}
    title: Which hosts answer?
    next: {success: steady, failure: lost, unknown: lost}
  - id: lost
    type: decision
    title: Is the region lost, or only cut off from us?
    text: Ask the region's operator, and check from a third place that is neither the control node nor the observer.
    phase: investigation
    seconds: 300
    branches:
      - {when: no host of the region can be reached from any place, next: plan}
      - {when: some of its hosts answer, next: in_region}
    next: {unknown: escalated}
  - id: in_region
    type: runbook
    title: The region answers, but the primary does not
    runbook: primary_unresponsive
    phase: recovery
    seconds: 60
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: plan
    use: plan_failover
    title: Which member would be promoted, and what would be lost?
    text: >-
      By hand, set CANDIDATE to the member with the highest timeline. If there are several, take the one with the most WAL. Never promote a standby
      whose replay is paused. What was committed after its newest transaction is lost.
    evidence: ["the plan, with the age of the newest transaction that the other region has"]
    task:
      playbook: failover
      check: true
      variables: {resilience_cluster: $CLUSTER, resilience_lost_region: $REGION, resilience_accept_loss: $REASON}
    next: {success: agree, failure: agree, unknown: agree}
  - id: agree
    type: decision
    title: Do you accept this loss?
    phase: investigation
    seconds: 300
    branches:
      - {when: "yes, two people accept it, and each member of the region can be fenced", next: failover}
      - {when: "yes, but a fence agent does not answer, or you work by hand", next: switch_off}
      - {when: no member is left in the other region either, next: restored}
      - {when: "no, the region will be back in time", next: escalated}
    next: {unknown: escalated}
  - id: switch_off
    type: manual
    title: Have the region's operator switch its members off
    text: Each fence agent must report that its host is off. Otherwise the failover stops without promoting a member.
    phase: mitigation
    seconds: 900
    destructive: reversible
    approvals: 1
    rollback: Switch them on again before you run the playbook failback.
    next: {success: failover, failure: escalated, unknown: escalated}
  - id: failover
    type: action
    title: Fail over to the other region
    text: >-
      If the run is killed, run it again. It continues. The first backup of the new timeline goes to the object store. By hand, go on only if the
      operator has confirmed that every member of the region is switched off.
    phase: recovery
    seconds: 900
    destructive: data_loss
    approvals: 2
    rollback: The playbook failback keeps the rows that only the region had, in /var/lib/fraiseql-resilience/diverged on its hosts.
    task:
      playbook: failover
      variables:
        resilience_cluster: $CLUSTER
        resilience_confirm: $CLUSTER
        resilience_lost_region: $REGION
        resilience_accept_loss: $REASON
    command:
      - {use: leave_out_repository_1, with: {PRIMARY: $CANDIDATE}}
      - {host: $CANDIDATE, run: "sudo -u postgres psql -XAtc 'SELECT pg_promote(true, 120)' | grep -x t"}
      - {host: $CANDIDATE, run: sudo -u postgres psql --command CHECKPOINT}
      - {host: $CANDIDATE, run: sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 --type=incr --start-fast backup}
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: restored
    type: runbook
    title: Restore the other region from the object store
    runbook: cross_region_restore
    phase: recovery
    seconds: 60
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: serves
    use: check_one_primary
    with: {PRIMARY: $LOST}
    next: {success: region_back, failure: escalated, unknown: escalated}
  - id: region_back
    type: decision
    title: How does the region return?
    phase: aftercare
    seconds: 43200
    branches:
      - {when: its hosts return with their disks, next: repository}
      - {when: it gets new hosts, next: site}
    next: {unknown: escalated}
  - id: site
    use: set_up_hosts
    next: {success: repository, failure: escalated, unknown: escalated}
  - id: repository
    use: refill_repository_1
    with: {PRIMARY: $CANDIDATE}
    next: {success: rejoin, failure: escalated, unknown: escalated}
  - id: rejoin
    use: rejoin
    with: {MEMBER: $LOST, SLOTS: "$LOST,$OTHERS"}
    title: Rejoin the region's members
    seconds: 7200
    next: {success: failback, failure: escalated, unknown: escalated}
  - id: failback
    use: switch_over
    with: {PRIMARY: $CANDIDATE, CANDIDATE: $PRIMARY}
    title: Move the primary back to its region
    phase: aftercare
    seconds: 7200
    rollback: Move the primary again with the playbook switchover. Rows that only one member had are kept in /var/lib/fraiseql-resilience/diverged.
    task: {playbook: failback, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    next: {success: whole, failure: whole, unknown: whole}
  - id: whole
    use: check_recoverable
    with: {PRIMARY: $LOST}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: There is a healthy primary; find out why the alert fired, verdict: unknown}
  - {id: done, type: end, title: "The primary is back in its region, and redundancy is restored", verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [whole]
drill:
  outage: true
  failures: true
  answers: {lost: plan, agree: switch_off, switch_off: done, region_back: repository}
  not_tested:
    - "Clients in the lost region that bypass the gateway"
    - "The loss of the object store together with the region, or the loss of both regions"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the region, for: reports what is lost and switches hosts off, after_seconds: 0}
  - {role: Service's owner, for: decides whether the loss is accepted, after_seconds: 300}
  - {role: Head of operations, for: must agree to the loss as the second person, after_seconds: 300}
questions:
  - How many transactions were lost, and who was told of each?
  - Was the region lost or only unreachable, and who could confirm that?
  - Which rows in diverged.json must be restored, and who decides this?
references:
  - docs/how-to/failover.md#a-region-is-lost
  - docs/how-to/restore.md#if-a-region-is-lost-with-all-members-that-could-be-promoted
  - docs/how-to/approvals.md

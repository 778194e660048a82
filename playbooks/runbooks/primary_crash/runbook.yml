---
schema: fraiseql.resilience/runbook/1
id: primary_crash
title: PostgreSQL on the primary has crashed, its host answers
owner: Database on call
reviewed: 2026-11-26
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual]
  topology: A primary and a standby that streams. With the engine patroni, Patroni fails over by itself.
severity:
  level: sev1
  rule: sev1 while clients cannot write; sev2 once they can and a standby is missing.
detection:
  alerts: [NoPrimary, TransactionsFail, PostgresDown]
  queries:
    - promql: sum by (cluster) (probe_success{job="primary"})
      means: Members that report to be primary; 0 with this fault
    - promql: pg_up{job="postgresql"} == 0
      means: Members whose PostgreSQL refuses logins while their host answers
  components: [postgresql, login, heartbeat]
  signs:
    - {component: postgresql, at: primary, is: [fail, unknown], weight: 4}
    - any:
        - {hazard: member_refused}
        - {hazard: member_starting}
      weight: 3
    - {component: agent, at: primary, is: [pass], weight: 2}
    - {component: heartbeat, at: observer, is: [fail], weight: 2}
preconditions:
  - The control node reaches the observer and the members by SSH, and has the cluster's inventory.
  - The playbook status passed the last time, so a standby can be promoted.
objectives: {rto_seconds: 3600, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, that clients cannot write, and that the next update comes in 15 minutes.
  investigation:
    seconds: 900
    communication: Say which member would be promoted and what would be lost, as in the plan.
  recovery:
    seconds: 1800
    communication: Tell the service's owner when the failover starts, and when clients can write again.
  aftercare:
    seconds: 3600
    communication: Tell the service's owner when redundancy is back. That ends the incident.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  PRIMARY: The member that was primary; label instance of PostgresDown.
  OTHERS: "All other members, separated by commas, such as pg-a2,pg-b1."
  CANDIDATE: The standby to promote. Step 3 shows which one; set it after that.
  VERSION: PostgreSQL's major version, such as 17. pg_lsclusters shows it.
  INSTANCE: Debian's name of the PostgreSQL cluster on the hosts, such as main. pg_lsclusters shows it.
  DATA: PostgreSQL's data directory on the members, such as /var/lib/postgresql/17/main. pg_lsclusters shows it.
  SEGMENT: The WAL segment of pg_receivewal that has the last complete record. Step 5 sets it.
  LAST: The position of the last record in that segment. Step 5 sets it.
steps:
  - id: look
    use: find_primary
    next: {success: steady, failure: keep, unknown: keep}
  - id: keep
    type: check
    title: Save the reason why it ended
    text: If memory ran out, the disk is full or a page is damaged, PostgreSQL will crash again after a start.
    phase: response
    seconds: 60
    evidence: [the last lines of PostgreSQL's log, what the kernel says, free space on its disks, what its control file says]
    task: {module: member_info, host: $PRIMARY}
    command:
      - host: $PRIMARY
        run: |
          sudo -u postgres tail --lines 200 /var/log/postgresql/postgresql-$VERSION-$INSTANCE.log
          sudo journalctl --since -1h --unit postgresql@$VERSION-$INSTANCE.service
          sudo journalctl --since -1h --dmesg
          df --human-readable
    next: {success: plan, failure: plan, unknown: plan}
  - id: plan
    use: plan_failover
    title: Which member would be promoted, and what would be lost?
    next: {success: agree, failure: agree, unknown: agree}
  - id: agree
    type: decision
    title: Fail over?
    text: Starting PostgreSQL again on the same host loses no data either. By hand, it is the shorter way if you have repaired the cause.
    phase: investigation
    seconds: 300
    branches:
      - {when: a standby can be promoted without loss, next: failover}
      - {when: "the cause of the crash is repaired, and PostgreSQL can start again", next: start_again}
    next: {unknown: escalated}
  - id: failover
    use: fail_over
    text: >-
      If the run is killed, run it again. It continues. If the primary has come back meanwhile, the run says so and changes nothing.
      By hand, stop if a command fails. The first one fails if the primary is back. If the third one lists a process, use the runbook
      primary_unresponsive. The standby first gets the WAL that only pg_receivewal has, and is promoted after it has replayed this WAL.
      If the cluster does not run pg_receivewal, run only the first three commands, then SELECT pg_promote() and CHECKPOINT in psql on the standby.
    command:
      - {host: $PRIMARY, run: "! sudo -u postgres pg_isready --timeout=10"}
      - host: $PRIMARY
        run: |
          sudo -u postgres touch /var/lib/fraiseql-resilience/fenced
          sudo systemctl stop postgresql@$VERSION-$INSTANCE.service && sudo systemctl mask postgresql@$VERSION-$INSTANCE.service
      - {host: $PRIMARY, run: "! pgrep --list-full --exact postgres"}
      - use: promote
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: start_again
    type: manual
    title: Start PostgreSQL again on the same host
    text: >-
      Crash recovery loses no acknowledged data. The start guard prevents a second primary. If the disk was full, free
      space first, but never below pg_wal.
    phase: recovery
    seconds: 900
    destructive: none
    command:
      - {host: $PRIMARY, run: sudo systemctl start postgresql@$VERSION-$INSTANCE.service}
    next: {success: whole, failure: escalated, unknown: escalated}
  - id: serves
    use: check_one_primary
    next: {success: rejoin, failure: escalated, unknown: escalated}
  - id: rejoin
    use: rejoin
    with: {MEMBER: $PRIMARY, SLOTS: $OTHERS}
    title: Rejoin the lost member
    text: >-
      If no member is missing, nothing changes.
      By hand, the old data stay beside the new data, in a directory whose name ends with .kept- and the time, because they
      may hold rows that no other member has. Check with df that there is space for both. If the second command fails, PostgreSQL runs on
      this host and is no standby: stop, because it may be the new primary.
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
  answers: {agree: failover}
  not_tested:
    - "A primary that hangs: it does not answer and does not stop"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Service's owner, for: knows what failed writes mean for customers, after_seconds: 900}
  - {role: Head of operations, for: decides if data would be lost, after_seconds: 1800}
questions:
  - Why did PostgreSQL crash, and how can this be prevented?
  - How long did it take from the first failed transaction to the page, and to the decision?
  - Was the member in the plan the best candidate?
references:
  - docs/how-to/failover.md#at-3-am
  - docs/how-to/failover.md#what-may-stop-it
  - docs/how-to/approvals.md

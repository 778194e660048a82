---
schema: fraiseql.resilience/runbook/1
id: shared_memory_full
title: A member's shared memory is nearly full
owner: Database on call
reviewed: 2026-11-27
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: Any member.
severity:
  level: sev2
  rule: sev2 while parallel queries fail; sev3 on a standby without readers.
detection:
  alerts: [ComponentUnwell]
  queries:
    - promql: resilience_health_status{component="shared_memory",status="fail"} == 1
      means: Members whose /dev/shm is nearly full
  components: [shared_memory]
  signs:
    - {component: shared_memory, at: member, is: [warn, fail], measure: free, weight: 6}
preconditions:
  - You can log in to the member's host and become root.
objectives: {rto_seconds: 3600, rpo_seconds: 0}
phases:
  response:
    seconds: 180
    communication: Say in the incident's channel who leads, and that large queries fail on that member.
  investigation:
    seconds: 300
    communication: Ask who owns the files, and whether a program crashed.
  recovery:
    seconds: 600
    communication: Say which files were moved, and where they are.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  MEMBER: The affected member, by its name in the inventory; label instance of the alert.
steps:
  - id: look
    type: check
    title: Does each member have free shared memory?
    text: By hand, the first command lists the files. The second one passes if less than 85 % is in use.
    phase: response
    seconds: 120
    evidence: ["how much is free, and which files take it, whose they are and whether a process has them open"]
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: $MEMBER, run: ls -lS --time-style=full-iso /dev/shm}
      - {host: $MEMBER, run: "df --output=pcent /dev/shm | tail -n 1 | grep -xE ' *([0-9]|[1-7][0-9]|8[0-4])%'"}
    next: {success: steady, failure: whose, unknown: escalated}
  - id: whose
    type: decision
    title: May files that no process has open be moved out of shared memory?
    text: >-
      Step 1 shows them. Names of PostgreSQL's own files begin with PostgreSQL. If those take the room, parallel queries need it, and moving
      other files does not help.
    phase: investigation
    seconds: 300
    branches:
      - {when: "Yes, a program that has ended left them there", next: move}
      - {when: "No, a program still needs them, or they are PostgreSQL's", next: escalated}
    next: {unknown: escalated}
  - id: move
    type: action
    title: Move files that no process has open out of shared memory
    text: Only files of more than 1 MB that are not PostgreSQL's are moved. Never move a file whose name begins with PostgreSQL.
    phase: recovery
    seconds: 120
    destructive: reversible
    approvals: 1
    rollback: Move the files back from /var/lib/fraiseql-resilience-shared-memory. By hand they are in /var/tmp.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $MEMBER
        run: >-
          sudo find /dev/shm -xdev -type f -size +1023k -not -name 'PostgreSQL.*' -not -execdir fuser --silent {} \;
          -execdir mv -t /var/tmp {} +
    next: {success: room, failure: escalated, unknown: escalated}
  - id: room
    type: check
    title: Does each member have free shared memory again?
    phase: recovery
    seconds: 120
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: $MEMBER, run: "df --output=pcent /dev/shm | tail -n 1 | grep -xE ' *([0-9]|[1-7][0-9]|8[0-4])%'"}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: There is free shared memory; find out why the alert fired, verdict: unknown}
  - {id: done, type: end, title: Parallel queries work again, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [room]
drill:
  outage: false
  failures: false
  answers: {whose: move}
  not_tested: [Parallel queries that use up the shared memory themselves, A running program that uses more and more shared memory]
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the host, for: knows which other programs run there, after_seconds: 300}
questions:
  - Which program left the files there, and why does it run on the same host as PostgreSQL?
  - Which queries failed during the incident?
  - Is /dev/shm large enough for max_parallel_workers and hash_mem?
references:
  - docs/reference/health.md#tested-faults
  - docs/alerts.md#componentunwell
  - docs/reference/health.md#checks

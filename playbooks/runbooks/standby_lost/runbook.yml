---
schema: fraiseql.resilience/runbook/1
id: standby_lost
title: A standby is down, the primary works
owner: Database on call
reviewed: 2026-11-27
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: A primary and one standby or more.
severity:
  level: sev2
  rule: sev2 while no other standby streams; sev3 while another one in the primary's region does.
detection:
  alerts: [PostgresDown, MemberNotReady]
  queries:
    - promql: pg_up{job="postgresql"} == 0
      means: Members whose PostgreSQL refuses logins while their host answers
    - promql: resilience_postgresql_receiver_streaming
      means: Standbys that are left
  components: [postgresql, login, heartbeat_seen, slots, replication]
  signs:
    - any:
        - {component: postgresql, at: standby, is: [fail, unknown]}
        - {component: host, at: standby, is: [gone]}
      weight: 4
    - any:
        - {hazard: member_refused}
        - {hazard: member_starting}
        - {hazard: member_unseen}
      weight: 3
    - {component: agent, at: primary, is: [pass], weight: 3}
    - {component: heartbeat, at: observer, is: [pass, warn], weight: 1}
preconditions:
  - The primary accepts writes. Otherwise use another runbook.
  - You can log in to the standby's host and become root.
objectives: {rto_seconds: 10800, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, which standby is down, and which ones are left.
  investigation:
    seconds: 600
    communication: Say why the standby went down, and whether it can be started again.
  recovery:
    seconds: 9000
    communication: Say when it streams again, or when its host is expected back.
  aftercare:
    seconds: 300
    communication: Say that redundancy is back; the incident ends with that.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  MEMBER: The standby that is down; label instance of the alert.
steps:
  - id: look
    type: check
    title: Does every member stream?
    text: By hand, check the standby that the alert names.
    phase: response
    seconds: 120
    evidence: ["what each member is, and how far it has WAL"]
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER, resilience_verify_within: 0}}
    command:
      - {host: $MEMBER, run: "sudo -u postgres psql -XAtc 'SELECT status FROM pg_stat_wal_receiver' | grep -x streaming"}
    next: {success: steady, failure: keep, unknown: keep}
  - id: keep
    type: check
    title: Save the reason why it is down
    text: >-
      By hand, first see whether the file /var/lib/fraiseql-resilience/fenced exists. Then the member is fenced: a failover or a person stopped
      it on purpose, and masked its unit, so that no two members accept writes. Do not just unmask the
      unit: step 5 removes the fence once the member can only follow the primary. Without a fence, look for the cause: a full disk, a process
      that was killed because memory ran out, and a damaged page each end PostgreSQL again after a start.
    phase: response
    seconds: 60
    evidence: [the last lines of PostgreSQL's log, who stopped its unit and when, free space on its disks, what its control file says]
    task: {module: member_info, host: $MEMBER}
    command:
      - host: $MEMBER
        run: |
          ls -l /var/lib/fraiseql-resilience/fenced
          sudo -u postgres grep --no-filename --invert-match --extended-regexp 'starting up|not yet accepting|Consistent recovery state' \
            /var/log/postgresql/postgresql-*.log | tail --lines 100
          sudo journalctl --since -1h --unit 'postgresql@*'
          sudo journalctl --since -1h --dmesg
          df --human-readable
    next: {success: why, failure: why, unknown: why}
  - id: why
    type: decision
    title: Why is the standby down?
    phase: investigation
    seconds: 300
    branches:
      - {when: "It was stopped or fenced, its host is healthy, and it need not stay down", next: back}
      - {when: "Its host, its disk or its memory has failed", next: mend}
      - {when: "It was stopped on purpose, and it is known until when", next: agreed}
    next: {unknown: mend}
  - id: mend
    type: manual
    title: Repair the cause
    text: >-
      Make room on its disk, or repair its memory, its storage or its host. Replace a lost host by a new one with the same name and address.
      Never remove files below pg_wal by hand.
    phase: recovery
    seconds: 7200
    destructive: none
    next: {success: back, failure: escalated, unknown: escalated}
  - id: back
    type: action
    title: Make the standby follow the primary again
    text: >-
      With Ansible, this step finds out whether the standby can just start, has to be rewound or has to be built again, and removes a fence. By
      hand, only start it. Its start guard keeps it from becoming a second primary. If systemd says that the unit is masked, the member is
      fenced: do not unmask it, but rebuild it as the runbook primary_crash does in its step "Rejoin the lost member", with this member as
      PRIMARY. Do so too if the standby does not stream within a minute: then its history has diverged, or its WAL is gone. With the engine
      patroni, start patroni.service instead.
    phase: recovery
    seconds: 1800
    destructive: reversible
    approvals: 1
    rollback: Stop the standby again. Rows that it alone had are kept on its host, in /var/lib/fraiseql-resilience/diverged.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $MEMBER
        run: >-
          sudo systemctl start "$(grep --only-matching --perl-regexp '"unit": "\K[^"]+' /etc/fraiseql-resilience/member.json)"
      - host: $MEMBER
        run: timeout 60 sh -c "until sudo -u postgres psql -XAtc 'SELECT status FROM pg_stat_wal_receiver' | grep -qx streaming; do sleep 1; done"
    next: {success: follows, failure: escalated, unknown: escalated}
  - id: follows
    type: check
    title: Does every member stream?
    phase: aftercare
    seconds: 120
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: $MEMBER, run: "sudo -u postgres psql -XAtc 'SELECT status FROM pg_stat_wal_receiver' | grep -x streaming"}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: Every member streams; find out why the alert fired, verdict: unknown}
  - {id: agreed, type: end, title: "Keep the standby down, and silence the alert until that time", verdict: unknown}
  - {id: done, type: end, title: Every member streams, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [follows]
drill:
  outage: false
  failures: false
  answers: {why: back}
  not_tested:
    - "A standby whose host is lost. The drill primary_host_lost tests how it is restored from the repository"
    - "A standby that was down so long that its slot no longer has the WAL"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the hosts, for: repairs the host with its disks and memory, after_seconds: 900}
questions:
  - Who or what stopped the standby, and could the same stop the primary?
  - How long was the cluster one failure away from an outage?
  - How much WAL did its slot retain?
references:
  - docs/how-to/failover.md
  - docs/alerts.md#postgresdown

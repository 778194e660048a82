---
schema: fraiseql.resilience/runbook/1
id: split_brain
title: Two members accept writes
owner: Database on call
reviewed: 2026-11-27
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual]
  topology: A primary with at least one standby, and a gateway.
severity:
  level: sev1
  rule: Always sev1, because writes to one of them will be lost.
detection:
  alerts: [TwoPrimaries, TimelinesDiffer]
  queries:
    - promql: sum by (cluster) (probe_success{job="primary"})
      means: Members that report to be primary
    - promql: resilience_postgresql_timeline
      means: The member that was promoted last; it may still be the right primary
  components: [primaries, heartbeat_seen, slots, replication, archiving, postgresql, sessions]
  signs:
    - any:
        - {hazard: two_primaries}
        - {hazard: primary_replaced}
      weight: 10
    - any:
        - {component: primaries, at: observer, is: [fail]}
        - {hazard: primary_replaced}
      weight: 6
preconditions:
  - While two members report to be primary, the gateway refuses new sessions. Existing sessions continue.
  - Clients write only through the gateway. Otherwise, other writes are known only from the data that the fenced member keeps.
objectives: {rto_seconds: 3600, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, that two members accept writes, and that no gateway or member may be restarted.
  investigation:
    seconds: 600
    communication: Say which member stays primary, and why.
  mitigation:
    seconds: 1200
    communication: Tell the service's owner when only one primary is left, and whether the other one had accepted writes.
  aftercare:
    seconds: 5400
    communication: Give the rows that only the other member had to the service's owner. That ends the incident.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  A: One of the two members that accept writes, as the playbook status names them.
  B: The other one of these two.
  FENCED: A or B, the one that gives way. Step 3 tells which; set it after that.
  PRIMARY: A or B, the one that stays.
  CANDIDATE: A standby that streams from PRIMARY, as step 2 shows. It becomes the primary.
  MEMBERS: "All members, separated by commas, such as pg-a1,pg-a2,pg-b1."
  GATEWAY: The gateway that clients use, by its name in the inventory.
  VERSION: PostgreSQL's major version, such as 17. pg_lsclusters shows it.
  INSTANCE: Debian's name of the PostgreSQL cluster on the hosts, such as main. pg_lsclusters shows it.
  DATA: PostgreSQL's data directory on the members, such as /var/lib/postgresql/17/main. pg_lsclusters shows it.
steps:
  - id: look
    type: check
    title: Does only one member accept writes?
    text: By hand, the first command passes if exactly one of the two reports that it is the primary. The second one passes if the other one denies it.
    phase: response
    seconds: 120
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER, resilience_verify_within: 0}}
    command:
      - host: observers
        run: "curl --silent --include --max-time 3 http://$A:8008/primary http://$B:8008/primary | grep --count '^HTTP/1.1 200' | grep -x 1"
      - host: observers
        run: "curl --silent --include --max-time 3 http://$A:8008/primary http://$B:8008/primary | grep --count '^HTTP/1.1 503' | grep -x 1"
    next: {success: steady, failure: keep, unknown: keep}
  - id: keep
    type: check
    title: Save the state of both members, and which standbys follow each
    text: >-
      By hand, the last two commands show the WAL positions a second time, 10 s later. The position of the member that clients write to has
      grown.
    phase: response
    seconds: 60
    evidence: [timeline and position of both, which standbys follow each, which standbys each waits for]
    task: {module: cluster_info, host: observers}
    command:
      - host: $A
        run: |
          sudo -u postgres psql --command 'SELECT pg_is_in_recovery(), pg_current_wal_lsn(), timeline_id FROM pg_control_checkpoint()'
          sudo -u postgres psql --command 'SELECT application_name, client_addr, state, sync_state FROM pg_stat_replication'
          sudo -u postgres psql --command 'SHOW synchronous_standby_names'
      - host: $B
        run: |
          sudo -u postgres psql --command 'SELECT pg_is_in_recovery(), pg_current_wal_lsn(), timeline_id FROM pg_control_checkpoint()'
          sudo -u postgres psql --command 'SELECT application_name, client_addr, state, sync_state FROM pg_stat_replication'
          sudo -u postgres psql --command 'SHOW synchronous_standby_names'
      - {host: $A, run: "sleep 10; sudo -u postgres psql -XAtc 'SELECT pg_current_wal_lsn()'"}
      - {host: $B, run: "sudo -u postgres psql -XAtc 'SELECT pg_current_wal_lsn()'"}
    next: {success: which, failure: which, unknown: which}
  - id: which
    type: decision
    title: Which one gives way?
    text: >-
      The member that clients write to stays. Step 2 tells which one that is. First look at synchronous_standby_names of the member that no
      standby follows. If it is not empty, this member could confirm no commit, and it gives way. If it is empty, this member could confirm
      commits alone. That is so with the protection async, and also with any other protection if the member is alone in its region. Then the
      member gives way whose WAL position has not grown, and step 6 needs its name: add -e resilience_lost_primary=$FENCED. Do not go by the
      timeline: the newer one is right after a failover, and wrong after a promotion by mistake. If a primary that a failover has replaced runs
      alone, it gives way, and step 6 starts the member with the newest history.
    phase: investigation
    seconds: 300
    branches:
      - {when: "One of them is known to have confirmed no commit; set FENCED to its name", next: fence}
      - {when: "Both may have confirmed commits", next: escalated}
    next: {unknown: escalated}
  - id: fence
    type: action
    title: Fence the member that gives way
    text: >-
      PostgreSQL stops there and cannot start by itself. Its data stay as they are. The gateway lets clients in again as soon as one primary is
      left.
    phase: mitigation
    seconds: 120
    destructive: reversible
    approvals: 1
    rollback: The same module with state=unfenced removes the fence. The playbook rejoin does that once the member can only follow.
    task: {module: fencing, host: $FENCED, variables: {member: $FENCED, method: host}}
    command:
      - {host: $FENCED, run: sudo -u postgres touch /var/lib/fraiseql-resilience/fenced}
      - host: $FENCED
        run: |
          grep --only-matching --perl-regexp '"unit": "\K[^"]+' /etc/fraiseql-resilience/member.json |
          xargs -I UNIT sudo sh -c "systemctl stop UNIT && systemctl mask UNIT"
    next: {success: move, failure: switch_off, unknown: switch_off}
  - id: switch_off
    type: manual
    title: Switch the host of the member that gives way off
    text: >-
      Do so at its power supply or its hypervisor, and see by its fence agent that it is off. Then switch it on and fence the member at once.
    phase: mitigation
    seconds: 900
    destructive: reversible
    approvals: 1
    rollback: Switch the host on again.
    next: {success: move, failure: escalated, unknown: escalated}
  - id: move
    type: action
    title: Move the primary to another member
    text: >-
      Afterwards another member is primary; step 8 and the playbook status show which. The move is needed because the member that gave way
      has archived the newest timeline: a restore by hand would follow it, and so would a standby that starts while no primary answers. The
      move begins a newer timeline, and clients wait for some seconds meanwhile. Then the member that gave way is rewound, and rows that it
      alone has are kept. If no other standby can confirm commits, the run stops and says what is possible. By hand, only
      the clients of one gateway wait. The first two blocks prepare both members for five minutes. The third one holds the clients and
      moves the primary. The old
      primary might fail to start before the archive has the newer timeline. If a block fails, stop. If the old primary still accepts writes,
      run sudo systemctl stop resilience-promotion on the standby. Otherwise, the standby promotes itself if the old primary stops or
      restarts within ten minutes.
    phase: aftercare
    seconds: 2400
    destructive: reversible
    approvals: 1
    rollback: The playbook switchover moves the primary back. Rows that one member alone had stay on its host, in /var/lib/fraiseql-resilience/diverged.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - use: begin_switchover
      - {host: $CANDIDATE, run: sudo -u postgres pgbackrest --stanza=$STANZA check}
      - use: end_switchover
    next: {success: follow, failure: escalated, unknown: escalated}
  - id: follow
    use: rejoin
    with: {MEMBER: $FENCED, SLOTS: $MEMBERS}
    title: Let the member that gave way follow
    text: >-
      With Ansible, the step before has done this already, and nothing changes.
      By hand, the old data stay beside the new data, in a directory whose name ends with .kept- and the time, because they
      may hold rows that no other member has. Check with df that there is space for both. If the second command fails, PostgreSQL runs on
      this host and is no standby: stop, because it may be the new primary.
    rollback: Rows that one member alone had stay on its host, in /var/lib/fraiseql-resilience/diverged.
    next: {success: whole, failure: escalated, unknown: escalated}
  - id: whole
    type: check
    title: Does one member accept writes, and do all others follow it?
    phase: aftercare
    seconds: 180
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: $FENCED, run: "sudo -u postgres psql -XAtc 'SELECT status FROM pg_stat_wal_receiver' | grep -x streaming"}
      - {host: observers, run: "curl --silent --include --max-time 3 http://$FENCED:8008/replica | grep '^HTTP/1.1 200'"}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: Only one member accepts writes; find out why the alert fired, verdict: unknown}
  - {id: done, type: end, title: "There is one primary, and all others follow it", verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact; do not start, restart or promote any member", verdict: failed}
verification: [whole]
drill:
  outage: false
  failures: true
  # The person who promoted the standby by mistake reports it.
  answers: {which: fence}
  not_tested:
    - "Clients that wrote to both members. In the drill, all clients used the gateway, which led to one member"
    - "A gateway that reaches only the wrong primary, for example because of a network partition"
    - "A cluster with two members, because there is no third one that could become primary"
    - "A primary whose only synchronous standby was the other primary"
    - "Clients of other gateways, which do not wait during the switchover"
    - "The decision which member stays primary. The drill names the member to fence, because both could have acknowledged commits"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Service's owner, for: decides about rows that only the fenced member has, after_seconds: 300}
  - {role: Head of operations, for: decides which member stays primary if this is not clear, after_seconds: 600}
questions:
  - Who promoted the second primary, and what would have prevented it?
  - Did clients write to the fenced member, and who decides about these rows?
  - How long did two members accept writes, and did a client reach both?
references:
  - docs/how-to/failover.md#what-may-stop-it
  - docs/alerts.md#twoprimaries
  - docs/how-to/approvals.md

---
schema: fraiseql.resilience/runbook/1
id: cross_region_restore
title: All members are lost; restore the cluster from the repositories
owner: Database on call
reviewed: 2026-11-26
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: A repository that is not on the members' hosts. If only the object store is left, name the lost region.
severity:
  level: sev1
  rule: sev1 until the service is back and every lost transaction is known.
detection:
  alerts: [NoPrimary, TransactionsFail, HostDown]
  queries:
    - promql: count by (cluster) (probe_success{job="ready"} == 0)
      means: Members that are not ready; all of them with this fault
    - promql: time() - max by (cluster, stanza, repo) (resilience_archive_safe_timestamp_seconds)
      means: Seconds of commits that each repository may lack
  components: [heartbeat, primaries]
  signs:
    - {component: agent, at: member, is: [gone], hosts: all, weight: 5}
    - {component: power, at: member, is: [fail], hosts: all, weight: 3}
    - {component: heartbeat, at: observer, is: [fail], weight: 2}
    - {hazard: no_primary, weight: 1}
preconditions:
  - New hosts are available, with the names and addresses of the lost ones.
  - "For the commands by hand: machine backups of the hosts' system disks, with their packages and configuration."
  - The repositories' passphrase is in escrow, and the control node has it.
  - If a region is given up, each of its members has a fence agent (resilience_fence_agent).
objectives: {rto_seconds: 7200, rpo_seconds: 300}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, that all members are lost, and that the next update comes in 15 minutes.
  investigation:
    seconds: 900
    communication: Tell the service's owner what can be restored, and how long it will take.
  mitigation:
    seconds: 2400
    communication: Say every 15 minutes how many new hosts are ready.
  recovery:
    seconds: 3600
    communication: Tell the service's owner when the restore starts, when clients can write again, and what is lost.
  aftercare:
    seconds: 86400
    communication: Say every hour that one more failure would be an outage, until every member and repository is back.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  REGION: The lost region, as in resilience_region of its hosts.
  REASON: Why data that had not reached the object store may be lost. The evidence shows this text.
  PRIMARY: The member to restore first. It becomes the primary.
  OTHERS: "All other members, separated by commas, such as pg-a2,pg-b1."
  HOME_MEMBER: A member in the region where the primary belongs.
  GATEWAY: The gateway that clients use, by its name in the inventory.
  VERSION: PostgreSQL's major version, such as 17. pg_lsclusters shows it.
  INSTANCE: Debian's name of the PostgreSQL cluster on the hosts, such as main. pg_lsclusters shows it.
  DATA: PostgreSQL's data directory on the members, such as /var/lib/postgresql/17/main. pg_lsclusters shows it.
  TIMELINE: The timeline that began with the restore. Step 15 sets it.
steps:
  - id: look
    use: find_primary
    title: Which hosts answer, and what can be restored?
    seconds: 120
    evidence: [which hosts answer, what each repository can restore and how long that would take]
    next: {success: steady, failure: extent, unknown: extent}
  - id: extent
    type: decision
    title: Does the repository host answer?
    phase: investigation
    seconds: 300
    branches:
      - {when: it answers, next: hosts}
      - {when: it is lost with its region, next: hosts_elsewhere}
    next: {unknown: escalated}
  - id: hosts
    type: manual
    title: Replace the members' hosts
    text: >-
      Use the same names, addresses and regions in the inventory. Install only Debian. By hand, restore the
      system disks of the hosts from their machine backups, without PostgreSQL's data. Otherwise, mask PostgreSQL's unit on them before they get
      their network: it would start with old data and accept writes.
    phase: mitigation
    seconds: 2400
    destructive: none
    next: {success: plan, failure: escalated, unknown: escalated}
  - id: plan
    type: check
    title: What would be restored, on which host, and is there enough disk space?
    phase: investigation
    seconds: 180
    task: {playbook: restore, check: true, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: repositories, run: sudo -u postgres pgbackrest --stanza=$STANZA info}
      - {host: $PRIMARY, run: df --human-readable /var/lib}
    next: {success: agree, failure: escalated, unknown: escalated}
  - id: agree
    type: decision
    title: Does another host have newer data?
    text: pg_receivewal may have newer WAL than the archive. A member that was only cut off may have even more.
    phase: investigation
    seconds: 300
    branches:
      - {when: "yes", next: restore}
      - {when: "yes, a member may be recovered", next: escalated}
    next: {unknown: escalated}
  - id: restore
    type: action
    title: Restore the cluster to the newest state
    text: >-
      If the run is killed, run it again with -e resilience_restore_member= and the member that it named. By hand, stop if a command fails. A gap in
      the WAL ends the recovery with an error. If the cluster does not run pg_receivewal, leave out the commands with received.tar.
    phase: recovery
    seconds: 3000
    destructive: reversible
    approvals: 1
    rollback: Old data stay beside the new data until you run the playbook restore_commit.
    task: {playbook: restore, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: members, run: sudo systemctl stop postgresql@$VERSION-$INSTANCE.service && sudo systemctl mask postgresql@$VERSION-$INSTANCE.service}
      - {host: members, run: "! pgrep --list-full --exact postgres"}
      - use: pack_received_wal
      - host: $PRIMARY
        run: |
          # Fetch it. Recovery reads it where the archive ends.
          sudo -u postgres pgbackrest --stanza=$STANZA --repo=1 --raw repo-get received.tar |
            sudo -u postgres tar --extract --transform 's/.partial$//' --directory /var/lib/fraiseql-resilience/received-wal
      - host: repositories
        run: sudo -u postgres sh -c "rm \$(sed --quiet 's/^repo1-path=//p' /etc/pgbackrest.conf)/received.tar"
      - {use: restore, with: {OPTIONS: --type=default}}
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: hosts_elsewhere
    type: manual
    title: Replace the hosts of the other region's members
    text: >-
      Use the same names, addresses and region in the inventory. Install only Debian. By hand, restore the
      system disks of the hosts from their machine backups, without PostgreSQL's data. Otherwise, mask PostgreSQL's unit on them before they get
      their network: it would start with old data and accept writes.
    phase: mitigation
    seconds: 2400
    destructive: none
    next: {success: plan_elsewhere, failure: escalated, unknown: escalated}
  - id: plan_elsewhere
    type: check
    title: What can the object store restore?
    phase: investigation
    seconds: 180
    evidence: ["the plan, and the moment that the object store reaches to if a member can read it"]
    task:
      playbook: restore
      check: true
      variables: {resilience_cluster: $CLUSTER, resilience_lost_region: $REGION, resilience_accept_loss: $REASON}
    command:
      - {host: $PRIMARY, run: sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 info}
      - {host: $PRIMARY, run: df --human-readable /var/lib}
    next: {success: agree_elsewhere, failure: escalated, unknown: escalated}
  - id: agree_elsewhere
    type: decision
    title: Do you accept the loss of data that had not reached the object store?
    phase: investigation
    seconds: 300
    branches:
      - {when: "yes, by two people", next: restore_elsewhere}
      - {when: "no, the region will be back in time", next: escalated}
    next: {unknown: escalated}
  - id: restore_elsewhere
    type: action
    title: Restore the other region from the object store
    text: >-
      If the run is killed, run it again with -e resilience_restore_member= and the member that it named. By hand, go on only if the operator of
      the lost region has confirmed that its members are switched off. A gap in the WAL ends the recovery with an error.
    phase: recovery
    seconds: 3000
    destructive: data_loss
    approvals: 2
    irreversible: Data that had not reached the object store exist only on the lost region's disks.
    task:
      playbook: restore
      variables:
        resilience_cluster: $CLUSTER
        resilience_confirm: $CLUSTER
        resilience_lost_region: $REGION
        resilience_accept_loss: $REASON
    command:
      - {host: $PRIMARY, run: sudo systemctl stop postgresql@$VERSION-$INSTANCE.service && sudo systemctl mask postgresql@$VERSION-$INSTANCE.service}
      - {host: $PRIMARY, run: "! pgrep --list-full --exact postgres"}
      - use: leave_out_repository_1
      - {use: restore, with: {OPTIONS: --repo=2 --type=default}}
      - {host: $PRIMARY, run: sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 --type=incr --start-fast backup}
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: serves
    use: check_one_primary
    next: {success: rest, failure: escalated, unknown: escalated}
  - id: rest
    type: decision
    title: Is a region still missing?
    phase: aftercare
    seconds: 43200
    branches:
      - {when: "no", next: standbys}
      - {when: "yes, and it has hosts again", next: site}
    next: {unknown: escalated}
  - id: standbys
    use: rebuild_standbys
    next: {success: whole, failure: whole, unknown: whole}
  - id: site
    use: set_up_hosts
    next: {success: repository, failure: escalated, unknown: escalated}
  - id: repository
    use: refill_repository_1
    next: {success: rejoin, failure: escalated, unknown: escalated}
  - id: rejoin
    use: rejoin
    with: {MEMBER: $OTHERS, SLOTS: "$PRIMARY,$OTHERS"}
    title: Rejoin all other members
    text: By hand, this replaces the data of every other member. Leave out a member that streams already.
    seconds: 7200
    rollback: Rows that only one member had are kept on its host, in /var/lib/fraiseql-resilience/diverged, or by hand beside the new data.
    next: {success: failback, failure: escalated, unknown: escalated}
  - id: failback
    use: switch_over
    with: {CANDIDATE: $HOME_MEMBER}
    title: Move the primary back to its region
    phase: aftercare
    seconds: 7200
    rollback: Move the primary again with the playbook switchover.
    task: {playbook: failback, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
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
  answers: {extent: hosts_elsewhere, hosts_elsewhere: done, agree_elsewhere: restore_elsewhere, rest: site}
  not_tested:
    - "The loss of the object store together with the region, or the loss of its objects"
    - "A restore from the repository host if only the members are lost"
    - "How long it takes to get new hosts"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the hosts, for: provides new hosts, after_seconds: 0}
  - {role: Service's owner, for: decides whether the loss is accepted, after_seconds: 300}
  - {role: Head of operations, for: must agree to the loss as the second person, after_seconds: 300}
questions:
  - Why did all members fail at once, and can it happen again?
  - How many transactions were lost, and who was told of each?
  - How long did the restore take, and how long was the estimate?
references:
  - docs/how-to/restore.md#if-every-member-is-lost
  - docs/how-to/restore.md#if-a-region-is-lost-with-all-members-that-could-be-promoted
  - docs/how-to/rotation.md#keys-and-escrow
  - docs/how-to/approvals.md

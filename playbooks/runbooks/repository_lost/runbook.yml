---
schema: fraiseql.resilience/runbook/1
id: repository_lost
title: The repository host is lost
owner: Database on call
reviewed: 2026-11-26
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: A second repository in an object store. Without one, all old backups are lost.
severity:
  level: sev2
  rule: sev1 once commits are blocked, or if there is no second repository; otherwise sev2.
detection:
  alerts: [ArchivingFails, HostDown, BackupMetricsOld]
  queries:
    - promql: resilience_postgresql_archive_ready_files
      means: WAL segments that wait on each member
    - promql: resilience_postgresql_synchronous_confirmers
      means: Synchronous standbys of the primary that are left
  components: [archiving, replication, filesystem]
  signs:
    - {component: host, at: repository, is: [gone], weight: 6}
    - {hazard: receiver_away, weight: 3}
    - {hazard: archiver_failing, weight: 2}
    - {component: slots, at: primary, is: [warn, fail], measure: active, weight: 1}
preconditions:
  - The primary's disk has room for some hours of WAL.
  - A new host is available, with the lost host's name and address.
  - "For the commands by hand: a machine backup of the host's system disk, with its packages and configuration."
objectives: {rto_seconds: 14400, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, that there are no backups, and whether clients can write.
  investigation:
    seconds: 900
    communication: Say for how many hours of WAL the primary's disk has room.
  mitigation:
    seconds: 7200
    communication: Say every hour how much disk space the primary has left.
  recovery:
    seconds: 5400
    communication: Say when WAL is archived in both places again.
  aftercare:
    seconds: 14400
    communication: Tell the service's owner that times before the new backup can be restored from repository 2 only.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  PRIMARY: The member that is primary; label instance of ArchivingFails.
  STANDBY: Any standby. If the cluster has none, stop the applications and use the primary.
  MEMBER: The standby in the primary's region, if it is missing, too.
  VERSION: PostgreSQL's major version, such as 17. pg_lsclusters shows it.
  INSTANCE: Debian's name of the PostgreSQL cluster on the hosts, such as main. pg_lsclusters shows it.
  DATA: PostgreSQL's data directory on the members, such as /var/lib/postgresql/17/main. pg_lsclusters shows it.
steps:
  - id: look
    type: check
    title: Which hosts answer, and can clients write?
    text: By hand, the check passes if the primary can read repository 1.
    phase: response
    seconds: 60
    evidence: [what each member is and who confirms commits]
    task: {playbook: status, variables: {resilience_cluster: $CLUSTER, resilience_status_file: before.json}}
    command:
      - {host: $PRIMARY, run: "sudo -u postgres pgbackrest --stanza=$STANZA --repo=1 --io-timeout=2 info | grep 'wal archive min/max'"}
    next: {success: steady, failure: room, unknown: room}
  - id: room
    type: check
    title: For how long does the primary have room for WAL?
    phase: investigation
    seconds: 60
    evidence: ["free disk space on the primary, and the standbys that confirm"]
    task: {module: member_info, host: $PRIMARY}
    command:
      - host: $PRIMARY
        run: |
          df --human-readable
          sudo -u postgres psql --command 'SELECT application_name, state, sync_state FROM pg_stat_replication'
    next: {success: commits, failure: commits, unknown: commits}
  - id: commits
    type: decision
    title: Do commits succeed?
    phase: investigation
    seconds: 300
    branches:
      - {when: "yes, another standby confirms commits", next: new_host}
      - {when: "no, the standby that should confirm them is missing, too", next: standby}
    next: {unknown: escalated}
  - id: standby
    type: action
    title: Bring a synchronous standby back
    text: >-
      The run may end with an error because there is no repository host. What matters is that commits succeed. If they
      do not, ask the service's owner whether commits may continue without a synchronous standby. By hand, start the standby. If it does not
      stream within a minute, rebuild it as the runbook primary_crash does in its step "Rejoin the lost member".
    phase: mitigation
    seconds: 1800
    destructive: reversible
    approvals: 1
    rollback: Rows that only one member had are kept on its host, in /var/lib/fraiseql-resilience/diverged.
    task: {playbook: rejoin, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: $MEMBER, run: sudo systemctl start postgresql@$VERSION-$INSTANCE.service}
      - host: $MEMBER
        run: timeout 60 sh -c "until sudo -u postgres psql -XAtc 'SELECT status FROM pg_stat_wal_receiver' | grep -qx streaming; do sleep 1; done"
    next: {success: new_host, failure: new_host, unknown: new_host}
  - id: new_host
    type: manual
    title: Replace the lost host
    text: >-
      Use the same name, address and region in the inventory. Install only Debian. By hand, restore the host's system disk from its machine backup
      instead.
    phase: mitigation
    seconds: 5400
    destructive: none
    next: {success: site, failure: escalated, unknown: escalated}
  - id: site
    type: action
    title: Set up the new repository host
    phase: recovery
    seconds: 3600
    destructive: none
    task: {playbook: site, variables: {resilience_cluster: $CLUSTER, resilience_site_trial: "false"}}
    command:
      - use: create_repository
    next: {success: rejoin, failure: escalated, unknown: escalated}
  - id: rejoin
    type: action
    title: Add the repository to the cluster
    text: >-
      It gets the missing WAL from repository 2, if there is one. By hand, the primary archives the WAL that it has kept. The first command ends
      once this works. The second one adds the history of the timelines.
    phase: recovery
    seconds: 1800
    destructive: reversible
    approvals: 1
    rollback: Rows that only one member had are kept on its host, in /var/lib/fraiseql-resilience/diverged.
    task: {playbook: rejoin, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $PRIMARY
        run: timeout 1500 sh -c "until sudo -u postgres pgbackrest --stanza=$STANZA check; do sleep 5; done"
      - host: $PRIMARY
        run: >-
          sudo -u postgres find $DATA/pg_wal -name '*.history' | xargs -I {} sudo -u postgres
          timeout 60 sh -c "until pgbackrest --stanza=$STANZA --no-archive-async archive-push {}; do sleep 1; done"
    next: {success: backup, failure: escalated, unknown: escalated}
  - id: backup
    type: action
    title: Take a first backup into the new repository
    phase: aftercare
    seconds: 7200
    destructive: none
    task:
      playbook: backup
      variables: {resilience_cluster: $CLUSTER, resilience_backup_type: full, resilience_backup_repo: 1}
    command:
      - {host: repositories, run: sudo systemctl start resilience-backup@1-full.service}
    next: {success: proven, failure: escalated, unknown: escalated}
  - id: proven
    type: action
    title: Restore the new backup into a temporary server
    phase: aftercare
    seconds: 3600
    destructive: none
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER, resilience_verify_repo: 1}}
    command:
      - use: list_content
      - {host: repositories, run: sudo systemctl start resilience-verify@standard-1.service}
    next: {success: whole, failure: escalated, unknown: escalated}
  - id: whole
    use: check_recoverable
    title: Can the cluster be recovered right now?
    command:
      - {host: repositories, run: "sudo -u postgres pgbackrest --stanza=$STANZA info | grep 'status: ok'"}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: The repository host is healthy; find out why the alert fired, verdict: unknown}
  - {id: done, type: end, title: Both repositories can be restored from now on, verdict: passed}
  - {id: escalated, type: end, title: Escalate to the next contact; do not delete files below pg_wal, verdict: failed}
verification: [whole]
drill:
  outage: false
  failures: false
  answers: {commits: new_host, new_host: done}
  not_tested:
    - "The loss of the second repository together with the first"
    - "An outage so long that the primary's disk fills with WAL"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the hosts, for: provides a new host, after_seconds: 0}
  - {role: Service's owner, for: decides whether commits may continue without a synchronous standby, after_seconds: 900}
  - {role: Head of operations, for: must agree as the second person, after_seconds: 900}
questions:
  - How full did the primary's disk get?
  - Which times can only be restored from the second repository, and until when?
  - Were commits blocked?
references:
  - docs/how-to/repositories.md#drills-of-the-repositories
  - docs/how-to/backups.md
  - docs/how-to/approvals.md

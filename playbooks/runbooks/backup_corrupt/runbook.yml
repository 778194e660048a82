---
schema: fraiseql.resilience/runbook/1
id: backup_corrupt
title: A backup or its WAL is damaged
owner: Database on call
reviewed: 2026-11-26
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: Two repositories. With only one, take a new backup at once.
severity:
  level: sev1
  rule: sev1 until a restore from one repository has succeeded; sev2 until both work. The service itself is up.
detection:
  alerts: [VerificationFailed, BackupDidNotPass, ArchiveHasGaps]
  queries:
    - promql: resilience_verification_last_verdict{verdict="failed"} == 1
      means: Verifications that failed, by repository and level
    - promql: max by (cluster, stanza, repo) (resilience_archive_gaps)
      means: Gaps in the WAL of each repository
  components: [archiving]
  # Only a verification finds this fault, and its alert reports it.
  signs: []
preconditions:
  - Verifications run by their timers (role verification).
objectives: {rto_seconds: 28800, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, and which repository may not be usable.
  investigation:
    seconds: 7200
    communication: Say which repository works once a restore from it has succeeded. Until then, say that it is unknown.
  recovery:
    seconds: 18000
    communication: Say when the new full backup has begun, and how long the last one took.
  aftercare:
    seconds: 18000
    communication: Tell the service's owner which times can no longer be restored, and from which repository the others can.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  BROKEN: The number of the damaged repository; label repo of the alert.
  OTHER: The number of another repository. If the cluster has only one, its number.
  PRIMARY: The member that is primary.
  STANDBY: Any standby. If the cluster has none, stop the applications and use the primary.
steps:
  - id: look
    type: check
    title: What did the verification find, and where?
    text: Each line of results.jsonl contains the checks and their reasons.
    phase: response
    seconds: 120
    evidence: [the last verifications with their reasons, the backups that there are]
    task: {playbook: status, variables: {resilience_cluster: $CLUSTER, resilience_status_file: before.json}}
    command:
      - host: repositories
        run: |
          sudo -u postgres tail --lines 5 /var/lib/fraiseql-resilience/verifications/$STANZA/results.jsonl
          systemctl list-units --failed 'resilience-*'
          sudo -u postgres pgbackrest --stanza=$STANZA info
    next: {success: files, failure: files, unknown: files}
  - id: files
    type: check
    title: Which files are damaged?
    text: This does not find missing files. The playbook status checks that each WAL segment exists.
    phase: investigation
    seconds: 3600
    evidence: [each backup and archive with its verdict]
    task: {module: pgbackrest_verify_info, host: repositories, variables: {stanza: $STANZA, repos: "$BROKEN,$OTHER"}}
    command:
      - host: repositories
        run: |
          sudo -u postgres pgbackrest --stanza=$STANZA --repo=$BROKEN verify
          sudo -u postgres pgbackrest --stanza=$STANZA --repo=$OTHER verify
    next: {success: other, failure: other, unknown: other}
  - id: other
    type: action
    title: Restore the other repository into a temporary server
    phase: investigation
    seconds: 3600
    destructive: none
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER, resilience_verify_repo: $OTHER}}
    command:
      - use: list_content
      - {host: repositories, run: sudo systemctl start resilience-verify@standard-$OTHER.service}
    next: {success: heal, failure: heal_first, unknown: heal_first}
  - id: heal_first
    type: action
    title: Take a full backup into the other repository now
    text: Until it has passed, there may be no usable backup.
    phase: recovery
    seconds: 7200
    destructive: none
    task:
      playbook: backup
      variables: {resilience_cluster: $CLUSTER, resilience_backup_type: full, resilience_backup_repo: $OTHER}
    command:
      - {host: repositories, run: sudo systemctl start resilience-backup@$OTHER-full.service}
    next: {success: heal, failure: heal, unknown: heal}
  - id: heal
    type: action
    title: Take a full backup into the damaged repository
    text: It does not depend on older backups. They stay until they expire, and a restore chooses an intact one.
    phase: recovery
    seconds: 7200
    destructive: none
    task:
      playbook: backup
      variables: {resilience_cluster: $CLUSTER, resilience_backup_type: full, resilience_backup_repo: $BROKEN}
    command:
      - {host: repositories, run: sudo systemctl start resilience-backup@$BROKEN-full.service}
    next: {success: proven, failure: escalated, unknown: escalated}
  - id: proven
    type: action
    title: Restore the new backup into a temporary server
    phase: recovery
    seconds: 3600
    destructive: none
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER, resilience_verify_repo: $BROKEN}}
    command:
      - use: list_content
      - {host: repositories, run: sudo systemctl start resilience-verify@standard-$BROKEN.service}
    next: {success: whole, failure: escalated, unknown: escalated}
  - id: whole
    use: check_recoverable
    title: Can the cluster be recovered right now?
    command:
      - {host: repositories, run: "sudo -u postgres pgbackrest --stanza=$STANZA info | grep 'status: ok'"}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: done, type: end, title: Both repositories can be restored from now on, verdict: passed}
  - {id: escalated, type: end, title: Escalate to the next contact; do not expire backups by hand, verdict: failed}
verification: [whole]
drill:
  outage: false
  failures: false
  not_tested:
    - "Points in time before the new backup, from the first repository"
    - "Damage in both repositories"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the storage, for: checks the disks and the storage log, after_seconds: 3600}
  - {role: Service's owner, for: knows which restore times are promised to customers, after_seconds: 14400}
questions:
  - "What damaged the file: the storage, a program or a person?"
  - Which times can no longer be restored from any repository?
  - How long did it take to detect the damaged backup?
references:
  - docs/how-to/verification.md#reading-a-result
  - docs/how-to/backups.md#checks-after-each-backup
  - docs/how-to/repositories.md#drills-of-the-repositories

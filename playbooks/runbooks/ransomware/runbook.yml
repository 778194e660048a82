---
schema: fraiseql.resilience/runbook/1
id: ransomware
title: A thief destroyed backups with a stolen key
owner: Database on call
reviewed: 2026-11-26
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: A second repository in a bucket with versions and a lock, whose owner's key lies on the control node alone.
severity:
  level: sev1
  rule: sev1 until the stolen key is revoked, repository 2 is complete, and it is known whether the data can be trusted.
detection:
  alerts: [RecoveryWindowMissing, ArchiveHasGaps, RecoveryWindowShrank]
  queries:
    - promql: resilience_archive_looked_timestamp_seconds unless on (cluster, stanza, repo) resilience_recovery_window_start_timestamp_seconds
      means: Repositories without a usable backup
  components: [archiving]
  signs:
    # The detection does not read the repositories. Other damage in a repository can also stop archiving.
    - {hazard: archiver_failing, weight: 2}
    - {component: archiving, at: primary, is: [warn, fail], weight: 1}
    - {component: host, at: repository, is: [pass], hosts: all, weight: 3}
    - {component: store, at: primary, is: [pass], weight: 2}
preconditions:
  - The playbook repository_audit passed the last time, so versions are kept and locked.
  - The owner's key (resilience_s3_owner_key, resilience_s3_owner_secret) has never been on a host of the cluster.
objectives: {rto_seconds: 18000, rpo_seconds: 0}
phases:
  response:
    seconds: 600
    communication: Say who leads on a channel that the intruder cannot read, and inform the security team at once.
  investigation:
    seconds: 3600
    communication: Tell the service's owner what is destroyed, and since when.
  mitigation:
    seconds: 1800
    communication: Say when the stolen key is revoked. The security team informs the authorities.
  recovery:
    seconds: 10800
    communication: Say when repository 2 is complete, and whether the cluster returns to a time before the intrusion.
  aftercare:
    seconds: 86400
    communication: Say which keys and passwords are new, and which are still old.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  BEFORE: The time of the first damage, as the plan shows it, such as 2026-11-26 09:41:07+00. By hand, a time just before it.
  TARGET: A time before the intrusion, with its offset from UTC.
  PRIMARY: The member that is primary.
  OTHERS: "All other members, separated by commas, such as pg-a2,pg-b1."
  VERSION: PostgreSQL's major version, such as 17. pg_lsclusters shows it.
  INSTANCE: Debian's name of the PostgreSQL cluster on the hosts, such as main. pg_lsclusters shows it.
  DATA: PostgreSQL's data directory on the members, such as /var/lib/postgresql/17/main. pg_lsclusters shows it.
steps:
  - id: look
    type: check
    title: What can still be restored?
    text: Leave the cluster running. It keeps WAL until a repository accepts it.
    phase: response
    seconds: 120
    evidence: [what each repository can restore]
    task: {playbook: status, variables: {resilience_cluster: $CLUSTER, resilience_status_file: before.json}}
    command:
      - {host: repositories, run: sudo -u postgres pgbackrest --stanza=$STANZA info}
    next: {success: audit, failure: audit, unknown: audit}
  - id: audit
    type: check
    title: What was destroyed in the bucket, and since when?
    text: >-
      The check history shows it. The check writer_rights shows whether the stolen key can also destroy versions. By hand, the check passes if no
      backup and no WAL segment is damaged.
    phase: investigation
    seconds: 600
    evidence: [the audit with the number of damaged objects and the moment of the first one]
    task: {playbook: repository_audit, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: repositories, run: "sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 info | grep 'status: ok'"}
      - host: repositories
        run: >-
          sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 --output=text verify | grep --count 'status: error' | grep -x 0
    next: {success: no_damage, failure: key_away, unknown: key_away}
  - id: no_damage
    type: end
    title: Repository 2 is untouched; continue with the alert about repository 1
    verdict: unknown
  - id: key_away
    type: manual
    title: Revoke the stolen key at the object store
    text: >-
      Ask the object store's owner. Until then, recovered backups can be destroyed again. Get a new key with the same
      rights, and store it in the vault (key and secret in pgbackrest_repositories). By hand, also write it to repo2-s3-key and
      repo2-s3-key-secret in /etc/pgbackrest.conf on the repository host and on every member.
    phase: mitigation
    seconds: 1800
    destructive: none
    next: {success: plan, failure: escalated, unknown: escalated}
  - id: plan
    type: check
    title: What would be recovered, and from which time?
    text: >-
      By hand, set BEFORE to a time when the bucket was complete. Go back until the check passes. This needs pgBackRest 2.54 or newer.
    phase: investigation
    seconds: 600
    task: {playbook: repository_restore, check: true, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: repositories
        run: >-
          sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 "--repo-target-time=$BEFORE" info | grep 'status: ok'
    next: {success: agree, failure: escalated, unknown: escalated}
  - id: agree
    type: decision
    title: Is that time before the damage?
    phase: investigation
    seconds: 600
    branches:
      - {when: "yes", next: bring_back}
      - {when: "no, the intruder was active earlier", next: escalated}
    next: {unknown: escalated}
  - id: bring_back
    type: action
    title: Recover every object
    text: >-
      If the run ends because the repository cannot be read, the reason is the revoked key. Continue: the next steps
      install the new key and check again. By hand, this needs pgBackRest 2.54 to 2.59. Newer ones cannot write objects: copy
      the versions with a program for S3 instead.
    phase: recovery
    seconds: 3600
    destructive: reversible
    approvals: 1
    rollback: No version is deleted, so you can run it again with another time.
    task:
      playbook: repository_restore
      variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER, resilience_repository_before: $BEFORE}
    command:
      - host: repositories
        run: |
          # Copy each object as it was at that time to its place. Old versions stay. An attacker may have chosen names of objects, so no
          # shell may interpret them.
          sudo -u postgres pgbackrest --repo=2 "--repo-target-time=$BEFORE" repo-ls --output=json --recurse |
          grep --only-matching --perl-regexp '"\K\w[^"]*(?=":{"type":"file")' |
          xargs --delimiter='\n' --max-procs=8 -I OBJECT sudo -u postgres bash -o pipefail -c '
            pgbackrest --repo=2 "--repo-target-time=$1" --raw repo-get "$2" | pgbackrest --repo=2 --raw repo-put "$2"
          ' copy "$BEFORE" OBJECT
    next: {success: new_key, failure: new_key, unknown: new_key}
  - id: new_key
    type: action
    title: Install the new key on the hosts, and create a destroyed repository 1 again
    phase: recovery
    seconds: 1800
    destructive: none
    task: {playbook: site, variables: {resilience_cluster: $CLUSTER, resilience_site_trial: "false"}}
    command:
      - {host: repositories, run: "timeout 60 sh -c 'until sudo -u postgres pgbackrest --stanza=$STANZA stanza-create; do sleep 1; done'"}
      - {host: $PRIMARY, run: sudo -u postgres pgbackrest --stanza=$STANZA check}
      - {host: repositories, run: sudo -u postgres pgbackrest --stanza=$STANZA --repo=1 --type=full backup}
      - {host: repositories, run: sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 --type=full backup}
    next: {success: audit_again, failure: escalated, unknown: escalated}
  - id: audit_again
    type: check
    title: Is the bucket complete, and safe if the new key is stolen?
    phase: recovery
    seconds: 600
    task: {playbook: repository_audit, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: repositories, run: "sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 info | grep 'status: ok'"}
      - host: repositories
        run: >-
          sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 --output=text verify | grep --count 'status: error' | grep -x 0
    next: {success: trust, failure: escalated, unknown: escalated}
  - id: trust
    type: decision
    title: Can the cluster's data be trusted?
    text: Ask the security team. Do not judge by how the data look.
    phase: recovery
    seconds: 1200
    branches:
      - {when: "yes, only backups were touched", next: whole}
      - {when: "no, return to a time before the intrusion", next: restore}
    next: {unknown: escalated}
  - id: restore
    type: action
    title: Restore the cluster from repository 2 to a time before the intrusion
    text: >-
      If the run is killed, run it again with -e resilience_restore_member= and the member that it named. By hand, stop if a command fails.
      The old data are still there, in a directory whose name ends with .kept- and the time.
    phase: recovery
    seconds: 3600
    destructive: data_loss
    approvals: 2
    rollback: >-
      Restore again to another target. The old data stay beside the new data until you run the playbook
      restore_commit. Keep a copy for the security team first.
    task:
      playbook: restore
      variables:
        resilience_cluster: $CLUSTER
        resilience_confirm: $CLUSTER
        resilience_restore_type: time
        resilience_restore_target: $TARGET
        resilience_restore_repo: "2"
    command:
      - {host: members, run: sudo systemctl stop postgresql@$VERSION-$INSTANCE.service && sudo systemctl mask postgresql@$VERSION-$INSTANCE.service}
      - {host: members, run: "! pgrep --list-full --exact postgres"}
      - host: $PRIMARY
        run: |
          cd / &&
          sudo mkdir --parents $DATA &&
          sudo mv --no-target-directory $DATA $DATA.kept-$(date --utc +%Y%m%dT%H%M%SZ) &&
          sudo mkdir --parents $DATA && sudo chown --no-dereference postgres: $DATA &&
          sudo -u postgres chmod 700 $DATA &&
          sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 "--repo-target-time=$BEFORE" --type=time "--target=$TARGET" \
            --target-action=promote restore
      - use: recover
    next: {success: standbys, failure: escalated, unknown: escalated}
  - id: standbys
    use: rebuild_standbys
    seconds: 3600
    irreversible: The standbys' old data are replaced. The primary keeps its own old data.
    next: {success: whole, failure: escalated, unknown: escalated}
  - id: whole
    use: check_recoverable
    title: Can the cluster be recovered right now?
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: done, type: end, title: "Backups are complete, and the stolen key no longer works", verdict: passed}
  - {id: escalated, type: end, title: Escalate to the next contact; do not delete anything in the bucket by hand, verdict: failed}
verification: [whole]
drill:
  outage: false
  failures: false
  answers: {key_away: done, agree: bring_back, trust: whole}
  not_tested:
    - "How to revoke the stolen key, and how to give the cluster a new one"
    - "A restore of the cluster from an old version of the repository"
    - "An attacker who waits until the object lock expires"
contacts:
  - {role: Database on call, for: leads all work on the cluster, after_seconds: 0}
  - {role: Security team, for: leads the investigation and secures evidence, after_seconds: 0}
  - {role: Owner of the object store, for: revokes the stolen key and has the owner's key, after_seconds: 0}
  - {role: Head of operations, for: must agree to a restore as the second person, after_seconds: 600}
questions:
  - How was the key stolen, and what else could the thief read?
  - Did the object lock keep every version, and how long does it last?
  - Which passwords and certificates were stored beside the key?
references:
  - docs/how-to/repositories.md#after-ransomware
  - docs/how-to/repositories.md#two-keys
  - docs/how-to/restore.md#targets
  - docs/how-to/approvals.md

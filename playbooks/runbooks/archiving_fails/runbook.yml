---
schema: fraiseql.resilience/runbook/1
id: archiving_fails
title: The primary does not archive WAL because a setting was changed
owner: Database on call
reviewed: 2026-11-27
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: Any.
severity:
  level: sev2
  rule: sev2, since WAL that is not archived is lost if the members are lost, and WAL fills the primary's disk; sev1 once that is nearly full.
detection:
  alerts: [ArchivingFails, ArchiveBacklog, ArchiveBehindObjective]
  queries:
    - promql: resilience_postgresql_archive_failing
      means: Members whose last attempt to archive failed
    - promql: resilience_postgresql_archive_ready_files
      means: How many segments wait
  components: [archiving, filesystem]
  signs:
    - {hazard: archive_command_foreign, weight: 5}
    - {hazard: archiver_failing, weight: 2}
preconditions:
  - Archiving was not changed on purpose, for example to maintain the repository.
objectives: {rto_seconds: 3600, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, and that clients can write but WAL is not archived.
  investigation:
    seconds: 900
    communication: Say which archive_command is set, who set it, and for how many hours the disk has room.
  recovery:
    seconds: 1200
    communication: Say when a segment has reached every repository.
  aftercare:
    seconds: 300
    communication: Tell the service's owner for how long a restore would have lost the newest data.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  PRIMARY: The member that is primary; label instance of the alert.
steps:
  - id: look
    type: check
    title: Does the primary archive?
    phase: response
    seconds: 120
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER, resilience_verify_within: 0}}
    command:
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT count(*) FROM pg_stat_archiver
          WHERE last_failed_time > coalesce(last_archived_time, '-infinity')" | grep -x 0
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT current_setting('archive_library'), current_setting('archive_command')" | grep '^|.*archive-push'
    next: {success: steady, failure: keep, unknown: keep}
  - id: keep
    type: check
    title: Save archive_command and its errors
    phase: response
    seconds: 60
    evidence: [the settings and the file that each comes from, the last lines of the log, free disk space]
    task: {module: member_info, host: $PRIMARY}
    command:
      - host: $PRIMARY
        run: |
          sudo -u postgres psql --command "SELECT name, setting, sourcefile FROM pg_settings WHERE name LIKE 'archive%'"
          sudo -u postgres psql --command 'SELECT * FROM pg_stat_archiver'
          sudo -u postgres grep --no-filename --invert-match --extended-regexp 'starting up|not yet accepting|Consistent recovery state' \
            /var/log/postgresql/postgresql-*.log | tail --lines 50
          df --human-readable
    next: {success: cause, failure: cause, unknown: cause}
  - id: cause
    type: decision
    title: Why does archiving fail?
    phase: investigation
    seconds: 300
    branches:
      - when: "archive_command is not pgBackRest's"
        test: "'archive_command_foreign' in steps.look.codes"
        next: restore
      - when: archive_command is pgBackRest's, and a repository fails
        test: "'archiver_failing' in steps.look.codes"
        next: store
    next: {unknown: restore}
  - id: restore
    type: action
    title: Restore pgBackRest's archive_command
    text: >-
      A value set with ALTER SYSTEM overrides the configuration files, so it is reset. If another file sets it, the
      playbook site writes that file again. By hand, the last command waits until a segment has reached every
      repository.
    phase: recovery
    seconds: 900
    destructive: reversible
    approvals: 1
    rollback: The old value is in archiving.json in the evidence. Set it again with ALTER SYSTEM.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: $PRIMARY, run: "sudo -u postgres psql --command 'ALTER SYSTEM RESET archive_command' --command 'ALTER SYSTEM RESET archive_library'"}
      - {host: $PRIMARY, run: "sudo -u postgres psql --command 'SELECT pg_reload_conf()'"}
      - {host: $PRIMARY, run: sudo -u postgres pgbackrest --stanza=$STANZA check}
    next: {success: whole, failure: escalated, unknown: escalated}
  - id: store
    type: runbook
    title: A repository does not accept WAL
    phase: recovery
    seconds: 60
    runbook: store_unreachable
    next: {success: whole, failure: escalated, unknown: escalated}
  - id: whole
    type: check
    title: Does the primary archive?
    phase: aftercare
    seconds: 120
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT count(*) FROM pg_stat_archiver
          WHERE last_failed_time > coalesce(last_archived_time, '-infinity')" | grep -x 0
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT current_setting('archive_library'), current_setting('archive_command')" | grep '^|.*archive-push'
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: The primary archives; find out why the alert fired, verdict: unknown}
  - {id: done, type: end, title: WAL reaches every repository, verdict: passed}
  - {id: escalated, type: end, title: Escalate to the next contact; do not delete files below pg_wal, verdict: failed}
verification: [whole]
drill:
  outage: false
  failures: false
  answers: {cause: "1"}
  not_tested:
    - "archive_mode, which only a restart changes back"
    - "A wrong setting in a configuration file that the playbook site writes"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Service's owner, for: knows what a restore to an earlier point would cost, after_seconds: 1800}
questions:
  - Who changed the setting, and why was it not changed back?
  - For how long would the loss of all members have lost data?
references:
  - docs/alerts.md#archivingfails
  - docs/how-to/backups.md

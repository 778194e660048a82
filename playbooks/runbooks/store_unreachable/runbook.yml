---
schema: fraiseql.resilience/runbook/1
id: store_unreachable
title: The object store does not answer
owner: Database on call
reviewed: 2026-11-27
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: A second repository in an object store.
severity:
  level: sev2
  rule: sev2, because newer data would be lost with the region; sev1 once the primary's disk is nearly full of WAL.
detection:
  alerts: [ComponentUnwell, ArchivingFails, ArchiveBacklog, ArchiveBehindObjective]
  queries:
    - promql: resilience_postgresql_archive_ready_files
      means: WAL segments that wait on each member
    - promql: time() - resilience_archive_safe_timestamp_seconds
      means: How far each repository is behind; only the object store's value grows
  components: [store, archiving, filesystem]
  signs:
    # The missing object store is detected within seconds, but failed archiving only after a minute.
    - {component: store, at: primary, is: [fail, unknown], weight: 6}
    - {component: host, at: repository, is: [pass], hosts: all, weight: 1}
    - {hazard: archiver_failing, weight: 1}
preconditions:
  - The object store's operator can be called at any time.
  - The primary's disk has room for some hours of WAL.
objectives: {rto_seconds: 14400, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, that clients can write, and that repository 2 gets no WAL.
  investigation:
    seconds: 600
    communication: Say which repository fails and why, and for how many hours the primary has room for WAL.
  mitigation:
    seconds: 7200
    communication: Say every hour how much disk space the primary has left, and what the object store's operator reports.
  recovery:
    seconds: 4500
    communication: Say when WAL is archived in both places again.
  aftercare:
    seconds: 300
    communication: Tell the service's owner for how long new data existed in one region only.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  PRIMARY: The member that is primary; label instance of ArchivingFails.
steps:
  - id: look
    type: check
    title: Does the object store answer, and does the primary archive?
    text: >-
      By hand, pgBackRest asks the object store and gives up after some seconds. Failed archiving shows only after a
      minute.
    phase: response
    seconds: 120
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER, resilience_verify_within: 0}}
    command:
      - {host: $PRIMARY, run: "sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 --io-timeout=2 info | grep 'wal archive min/max'"}
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT count(*) FROM pg_stat_archiver
          WHERE last_failed_time > coalesce(last_archived_time, '-infinity')" | grep -x 0
    next: {success: steady, failure: which, unknown: which}
  - id: which
    type: check
    title: Can each repository be read, and for how long does the primary have room for WAL?
    text: By hand, read the status of each repository in the output of pgbackrest info. Its exit code is always 0.
    phase: response
    seconds: 120
    evidence: ["each repository's own state, with pgBackRest's error", segments that wait, free disk space on the primary]
    task: {module: pgbackrest_info, host: $PRIMARY, variables: {stanza: $STANZA, unreadable: report}}
    command:
      - host: $PRIMARY
        run: |
          sudo -u postgres pgbackrest --stanza=$STANZA --io-timeout=2 info
          df --human-readable
          sudo -u postgres psql --command 'SELECT last_archived_wal, last_archived_time, last_failed_wal, last_failed_time FROM pg_stat_archiver'
    next: {success: whose, failure: whose, unknown: whose}
  - id: whose
    type: decision
    title: Which repository fails?
    text: Never delete files below pg_wal, and never replace archive_command to free space. A restore would miss that WAL.
    phase: investigation
    seconds: 300
    branches:
      - when: only the one in the object store
        test: >-
          steps.which.codes | select('in', ['repository_2_unreachable', 'repository_2_unreadable']) | list | length > 0
          and steps.which.codes | select('in', ['repository_1_unreachable', 'repository_1_unreadable']) | list | length == 0
        next: called
      - when: only the one on the repository host, which does not answer
        test: >-
          'repository_1_unreachable' in steps.which.codes
          and steps.which.codes | select('in', ['repository_2_unreachable', 'repository_2_unreadable']) | list | length == 0
        next: host
      - {when: "none, both can be read", next: other}
      - {when: "both, or the repository host answers but its repository fails", next: escalated}
    next: {unknown: escalated}
  - id: host
    type: runbook
    title: The repository host is lost
    phase: investigation
    seconds: 60
    runbook: repository_lost
    next: {success: whole, failure: escalated, unknown: escalated}
  - id: called
    type: manual
    title: Call the object store's operator
    text: >-
      Report pgBackRest's error, since when it occurs, and for how long the primary's disk has room. If the object
      store returns later than that, enlarge the disk. You can start the next step at once, because it waits for the
      object store.
    phase: mitigation
    seconds: 600
    destructive: none
    next: {success: caught_up, failure: caught_up, unknown: caught_up}
  - id: caught_up
    type: action
    title: Wait for the object store, then archive the waiting WAL
    text: >-
      The run waits for up to an hour (resilience_store_wait_seconds), then until a segment has reached every
      repository. By hand, the command repeats until that is so.
    phase: recovery
    seconds: 4200
    destructive: reversible
    approvals: 1
    rollback: This step only archives WAL.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $PRIMARY
        run: timeout 3600 sh -c "until sudo -u postgres pgbackrest --stanza=$STANZA check; do sleep 5; done"
    next: {success: whole, failure: escalated, unknown: escalated}
  - id: whole
    type: check
    title: Does the object store answer, and does the primary archive?
    phase: aftercare
    seconds: 120
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: $PRIMARY, run: "sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 --io-timeout=2 info | grep 'wal archive min/max'"}
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT count(*) FROM pg_stat_archiver
          WHERE last_failed_time > coalesce(last_archived_time, '-infinity')" | grep -x 0
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: The primary archives; find out why the alert fired, verdict: unknown}
  - {id: other, type: end, title: "Both repositories answer; if WAL still waits, continue with the runbook archiving_fails", verdict: unknown}
  - {id: done, type: end, title: WAL reaches every repository, verdict: passed}
  - {id: escalated, type: end, title: Escalate to the next contact; do not delete files below pg_wal, verdict: failed}
verification: [whole]
drill:
  outage: false
  failures: false
  # In a run by hand, pgBackRest's output shows which repository cannot be reached.
  answers: {whose: "1", called: done}
  not_tested:
    - "An outage of the object store that fills the primary's disk"
    - "An object store that has lost data"
    - "The call to the object store's operator, because in a drill the object store returns by itself"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the object store, for: repairs the object store, after_seconds: 0}
  - {role: Operator of the hosts, for: enlarges the primary's disk, after_seconds: 1800}
questions:
  - How full did the primary's disk get?
  - For how long would the loss of the region have exceeded the RPO?
  - Who noticed the fault first, we or the object store's operator?
references:
  - docs/alerts.md#archivingfails
  - docs/how-to/repositories.md#the-second-region
  - docs/how-to/backups.md

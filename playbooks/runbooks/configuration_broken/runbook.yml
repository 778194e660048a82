---
schema: fraiseql.resilience/runbook/1
id: configuration_broken
title: A member's configuration is wrong, and its next start would fail
owner: Database on call
reviewed: 2026-11-27
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: Members that role postgresql configures.
severity:
  level: sev3
  rule: sev3 while the server runs; sev2 on the primary; sev1 if it did not start again.
detection:
  alerts: [ComponentUnwell, SettingsWaitForRestart]
  queries:
    - promql: resilience_health_status{component="configuration",status="fail"} == 1
      means: Members with invalid lines in their configuration
    - promql: resilience_postgresql_settings_pending_restart
      means: How many settings of a member wait for a restart
  components: [configuration]
  signs:
    - {component: configuration, at: member, is: [fail], measure: wrong, weight: 6}
preconditions:
  - The inventory is the one that the cluster was set up with.
  - You can log in to the member's host and become postgres.
objectives: {rto_seconds: 3600, rpo_seconds: 0}
phases:
  response:
    seconds: 180
    communication: Say in the operations channel which member it is, and that it must not be restarted.
  investigation:
    seconds: 600
    communication: Ask who changed the file or ran ALTER SYSTEM, and what it was for.
  recovery:
    seconds: 600
    communication: Say which setting went back to what.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  MEMBER: The affected member, by its name in the inventory; label instance of the alert.
steps:
  - id: look
    type: check
    title: Could the member start with its configuration?
    text: By hand, the first command lists invalid lines and settings that wait for a restart. The second one passes if no line is invalid.
    phase: response
    seconds: 120
    evidence: ["each line that is wrong, with its file, its name and why"]
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: $MEMBER
        run: >-
          sudo -u postgres psql -Xc 'SELECT sourcefile, sourceline, name, setting, error FROM pg_file_settings
          WHERE error IS NOT NULL AND sourcefile IS NOT NULL'
          -c 'SELECT line_number, error FROM pg_hba_file_rules WHERE error IS NOT NULL' -c 'SELECT name FROM pg_settings WHERE pending_restart'
      - host: $MEMBER
        run: >-
          sudo -u postgres psql -XAtc "SELECT name FROM pg_file_settings WHERE error IS NOT NULL AND sourcefile IS NOT NULL
          AND (name IS NULL OR lower(name) NOT IN (SELECT lower(s.name) FROM pg_settings AS s WHERE pending_restart))
          UNION ALL SELECT error FROM pg_hba_file_rules WHERE error IS NOT NULL
          UNION ALL SELECT name FROM pg_settings WHERE pending_restart AND name NOT LIKE 'recovery_target%'" | wc -l | grep -x 0
    next: {success: steady, failure: known, unknown: escalated}
  - id: known
    type: decision
    title: Is a line invalid, or does a setting only wait for a restart?
    text: PostgreSQL ignores invalid lines. If a setting is needed, add it to the inventory with a valid value.
    phase: investigation
    seconds: 300
    branches:
      - when: PostgreSQL refuses a line of its files
        test: "'line_invalid' in steps.look.codes"
        next: put_back
      - {when: "Every line is accepted, and a setting waits for a restart", next: agreed}
    next: {unknown: escalated}
  - id: put_back
    type: action
    title: Restore the configuration
    text: >-
      Settings of ALTER SYSTEM are reset, and role postgresql writes its files again. By hand, comment out invalid
      lines in other files; the old file stays beside the new one. The run does not touch files that it did not write.
    phase: recovery
    seconds: 180
    destructive: reversible
    approvals: 1
    rollback: The evidence contains each old line. By hand, each old file is beside the new one with the suffix .before.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $MEMBER
        run: >-
          sudo -u postgres psql -XAtc "SELECT DISTINCT format('ALTER SYSTEM RESET %I;', name) FROM pg_file_settings
          WHERE error IS NOT NULL AND sourcefile LIKE '%/postgresql.auto.conf'
          AND lower(name) NOT IN (SELECT lower(s.name) FROM pg_settings AS s WHERE pending_restart)" |
          sudo -u postgres psql -Xv ON_ERROR_STOP=1
      - host: $MEMBER
        run: >-
          sudo -u postgres psql -XAtc "SELECT string_agg(sourceline || 's/^/#/', ';') || E'\n' || sourcefile FROM pg_file_settings
          WHERE error IS NOT NULL AND sourcefile NOT LIKE '%/postgresql.auto.conf'
          AND (name IS NULL OR lower(name) NOT IN (SELECT lower(s.name) FROM pg_settings AS s WHERE pending_restart))
          GROUP BY sourcefile" |
          xargs --no-run-if-empty --delimiter='\n' --max-args=2 sudo -u postgres sed --in-place=.before
      - {host: $MEMBER, run: "sudo -u postgres psql -XAtc 'SELECT pg_reload_conf()'"}
    next: {success: applied, failure: escalated, unknown: escalated}
  - id: applied
    type: check
    title: Could the member start with its configuration now?
    phase: recovery
    seconds: 120
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: $MEMBER
        run: >-
          sudo -u postgres psql -XAtc "SELECT name FROM pg_file_settings WHERE error IS NOT NULL AND sourcefile IS NOT NULL
          AND (name IS NULL OR lower(name) NOT IN (SELECT lower(s.name) FROM pg_settings AS s WHERE pending_restart))
          UNION ALL SELECT error FROM pg_hba_file_rules WHERE error IS NOT NULL
          UNION ALL SELECT name FROM pg_settings WHERE pending_restart AND name NOT LIKE 'recovery_target%'" | wc -l | grep -x 0
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: The configuration is valid; find out why the alert fired, verdict: unknown}
  - {id: agreed, type: end, title: Plan a time for the restart, verdict: unknown}
  - {id: done, type: end, title: The running settings match the configuration, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [applied]
drill:
  outage: false
  failures: false
  answers: {known: "1"}
  not_tested: [A member that did not start again, "A valid setting that the host cannot fulfil, such as more memory than it has"]
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Person who changed the configuration, for: knows the reason for the change, after_seconds: 600}
questions:
  - Who changed the configuration, and why did they not change the inventory?
  - For how long would a restart have failed before the alert?
  - What was the intended effect of the setting?
references:
  - docs/reference/health.md#tested-faults
  - docs/alerts.md#settingswaitforrestart
  - docs/alerts.md#componentunwell
  - roles/postgresql/README.md#roll-back

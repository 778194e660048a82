---
schema: fraiseql.resilience/runbook/1
id: application_locked_out
title: The primary's pg_hba.conf refuses the application
owner: Database on call
reviewed: 2026-11-27
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: Members whose pg_hba.conf is written by role postgresql.
severity:
  level: sev1
  rule: sev1 while the primary refuses an application; sev2 if only standbys do.
detection:
  alerts: [TransactionsFail, MemberNotReady, BudgetBurnsFast]
  queries:
    - promql: resilience:transaction_good == 0
      means: Whether transactions through the gateway fail
  components: [login, heartbeat]
  signs:
    - {component: login, at: primary, is: [fail], measure: access, weight: 6}
    - {component: postgresql, at: primary, is: [pass], weight: 2}
    - {component: heartbeat, at: observer, is: [fail, unknown], weight: 1}
preconditions:
  - The inventory is the one that the cluster was set up with. Lines that the site needs are in postgresql_hba_entries.
  - You can log in to the primary's host and become postgres, which the first line of the file admits.
objectives: {rto_seconds: 1800, rpo_seconds: 0}
phases:
  response:
    seconds: 180
    communication: Say in the incident's channel who leads, and that the primary runs but refuses the application.
  investigation:
    seconds: 300
    communication: Ask whether a person locked the application out on purpose, and who changed the file.
  recovery:
    seconds: 600
    communication: Say when the file is restored, and when transactions commit.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  PRIMARY: The member that is primary, by its name in the inventory; label instance of the alert.
  GATEWAY: A gateway, by its name in the inventory.
steps:
  - id: look
    type: check
    title: May an application log in, at the gateway and on each member?
    text: By hand, the first commands show the file and how PostgreSQL reads it. The last one passes if the application gets an answer.
    phase: response
    seconds: 120
    evidence: [pg_hba.conf as it is, the lines that refuse a role]
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: $PRIMARY, run: "sudo -u postgres psql -XAtc \"SELECT pg_read_file(current_setting('hba_file'))\""}
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -Xc 'SELECT line_number, type, database, user_name, address, auth_method, error FROM pg_hba_file_rules'
      - host: observers
        run: >-
          sudo env PGSERVICEFILE=/etc/fraiseql-resilience/pg_service.conf psql -XAt -d "service=probe host=$PRIMARY port=5432"
          -c 'SELECT 1' | grep -x 1
    next: {success: steady, failure: on_purpose, unknown: on_purpose}
  - id: on_purpose
    type: decision
    title: Was the application locked out on purpose?
    text: >-
      Ask security on call, because a lock-out may be the answer to a break-in. Do not restore the file before they
      have agreed.
    phase: investigation
    seconds: 300
    branches:
      - {when: "no, and security on call confirms it", next: put_back}
      - {when: "yes", next: agreed}
    next: {unknown: escalated}
  - id: put_back
    type: action
    title: Restore pg_hba.conf
    text: >-
      The role writes pg_hba.conf on each member again, and PostgreSQL reads it without a restart. By hand, remove the
      lines that refuse a role above those that the role wrote. The old file stays beside the new one.
    phase: recovery
    seconds: 180
    destructive: reversible
    approvals: 1
    rollback: The evidence contains each member's old file. By hand, it is beside the new one as pg_hba.conf.before. Copy it back and reload.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $PRIMARY
        run: >-
          sudo -u postgres sed -E --in-place=.before '1,/^local.*postgres.*peer/{/[[:space:]]reject([[:space:]]|$)/d}'
          "$(sudo -u postgres psql -XAtc 'SHOW hba_file')"
      - {host: $PRIMARY, run: "sudo -u postgres psql -XAtc 'SELECT pg_reload_conf()'"}
    next: {success: served, failure: escalated, unknown: escalated}
  - id: served
    type: check
    title: Can the application log in again?
    phase: recovery
    seconds: 120
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: $PRIMARY, run: "sudo -u postgres psql -XAtc 'SELECT count(error) FROM pg_hba_file_rules' | grep -x 0"}
      - host: observers
        run: >-
          sudo env PGSERVICEFILE=/etc/fraiseql-resilience/pg_service.conf psql -XAt -d "service=probe host=$GATEWAY port=6432"
          -c 'SELECT 1' | grep -x 1
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: The application can log in; find out why the alert fired, verdict: unknown}
  - {id: agreed, type: end, title: "The application stays locked out, and security on call leads", verdict: unknown}
  - {id: done, type: end, title: "The application can log in, and pg_hba.conf matches the inventory", verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [served]
drill:
  outage: true
  failures: true
  # Only people know whether this is intended.
  answers: {on_purpose: "1"}
  not_tested: ["A role that may not log in, or whose password has changed", A line that only refuses some of the addresses]
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Security on call, for: knows whether the lock-out is intended, after_seconds: 300}
  - {role: Owner of the application, for: is told when the application can write again, after_seconds: 300}
questions:
  - Who changed the file, and why did they not change the inventory?
  - Would the playbook site with --check --diff have shown the change earlier?
  - Who is allowed to change the file?
references:
  - roles/postgresql/README.md#roll-back
  - docs/alerts.md#transactionsfail
  - docs/reference/health.md#tested-faults

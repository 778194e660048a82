---
schema: fraiseql.resilience/runbook/1
id: application_crashed
title: The application does not run on a host, but the database is healthy
owner: Application on call
reviewed: 2026-12-24
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: The playbook site has set up the application (group applications).
severity:
  level: sev1
  rule: sev1 while no host serves users; sev2 while another host does.
detection:
  alerts: [ApplicationDown, ApplicationUnwell]
  queries:
    - promql: time() - resilience:application_passed_timestamp_seconds
      means: For how many seconds each address of the application has failed; 0 for a healthy one
    - promql: sum by (cluster) (probe_success{job="primary"})
      means: Whether there is a primary; 1 with this fault
  components: [application_startup, application_liveness, application_readiness]
  signs:
    - any:
        - {component: application_readiness, at: application, is: [fail]}
        - {component: application_liveness, at: application, is: [fail]}
      weight: 4
    - {component: agent, at: application, is: [gone], weight: 1}
    - {component: heartbeat, at: observer, is: [pass, warn], weight: 2}
preconditions:
  - You can log in to the application's host and become root.
objectives: {rto_seconds: 1800, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, which hosts still serve users, and that the next update comes in 15 minutes.
  investigation:
    seconds: 300
    communication: Say whether the application or the database has failed.
  recovery:
    seconds: 900
    communication: Tell the service's owner when the application serves users again.
  aftercare:
    seconds: 300
    communication: Say that the application is ready on every host; the incident ends with that.
parameters:
  CLUSTER: The cluster's name in the inventory.
  APPLICATION: The application's host, in group applications of the inventory; label instance of the alert.
  SERVICE: "Its systemd service: application_service in the inventory."
  URL: Its readiness address, application_readiness_url in the inventory.
steps:
  - id: look
    type: check
    title: Is the application ready?
    text: As a playbook, this step checks every host.
    phase: response
    seconds: 90
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER, resilience_verify_within: 0}}
    command:
      - {host: $APPLICATION, run: curl --silent --show-error --fail --max-time 5 $URL}
    next: {success: steady, failure: keep, unknown: keep}
  - id: keep
    type: check
    title: Save the reason why it ended, and check for a primary
    phase: response
    seconds: 60
    evidence: [what each member is, the journal of the application]
    task: {module: cluster_info, host: observers}
    command:
      - host: $APPLICATION
        run: |
          systemctl show --property ActiveState,Result,NRestarts $SERVICE
          sudo journalctl --since -1h --unit $SERVICE
    next: {success: what, failure: what, unknown: what}
  - id: what
    type: decision
    title: What has failed?
    text: An application that runs but cannot reach the database is not ready. Its journal then names the gateway or PostgreSQL.
    phase: investigation
    seconds: 120
    branches:
      - {when: "The application, and the database is healthy", next: start}
      - {when: "The gateway or the database", next: behind}
    next: {unknown: start}
  - id: start
    type: action
    title: Start the application
    text: >-
      systemd restarts a crashed application every second. If it still does not run, a person has stopped it, or it fails at each start. After a
      change of its configuration, run the playbook configure with the previous variables.
    phase: recovery
    seconds: 300
    destructive: reversible
    approvals: 1
    rollback: Stop the application again.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $APPLICATION
        run: |
          sudo systemctl start $SERVICE
          timeout 60 sh -c "until curl --silent --fail --max-time 5 $URL; do sleep 1; done"
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: serves
    type: check
    title: Is the application ready on every host?
    phase: aftercare
    seconds: 90
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: $APPLICATION, run: curl --silent --show-error --fail --max-time 5 $URL}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: The application is ready; find out what users see, verdict: unknown}
  - {id: behind, type: end, title: Run the playbook detect to find the runbook for the database, verdict: unknown}
  - {id: done, type: end, title: The application is ready, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [serves]
drill:
  outage: false
  failures: false
  answers: {what: start}
  not_tested: ["An application that fails at each start"]
contacts:
  - {role: Application on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Database on call, for: helps if the application cannot reach the database, after_seconds: 300}
  - {role: Service's owner, for: knows what the fault means for customers, after_seconds: 900}
questions:
  - Who or what stopped it?
  - Did the other hosts serve all users meanwhile?
references:
  - docs/how-to/application.md

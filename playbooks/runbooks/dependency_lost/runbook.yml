---
schema: fraiseql.resilience/runbook/1
id: dependency_lost
title: An external service of the application does not answer
owner: Application on call
reviewed: 2026-12-25
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: The playbook site has set up the application, and application_dependencies names its external services.
severity:
  level: sev2
  rule: sev2 while the application is ready on a host; sev1 if it is ready on none.
detection:
  alerts: [DependencyLost]
  queries:
    - promql: resilience_health_measure{component="application_dependencies",measure="lost"}
      means: 1 for each host and external service without an answer; the label "of" names the service
  components: [application_dependencies, application_readiness]
  signs:
    - {component: application_dependencies, at: application, is: [fail], weight: 6}
    - {component: heartbeat, at: observer, is: [pass, warn], weight: 2}
preconditions:
  - You can log in to a host of the application.
  - You know how to reach the operator of the external service.
objectives: {rto_seconds: 3600, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, which service is lost, and that the next update comes in 30 minutes.
  investigation:
    seconds: 300
    communication: Say which requests of users fail, and that the database is healthy.
  mitigation:
    seconds: 900
    communication: Say which features are turned off, and when the operator expects the service back.
  recovery:
    seconds: 1900
    communication: Tell the service's owner when the external service answers again.
  aftercare:
    seconds: 200
    communication: Say that all features are on again; the incident ends with that.
parameters:
  CLUSTER: The cluster's name in the inventory.
  APPLICATION: A host of the application that cannot use the external service. The playbook detect names these hosts.
  URL: Its readiness address, application_readiness_url in the inventory.
steps:
  - id: look
    type: check
    title: Do the external services answer?
    text: >-
      As a playbook, this step checks every host. If the service answers some hosts, look at the network, the firewall and the name server
      of the other hosts first.
    phase: response
    seconds: 90
    evidence: [which service does not answer which host, the error]
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER, resilience_verify_within: 0}}
    command:
      - host: $APPLICATION
        run: |
          curl --silent --max-time 5 http://127.0.0.1:8008/healthz
          curl --silent --max-time 5 http://127.0.0.1:8008/metrics | grep 'application_dependencies.*pass.. 1'
    next: {success: steady, failure: called, unknown: called}
  - id: called
    type: manual
    title: Call the operator of the external service
    text: Report the error, and since when it occurs. Do not restart the application, because it might not start without the service.
    phase: investigation
    seconds: 240
    destructive: none
    next: {success: without, failure: without, unknown: without}
  - id: without
    type: decision
    title: Can the application work without this service?
    phase: investigation
    seconds: 60
    branches:
      - {when: "Yes, with a feature flag or with another address", next: bypassed}
      - {when: "No, or the service returns within minutes", next: awaited}
    next: {unknown: awaited}
  - id: bypassed
    type: manual
    title: Turn off the feature that needs the service
    text: >-
      Change the flag in the file of application_flags, or the address in the inventory. Then run the playbook configure. Undo this change
      in the same way when the service is back.
    phase: mitigation
    seconds: 900
    destructive: none
    next: {success: awaited, failure: awaited, unknown: awaited}
  - id: awaited
    type: action
    title: Wait until the external service answers
    text: The run waits for up to 30 minutes (resilience_dependency_wait_seconds).
    phase: recovery
    seconds: 1900
    destructive: reversible
    approvals: 1
    rollback: This step changes no host.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $APPLICATION
        run: >-
          timeout 1800 sh -c "until curl --silent --max-time 5 http://127.0.0.1:8008/metrics | grep 'application_dependencies.*pass.. 1';
          do sleep 2; done"
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: serves
    type: check
    title: Do the external services answer, and is the application ready?
    phase: aftercare
    seconds: 90
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: $APPLICATION
        run: curl --silent --max-time 5 http://127.0.0.1:8008/metrics | grep 'application_dependencies.*pass.. 1'
      - {host: $APPLICATION, run: curl --silent --show-error --fail --max-time 5 $URL}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: The external services answer; find out what users see, verdict: unknown}
  - {id: done, type: end, title: The external services answer; turn on the features that you turned off, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [serves]
drill:
  outage: false
  failures: false
  answers: {called: done, without: awaited}
  not_tested:
    - "The call to the service's operator, because in a drill the service returns by itself"
    - "A feature that is turned off meanwhile"
    - "A service that answers slowly, or with wrong data"
contacts:
  - {role: Application on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the external service, for: repairs the service, after_seconds: 0}
  - {role: Service's owner, for: decides which features may be turned off, after_seconds: 900}
questions:
  - Which requests failed, and must any of them be repeated?
  - Could the application work without this service the next time?
references:
  - docs/how-to/application.md

---
schema: fraiseql.resilience/runbook/1
id: agent_down
title: The health agent of a member has failed, PostgreSQL is healthy
owner: Database on call
reviewed: 2026-11-27
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: Any.
severity:
  level: sev3
  rule: >-
    sev3 on a standby, which then gets no readers. sev2 on the primary, which loses its clients if HAProxy restarts.
detection:
  alerts: [MemberNotReady, TargetDown]
  queries:
    - promql: probe_success{job="ready"} == 0
      means: Members whose agent does not answer, or reports that the member is not ready
    - promql: pg_up{job="postgresql"}
      means: Whether PostgreSQL accepts logins; 1 with this fault
  components: [primaries, clock]
  signs:
    - {component: agent, at: member, is: [gone], weight: 4}
    - {component: host, at: member, is: [pass], hosts: all, weight: 2}
    - {component: heartbeat, at: observer, is: [pass, warn], weight: 1}
preconditions:
  - PostgreSQL on that member answers. Otherwise use another runbook.
objectives: {rto_seconds: 1800, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, which agent has failed, and whether clients notice it.
  recovery:
    seconds: 600
    communication: Say when the agent answers, or why it does not start.
  aftercare:
    seconds: 300
    communication: Say that the gateway sees every member again.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  MEMBER: The member whose agent is gone; label instance of the alert.
steps:
  - id: look
    type: check
    title: Does every agent answer?
    text: By hand, check the agent of the member that the alert names.
    phase: response
    seconds: 90
    evidence: [what each member is]
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER, resilience_verify_within: 0}}
    command:
      - {host: observers, run: "curl --silent --include --max-time 3 http://$MEMBER:8008/livez | grep '^HTTP/1.1 200'"}
    next: {success: steady, failure: keep, unknown: keep}
  - id: keep
    type: check
    title: Save the reason why it ended
    text: If the configuration is wrong, the journal names the key. The playbook site writes the configuration again.
    phase: response
    seconds: 60
    evidence: [the journal of the health agent]
    task: {module: member_info, host: $MEMBER}
    command:
      - host: $MEMBER
        run: |
          systemctl show --property Id,ActiveState,Result resilience-health.socket resilience-health.service
          sudo journalctl --since -1h --unit resilience-health.service
    next: {success: start, failure: start, unknown: start}
  - id: start
    type: action
    title: Start it again
    text: >-
      On the primary, be quick: clients keep it only until HAProxy restarts or reloads. A
      fenced member stays out of service.
    phase: recovery
    seconds: 300
    destructive: reversible
    approvals: 1
    rollback: Stop it again.
    task: {playbook: respond, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: $MEMBER, run: sudo systemctl start resilience-health.socket resilience-health.service}
      - host: observers
        run: timeout 60 sh -c "until curl --silent --include --max-time 3 http://$MEMBER:8008/livez | grep -q '^HTTP/1.1 200'; do sleep 1; done"
    next: {success: answers, failure: escalated, unknown: escalated}
  - id: answers
    type: check
    title: Does every agent answer?
    phase: aftercare
    seconds: 90
    task: {playbook: verify, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: observers, run: "curl --silent --include --max-time 3 http://$MEMBER:8008/livez | grep '^HTTP/1.1 200'"}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: Every agent answers; find out why the alert fired, verdict: unknown}
  - {id: done, type: end, title: Every agent answers, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [answers]
drill:
  outage: false
  failures: false
  not_tested: ["A failed agent on the primary", "An agent that does not start because its configuration is wrong"]
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
questions:
  - Who or what stopped the agent, and why did systemd not restart it?
  - Did clients that read from the standby notice the fault?
references:
  - docs/reference/health.md
  - docs/alerts.md#membernotready

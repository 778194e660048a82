---
# Faults in the example, and all findings that each one must cause: check, verdict, a text of the line, a part of the message.
missing owner:
  edits: [{old: "  version: 3\n  owner: anna\n", new: "  version: 3\n"}]
  expected: [[format, failed, "plan:\n", "plan.owner: it is missing"]]
duration without a unit, and a repeated key:
  edits: [{old: "rto: 1 h", new: "rto: 60"}, {old: "done: []", new: "done: []\ndone: [x]"}]
  expected: [[format, failed, "rto: 60", a duration such as], [format, failed, "done: [x]", is already in line]]
blank text:
  edits: [{old: Invoices wait., new: "' '"}]
  expected: [[format, failed, "' '", it is empty]]
a shared key, no copy, the braces of Ansible, and a failed exercise:
  edits:
    - {old: "role: Database on call", new: "role: On call\n    signs_as: carla@example.org"}
    - {old: "    copy: far\n", new: ""}
    - {old: "{commander}", new: "{{commander}}"}
    - {old: "{impact}", new: "{{ impact }}"}
  facts: {evidence: {rows_tabletop: {verdict: failed}}}
  expected:
    - [approval, failed, "approver:", its owner anna]
    - [copy, failed, "cross_region_restore:", names no copy]
    - [message, failed, "executives: |", is not filled]
    - [message, failed, "media: |", is not filled]
    - [rto, unknown, "data_loss:", an exercise failed]
circle:
  edits: [{old: "depends_on: [database]", new: "depends_on: [invoices]"}]
  expected: [[circle, failed, "[invoices]", "checkout, invoices"]]
unknown names:
  edits: [{old: HostDown, new: HostsDown}, {old: "[data_loss]", new: "[dataloss]"}, {old: "approver: carla", new: "approver: zoe"}]
  expected: [[name, failed, zoe, people], [name, failed, HostsDown, "names: HostDown"], [name, failed, dataloss, not a runbook]]
dates:
  edits: [{old: 2027-03-01, new: 2027-04-16}, {old: 2027-02-15, new: 2027-01-14}, {old: 2027-06-30, new: "2027-06-31"}]
  expected: [[date, failed, 2027-04-16, due by 2027-04-15], [date, failed, 2027-01-14, was due], [date, failed, "2027-06-31", does not exist]]
monthly availability and a weekly copy:
  edits: [{old: "days: 365", new: "days: 30"}, {old: "interval: 4 min", new: "interval: 7 d"}]
  expected:
    - [availability, failed, "99.95", "0.05 % × 30 d = 21.6 min of downtime, less than one outage of 1 h"]
    - [copy, failed, "interval: 7 d", "can lose 7 d, not 5 min"]
services:
  edits: [{old: 45 min, new: 151 min}, {old: "rto: 1 d", new: "rto: 89 min"}, {old: "rto: 30 min", new: "rto: 61 min"}]
  expected: [[downtime, failed, "downtime: 4 h", 151 min], [dependency, failed, 89 min, checkout], [dependency, failed, 61 min, promises 1 h]]
risks, duties and messages:
  edits: [{old: "    due: 2027-06-30\n", new: ""}, {old: 12 h, new: 25 h}, {old: "{commander}", new: "{boss}"}, {old: We will, new: pg-a1 will}]
  expected:
    - [risk, failed, "attack:", lacks due]
    - [duty, failed, 25 h, Art. 23(4)(a)]
    - [message, failed, "executives: |", "{boss} is not filled"]
    - [message, failed, "media: |", names pg-a1]
inventory:
  facts:
    variables: {resilience_monitoring: "false", resilience_approval_mode: "off", pgbackrest_repositories: [],
                resilience_objectives: {retention_days: 29}, resilience_severities: {sev1: {response_seconds: 600}}}
  expected:
    - [escalation, failed, "person: ben", only after 10 min]
    - [copy, failed, "retention: 30 d", is 29]
    - [copy, failed, "repository: 2", no repository 2]
    - [control, failed, "alerts:", cannot fire]
    - [control, failed, "approvals:", resilience_approval_mode]
the worst drill counts, with the decision:
  edits: [{old: "rto: 30 min", new: "rto: 800 s"}]
  facts: {evidence: {host_earlier: {rpo: {seconds: 0.02}}, region: {verdict: unknown}}}
  expected:
    - [rto, failed, "primary_host_lost:", "13.7 min: 13 min until a person decided, 40 s to recover"]
    - [rpo, failed, "primary_host_lost:", measured 0.02 s]
    - [rto, unknown, "cross_region_restore:", verdict unknown]
    - [rpo, unknown, "cross_region_restore:", verdict unknown]
an earlier drill failed:
  facts: {evidence: {host_earlier: {verdict: failed}}}
  expected: [[rto, failed, "primary_host_lost:", failed], [rpo, failed, "primary_host_lost:", failed], [control, failed, "[primary_host_lost]", failed]]
old evidence, and evidence of another cluster:
  facts: {evidence: {near: {days_ago: 90.1}, far: {cluster: orders-2}}}
  expected: [[verification, unknown, "repository: 1", since 2026-10-17], [verification, unknown, "repository: 2", no signed evidence]]
a lab with the name of the cluster:
  facts: {evidence: {region: {inventory: {observer: {groups: [resilience_lab]}}}}}
  expected: [[rto, unknown, "cross_region_restore:", "Lab result: 25 min"], [rpo, unknown, "cross_region_restore:", "Lab result: 70 s"]]
Patroni decides about a failover, but not about a restore:
  facts: {variables: {resilience_ha_engine: patroni}, evidence: {host_tabletop: null, rows_tabletop: null}}
  expected: [[rto, unknown, "data_loss:", until a person decides]]
a real incident and a training took longer:
  facts:
    evidence: &emergency
      book: {days_ago: 1, operation: runbook, scenario: primary_host_lost, began_utc: "2027-01-14T10:30:00Z"}
      failover: {days_ago: 1, operation: failover, began_utc: "2027-01-14T10:40:00Z", ended_utc: "2027-01-14T10:41:00Z"}
      incident: {days_ago: 1, operation: incident, details: {incident: {began_utc: "2027-01-14T10:00:00Z"}}}
      training: {days_ago: 3, operation: training, scenario: data_loss, details: {training: {seconds: {verified: 3300}}}}
  expected: [[rto, failed, "primary_host_lost:", "40 min until a person decided, 60 s"], [rto, failed, "data_loss:", 55 min until]]
no person decides in an incident that overlaps a drill:
  facts:
    evidence:
      <<: *emergency
      training: null
      host_tabletop: null
      drilled: {days_ago: 1, operation: incident, details: {incident: {began_utc: "2027-01-14T09:59:00Z", drill: true}}}
  expected: [[rto, unknown, "primary_host_lost:", until a person decides]]
a real runbook took longer than the exercise, and no incident was recorded:
  facts: {evidence: {<<: *emergency, training: null, incident: null,
                     book: {days_ago: 1, operation: runbook, scenario: primary_host_lost, began_utc: "2027-01-14T10:00:00Z"}}}
  expected: [[rto, failed, "primary_host_lost:", 41 min from the start of the runbook to the end of the failover]]
a runbook failed, and its restore signed nothing:
  facts: {evidence: {book: {days_ago: 1, operation: runbook, scenario: cross_region_restore, verdict: failed}}}
  expected: [[rto, unknown, "cross_region_restore:", a run of the runbook failed]]
the fault of a training ended by itself:
  facts:
    evidence:
      region_tabletop: null
      training: {days_ago: 3, operation: training, scenario: cross_region_restore, verdict: unknown, details: {training: {seconds: {verified: 60}}}}
  expected: [[rto, unknown, "cross_region_restore:", until a person decides]]
the first person answered only one of two communication drills:
  facts:
    variables: {resilience_ha_engine: patroni}
    evidence: {missed: {days_ago: 3, operation: communication, details: {answers: {anna: {seconds: null, by: on-call engineer}}}}}
  expected:
    - [contact, failed, "anna:", did not answer]
    - [rto, unknown, "data_loss:", Anna Berg did not answer]
    - [rto, unknown, "cross_region_restore:", Anna Berg did not answer]
the first person answered at an earlier receiver:
  facts: {variables: {resilience_ha_engine: patroni}, evidence: {calls: {details: {answers: {anna: {by: old pager}}}}}}
  expected:
    - [contact, unknown, "anna:", no signed evidence]
    - [rto, unknown, "data_loss:", until a person decides]
    - [rto, unknown, "cross_region_restore:", until a person decides]
signatures:
  facts:
    plan_changed_after_signing: true
    evidence: {host: {signature: changed}, too_old: {days_ago: 2, signature: foreign}, in_lab: {cluster: orders, signature: missing}}
  expected:
    - [evidence, failed, "cluster: orders", report.json was changed]
    - [evidence, failed, "cluster: orders", no trusted key]
    - [approval, failed, "approver:", changed after it was signed]
    - [evidence, unknown, "cluster: orders", not signed]
facts:
  edits: [{old: 555 0103, new: 555 0199}]
  facts:
    today: 2027-02-02
    plan_signed_by: ben@example.org
    newest_wal_seconds: {1: 181, 2: null}
    evidence:
      near: {details: {verification: {level: quick}}}
      rows: {approvals: [{kind: break_glass}]}
      calls: {details: {answers: {ben: {seconds: null}}}}
  expected:
    - [approval, failed, "approver:", not carla@example.org]
    - [contact, failed, "ben:", did not answer]
    - [archive, failed, "interval: 3 min", old]
    - [control, failed, "approvals:", without its approval]
    - [follow_up, failed, "done:", Print the contacts]
    - [contact, unknown, "carla:", no signed evidence]
    - [verification, unknown, "repository: 1", no signed evidence]
    - [archive, unknown, "interval: 4 min", cannot be read]

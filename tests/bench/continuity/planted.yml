---
# Contradictions for the figure contradictions_found. Their author has read docs/how-to/continuity.md, but not the checks or their tests.
#
# - name: what is wrong, in a sentence
#   check: a check of docs/how-to/continuity.md
#   plan: example                  # docs/continuity.example.yml (the default), or a file of plans/ without .yml
#   edits:                         # optional; each old text is exactly once in the plan
#     - {old: "a text", new: "another text"}
#   facts:                         # optional; merged into facts.yml. Lists are replaced, and null removes an entry of evidence
#     evidence: {host: {days_ago: 11}}
#   line: "another text"           # exactly once in the edited plan; it begins in the line that a finding must name. Or a line number
#
# Put each text in quotes, also dates.
# A case is found if this check names this line, as its own line or with "see line", and the verdict is not passed.

- name: "A merge left a second RTO in a service"
  check: format
  edits:
    - {old: "work_recovery: 45 min", new: "rto: 2 h"}
  line: "rto: 2 h"

- name: "A service has no owner"
  check: format
  edits:
    - {old: "Invoices\n    owner: ben", new: "Invoices"}
  line: "invoices:"

- name: "A duration has a decimal comma"
  check: format
  edits:
    - {old: "rto: 90 min", new: "rto: 1,5 h"}
  line: "rto: 1,5 h"

- name: "The database has no RPO"
  check: format
  edits:
    - {old: "    rpo: 5 min\n", new: ""}
  line: "database:"

- name: "The minimum operations are only a space"
  check: format
  edits:
    - {old: "Invoices wait.", new: "' '"}
  line: "' '"

- name: "An alert has nearly the right name, in a list of several lines"
  check: name
  edits:
    - {old: " [NoPrimary, HostDown]", new: "\n        - NoPrimary\n        - PostgreSQLDown"}
  line: "- PostgreSQLDown"

- name: "A risk names a law that the plan does not list"
  check: name
  edits:
    - {old: "[nis2, gdpr]", new: "[dora, gdpr]"}
  line: "[dora, gdpr]"

- name: "The board gets a message that nobody wrote"
  check: name
  plan: bank
  edits:
    - {old: "message: executives", new: "message: media"}
  line: "message: media"

- name: "A person who left still owns a duty"
  check: name
  edits:
    - {old: "gdpr:\n    owner: carla", new: "gdpr:\n    owner: dmitri"}
  line: "owner: dmitri"

- name: "A treatment is due on 29 February of a common year"
  check: date
  edits:
    - {old: "2027-02-15", new: "2027-02-29"}
  line: "2027-02-29"

- name: "The review is one day after the review interval"
  check: date
  plan: anchors
  edits:
    - {old: "2027-04-15", new: "2027-04-16"}
  line: "2027-04-16"

- name: "An accepted risk was to be judged again yesterday"
  check: date
  plan: limits
  edits:
    - {old: "due: 2027-01-15", new: "due: 2027-01-14"}
  line: "due: 2027-01-14"

- name: "Another trusted person signed"
  check: approval
  facts:
    plan_signed_by: "ben@example.org"
  line: "approver: carla"

- name: "The plan changed after signing"
  check: approval
  facts:
    plan_changed_after_signing: true
  line: "approver: carla"

- name: "The owner and the approver are two entries with one key"
  check: approval
  edits:
    - {old: "role: Database on call", new: "role: Database on call\n    signs_as: carla@example.org"}
  line: "approver: carla"

- name: "The key store keeps its data in the database that it unlocks"
  check: circle
  plan: bank
  edits:
    - {old: "rto: 15 min}", new: "rto: 15 min, depends_on: [database]}"}
  line: "rto: 15 min, depends_on: [database]}"

- name: "The database inherits dependencies from an anchor"
  check: circle
  plan: anchors
  edits:
    - {old: ", depends_on: []", new: ""}
  line: "search: {"

- name: "A service depends on itself"
  check: circle
  edits:
    - {old: "[checkout]", new: "[checkout, invoices]"}
  line: "[checkout, invoices]"

- name: "Work recovery fits alone, but not after the RTO"
  check: downtime
  edits:
    - {old: "45 min", new: "2.6 h"}
  line: "2.6 h"

- name: "An inherited RTO is above the maximum downtime"
  check: downtime
  plan: anchors
  edits:
    - {old: "maximum_downtime: 2h", new: "maximum_downtime: 80min"}
  line: "maximum_downtime: 80min"

- name: "The yearly percentage is promised for a month"
  check: availability
  edits:
    - {old: "days: 365", new: "days: 30"}
  line: "days: 30"

- name: "The RTO is six seconds above the budget"
  check: availability
  plan: limits
  edits:
    - {old: "43.2 min", new: "43.3 min"}
    - {old: "16.8 min", new: "10 min"}
  line: "availability:"

- name: "A service promises a better RPO than the database two steps below it"
  check: dependency
  edits:
    - {old: "rto: 1 d", new: "rto: 1 d\n    rpo: 1 min"}
  line: "rpo: 1 min"

- name: "The key store comes after the database"
  check: dependency
  plan: bank
  edits:
    - {old: "priority: 1", new: "priority: 4"}
  line: "priority: 4"

- name: "Checkout promises more availability than its database"
  check: dependency
  edits:
    - {old: "work_recovery: 45 min", new: "availability: {percent: 99.97, days: 365}"}
  line: "availability: {percent: 99.97, days: 365}"

- name: "A failure class takes longer than the database promises"
  check: dependency
  edits:
    - {old: "copy: far", new: "copy: far\n    rto: 75 min"}
  line: "rto: 75 min"

- name: "The other region gets a weekly copy"
  check: copy
  edits:
    - {old: "interval: 4 min", new: "interval: 7 d"}
  line: "interval: 7 d"

- name: "The lost region is restored from its own repository"
  check: copy
  edits:
    - {old: "copy: far", new: "copy: near  # faster"}
  line: "copy: near  # faster"

- name: "The plan keeps backups longer than the inventory"
  check: copy
  edits:
    - {old: "retention: 30 d", new: "retention: 35 d"}
  line: "retention: 35 d"

- name: "The object store was removed from the inventory"
  check: copy
  facts:
    variables: {pgbackrest_repositories: []}
  line: "repository: 2"

- name: "A restore in the other region names no copy, and the only copy is daily"
  check: copy
  plan: bank
  edits:
    - {old: ", copy: remote", new: ""}
    - {old: "interval: 90 s", new: "interval: 1 d"}
  line: "cross_region_restore:"

- name: "The first person is also the last resort"
  check: escalation
  edits:
    - {old: "person: carla, after: 15", new: "person: anna, after: 15"}
  line: "person: anna, after: 15"

- name: "The last person is called after the RTO"
  check: escalation
  edits:
    - {old: "after: 15 min", new: "after: 1.25 h"}
  line: "after: 1.25 h"

- name: "Alertmanager escalates later than the plan"
  check: escalation
  facts:
    variables: {resilience_severities: {sev1: {response_seconds: 600}}}
  line: "person: ben"

- name: "The second receiver never gets sev1"
  check: escalation
  facts:
    variables:
      monitoring_receivers:
        - {kind: webhook, url: "http://127.0.0.1:1/", severities: [sev1, sev2, sev3], name: "on-call engineer"}
        - {kind: webhook, url: "http://127.0.0.1:1/", severities: [sev2], name: "second on-call engineer", step: 2}
  line: "person: ben"

- name: "A risk of exactly 10 has no treatment"
  check: risk
  plan: limits
  edits:
    - {old: "probability: 3, impact: 3", new: "probability: 5, impact: 2"}
  line: "probability: 5, impact: 2"

- name: "A risk is reduced by controls that are empty or off"
  check: risk
  plan: bank
  edits:
    - {old: "{approvals: true, other: Yearly audit}", new: "{approvals: false, alerts: []}"}
  line: "treatment: reduce"

- name: "A risk is transferred to nobody"
  check: risk
  plan: limits
  edits:
    - {old: "treatment: accept", new: "treatment: transfer"}
  line: "treatment: transfer"

- name: "The DORA notification takes the 24 h that count from awareness"
  check: duty
  plan: bank
  edits:
    - {old: "notification: 3 h", new: "notification: 24 h"}
  line: "notification: 24 h"

- name: "A month is taken as 30 days"
  check: duty
  edits:
    - {old: "early_warning: 12 h", new: "early_warning: 12 h, final_report: 30 d"}
  line: "early_warning: 12 h, final_report: 30 d"

- name: "The media learn a host name at the start of a sentence"
  check: message
  edits:
    - {old: "This began at", new: "Pg-a1 failed at"}
  line: "media: |-"

- name: "The media learn an IPv6 address"
  check: message
  edits:
    - {old: "This began at", new: "The server 2001:db8::17 failed at"}
  line: "media: |-"

- name: "A placeholder of a template is left"
  check: message
  edits:
    - {old: "We will publish", new: "[Company name] will publish"}
  line: "media: |-"

- name: "The next update has the braces of Ansible"
  check: message
  edits:
    - {old: "Next update by {next_update}", new: "Next update by {{next_update}}"}
  line: "executives: |-"

- name: "A field is misspelled"
  check: message
  edits:
    - {old: "{commander}", new: "{comander}"}
  line: "executives: |-"

- name: "The slower of two drills was edited"
  check: evidence
  facts:
    evidence:
      host_earlier: {signature: changed}
  line: "cluster: orders"

- name: "A tabletop record has an unknown key"
  check: evidence
  facts:
    evidence:
      rows_tabletop: {signature: foreign}
  line: "cluster: orders"

- name: "A failed drill lost its signature"
  check: evidence
  facts:
    evidence:
      host_earlier: {signature: missing, verdict: failed}
  line: "cluster: orders"

- name: "The earlier drill and the decision together are one second too long"
  check: rto
  plan: limits
  facts:
    evidence:
      host_earlier: {rto_seconds: 41}
  line: "primary_host_lost:"

- name: "Only the lab recovered from ransomware"
  check: rto
  edits:
    - {old: "  data_loss:", new: "  ransomware: {why: Versions are locked., copy: far}\n  data_loss:"}
  line: "ransomware:"

- name: "Nobody measured the decision"
  check: rto
  facts:
    evidence:
      rows_tabletop: null
  line: "data_loss:"

- name: "A drill failed before the last one passed"
  check: rto
  facts:
    evidence:
      host_earlier: {verdict: failed}
  line: "primary_host_lost:"

- name: "The only decision time is from a tabletop exercise that failed"
  check: rto
  facts:
    evidence:
      rows_tabletop: {verdict: failed}
  line: "data_loss:"

- name: "An earlier drill lost a fraction of a second"
  check: rpo
  facts:
    evidence:
      host_earlier: {rpo: {seconds: 0.3}}
  line: "primary_host_lost:"

- name: "A shorter review interval leaves no drill"
  check: rpo
  edits:
    - {old: "review_days: 90", new: "review_days: 50"}
  line: "cross_region_restore:"

- name: "The drill did not measure the loss"
  check: rpo
  facts:
    evidence:
      region: {rpo: {seconds: null}}
  line: "cross_region_restore:"

- name: "The WAL is within the RPO, but older than the interval"
  check: archive
  facts:
    newest_wal_seconds: {2: 270}
  line: "interval: 4 min"

- name: "The near repository cannot be read"
  check: archive
  facts:
    newest_wal_seconds: {1: null}
  line: "interval: 3 min"

- name: "The far repository had only a quick verification"
  check: verification
  facts:
    evidence:
      far: {details: {verification: {level: quick}}}
  line: "repository: 2"

- name: "The restore test is of another cluster"
  check: verification
  facts:
    evidence:
      near: {cluster: billing}
  line: "repository: 1"

- name: "The backup was restored, but its data were damaged"
  check: verification
  facts:
    evidence:
      near:
        verdict: failed
        checks: [{name: restored, repo: 1, verdict: passed}, {name: amcheck, repo: 1, verdict: failed}]
  line: "repository: 1"

- name: "Alerts are a control, but monitoring is off"
  check: control
  facts:
    variables: {resilience_monitoring: false}
  line: "alerts: ["

- name: "Approvals were bypassed"
  check: control
  facts:
    evidence:
      night: {days_ago: 30, operation: switchover, approvals: [{kind: break_glass}]}
  line: "approvals: true"

- name: "The drill of a runbook is too old"
  check: control
  edits:
    - {old: "[primary_host_lost]", new: "[primary_host_lost, region_lost]"}
  line: "[primary_host_lost, region_lost]"

- name: "A phone number changed after the drill"
  check: contact
  edits:
    - {old: "555 0103", new: "555 0177"}
  line: "carla:"

- name: "A person missed an earlier drill"
  check: contact
  facts:
    evidence:
      calls_earlier:
        days_ago: 70
        operation: communication
        verdict: failed
        details: {answers: {ben: {seconds: null, by: "second on-call engineer"}}}
  line: "ben:"

- name: "Another ID than that of the overdue item is done"
  check: follow_up
  edits:
    - {old: "done: []", new: "done: [2027-01-03-4f2a01]"}
  facts:
    evidence:
      host_tabletop: {details: {follow_ups: [{id: "2027-01-03-4f2a10", action: "Print it", owner: ben, due: "2027-01-14"}]}}
  line: "done: [2027-01-03-4f2a01]"

- name: "An item is still open after its exercise has expired"
  check: follow_up
  facts:
    evidence:
      summer:
        days_ago: 150
        operation: tabletop
        scenario: data_loss
        details: {decided_seconds: 300, follow_ups: [{id: "2026-08-18-77aa01", action: "Buy a pager", owner: ben, due: "2026-10-01"}]}
  line: "done: []"

---
# A financial entity, whose database depends on another service.
schema: fraiseql.resilience/continuity/1
cluster: orders
plan: {title: Securities orders, version: 2027-Q1, owner: anna, approver: carla, review_by: 2027-06-30, review_days: 180}
people:
  anna: {name: Anna Berg, role: Operations, contact: extension 11, receiver: on-call engineer}
  carla: {name: Carla Ruiz, role: Risk officer, contact: +1 202 555 0103, signs_as: carla@example.org}
escalation:
  - {person: anna, after: 1 min}
  - {person: carla, after: 10 min}
services:
  trading: {title: Trading, owner: carla, priority: 3, maximum_downtime: 4 h, minimum_operations: By phone, rto: 2 h, depends_on: [database]}
  database: {title: Ledger, owner: anna, priority: 2, maximum_downtime: 2 h, minimum_operations: Reads, rto: 1 h, rpo: 2 min, depends_on: [vault]}
  vault: {title: Keys, owner: anna, priority: 1, maximum_downtime: 1 h, minimum_operations: Escrow, rto: 15 min}
failures:
  primary_host_lost: {why: No confirmed order may be lost., rpo: 0 s}
  cross_region_restore: {why: The exchange repeats the last orders., copy: remote}
copies:
  remote: {title: Second data centre, repository: 2, interval: 90 s, retention: 30 d}
risks:
  insider:
    title: An administrator restores old data
    probability: 2
    impact: 5
    owner: carla
    treatment: reduce
    due: 2027-12-31
    controls: {approvals: true, other: Yearly audit}
    duties: [dora]
duties:
  dora:
    owner: carla
    authority: The financial supervisor
    within: {notification: 3 h, intermediate_report: 48 h, final_report: 21 d}
stakeholders:
  board: {title: Board, owner: carla, within: 15 min, channel: Phone, message: executives}
messages:
  executives: "{summary} The backups are on repo-a. More by {next_update}."

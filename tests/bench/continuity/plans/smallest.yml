---
# Only what a plan must have.
schema: fraiseql.resilience/continuity/1
cluster: orders
plan: {title: Orders, version: 1, owner: anna, approver: carla, review_by: 2027-02-01, review_days: 30}
people:
  anna: {name: Anna Berg, role: Engineer, contact: desk 4, receiver: on-call engineer}
  carla: {name: Carla Ruiz, role: Founder, contact: +1 202 555 0103, signs_as: carla@example.org}
escalation: [{person: anna, after: 0 s}]
services:
  database: {title: Orders, owner: anna, priority: 1, maximum_downtime: 1 d, minimum_operations: Paper, rto: 8 h, rpo: 1 h}
failures:
  data_loss: {why: A working day is enough.}
copies:
  only: {title: Backups, repository: 1, interval: 1 h, retention: 7 d}

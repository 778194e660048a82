---
# Values that are exactly at their limit.
schema: fraiseql.resilience/continuity/1
cluster: orders
plan: {title: No reserve, version: "2.0", owner: ben, approver: carla, review_by: 2027-01-15, review_days: 61}
people:
  anna: {name: Anna Berg, role: First on call, contact: pager 1, receiver: on-call engineer}
  ben: {name: Ben Okafor, role: Second on call, contact: pager 2, receiver: second on-call engineer}
  carla: {name: Carla Ruiz, role: Director, contact: +1 202 555 0103, signs_as: carla@example.org}
escalation:
  - {person: anna, after: 0 s}
  - {person: ben, after: 300 s}
services:
  database:
    title: Orders
    owner: ben
    priority: 1
    maximum_downtime: 1 h
    minimum_operations: Reads only.
    rto: 43.2 min
    rpo: 70 s
    work_recovery: 16.8 min
    availability: {percent: 99.9, days: 30}
failures:
  primary_host_lost: {why: As measured., rto: 820 s}
  cross_region_restore: {why: As measured., rto: 40 min, copy: store}
copies:
  store: {title: Object store, repository: 2, interval: 45 s, retention: 720 h}
risks:
  disk: {title: A disk is full, probability: 3, impact: 3, owner: anna}
  flood: {title: Both regions are flooded, probability: 1, impact: 5, owner: carla, treatment: accept, due: 2027-01-15}
duties:
  gdpr: {owner: carla, authority: The data protection authority, within: {notification: 3 d}}

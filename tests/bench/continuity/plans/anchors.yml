---
# YAML anchors, and two ways to the same dependency, which are no circle.
schema: fraiseql.resilience/continuity/1
cluster: orders
people:
  carla: {name: Carla Ruiz, role: Geschäftsführerin, contact: +1 202 555 0103, signs_as: carla@example.org}
  ben: {name: Ben Okafor, role: Bereitschaft, contact: Raum 2, receiver: second on-call engineer}
escalation: [{person: ben, after: 5min}]
services:
  shop.example.org: &web
    title: Shop
    owner: ben
    priority: 1
    maximum_downtime: 6h
    minimum_operations: Statische Seite
    rto: 1.5h
    depends_on:
      - search
      - basket
  search: {<<: *web, title: Suche, depends_on: [database]}
  basket: {<<: *web, title: Warenkorb, maximum_downtime: 2h, depends_on: [database]}
  database: {<<: *web, title: Datenbank, rpo: 10min, depends_on: []}
failures:
  data_loss: {why: Fehler von Menschen, copy: lokal}
copies:
  lokal: {title: Sicherung, repository: 1, interval: 10min, retention: 14d}
done: [2027-01-03-4f2a10]
plan: {title: Notfallplan, version: 12, owner: ben, approver: carla, review_by: "2027-04-15", review_days: 90}

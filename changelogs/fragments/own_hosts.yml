---
major_changes:
  - assess - looks at any PostgreSQL cluster, and says which disasters it would survive. Nothing is installed or changed.
  - measure - measures the outage and the lost rows of any failover through a connection string, and signs the report.
  - verify - restores from a pgBackRest repository that the collection did not set up, and runs the SQL checks in ``resilience_verify_checks``.
  - drill - runs on real hosts the scenarios that ``resilience_drills`` allows. Each fault ends by itself, but a fence does not. Alerts are marked.
breaking_changes:
  - drill - outside a lab, ``planned_switchover`` must be listed in ``resilience_drills``, too.

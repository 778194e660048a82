---
bugfixes:
  - status - it fails if a member runs with a fence mark. Before, it passed, and a failover to that member left clients without a primary.
  - failover, rejoin - they remove such a mark. The playbook switchover refuses, and advises rejoin.
  - status, switchover - they notice a member whose health agent does not answer. Gateways would not find it as primary.
  - pgbackrest - a half WAL segment from a member's time as standby no longer blocks archiving after its promotion.
    Run the playbook site on existing clusters.
  - archiving_fails - the runbook's procedure fails if PostgreSQL's archiver still fails.

---
release_summary: >-
  The first release. It sets up backups, point-in-time restore and failover for PostgreSQL, and proves them with measured and signed
  drills. ``docs/proof.md`` says what was tested on exactly this version, and what was not.
major_changes:
  - Any cluster - ``assess`` says what it would survive, ``verify`` restores its pgBackRest backup, and ``measure`` times any failover
    through a connection string.
  - Setup - ``init`` and ``site`` protect one host with a bucket, or many hosts in two regions. ``site`` also adopts a running cluster.
  - Backups - pgBackRest writes to up to four encrypted repositories. Timers restore the backups, and compare them with the cluster.
  - Restore - ``restore`` returns the cluster to a point in time, also on empty hosts. ``restore_table`` and ``restore_copy`` bring old data
    back while clients work.
  - Failover - ``failover`` fences the primary before it promotes a standby. ``switchover`` holds the clients at the gateways. ``rejoin``
    keeps the rows that only an old primary has. ``failback`` returns from another region.
  - Patroni - with a fence agent, ``resilience_fast_failover`` replaces a lost primary without waiting for its lock to expire.
    ``patroni_across_regions`` survives a lost region without a lost commit.
  - Drills - ``drill`` injects a fault in the lab or on your own hosts, and checks every acknowledged row. Its evidence is signed.
  - Operation - health agents, alerts with runbooks, ``status``, ``detect``, incident records, approvals, and a project for AWX.
  - Changes - ``configure`` tries a change on one host after the other, and the hosts undo a bad one. Playbooks rotate passwords,
    certificates and the key of the backups.
  - Continuity - ``continuity`` checks a plan against signed evidence. ``exercise`` and ``training`` let people practise.
known_issues:
  - Some double faults still give a wrong ``passed``. ``docs/explanation/soak.md`` lists them under "What is not repaired".
  - If a drill is killed between the fence and the promotion, clients cannot write until a person runs ``failover``.
  - In a blind test, ``assess`` did not name every planted weakness. A report without findings does not prove a recovery.
  - A switchover with Patroni makes clients wait longer than our target. ``docs/benchmarks.md`` has the figure.
  - An adopted Patroni has no fast failover and no start guard, and no playbook moves its primary to another region.
  - Ubuntu, the packages of postgresql.org and Google Cloud Storage are not tested.
  - No playbook upgrades PostgreSQL to its next major version.

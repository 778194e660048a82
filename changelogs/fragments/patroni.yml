---
major_changes:
  - >-
    patroni - new role for automatic failover. With ``resilience_ha_engine=patroni``, Patroni takes over the running members without a
    restart, and etcd stores the leader lock. ``status``, ``switchover``, ``failover``, ``rejoin``, ``restore`` and the drills then work
    through Patroni.
minor_changes:
  - >-
    gateway_hold - release clients after a second, not at the deadline, if the old primary still accepts writes and is not about to stop.
  - fast_failover - new role. With ``resilience_fast_failover``, an observer fences a primary whose host is gone, and Patroni promotes within seconds.
  - patroni - ``failover`` with a lost region, ``failback``, a switchover between regions, and a ``restore`` onto new hosts work with Patroni.
  - patroni - with ``patroni_across_regions``, each commit waits for another region, and ``status`` shows for how long.
  - patroni - rows that only one member has are saved before Patroni rewinds or rebuilds it.
  - restore, switchover - do not wait for the leader lock of a primary that they have stopped.
  - etcd_lost - new runbook and drill for an etcd without a majority.
  - make drill - a new lab has Patroni and the fast failover, unless the command names a scenario or an engine.
  - drill - the report and the table say beside the RTO if it assumes that a person acts at once.
bugfixes:
  - patroni - the start guard can log in to other members. It lacked the password file.
  - etcd - ``site`` refuses to begin an empty etcd beside a Patroni that runs, which then could not log in again.
  - drill - with Patroni, wait until etcd is healthy on a host that was cut off. Before, ``status`` could fail just after the drill.

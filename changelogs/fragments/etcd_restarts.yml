---
bugfixes:
  - etcd - systemd starts it again after a full disk. Before, two such faults, even days apart, ended its quorum and stopped the cluster.
  - failover - with Patroni, it no longer advises a restore if etcd has no quorum.

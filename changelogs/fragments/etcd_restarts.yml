---
bugfixes:
  - etcd - systemd starts it again after a full disk. Before, two such faults ended its quorum. Run the playbook site on existing clusters.
  - failover - with Patroni, it no longer advises a restore if etcd has no quorum.

---
bugfixes:
  - etcd - systemd starts it again after a full disk. Before, two such faults ended its quorum. Run the playbook site on existing clusters.
  - failover - with Patroni, it no longer advises a restore if etcd has no quorum.
  - status - it fails if etcd is not healthy on one of its hosts. Observers must reach its client port.
    Until the playbook site has run, the verdict is unknown.
  - switchover - it refuses if replay would stop on a standby, because a setting such as max_connections is higher on the new primary.
  - restore, rejoin, site - they no longer fail if Patroni or pg_receivewal creates a replication slot at the same moment.

---
minor_changes:
  - >-
    drill - with ``resilience_drill_mode=hand``, also follow the runbooks whose procedure consists of the collection's playbooks. The lab acts
    as the operator of the hosts: it switches hosts off, repairs them, and replaces them from machine backups.
  - runbooks - the commands by hand work with any name of the PostgreSQL cluster, and with host names that contain dots or capital letters.
bugfixes:
  - >-
    runbooks primary_crash, primary_host_lost, primary_unresponsive, region_lost - by hand, compare the timelines of standbys by their WAL
    files. Before, a standby could look older than it was for some minutes after a failover, and another one with less WAL was chosen.
  - >-
    runbooks primary_crash, primary_host_lost, primary_unresponsive, cross_region_restore - by hand, copy up to 1 GB of pg_receivewal's WAL.
    Before, the commands copied only four segments, and a member could not read the copy after a rotation of the repositories' key. Without
    the missing WAL, the standby was not promoted.
  - >-
    runbooks cross_region_restore, primary_unresponsive, region_lost, split_brain - by hand, prepare the old primary for a switchover before the
    standby. Before, the standby could give up first, and no member took over.
  - >-
    runbooks cross_region_restore, primary_unresponsive, region_lost, split_brain - by hand, cancel the standby's promotion if a switchover
    fails, and keep logical replication slots. Before, a restart of the primary within some minutes could lead to two primaries.
  - >-
    runbook ransomware - by hand, begin repository 2 again, and read old backups from old versions of its objects. Before, the commands
    needed ``pgbackrest repo-put``, which pgBackRest 2.60 no longer has.

---
bugfixes:
  - >-
    restore - keeps the old files of tablespaces, and checks their directories on each member before it stops one. A tablespace that is
    newer than the backup no longer keeps pages from after the target.
  - restore - a search for a restore point or a transaction that runs out of time is an error.
  - restore - after a replay without hot standby, clients only come back after the restart.
  - restore_table - restores large objects that an array refers to.
  - >-
    failover - the plan counts the WAL of stopped members, and names members whose WAL it could not read. Standbys follow at once after a
    crash inside a long WAL record.
  - failover - an observer that missed the last promotion accepts no fence by quorum.

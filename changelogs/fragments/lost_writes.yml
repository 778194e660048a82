---
bugfixes:
  - The start guard also asks pg_receivewal, so a primary that has lost its last writes stays down while its standbys are off.
  - Patroni does not start on a former leader whose disk is an old copy.
  - rejoin - a standby whose WAL differs from the archive on its primary's timeline keeps its data, also with Patroni.
  - failover, rejoin - with Patroni, the advice leads on after a killed restore, and if the only leader has lost its data.
  - The verdict of an operation no longer includes the checks of an earlier failover in the same run.

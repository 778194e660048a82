---
bugfixes:
  - >-
    rejoin - a lost commit counts as a change even if its transaction only locked a row or wrote a logical message after the fork.
  - >-
    rejoin, failover, restore - a failure of pg_waldump, or damage in the middle of WAL, is no longer taken for the end of that WAL.
  - >-
    restore, restore_table - WAL with prepared transactions is replayed even if the backup's ``max_prepared_transactions`` is too low.
  - >-
    rejoin, failover, restore - WAL that ends before the position in the member's control file counts as lost, not as empty. Its
    commits are then unknown, even if other hosts have all WAL up to that position.
  - >-
    restore, rejoin, failover - a timeout of pg_controldata, a damaged control file and a WAL file that is cut off no longer count as
    "no commits". After a timeout, the advice no longer moves the data away.
  - >-
    rejoin - a standby that has lost its timeline history is not restored without a reason if it has replayed WAL that the primary lacks.
  - >-
    runbook primary_crash - a primary that has come back before the decision is no longer fenced. The playbook failover does the fencing.
  - >-
    rejoin - WAL of the new timeline that a failed start has fetched no longer hides the member's own commits.
  - >-
    failover - the WAL of a member that is still starting is compared, too.
  - >-
    failover - old bytes in a standby's recycled segment are no longer taken for the end of its WAL.
  - >-
    rejoin - commits that a standby has received after the fork are set aside, even if it has not replayed them.
  - >-
    runbook primary_crash - by hand, a primary that refuses the login no longer counts as down.
  - >-
    rejoin - the rows of pg_receivewal are counted even if a standby had a part of them.
  - >-
    rejoin - a second run no longer takes a standby whose rows were read for a primary whose commits no standby has confirmed.

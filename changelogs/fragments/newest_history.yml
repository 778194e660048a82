---
bugfixes:
  - A primary that a failover has replaced no longer starts while a member or a repository has the newer timeline.
  - >-
    rejoin - refuse to rewind or restore a member with commits on a history that the primary lacks, unless ``resilience_accept_loss`` gives
    a reason. Print the rows that are set aside. The verdict is not ``passed`` for a loss that no person has accepted.
  - >-
    rejoin - end with the reason from PostgreSQL's log if a standby cannot stream. Restore only if its data are the cause, one member at a
    time, from a backup of the primary's own history, and also while one repository does not answer.
  - failover - refuse a candidate on an older timeline than another member or the archive has.
  - status, detect - name a primary that was replaced. The runbook ``split_brain`` makes the newest history primary again.
  - A promotion no longer reuses a timeline number, and no longer takes a minute, while one repository hangs.

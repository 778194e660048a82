---
bugfixes:
  - Backups and checks on the repository host skip a member that is off or frozen. pgBackRest waited up to half an hour for it.
  - postgresql - at a boot, a primary waits for all members or all repositories. A region that returns alone cannot know of a failover.
  - restore - asks for the timeline if a repository has a later one than the restore would follow.
  - rejoin - the run after a killed one judges the rows that the killed run has set aside.
  - health - the check ``store`` notices an object store that hangs, so ``detect`` names its runbook.
  - restore - names the logical slots that are lost, and does not pass while a transaction is prepared again.
  - failover - no longer waits for ``recovery_min_apply_delay``.

---
bugfixes:
  - failover, switchover, restore, rejoin - a member that accepts connections but hangs no longer keeps the standbys from the new primary.
  - The evidence no longer says that WAL reaches every repository while one of them is left out.
  - switchover - a run that finishes an earlier switchover no longer waits for a member that is lost.

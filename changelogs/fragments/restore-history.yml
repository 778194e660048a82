---
bugfixes:
  - >-
    restore, restore_table, restore_copy - a time means the timeline that was current then, also if a restore has abandoned it since. An
    LSN, a transaction or a restore point that exists on several timelines needs ``resilience_restore_timeline``.
  - restore, restore_table, restore_copy - one repository with the target is enough.
  - restore - replays WAL of a time at which ``max_connections`` or a similar setting was higher. A paused replay ends the run at once.
  - restore - finds a restore point or a transaction in the WAL before it stops the members, and chooses a backup from before it.
  - restore - the verdict compares the end of the recovery with the target, and names unlogged tables.
  - restore - sets up an empty observer, gateway and repository host.
  - site - creates no cluster if the object store has backups of the stanza, or does not answer.
  - verify - no longer misses the backups of the earlier key after ``rotate_repository_key``.
  - recovery_window_info - the window of an old timeline ends with its last commit, also if its WAL was archived later.

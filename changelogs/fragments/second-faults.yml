---
bugfixes:
  - Backups and checks on the repository host skip a frozen member. pgBackRest waited half an hour for it.
  - postgresql - at a boot, a primary waits for all members or all repositories. A region that returns alone cannot know of a failover.
  - restore - asks for the timeline if a repository has a later one than the restore would follow.
  - rejoin - the run after a killed one judges the rows that the killed run has set aside.

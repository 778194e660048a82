---
bugfixes:
  - >-
    rejoin - copy WAL that a lost primary archived in only one repository to the other one. Before, the other repository had a gap, and
    its older backups could not be restored to the present.
  - >-
    failover - archive the last segments of the old primary. If a repository still has a gap, or no backup that leads to the new timeline,
    the failover and its drill do not pass.

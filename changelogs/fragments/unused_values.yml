---
bugfixes:
  - verify - do not fail a backup of a primary's files because a standby shows values of a sequence that were only logged in advance.
  - failover - do not pass with a gap in the archive if a backup has followed the gap, for example that of a killed run.
  - rejoin - name each member that still cannot reach a repository, in the output and in the evidence.

---
bugfixes:
  - postgresql - do not start a primary from an old copy of its disk, if a standby or a repository has more WAL of its timeline.
  - rejoin - do not restore a standby that has other WAL than its primary on the same timeline.
  - status, rejoin - do not pass while a standby has more WAL than its primary, although it reports that it streams.
  - rejoin - with Patroni, end the shutdown of a former leader if it hangs.
  - detect - advise a command that can run if several members are down, or if the runbook is for another engine.
  - failover - print the command that starts stopped members, or that continues a killed restore.
  - restore, failover, rejoin - do not wait for a long report on a standby.
  - configure - do not end with an undefined variable if a host is lost during the checks.
  - recovery_window_info - let the checks of ``promotion`` count for the verdict.
breaking_changes:
  - detection_info - ``next_playbook`` replaces ``needs_site``.

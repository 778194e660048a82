---
bugfixes:
  - replay_paused - restarts standbys that paused replay because the primary restarted first with a higher setting. The runbook escalated.
  - runbook - prints the command of a runbook's own procedure if that has failed.
  - site, configure - restart no standby whose files have a lower value than the primary needs, because it would not start again.

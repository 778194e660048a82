---
bugfixes:
  - replay_paused - restarts standbys that paused replay because the primary restarted first with a higher setting. The runbook escalated.
  - runbook - prints the command of a runbook's own procedure if that has failed.
  - site, configure - the plan of restarts also compares a standby's unchanged settings with the primary's.

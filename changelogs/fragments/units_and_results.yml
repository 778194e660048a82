---
minor_changes:
  - site - the roles start and restart their systemd units with one command, so a new host is set up sooner.
  - Each playbook ends with its result, and with ``--check`` with its plan. The artifact ``resilience_result`` no longer exists.
bugfixes:
  - site - a service gets its new settings also if an earlier run has ended between the file and the restart.
  - site - refuse a timer whose service is masked, and name drop-ins and failed checks of backups in the result.
  - A pager of ``systemctl`` or ``psql`` no longer stops a task that prints many lines.

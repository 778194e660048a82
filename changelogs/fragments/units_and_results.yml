---
minor_changes:
  - site - the roles start and restart their systemd units with one command, so a new host is set up sooner.
  - Each playbook ends with its result, and with ``--check`` with its plan. The artifact ``resilience_result`` no longer exists.
bugfixes:
  - A pager of ``systemctl`` or ``psql`` no longer stops a task that prints many lines.

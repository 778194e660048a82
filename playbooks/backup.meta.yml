---
short_description: &purpose Take one backup now, in addition to those of the timers.
description: |
  It is verified and recorded in the catalogue like them.

  The repository host takes the backup by itself, and continues if this playbook is cancelled. No backup is removed, so no confirmation is
  needed. --check shows the backup that would be taken. The playbook fails unless the backup's verdict is passed.
argument_specs:
  backup:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.backup -e resilience_cluster=orders
      … -e resilience_backup_type=full -e resilience_backup_repo=2        (default: incr, repository 1)
    includes: [known_cluster]
    options:
      resilience_backup_type:
        description: Kind of backup.
        type: str
        choices: [full, diff, incr]
        default: incr
        context: {question: Kind of backup}
      resilience_backup_repo:
        description: Number of the repository.
        type: int
        default: 1
        context: {question: Number of the repository}
    return:
      resilience_backup: The backup's line in the catalogue.

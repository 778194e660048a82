---
bugfixes:
  - drills - inject a fault only when no other problem could be mistaken for it, such as an old result of a health agent.
  - >-
    runbook configuration_broken - the commands for a person ignore settings of a restore that end with the next restart. Before, the page
    ended with the verdict failed.
  - >-
    runbook split_brain - a member that needs no standby for its commits may have acknowledged writes of clients, even with ``sync`` if it
    is alone in its region. Before, it was fenced if others followed the other primary. Now the run asks, and ``resilience_lost_primary``
    names the member to fence.
  - >-
    runbook split_brain - if the primary has to move, refuse if clients use other gateways, unless ``resilience_accept_unheld`` accepts
    it. Clients whose commits are blocked cannot be held, and are listed.
  - >-
    runbook application_locked_out - ask a person whether an application is locked out on purpose, before ``pg_hba.conf`` is restored.
  - >-
    runbook store_unreachable - find the unreadable repository by pgBackRest's status of each one. Before, the runbook always blamed the
    object store.
  - >-
    runbook pool_exhausted, alert ``PoolWaits`` - a pool belongs to a database and a role. Before, the commands for a person cancelled
    statements of every role, and the alert named only the database.
  - runbook backup_corrupt - find verifications by the stanza's name if it differs from the cluster's name.
  - runbooks agent_down, gateway_down - an unreachable host no longer prevents the repair of the others.
  - status - with several observers, use one that could check the cluster. Before, only the first one counted.
  - >-
    detection, cluster_info - check SSH at the port that observers use (``observer_ssh_port``, also for a single member, and 22).
    ``ansible_port`` can belong to another address, behind NAT.
  - >-
    drill - with ``resilience_drill_mode=hand``, pass variable files, passwords and vault secrets of the drill on to the runbook's steps.
  - runbook archiving_fails - a foreign ``archive_command`` leads to the step that restores pgBackRest's command, not to the repositories.
  - verify - the verdict is ``unknown``, not ``failed``, if the object store refuses the access key during the restore.
minor_changes:
  - pgbackrest_info - report for each repository whether it can be read (``checks``, ``verdict``).
  - runbook - within another operation, continue that operation's evidence.

---
bugfixes:
  - verify - a good backup no longer fails because a table gained or lost a column, or was replaced, while the manifest was taken.
  - >-
    "Nothing was changed." stands at the end of a failed run, and only if no task changed anything on any host. Errors of single tasks no
    longer say it.
  - switchover - the old primary starts as a standby without the playbook. Commits that wait for it go on even if the run is killed.
  - site - names all missing or misplaced hosts of the inventory together, before its first change.
  - >-
    backup, rotate_repository_key, site - a backup comes from the primary if its standby does not replay in time, for example behind a
    report.
  - >-
    status - an unfinished key rotation fails the verdict. The next command ends it, copies a missing timeline history, or takes the full
    backup that a repository lacks.
  - >-
    failover, rejoin - the printed command that starts PostgreSQL no longer waits for ever for a start that hangs.
  - >-
    rejoin, restore - a member is built even if the inventory has passwords whose rotation has not ended. So is a known host if the
    inventory has a new encryption key. configure prints the password rotation instead of failing its trial.
  - >-
    restore - the observer can log in to the restored member even if the restore then stops at a repository.
  - >-
    rotate_repository_key - pg_receivewal keeps streaming if the inventory has new passwords, too. The rotation fails if it has stopped.
  - >-
    restore_commit - the old data of a restore that has not ended are no longer removed.
  - >-
    failover, restore - the last commits of a primary that waited for no standby are lost only with resilience_accept_loss, unless the
    protection is async. A failover passed without a word if the primary was alone in its region. status warns about such a primary.
  - >-
    configure - a change that needs no switchover, or a change with Patroni, no longer ends with an error.
    Nor does the runbook split_brain in check mode, at its rejoin.
  - >-
    runbook - a run that ends because its failover refused prints the command of that playbook. It printed no command.
  - >-
    postgresql - after a failover whose new primary has reached no other host, the old primary waits for it at a boot. It started after 30 s.
    This needs pg_receivewal, whose host the failover must reach.
  - >-
    postgresql, patroni - the start guard remembers a newer timeline, or more WAL. A replaced primary or an old disk could start once the
    other hosts no longer answered.
  - >-
    rejoin - a standby without a commit of a newer timeline no longer proves that timeline empty while another member does not answer.
  - >-
    detect, rejoin - if a replaced primary runs alone and no standby confirms its commits, the printed commands lead back to the newest
    history. While a standby had that history, rejoin took the primary for one that acknowledges commits, and printed no command.
  - >-
    restore, status, verify, rejoin - after a restore to a point before the last promotion, backups of the abandoned history no longer
    count, and gaps in the new timeline are found. PostgreSQL's history file then names a parent that the recovery never reached.
  - >-
    restore, restore_table - a time after a failover no longer leads to the replaced primary's history, if a restore has abandoned both. The
    run asks for the timeline.
security_fixes:
  - >-
    The answer of a host can no longer set variables through facts or through AWX's artifacts, choose an argument of the escrow command,
    or make the control node a member. A next command that would contain a template is not shown.
  - >-
    approval - requests show free text of the roles' variables as an id. For ``configure`` and ``rotate_passwords``, they bind all
    variables of all roles.
  - awx - only job templates for emergencies ask for ``resilience_break_glass``.
  - responder - one address can no longer delay answers with silent connections. Its evidence also hides pgBackRest's keys and curl's logins.

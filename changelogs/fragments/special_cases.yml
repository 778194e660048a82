---
minor_changes:
  - >-
    status, monitoring - the hazard ``commits_unprotected`` and the alert ``CommitsUnprotected`` report that ``ALTER SYSTEM`` switched off
    ``synchronous_standby_names``, ``synchronous_commit`` or ``fsync``.
  - switchover, failover - the plan and the evidence say which logical slots the new primary lacks.
  - replication - ``primary_conninfo`` names a database, which ``sync_replication_slots`` of PostgreSQL 17 needs.
  - pgbackrest - if two hosts have different versions of pgBackRest, errors name both versions.
bugfixes:
  - postgresql - join a list in ``postgresql_settings`` with commas.
  - restore, rejoin - keep ``pg_wal`` on its own disk if it is a symbolic link.
  - verification - thousands of tables or sequences no longer fill the lock table of a member.
  - verification - a missing locale on the repository host is ``unknown`` at once. Before, the verification waited for hours, or failed.
  - verification - list invalid databases, and tables with a row of more than 1 GB as text, under ``not_tested``.
  - rejoin - a database that an interrupted ``DROP DATABASE`` left no longer prevents saving the rows of other databases.
  - verify, restore_table - a copy stops at a tablespace that is newer than its backup. Before, it could overwrite the files of a member.

---
bugfixes:
  - >-
    rejoin - a lost commit counts as a change even if its transaction only locked a row or wrote a logical message after the fork.
  - >-
    rejoin, failover, restore - a failure of pg_waldump, or damage in the middle of WAL, is no longer taken for the end of that WAL.
  - >-
    restore, restore_table - WAL with prepared transactions is replayed even if the backup's ``max_prepared_transactions`` is too low.

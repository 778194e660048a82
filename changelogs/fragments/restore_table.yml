---
major_changes:
  - >-
    restored_table, playbook restore_table - new. They restore tables of a database to an earlier time, beside the current tables. The
    output compares them, and has the SQL that merges or swaps them.
bugfixes:
  - >-
    restored_table - the SQL that merges rows advances restarted sequences, works with deferrable keys, fires no triggers for rows that
    still exist, and fails if policies hide rows from the owner.
  - >-
    restored_table - the output names columns, constraints and indexes that changed after the restore time. A table that a subscription
    writes to is not swapped.

---
bugfixes:
  - >-
    restore_table - restores the rows of child tables and of hypertables, and compares all rows with the temporary copy. It prints the SQL
    of dropped views and of the indexes, keys and triggers of partitions. The verdict is ``passed`` only if nothing unannounced is missing.
  - >-
    restore_table - finds renamed tables, names changed types and functions, prints parents first, and reports the other tables if one
    fails. It can log in to adopted clusters after the next ``site``.
  - >-
    restore_table, verify - generated columns and indexes are computed with the time zone and the search path of the table's owner.
security_fixes:
  - >-
    restore_table - the printed SQL fails for a superuser who does not own the table, and restored rows cannot become commands of psql.

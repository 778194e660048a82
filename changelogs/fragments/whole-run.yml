---
bugfixes:
  - >-
    "Nothing was changed." is the last line of a failed run, and only if no task changed anything on any host. Errors of single tasks no
    longer say it.
  - site - names all missing or misplaced hosts of the inventory together, before its first change.

---
bugfixes:
  - >-
    restore - the verdict is ``failed`` if the recovery has replayed a ``DROP DATABASE``. A restore point whose name repeats after its
    backup is refused, and so is the newest state of a primary that another member has replaced.
  - restore_table - names sequences that no table owns, if they were dropped or restarted, and prints their SQL.
security_fixes:
  - A host can no longer set ``ansible_remote_tmp`` or another option of a connection through facts.

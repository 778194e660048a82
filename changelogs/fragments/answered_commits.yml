---
bugfixes:
  - >-
    rejoin - with the engine manual, the verdict is ``unknown`` if the old primary's WAL shows that a commit which is set aside has stopped
    waiting for a standby.
  - rejoin - a commit whose rows were written before the timelines forked, and a deletion that only pg_receivewal has, count as changes.

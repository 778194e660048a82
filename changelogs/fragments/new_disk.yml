---
bugfixes:
  - rejoin, restore - accept a new disk that lacks the folders above the data directory.
  - drill - by hand, ``standby_lost`` passes again, and every drill checks that the recovery came while its fault lasted.
  - controls - refuse to start if no commit waits for a standby, because one control needs that wait.
  - drill_summary - do not end with "Nothing was changed." after a drill that has failed.
  - site - waits for pgBackRest's lock also if the primary's archiving holds it. A new repository host could fail to create the stanza.

---
bugfixes:
  - repository_audit - do not report a ``.partial`` segment that pgBackRest wrote twice as a sign of ransomware. No recovery reads it.

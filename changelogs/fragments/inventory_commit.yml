---
minor_changes:
  - >-
    configure - the evidence names the Git commit of the inventory. ``resilience_configure_require_commit`` refuses changes that are not
    committed.

---
minor_changes:
  - >-
    continuity - new playbook and module that check a continuity plan against the inventory and signed evidence, and write it as one page.
  - >-
    exercise - new playbook and module for tabletop exercises, communication drills (module ``contact_trial``) and the quarterly review.
  - >-
    incident - show the deadlines of NIS2, DORA and GDPR after ``resilience_incident_decided``, and the plan's messages to executives and media.
  - pgbackrest_info - return ``added_size``, the bytes that a backup added to its repository.

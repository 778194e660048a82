---
bugfixes:
  - monitoring - send ``IncidentNeedsHelp`` to step 2 at once. Before, it first paged the person who needed help.
  - incident - when an incident is closed, mark it as a drill if the fault of a drill caused its alerts.
  - incident - show ``rotate_passwords`` as a change in the timeline, and correct the wording of the review and the all-clear.
  - incident - the rulebook for Event-Driven Ansible also opens incidents for grouped alerts and for a second cause.

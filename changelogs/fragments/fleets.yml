---
major_changes:
  - >-
    fleet, playbooks fleet_status and fleet_verify - new. They check many clusters in one job, and write one page that is sorted by what
    needs attention first. AWX gets a job template for each.
minor_changes:
  - status_info - new. The playbooks status and fleet_status now read each host with one call instead of three.
  - playbooks status and fleet_status - read observers and repository hosts at the same time.
bugfixes:
  - evidence_copies - refuses evidence of another cluster that a host sends.
  - playbook status - an unreachable repository host no longer causes a second error about an undefined variable.

---
short_description: &purpose "Create a lab on this machine: six hosts in containers, and an inventory for them."
description: |
  Run it again to replace what is missing: a lost host with its disks, or the rest of a run that was killed.
argument_specs:
  lab_up:
    short_description: *purpose
    examples: |
      ansible-playbook fraiseql.resilience.lab_up
      ansible-playbook -i .lab/inventory.yml fraiseql.resilience.site
    options: {}

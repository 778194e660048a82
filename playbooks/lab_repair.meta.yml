---
short_description: &purpose >-
  Repair the lab after a drill that failed or was killed: end every fault, switch every host on, and see what is still wrong.
description: |
  This playbook does not move the primary or restore data. <lab_directory>/condition.json says whether the cluster is healthy, which
  member is the primary, and what is wrong.
argument_specs:
  lab_repair:
    short_description: *purpose
    examples: |
      ansible-playbook -i .lab/inventory.yml fraiseql.resilience.lab_repair -e resilience_cluster=lab
    includes: [known_cluster]
    options: {}

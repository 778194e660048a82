---
short_description: &purpose Remove the old data that the playbook restore kept.
description: |
  Run this when you are sure that the restored data are right.
argument_specs:
  restore_commit:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.restore_commit -e resilience_cluster=orders -e resilience_confirm=orders
    includes: [begin]
    options: {}

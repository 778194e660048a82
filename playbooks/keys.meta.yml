---
short_description: &purpose Show which encryption key each backup needs, and check that this key is in escrow.
description: |
  Nothing is changed, and no passphrase is shown.
argument_specs:
  keys:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.keys -e resilience_cluster=orders
    includes: [known_cluster]
    options: {}

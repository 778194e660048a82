---
short_description: &purpose >-
  Undo the adoption of a cluster: restore its earlier configuration, and stop the collection's services on members and repository host.
description: |
  Data and backups stay, and no member restarts. First move the clients away from the gateways, which then find no primary.
argument_specs:
  adoption_undo:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.adoption_undo -e resilience_cluster=orders -e resilience_confirm=orders
    includes: [begin]
    options: {}

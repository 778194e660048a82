---
short_description: &purpose >-
  Failback: after a lost region has returned, make its members follow again, and switch the primary back to it without a failed
  transaction.
description: |
  The target is resilience_home_region.
argument_specs:
  failback:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.failback -e resilience_cluster=orders --check           # the plan
      ansible-playbook -i inventory.yml fraiseql.resilience.failback -e resilience_cluster=orders -e resilience_confirm=orders
    includes: [begin, rejoin, switchover]
    options:
      resilience_home_region:
        description: The region that gets the primary. By default that of the repository host, or else of the first member.
        type: str
        context: {setting: true}

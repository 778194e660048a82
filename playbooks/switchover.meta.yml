---
short_description: &purpose "Planned switchover: clients wait at the gateway for a moment, and none of their transactions fails."
description: |
  Ansible takes no part in the outage. It first arms the candidate and the primary, then one task holds the clients, and the hosts do the
  rest themselves. Each host disarms itself after a deadline, so a run can be killed at any time.
argument_specs:
  switchover:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.switchover -e resilience_cluster=orders --check         # the plan
      ansible-playbook -i inventory.yml fraiseql.resilience.switchover -e resilience_cluster=orders -e resilience_confirm=orders
    includes: [begin]
    options:
      resilience_candidate:
        description: The member to promote. By default the best standby.
        type: str
        context: {question: Member to promote}
      resilience_candidate_region:
        description: The region in which the new primary must be.
        type: str
      resilience_accept_lacking:
        description: The reason why the new primary may lack a library or a locale.
        type: str
      resilience_switchover_pause_seconds:
        description: Seconds that clients wait for open transactions to end. After that, the switchover refuses.
        type: float
        default: 2
        context: {setting: true, bound: false}

---
short_description: &purpose "Replace a lost primary: fence it, promote the standby with the newest WAL, and protect the cluster again."
description: |
  If a whole region is lost, name it with resilience_lost_region. With resilience_accept_loss, give the reason why rows that only this
  region had may be lost. No standby is promoted before the old primary is fenced, unless two people approved resilience_accept_unfenced.
  No standby is promoted while confirmed WAL is missing.
argument_specs:
  failover:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.failover -e resilience_cluster=orders --check           # the plan
      ansible-playbook -i inventory.yml fraiseql.resilience.failover -e resilience_cluster=orders -e resilience_confirm=orders
    includes: [begin]
    options:
      resilience_candidate:
        description: The member to promote. By default the standby with the newest WAL.
        type: str
        context: {question: Member to promote}
      resilience_lost_primary:
        description: The member that was primary. Needed if several members do not answer.
        type: str
        context: {question: Lost primary}
      resilience_lost_region:
        description: The region whose hosts are all lost. Needs `resilience_accept_loss`.
        type: str
        context: {question: Lost region}
      resilience_accept_loss:
        description: The reason why rows may be lost that the new primary does not have. The evidence shows this reason.
        type: str
        context: {question: "Why may data be lost?"}
      resilience_accept_unfenced:
        description: >-
          The reason to promote without proof of the fence. The old primary may still accept writes. Two people must approve this.
        type: str
        context: {question: "Why promote without proof of the fence?"}
      resilience_patroni_patience_seconds:
        description: Seconds to wait until Patroni has promoted a member.
        type: float
        default: 120
        context: {setting: true, bound: false}
    return:
      resilience_plan: With `--check` in AWX, the plan that approvers see.

---
short_description: &purpose "Rejoin: make every member a streaming standby of the primary again."
description: |
  A new or empty host is set up and restored from the repository. A member that was stopped cleanly follows without more work. A member
  whose history diverged is rewound, or restored if a rewind is not possible. WAL that only this member has is kept. A host that an
  earlier run did not finish is finished, even if it streams. If the primary lacks commits of a newer history, the playbook refuses,
  unless resilience_accept_loss gives the reason to lose them.
argument_specs:
  rejoin:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.rejoin -e resilience_cluster=orders --check             # the plan
      ansible-playbook -i inventory.yml fraiseql.resilience.rejoin -e resilience_cluster=orders -e resilience_confirm=orders
    includes: [begin]
    options:
      resilience_accept_loss:
        description: The reason to give up commits of a newer history that the primary lacks. The evidence shows this reason.
        type: str
        context: {question: "Why may data be lost?"}
      resilience_rejoin_keep:
        description: >-
          Whether to keep the WAL and the rows that only a returning member has. They are the only proof of lost rows. Only for the engine
          `manual`.
        type: bool
        default: true
      resilience_rejoin_patience_seconds:
        description: Seconds that members and the repository host may take to return by themselves.
        type: float
        default: 20
        context: {setting: true, bound: false}

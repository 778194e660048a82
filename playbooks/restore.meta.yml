---
short_description: &purpose Restore the whole cluster to a point in time, or to the newest state in the repositories.
description: |
  One repository with the target is enough. Empty hosts are set up: members, repository host, gateways and the observer.

  The old data stay beside the new ones until the playbook restore_commit removes them.
argument_specs:
  restore:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.restore -e resilience_cluster=orders -e resilience_restore_type=time \
        -e '{"resilience_restore_target": "2026-11-23 09:41:00+00"}' --check                       # the plan
      … -e resilience_confirm=orders                                                             # the restore
    includes: [begin]
    options:
      resilience_restore_type:
        description: Kind of target. `default` is the newest state.
        type: str
        choices: [default, immediate, lsn, name, time, xid]
        default: default
        context: {question: Kind of target}
      resilience_restore_target:
        description: The time, LSN, transaction or restore point, such as 2026-11-23 09:41:00+00.
        type: str
        context: {question: Target}
      resilience_restore_exclusive:
        description: Whether recovery stops just before the target. Use it to undo a mistake.
        type: bool
        default: false
      resilience_restore_timeline:
        description: Number of the timeline to follow. Needed only if the target means different data on several timelines.
        type: int
      resilience_restore_repo:
        description: Number of the repository to read. By default the playbook chooses.
        type: int
      resilience_restore_set:
        description: Label of the backup. By default the playbook chooses.
        type: str
      resilience_restore_member:
        description: The member that is restored first, and becomes primary. By default the playbook chooses.
        type: str
      resilience_restore_keep:
        description: Whether to keep the old data until `restore_commit`. Without them, there is no way back.
        type: bool
        default: true
      resilience_restore_reuse:
        description: Whether to copy unchanged files from the old data instead of the repository.
        type: bool
        default: true
      resilience_lost_region:
        description: >-
          The region that is lost with the repository host. The members of the other regions are restored from the object store. Needs
          `resilience_accept_loss`.
        type: str
        context: {question: Lost region}
      resilience_accept_loss:
        description: The reason why rows may be lost that no repository has. The evidence shows this reason.
        type: str
        context: {question: "Why may data be lost?"}
      resilience_accept_unfenced:
        description: The reason to restore without proof that the members of the lost region are fenced. Two people must approve this.
        type: str

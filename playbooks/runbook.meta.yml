---
short_description: &purpose List the runbooks, show one of them, show what it would do now, or run it.
description: |
  A run stops at each question to a person. It prints one command for each answer, and that command continues the run. After a run that
  was killed, use the same command. See docs/how-to/running-runbooks.md
argument_specs:
  runbook:
    short_description: *purpose
    examples: |
      ansible-playbook fraiseql.resilience.runbook                                                  # the list
      ansible-playbook fraiseql.resilience.runbook -e resilience_runbook=replay_paused              # what it says
      … -e resilience_runbook_mode=checked -e resilience_runbook=replay_paused -e resilience_cluster=orders    # nothing is changed
      … -e resilience_runbook_mode=run -e resilience_runbook=replay_paused -e resilience_cluster=orders -e resilience_confirm=orders
    includes: [begin, backup, failback, failover, repository_audit, repository_restore, restore, restore_table, retire_repository_key,
               rotate_certificates, site, status, verify]
    options:
      resilience_cluster:
        description: The name of the cluster. Needed to check or run a runbook.
        type: str
        context: {bound: false, question: Cluster}
      resilience_accept_loss:
        description: The reason why rows may be lost. The evidence shows this reason.
        type: str
        context: {question: "Why may data be lost?"}
      resilience_candidate:
        description: The member to promote. By default the playbook chooses.
        type: str
      resilience_runbook:
        description: Name of the runbook, or its beginning.
        type: str
        context: {bound: false}
      resilience_runbook_mode:
        description: What to do. With the name of a runbook, the default is `shown`.
        type: str
        choices: [listed, shown, checked, run]
        default: listed
        context: {bound: false}
      resilience_runbook_parameters:
        description: Values of the runbook's parameters, by name.
        type: dict
        context: {bound: false}
      resilience_runbook_answers:
        description: Answers by step, such as `on_purpose=resume`.
        type: dict
        context: {bound: false}
      resilience_runbook_anew:
        description: Whether to begin with the first step, although an earlier run can be continued.
        type: bool
        default: false
        context: {bound: false}
      resilience_runbook_by_hand:
        description: Whether each step runs its commands for a shell instead of its playbook. This tests the commands.
        type: bool
        default: false
        context: {bound: false}
      resilience_runbook_overdue:
        description: What to do if the review of the runbook is overdue.
        type: str
        choices: [warn, refuse]
        default: warn
        context: {setting: true, bound: false}
      resilience_verify_within:
        description: Seconds that a runbook's check may take to pass. By default 30 or 60, depending on the runbook.
        type: float
        context: {bound: false}
      resilience_slot:
        description: "For `slot_unused`: the only slot to drop."
        type: str
      resilience_blocker_idle_seconds:
        description: "For `lock_queue`: seconds after which a blocking session that is idle in a transaction is ended."
        type: int
        default: 5
        context: {setting: true}
      resilience_blocker_transaction_seconds:
        description: "For `lock_queue`: age in seconds of a transaction at which any other blocking session is ended."
        type: int
        default: 3600
        context: {setting: true}
      resilience_lock_wait_seconds:
        description: "For `lock_queue`: seconds that a session may wait for a lock in a healthy cluster."
        type: int
        default: 5
        context: {setting: true, bound: false}
      resilience_crowded_percent:
        description: "For `connections_exhausted`: percent of the connection slots in use at which a role is limited."
        type: float
        default: 80
        context: {setting: true}
      resilience_connection_limit:
        description: "For `connections_exhausted`: the new limit of this role. By default half of the slots."
        type: int
        context: {setting: true}
      resilience_statement_seconds:
        description: "For `pool_exhausted`: seconds after which a statement is cancelled, and an idle transaction is ended."
        type: int
        default: 3
        context: {setting: true}
      resilience_shared_memory_percent:
        description: "For `shared_memory_full`: percent of free shared memory at which files are moved."
        type: float
        default: 15
        context: {setting: true}
      resilience_dependency_wait_seconds:
        description: "For `dependency_lost`: seconds to wait for the service."
        type: float
        default: 1800
        context: {setting: true, bound: false}
      resilience_store_wait_seconds:
        description: "For `store_unreachable`: seconds to wait for the object store."
        type: int
        default: 3600
        context: {setting: true, bound: false}
    return:
      resilience_runbook_result: The verdict, and where the run ended.

---
short_description: &purpose >-
  Run a drill: clients write, a fault is injected, the playbooks for an emergency recover the cluster, and the result is judged.
description: |
  Each run has one scenario.
argument_specs:
  drill:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.drill -e resilience_cluster=lab -e resilience_confirm=lab \
        -e resilience_scenario=planned_switchover
    includes: [begin, runbook, incident]
    binds: ["resilience_restore_*", "resilience_table*"]
    options:
      resilience_scenario:
        description: The fault to inject. A scenario that may lose data needs two approvals.
        type: str
        required: true
        context: {question: Scenario}
      resilience_drill_mode:
        description: Whether the recovery runs the playbooks, or the runbook's commands for a shell.
        type: str
        choices: [ansible, hand]
      resilience_drill_steady_seconds:
        description: Seconds that clients write before the fault.
        type: int
        default: 3
        context: {setting: true}
      resilience_drill_recognise:
        description: Whether `detect` must name the runbook before the recovery.
        type: bool
        default: false
      resilience_drill_primary_fault:
        description: "For `primary_unresponsive`: why the primary does not answer."
        type: str
        choices: [isolated, frozen, stopped, storage_frozen, storage_full]
        default: isolated
      resilience_drill_behind_seconds:
        description: "For `primary_unresponsive` with the protection `async`: seconds for which no other host receives the primary's WAL."
        type: int
        default: 0
      resilience_drill_region_fault:
        description: "For `region_lost`: what happens to the hosts of the region."
        type: str
        choices: [cut, killed, removed]
        default: cut
      resilience_drill_region_behind_seconds:
        description: "For `region_lost`: seconds that the other region lags."
        type: int
        default: 0
      resilience_drill_region_behind_segments:
        description: "For `region_lost`: WAL segments that the other region lags."
        type: int
        default: 0
      resilience_drill_lost:
        description: "For `members_lost`: which hosts are lost."
        type: str
        choices: [members, everything]
        default: members

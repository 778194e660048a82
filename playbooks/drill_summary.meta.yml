---
short_description: &purpose Summarise several drills in one table and one report.
description: |
  Fails unless all of them have passed.

  Run each drill with the same resilience_evidence_series. A drill that was killed counts as failed. Nothing is changed in the cluster.
  The repository host gets a copy of the report.
argument_specs:
  drill_summary:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.drill_summary -e resilience_cluster=lab -e resilience_evidence_series=<word>
    includes: [known_cluster]
    options:
      resilience_evidence_series:
        description: The name that the drills were run with.
        type: str
        required: true
        context: {setting: true}
      resilience_scenarios:
        description: Scenarios that the series must contain.
        type: list
        elements: str
      resilience_repeat:
        description: Drills that the series must contain of each of these scenarios.
        type: int
        default: 1

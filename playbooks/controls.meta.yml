---
short_description: &purpose "Negative controls: prove that each check can fail."
description: |
  A check passes first, then a fault is injected, and the check must fail and name the damaged part (a WAL segment or a host). Only for
  the lab.

  If this run is killed, its faults end by themselves within five minutes.
argument_specs:
  controls:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.controls -e resilience_cluster=lab -e resilience_confirm=lab
      … -e '{"resilience_controls": ["wal_gap", "wrong_key"]}'
    includes: [begin]
    options:
      resilience_controls:
        description: The faults to inject. By default all.
        type: list
        elements: str

---
minor_changes:
  - >-
    training - new module and playbook that injects a fault in the lab which the trainee does not know. The record has the trainee, the
    scenario, the times, and the steps that were done and missed (``make drill MODE=training``).

---
short_description: &purpose "Train a person in the lab: inject a random fault that the trainee does not know, and measure the time until the repair."
description: ""
argument_specs:
  training:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.training -e resilience_cluster=lab -e resilience_confirm=lab -e resilience_trainee=anna
      … -e resilience_cluster=lab -e resilience_confirm=lab -e resilience_training_mode=ended      # or given_up
      … --check                                                                                     # what could be drawn
    includes: [begin]
    options:
      resilience_trainee:
        description: Name of the trainee. Needed to start.
        type: str
        context: {bound: false}
      resilience_training_mode:
        description: Whether the training starts, or how it ends.
        type: str
        choices: [started, ended, given_up]
        default: started
        context: {bound: false}
      resilience_scenario:
        description: The fault, if the trainer chooses it.
        type: str
      resilience_training_seed:
        description: Text that decides the random choice, to repeat it.
        type: str
        context: {bound: false}
      resilience_training_seconds:
        description: Seconds after which the fault ends by itself.
        type: int
        default: 3600
        context: {setting: true, bound: false}
      resilience_training_record:
        description: File that gets a line for each training. By default `training.jsonl` in the evidence directory.
        type: path
        context: {setting: true, bound: false}
    return:
      resilience_training: The training's line of the record.

---
short_description: &purpose Exercise the continuity plan.
description: |
  No exercise changes the database.
argument_specs:
  exercise:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.exercise -e resilience_cluster=orders     # the review: what is due
      … -e resilience_exercise_mode=tabletop -e resilience_runbook=region_lost            # pages for players and facilitator, and a record
      … -e resilience_exercise_mode=communication                                         # a real message to each contact
    includes: [known_cluster]
    options:
      resilience_continuity_file:
        description: The plan. By default `continuity.yml` beside the inventory.
        type: path
        context: {setting: true}
      resilience_exercise_mode:
        description: "What to do: show what is due, prepare or record a tabletop exercise, or send a message to each contact."
        type: str
        choices: [review, tabletop, communication]
        default: review
      resilience_runbook:
        description: The runbook of a tabletop exercise.
        type: str
      resilience_exercise_record:
        description: The result of a tabletop exercise. The empty record explains its fields.
        type: dict
      resilience_exercise_answers:
        description: For people without a receiver, the time until they answered a call, such as `4 min` or `never`.
        type: dict
      resilience_exercise_seconds:
        description: Seconds to wait for the answers of the contacts.
        type: int
        default: 900
        context: {setting: true}
    return:
      resilience_exercise_due: The exercises that are due.

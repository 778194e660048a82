---
short_description: &purpose Remove everything that lab_up created, also after a run of lab_up that was killed.
description: |
  The image stays, unless lab_remove_image is true.
argument_specs:
  lab_down:
    short_description: *purpose
    examples: |
      ansible-playbook fraiseql.resilience.lab_down
    options: {}

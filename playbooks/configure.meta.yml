---
short_description: &purpose Change the configuration of a cluster.
description: |
  If a check fails, every host returns to its old configuration.

  With -e postgresql_restart_allowed=true, members also restart if their new settings need it: first the standbys, one after the other,
  then the primary through a switchover.

  Each host keeps its old files until the checks have passed on all hosts. If a check fails, or if the run or the control node stops, the
  hosts restore their old files at a deadline.
argument_specs:
  configure:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.configure -e resilience_cluster=orders --check --diff               # the plan, and the drift
      ansible-playbook -i inventory.yml fraiseql.resilience.configure -e resilience_cluster=orders -e resilience_confirm=orders
    includes: [begin, configuration_trial, switchover]
    binds: [roles, resilience_key_escrow]
    options:
      resilience_configure_report:
        description: With `--check`, whether an alert names the hosts that differ from the inventory.
        type: bool
        default: false
        context: {bound: false}

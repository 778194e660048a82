---
short_description: &purpose Set up all hosts of a cluster.
description: |
  You can run this playbook at any time: it changes only what differs from the inventory, and it never moves the primary.

  If the cluster runs, the hosts undo a bad configuration by themselves, as with the playbook configure.

  Plays with the tag upkeep set up timers and monitoring. Clients can write before that, so some drills of the lab start without these
  plays.
argument_specs:
  site:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.site
      ansible-playbook -i inventory.yml fraiseql.resilience.site -e resilience_adopt=orders    # a running cluster that others built
    includes: [configuration_trial]
    options:
      resilience_cluster:
        description: The cluster to set up. By default each cluster of the inventory.
        type: str
        context: {bound: false}
      postgresql_begin_allowed:
        description: Whether a new cluster may be created if no member has data.
        type: bool
        default: true
      pgbackrest_switch_allowed:
        description: Whether a host may switch to another key. Leave this to `rotate_repository_key`.
        type: bool
        default: false
      resilience_adopt:
        description: Name of a running cluster that others built, and that this playbook may adopt.
        type: str
      resilience_site_mode:
        description: >-
          `quick` runs only the roles whose variables, files, packages, units, PostgreSQL roles or backups differ from the last setup.
          `full` runs all roles, with their checks. With `--limit` or `--tags`, the mode is always `full`.
        type: str
        choices: [quick, full]
        default: quick
        context: {bound: false}
      resilience_site_trial:
        description: Whether the hosts of a running cluster undo a bad configuration by themselves.
        type: bool
        default: true

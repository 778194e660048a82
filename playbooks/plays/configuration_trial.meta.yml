---
short_description: Inputs of the playbooks that change the configuration of a running cluster.
description: Other specifications name these entries in `includes`.
argument_specs:
  configuration_trial:
    short_description: Change of the configuration
    examples: ""
    includes: [approved]
    options:
      postgresql_restart_allowed:
        description: Whether standbys may restart if their new settings need it. `configure` then restarts the primary through a switchover.
        type: bool
        default: false
      postgresql_restart_primary_allowed:
        description: >-
          Whether the primary may also restart without a switchover, which a lower `max_connections` needs. Open transactions fail.
        type: bool
        default: false
      resilience_configure_deadline_seconds:
        description: Seconds after which a host restores its old files. By default about 3 minutes, and more on slow hosts.
        type: int
        context: {setting: true}
      resilience_configure_require_commit:
        description: Whether to refuse an inventory that is not committed to Git.
        type: bool
        default: false
        context: {setting: true}

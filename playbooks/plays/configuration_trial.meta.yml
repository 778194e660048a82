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
        description: Whether standbys may restart, one after the other, if their new settings need it.
        type: bool
        default: false
      postgresql_restart_primary_allowed:
        description: Whether the primary may restart, too. Clients then cannot write for some seconds.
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

---
- name: preflight | Check that the version of PostgreSQL is supported
  fraiseql.resilience.require:
    that: resilience_host.postgresql.version >= 15
    message: >-
      The version of PostgreSQL is unknown or too old: resilience_postgresql_version is {{ resilience_postgresql_version }}, on
      {{ ansible_facts['distribution'] | default('?') }} {{ ansible_facts['distribution_major_version'] | default('?') }}. Possible: 15 or
      newer
    next_step: set resilience_postgresql_version, or let the play gather facts, with which the role finds the version of the host's system
    kind: input

- name: preflight | Check that the inventory has the passwords of PostgreSQL's roles
  fraiseql.resilience.require:
    that:
      - resilience_replication_password | default('', true) | length > 0
      - resilience_monitor_password | default('', true) | length > 0
      - resilience_probe_password | default('', true) | length > 0
    message: resilience_replication_password, resilience_monitor_password and resilience_probe_password must all be set
    kind: input
    next_step: store the three passwords in a vault, and set the variables

- name: preflight | Check that the cluster has the hosts that PostgreSQL needs
  fraiseql.resilience.require:
    that: resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'postgresql') | length == 0
    message: "{{ resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname, 'postgresql') }}"
    kind: input

- name: preflight | Check that postgresql_settings changes no recovery settings
  fraiseql.resilience.require:
    that: __postgresql_settings_refused | length == 0
    message: >-
      postgresql_settings must not contain these settings: {{ __postgresql_settings_refused | join('; ') }}
    kind: input
    next_step: remove these settings from postgresql_settings

- name: preflight | Check that the archive timeout is short enough for the RPO
  fraiseql.resilience.require:
    that:
      - postgresql_archive_timeout_seconds | int > 0
      - >-
        postgresql_archive_timeout_seconds | int + postgresql_archive_push_seconds | int
        <= resilience_layout.objectives.rpo_seconds | int
    message: >-
      WAL would reach the repositories too late for the objective: postgresql_archive_timeout_seconds
      ({{ postgresql_archive_timeout_seconds }}) + postgresql_archive_push_seconds ({{ postgresql_archive_push_seconds }}) is
      {{ postgresql_archive_timeout_seconds | int + postgresql_archive_push_seconds | int }} s, but rpo_seconds is
      {{ resilience_layout.objectives.rpo_seconds }}. Possible: a timeout above 0, and a sum of at most rpo_seconds
    kind: input

- name: preflight | Check that the inventory gives all members the same settings
  fraiseql.resilience.require:
    that: >-
      resilience_layout.members | map('extract', hostvars) | map(attribute=item, default=lookup('vars', item))
      | unique | length == 1
    message: >-
      {{ item }} must be the same on all members ({{ resilience_layout.members | join(', ') }}): replay stops on a standby with a lower value than
      its primary
    kind: input
    next_step: set {{ item }} for the whole group of members
  loop:
    - postgresql_max_connections
    - postgresql_max_wal_senders
    - postgresql_settings
    - resilience_postgresql_version

---
requires_ansible: ">=2.22.0"
action_groups:
  resilience:
    - acknowledgement
    - adoption
    - adoption_info
    - approval
    - assessment
    - availability_record
    - availability_report
    - backup_report
    - backup_verify
    - baseline
    - candidate_info
    - certificate_info
    - client_write_info
    - cluster_info
    - commit_wait
    - configuration
    - confirmation
    - contact_trial
    - content_manifest
    - continuity
    - demotion
    - detection_info
    - drill_plan_info
    - evidence
    - evidence_copies
    - exercise
    - exposure_info
    - fencing
    - files
    - fleet
    - gateway_hold
    - history_info
    - host_survey
    - incident
    - incident_channel
    - incident_copies
    - key_escrow_info
    - key_rotation_info
    - login_info
    - measurement
    - member_info
    - owned_files
    - patroni
    - pgbackrest_backup
    - pgbackrest_info
    - pgbackrest_repository
    - pgbackrest_restore
    - pgbackrest_stanza
    - pgbackrest_verify_info
    - postgresql_accounts
    - prerequisites_info
    - promotion
    - readiness_info
    - received_wal
    - receiver_trial
    - recovery_end
    - recovery_forecast
    - recovery_marker
    - recovery_objectives_info
    - recovery_probe
    - recovery_window_info
    - rejoin
    - require
    - restore_plan_info
    - restore_promise_info
    - restored_copy
    - restored_table
    - rto_timer
    - runbook
    - runbook_lint_info
    - s3_repository_info
    - s3_repository_restore
    - serving_info
    - setup_record
    - shell_info
    - silence
    - status_info
    - training
    - units
# Their errors get the complete next command on the control node.
plugin_routing:
  modules:
    acknowledgement:
      action_plugin: fraiseql.resilience.require
    adoption:
      action_plugin: fraiseql.resilience.require
    adoption_info:
      action_plugin: fraiseql.resilience.require
    availability_record:
      action_plugin: fraiseql.resilience.require
    backup_verify:
      action_plugin: fraiseql.resilience.require
    baseline:
      action_plugin: fraiseql.resilience.require
    certificate_info:
      action_plugin: fraiseql.resilience.require
    client_write_info:
      action_plugin: fraiseql.resilience.require
    cluster_info:
      action_plugin: fraiseql.resilience.require
    commit_wait:
      action_plugin: fraiseql.resilience.require
    configuration:
      action_plugin: fraiseql.resilience.require
    contact_trial:
      action_plugin: fraiseql.resilience.require
    content_manifest:
      action_plugin: fraiseql.resilience.require
    demotion:
      action_plugin: fraiseql.resilience.require
    exposure_info:
      action_plugin: fraiseql.resilience.require
    fencing:
      action_plugin: fraiseql.resilience.require
    gateway_hold:
      action_plugin: fraiseql.resilience.require
    history_info:
      action_plugin: fraiseql.resilience.require
    host_survey:
      action_plugin: fraiseql.resilience.require
    incident_copies:
      action_plugin: fraiseql.resilience.require
    login_info:
      action_plugin: fraiseql.resilience.require
    member_info:
      action_plugin: fraiseql.resilience.require
    owned_files:
      action_plugin: fraiseql.resilience.require
    patroni:
      action_plugin: fraiseql.resilience.require
    pgbackrest_backup:
      action_plugin: fraiseql.resilience.require
    pgbackrest_info:
      action_plugin: fraiseql.resilience.require
    pgbackrest_repository:
      action_plugin: fraiseql.resilience.require
    pgbackrest_restore:
      action_plugin: fraiseql.resilience.require
    pgbackrest_stanza:
      action_plugin: fraiseql.resilience.require
    pgbackrest_verify_info:
      action_plugin: fraiseql.resilience.require
    postgresql_accounts:
      action_plugin: fraiseql.resilience.require
    prerequisites_info:
      action_plugin: fraiseql.resilience.require
    promotion:
      action_plugin: fraiseql.resilience.require
    received_wal:
      action_plugin: fraiseql.resilience.require
    receiver_trial:
      action_plugin: fraiseql.resilience.require
    recovery_end:
      action_plugin: fraiseql.resilience.require
    recovery_forecast:
      action_plugin: fraiseql.resilience.require
    recovery_marker:
      action_plugin: fraiseql.resilience.require
    recovery_objectives_info:
      action_plugin: fraiseql.resilience.require
    recovery_probe:
      action_plugin: fraiseql.resilience.require
    recovery_window_info:
      action_plugin: fraiseql.resilience.require
    rejoin:
      action_plugin: fraiseql.resilience.require
    restored_copy:
      action_plugin: fraiseql.resilience.require
    restored_table:
      action_plugin: fraiseql.resilience.require
    s3_repository_info:
      action_plugin: fraiseql.resilience.require
    s3_repository_restore:
      action_plugin: fraiseql.resilience.require
    serving_info:
      action_plugin: fraiseql.resilience.require
    setup_record:
      action_plugin: fraiseql.resilience.require
    silence:
      action_plugin: fraiseql.resilience.require

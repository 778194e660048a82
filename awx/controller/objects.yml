---
# Written by scripts/awx_project.py. Change that script instead of this file.
controller_execution_environments:
  - name: Resilience
    image: '{{ resilience_awx_image }}'
controller_credential_types:
  - name: Resilience evidence key
    description: The private SSH key that signs the evidence of fraiseql.resilience.
    kind: cloud
    inputs:
      fields:
        - id: key
          label: Private key
          type: string
          secret: true
          multiline: true
      required:
        - key
    injectors:
      file:
        template: '{  { key }}


          '
      extra_vars:
        resilience_evidence_key: '{  { tower.filename }}'
controller_credentials:
  - name: 'Resilience: sign evidence'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    credential_type: Resilience evidence key
    inputs:
      key: '{{ lookup(''ansible.builtin.file'', resilience_evidence_key | expanduser | realpath) }}'
    update_secrets: '{{ resilience_awx_update_secrets | default(false) | bool }}'
  - name: 'Resilience: read approvals'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    credential_type: Red Hat Ansible Automation Platform
    inputs:
      host: '{{ resilience_awx_url | default(aap_hostname.rstrip(''/'') ~ (lookup(''ansible.builtin.env'', ''CONTROLLER_OPTIONAL_API_URLPATTERN_PREFIX'')
        | default(''/api/'', true)) ~ ''v2'', true) }}'
      oauth_token: '{{ resilience_awx_token }}'
    update_secrets: '{{ resilience_awx_update_secrets | default(false) | bool }}'
controller_templates:
  - name: 'Resilience: status'
    description: 'Show whether clients can write, and whether the cluster could be recovered now: one screen, and a JSON document.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: status.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence''] }}'
    ask_job_type_on_launch: false
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
  - name: 'Resilience: detect'
    description: Detect the cluster's problem, its severity, and the runbook for it.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: detect.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence''] }}'
    ask_job_type_on_launch: false
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
  - name: 'Resilience: acknowledge'
    description: 'Acknowledge an alert: silence it in Alertmanager for 30 minutes.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: acknowledge.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence''] }}'
    ask_job_type_on_launch: false
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Alert
          question_description: Name of the alert. Needed if several alerts fire.
          required: false
          type: text
          variable: resilience_alert
          min: 0
          max: 1024
          default: ''
          choices: []
  - name: 'Resilience: incident'
    description: 'Keep the record of an incident: open it, add notes, print the next message to send, and write the review
      when it is closed.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: incident.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence''] }}'
    ask_job_type_on_launch: false
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: What to do
          question_description: What to do. test sends a message marked TEST to every receiver of alerts.
          required: false
          type: multiplechoice
          variable: resilience_incident_mode
          min: 0
          max: 1024
          default: shown
          choices:
            - shown
            - opened
            - noted
            - closed
            - test
        - question_name: Severity
          question_description: The severity. Needed to open an incident.
          required: false
          type: multiplechoice
          variable: resilience_severity
          min: 0
          max: 1024
          default: ''
          choices:
            - sev1
            - sev2
            - sev3
        - question_name: Summary
          question_description: What is broken, in one sentence for colleagues.
          required: false
          type: text
          variable: resilience_incident_summary
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Note
          question_description: What happened, for the timeline.
          required: false
          type: text
          variable: resilience_incident_note
          min: 0
          max: 1024
          default: ''
          choices: []
  - name: 'Resilience: backup'
    description: Take one backup now, in addition to those of the timers.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: backup.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence''] }}'
    ask_job_type_on_launch: false
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Kind of backup
          question_description: Kind of backup.
          required: false
          type: multiplechoice
          variable: resilience_backup_type
          min: 0
          max: 1024
          default: incr
          choices:
            - full
            - diff
            - incr
        - question_name: Number of the repository
          question_description: Number of the repository.
          required: false
          type: integer
          variable: resilience_backup_repo
          min: 0
          max: 1024
          default: ''
          choices: []
  - name: 'Resilience: verify'
    description: 'Verify the backup: restore it to a temporary place, up to an LSN at which a standby has listed its content,
      and compare both.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: verify.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence''] }}'
    ask_job_type_on_launch: false
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Level
          question_description: How much to compare. full checks each repository, unless you name one.
          required: false
          type: multiplechoice
          variable: resilience_verify_level
          min: 0
          max: 1024
          default: standard
          choices:
            - quick
            - standard
            - full
        - question_name: Number of the repository
          question_description: Number of the repository. By default as the level says.
          required: false
          type: integer
          variable: resilience_verify_repo
          min: 0
          max: 1024
          default: ''
          choices: []
  - name: 'Resilience: fleet status'
    description: Show the status of many clusters on one page, sorted by what needs attention first.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: fleet_status.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence''] }}'
    ask_job_type_on_launch: false
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Clusters
          question_description: Names or patterns, such as orders,shop_*. By default all clusters of the inventory.
          required: false
          type: text
          variable: resilience_clusters
          min: 0
          max: 1024
          default: ''
          choices: []
  - name: 'Resilience: fleet verify'
    description: Verify a backup of many clusters, and show the results on one page.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: fleet_verify.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence''] }}'
    ask_job_type_on_launch: false
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Clusters
          question_description: Names or patterns, such as orders,shop_*. By default all clusters of the inventory.
          required: false
          type: text
          variable: resilience_clusters
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Level
          question_description: How much to compare. full checks each repository, unless you name one.
          required: false
          type: multiplechoice
          variable: resilience_verify_level
          min: 0
          max: 1024
          default: standard
          choices:
            - quick
            - standard
            - full
        - question_name: Number of the repository
          question_description: Number of the repository. By default as the level says.
          required: false
          type: integer
          variable: resilience_verify_repo
          min: 0
          max: 1024
          default: ''
          choices: []
  - name: 'Resilience: keys'
    description: Show which encryption key each backup needs, and check that this key is in escrow.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: keys.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence''] }}'
    ask_job_type_on_launch: false
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
  - name: 'Resilience: restore table'
    description: Restore tables to an earlier time, next to the current tables.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: restore_table.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence''] }}'
    ask_job_type_on_launch: false
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Tables
          question_description: Tables of one database, such as shop.public.invoices, with commas between them. shop.public.*
            is a schema.
          required: true
          type: text
          variable: resilience_table
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Time
          question_description: The time of the restored tables, with its offset from UTC, such as 2026-12-18 16:18:57+00.
          required: false
          type: text
          variable: resilience_restore_time
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Mistake to find
          question_description: 'Instead of a time, the mistake to find in the WAL: drop, truncate, update or delete.'
          required: false
          type: text
          variable: resilience_restore_before
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Search since
          question_description: The time at which the search for the mistake begins. By default one hour ago.
          required: false
          type: text
          variable: resilience_restore_since
          min: 0
          max: 1024
          default: ''
          choices: []
  - name: 'Resilience: availability report'
    description: 'Report how long the service was available in a period: a page for people, and JSON for programs.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: availability_report.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence''] }}'
    ask_job_type_on_launch: false
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Month
          question_description: The month in UTC, such as 2026-11. By default the last 30 days.
          required: false
          type: text
          variable: resilience_report_month
          min: 0
          max: 1024
          default: ''
          choices: []
  - name: 'Resilience: backup report'
    description: 'Report the backups, verifications and restore tests of a month: a page for people, and JSON for programs.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: backup_report.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence''] }}'
    ask_job_type_on_launch: false
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Month
          question_description: The month in UTC, such as 2026-11. By default the last 30 days.
          required: false
          type: text
          variable: resilience_report_month
          min: 0
          max: 1024
          default: ''
          choices: []
  - name: 'Resilience: drift'
    description: Change the configuration of a cluster.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: configure.yml
    job_type: check
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence''] }}'
    ask_job_type_on_launch: false
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_configure_report: true
  - name: 'Resilience: switchover (without approval)'
    description: 'Planned switchover: clients wait at the gateway for a moment, and none of their transactions fails.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: switchover.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Member to promote
          question_description: The member to promote. By default the best standby.
          required: false
          type: text
          variable: resilience_candidate
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Reason to act without an approval
          question_description: The reason to act without an approval, if you are alone in an emergency. The evidence shows
            this reason.
          required: false
          type: text
          variable: resilience_break_glass
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: failover (without approval)'
    description: 'Replace a lost primary: fence it, promote the standby with the newest WAL, and protect the cluster again.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: failover.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Member to promote
          question_description: The member to promote. By default the standby with the newest WAL.
          required: false
          type: text
          variable: resilience_candidate
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Lost primary
          question_description: The member that was primary. Needed if several members do not answer.
          required: false
          type: text
          variable: resilience_lost_primary
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Reason to act without an approval
          question_description: The reason to act without an approval, if you are alone in an emergency. The evidence shows
            this reason.
          required: false
          type: text
          variable: resilience_break_glass
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: failover that may lose data (without approval)'
    description: 'Replace a lost primary: fence it, promote the standby with the newest WAL, and protect the cluster again.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: failover.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Why may data be lost?
          question_description: The reason why rows may be lost that the new primary does not have. The evidence shows this
            reason.
          required: false
          type: text
          variable: resilience_accept_loss
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Why promote without proof of the fence?
          question_description: The reason to promote without proof of the fence. The old primary may still accept writes.
            Two people must approve this.
          required: false
          type: text
          variable: resilience_accept_unfenced
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Member to promote
          question_description: The member to promote. By default the standby with the newest WAL.
          required: false
          type: text
          variable: resilience_candidate
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Lost primary
          question_description: The member that was primary. Needed if several members do not answer.
          required: false
          type: text
          variable: resilience_lost_primary
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Reason to act without an approval
          question_description: The reason to act without an approval, if you are alone in an emergency. The evidence shows
            this reason.
          required: false
          type: text
          variable: resilience_break_glass
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: failover of a lost region (without approval)'
    description: 'Replace a lost primary: fence it, promote the standby with the newest WAL, and protect the cluster again.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: failover.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Lost region
          question_description: The region whose hosts are all lost. Needs resilience_accept_loss.
          required: false
          type: text
          variable: resilience_lost_region
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Why may data be lost?
          question_description: The reason why rows may be lost that the new primary does not have. The evidence shows this
            reason.
          required: true
          type: text
          variable: resilience_accept_loss
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Why promote without proof of the fence?
          question_description: The reason to promote without proof of the fence. The old primary may still accept writes.
            Two people must approve this.
          required: false
          type: text
          variable: resilience_accept_unfenced
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Member to promote
          question_description: The member to promote. By default the standby with the newest WAL.
          required: false
          type: text
          variable: resilience_candidate
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Lost primary
          question_description: The member that was primary. Needed if several members do not answer.
          required: false
          type: text
          variable: resilience_lost_primary
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Reason to act without an approval
          question_description: The reason to act without an approval, if you are alone in an emergency. The evidence shows
            this reason.
          required: false
          type: text
          variable: resilience_break_glass
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: rejoin (without approval)'
    description: 'Rejoin: make every member a streaming standby of the primary again.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: rejoin.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Reason to act without an approval
          question_description: The reason to act without an approval, if you are alone in an emergency. The evidence shows
            this reason.
          required: false
          type: text
          variable: resilience_break_glass
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: rejoin that may lose data (without approval)'
    description: 'Rejoin: make every member a streaming standby of the primary again.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: rejoin.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Why may data be lost?
          question_description: The reason to give up commits of a newer history that the primary lacks. The evidence shows
            this reason.
          required: false
          type: text
          variable: resilience_accept_loss
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Reason to act without an approval
          question_description: The reason to act without an approval, if you are alone in an emergency. The evidence shows
            this reason.
          required: false
          type: text
          variable: resilience_break_glass
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: failback (only for its workflow)'
    description: 'Failback: after a lost region has returned, make its members follow again, and switch the primary back to
      it without a failed transaction.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: failback.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: restore (without approval)'
    description: Restore the whole cluster to a point in time, or to the newest state in the repositories.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: restore.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Kind of target
          question_description: Kind of target. default is the newest state.
          required: false
          type: multiplechoice
          variable: resilience_restore_type
          min: 0
          max: 1024
          default: default
          choices:
            - default
            - immediate
            - lsn
            - name
            - time
            - xid
        - question_name: Target
          question_description: The time, LSN, transaction or restore point, such as 2026-11-23 09:41:00+00.
          required: false
          type: text
          variable: resilience_restore_target
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Reason to act without an approval
          question_description: The reason to act without an approval, if you are alone in an emergency. The evidence shows
            this reason.
          required: false
          type: text
          variable: resilience_break_glass
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: restore commit (only for its workflow)'
    description: Remove the old data that the playbook restore kept.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: restore_commit.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: configure (without approval)'
    description: Change the configuration of a cluster.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: configure.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Reason to act without an approval
          question_description: The reason to act without an approval, if you are alone in an emergency. The evidence shows
            this reason.
          required: false
          type: text
          variable: resilience_break_glass
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: repository restore (without approval)'
    description: Restore the objects of the S3 bucket from their earlier versions, after an attacker has overwritten or deleted
      them.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: repository_restore.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Time before the first damage
          question_description: A time before the first damage, such as 2026-11-26 09:41:07+00. --check names the time of
            the first damage.
          required: false
          type: text
          variable: resilience_repository_before
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Reason to act without an approval
          question_description: The reason to act without an approval, if you are alone in an emergency. The evidence shows
            this reason.
          required: false
          type: text
          variable: resilience_break_glass
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: rotate certificates (only for its workflow)'
    description: Install new certificates, and a new certificate authority if there is one.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: rotate_certificates.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: rotate passwords (only for its workflow)'
    description: Change passwords while clients write.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: rotate_passwords.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: rotate repository key (only for its workflow)'
    description: Start to encrypt the repositories with a new key.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: rotate_repository_key.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: retire repository key (only for its workflow)'
    description: Delete the repositories of an earlier encryption key when they are no longer needed.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: retire_repository_key.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Generation of the key to delete
          question_description: Number of the earlier key whose repositories are deleted.
          required: true
          type: integer
          variable: resilience_retire_generation
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: drill (only for its workflow)'
    description: 'Run a drill: clients write, a fault is injected, the playbooks for an emergency recover the cluster, and
      the result is judged.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: drill.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Scenario
          question_description: The fault to inject. A scenario that may lose data needs two approvals.
          required: true
          type: text
          variable: resilience_scenario
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
  - name: 'Resilience: drill that may lose data (only for its workflow)'
    description: 'Run a drill: clients write, a fault is injected, the playbooks for an emergency recover the cluster, and
      the result is judged.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    project: '{{ resilience_awx_project }}'
    inventory: '{{ resilience_awx_inventory }}'
    playbook: drill.yml
    job_type: run
    execution_environment: Resilience
    credentials: '{{ resilience_awx_credentials + [''Resilience: sign evidence'', ''Resilience: read approvals''] }}'
    ask_job_type_on_launch: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Scenario
          question_description: The fault to inject. A scenario that may lose data needs two approvals.
          required: true
          type: text
          variable: resilience_scenario
          min: 0
          max: 1024
          default: ''
          choices: []
    extra_vars:
      resilience_approval_mode: awx
controller_workflows:
  - name: 'Resilience: switchover'
    description: 'Planned switchover: clients wait at the gateway for a moment, and none of their transactions fails.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Member to promote
          question_description: The member to promote. By default the best standby.
          required: false
          type: text
          variable: resilience_candidate
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: switchover (without approval)'
        job_type: run
      - identifier: approval 1
        approval_node:
          name: 'Resilience: switchover: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: plan
        unified_job_template: 'Resilience: switchover (without approval)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: failover'
    description: 'Replace a lost primary: fence it, promote the standby with the newest WAL, and protect the cluster again.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Member to promote
          question_description: The member to promote. By default the standby with the newest WAL.
          required: false
          type: text
          variable: resilience_candidate
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Lost primary
          question_description: The member that was primary. Needed if several members do not answer.
          required: false
          type: text
          variable: resilience_lost_primary
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: failover (without approval)'
        job_type: run
      - identifier: approval 1
        approval_node:
          name: 'Resilience: failover: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: plan
        unified_job_template: 'Resilience: failover (without approval)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: failover that may lose data'
    description: 'Replace a lost primary: fence it, promote the standby with the newest WAL, and protect the cluster again.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Why may data be lost?
          question_description: The reason why rows may be lost that the new primary does not have. The evidence shows this
            reason.
          required: false
          type: text
          variable: resilience_accept_loss
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Why promote without proof of the fence?
          question_description: The reason to promote without proof of the fence. The old primary may still accept writes.
            Two people must approve this.
          required: false
          type: text
          variable: resilience_accept_unfenced
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Member to promote
          question_description: The member to promote. By default the standby with the newest WAL.
          required: false
          type: text
          variable: resilience_candidate
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Lost primary
          question_description: The member that was primary. Needed if several members do not answer.
          required: false
          type: text
          variable: resilience_lost_primary
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: failover that may lose data (without approval)'
        job_type: run
      - identifier: approval 2
        approval_node:
          name: 'Resilience: failover that may lose data: approval 2'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: approval 1
        approval_node:
          name: 'Resilience: failover that may lose data: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - approval 2
      - identifier: plan
        unified_job_template: 'Resilience: failover that may lose data (without approval)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: failover of a lost region'
    description: 'Replace a lost primary: fence it, promote the standby with the newest WAL, and protect the cluster again.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Lost region
          question_description: The region whose hosts are all lost. Needs resilience_accept_loss.
          required: false
          type: text
          variable: resilience_lost_region
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Why may data be lost?
          question_description: The reason why rows may be lost that the new primary does not have. The evidence shows this
            reason.
          required: true
          type: text
          variable: resilience_accept_loss
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Why promote without proof of the fence?
          question_description: The reason to promote without proof of the fence. The old primary may still accept writes.
            Two people must approve this.
          required: false
          type: text
          variable: resilience_accept_unfenced
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Member to promote
          question_description: The member to promote. By default the standby with the newest WAL.
          required: false
          type: text
          variable: resilience_candidate
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Lost primary
          question_description: The member that was primary. Needed if several members do not answer.
          required: false
          type: text
          variable: resilience_lost_primary
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: failover of a lost region (without approval)'
        job_type: run
      - identifier: approval 2
        approval_node:
          name: 'Resilience: failover of a lost region: approval 2'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: approval 1
        approval_node:
          name: 'Resilience: failover of a lost region: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - approval 2
      - identifier: plan
        unified_job_template: 'Resilience: failover of a lost region (without approval)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: rejoin'
    description: 'Rejoin: make every member a streaming standby of the primary again.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: rejoin (without approval)'
        job_type: run
      - identifier: approval 1
        approval_node:
          name: 'Resilience: rejoin: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: plan
        unified_job_template: 'Resilience: rejoin (without approval)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: rejoin that may lose data'
    description: 'Rejoin: make every member a streaming standby of the primary again.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Why may data be lost?
          question_description: The reason to give up commits of a newer history that the primary lacks. The evidence shows
            this reason.
          required: false
          type: text
          variable: resilience_accept_loss
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: rejoin that may lose data (without approval)'
        job_type: run
      - identifier: approval 2
        approval_node:
          name: 'Resilience: rejoin that may lose data: approval 2'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: approval 1
        approval_node:
          name: 'Resilience: rejoin that may lose data: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - approval 2
      - identifier: plan
        unified_job_template: 'Resilience: rejoin that may lose data (without approval)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: failback'
    description: 'Failback: after a lost region has returned, make its members follow again, and switch the primary back to
      it without a failed transaction.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: failback (only for its workflow)'
        job_type: run
      - identifier: approval 1
        approval_node:
          name: 'Resilience: failback: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: plan
        unified_job_template: 'Resilience: failback (only for its workflow)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: restore'
    description: Restore the whole cluster to a point in time, or to the newest state in the repositories.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Kind of target
          question_description: Kind of target. default is the newest state.
          required: false
          type: multiplechoice
          variable: resilience_restore_type
          min: 0
          max: 1024
          default: default
          choices:
            - default
            - immediate
            - lsn
            - name
            - time
            - xid
        - question_name: Target
          question_description: The time, LSN, transaction or restore point, such as 2026-11-23 09:41:00+00.
          required: false
          type: text
          variable: resilience_restore_target
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: restore (without approval)'
        job_type: run
      - identifier: approval 2
        approval_node:
          name: 'Resilience: restore: approval 2'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: approval 1
        approval_node:
          name: 'Resilience: restore: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - approval 2
      - identifier: plan
        unified_job_template: 'Resilience: restore (without approval)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: restore commit'
    description: Remove the old data that the playbook restore kept.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: restore commit (only for its workflow)'
        job_type: run
      - identifier: approval 2
        approval_node:
          name: 'Resilience: restore commit: approval 2'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: approval 1
        approval_node:
          name: 'Resilience: restore commit: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - approval 2
      - identifier: plan
        unified_job_template: 'Resilience: restore commit (only for its workflow)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: configure'
    description: Change the configuration of a cluster.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: configure (without approval)'
        job_type: run
      - identifier: approval 1
        approval_node:
          name: 'Resilience: configure: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: plan
        unified_job_template: 'Resilience: configure (without approval)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: repository restore'
    description: Restore the objects of the S3 bucket from their earlier versions, after an attacker has overwritten or deleted
      them.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Time before the first damage
          question_description: A time before the first damage, such as 2026-11-26 09:41:07+00. --check names the time of
            the first damage.
          required: false
          type: text
          variable: resilience_repository_before
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: repository restore (without approval)'
        job_type: run
      - identifier: approval 1
        approval_node:
          name: 'Resilience: repository restore: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: plan
        unified_job_template: 'Resilience: repository restore (without approval)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: rotate certificates'
    description: Install new certificates, and a new certificate authority if there is one.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: rotate certificates (only for its workflow)'
        job_type: run
      - identifier: approval 1
        approval_node:
          name: 'Resilience: rotate certificates: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: plan
        unified_job_template: 'Resilience: rotate certificates (only for its workflow)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: rotate passwords'
    description: Change passwords while clients write.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: rotate passwords (only for its workflow)'
        job_type: run
      - identifier: approval 1
        approval_node:
          name: 'Resilience: rotate passwords: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: plan
        unified_job_template: 'Resilience: rotate passwords (only for its workflow)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: rotate repository key'
    description: Start to encrypt the repositories with a new key.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: rotate repository key (only for its workflow)'
        job_type: run
      - identifier: approval 1
        approval_node:
          name: 'Resilience: rotate repository key: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: plan
        unified_job_template: 'Resilience: rotate repository key (only for its workflow)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: retire repository key'
    description: Delete the repositories of an earlier encryption key when they are no longer needed.
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Generation of the key to delete
          question_description: Number of the earlier key whose repositories are deleted.
          required: true
          type: integer
          variable: resilience_retire_generation
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: retire repository key (only for its workflow)'
        job_type: run
      - identifier: approval 2
        approval_node:
          name: 'Resilience: retire repository key: approval 2'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: approval 1
        approval_node:
          name: 'Resilience: retire repository key: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - approval 2
      - identifier: plan
        unified_job_template: 'Resilience: retire repository key (only for its workflow)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: drill'
    description: 'Run a drill: clients write, a fault is injected, the playbooks for an emergency recover the cluster, and
      the result is judged.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Scenario
          question_description: The fault to inject. A scenario that may lose data needs two approvals.
          required: true
          type: text
          variable: resilience_scenario
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: drill (only for its workflow)'
        job_type: run
      - identifier: approval 1
        approval_node:
          name: 'Resilience: drill: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: plan
        unified_job_template: 'Resilience: drill (only for its workflow)'
        job_type: check
        success_nodes:
          - approval 1
  - name: 'Resilience: drill that may lose data'
    description: 'Run a drill: clients write, a fault is injected, the playbooks for an emergency recover the cluster, and
      the result is judged.'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    allow_simultaneous: true
    survey_enabled: true
    survey_spec:
      name: ''
      description: ''
      spec:
        - question_name: Cluster
          question_description: The name of the cluster in the inventory.
          required: true
          type: text
          variable: resilience_cluster
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Repeat the cluster's name
          question_description: The name of the cluster again. Not needed with --check.
          required: true
          type: text
          variable: resilience_confirm
          min: 0
          max: 1024
          default: ''
          choices: []
        - question_name: Scenario
          question_description: The fault to inject. A scenario that may lose data needs two approvals.
          required: true
          type: text
          variable: resilience_scenario
          min: 0
          max: 1024
          default: ''
          choices: []
    simplified_workflow_nodes:
      - identifier: act
        unified_job_template: 'Resilience: drill that may lose data (only for its workflow)'
        job_type: run
      - identifier: approval 2
        approval_node:
          name: 'Resilience: drill that may lose data: approval 2'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - act
      - identifier: approval 1
        approval_node:
          name: 'Resilience: drill that may lose data: approval 1'
          description: Read the plan in the output of the first job. The one who launched the workflow cannot approve it
          timeout: 3600
        success_nodes:
          - approval 2
      - identifier: plan
        unified_job_template: 'Resilience: drill that may lose data (only for its workflow)'
        job_type: check
        success_nodes:
          - approval 1
controller_schedules:
  - name: 'Resilience: drift each hour ({{ resilience_cluster }})'
    unified_job_template: 'Resilience: drift'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    rrule: DTSTART:20260101T001500Z RRULE:FREQ=HOURLY;INTERVAL=1
    extra_data:
      resilience_cluster: '{{ resilience_cluster }}'
  - name: 'Resilience: verify each day ({{ resilience_cluster }})'
    unified_job_template: 'Resilience: verify'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    rrule: DTSTART:20260101T023000Z RRULE:FREQ=DAILY;INTERVAL=1
    extra_data:
      resilience_cluster: '{{ resilience_cluster }}'
  - name: 'Resilience: drill each quarter ({{ resilience_cluster }})'
    unified_job_template: 'Resilience: drill'
    organization: '{{ resilience_awx_organization | default(''Default'', true) }}'
    rrule: DTSTART:20260105T090000Z RRULE:FREQ=MONTHLY;INTERVAL=3;BYDAY=MO;BYSETPOS=1
    extra_data:
      resilience_cluster: '{{ resilience_cluster }}'
      resilience_confirm: '{{ resilience_cluster }}'
      resilience_scenario: planned_switchover

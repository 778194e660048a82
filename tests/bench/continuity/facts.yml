---
# The site that the correct plans describe. Each entry of evidence becomes a signed folder.
today: 2027-01-15
hosts:
  pg-a1: {region: a, function: members}
  pg-a2: {region: a, function: members}
  pg-b1: {region: b, function: members}
  repo-a: {region: a, function: repositories}
  gw-a1: {region: a, function: gateways}
  obs-b1: {region: b, function: observers}
# Variables of the inventory of the cluster orders.
variables:
  resilience_ha_engine: manual
  resilience_monitoring: true
  resilience_approval_mode: ssh
  resilience_objectives: {rto_seconds: 3600, rpo_seconds: 300, availability_percent: 99.95, availability_window_days: 365, retention_days: 30}
  pgbackrest_repositories: [{type: s3, endpoint: store-b, bucket: backups}]
  monitoring_receivers:
    - {kind: webhook, url: "http://127.0.0.1:1/", severities: [sev1, sev2, sev3], name: on-call engineer}
    - {kind: webhook, url: "http://127.0.0.1:1/", severities: [sev1], name: second on-call engineer, step: 2}
# The name in resilience_approvers of the key that signs the plan. null: the plan is not signed.
plan_signed_by: carla@example.org
plan_changed_after_signing: false
# By repository. null: it cannot be read.
newest_wal_seconds: {1: 20, 2: 45}
# Each entry may also have: verdict (passed, failed, unknown), cluster (orders), signature (trusted, foreign, missing, changed),
# approvals (such as [{kind: break_glass}]).
evidence:
  host: {days_ago: 10, operation: drill, scenario: primary_host_lost, rto_seconds: 6, rpo: {seconds: 0}}
  host_earlier: {days_ago: 25, operation: drill, scenario: primary_host_lost, rto_seconds: 40, rpo: {seconds: 0}}
  rows: {days_ago: 20, operation: drill, scenario: data_loss, rto_seconds: 600, rpo: {seconds: 0}}
  region: {days_ago: 60, operation: drill, scenario: cross_region_restore, rto_seconds: 1500, rpo: {seconds: 70}}
  too_old: {days_ago: 200, operation: drill, scenario: region_lost, rto_seconds: 8, rpo: {seconds: 3}}
  in_lab: {days_ago: 5, cluster: lab, operation: drill, scenario: ransomware, rto_seconds: 14, rpo: {seconds: 0}}
  host_tabletop:
    days_ago: 12
    operation: tabletop
    scenario: primary_host_lost
    details:
      decided_seconds: 660
      follow_ups: [{id: 2027-01-03-4f2a10, action: Print the contacts, owner: ben, due: 2027-02-01}]
  rows_tabletop: {days_ago: 13, operation: tabletop, scenario: data_loss, details: {decided_seconds: 900}}
  region_tabletop: {days_ago: 14, operation: tabletop, scenario: cross_region_restore, details: {decided_seconds: 780}}
  near: {days_ago: 2, operation: verify, checks: [{name: restored, repo: 1, verdict: passed}], details: {verification: {level: standard}}}
  far: {days_ago: 6, operation: verify, checks: [{name: restored, repo: 2, verdict: passed}], details: {verification: {level: full}}}
  calls:
    days_ago: 15
    operation: communication
    details:
      # seconds is null if the person did not answer.
      answers:
        anna: {seconds: 120, by: on-call engineer}
        ben: {seconds: 200, by: second on-call engineer}
        carla: {seconds: 240, by: +1 202 555 0103}

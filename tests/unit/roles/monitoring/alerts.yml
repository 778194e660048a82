# Four tests for each alert, by test_alerts.py and promtool:
#   fires    `bad` for as long as `at`: the alert is there, with just these `labels`, and `says` its summary
#   silent   `good` for as long: it is not
#   clears   `bad`, then `good` for as long (or `clear`): it is not there any more
#   missing  none of these series, but those of `unseen` of that name: this alert is not there, and the one named by `unseen` is;
#            `itself` where missing data are what the alert is about
#
# Values, one a step: 3 stays; +3 grows by 3 with each step from where it was; now-60 is the clock, less 60 s; _ is no sample.
# In labels, C is the cluster's, M a member's, R a repository's (below).
---
labels:
  C: cluster="orders"
  M: cluster="orders",instance="pg-1"
  R: cluster="orders",instance="repo-1",stanza="orders",repo="1"
  O: cluster="orders",instance="observer"

# What the role writes of the objectives; every test has it.
objectives:
  resilience:objective_gateways: 1
  resilience:objective_failed_ratio: 0.0005
  resilience:objective_rpo_seconds: 300
  resilience:objective_rto_seconds: 3600
  resilience:objective_retention_seconds: 2592000
  resilience:objective_backup_age_seconds{repo="1"}: 10800
  resilience:objective_full_backup_age_seconds{repo="1"}: 108000
  resilience:objective_verification_age_seconds{repo="1"}: 129600
  resilience:objective_application_seconds{endpoint="readiness",M}: 105
  resilience:objective_application_seconds{endpoint="liveness",M}: 105
  resilience:objective_application_outage_seconds{C}: 45

unseen:
  transaction: {alert: ServiceUnmeasured, series: {}}
  member: {alert: MemberUnseen, series: {'pg_up{job="postgresql",M}': 1}}
  postgresql: {alert: TargetDown, series: {'up{job="postgresql",M}': 0}}
  probe: {alert: TargetDown, series: {'up{job="primary",M}': 0}}
  ready: {alert: TargetDown, series: {'up{job="ready",M}': 0}}
  gateway: {alert: TargetDown, series: {'up{job="gateway",O}': 0}}
  haproxy: {alert: TargetDown, series: {'up{job="haproxy",O}': 0}}
  certificate: {alert: TargetDown, series: {'probe_success{job="certificate",M}': 0}}
  node: {alert: HostDown, series: {'up{job="node",M}': 0}}
  alertmanager: {alert: TargetDown, series: {'up{job="alertmanager",O}': 0}}
  prometheus: {alert: TargetDown, series: {'up{job="prometheus",O}': 0}}
  agent: {alert: TargetDown, series: {'up{job="health",M}': 0}}
  job: {alert: JobMissing, series: {}}
  backups: {alert: BackupMetricsMissing, series: {}}
  archive: {alert: ArchiveUnseen, series: {'resilience_archive_known{R}': 0}}

alerts:
  TransactionsFail:
    bad: {'up{job="transaction",O}': 1, 'resilience_transaction_committed{job="transaction",O}': _}
    good: {'up{job="transaction",O}': 1, 'resilience_transaction_committed{job="transaction",O}': 1}
    at: 1m
    labels: {cluster: orders}
    says: "Applications cannot write to orders: no transaction was committed for 15 s"
    missing: transaction
  GatewayDown:
    bad: {'probe_success{job="gateway",O}': 0}
    good: {'probe_success{job="gateway",O}': 1}
    at: 1m
    labels: {cluster: orders}
    says: All gateways of orders refuse connections
    missing: gateway
  NoPrimary:
    bad: {'probe_success{job="primary",M}': 0, 'probe_success{job="primary",C,instance="pg-2"}': 0}
    good: {'probe_success{job="primary",M}': 0, 'probe_success{job="primary",C,instance="pg-2"}': 1}
    at: 1m
    labels: {cluster: orders}
    says: orders has no primary
    missing: probe
  TwoPrimaries:
    bad: {'probe_success{job="primary",M}': 1, 'probe_success{job="primary",C,instance="pg-2"}': 1}
    good: {'probe_success{job="primary",M}': 0, 'probe_success{job="primary",C,instance="pg-2"}': 1}
    at: 1m
    labels: {cluster: orders}
    says: 2 members of orders accept writes as primary
    missing: probe
  BudgetBurnsFast:
    bad: {'resilience_transaction_committed{job="transaction",O}': 0}
    good: {'resilience_transaction_committed{job="transaction",O}': 1}
    at: 2m
    clear: 10m
    labels: {cluster: orders}
    says: 100% of the transactions of orders failed within 1 h, over 14.4 times what the objective allows
    missing: transaction
  BudgetBurns:
    interval: 1m
    bad: {'resilience_transaction_committed{job="transaction",O}': 0}
    good: {'resilience_transaction_committed{job="transaction",O}': 1}
    at: 10m
    clear: 40m
    labels: {cluster: orders}
    says: 100% of the transactions of orders failed within 6 h, over 6 times what the objective allows
    missing: transaction
  BudgetBurnsSlowly:
    interval: 5m
    bad: {'resilience_transaction_committed{job="transaction",O}': 0}
    good: {'resilience_transaction_committed{job="transaction",O}': 1}
    at: 1h
    clear: 3h
    labels: {cluster: orders}
    says: 100% of the transactions of orders failed within a day, over 3 times what the objective allows
    missing: transaction
  BudgetWillNotLast:
    interval: 5m
    bad: {'resilience_transaction_committed{job="transaction",O}': 0}
    good: {'resilience_transaction_committed{job="transaction",O}': 1}
    at: 1h
    clear: 7h
    labels: {cluster: orders}
    says: 100% of the transactions of orders failed within 3 days, more than the objective allows
    missing: transaction
  TransactionsSlow:
    bad: {'scrape_duration_seconds{job="transaction",O}': 0.8}
    good: {'scrape_duration_seconds{job="transaction",O}': 0.01}
    at: 5m
    clear: 6m
    labels: {cluster: orders}
    says: A transaction of orders takes 800ms on average over 5 min
    missing: transaction
  CommitsHang:
    bad: {'resilience_postgresql_commit_wait_seconds{M}': 12}
    good: {'resilience_postgresql_commit_wait_seconds{M}': 0.1}
    labels: {cluster: orders, instance: pg-1}
    says: "Commits on pg-1 are blocked: one has waited 12s for a synchronous standby"
    missing: member
  GatewayLeadsNowhere:
    bad: {'haproxy_backend_active_servers{proxy="primary",O}': 0, 'haproxy_backend_active_servers{proxy="replicas",O}': 2}
    good: {'haproxy_backend_active_servers{proxy="primary",O}': 1, 'haproxy_backend_active_servers{proxy="replicas",O}': 0}
    labels: {cluster: orders, instance: observer}
    says: HAProxy on observer finds no primary
    missing: haproxy
  PoolWaits:
    bad:
      'resilience_health_measure{job="health",component="pgbouncer",measure="waiting",of="shop/app",unit="s",O}': 7
      'resilience_health_measure{job="health",component="pgbouncer",measure="connecting",of="shop/reports",unit="s",O}': 0
    good:
      'resilience_health_measure{job="health",component="pgbouncer",measure="waiting",of="shop/app",unit="s",O}': 0
      'resilience_health_measure{job="health",component="pgbouncer",measure="connecting",of="shop/reports",unit="s",O}': 0
    labels: {cluster: orders, instance: observer, pool: shop/app}
    says: A client has waited 7s for a connection of pool shop/app of PgBouncer on observer
    missing: agent
  ApplicationDown:
    interval: 5s
    before_for: 1m
    before: &serves {'resilience_health_status{job="health",component="application_readiness",status="pass",M}': 1}
    bad: &fails {'resilience_health_status{job="health",component="application_readiness",status="pass",M}': 0}
    good: *serves
    at: 50s
    labels: {cluster: orders}
    says: The application of orders has not been ready on any host for 55s
    missing: agent
  ApplicationUnwell:
    interval: 5s
    before_for: 1m
    before: *serves
    bad: *fails
    good: *serves
    at: 2m
    labels: {cluster: orders, instance: pg-1, endpoint: readiness}
    says: The readiness check of the application on pg-1 has failed for 2m 5s
    missing: agent
  DependencyLost:
    interval: 5s
    bad: {'resilience_health_measure{job="health",component="application_dependencies",measure="lost",of="rates",M}': 1}
    good: {'resilience_health_measure{job="health",component="application_dependencies",measure="lost",of="rates",M}': 0}
    at: 30s
    labels: {cluster: orders, dependency: rates}
    says: The external service rates does not answer 1 of the application's hosts
    missing: agent
  PostgresDown:
    bad: {'pg_up{job="postgresql",M}': 0}
    good: {'pg_up{job="postgresql",M}': 1}
    labels: {cluster: orders, instance: pg-1}
    says: PostgreSQL on pg-1 has refused logins for 30 s
    missing: postgresql
  MemberNotReady:
    bad: {'probe_success{job="ready",M}': 0}
    good: {'probe_success{job="ready",M}': 1}
    labels: {cluster: orders, instance: pg-1}
    says: pg-1 has not been ready for 30 s, seen from the observer
    missing: ready
  SessionsNearlyUsed:
    bad: {'resilience_postgresql_sessions{M}': 85, 'resilience_postgresql_sessions_max{M}': 97}
    good: {'resilience_postgresql_sessions{M}': 60, 'resilience_postgresql_sessions_max{M}': 97}
    labels: {cluster: orders, instance: pg-1}
    says: 87.63% of the connection slots of pg-1 are in use
    missing: member
  TransactionOld:
    bad: {'resilience_postgresql_transaction_seconds{M}': 3700}
    good: {'resilience_postgresql_transaction_seconds{M}': 3500}
    labels: {cluster: orders, instance: pg-1}
    says: A transaction on pg-1 is 1h 1m 40s old
    missing: member
  IdleInTransaction:
    bad: {'resilience_postgresql_idle_in_transaction_seconds{M}': 960}
    good: {'resilience_postgresql_idle_in_transaction_seconds{M}': 600}
    labels: {cluster: orders, instance: pg-1}
    says: A session on pg-1 has been idle in a transaction for 16m 0s
    missing: member
  SessionsBlocked:
    bad: {'resilience_postgresql_lock_wait_seconds{M}': 75}
    good: {'resilience_postgresql_lock_wait_seconds{M}': 30}
    labels: {cluster: orders, instance: pg-1}
    says: A session on pg-1 has waited 1m 15s for a lock
    missing: member
  DeadlocksRise:
    bad: {'resilience_postgresql_deadlocks_total{M}': '+1'}
    good: {'resilience_postgresql_deadlocks_total{M}': '+0'}
    at: 15m
    clear: 16m
    labels: {cluster: orders, instance: pg-1}
    says: 60 deadlocks on pg-1 within 15 min
    missing: member
  PreparedTransactionOld:
    bad: {'resilience_postgresql_prepared_transaction_seconds{M}': 4000}
    good: {'resilience_postgresql_prepared_transaction_seconds{M}': 0}
    labels: {cluster: orders, instance: pg-1}
    says: A prepared transaction on pg-1 is 1h 6m 40s old
    missing: member
  TransactionIdsRunOut:
    bad: {'resilience_postgresql_xid_age{M}': 1200000000}
    good: {'resilience_postgresql_xid_age{M}': 190000000}
    labels: {cluster: orders, instance: pg-1}
    says: pg-1 uses 1.2G transaction ids of 2.1G
    missing: member
  MultixactIdsRunOut:
    bad: {'resilience_postgresql_multixact_age{M}': 1200000000}
    good: {'resilience_postgresql_multixact_age{M}': 190000000}
    labels: {cluster: orders, instance: pg-1}
    says: pg-1 uses 1.2G multixact ids of 2.1G
    missing: member
  StorageUnreadable:
    bad: {'resilience_health_status{job="health",component="storage",status="fail",M}': 1}
    good: {'resilience_health_status{job="health",component="storage",status="fail",M}': 0}
    at: 1m
    labels: {cluster: orders, instance: pg-1}
    says: PostgreSQL on pg-1 cannot read its data
    missing: agent
  ChecksumFailures:
    interval: 5m
    before: {'resilience_postgresql_checksum_failures_total{M}': 0}
    before_for: 10m
    bad: {'resilience_postgresql_checksum_failures_total{M}': 1}
    good: {'resilience_postgresql_checksum_failures_total{M}': '+0'}
    at: 1h
    clear: 7h
    labels: {cluster: orders, instance: pg-1}
    says: 1 pages with wrong checksums on pg-1 within 6 h
    missing: member
  ServerBeganAnew:
    before:
      resilience_postgresql_start_timestamp_seconds{M}: 1000
      resilience_postgresql_commits_total{M}: 500
    before_for: 5m
    bad:
      resilience_postgresql_start_timestamp_seconds{M}: 1000
      resilience_postgresql_commits_total{M}: 3
    good:
      resilience_postgresql_start_timestamp_seconds{M}: 1000
      resilience_postgresql_commits_total{M}: '+3'
    at: 2m
    clear: 15m
    labels: {cluster: orders, instance: pg-1}
    says: PostgreSQL on pg-1 restarted, or recovered from a crash, within the last 10 min
    missing: member
  SettingsWaitForRestart:
    interval: 1m
    bad: {'resilience_postgresql_settings_pending_restart{M}': 2}
    good: {'resilience_postgresql_settings_pending_restart{M}': 0}
    at: 65m
    labels: {cluster: orders, instance: pg-1}
    says: 2 settings on pg-1 wait for a restart
    missing: member
  StandbyCutOff:
    bad: {'resilience_postgresql_receiver_streaming{M}': 0, 'resilience_postgresql_receiver_streaming{C,instance="pg-2"}': NaN}
    good: {'resilience_postgresql_receiver_streaming{M}': 1, 'resilience_postgresql_receiver_streaming{C,instance="pg-2"}': NaN}
    labels: {cluster: orders, instance: pg-1}
    says: Standby pg-1 has received no WAL for 30 s
    missing: member
  StandbyFarBehind:
    bad:
      resilience_postgresql_in_recovery{C,instance="pg-2"}: 0
      resilience_postgresql_wal_position_bytes{C,instance="pg-2"}: 1000000000
      resilience_postgresql_in_recovery{M}: 1
      resilience_postgresql_wal_position_bytes{M}: 500000000
    good:
      resilience_postgresql_in_recovery{C,instance="pg-2"}: 0
      resilience_postgresql_wal_position_bytes{C,instance="pg-2"}: 1000000000
      resilience_postgresql_in_recovery{M}: 1
      resilience_postgresql_wal_position_bytes{M}: 900000000
    labels: {cluster: orders, instance: pg-1}
    says: Standby pg-1 is 476.8MiB of WAL behind the primary
    missing: member
  ReplayPaused:
    bad: {'resilience_postgresql_replay_paused{M}': 1}
    good: {'resilience_postgresql_replay_paused{M}': 0}
    at: 12m
    labels: {cluster: orders, instance: pg-1}
    says: Replay on pg-1 has been paused for 10 min
    missing: member
  NoConfirmer:
    bad: {'resilience_postgresql_synchronous_wanted{M}': 1, 'resilience_postgresql_synchronous_confirmers{M}': 0}
    good: {'resilience_postgresql_synchronous_wanted{M}': 1, 'resilience_postgresql_synchronous_confirmers{M}': 1}
    labels: {cluster: orders, instance: pg-1}
    says: pg-1 has no synchronous standby
    missing: member
  CommitsUnprotected:
    bad: {'resilience_postgresql_settings_weakened{M}': 1}
    good: {'resilience_postgresql_settings_weakened{M}': 0}
    at: 6m
    labels: {cluster: orders, instance: pg-1}
    says: The protection of commits is switched off on pg-1
    missing: member
  NoStandbyLeft:
    bad:
      up{job="postgresql",M}: 1
      up{job="postgresql",C,instance="pg-2"}: 0
      resilience_postgresql_in_recovery{M}: 0
      resilience_postgresql_receiver_streaming{M}: NaN
    good:
      up{job="postgresql",M}: 1
      up{job="postgresql",C,instance="pg-2"}: 1
      resilience_postgresql_in_recovery{M}: 0
      resilience_postgresql_receiver_streaming{M}: NaN
      resilience_postgresql_receiver_streaming{C,instance="pg-2"}: 1
    labels: {cluster: orders}
    says: No standby of orders receives WAL
    missing: postgresql
  TimelinesDiffer:
    bad: {'resilience_postgresql_timeline{M}': 3, 'resilience_postgresql_timeline{C,instance="pg-2"}': 4}
    good: {'resilience_postgresql_timeline{M}': 4, 'resilience_postgresql_timeline{C,instance="pg-2"}': 4}
    at: 6m
    labels: {cluster: orders}
    says: The members of orders are on 2 different timelines
    missing: member
  SlotUnused:
    bad: {'resilience_slot_active{slot="pg_2",M}': 0, 'resilience_postgresql_in_recovery{M}': 0}
    good: {'resilience_slot_active{slot="pg_2",M}': 1, 'resilience_postgresql_in_recovery{M}': 0}
    at: 12m
    labels: {cluster: orders, instance: pg-1, slot: pg_2}
    says: Slot pg_2 on pg-1 has had no consumer for 10 min
    missing: member
  SlotNearlyLost:
    bad: {'resilience_slot_safe_bytes{slot="pg_2",M}': 500000000}
    good: {'resilience_slot_safe_bytes{slot="pg_2",M}': 9000000000}
    labels: {cluster: orders, instance: pg-1, slot: pg_2}
    says: Slot pg_2 on pg-1 will be lost after 476.8MiB more WAL
    missing: member
  SlotLost:
    bad: {'resilience_slot_lost{slot="pg_2",M}': 1}
    good: {'resilience_slot_lost{slot="pg_2",M}': 0}
    labels: {cluster: orders, instance: pg-1, slot: pg_2}
    says: Slot pg_2 on pg-1 is lost
    missing: member
  ArchivingFails:
    bad: {'resilience_postgresql_archive_failing{M}': 1, 'resilience_postgresql_in_recovery{M}': 0}
    good: {'resilience_postgresql_archive_failing{M}': 0, 'resilience_postgresql_in_recovery{M}': 0}
    labels: {cluster: orders, instance: pg-1}
    says: pg-1 has failed to archive WAL for 1 min
    missing: member
  ArchiveBacklog:
    bad: {'resilience_postgresql_archive_ready_files{M}': 70}
    good: {'resilience_postgresql_archive_ready_files{M}': 2}
    labels: {cluster: orders, instance: pg-1}
    says: 70 WAL segments on pg-1 wait for archiving
    missing: member
  ArchiveBehindObjective:
    bad: {'resilience_archive_safe_timestamp_seconds{R}': now-400}
    good: {'resilience_archive_safe_timestamp_seconds{R}': now-60}
    labels: {cluster: orders, repo: '1', stanza: orders}
    says: Repository 1 of orders lacks the commits of up to the last 6m 40s
    missing: archive
  ArchiveHasGaps:
    bad: {'resilience_archive_gaps{R}': 2}
    good: {'resilience_archive_gaps{R}': 0}
    labels: {cluster: orders, repo: '1', stanza: orders}
    says: 2 gaps in the WAL of repository 1 of orders
    missing: backups
  BackupDidNotPass:
    bad: {'resilience_backup_last_verdict{type="full",verdict="failed",R}': 1, 'resilience_backup_last_verdict{type="full",verdict="passed",R}': 0}
    good: {'resilience_backup_last_verdict{type="full",verdict="failed",R}': 0, 'resilience_backup_last_verdict{type="full",verdict="passed",R}': 1}
    labels: {cluster: orders, repo: '1', stanza: orders, type: full}
    says: The last full backup of orders into repository 1 did not pass
    missing: backups
  BackupOld:
    bad: {'resilience_backup_last_good_timestamp_seconds{type="incr",R}': now-12000}
    good: {'resilience_backup_last_good_timestamp_seconds{type="incr",R}': now-4000}
    labels: {cluster: orders, repo: '1', stanza: orders}
    says: The last good backup of orders in repository 1 is 3h 20m 0s old
    missing: backups
  FullBackupOld:
    bad:
      resilience_backup_last_good_timestamp_seconds{type="full",R}: now-110000
      resilience_backup_last_good_timestamp_seconds{type="incr",R}: now-1000
    good:
      resilience_backup_last_good_timestamp_seconds{type="full",R}: now-90000
      resilience_backup_last_good_timestamp_seconds{type="incr",R}: now-1000
    labels: {cluster: orders, repo: '1', stanza: orders}
    says: The last good full backup of orders in repository 1 is 1d 6h 33m 20s old
    missing: backups
  VerificationFailed:
    bad: {'resilience_verification_last_verdict{level="standard",verdict="failed",R}': 1}
    # Another member has run a later verification.
    good:
      resilience_verification_last_verdict{level="standard",verdict="failed",R}: 1
      resilience_verification_last_run_timestamp_seconds{level="standard",R}: 100
      resilience_verification_last_run_timestamp_seconds{level="standard",stanza="orders",repo="1",M}: 200
    labels: {cluster: orders, level: standard, repo: '1', stanza: orders}
    says: The last standard verification of orders, repository 1, failed
    missing: backups
  FastFailoverActed:
    bad: {'resilience_fast_failover_acted{O,member="pg-a1",observer="obs"}': 1}
    good: {'resilience_fast_failover_acted{O,member="pg-a1",observer="obs"}': 0}
    at: 1m
    labels: {cluster: orders, member: pg-a1, observer: obs}
    says: obs has run the fence agent of pg-a1, the silent primary of orders
    missing: node
  VerificationUnknown:
    bad: {'resilience_verification_last_verdict{level="standard",verdict="unknown",R}': 1}
    good: {'resilience_verification_last_verdict{level="standard",verdict="unknown",R}': 0}
    labels: {cluster: orders, level: standard, repo: '1', stanza: orders}
    says: The last standard verification of orders, repository 1, has no result
    missing: backups
  VerificationOld:
    bad:
      resilience_verification_last_good_timestamp_seconds{level="standard",R}: now-200000
      resilience_verification_last_good_timestamp_seconds{level="quick",R}: now-600
    good:
      resilience_verification_last_good_timestamp_seconds{level="standard",R}: now-80000
      resilience_verification_last_good_timestamp_seconds{level="quick",R}: now-600
    labels: {cluster: orders, repo: '1', stanza: orders}
    says: No backup of orders in repository 1 has passed a restore test for 2d 7h 33m 20s
    missing: backups
  RecoveryWindowMissing:
    interval: 1m
    bad: {'resilience_archive_looked_timestamp_seconds{R}': now, 'resilience_recovery_window_start_timestamp_seconds{R}': _}
    good: {'resilience_archive_looked_timestamp_seconds{R}': now, 'resilience_recovery_window_start_timestamp_seconds{R}': now-900000}
    at: 35m
    labels: {cluster: orders, instance: repo-1, repo: '1', stanza: orders}
    says: Repository 1 of orders has no backup that can be restored
    missing: backups
  RecoveryWindowShrank:
    interval: 15m
    before: {'resilience_recovery_window_start_timestamp_seconds{R}': now-3000000}
    before_for: 25h
    bad: {'resilience_recovery_window_start_timestamp_seconds{R}': now-1000000}
    good: {'resilience_recovery_window_start_timestamp_seconds{R}': now-3000000}
    at: 1h
    clear: 25h
    labels: {cluster: orders, instance: repo-1, repo: '1', stanza: orders}
    says: The recovery window of repository 1 of orders became 24d 3h 33m 20s shorter within a day
    missing: backups
  RecoveryForecastTooLong:
    interval: 1m
    bad: {'resilience_forecast_high_seconds{kind="restore",C,instance="repo-1",stanza="orders"}': 4000}
    good: {'resilience_forecast_high_seconds{kind="restore",C,instance="repo-1",stanza="orders"}': 900}
    at: 20m
    labels: {cluster: orders, kind: restore, stanza: orders}
    says: A recovery of orders (restore) may take 1h 6m 40s
    missing: backups
  RecoveryForecastOld:
    bad: {'resilience_forecast_timestamp_seconds{C,instance="repo-1",stanza="orders"}': now-800000}
    good: {'resilience_forecast_timestamp_seconds{C,instance="repo-1",stanza="orders"}': now-600000}
    labels: {cluster: orders, stanza: orders}
    says: Recovery times of orders have not been forecast for 9d 6h 13m 20s
    missing: backups
  RepositoryFills:
    interval: 5m
    bad: {'resilience_repository_size_bytes{R}': 1000, 'resilience_repository_free_bytes{R}': [350, -1]}
    good: {'resilience_repository_size_bytes{R}': 1000, 'resilience_repository_free_bytes{R}': 350}
    at: 3h
    clear: 26h
    labels: {cluster: orders, instance: repo-1, repo: '1', stanza: orders}
    says: Repository 1 of orders has 31.4% free and will be full within 4 days
    missing: backups
  RepositoryNearlyFull:
    bad: {'resilience_repository_size_bytes{R}': 1000, 'resilience_repository_free_bytes{R}': 70}
    good: {'resilience_repository_size_bytes{R}': 1000, 'resilience_repository_free_bytes{R}': 500}
    at: 6m
    labels: {cluster: orders, instance: repo-1, repo: '1', stanza: orders}
    says: Repository 1 of orders has 7% free
    missing: backups
  CatalogueCopyOld:
    bad: {'resilience_backup_catalogue_copied_timestamp_seconds{R}': now-100000}
    good: {'resilience_backup_catalogue_copied_timestamp_seconds{R}': now-4000}
    labels: {cluster: orders, repo: '1', stanza: orders}
    says: Repository 1 of orders has received no copy of the backup catalogue for 1d 3h 46m 40s
    missing: backups
  HostDown:
    bad: {'up{job="node",M}': 0}
    good: {'up{job="node",M}': 1}
    labels: {cluster: orders, instance: pg-1, job: node}
    says: Host pg-1 has not answered for 30 s
    missing: job
  DiskFills:
    interval: 1m
    bad: {'node_filesystem_size_bytes{fstype="ext4",mountpoint="/",M}': 1000, 'node_filesystem_avail_bytes{fstype="ext4",mountpoint="/",M}': [390, -1]}
    good: {'node_filesystem_size_bytes{fstype="ext4",mountpoint="/",M}': 1000, 'node_filesystem_avail_bytes{fstype="ext4",mountpoint="/",M}': 390}
    at: 40m
    clear: 7h
    labels: {cluster: orders, fstype: ext4, instance: pg-1, mountpoint: /}
    says: "/ on pg-1 has 35% free and will be full within a day"
    missing: node
  DiskNearlyFull:
    bad: {'node_filesystem_size_bytes{fstype="ext4",mountpoint="/",M}': 1000, 'node_filesystem_avail_bytes{fstype="ext4",mountpoint="/",M}': 60}
    good: {'node_filesystem_size_bytes{fstype="ext4",mountpoint="/",M}': 1000, 'node_filesystem_avail_bytes{fstype="ext4",mountpoint="/",M}': 600}
    labels: {cluster: orders, fstype: ext4, instance: pg-1, mountpoint: /}
    says: "/ on pg-1 has 6% free"
    missing: node
  InodesNearlyUsed:
    bad: {'node_filesystem_files{fstype="ext4",mountpoint="/",M}': 1000, 'node_filesystem_files_free{fstype="ext4",mountpoint="/",M}': 60}
    good: {'node_filesystem_files{fstype="ext4",mountpoint="/",M}': 1000, 'node_filesystem_files_free{fstype="ext4",mountpoint="/",M}': 600}
    labels: {cluster: orders, fstype: ext4, instance: pg-1, mountpoint: /}
    says: "/ on pg-1 has 6% of its inodes free"
    missing: node
  DiskReadOnly:
    before: {'node_filesystem_readonly{fstype="ext4",mountpoint="/",M}': 0}
    before_for: 5m
    bad: {'node_filesystem_readonly{fstype="ext4",mountpoint="/",M}': 1}
    good: {'node_filesystem_readonly{fstype="ext4",mountpoint="/",M}': 0}
    labels: {cluster: orders, fstype: ext4, instance: pg-1, mountpoint: /}
    says: "/ on pg-1 is mounted read-only"
    missing: node
  OutOfMemory:
    before: {'node_vmstat_oom_kill{M}': 4}
    before_for: 5m
    bad: {'node_vmstat_oom_kill{M}': 5}
    good: {'node_vmstat_oom_kill{M}': '+0'}
    at: 2m
    clear: 12m
    labels: {cluster: orders, instance: pg-1}
    says: The kernel of pg-1 killed 1 processes within 10 min because memory ran out
    missing: node
  MemoryLow:
    bad: {'node_memory_MemAvailable_bytes{M}': 30, 'node_memory_MemTotal_bytes{M}': 1000}
    good: {'node_memory_MemAvailable_bytes{M}': 300, 'node_memory_MemTotal_bytes{M}': 1000}
    at: 6m
    labels: {cluster: orders, instance: pg-1}
    says: pg-1 has 3% of its memory available
    missing: node
  ClockWrong:
    bad: {'node_time_seconds{job="node",M}': now-3, 'scrape_duration_seconds{job="node",M}': 0.5}
    good: {'node_time_seconds{job="node",M}': now-1, 'scrape_duration_seconds{job="node",M}': 0.5}
    at: 6m
    labels: {cluster: orders, instance: pg-1}
    says: The clock of pg-1 differs from the observer's clock by 2.5s
    missing: node
  ComponentUnwell:
    bad:
      'resilience_health_fault{job="health",component="clock",fault="own",M}': 1
      'resilience_health_status{job="health",component="clock",status="unknown",M}': 1
    good:
      'resilience_health_fault{job="health",component="clock",fault="own",M}': 1
      'resilience_health_status{job="health",component="clock",status="unknown",M}': 0
    at: 6m
    labels: {cluster: orders, instance: pg-1, component: clock}
    says: clock on pg-1 has been unhealthy for 5 min
    missing: agent
  FileChanged:
    bad: {'resilience_health_measure{job="health",component="files",measure="changed",of="/etc/pgbackrest.conf",M}': 1}
    good: {'resilience_health_measure{job="health",component="files",measure="changed",of="",M}': 0}
    at: 6m
    labels: {cluster: orders, instance: pg-1, file: /etc/pgbackrest.conf}
    says: /etc/pgbackrest.conf on pg-1 is not as Ansible wrote it
    missing: agent
  SettingUnused:
    bad: {'resilience_health_measure{job="health",component="configuration",measure="unused",of="work_mem",M}': 1}
    good: {'resilience_health_measure{job="health",component="configuration",measure="unused",of="restore_command",M}': 1}
    at: 6m
    labels: {cluster: orders, instance: pg-1, setting: work_mem}
    says: pg-1 does not use its configured work_mem
    missing: agent
  ConfigurationDrifts:
    bad:
      'resilience_configuration_differs{job="node",O,host="pg-1"}': 1
      'resilience_configuration_checked_timestamp_seconds{job="node",O}': 200
      'resilience_configuration_differs{job="node",C,instance="observer-2",host="pg-2"}': 1
      'resilience_configuration_checked_timestamp_seconds{job="node",C,instance="observer-2"}': 100
    good:
      'resilience_configuration_differs{job="node",O,host="pg-1"}': 0
      'resilience_configuration_checked_timestamp_seconds{job="node",O}': 200
      'resilience_configuration_differs{job="node",C,instance="observer-2",host="pg-2"}': 1
      'resilience_configuration_checked_timestamp_seconds{job="node",C,instance="observer-2"}': 100
    labels: {cluster: orders, instance: pg-1}
    says: The configuration of pg-1 differs from the inventory
    missing: node
  ConfigurationCheckOld:
    bad: {'resilience_configuration_checked_timestamp_seconds{job="node",O}': now-180000}
    good: {'resilience_configuration_checked_timestamp_seconds{job="node",O}': now-90000}
    labels: {cluster: orders}
    says: The hosts of orders were last compared with the inventory 2d 2h 0m 0s ago
    missing: node
  UnitFailed:
    bad: {'node_systemd_unit_state{name="resilience-verify@quick-1.service",state="failed",type="oneshot",M}': 1}
    good: {'node_systemd_unit_state{name="resilience-verify@quick-1.service",state="failed",type="oneshot",M}': 0}
    at: 6m
    labels: {cluster: orders, instance: pg-1, name: resilience-verify@quick-1.service, state: failed, type: oneshot}
    says: resilience-verify@quick-1.service on pg-1 failed
    missing: node
  UnitRestarts:
    bad: {'node_systemd_service_restart_total{name="pgbackrest.service",M}': '+15'}
    good: {'node_systemd_service_restart_total{name="pgbackrest.service",M}': '+0'}
    at: 12m
    clear: 11m
    labels: {cluster: orders, instance: pg-1, name: pgbackrest.service}
    says: pgbackrest.service on pg-1 restarted 600 times within 10 min
    missing: node
  CertificateExpires:
    bad: {'probe_ssl_earliest_cert_expiry{job="certificate",M}': now+1000000}
    good: {'probe_ssl_earliest_cert_expiry{job="certificate",M}': now+9000000}
    labels: {cluster: orders, instance: pg-1}
    says: The certificate of pg-1 expires in 11d 13h 46m 40s
    missing: certificate
  CertificateExpiresNow:
    bad: {'probe_ssl_earliest_cert_expiry{job="certificate",M}': now+100000}
    good: {'probe_ssl_earliest_cert_expiry{job="certificate",M}': now+1000000}
    labels: {cluster: orders, instance: pg-1}
    says: The certificate of pg-1 expires in 1d 3h 46m 40s
    missing: certificate
  ServiceUnmeasured:
    bad: {'resilience_transaction_committed{job="transaction",O}': _, 'up{job="transaction",O}': 0, 'scrape_duration_seconds{job="transaction",O}': 0.001}
    good: {'resilience_transaction_committed{job="transaction",O}': 1, 'up{job="transaction",O}': 1, 'scrape_duration_seconds{job="transaction",O}': 0.01}
    missing: itself
  TargetDown:
    bad: {'up{job="haproxy",O}': 0}
    good: {'up{job="haproxy",O}': 1}
    labels: {cluster: orders, instance: observer, job: haproxy}
    says: Prometheus has not reached haproxy on observer for 1 min
    missing: job
  JobMissing:
    bad: &without_certificates
      up{job="node",M}: 1
      up{job="postgresql",M}: 1
      up{job="transaction",O}: 1
      up{job="primary",M}: 1
      up{job="ready",M}: 1
      up{job="gateway",O}: 1
      up{job="haproxy",O}: 1
      up{job="health",M}: 1
      up{job="alertmanager",O}: 1
      up{job="prometheus",O}: 1
    good:
      <<: *without_certificates
      up{job="certificate",M}: 1
    clear: 8m
    labels: {job: certificate}
    says: Prometheus has no target for job certificate
    missing: itself
  MemberUnseen:
    bad: {'pg_up{job="postgresql",M}': 1, 'resilience_postgresql_in_recovery{M}': _}
    good: {'pg_up{job="postgresql",M}': 1, 'resilience_postgresql_in_recovery{M}': 0}
    labels: {cluster: orders, instance: pg-1, job: postgresql}
    says: The exporter on pg-1 logs in to PostgreSQL but cannot read its statistics
    missing: postgresql
  BackupMetricsOld:
    bad: {'resilience_backup_metrics_timestamp_seconds{C,instance="repo-1",stanza="orders"}': now-700}
    good: {'resilience_backup_metrics_timestamp_seconds{C,instance="repo-1",stanza="orders"}': now-50}
    labels: {cluster: orders, stanza: orders}
    says: The backup metrics of orders are 11m 40s old
    missing: backups
  BackupMetricsMissing:
    bad: {'resilience_backup_metrics_timestamp_seconds{C,instance="repo-1",stanza="orders"}': _}
    good: {'resilience_backup_metrics_timestamp_seconds{C,instance="repo-1",stanza="orders"}': now}
    at: 6m
    missing: itself
  ArchiveUnseen:
    bad: {'resilience_archive_known{C,instance="repo-1",stanza="orders",repo="2"}': 0, 'resilience_archive_known{R}': 1}
    good: {'resilience_archive_known{C,instance="repo-1",stanza="orders",repo="2"}': 1, 'resilience_archive_known{R}': 1}
    at: 16m
    labels: {cluster: orders, repo: '2', stanza: orders}
    says: It is unknown how much WAL repository 2 of orders has
    missing: backups
  ObjectivesMissing:
    bad: {'resilience:objective_rto_seconds': _}
    good: {'resilience:objective_rto_seconds': 3600}
    missing: itself
  ConfigurationRefused:
    bad: {'prometheus_config_last_reload_successful{job="prometheus",O}': 0}
    good: {'prometheus_config_last_reload_successful{job="prometheus",O}': 1}
    labels: {cluster: orders, instance: observer, job: prometheus}
    says: prometheus on observer refused its new configuration
    missing: prometheus
  RulesFail:
    bad: {'prometheus_rule_evaluation_failures_total{job="prometheus",rule_group="x",O}': '+1'}
    good: {'prometheus_rule_evaluation_failures_total{job="prometheus",rule_group="x",O}': '+0'}
    at: 5m
    clear: 6m
    labels: {cluster: orders, instance: observer}
    says: 20 evaluations of alert rules failed within 5 min
    missing: prometheus
  NotificationsFail:
    bad: {'alertmanager_notifications_failed_total{job="alertmanager",integration="webhook",O}': '+1'}
    good: {'alertmanager_notifications_failed_total{job="alertmanager",integration="webhook",O}': '+0'}
    at: 5m
    clear: 6m
    labels: {cluster: orders, instance: observer, integration: webhook}
    says: 20 notifications by webhook failed within 5 min
    missing: alertmanager
  AlertsDropped:
    bad: {'prometheus_notifications_dropped_total{job="prometheus",O}': '+1'}
    good: {'prometheus_notifications_dropped_total{job="prometheus",O}': '+0'}
    at: 13m
    clear: 6m
    labels: {cluster: orders, instance: observer}
    says: Prometheus could not send 20 alerts to Alertmanager within 5 min
    missing: prometheus

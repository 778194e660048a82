# Alert rules of role monitoring (fraiseql.resilience). docs/alerts.md explains each alert; `make docs` writes it from this file.
# tests/unit/roles/monitoring/ has four tests for each alert.
#
# severity: sev1 pages at once, sev2 must be handled today, sev3 is a ticket.
# class: what is at stake. Alerts of class `data` (data loss, backups) are never inhibited.
# Limits are in resilience:objective_*. The role writes them from the site's objectives.
# Missing data is not a fault of the service. It has alerts of its own, in the group unseen.
---
groups:

  # Whether the test transaction through the gateway was committed: 0 if it failed or timed out. Without an exporter, there is no value.
  - name: measured
    interval: 5s
    rules:
      - record: resilience:transaction_good
        expr: >-
          max by (cluster) (resilience_transaction_committed) or max by (cluster) (0 * (up{job="transaction"} == 1)) or max
          by (cluster) (0 * (scrape_duration_seconds{job="transaction"} > 2.5))

  # Share of failed transactions, for each window that the burn rates need.
  - name: measured_windows
    interval: 30s
    rules:
      - record: resilience:transaction_failed_ratio_5m
        expr: 1 - avg_over_time(resilience:transaction_good[5m])
      - record: resilience:transaction_failed_ratio_30m
        expr: 1 - avg_over_time(resilience:transaction_good[30m])
      - record: resilience:transaction_failed_ratio_1h
        expr: 1 - avg_over_time(resilience:transaction_good[1h])
      - record: resilience:transaction_failed_ratio_2h
        expr: 1 - avg_over_time(resilience:transaction_good[2h])
      - record: resilience:transaction_failed_ratio_6h
        expr: 1 - avg_over_time(resilience:transaction_good[6h])
      - record: resilience:transaction_failed_ratio_1d
        expr: 1 - avg_over_time(resilience:transaction_good[1d])
      - record: resilience:transaction_failed_ratio_3d
        expr: 1 - avg_over_time(resilience:transaction_good[3d])

  # Faults that applications notice.
  - name: service
    interval: 5s
    rules:
      - alert: TransactionsFail
        expr: resilience:transaction_good == 0
        for: 15s
        labels: {severity: sev1, class: service}
        annotations:
          summary: >-
            Applications cannot write to {{ $labels.cluster }}: no transaction was committed for 15 s
          description: >-
            Prometheus commits a test transaction through PgBouncer and HAProxy to the primary. The last
            attempts failed or timed out.
          next: >-
            Run the playbook status. If there is no primary, fail over. If commits are blocked, see
            CommitsHang. If the gateway is down, see GatewayDown.
          runbook_url: docs/alerts.md#transactionsfail
      - alert: GatewayDown
        expr: max by (cluster) (probe_success{job="gateway"}) == 0
        for: 15s
        labels: {severity: sev1, class: service}
        annotations:
          summary: All gateways of {{ $labels.cluster }} refuse connections
          description: Applications cannot reach the primary, even if it is healthy.
          next: Check pgbouncer.service and haproxy.service on each gateway host, and whether the host itself runs.
          runbook_url: docs/alerts.md#gatewaydown
      - alert: NoPrimary
        expr: sum by (cluster) (probe_success{job="primary"}) == 0
        for: 10s
        labels: {severity: sev1, class: service}
        annotations:
          summary: >-
            {{ $labels.cluster }} has no primary
          description: >-
            No health agent reports a primary. The primary is lost, hangs, is fenced, or cannot be reached
            from the observer.
          next: >-
            Run the playbook status, then decide between switchover, failover and restore. Fence the old
            primary before you promote another member.
          runbook_url: docs/alerts.md#noprimary
      - alert: TwoPrimaries
        expr: sum by (cluster) (probe_success{job="primary"}) > 1
        for: 10s
        labels: {severity: sev1, class: data}
        annotations:
          summary: >-
            {{ $value }} members of {{ $labels.cluster }} accept writes as primary
          description: Writes to one of them will be lost. The gateway refuses new sessions meanwhile.
          next: Fence the wrong primary first (runbook split_brain). A newer timeline does not prove which one is right.
          runbook_url: docs/alerts.md#twoprimaries
      - alert: FastFailoverActed
        expr: max by (cluster, member, observer) (resilience_fast_failover_acted) == 1
        labels: {severity: sev2, class: member}
        annotations:
          summary: >-
            {{ $labels.observer }} has run the fence agent of {{ $labels.member }}, the silent primary of {{ $labels.cluster }}
          description: The host may be off. The fast failover fences no other primary until the playbook rejoin has run.
          next: >-
            Read journalctl --unit resilience-fast-failover on the observer. Repair the host, switch it on, and run the
            playbook rejoin.
          runbook_url: docs/alerts.md#fastfailoveracted
      - alert: BudgetBurnsFast
        expr: >-
          resilience:transaction_failed_ratio_1h > 14.4 * scalar(resilience:objective_failed_ratio) and
          resilience:transaction_failed_ratio_5m > 14.4 * scalar(resilience:objective_failed_ratio) and
          count_over_time(resilience:transaction_good[1h]) - sum_over_time(resilience:transaction_good[1h]) >= 4
        labels: {severity: sev1, class: service}
        annotations:
          summary: >-
            {{ $value | humanizePercentage }} of the transactions of {{ $labels.cluster }} failed within 1
            h, over 14.4 times what the objective allows
          description: At this rate, the error budget of a month is used up in two days.
          next: >-
            Find what the failed transactions have in common. Read the logs of the primary and of PgBouncer,
            and check recent changes.
          runbook_url: docs/alerts.md#budgetburnsfast
      - alert: BudgetBurns
        expr: >-
          resilience:transaction_failed_ratio_6h > 6 * scalar(resilience:objective_failed_ratio) and
          resilience:transaction_failed_ratio_30m > 6 * scalar(resilience:objective_failed_ratio) and
          count_over_time(resilience:transaction_good[6h]) - sum_over_time(resilience:transaction_good[6h]) >= 4
        labels: {severity: sev2, class: service}
        annotations:
          summary: >-
            {{ $value | humanizePercentage }} of the transactions of {{ $labels.cluster }} failed within 6
            h, over 6 times what the objective allows
          description: 5 % of a month's error budget was used within 6 h, and failures continue.
          next: Look for a pattern in the failures by hour, host and running jobs. See also BudgetBurnsFast.
          runbook_url: docs/alerts.md#budgetburns
      - alert: BudgetBurnsSlowly
        expr: >-
          resilience:transaction_failed_ratio_1d > 3 * scalar(resilience:objective_failed_ratio) and
          resilience:transaction_failed_ratio_2h > 3 * scalar(resilience:objective_failed_ratio)
        labels: {severity: sev3, class: service}
        annotations:
          summary: >-
            {{ $value | humanizePercentage }} of the transactions of {{ $labels.cluster }} failed within a
            day, over 3 times what the objective allows
          description: 10 % of a month's error budget was used within a day, and failures continue.
          next: Find and repair the cause this week.
          runbook_url: docs/alerts.md#budgetburnsslowly
      - alert: BudgetWillNotLast
        expr: >-
          resilience:transaction_failed_ratio_3d > scalar(resilience:objective_failed_ratio) and
          resilience:transaction_failed_ratio_6h > scalar(resilience:objective_failed_ratio)
        labels: {severity: sev3, class: service}
        annotations:
          summary: >-
            {{ $value | humanizePercentage }} of the transactions of {{ $labels.cluster }} failed within 3
            days, more than the objective allows
          description: >-
            Over 10 % of a month's error budget was used within 3 days. At this rate, the objective will be
            missed.
          next: Postpone risky changes until the cause is found.
          runbook_url: docs/alerts.md#budgetwillnotlast
      - alert: TransactionsSlow
        expr: avg by (cluster) (avg_over_time(scrape_duration_seconds{job="transaction"}[5m])) > 0.5
        for: 1m
        labels: {severity: sev2, class: service}
        annotations:
          summary: A transaction of {{ $labels.cluster }} takes {{ $value | humanizeDuration }} on average over 5 min
          description: >-
            A test transaction through the gateway normally takes milliseconds. Slow storage, a slow
            synchronous standby or a full pool can cause this.
          next: >-
            Read the wait events in pg_stat_activity on the primary. IO:WALSync means storage, IPC:SyncRep
            means a standby.
          runbook_url: docs/alerts.md#transactionsslow
      - alert: CommitsHang
        expr: max by (cluster, instance) (resilience_postgresql_commit_wait_seconds) > 10
        labels: {severity: sev1, class: service}
        annotations:
          summary: >-
            Commits on {{ $labels.instance }} are blocked: one has waited {{ $value | humanizeDuration }}
            for a synchronous standby
          description: >-
            No synchronous standby confirms commits, and no timeout ends the wait. If you cancel such a
            commit, only the primary has its data.
          next: >-
            Start a synchronous standby or pg_receivewal again. Switching synchronous replication off
            (resilience_protection) can lose data.
          runbook_url: docs/alerts.md#commitshang
      - alert: GatewayLeadsNowhere
        expr: sum by (cluster, instance) (haproxy_backend_active_servers{proxy="primary"}) == 0
        for: 15s
        labels: {severity: sev1, class: service}
        annotations:
          summary: HAProxy on {{ $labels.instance }} finds no primary
          description: If NoPrimary does not fire too, the gateway is cut off from the members.
          next: On the gateway, run curl http://MEMBER:8008/primary for each member.
          runbook_url: docs/alerts.md#gatewayleadsnowhere
      - alert: PoolWaits
        # From the health agent, because the PgBouncer exporter of Debian 12 does not work with its PgBouncer.
        expr: >-
          max by (cluster, instance, pool)
          (label_replace(resilience_health_measure{component="pgbouncer",measure=~"waiting|connecting"}, "pool", "$1", "of", "(.*)"))
          > 5
        for: 30s
        labels: {severity: sev2, class: service}
        annotations:
          summary: >-
            A client has waited {{ $value | humanizeDuration }} for a connection of pool {{ $labels.pool }} of PgBouncer
            on {{ $labels.instance }}
          description: >-
            The pool's name is its database and its role. All of its server connections are in use, or PgBouncer cannot
            open new ones.
          next: >-
            Run SHOW POOLS and SHOW SERVERS on PgBouncer's console. Then look for long transactions on the
            primary, or on the standbys if the database ends in _readonly.
          runbook_url: docs/alerts.md#poolwaits

  # The application's own web addresses, which the health agent of its host asks.
  - name: application
    interval: 5s
    rules:
      # When each address last answered. It has no value until the application was ready for the first time, so its setup fires no alert.
      # Without an answer of the agent, the last value stays.
      - record: resilience:application_passed_timestamp_seconds
        expr: >-
          (time() * (max by (cluster, instance, endpoint)
          (label_replace(resilience_health_status{job="health",component=~"application_.+",status=~"pass|warn"},
          "endpoint", "$1", "component", "application_(.+)")) == 1)
          or last_over_time(resilience:application_passed_timestamp_seconds[1d]))
          and on (cluster, instance, endpoint) resilience:objective_application_seconds
      - alert: ApplicationDown
        expr: >-
          min by (cluster) (time() - resilience:application_passed_timestamp_seconds{endpoint="readiness"})
          > on (cluster) resilience:objective_application_outage_seconds
        labels: {severity: sev1, class: service}
        annotations:
          summary: The application of {{ $labels.cluster }} has not been ready on any host for {{ $value | humanizeDuration }}
          description: Users get no answer, or only errors. Transactions of the database still commit.
          next: Run the playbook detect. Then start the application with the runbook application_crashed.
          runbook_url: docs/alerts.md#applicationdown
      - alert: ApplicationUnwell
        # If the application is not ready, its other addresses add nothing.
        expr: >-
          (time() - resilience:application_passed_timestamp_seconds{endpoint="readiness"}
          > on (cluster, instance, endpoint) resilience:objective_application_seconds)
          or on (cluster, instance)
          (time() - resilience:application_passed_timestamp_seconds
          > on (cluster, instance, endpoint) resilience:objective_application_seconds)
        labels: {severity: sev2, class: host}
        annotations:
          summary: >-
            The {{ $labels.endpoint }} check of the application on {{ $labels.instance }} has failed for {{ $value | humanizeDuration }}
          description: The application does not run on this host, hangs, or cannot reach the database. Other hosts may still serve users.
          next: Read its journal on that host. Then start it with the runbook application_crashed.
          runbook_url: docs/alerts.md#applicationunwell
      - alert: DependencyLost
        expr: >-
          sum by (cluster, dependency) (label_replace(
          resilience_health_measure{job="health",component="application_dependencies",measure="lost"}, "dependency", "$1", "of", "(.*)")) > 0
        for: 30s
        labels: {severity: sev2, class: service}
        annotations:
          summary: The external service {{ $labels.dependency }} does not answer {{ $value }} of the application's hosts
          description: Requests that need this service fail or wait. A restart of the application does not help.
          next: Run the playbook detect. Then call the service's operator, as the runbook dependency_lost says.
          runbook_url: docs/alerts.md#dependencylost

  # PostgreSQL on each member.
  - name: members
    interval: 15s
    rules:
      - alert: PostgresDown
        expr: max by (cluster, instance) (pg_up{job="postgresql"}) == 0
        for: 30s
        labels: {severity: sev2, class: member}
        annotations:
          summary: PostgreSQL on {{ $labels.instance }} has refused logins for 30 s
          description: >-
            The host answers, but PostgreSQL is down, is starting, or refuses the login. If this was the
            primary, NoPrimary fires too.
          next: Read PostgreSQL's log. A crashed primary stays down on purpose until someone runs the playbook failover.
          runbook_url: docs/alerts.md#postgresdown
      - alert: MemberNotReady
        expr: max by (cluster, instance) (probe_success{job="ready"}) == 0
        for: 30s
        labels: {severity: sev2, class: member}
        annotations:
          summary: >-
            {{ $labels.instance }} has not been ready for 30 s, seen from the observer
          description: >-
            The member's health agent does not answer, or reports that PostgreSQL hangs, is fenced or cannot
            be checked.
          next: Run curl http://MEMBER:8008/readyz. The field output gives the reason.
          runbook_url: docs/alerts.md#membernotready
      - alert: SessionsNearlyUsed
        expr: max by (cluster, instance) (resilience_postgresql_sessions / resilience_postgresql_sessions_max) > 0.8
        for: 2m
        labels: {severity: sev2, class: member}
        annotations:
          summary: >-
            {{ $value | humanizePercentage }} of the connection slots of {{ $labels.instance }} are in use
          description: >-
            At 100 %, applications are refused. Superusers can still log in, and pg_isready still reports
            success.
          next: Group pg_stat_activity by usename and state. End idle sessions, and lower the pool sizes.
          runbook_url: docs/alerts.md#sessionsnearlyused
      - alert: TransactionOld
        expr: max by (cluster, instance) (resilience_postgresql_transaction_seconds) > 3600
        labels: {severity: sev3, class: member}
        annotations:
          summary: A transaction on {{ $labels.instance }} is {{ $value | humanizeDuration }} old
          description: >-
            It prevents vacuum from removing dead rows, and it may hold locks. A dump of a large database is
            such a transaction, too.
          next: >-
            Sort pg_stat_activity by xact_start and ask the owner of the session. End it with
            pg_terminate_backend if it is not needed.
          runbook_url: docs/alerts.md#transactionold
      - alert: IdleInTransaction
        expr: max by (cluster, instance) (resilience_postgresql_idle_in_transaction_seconds) > 900
        labels: {severity: sev3, class: member}
        annotations:
          summary: >-
            A session on {{ $labels.instance }} has been idle in a transaction for {{ $value |
            humanizeDuration }}
          description: An application did not commit, or it hangs between two statements. Its locks remain.
          next: Find the application by application_name. Set idle_in_transaction_session_timeout for its role.
          runbook_url: docs/alerts.md#idleintransaction
      - alert: SessionsBlocked
        expr: max by (cluster, instance) (resilience_postgresql_lock_wait_seconds) > 60
        labels: {severity: sev2, class: member}
        annotations:
          summary: A session on {{ $labels.instance }} has waited {{ $value | humanizeDuration }} for a lock
          description: >-
            Other sessions queue behind it. A schema change that waits for a long transaction blocks all
            later queries on that table.
          next: >-
            Find the blocking session with pg_blocking_pids(). Cancel a waiting schema change first, then
            end the blocking session.
          runbook_url: docs/alerts.md#sessionsblocked
      - alert: DeadlocksRise
        expr: max by (cluster, instance) (increase(resilience_postgresql_deadlocks_total[15m])) > 5
        labels: {severity: sev3, class: member}
        annotations:
          summary: >-
            {{ $value | printf "%.0f" }} deadlocks on {{ $labels.instance }} within 15 min
          description: >-
            Transactions take locks in different orders. Each deadlock is a failed transaction of an
            application.
          next: Read the server's log, which names both statements of each deadlock.
          runbook_url: docs/alerts.md#deadlocksrise
      - alert: PreparedTransactionOld
        expr: max by (cluster, instance) (resilience_postgresql_prepared_transaction_seconds) > 3600
        labels: {severity: sev3, class: member}
        annotations:
          summary: A prepared transaction on {{ $labels.instance }} is {{ $value | humanizeDuration }} old
          description: >-
            It holds locks and prevents vacuum until it is committed or rolled back by name. A disconnect
            does not end it.
          next: >-
            Find it in pg_prepared_xacts. Run COMMIT PREPARED or ROLLBACK PREPARED, as its transaction
            manager decides.
          runbook_url: docs/alerts.md#preparedtransactionold
      - alert: TransactionIdsRunOut
        expr: max by (cluster, instance) (resilience_postgresql_xid_age) > 2 ^ 30
        labels: {severity: sev2, class: member}
        annotations:
          summary: >-
            {{ $labels.instance }} uses {{ $value | humanize }} transaction ids of 2.1G
          description: >-
            Autovacuum should have frozen old rows at 200 million. At 2.1 billion, PostgreSQL refuses to
            write.
          next: End old transactions, prepared transactions and unused slots. Then run VACUUM on the oldest tables.
          runbook_url: docs/alerts.md#transactionidsrunout
      - alert: MultixactIdsRunOut
        expr: max by (cluster, instance) (resilience_postgresql_multixact_age) > 2 ^ 30
        labels: {severity: sev2, class: member}
        annotations:
          summary: >-
            {{ $labels.instance }} uses {{ $value | humanize }} multixact ids of 2.1G
          description: >-
            PostgreSQL needs these ids for rows that several transactions lock at once. When they run out,
            it refuses to write.
          next: Run VACUUM on the tables with the oldest relminmxid.
          runbook_url: docs/alerts.md#multixactidsrunout
      - alert: ChecksumFailures
        expr: max by (cluster, instance) (increase(resilience_postgresql_checksum_failures_total[6h])) > 0
        labels: {severity: sev1, class: data}
        annotations:
          summary: >-
            {{ $value | printf "%.0f" }} pages with wrong checksums on {{ $labels.instance }} within 6 h
          description: >-
            The storage returned damaged data. Queries that read such a page fail, and new backups contain
            the damage.
          next: >-
            Do not restart the server. Check a standby. If it is clean, switch over, then restore this
            member. Verify the backups with the playbook verify.
          runbook_url: docs/alerts.md#checksumfailures
      - alert: StorageUnreadable
        expr: max by (cluster, instance) (resilience_health_status{job="health",component="storage",status="fail"}) == 1
        labels: {severity: sev1, class: data}
        annotations:
          summary: PostgreSQL on {{ $labels.instance }} cannot read its data
          description: >-
            The storage reports input/output errors for a tablespace. Only queries that read the damaged
            blocks fail.
          next: >-
            Read the tablespace in the agent's /healthz and the device in the kernel's log. Switch over to a
            healthy member, replace the storage, then rejoin this member.
          runbook_url: docs/alerts.md#storageunreadable
      - alert: ServerBeganAnew
        expr: (changes(resilience_postgresql_start_timestamp_seconds[10m]) > 0) or (resets(resilience_postgresql_commits_total[10m]) > 0)
        labels: {severity: sev3, class: member}
        annotations:
          summary: PostgreSQL on {{ $labels.instance }} restarted, or recovered from a crash, within the last 10 min
          description: The crash of one backend ends all sessions.
          next: Read the server's log. "terminated by signal 9" usually means that the kernel ran out of memory.
          runbook_url: docs/alerts.md#serverbegananew
      - alert: SettingsWaitForRestart
        expr: max by (cluster, instance) (resilience_postgresql_settings_pending_restart) > 0
        for: 1h
        labels: {severity: sev3, class: member}
        annotations:
          summary: >-
            {{ $value }} settings on {{ $labels.instance }} wait for a restart
          description: >-
            The running server differs from its configuration. A mistake in these settings shows only at the
            next restart.
          next: >-
            Run the playbook site with --check. Its last lines name the settings, the safe order of restarts
            and the next command.
          runbook_url: docs/alerts.md#settingswaitforrestart

  # Replication from the primary to its standbys.
  - name: replication
    interval: 15s
    rules:
      - alert: StandbyCutOff
        expr: max by (cluster, instance) (resilience_postgresql_receiver_streaming) == 0
        for: 30s
        labels: {severity: sev2, class: member}
        annotations:
          summary: Standby {{ $labels.instance }} has received no WAL for 30 s
          description: >-
            The standby runs, but has no connection to the primary. The lag that it reports itself stays 0
            meanwhile.
          next: >-
            Read its log for the reason, such as a missing primary, a wrong password, a lost slot or removed
            WAL. It catches up by itself if the archive has the WAL.
          runbook_url: docs/alerts.md#standbycutoff
      - alert: StandbyFarBehind
        expr: >-
          max by (cluster) (resilience_postgresql_wal_position_bytes and on (cluster, instance)
          resilience_postgresql_in_recovery == 0) - on (cluster) group_right () (max by (cluster, instance)
          (resilience_postgresql_wal_position_bytes and on (cluster, instance) resilience_postgresql_in_recovery == 1)) >
          256 * 1024 * 1024
        for: 1m
        labels: {severity: sev2, class: member}
        annotations:
          summary: Standby {{ $labels.instance }} is {{ $value | humanize1024 }}B of WAL behind the primary
          description: A failover to this standby takes longer, or loses the missing transactions.
          next: >-
            Check whether it is cut off (StandbyCutOff) or paused (ReplayPaused). If neither, look for slow
            storage or a conflicting query.
          runbook_url: docs/alerts.md#standbyfarbehind
      - alert: ReplayPaused
        expr: max by (cluster, instance) (resilience_postgresql_replay_paused) == 1
        for: 10m
        labels: {severity: sev2, class: member}
        annotations:
          summary: Replay on {{ $labels.instance }} has been paused for 10 min
          description: The standby receives WAL but does not apply it. This collection pauses replay for seconds only.
          next: Run SELECT pg_wal_replay_resume() on it, unless a person paused it for a restore.
          runbook_url: docs/alerts.md#replaypaused
      - alert: NoConfirmer
        expr: >-
          max by (cluster, instance) (resilience_postgresql_synchronous_wanted == 1 and
          resilience_postgresql_synchronous_confirmers == 0)
        for: 15s
        labels: {severity: sev1, class: service}
        annotations:
          summary: >-
            {{ $labels.instance }} has no synchronous standby
          description: The next commit will be blocked, or is blocked already (CommitsHang).
          next: >-
            Start a standby of the region or pg_receivewal again. StandbyCutOff and HostDown name the
            missing one.
          runbook_url: docs/alerts.md#noconfirmer
      - alert: CommitsUnprotected
        expr: max by (cluster, instance) (resilience_postgresql_settings_weakened) > 0
        for: 5m
        labels: {severity: sev2, class: member}
        annotations:
          summary: The protection of commits is switched off on {{ $labels.instance }}
          description: >-
            synchronous_standby_names is empty, synchronous_commit is off or local, or fsync is off. As primary, this
            member can lose acknowledged commits.
          next: >-
            Run the playbook status, which names the setting. If a failover or a restore left no synchronous standby, run
            the playbook rejoin. Otherwise, once a standby streams, remove the setting on this member with ALTER SYSTEM
            RESET, then run SELECT pg_reload_conf().
          runbook_url: docs/alerts.md#commitsunprotected
      - alert: NoStandbyLeft
        expr: >-
          (count by (cluster) (resilience_postgresql_receiver_streaming == 1) or 0 * count by (cluster)
          (resilience_postgresql_in_recovery)) == 0 and on (cluster) count by (cluster) (up{job="postgresql"}) > 1
        for: 1m
        labels: {severity: sev2, class: data}
        annotations:
          summary: No standby of {{ $labels.cluster }} receives WAL
          description: If the primary fails now, only a restore helps, and WAL that is not archived is lost.
          next: Bring one standby back first. The playbook rejoin repairs or rebuilds it.
          runbook_url: docs/alerts.md#nostandbyleft
      - alert: TimelinesDiffer
        expr: count by (cluster) (count_values by (cluster) ("timeline", resilience_postgresql_timeline)) > 1
        for: 5m
        labels: {severity: sev2, class: data}
        annotations:
          summary: The members of {{ $labels.cluster }} are on {{ $value }} different timelines
          description: >-
            After a promotion, every standby must follow the new timeline. A member on an old timeline may
            have different rows.
          next: Find the member with the playbook status, and repair it with the playbook rejoin.
          runbook_url: docs/alerts.md#timelinesdiffer
      - alert: SlotUnused
        expr: >-
          max by (cluster, instance, slot) (resilience_slot_active == 0 and on (cluster, instance)
          resilience_postgresql_in_recovery == 0)
        for: 10m
        labels: {severity: sev2, class: member}
        annotations:
          summary: Slot {{ $labels.slot }} on {{ $labels.instance }} has had no consumer for 10 min
          description: The primary keeps WAL for this slot, up to a limit. Then the slot is lost.
          next: Start its consumer again, or drop the slot if the consumer no longer exists.
          runbook_url: docs/alerts.md#slotunused
      - alert: SlotNearlyLost
        expr: min by (cluster, instance, slot) (resilience_slot_safe_bytes) < 1024 * 1024 * 1024
        for: 1m
        labels: {severity: sev2, class: member}
        annotations:
          summary: >-
            Slot {{ $labels.slot }} on {{ $labels.instance }} will be lost after {{ $value | humanize1024
            }}B more WAL
          description: Its consumer is too far behind, and the limit max_slot_wal_keep_size is near.
          next: >-
            Start the consumer again now. Without the slot, a standby needs the archive, and
            pg_receivewal starts again from the current position.
          runbook_url: docs/alerts.md#slotnearlylost
      - alert: SlotLost
        expr: max by (cluster, instance, slot) (resilience_slot_lost) == 1
        labels: {severity: sev2, class: member}
        annotations:
          summary: Slot {{ $labels.slot }} on {{ $labels.instance }} is lost
          description: The primary has removed the WAL that the slot's consumer needs.
          next: >-
            A standby catches up from the archive, or the playbook rejoin rebuilds it. The playbook site
            creates the slot again.
          runbook_url: docs/alerts.md#slotlost

  # Whether a restore would work, how long it would take, and how much data it would lose.
  - name: recovery
    interval: 15s
    rules:
      - alert: ArchivingFails
        expr: >-
          max by (cluster, instance) (resilience_postgresql_archive_failing and on (cluster, instance)
          resilience_postgresql_in_recovery == 0) == 1
        for: 1m
        labels: {severity: sev2, class: data}
        annotations:
          summary: >-
            {{ $labels.instance }} has failed to archive WAL for 1 min
          description: WAL collects on the primary's disk, and is lost if the primary is lost.
          next: >-
            Read pgBackRest's error in the server's log. Check whether the repository is full, its
            certificate is valid, and its host answers.
          runbook_url: docs/alerts.md#archivingfails
      - alert: ArchiveBacklog
        expr: max by (cluster, instance) (resilience_postgresql_archive_ready_files) > 64
        for: 2m
        labels: {severity: sev2, class: data}
        annotations:
          summary: >-
            {{ $value }} WAL segments on {{ $labels.instance }} wait for archiving
          description: >-
            64 segments are 1 GiB. Archiving is slower than the primary writes, so pg_wal and the possible
            loss grow.
          next: >-
            Check whether archiving fails (ArchivingFails) or is slow because of the network, compression or
            the second repository.
          runbook_url: docs/alerts.md#archivebacklog
      - alert: ArchiveBehindObjective
        expr: >-
          time() - max by (cluster, stanza, repo) (resilience_archive_safe_timestamp_seconds) >
          scalar(resilience:objective_rpo_seconds)
        for: 2m
        labels: {severity: sev1, class: data}
        annotations:
          summary: >-
            Repository {{ $labels.repo }} of {{ $labels.stanza }} lacks the commits of up to the last {{
            $value | humanizeDuration }}
          description: If all members were lost now, the loss could exceed the objective (rpo_seconds).
          next: Check ArchivingFails and ArchiveBacklog for the primary, and BackupMetricsOld for the repository host.
          runbook_url: docs/alerts.md#archivebehindobjective
      - alert: ArchiveHasGaps
        expr: max by (cluster, stanza, repo) (resilience_archive_gaps) > 0
        labels: {severity: sev1, class: data}
        annotations:
          summary: >-
            {{ $value }} gaps in the WAL of repository {{ $labels.repo }} of {{ $labels.stanza }}
          description: Backups from before a gap cannot restore any time after it.
          next: After a failover, run the playbook rejoin at once. If a gap remains, take a full backup, and find out who removed the WAL.
          runbook_url: docs/alerts.md#archivehasgaps
      - alert: BackupDidNotPass
        expr: max by (cluster, stanza, repo, type) (resilience_backup_last_verdict{verdict=~"failed|unknown"}) == 1
        labels: {severity: sev2, class: data}
        annotations:
          summary: >-
            The last {{ $labels.type }} backup of {{ $labels.stanza }} into repository {{ $labels.repo }}
            did not pass
          description: The backup failed, or could not be checked. The backup before it is still usable.
          next: >-
            Read journalctl --unit 'resilience-backup@*' on the repository host, or else on the primary.
            Take a new backup with the playbook backup.
          runbook_url: docs/alerts.md#backupdidnotpass
      - alert: BackupOld
        expr: >-
          time() - max by (cluster, stanza, repo) (resilience_backup_last_good_timestamp_seconds) > on (repo) group_left ()
          resilience:objective_backup_age_seconds
        labels: {severity: sev2, class: data}
        annotations:
          summary: >-
            The last good backup of {{ $labels.stanza }} in repository {{ $labels.repo }} is {{ $value |
            humanizeDuration }} old
          description: At least one scheduled backup is missing. A restore has to replay all WAL since the last backup.
          next: >-
            Run systemctl list-timers 'resilience-backup@*' on the repository host. Take a backup with the
            playbook backup.
          runbook_url: docs/alerts.md#backupold
      - alert: FullBackupOld
        # Without any good full backup in the catalogue, the age of the oldest backup counts.
        expr: >-
          time() - (max by (cluster, stanza, repo) (resilience_backup_last_good_timestamp_seconds{type="full"}) or max by
          (cluster, stanza, repo) (resilience_recovery_window_start_timestamp_seconds)) > on (repo) group_left ()
          resilience:objective_full_backup_age_seconds
        labels: {severity: sev2, class: data}
        annotations:
          summary: >-
            The last good full backup of {{ $labels.stanza }} in repository {{ $labels.repo }} is {{ $value
            | humanizeDuration }} old
          description: All incremental backups since then depend on it.
          next: Take one with the playbook backup and -e resilience_backup_type=full. See also BackupOld.
          runbook_url: docs/alerts.md#fullbackupold
      - alert: VerificationFailed
        # Members take turns, so a newer result of another host counts instead.
        expr: >-
          max by (cluster, stanza, repo, level) (resilience_verification_last_verdict{verdict="failed"}
          unless on (cluster, instance, repo, level) (resilience_verification_last_run_timestamp_seconds < on (cluster, repo, level)
          group_left () max by (cluster, repo, level) (resilience_verification_last_run_timestamp_seconds))) == 1
        labels: {severity: sev1, class: data}
        annotations:
          summary: >-
            The last {{ $labels.level }} verification of {{ $labels.stanza }}, repository {{ $labels.repo
            }}, failed
          description: A backup is damaged or could not be restored.
          next: >-
            The playbook status shows the reasons. Verify another backup, and each other repository, now.
            Then take a full backup.
          runbook_url: docs/alerts.md#verificationfailed
      - alert: VerificationUnknown
        expr: >-
          max by (cluster, stanza, repo, level) (resilience_verification_last_verdict{verdict="unknown"}
          unless on (cluster, instance, repo, level) (resilience_verification_last_run_timestamp_seconds < on (cluster, repo, level)
          group_left () max by (cluster, repo, level) (resilience_verification_last_run_timestamp_seconds))) == 1
        labels: {severity: sev3, class: data}
        annotations:
          summary: >-
            The last {{ $labels.level }} verification of {{ $labels.stanza }}, repository {{ $labels.repo
            }}, has no result
          description: The backup could not be checked completely, so it is not proven.
          next: >-
            Read journalctl --unit 'resilience-verify@*' on the repository host, or else on the members.
            Common reasons are missing disk space, a missing manifest or a timeout.
          runbook_url: docs/alerts.md#verificationunknown
      - alert: VerificationOld
        # Without any successful test, the age of the oldest backup counts.
        expr: >-
          time() - (max by (cluster, stanza, repo)
          (resilience_verification_last_good_timestamp_seconds{level!="quick"}) or max by (cluster, stanza, repo)
          (resilience_recovery_window_start_timestamp_seconds)) > on (repo) group_left ()
          resilience:objective_verification_age_seconds
        labels: {severity: sev2, class: data}
        annotations:
          summary: >-
            No backup of {{ $labels.stanza }} in repository {{ $labels.repo }} has passed a restore test for {{
            $value | humanizeDuration }}
          description: Without restore tests, it is unknown whether the backups can be restored.
          next: >-
            Run systemctl list-timers 'resilience-verify@*' on the repository host. Start a test with the
            playbook verify.
          runbook_url: docs/alerts.md#verificationold
      - alert: RecoveryWindowMissing
        expr: >-
          resilience_archive_looked_timestamp_seconds unless on (cluster, stanza, repo)
          resilience_recovery_window_start_timestamp_seconds
        for: 30m
        labels: {severity: sev1, class: data}
        annotations:
          summary: Repository {{ $labels.repo }} of {{ $labels.stanza }} has no backup that can be restored
          description: The repository has no usable backup of the current timeline.
          next: Take a full backup now with the playbook backup and -e resilience_backup_type=full.
          runbook_url: docs/alerts.md#recoverywindowmissing
      - alert: RecoveryWindowShrank
        expr: >-
          resilience_recovery_window_start_timestamp_seconds - resilience_recovery_window_start_timestamp_seconds offset 1d
          > 2 * 86400 and time() - resilience_recovery_window_start_timestamp_seconds <
          scalar(resilience:objective_retention_seconds)
        labels: {severity: sev2, class: data}
        annotations:
          summary: >-
            The recovery window of repository {{ $labels.repo }} of {{ $labels.stanza }} became {{ $value |
            humanizeDuration }} shorter within a day
          description: Retention removes one day each day. More than that means that a backup or WAL was deleted.
          next: >-
            Run the playbook repository_audit, and find out who could delete. The playbook
            repository_restore can recover deleted objects from the object store.
          runbook_url: docs/alerts.md#recoverywindowshrank
      - alert: RecoveryForecastTooLong
        expr: max by (cluster, stanza, kind) (resilience_forecast_high_seconds) > scalar(resilience:objective_rto_seconds)
        for: 15m
        labels: {severity: sev2, class: data}
        annotations:
          summary: A recovery of {{ $labels.stanza }} ({{ $labels.kind }}) may take {{ $value | humanizeDuration }}
          description: The upper end of the forecast exceeds the objective (rto_seconds).
          next: >-
            Take backups more often, use more processes or faster storage, or change the objective.
            docs/how-to/verification.md#how-long-a-restore-takes explains the forecast.
          runbook_url: docs/alerts.md#recoveryforecasttoolong
      - alert: RecoveryForecastOld
        # Without any forecast, the age of the oldest backup counts.
        expr: >-
          time() - (max by (cluster, stanza) (resilience_forecast_timestamp_seconds) or max by (cluster, stanza)
          (resilience_recovery_window_start_timestamp_seconds)) > 9 * 86400
        labels: {severity: sev3, class: data}
        annotations:
          summary: Recovery times of {{ $labels.stanza }} have not been forecast for {{ $value | humanizeDuration }}
          description: Each full verification makes a forecast. None has run for over a week.
          next: Run systemctl list-timers 'resilience-verify@*' on the repository host. See also VerificationOld.
          runbook_url: docs/alerts.md#recoveryforecastold
      - alert: RepositoryFills
        expr: >-
          resilience_repository_free_bytes / resilience_repository_size_bytes < 0.4 and
          predict_linear(resilience_repository_free_bytes[1d], 4 * 86400) < 0
        for: 1h
        labels: {severity: sev3, class: data}
        annotations:
          summary: >-
            Repository {{ $labels.repo }} of {{ $labels.stanza }} has {{ $value | humanizePercentage }} free
            and will be full within 4 days
          description: >-
            The forecast follows the growth of the last day. When a repository is full, archiving fails and
            WAL fills the primary's disk.
          next: Enlarge the disk, or shorten the retention.
          runbook_url: docs/alerts.md#repositoryfills
      - alert: RepositoryNearlyFull
        expr: resilience_repository_free_bytes / resilience_repository_size_bytes < 0.1
        for: 5m
        labels: {severity: sev2, class: data}
        annotations:
          summary: Repository {{ $labels.repo }} of {{ $labels.stanza }} has {{ $value | humanizePercentage }} free
          description: When a repository is full, archiving fails and WAL fills the primary's disk.
          next: Enlarge the disk now, or run pgbackrest expire. Never delete files of the repository by hand.
          runbook_url: docs/alerts.md#repositorynearlyfull
      - alert: CatalogueCopyOld
        # Without any copy, the age of the oldest backup counts.
        expr: >-
          time() - (max by (cluster, stanza, repo) (resilience_backup_catalogue_copied_timestamp_seconds) or max by
          (cluster, stanza, repo) (resilience_recovery_window_start_timestamp_seconds)) > 26 * 3600
        labels: {severity: sev3, class: data}
        annotations:
          summary: >-
            Repository {{ $labels.repo }} of {{ $labels.stanza }} has received no copy of the backup catalogue for
            {{ $value | humanizeDuration }}
          description: Each backup stores a copy in every repository. It is needed if the repository host is lost.
          next: Read the error in the journal of resilience-backup@ on the repository host.
          runbook_url: docs/alerts.md#cataloguecopyold

  # Hosts: disks, memory, clocks, systemd units and certificates.
  - name: hosts
    interval: 15s
    rules:
      - alert: HostDown
        expr: up{job="node"} == 0
        for: 30s
        labels: {severity: sev2, class: host}
        annotations:
          summary: Host {{ $labels.instance }} has not answered for 30 s
          description: >-
            The host is down, cut off, or out of memory. Alerts about its single services are muted
            meanwhile.
          next: Try SSH, then the host's console.
          runbook_url: docs/alerts.md#hostdown
      - alert: DiskFills
        expr: >-
          node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|overlay|squashfs|iso9660|fuse.*|nsfs"} /
          node_filesystem_size_bytes < 0.4 and
          predict_linear(node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|overlay|squashfs|iso9660|fuse.*|nsfs"}[6h], 86400)
          < 0
        for: 30m
        labels: {severity: sev3, class: host}
        annotations:
          summary: >-
            {{ $labels.mountpoint }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} free
            and will be full within a day
          description: The forecast follows the growth of the last 6 h.
          next: Find what grows, such as pg_wal (archiving, slots), the database or logs. Never delete files of pg_wal.
          runbook_url: docs/alerts.md#diskfills
      - alert: DiskNearlyFull
        expr: node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|overlay|squashfs|iso9660|fuse.*|nsfs"} / node_filesystem_size_bytes < 0.1
        for: 1m
        labels: {severity: sev2, class: host}
        annotations:
          summary: >-
            {{ $labels.mountpoint }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} free
          description: PostgreSQL stops when it cannot write WAL.
          next: Free space outside PostgreSQL's directories first, then enlarge the volume.
          runbook_url: docs/alerts.md#disknearlyfull
      - alert: InodesNearlyUsed
        expr: node_filesystem_files_free{fstype!~"tmpfs|ramfs|overlay|squashfs|iso9660|fuse.*|nsfs"} / (node_filesystem_files > 0) < 0.1
        for: 1m
        labels: {severity: sev2, class: host}
        annotations:
          summary: >-
            {{ $labels.mountpoint }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} of its
            inodes free
          description: Without free inodes, no file can be created, and PostgreSQL stops as on a full disk.
          next: Find directories with many small files, such as logs, spool directories or sessions of a web server.
          runbook_url: docs/alerts.md#inodesnearlyused
      - alert: DiskReadOnly
        # File systems that were read-only for the last 30 days are read-only on purpose.
        expr: >-
          node_filesystem_readonly{fstype=~"ext[234]|xfs|btrfs|zfs"} == 1
          and min_over_time(node_filesystem_readonly[30d]) == 0
        for: 1m
        labels: {severity: sev2, class: host}
        annotations:
          summary: >-
            {{ $labels.mountpoint }} on {{ $labels.instance }} is mounted read-only
          description: The kernel does this when the storage returns errors.
          next: Read the kernel's log. If PostgreSQL uses this file system, fail over, then replace the storage.
          runbook_url: docs/alerts.md#diskreadonly
      - alert: OutOfMemory
        expr: increase(node_vmstat_oom_kill[10m]) > 0
        labels: {severity: sev2, class: host}
        annotations:
          summary: >-
            The kernel of {{ $labels.instance }} killed {{ $value | printf "%.0f" }} processes within 10 min
            because memory ran out
          description: If it kills a PostgreSQL backend, the whole server restarts.
          next: >-
            Find the process in the kernel's log. Lower work_mem or the number of sessions, and set
            vm.overcommit_memory=2 on members.
          runbook_url: docs/alerts.md#outofmemory
      - alert: MemoryLow
        expr: node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes < 0.05
        for: 5m
        labels: {severity: sev3, class: host}
        annotations:
          summary: >-
            {{ $labels.instance }} has {{ $value | humanizePercentage }} of its memory available
          description: The kernel will soon kill processes.
          next: >-
            Find the largest processes. Lower work_mem or the number of sessions, and set
            vm.overcommit_memory=2 on members.
          runbook_url: docs/alerts.md#memorylow
      - alert: ClockWrong
        # The kernel reports no offset if chrony sets the clock. The duration of the scrape is no difference of the clocks.
        expr: >-
          max by (cluster, instance) (abs(node_time_seconds - timestamp(node_time_seconds)) - scrape_duration_seconds) > 0.5
        for: 5m
        labels: {severity: sev3, class: host}
        annotations:
          summary: The clock of {{ $labels.instance }} differs from the observer's clock by {{ $value | humanizeDuration }}
          description: >-
            Logs of different hosts no longer match, certificates may look expired, and restores to a time
            may miss it.
          next: >-
            If this alert names all other hosts, correct the observer's clock. Run timedatectl, and check whether the host
            reaches its time source.
          runbook_url: docs/alerts.md#clockwrong
      - alert: UnitFailed
        # PostgresDown reports the units of PostgreSQL.
        expr: node_systemd_unit_state{state="failed", name!~"postgresql.*"} == 1
        for: 5m
        labels: {severity: sev3, class: host}
        annotations:
          summary: >-
            {{ $labels.name }} on {{ $labels.instance }} failed
          description: A service or a scheduled run of this collection ended with an error.
          next: Read the error with journalctl --unit and this name.
          runbook_url: docs/alerts.md#unitfailed
      - alert: UnitRestarts
        # Services that must always run restart without a limit. So they never reach the state failed.
        expr: max by (cluster, instance, name) (increase(node_systemd_service_restart_total[10m])) > 5
        for: 5m
        labels: {severity: sev3, class: host}
        annotations:
          summary: >-
            {{ $labels.name }} on {{ $labels.instance }} restarted {{ $value | printf "%.0f" }} times within 10 min
          description: The service ends with an error after each start. Its configuration may be invalid.
          next: Read the error with journalctl --unit and this name.
          runbook_url: docs/alerts.md#unitrestarts
      - alert: ComponentUnwell
        expr: >-
          max by (cluster, instance, component) (resilience_health_fault{job="health",fault="own",component!~"application_.+"}) == 1
          and on (cluster, instance, component)
          max by (cluster, instance, component) (resilience_health_status{job="health",status=~"fail|unknown"}) == 1
        for: 5m
        labels: {severity: sev3, class: host}
        annotations:
          summary: >-
            {{ $labels.component }} on {{ $labels.instance }} has been unhealthy for 5 min
          description: The health agent found a fault for which there may be no other alert.
          next: Read the reason in the agent's /healthz.
          runbook_url: docs/alerts.md#componentunwell
      - alert: FileChanged
        expr: >-
          max by (cluster, instance, file)
          (label_replace(resilience_health_measure{job="health",measure="changed"}, "file", "$1", "of", "(.*)")) > 0
        for: 5m
        labels: {severity: sev3, class: host}
        annotations:
          summary: >-
            {{ $labels.file }} on {{ $labels.instance }} is not as Ansible wrote it
          description: A person or a program changed or removed the file. The next run of Ansible overwrites this change.
          next: >-
            Run the playbook configure with --check --diff to see the difference, and without these options to
            restore the file. For a file that configure does not list, use site. To keep the change, set it in the
            inventory first.
          runbook_url: docs/alerts.md#filechanged
      - alert: SettingUnused
        # While a restore runs, it overrides the settings that are left out here.
        expr: >-
          max by (cluster, instance, setting)
          (label_replace(resilience_health_measure{job="health",measure="unused",of!~"restore_command|recovery_target.*"},
          "setting", "$1", "of", "(.*)")) > 0
        for: 5m
        labels: {severity: sev3, class: host}
        annotations:
          summary: >-
            {{ $labels.instance }} does not use its configured {{ $labels.setting }}
          description: >-
            Another source, such as ALTER SYSTEM, overrides the setting, or the service did not reload its files.
          next: >-
            Run the playbook configure with --check, which names the value in use and its source. Remove it there:
            with ALTER SYSTEM RESET in psql if the source is postgresql.auto.conf. Then reload the service with
            systemctl reload.
          runbook_url: docs/alerts.md#settingunused
      - alert: ConfigurationDrifts
        # If several observers have a result, only the newest one counts.
        expr: >-
          max by (cluster, instance) (label_replace(resilience_configuration_differs == 1 and on (cluster, instance)
          topk by (cluster) (1, resilience_configuration_checked_timestamp_seconds), "instance", "$1", "host", "(.*)"))
        labels: {severity: sev3, class: host}
        annotations:
          summary: >-
            The configuration of {{ $labels.instance }} differs from the inventory
          description: >-
            A file or a setting was changed by hand, the inventory was changed but not applied, or it has an error. The
            last scheduled run of the playbook configure found this, or could not reach the host.
          next: >-
            Run the playbook configure with --check --diff to see the difference, and without these options to apply
            the inventory. If it names a setting that is not in the inventory, add the setting there, or remove it from
            the host. The alert ends after the next scheduled run.
          runbook_url: docs/alerts.md#configurationdrifts
      - alert: CertificateExpires
        expr: min by (cluster, instance) (probe_ssl_earliest_cert_expiry) - time() < 21 * 86400
        labels: {severity: sev3, class: host}
        annotations:
          summary: The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}
          description: All services of the host use it.
          next: Renew it, then run the playbook rotate_certificates.
          runbook_url: docs/alerts.md#certificateexpires
      - alert: CertificateExpiresNow
        expr: min by (cluster, instance) (probe_ssl_earliest_cert_expiry) - time() < 3 * 86400
        labels: {severity: sev1, class: host}
        annotations:
          summary: The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}
          description: After that, applications, standbys and backups are refused.
          next: Renew it today, then run the playbook rotate_certificates.
          runbook_url: docs/alerts.md#certificateexpiresnow

  # Missing measurements and notifications: without them, no other alert can fire.
  - name: unseen
    interval: 15s
    rules:
      - alert: ServiceUnmeasured
        expr: absent(resilience:transaction_good)
        for: 1m
        labels: {severity: sev1, class: monitoring}
        annotations:
          summary: For 1 min, it has been unknown whether applications can write
          description: >-
            The exporter on the observer that tries transactions is down, or Prometheus does not reach it.
            TransactionsFail cannot fire meanwhile.
          next: Check prometheus-postgres-exporter.service on the observer.
          runbook_url: docs/alerts.md#serviceunmeasured
      - alert: TargetDown
        expr: up{job!~"node|transaction"} == 0 or probe_success{job="certificate"} == 0
        for: 1m
        labels: {severity: sev2, class: monitoring}
        annotations:
          summary: Prometheus has not reached {{ $labels.job }} on {{ $labels.instance }} for 1 min
          description: Alerts that need its metrics cannot fire.
          next: Check the exporter's unit on that host, its port and its certificate.
          runbook_url: docs/alerts.md#targetdown
      - alert: JobMissing
        expr: >-
          absent(up{job="node"}) or absent(up{job="postgresql"}) or absent(up{job="transaction"}) or
          absent(up{job="primary"}) or absent(up{job="ready"}) or
          ((absent(up{job="gateway"}) or absent(up{job="haproxy"})) unless on () (resilience:objective_gateways == 0)) or
          absent(up{job="health"}) or absent(up{job="certificate"}) or absent(up{job="alertmanager"}) or
          absent(up{job="prometheus"})
        for: 1m
        labels: {severity: sev2, class: monitoring}
        annotations:
          summary: Prometheus has no target for job {{ $labels.job }}
          description: The configuration lacks this job, so TargetDown cannot fire for it.
          next: Run the playbook site, which writes the targets from the inventory.
          runbook_url: docs/alerts.md#jobmissing
      - alert: MemberUnseen
        expr: (pg_up{job="postgresql"} == 1) unless on (cluster, instance) resilience_postgresql_in_recovery
        for: 1m
        labels: {severity: sev2, class: monitoring}
        annotations:
          summary: The exporter on {{ $labels.instance }} logs in to PostgreSQL but cannot read its statistics
          description: Alerts about this member cannot fire.
          next: Read PostgreSQL's error in the exporter's journal. The role resilience_monitor needs pg_monitor.
          runbook_url: docs/alerts.md#memberunseen
      - alert: BackupMetricsOld
        expr: time() - max by (cluster, stanza) (resilience_backup_metrics_timestamp_seconds) > 600
        labels: {severity: sev2, class: data}
        annotations:
          summary: The backup metrics of {{ $labels.stanza }} are {{ $value | humanizeDuration }} old
          description: The repository host should write them every minute. All alerts about backups need them.
          next: Check resilience-backup-metrics.timer on the repository host, and its free disk space.
          runbook_url: docs/alerts.md#backupmetricsold
      - alert: BackupMetricsMissing
        expr: absent(resilience_backup_metrics_timestamp_seconds)
        for: 5m
        labels: {severity: sev2, class: data}
        annotations:
          summary: There are no backup metrics
          description: >-
            The repository host is down, or its node exporter reads another directory. All alerts about
            backups need these metrics.
          next: Check resilience-backup-metrics.timer on the repository host. HostDown tells whether the host answers.
          runbook_url: docs/alerts.md#backupmetricsmissing
      - alert: ArchiveUnseen
        expr: max by (cluster, stanza, repo) (resilience_archive_known) == 0
        for: 15m
        labels: {severity: sev2, class: data}
        annotations:
          summary: It is unknown how much WAL repository {{ $labels.repo }} of {{ $labels.stanza }} has
          description: The repository or the primary could not be read, so alerts about this repository's archive cannot fire.
          next: Read the journal of resilience-backup-metrics on the repository host.
          runbook_url: docs/alerts.md#archiveunseen
      - alert: ObjectivesMissing
        expr: >-
          absent(resilience:objective_rpo_seconds) or absent(resilience:objective_rto_seconds) or
          absent(resilience:objective_failed_ratio) or absent(resilience:objective_retention_seconds) or
          absent(resilience:objective_backup_age_seconds) or absent(resilience:objective_full_backup_age_seconds) or
          absent(resilience:objective_verification_age_seconds)
        for: 1m
        labels: {severity: sev2, class: monitoring}
        annotations:
          summary: The limits of some alerts are missing
          description: Alerts that compare a value with these limits cannot fire.
          next: Run the playbook site, which writes /etc/prometheus/resilience-objectives.yml.
          runbook_url: docs/alerts.md#objectivesmissing
      - alert: ConfigurationRefused
        expr: prometheus_config_last_reload_successful == 0 or alertmanager_config_last_reload_successful == 0
        for: 1m
        labels: {severity: sev2, class: monitoring}
        annotations:
          summary: >-
            {{ $labels.job }} on {{ $labels.instance }} refused its new configuration
          description: It still runs with the old configuration, and will not start again after a restart.
          next: Find the error with promtool check config or amtool check-config.
          runbook_url: docs/alerts.md#configurationrefused
      - alert: ConfigurationCheckOld
        expr: time() - max by (cluster) (resilience_configuration_checked_timestamp_seconds) > 2 * 86400
        labels: {severity: sev3, class: monitoring}
        annotations:
          summary: The hosts of {{ $labels.cluster }} were last compared with the inventory {{ $value | humanizeDuration }} ago
          description: The scheduled run of the playbook configure does not start, or fails. Until it works, ConfigurationDrifts cannot fire.
          next: >-
            Read the output of the scheduled run on the control node. If you no longer want it, delete
            resilience_configuration.prom in /var/lib/prometheus/node-exporter on the observer.
          runbook_url: docs/alerts.md#configurationcheckold
      - alert: RulesFail
        expr: sum by (cluster, instance) (increase(prometheus_rule_evaluation_failures_total[5m])) > 0
        labels: {severity: sev2, class: monitoring}
        annotations:
          summary: >-
            {{ $value | printf "%.0f" }} evaluations of alert rules failed within 5 min
          description: An alert whose rule fails cannot fire.
          next: Open the page Rules of Prometheus, which names the rule.
          runbook_url: docs/alerts.md#rulesfail
      - alert: NotificationsFail
        expr: sum by (cluster, instance, integration) (increase(alertmanager_notifications_failed_total[5m])) > 0
        for: 1m
        labels: {severity: sev2, class: monitoring}
        annotations:
          summary: >-
            {{ $value | printf "%.0f" }} notifications by {{ $labels.integration }} failed within 5 min
          description: >-
            Some alerts did not reach their receiver. This alert goes to the other receivers of its
            severity, too.
          next: >-
            Read the receiver's answer in Alertmanager's journal. Common reasons are an expired key, a wrong
            address or a firewall.
          runbook_url: docs/alerts.md#notificationsfail
      - alert: AlertsDropped
        expr: sum by (cluster, instance) (increase(prometheus_notifications_dropped_total[5m])) > 0
        # Prometheus sends alerts again if they were dropped during its start or a reload.
        for: 6m
        labels: {severity: sev1, class: monitoring}
        annotations:
          summary: Prometheus could not send {{ $value | printf "%.0f" }} alerts to Alertmanager within 5 min
          description: These alerts reach no receiver.
          next: Check prometheus-alertmanager.service on the observer.
          runbook_url: docs/alerts.md#alertsdropped
      - alert: Watchdog
        expr: vector(1)
        labels: {severity: none, class: monitoring}
        annotations:
          summary: Alerts reach their receivers
          description: This alert always fires. A receiver outside this site pages when it stops.
          next: If that receiver pages, check the observer, Prometheus, Alertmanager and the observer's way out.
          runbook_url: docs/alerts.md#watchdog

---
schema: fraiseql.resilience/runbook/1
id: primary_crash
title: PostgreSQL on the primary has crashed, its host answers
owner: Database on call
reviewed: 2026-11-26
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual]
  topology: A primary and a standby that streams. With the engine patroni, Patroni fails over by itself.
severity:
  level: sev1
  rule: sev1 while clients cannot write; sev2 once they can and a standby is missing.
detection:
  alerts: [NoPrimary, TransactionsFail, PostgresDown]
  queries:
    - promql: sum by (cluster) (probe_success{job="primary"})
      means: Members that report to be primary; 0 with this fault
    - promql: pg_up{job="postgresql"} == 0
      means: Members whose PostgreSQL refuses logins while their host answers
  components: [postgresql, login, heartbeat]
  signs:
    - {component: postgresql, at: primary, is: [fail, unknown], weight: 4}
    - any:
        - {hazard: member_refused}
        - {hazard: member_starting}
      weight: 3
    - {component: agent, at: primary, is: [pass], weight: 2}
    - {component: heartbeat, at: observer, is: [fail], weight: 2}
preconditions:
  - The control node reaches the observer and the members by SSH, and has the cluster's inventory.
  - The playbook status passed the last time, so a standby can be promoted.
objectives: {rto_seconds: 3600, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, that clients cannot write, and that the next update comes in 15 minutes.
  investigation:
    seconds: 900
    communication: Say which member would be promoted and what would be lost, as in the plan.
  recovery:
    seconds: 1800
    communication: Tell the service's owner when the failover starts, and when clients can write again.
  aftercare:
    seconds: 3600
    communication: Tell the service's owner when redundancy is back. That ends the incident.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  PRIMARY: The member that was primary; label instance of PostgresDown.
  OTHERS: "All other members, separated by commas, such as pg-a2,pg-b1."
  CANDIDATE: The standby to promote. Step 3 shows which one; set it after that.
  VERSION: PostgreSQL's major version, such as 17. pg_lsclusters shows it.
  INSTANCE: Debian's name of the PostgreSQL cluster on the hosts, such as main. pg_lsclusters shows it.
  DATA: PostgreSQL's data directory on the members, such as /var/lib/postgresql/17/main. pg_lsclusters shows it.
  SEGMENT: The WAL segment of pg_receivewal that has the last complete record. Step 5 sets it.
  LAST: The position of the last record in that segment. Step 5 sets it.
steps:
  - id: look
    type: check
    title: Is there a primary?
    text: This check passes only if a member is a healthy primary.
    phase: response
    seconds: 60
    evidence: [what each member is and how far it has WAL, what can be restored]
    task: {playbook: status, variables: {resilience_cluster: $CLUSTER, resilience_status_file: before.json}}
    command:
      - host: observers
        run: curl --silent --include --max-time 3 "http://{$PRIMARY,$OTHERS}:8008/primary" | grep '^HTTP/1.1 200'
    next: {success: steady, failure: keep, unknown: keep}
  - id: keep
    type: check
    title: Save the reason why it ended
    text: If memory ran out, the disk is full or a page is damaged, PostgreSQL will crash again after a start.
    phase: response
    seconds: 60
    evidence: [the last lines of PostgreSQL's log, what the kernel says, free space on its disks, what its control file says]
    task: {module: member_info, host: $PRIMARY}
    command:
      - host: $PRIMARY
        run: |
          sudo tail --lines 200 /var/log/postgresql/postgresql-$VERSION-$INSTANCE.log
          sudo journalctl --since -1h --unit postgresql@$VERSION-$INSTANCE.service
          sudo journalctl --since -1h --dmesg
          df --human-readable
    next: {success: plan, failure: plan, unknown: plan}
  - id: plan
    type: check
    title: Which member would be promoted, and what would be lost?
    text: >-
      By hand, set CANDIDATE to the standby with the highest timeline. If there are several, prefer the lost primary's region, then the one with
      the most WAL. With the protection async, look only at the WAL, because any standby may have the newest rows. Never promote a standby
      whose replay is paused.
    phase: investigation
    seconds: 120
    task: {playbook: failover, check: true, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: $OTHERS
        run: >-
          sudo -u postgres psql --command
          "SELECT left(max(name), 8) AS timeline, greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) AS wal,
          pg_last_xact_replay_timestamp() AS newest_transaction, pg_is_in_recovery() AS standby,
          CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() END AS paused FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}'"
    next: {success: agree, failure: agree, unknown: agree}
  - id: agree
    type: decision
    title: Fail over?
    text: Starting PostgreSQL again on the same host loses no data either. By hand, it is the shorter way if you have repaired the cause.
    phase: investigation
    seconds: 300
    branches:
      - {when: a standby can be promoted without loss, next: failover}
      - {when: "the cause of the crash is repaired, and PostgreSQL can start again", next: start_again}
    next: {unknown: escalated}
  - id: failover
    type: action
    title: Fence the old primary and fail over to the best standby
    text: >-
      If the run is killed, run it again. It continues. If the primary has come back meanwhile, the run says so and changes nothing.
      By hand, stop if a command fails. The first one fails if the primary is back. If the third one lists a process, use the runbook
      primary_unresponsive. The standby first gets the WAL that only pg_receivewal has, and is promoted after it has replayed this WAL.
      If the cluster does not run pg_receivewal, run only the first three commands, then SELECT pg_promote() and CHECKPOINT in psql on the standby.
    phase: recovery
    seconds: 900
    destructive: reversible
    approvals: 1
    rollback: Make the old primary a standby with the playbook rejoin, then move the primary back with the playbook switchover.
    task: {playbook: failover, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: $PRIMARY, run: "! sudo -u postgres pg_isready --timeout=10"}
      - host: $PRIMARY
        run: |
          sudo -u postgres touch /var/lib/fraiseql-resilience/fenced
          sudo systemctl stop postgresql@$VERSION-$INSTANCE.service && sudo systemctl mask postgresql@$VERSION-$INSTANCE.service
      - {host: $PRIMARY, run: "! pgrep --list-full --exact postgres"}
      - host: repositories
        run: |
          # Put the newest WAL of pg_receivewal into repository 1.
          sudo -u postgres sh -c "cd /var/lib/fraiseql-resilience/received-wal/$STANZA && ls | grep -E '^[0-9A-F]{24}' | tail -n 64 |
            tar --create --files-from - --file \$(sed --quiet 's/^repo1-path=//p' /etc/pgbackrest.conf)/received.tar"
      - host: $CANDIDATE
        run: |
          # Fetch it.
          sudo rm --recursive --force /var/lib/fraiseql-resilience/received-wal/new
          sudo -u postgres mkdir /var/lib/fraiseql-resilience/received-wal/new
          sudo -u postgres pgbackrest --stanza=$STANZA --repo=1 --raw repo-get received.tar |
            sudo -u postgres tar --extract --transform 's/.partial$//' --directory /var/lib/fraiseql-resilience/received-wal/new
      - host: repositories
        run: sudo -u postgres sh -c "rm \$(sed --quiet 's/^repo1-path=//p' /etc/pgbackrest.conf)/received.tar"
      - host: $CANDIDATE
        run: |
          # Find its last record. The newest segment may not have a complete one yet.
          for SEGMENT in $(sudo ls /var/lib/fraiseql-resilience/received-wal/new | tail -n 2 | tac); do
            LAST=$(sudo /usr/lib/postgresql/$VERSION/bin/pg_waldump /var/lib/fraiseql-resilience/received-wal/new/$SEGMENT 2>/dev/null |
              grep -oP 'lsn: \K[^,]+' | tail -n 1)
            [ -z "$LAST" ] || break
          done
          # Use this WAL if the standby does not have that record.
          sudo /usr/lib/postgresql/$VERSION/bin/pg_waldump --start=${LAST:?} --limit=1 $DATA/pg_wal/$SEGMENT ||
            sudo -u postgres sh -c 'mv /var/lib/fraiseql-resilience/received-wal/new/* /var/lib/fraiseql-resilience/received-wal'
          # Promote the standby as soon as it has replayed that record.
          timeout 600 sh -c "until sudo -u postgres psql -XAtc \"SELECT pg_promote() WHERE pg_last_wal_replay_lsn() > '$LAST'\" | grep -x t; do sleep 1; done"
      - {host: $CANDIDATE, run: sudo -u postgres psql --command CHECKPOINT}
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: start_again
    type: manual
    title: Start PostgreSQL again on the same host
    text: >-
      Crash recovery loses no acknowledged data. The start guard prevents a second primary. If the disk was full, free
      space first, but never below pg_wal.
    phase: recovery
    seconds: 900
    destructive: none
    command:
      - {host: $PRIMARY, run: sudo systemctl start postgresql@$VERSION-$INSTANCE.service}
    next: {success: whole, failure: escalated, unknown: escalated}
  - id: serves
    type: check
    title: Does exactly one member serve as primary?
    text: The output names the primary. By hand, the output is 1.
    phase: recovery
    seconds: 60
    task: {module: cluster_info, host: observers, variables: {primary_within: 30, counted: [no_primary, two_primaries]}}
    command:
      - host: observers
        run: curl --silent --include --max-time 3 "http://{$PRIMARY,$OTHERS}:8008/primary" | grep --count '^HTTP/1.1 200' | grep -x 1
    next: {success: rejoin, failure: escalated, unknown: escalated}
  - id: rejoin
    type: action
    title: Rejoin the lost member
    text: >-
      If no member is missing, nothing changes.
      By hand, the old data stay beside the new data, in a directory whose name ends with .kept- and the time, because they
      may hold rows that no other member has. Check with df that there is space for both. If the second command fails, PostgreSQL runs on
      this host and is no standby: stop, because it may be the new primary.
    phase: aftercare
    seconds: 1800
    destructive: reversible
    approvals: 1
    rollback: Rows that only one member had are kept on its host, in /var/lib/fraiseql-resilience/diverged.
    task: {playbook: rejoin, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: repositories, run: sudo -u postgres pgbackrest --stanza=$STANZA --repo=1 --type=incr --no-backup-standby backup}
      - {host: $PRIMARY, run: "sudo test -e $DATA/standby.signal || ! pgrep --list-full --exact postgres"}
      - {host: $PRIMARY, run: sudo systemctl stop postgresql@$VERSION-$INSTANCE.service}
      - host: $PRIMARY
        run: |
          cd / &&
          sudo mkdir --parents $DATA &&
          sudo mv --no-target-directory $DATA $DATA.kept-$(date --utc +%Y%m%dT%H%M%SZ) &&
          sudo mkdir --parents $DATA && sudo chown --no-dereference postgres: $DATA &&
          sudo -u postgres chmod 700 $DATA &&
          sudo -u postgres pgbackrest --stanza=$STANZA --type=standby --target-timeline=current restore &&
          sudo -u postgres sed --in-place '/^restore_command/d; /^recovery_target/d' $DATA/postgresql.auto.conf
      - host: $PRIMARY
        run: |
          sudo rm --force /var/lib/fraiseql-resilience/fenced
          sudo systemctl unmask postgresql@$VERSION-$INSTANCE.service
          sudo systemctl start postgresql@$VERSION-$INSTANCE.service
      - host: $PRIMARY
        run: timeout 600 sh -c "until sudo -u postgres psql -XAtc 'SELECT status FROM pg_stat_wal_receiver' | grep -qx streaming; do sleep 1; done"
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT pg_create_physical_replication_slot(slot)
          FROM regexp_split_to_table(regexp_replace(lower('$OTHERS'), '[^a-z0-9_,]', '_', 'g'), ',') AS slot
          WHERE slot <> current_setting('primary_slot_name') AND slot NOT IN (SELECT slot_name FROM pg_replication_slots)"
    next: {success: whole, failure: whole, unknown: whole}
  - id: whole
    type: check
    title: Can the cluster be recovered again right now?
    phase: aftercare
    seconds: 120
    task: {playbook: status, variables: {resilience_cluster: $CLUSTER, resilience_status_file: after.json}}
    command:
      - host: observers
        run: curl --silent --show-error --fail --fail-early --max-time 3 "http://{$PRIMARY,$OTHERS}:8008/readyz"
      - {host: repositories, run: "sudo -u postgres pgbackrest --stanza=$STANZA info | grep 'status: ok'"}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: There is a healthy primary; find out why the alert fired, verdict: unknown}
  - {id: done, type: end, title: The service and its redundancy are back, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [whole]
drill:
  outage: true
  failures: true
  answers: {agree: failover}
  not_tested:
    - "A primary that hangs: it does not answer and does not stop"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Service's owner, for: knows what failed writes mean for customers, after_seconds: 900}
  - {role: Head of operations, for: decides if data would be lost, after_seconds: 1800}
questions:
  - Why did PostgreSQL crash, and how can this be prevented?
  - How long did it take from the first failed transaction to the page, and to the decision?
  - Was the member in the plan the best candidate?
references:
  - docs/failover.md#at-3-am
  - docs/failover.md#what-may-stop-it
  - docs/approvals.md

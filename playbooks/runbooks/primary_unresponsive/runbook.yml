---
schema: fraiseql.resilience/runbook/1
id: primary_unresponsive
title: "The primary runs but does not answer: its network, PostgreSQL or storage hangs"
owner: Database on call
reviewed: 2026-11-26
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual]
  topology: A primary and a standby on another host. Patroni does not fail over if it hangs together with the primary.
severity:
  level: sev1
  rule: sev1 while clients cannot write or two members accept writes; sev2 while commits are only slow.
detection:
  alerts: [NoPrimary, TransactionsFail, GatewayLeadsNowhere, MemberNotReady, TwoPrimaries]
  queries:
    - promql: sum by (cluster) (probe_success{job="primary"})
      means: Members that report to be primary; 0, or 2 once another one was promoted
    - promql: probe_success{job="ready"} == 0
      means: Members that do not answer or report that PostgreSQL hangs
  components: [postgresql, login, storage, primaries]
  signs:
    # Either the host is on but does not answer, or the host answers and its PostgreSQL or its storage hangs.
    - any:
        - {component: power, at: primary, is: [pass]}
        - {component: postgresql, at: primary, is: [unknown], measure: age}
        - {hazard: member_stalled}
      weight: 5
    - {component: heartbeat, at: observer, is: [fail], weight: 2}
    - {component: agent, at: standby, is: [pass], hosts: all, weight: 2}
    - any:
        - {hazard: member_unseen}
        - {hazard: member_stalled}
      weight: 1
preconditions:
  - Every member has a fence agent (resilience_fence_agent), or protection is sync or sync_strict, so that a quorum can prove the fence.
objectives: {rto_seconds: 3600, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, that clients cannot write, and that the next update comes in 15 minutes.
  investigation:
    seconds: 900
    communication: Say from where the primary can be reached, and which member would be promoted.
  mitigation:
    seconds: 900
    communication: Ask the hosts' operator to switch the host off and to confirm it in writing.
  recovery:
    seconds: 1200
    communication: Tell the service's owner when the primary moves, and when clients can write again.
  aftercare:
    seconds: 7200
    communication: Tell the service's owner when redundancy is back. That ends the incident.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  PRIMARY: The member that was primary; label instance of MemberNotReady.
  OTHERS: "All other members, separated by commas, such as pg-a2,pg-b1."
  CANDIDATE: The standby to promote. Step 3 shows which one; set it after that.
  GATEWAY: The gateway that clients use, by its name in the inventory.
  VERSION: PostgreSQL's major version, such as 17. pg_lsclusters shows it.
  INSTANCE: Debian's name of the PostgreSQL cluster on the hosts, such as main. pg_lsclusters shows it.
  DATA: PostgreSQL's data directory on the members, such as /var/lib/postgresql/17/main. pg_lsclusters shows it.
  SEGMENT: The WAL segment of pg_receivewal that has the last complete record. Step 6 sets it.
  LAST: The position of the last record in that segment. Step 6 sets it.
steps:
  - id: look
    type: check
    title: Is there a primary that accepts writes?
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
    title: If its host answers, save what hangs
    phase: response
    seconds: 60
    evidence: [processes that wait for storage, free space on its disks, what the kernel says]
    task: {module: member_info, host: $PRIMARY}
    command:
      - host: $PRIMARY
        run: |
          ps -eo pid,stat,wchan:32,args
          df --human-readable
          sudo journalctl --since -1h --dmesg
    next: {success: plan, failure: plan, unknown: plan}
  - id: plan
    type: check
    title: Which member would be promoted, and what proves the fence?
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
    title: What does the plan show?
    text: By hand, the proof of the fence is that the old primary's host is switched off.
    phase: investigation
    seconds: 300
    branches:
      - {when: "there is a candidate and a fence, and no acknowledged data are lost", next: failover}
      - {when: the primary accepts writes and is only slow, next: switchover}
      - {when: "the fence cannot be proven, two members accept writes, or you work by hand", next: switch_off}
    next: {unknown: escalated}
  - id: switch_off
    type: manual
    title: Switch the old primary's host off
    text: >-
      This is the silent primary, or, of two members that accept writes, the one without standbys. Do it at the power
      supply or the hypervisor, until the fence agent reports that it is off.
    phase: mitigation
    seconds: 900
    destructive: reversible
    approvals: 1
    rollback: Switch it on again once another member is primary, and make it a standby with the playbook rejoin.
    next: {success: failover, failure: escalated, unknown: escalated}
  - id: failover
    type: action
    title: Fence the old primary and fail over to the best standby
    text: >-
      If another member is primary already, the run says so and promotes no member. Then continue with the next step.
      By hand, the standby first gets the WAL that only pg_receivewal has, and is promoted after it has replayed this WAL. Stop
      if a command fails. If the cluster does not run pg_receivewal, run only SELECT pg_promote() and CHECKPOINT in psql on the standby.
    phase: recovery
    seconds: 900
    destructive: reversible
    approvals: 1
    rollback: Make the old primary a standby with the playbook rejoin, then move the primary back with the playbook switchover.
    task: {playbook: failover, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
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
    next: {success: serves, failure: serves, unknown: escalated}
  - id: switchover
    type: action
    title: Switch over while clients wait
    text: >-
      By hand, the first two blocks prepare both members for five minutes. The third one holds the clients, and the members do the rest within
      seconds. If a block fails, stop. If the old primary still accepts writes, run sudo systemctl stop resilience-promotion on the standby.
      Otherwise, the standby promotes itself if the old primary stops or restarts within ten minutes. If the third block failed, journalctl
      --unit resilience-hold says why.
    phase: recovery
    seconds: 300
    destructive: reversible
    approvals: 1
    rollback: Move it back with the playbook switchover.
    task: {playbook: switchover, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $PRIMARY
        run: |
          # Cancel an earlier try.
          sudo systemctl stop resilience-demotion 2>/dev/null
          sudo systemd-run --unit=resilience-demotion --collect --uid=postgres --property=RuntimeDirectory=resilience-demotion \
            --property=ExecStopPost="+/bin/sh -c 'test ! -e /run/resilience-demotion/way-back || systemctl restart postgresql@$VERSION-$INSTANCE'" \
            /usr/local/lib/fraiseql-resilience/stop_when_drained.py --candidate=$CANDIDATE --token=by-hand --deadline=300
      - host: $CANDIDATE
        run: |
          # Cancel an earlier try. Its report would be taken for a new one.
          sudo systemctl stop resilience-promotion 2>/dev/null
          sudo rm --force /var/lib/fraiseql-resilience/promotion.json
          sudo systemd-run --unit=resilience-promotion --collect --uid=postgres --property=RuntimeDirectory=resilience-promotion \
            /usr/local/lib/fraiseql-resilience/promote_when_shut_down.py --token=by-hand --deadline=600
          timeout 20 sh -c 'until sudo grep --quiet "state\": \"armed" /var/lib/fraiseql-resilience/promotion.json; do sleep 1; done'
      - host: $GATEWAY
        run: >-
          sudo systemd-run --unit=resilience-hold --collect --wait
          --property=ExecStopPost='/usr/local/lib/fraiseql-resilience/hold_clients.py --resume --token=by-hand'
          /usr/local/lib/fraiseql-resilience/hold_clients.py --old-primary=$PRIMARY --token=by-hand
      - host: $PRIMARY
        run: |
          # This waits for the end of the switchover.
          sudo systemctl stop resilience-demotion 2>/dev/null
          sudo rm --force /var/lib/fraiseql-resilience/demotion.json
          sudo systemctl start postgresql@$VERSION-$INSTANCE.service
          # Slots of its time as primary would keep WAL for ever.
          sudo -u postgres psql --command "SELECT pg_drop_replication_slot(slot_name), pg_create_physical_replication_slot(slot_name)
          FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT active AND restart_lsn IS NOT NULL"
    next: {success: serves, failure: escalated, unknown: escalated}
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
    next: {success: mended, failure: escalated, unknown: escalated}
  - id: mended
    type: manual
    title: Repair the old primary
    text: Repair its network, storage or host, then switch the host on. Its mask or its start guard keeps it from becoming a second primary.
    phase: aftercare
    seconds: 3600
    destructive: none
    next: {success: rejoin, failure: escalated, unknown: escalated}
  - id: rejoin
    type: action
    title: Rejoin the member
    text: >-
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
  answers: {agree: switch_off, switch_off: done, mended: done}
  not_tested:
    - "Clients beside the primary that bypass the gateway"
    - "A primary that is only slow, and a switchover by hand"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the hosts, for: repairs storage and network and can switch the host off, after_seconds: 0}
  - {role: Service's owner, for: knows what failed writes mean for customers, after_seconds: 900}
  - {role: Head of operations, for: decides if the fence cannot be proven, after_seconds: 1800}
questions:
  - Which clients still reached the old primary, and did one of their writes succeed?
  - What proved the fence, and how long did that take?
  - Does diverged.json list rows that must be restored, and who decides this?
references:
  - docs/failover.md#what-a-failover-does
  - docs/failover.md#what-may-stop-it
  - docs/failover.md#a-switchover
  - docs/approvals.md

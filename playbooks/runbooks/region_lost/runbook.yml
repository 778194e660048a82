---
schema: fraiseql.resilience/runbook/1
id: region_lost
title: The primary's region is lost
owner: Database on call
reviewed: 2026-11-26
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual]
  topology: A standby in another region, a fence agent for each member, and an object store there for new backups.
severity:
  level: sev1
  rule: sev1 while clients cannot write, and until every lost transaction is known; sev2 while the region is missing.
detection:
  alerts: [NoPrimary, TransactionsFail, HostDown, StandbyCutOff]
  queries:
    - promql: up{job="node"} == 0
      means: Hosts that do not answer; all of one region with this fault
    - promql: sum by (cluster) (probe_success{job="primary"})
      means: Members that report to be primary; 0 with this fault
  components: [heartbeat, primaries]
  signs:
    - {component: agent, at: member, is: [gone], hosts: several, weight: 4}
    - {component: agent, at: primary, is: [gone], weight: 2}
    - {component: heartbeat, at: observer, is: [fail], weight: 2}
    # At least one member in another region still answers.
    - {component: agent, at: standby, is: [pass], weight: 2}
preconditions:
  - Every member has a fence agent (resilience_fence_agent) that can be reached without the lost region.
  - The observer and the control node are outside both regions.
  - "For the commands by hand: machine backups of the hosts' system disks, with their packages and configuration."
objectives: {rto_seconds: 3600, rpo_seconds: 300}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, that a region does not answer, and that the next update comes in 15 minutes.
  investigation:
    seconds: 900
    communication: Tell the service's owner how old the newest transaction in the other region is, as in the plan.
  mitigation:
    seconds: 900
    communication: Ask the region's operator to switch the members' hosts off and to confirm it in writing.
  recovery:
    seconds: 1200
    communication: Tell the service's owner when the failover starts, when clients can write again, and what is lost.
  aftercare:
    seconds: 86400
    communication: Say every hour that one more failure would be an outage. Announce one day ahead when the primary moves back.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  REGION: The lost region, as in resilience_region of its hosts.
  REASON: Why data that only the lost region has may be lost. The evidence shows this text.
  PRIMARY: The member that was primary in the lost region.
  LOST: "All members of the lost region, separated by commas, such as pg-a1,pg-a2."
  OTHERS: "All other members, separated by commas, such as pg-b1,pg-b2."
  CANDIDATE: The standby to promote. Step 4 shows which one; set it after that.
  GATEWAY: The gateway that clients use, by its name in the inventory.
  VERSION: PostgreSQL's major version, such as 17. pg_lsclusters shows it.
  INSTANCE: Debian's name of the PostgreSQL cluster on the hosts, such as main. pg_lsclusters shows it.
  DATA: PostgreSQL's data directory on the members, such as /var/lib/postgresql/17/main. pg_lsclusters shows it.
  TIMELINE: The timeline that began with the failover. Step 12 sets it.
steps:
  - id: look
    type: check
    title: Which hosts answer?
    text: This check passes only if a member is a healthy primary.
    phase: response
    seconds: 60
    evidence: [what each member is and how far it has WAL, what can be restored]
    task: {playbook: status, variables: {resilience_cluster: $CLUSTER, resilience_status_file: before.json}}
    command:
      - host: observers
        run: curl --silent --include --max-time 3 "http://{$LOST,$OTHERS}:8008/primary" | grep '^HTTP/1.1 200'
    next: {success: steady, failure: lost, unknown: lost}
  - id: lost
    type: decision
    title: Is the region lost, or only cut off from us?
    text: Ask the region's operator, and check from a third place that is neither the control node nor the observer.
    phase: investigation
    seconds: 300
    branches:
      - {when: no host of the region can be reached from any place, next: plan}
      - {when: some of its hosts answer, next: in_region}
    next: {unknown: escalated}
  - id: in_region
    type: runbook
    title: The region answers, but the primary does not
    runbook: primary_unresponsive
    phase: recovery
    seconds: 60
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: plan
    type: check
    title: Which member would be promoted, and what would be lost?
    text: >-
      By hand, set CANDIDATE to the member with the highest timeline. If there are several, take the one with the most WAL. Never promote a standby
      whose replay is paused. What was committed after its newest transaction is lost.
    phase: investigation
    seconds: 120
    evidence: ["the plan, with the age of the newest transaction that the other region has"]
    task:
      playbook: failover
      check: true
      variables: {resilience_cluster: $CLUSTER, resilience_lost_region: $REGION, resilience_accept_loss: $REASON}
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
    title: Do you accept this loss?
    phase: investigation
    seconds: 300
    branches:
      - {when: "yes, two people accept it, and each member of the region can be fenced", next: failover}
      - {when: "yes, but a fence agent does not answer, or you work by hand", next: switch_off}
      - {when: no member is left in the other region either, next: restored}
      - {when: "no, the region will be back in time", next: escalated}
    next: {unknown: escalated}
  - id: switch_off
    type: manual
    title: Have the region's operator switch its members off
    text: Each fence agent must report that its host is off. Otherwise the failover stops without promoting a member.
    phase: mitigation
    seconds: 900
    destructive: reversible
    approvals: 1
    rollback: Switch them on again before you run the playbook failback.
    next: {success: failover, failure: escalated, unknown: escalated}
  - id: failover
    type: action
    title: Fail over to the other region
    text: >-
      If the run is killed, run it again. It continues. The first backup of the new timeline goes to the object store. By hand, go on only if the
      operator has confirmed that every member of the region is switched off.
    phase: recovery
    seconds: 900
    destructive: data_loss
    approvals: 2
    rollback: The playbook failback keeps the rows that only the region had, in /var/lib/fraiseql-resilience/diverged on its hosts.
    task:
      playbook: failover
      variables:
        resilience_cluster: $CLUSTER
        resilience_confirm: $CLUSTER
        resilience_lost_region: $REGION
        resilience_accept_loss: $REASON
    command:
      - host: $CANDIDATE
        run: |
          # Leave out repository 1, which is lost with the region.
          sudo -u postgres touch /var/lib/fraiseql-resilience/lost-repository-1
          sudo sed --in-place 's/^repo[0-9]*1-/# lost: &/' /etc/pgbackrest.conf
      - {host: $CANDIDATE, run: "sudo -u postgres psql -XAtc 'SELECT pg_promote(true, 120)' | grep -x t"}
      - {host: $CANDIDATE, run: sudo -u postgres psql --command CHECKPOINT}
      - {host: $CANDIDATE, run: sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 --type=incr --start-fast backup}
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: restored
    type: runbook
    title: Restore the other region from the object store
    runbook: cross_region_restore
    phase: recovery
    seconds: 60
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
        run: curl --silent --include --max-time 3 "http://{$LOST,$OTHERS}:8008/primary" | grep --count '^HTTP/1.1 200' | grep -x 1
    next: {success: region_back, failure: escalated, unknown: escalated}
  - id: region_back
    type: decision
    title: How does the region return?
    phase: aftercare
    seconds: 43200
    branches:
      - {when: its hosts return with their disks, next: repository}
      - {when: it gets new hosts, next: site}
    next: {unknown: escalated}
  - id: site
    type: action
    title: Set up the new hosts
    text: By hand, restore the system disks of the hosts from their machine backups, then run this.
    phase: aftercare
    seconds: 7200
    destructive: none
    task: {playbook: site, variables: {resilience_cluster: $CLUSTER, resilience_site_trial: "false"}}
    command:
      - host: repositories
        run: |
          sudo install --directory --owner postgres --group postgres --mode 750 /var/lib/pgbackrest /var/lib/fraiseql-resilience/received-wal/$STANZA
          sudo systemctl start pgbackrest.service resilience-receivewal.service
          timeout 60 sh -c "until sudo -u postgres pgbackrest --stanza=$STANZA stanza-create; do sleep 1; done"
    next: {success: repository, failure: escalated, unknown: escalated}
  - id: repository
    type: action
    title: Use repository 1 again
    phase: aftercare
    seconds: 3600
    destructive: none
    task: {module: pgbackrest_repository, host: members, variables: {stanza: $STANZA, repo: 1, state: present, refill_from: 2}}
    command:
      - host: $CANDIDATE
        run: |
          # Use repository 1 again. The last command ends once it gets WAL.
          sudo sed --in-place 's/^# lost: //' /etc/pgbackrest.conf
          sudo rm --force /var/lib/fraiseql-resilience/lost-repository-1
          timeout 600 sh -c "until sudo -u postgres pgbackrest --stanza=$STANZA check; do sleep 5; done"
      - host: $CANDIDATE
        run: |
          # Copy the WAL of this timeline from repository 2.
          TIMELINE=$(sudo ls $DATA/pg_wal | grep history | tail -n 1 | cut --characters 1-8)
          sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 repo-ls --recurse archive/$STANZA |
            grep --only-matching --extended-regexp "${TIMELINE:?}([0-9A-F]{16}-|\\.history)" | tr --delete - | xargs -I {} sudo -u postgres sh -c "
              pgbackrest --stanza=$STANZA --repo=2 archive-get {} /var/lib/postgresql/{} &&
              timeout 60 sh -c 'until pgbackrest --stanza=$STANZA --no-archive-async archive-push /var/lib/postgresql/{}; do sleep 1; done' &&
              rm /var/lib/postgresql/{}"
    next: {success: rejoin, failure: escalated, unknown: escalated}
  - id: rejoin
    type: action
    title: Rejoin the region's members
    text: >-
      By hand, the old data stay beside the new data, in a directory whose name ends with .kept- and the time, because they
      may hold rows that no other member has. Check with df that there is space for both. If the second command fails, PostgreSQL runs on
      this host and is no standby: stop, because it may be the new primary.
    phase: aftercare
    seconds: 7200
    destructive: reversible
    approvals: 1
    rollback: Rows that only one member had are kept on its host, in /var/lib/fraiseql-resilience/diverged.
    task: {playbook: rejoin, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: repositories, run: sudo -u postgres pgbackrest --stanza=$STANZA --repo=1 --type=incr --no-backup-standby backup}
      - {host: $LOST, run: "sudo test -e $DATA/standby.signal || ! pgrep --list-full --exact postgres"}
      - {host: $LOST, run: sudo systemctl stop postgresql@$VERSION-$INSTANCE.service}
      - host: $LOST
        run: |
          cd / &&
          sudo mkdir --parents $DATA &&
          sudo mv --no-target-directory $DATA $DATA.kept-$(date --utc +%Y%m%dT%H%M%SZ) &&
          sudo mkdir --parents $DATA && sudo chown --no-dereference postgres: $DATA &&
          sudo -u postgres chmod 700 $DATA &&
          sudo -u postgres pgbackrest --stanza=$STANZA --type=standby --target-timeline=current restore &&
          sudo -u postgres sed --in-place '/^restore_command/d; /^recovery_target/d' $DATA/postgresql.auto.conf
      - host: $LOST
        run: |
          sudo rm --force /var/lib/fraiseql-resilience/fenced
          sudo systemctl unmask postgresql@$VERSION-$INSTANCE.service
          sudo systemctl start postgresql@$VERSION-$INSTANCE.service
      - host: $LOST
        run: timeout 600 sh -c "until sudo -u postgres psql -XAtc 'SELECT status FROM pg_stat_wal_receiver' | grep -qx streaming; do sleep 1; done"
      - host: $LOST
        run: >-
          sudo -u postgres psql -XAtc "SELECT pg_create_physical_replication_slot(slot)
          FROM regexp_split_to_table(regexp_replace(lower('$LOST,$OTHERS'), '[^a-z0-9_,]', '_', 'g'), ',') AS slot
          WHERE slot <> current_setting('primary_slot_name') AND slot NOT IN (SELECT slot_name FROM pg_replication_slots)"
    next: {success: failback, failure: escalated, unknown: escalated}
  - id: failback
    type: action
    title: Move the primary back to its region
    text: >-
      By hand, the first two blocks prepare both members for five minutes. The third one holds the clients, and the members do the rest within
      seconds. If a block fails, stop. If the old primary still accepts writes, run sudo systemctl stop resilience-promotion on the standby.
      Otherwise, the standby promotes itself if the old primary stops or restarts within ten minutes. If the third block failed, journalctl
      --unit resilience-hold says why.
    phase: aftercare
    seconds: 7200
    destructive: reversible
    approvals: 1
    rollback: Move the primary again with the playbook switchover. Rows that only one member had are kept in /var/lib/fraiseql-resilience/diverged.
    task: {playbook: failback, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $CANDIDATE
        run: |
          # Cancel an earlier try.
          sudo systemctl stop resilience-demotion 2>/dev/null
          sudo systemd-run --unit=resilience-demotion --collect --uid=postgres --property=RuntimeDirectory=resilience-demotion \
            --property=ExecStopPost="+/bin/sh -c 'test ! -e /run/resilience-demotion/way-back || systemctl restart postgresql@$VERSION-$INSTANCE'" \
            /usr/local/lib/fraiseql-resilience/stop_when_drained.py --candidate=$PRIMARY --token=by-hand --deadline=300
      - host: $PRIMARY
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
          /usr/local/lib/fraiseql-resilience/hold_clients.py --old-primary=$CANDIDATE --token=by-hand
      - host: $CANDIDATE
        run: |
          # This waits for the end of the switchover.
          sudo systemctl stop resilience-demotion 2>/dev/null
          sudo rm --force /var/lib/fraiseql-resilience/demotion.json
          sudo systemctl start postgresql@$VERSION-$INSTANCE.service
          # Slots of its time as primary would keep WAL for ever.
          sudo -u postgres psql --command "SELECT pg_drop_replication_slot(slot_name), pg_create_physical_replication_slot(slot_name)
          FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT active AND restart_lsn IS NOT NULL"
    next: {success: whole, failure: whole, unknown: whole}
  - id: whole
    type: check
    title: Can the cluster be recovered again right now?
    phase: aftercare
    seconds: 120
    task: {playbook: status, variables: {resilience_cluster: $CLUSTER, resilience_status_file: after.json}}
    command:
      - host: observers
        run: curl --silent --show-error --fail --fail-early --max-time 3 "http://{$LOST,$OTHERS}:8008/readyz"
      - {host: repositories, run: "sudo -u postgres pgbackrest --stanza=$STANZA info | grep 'status: ok'"}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: steady, type: end, title: There is a healthy primary; find out why the alert fired, verdict: unknown}
  - {id: done, type: end, title: "The primary is back in its region, and redundancy is restored", verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [whole]
drill:
  outage: true
  failures: true
  answers: {lost: plan, agree: switch_off, switch_off: done, region_back: repository}
  not_tested:
    - "Clients in the lost region that bypass the gateway"
    - "The loss of the object store together with the region, or the loss of both regions"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the region, for: reports what is lost and switches hosts off, after_seconds: 0}
  - {role: Service's owner, for: decides whether the loss is accepted, after_seconds: 300}
  - {role: Head of operations, for: must agree to the loss as the second person, after_seconds: 300}
questions:
  - How many transactions were lost, and who was told of each?
  - Was the region lost or only unreachable, and who could confirm that?
  - Which rows in diverged.json must be restored, and who decides this?
references:
  - docs/failover.md#a-region-is-lost
  - docs/restore.md#if-a-region-is-lost-with-all-members-that-could-be-promoted
  - docs/approvals.md

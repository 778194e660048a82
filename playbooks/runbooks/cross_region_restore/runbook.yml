---
schema: fraiseql.resilience/runbook/1
id: cross_region_restore
title: All members are lost; restore the cluster from the repositories
owner: Database on call
reviewed: 2026-11-26
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual]
  topology: A repository that is not on the members' hosts. If only the object store is left, name the lost region.
severity:
  level: sev1
  rule: sev1 until the service is back and every lost transaction is known.
detection:
  alerts: [NoPrimary, TransactionsFail, HostDown]
  queries:
    - promql: count by (cluster) (probe_success{job="ready"} == 0)
      means: Members that are not ready; all of them with this fault
    - promql: time() - max by (cluster, stanza, repo) (resilience_archive_safe_timestamp_seconds)
      means: Seconds of commits that each repository may lack
  components: [heartbeat, primaries]
  signs:
    - {component: agent, at: member, is: [gone], hosts: all, weight: 5}
    - {component: power, at: member, is: [fail], hosts: all, weight: 3}
    - {component: heartbeat, at: observer, is: [fail], weight: 2}
    - {hazard: no_primary, weight: 1}
preconditions:
  - New hosts are available, with the names and addresses of the lost ones.
  - "For the commands by hand: machine backups of the hosts' system disks, with their packages and configuration."
  - The repositories' passphrase is in escrow, and the control node has it.
  - If a region is given up, each of its members has a fence agent (resilience_fence_agent).
objectives: {rto_seconds: 7200, rpo_seconds: 300}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, that all members are lost, and that the next update comes in 15 minutes.
  investigation:
    seconds: 900
    communication: Tell the service's owner what can be restored, and how long it will take.
  mitigation:
    seconds: 2400
    communication: Say every 15 minutes how many new hosts are ready.
  recovery:
    seconds: 3600
    communication: Tell the service's owner when the restore starts, when clients can write again, and what is lost.
  aftercare:
    seconds: 86400
    communication: Say every hour that one more failure would be an outage, until every member and repository is back.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  REGION: The lost region, as in resilience_region of its hosts.
  REASON: Why data that had not reached the object store may be lost. The evidence shows this text.
  PRIMARY: The member to restore first. It becomes the primary.
  OTHERS: "All other members, separated by commas, such as pg-a2,pg-b1."
  HOME_MEMBER: A member in the region where the primary belongs.
  GATEWAY: The gateway that clients use, by its name in the inventory.
  VERSION: PostgreSQL's major version, such as 17. pg_lsclusters shows it.
  INSTANCE: Debian's name of the PostgreSQL cluster on the hosts, such as main. pg_lsclusters shows it.
  DATA: PostgreSQL's data directory on the members, such as /var/lib/postgresql/17/main. pg_lsclusters shows it.
  TIMELINE: The timeline that began with the restore. Step 15 sets it.
steps:
  - id: look
    type: check
    title: Which hosts answer, and what can be restored?
    text: This check passes only if a member is a healthy primary.
    phase: response
    seconds: 120
    evidence: [which hosts answer, what each repository can restore and how long that would take]
    task: {playbook: status, variables: {resilience_cluster: $CLUSTER, resilience_status_file: before.json}}
    command:
      - host: observers
        run: curl --silent --include --max-time 3 "http://{$PRIMARY,$OTHERS}:8008/primary" | grep '^HTTP/1.1 200'
    next: {success: steady, failure: extent, unknown: extent}
  - id: extent
    type: decision
    title: Does the repository host answer?
    phase: investigation
    seconds: 300
    branches:
      - {when: it answers, next: hosts}
      - {when: it is lost with its region, next: hosts_elsewhere}
    next: {unknown: escalated}
  - id: hosts
    type: manual
    title: Replace the members' hosts
    text: >-
      Use the same names, addresses and regions in the inventory. Install only Debian. By hand, restore the
      system disks of the hosts from their machine backups, without PostgreSQL's data. Otherwise, mask PostgreSQL's unit on them before they get
      their network: it would start with old data and accept writes.
    phase: mitigation
    seconds: 2400
    destructive: none
    next: {success: plan, failure: escalated, unknown: escalated}
  - id: plan
    type: check
    title: What would be restored, on which host, and is there enough disk space?
    phase: investigation
    seconds: 180
    task: {playbook: restore, check: true, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: repositories, run: sudo -u postgres pgbackrest --stanza=$STANZA info}
      - {host: $PRIMARY, run: df --human-readable /var/lib}
    next: {success: agree, failure: escalated, unknown: escalated}
  - id: agree
    type: decision
    title: Does another host have newer data?
    text: pg_receivewal may have newer WAL than the archive. A member that was only cut off may have even more.
    phase: investigation
    seconds: 300
    branches:
      - {when: "yes", next: restore}
      - {when: "yes, a member may be recovered", next: escalated}
    next: {unknown: escalated}
  - id: restore
    type: action
    title: Restore the cluster to the newest state
    text: >-
      If the run is killed, run it again with -e resilience_restore_member= and the member that it named. By hand, stop if a command fails. A gap in
      the WAL ends the recovery with an error. If the cluster does not run pg_receivewal, leave out the commands with received.tar.
    phase: recovery
    seconds: 3000
    destructive: reversible
    approvals: 1
    rollback: Old data stay beside the new data until you run the playbook restore_commit.
    task: {playbook: restore, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: members, run: sudo systemctl stop postgresql@$VERSION-$INSTANCE.service && sudo systemctl mask postgresql@$VERSION-$INSTANCE.service}
      - {host: members, run: "! pgrep --list-full --exact postgres"}
      - host: repositories
        run: |
          # Put the newest WAL of pg_receivewal into repository 1.
          sudo -u postgres sh -c "cd /var/lib/fraiseql-resilience/received-wal/$STANZA && ls | grep -E '^[0-9A-F]{24}' | tail -n 64 |
            tar --create --files-from - --file \$(sed --quiet 's/^repo1-path=//p' /etc/pgbackrest.conf)/received.tar"
      - host: $PRIMARY
        run: |
          # Fetch it. Recovery reads it where the archive ends.
          sudo -u postgres pgbackrest --stanza=$STANZA --repo=1 --raw repo-get received.tar |
            sudo -u postgres tar --extract --transform 's/.partial$//' --directory /var/lib/fraiseql-resilience/received-wal
      - host: repositories
        run: sudo -u postgres sh -c "rm \$(sed --quiet 's/^repo1-path=//p' /etc/pgbackrest.conf)/received.tar"
      - host: $PRIMARY
        run: |
          cd / &&
          sudo mkdir --parents $DATA &&
          sudo mv --no-target-directory $DATA $DATA.kept-$(date --utc +%Y%m%dT%H%M%SZ) &&
          sudo mkdir --parents $DATA && sudo chown --no-dereference postgres: $DATA &&
          sudo -u postgres chmod 700 $DATA &&
          sudo -u postgres pgbackrest --stanza=$STANZA --type=default \
            --recovery-option='restore_command=/usr/local/lib/fraiseql-resilience/restore_wal.py %f "%p"' restore
      - host: $PRIMARY
        run: |
          sudo systemctl unmask postgresql@$VERSION-$INSTANCE.service
          sudo systemctl start --no-block postgresql@$VERSION-$INSTANCE.service
          # Wait for the end of the recovery. If PostgreSQL stops before that, its log says why.
          timeout 2400 sh -c "until sudo -u postgres psql -XAtc 'SELECT pg_is_in_recovery()' | grep -qx f; do
            sleep 1; ! systemctl is-failed --quiet postgresql@$VERSION-$INSTANCE.service || exit 1; done"
      - host: $PRIMARY
        run: |
          # These settings would keep the member from following another one later.
          sudo -u postgres sed --in-place '/^restore_command/d; /^recovery_target/d' $DATA/postgresql.auto.conf
          sudo -u postgres psql --command 'SELECT pg_reload_conf()'
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT pg_create_physical_replication_slot(slot)
          FROM regexp_split_to_table(regexp_replace(lower('$OTHERS'), '[^a-z0-9_,]', '_', 'g'), ',') AS slot
          WHERE slot <> current_setting('primary_slot_name') AND slot NOT IN (SELECT slot_name FROM pg_replication_slots)"
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: hosts_elsewhere
    type: manual
    title: Replace the hosts of the other region's members
    text: >-
      Use the same names, addresses and region in the inventory. Install only Debian. By hand, restore the
      system disks of the hosts from their machine backups, without PostgreSQL's data. Otherwise, mask PostgreSQL's unit on them before they get
      their network: it would start with old data and accept writes.
    phase: mitigation
    seconds: 2400
    destructive: none
    next: {success: plan_elsewhere, failure: escalated, unknown: escalated}
  - id: plan_elsewhere
    type: check
    title: What can the object store restore?
    phase: investigation
    seconds: 180
    evidence: ["the plan, and the moment that the object store reaches to if a member can read it"]
    task:
      playbook: restore
      check: true
      variables: {resilience_cluster: $CLUSTER, resilience_lost_region: $REGION, resilience_accept_loss: $REASON}
    command:
      - {host: $PRIMARY, run: sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 info}
      - {host: $PRIMARY, run: df --human-readable /var/lib}
    next: {success: agree_elsewhere, failure: escalated, unknown: escalated}
  - id: agree_elsewhere
    type: decision
    title: Do you accept the loss of data that had not reached the object store?
    phase: investigation
    seconds: 300
    branches:
      - {when: "yes, by two people", next: restore_elsewhere}
      - {when: "no, the region will be back in time", next: escalated}
    next: {unknown: escalated}
  - id: restore_elsewhere
    type: action
    title: Restore the other region from the object store
    text: >-
      If the run is killed, run it again with -e resilience_restore_member= and the member that it named. By hand, go on only if the operator of
      the lost region has confirmed that its members are switched off. A gap in the WAL ends the recovery with an error.
    phase: recovery
    seconds: 3000
    destructive: data_loss
    approvals: 2
    irreversible: Data that had not reached the object store exist only on the lost region's disks.
    task:
      playbook: restore
      variables:
        resilience_cluster: $CLUSTER
        resilience_confirm: $CLUSTER
        resilience_lost_region: $REGION
        resilience_accept_loss: $REASON
    command:
      - {host: $PRIMARY, run: sudo systemctl stop postgresql@$VERSION-$INSTANCE.service && sudo systemctl mask postgresql@$VERSION-$INSTANCE.service}
      - {host: $PRIMARY, run: "! pgrep --list-full --exact postgres"}
      - host: $PRIMARY
        run: |
          # Leave out repository 1, which is lost with the region.
          sudo -u postgres touch /var/lib/fraiseql-resilience/lost-repository-1
          sudo sed --in-place 's/^repo[0-9]*1-/# lost: &/' /etc/pgbackrest.conf
      - host: $PRIMARY
        run: |
          cd / &&
          sudo mkdir --parents $DATA &&
          sudo mv --no-target-directory $DATA $DATA.kept-$(date --utc +%Y%m%dT%H%M%SZ) &&
          sudo mkdir --parents $DATA && sudo chown --no-dereference postgres: $DATA &&
          sudo -u postgres chmod 700 $DATA &&
          sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 --type=default \
            --recovery-option='restore_command=/usr/local/lib/fraiseql-resilience/restore_wal.py %f "%p"' restore
      - host: $PRIMARY
        run: |
          sudo systemctl unmask postgresql@$VERSION-$INSTANCE.service
          sudo systemctl start --no-block postgresql@$VERSION-$INSTANCE.service
          # Wait for the end of the recovery. If PostgreSQL stops before that, its log says why.
          timeout 2400 sh -c "until sudo -u postgres psql -XAtc 'SELECT pg_is_in_recovery()' | grep -qx f; do
            sleep 1; ! systemctl is-failed --quiet postgresql@$VERSION-$INSTANCE.service || exit 1; done"
      - host: $PRIMARY
        run: |
          # These settings would keep the member from following another one later.
          sudo -u postgres sed --in-place '/^restore_command/d; /^recovery_target/d' $DATA/postgresql.auto.conf
          sudo -u postgres psql --command 'SELECT pg_reload_conf()'
      - host: $PRIMARY
        run: >-
          sudo -u postgres psql -XAtc "SELECT pg_create_physical_replication_slot(slot)
          FROM regexp_split_to_table(regexp_replace(lower('$OTHERS'), '[^a-z0-9_,]', '_', 'g'), ',') AS slot
          WHERE slot <> current_setting('primary_slot_name') AND slot NOT IN (SELECT slot_name FROM pg_replication_slots)"
      - {host: $PRIMARY, run: sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 --type=incr --start-fast backup}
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
    next: {success: rest, failure: escalated, unknown: escalated}
  - id: rest
    type: decision
    title: Is a region still missing?
    phase: aftercare
    seconds: 43200
    branches:
      - {when: "no", next: standbys}
      - {when: "yes, and it has hosts again", next: site}
    next: {unknown: escalated}
  - id: standbys
    type: action
    title: Rebuild the standbys
    text: The playbook restore has done this already, and rejoin then changes nothing.
    phase: aftercare
    seconds: 7200
    destructive: reversible
    approvals: 1
    irreversible: Old data on the standbys are replaced.
    task: {playbook: rejoin, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: repositories, run: sudo -u postgres pgbackrest --stanza=$STANZA --repo=1 --type=incr --no-backup-standby backup}
      - host: $OTHERS
        run: |
          cd / &&
          sudo mkdir --parents $DATA && sudo chown --no-dereference postgres: $DATA &&
          sudo -u postgres chmod 700 $DATA &&
          sudo -u postgres pgbackrest --stanza=$STANZA --delta --type=standby --target-timeline=current restore &&
          sudo -u postgres sed --in-place '/^restore_command/d; /^recovery_target/d' $DATA/postgresql.auto.conf
      - host: $OTHERS
        run: |
          sudo systemctl unmask postgresql@$VERSION-$INSTANCE.service
          sudo systemctl start postgresql@$VERSION-$INSTANCE.service
      - host: $OTHERS
        run: timeout 600 sh -c "until sudo -u postgres psql -XAtc 'SELECT status FROM pg_stat_wal_receiver' | grep -qx streaming; do sleep 1; done"
      - host: $OTHERS
        run: >-
          sudo -u postgres psql -XAtc "SELECT pg_create_physical_replication_slot(slot)
          FROM regexp_split_to_table(regexp_replace(lower('$PRIMARY,$OTHERS'), '[^a-z0-9_,]', '_', 'g'), ',') AS slot
          WHERE slot <> current_setting('primary_slot_name') AND slot NOT IN (SELECT slot_name FROM pg_replication_slots)"
    next: {success: whole, failure: whole, unknown: whole}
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
      - host: $PRIMARY
        run: |
          # Use repository 1 again. The last command ends once it gets WAL.
          sudo sed --in-place 's/^# lost: //' /etc/pgbackrest.conf
          sudo rm --force /var/lib/fraiseql-resilience/lost-repository-1
          timeout 600 sh -c "until sudo -u postgres pgbackrest --stanza=$STANZA check; do sleep 5; done"
      - host: $PRIMARY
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
    title: Rejoin all other members
    text: By hand, this replaces the data of every other member. Leave out a member that streams already.
    phase: aftercare
    seconds: 7200
    destructive: reversible
    approvals: 1
    rollback: Rows that only one member had are kept on its host, in /var/lib/fraiseql-resilience/diverged, or by hand beside the new data.
    task: {playbook: rejoin, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: repositories, run: sudo -u postgres pgbackrest --stanza=$STANZA --repo=1 --type=incr --no-backup-standby backup}
      - {host: $OTHERS, run: "sudo test -e $DATA/standby.signal || ! pgrep --list-full --exact postgres"}
      - {host: $OTHERS, run: sudo systemctl stop postgresql@$VERSION-$INSTANCE.service}
      - host: $OTHERS
        run: |
          cd / &&
          sudo mkdir --parents $DATA &&
          sudo mv --no-target-directory $DATA $DATA.kept-$(date --utc +%Y%m%dT%H%M%SZ) &&
          sudo mkdir --parents $DATA && sudo chown --no-dereference postgres: $DATA &&
          sudo -u postgres chmod 700 $DATA &&
          sudo -u postgres pgbackrest --stanza=$STANZA --type=standby --target-timeline=current restore &&
          sudo -u postgres sed --in-place '/^restore_command/d; /^recovery_target/d' $DATA/postgresql.auto.conf
      - host: $OTHERS
        run: |
          sudo rm --force /var/lib/fraiseql-resilience/fenced
          sudo systemctl unmask postgresql@$VERSION-$INSTANCE.service
          sudo systemctl start postgresql@$VERSION-$INSTANCE.service
      - host: $OTHERS
        run: timeout 600 sh -c "until sudo -u postgres psql -XAtc 'SELECT status FROM pg_stat_wal_receiver' | grep -qx streaming; do sleep 1; done"
      - host: $OTHERS
        run: >-
          sudo -u postgres psql -XAtc "SELECT pg_create_physical_replication_slot(slot)
          FROM regexp_split_to_table(regexp_replace(lower('$PRIMARY,$OTHERS'), '[^a-z0-9_,]', '_', 'g'), ',') AS slot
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
    rollback: Move the primary again with the playbook switchover.
    task: {playbook: failback, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $PRIMARY
        run: |
          # Cancel an earlier try.
          sudo systemctl stop resilience-demotion 2>/dev/null
          sudo systemd-run --unit=resilience-demotion --collect --uid=postgres --property=RuntimeDirectory=resilience-demotion \
            --property=ExecStopPost="+/bin/sh -c 'test ! -e /run/resilience-demotion/way-back || systemctl restart postgresql@$VERSION-$INSTANCE'" \
            /usr/local/lib/fraiseql-resilience/stop_when_drained.py --candidate=$HOME_MEMBER --token=by-hand --deadline=300
      - host: $HOME_MEMBER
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
  answers: {extent: hosts_elsewhere, hosts_elsewhere: done, agree_elsewhere: restore_elsewhere, rest: site}
  not_tested:
    - "The loss of the object store together with the region, or the loss of its objects"
    - "A restore from the repository host if only the members are lost"
    - "How long it takes to get new hosts"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the hosts, for: provides new hosts, after_seconds: 0}
  - {role: Service's owner, for: decides whether the loss is accepted, after_seconds: 300}
  - {role: Head of operations, for: must agree to the loss as the second person, after_seconds: 300}
questions:
  - Why did all members fail at once, and can it happen again?
  - How many transactions were lost, and who was told of each?
  - How long did the restore take, and how long was the estimate?
references:
  - docs/restore.md#if-every-member-is-lost
  - docs/restore.md#if-a-region-is-lost-with-all-members-that-could-be-promoted
  - docs/encryption.md#escrow
  - docs/approvals.md

---
# Steps and commands that several runbooks have. A runbook names them in `use`: see docs/how-to/writing-runbooks.md#shared-steps.
steps:
  find_primary:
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

  plan_failover:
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

  fail_over:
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
      - use: promote

  # The primary moves from PRIMARY to CANDIDATE.
  switch_over:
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
      - use: begin_switchover
      - use: end_switchover

  check_one_primary:
    type: check
    title: Does exactly one member serve as primary?
    text: The output names the primary. By hand, the output is 1.
    phase: recovery
    seconds: 60
    task: {module: cluster_info, host: observers, variables: {primary_within: 30, counted: [no_primary, two_primaries]}}
    command:
      - host: observers
        run: curl --silent --include --max-time 3 "http://{$PRIMARY,$OTHERS}:8008/primary" | grep --count '^HTTP/1.1 200' | grep -x 1

  # MEMBER: the members to rebuild. SLOTS: as for create_slots.
  rejoin:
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
      - {host: $MEMBER, run: "sudo -u postgres test -e $DATA/standby.signal || ! pgrep --list-full --exact postgres"}
      - {host: $MEMBER, run: sudo systemctl stop postgresql@$VERSION-$INSTANCE.service}
      - host: $MEMBER
        run: |
          cd / &&
          sudo mkdir --parents $DATA &&
          sudo mv --no-target-directory $DATA $DATA.kept-$(date --utc +%Y%m%dT%H%M%SZ) &&
          sudo mkdir --parents $DATA && sudo chown --no-dereference postgres: $DATA &&
          sudo -u postgres chmod 700 $DATA &&
          sudo -u postgres pgbackrest --stanza=$STANZA --type=standby --target-timeline=current restore &&
          sudo -u postgres sed --in-place '/^restore_command/d; /^recovery_target/d' $DATA/postgresql.auto.conf
      - host: $MEMBER
        run: |
          sudo rm --force /var/lib/fraiseql-resilience/fenced
          sudo systemctl unmask postgresql@$VERSION-$INSTANCE.service
          sudo systemctl start postgresql@$VERSION-$INSTANCE.service
      - host: $MEMBER
        run: timeout 600 sh -c "until sudo -u postgres psql -XAtc 'SELECT status FROM pg_stat_wal_receiver' | grep -qx streaming; do sleep 1; done"
      - use: create_slots

  rebuild_standbys:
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
      - {use: create_slots, with: {MEMBER: $OTHERS, SLOTS: "$PRIMARY,$OTHERS"}}

  set_up_hosts:
    type: action
    title: Set up the new hosts
    text: By hand, restore the system disks of the hosts from their machine backups, then run this.
    phase: aftercare
    seconds: 7200
    destructive: none
    task: {playbook: site, variables: {resilience_cluster: $CLUSTER, resilience_site_trial: "false"}}
    command:
      - use: create_repository

  refill_repository_1:
    type: action
    title: Use repository 1 again
    phase: aftercare
    seconds: 3600
    destructive: none
    task: {module: pgbackrest_repository, host: members, variables: {stanza: $STANZA, repo: 1, state: present, refill_from: [2]}}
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
          TIMELINE=$(sudo -u postgres ls $DATA/pg_wal | grep history | tail -n 1 | cut --characters 1-8)
          sudo -u postgres pgbackrest --stanza=$STANZA --repo=2 repo-ls --recurse archive/$STANZA |
            grep --only-matching --extended-regexp "${TIMELINE:?}([0-9A-F]{16}-|\\.history)" | tr --delete - | xargs -I {} sudo -u postgres sh -c "
              pgbackrest --stanza=$STANZA --repo=2 archive-get {} /var/lib/postgresql/{} &&
              timeout 60 sh -c 'until pgbackrest --stanza=$STANZA --no-archive-async archive-push /var/lib/postgresql/{}; do sleep 1; done' &&
              rm /var/lib/postgresql/{}"

  check_recoverable:
    type: check
    title: Can the cluster be recovered again right now?
    phase: aftercare
    seconds: 120
    task: {playbook: status, variables: {resilience_cluster: $CLUSTER, resilience_status_file: after.json}}
    command:
      - host: observers
        run: curl --silent --show-error --fail --fail-early --max-time 3 "http://{$PRIMARY,$OTHERS}:8008/readyz"
      - {host: repositories, run: "sudo -u postgres pgbackrest --stanza=$STANZA info | grep 'status: ok'"}

# Each name stands for one or more items in the `command` of a step.
command:
  pack_received_wal:
    - host: repositories
      run: |
        # Put the newest WAL of pg_receivewal into repository 1.
        sudo -u postgres sh -c "cd /var/lib/fraiseql-resilience/received-wal/$STANZA && ls | grep -E '^[0-9A-F]{24}' | tail -n 64 |
          tar --create --files-from - --file \$(sed --quiet 's/^repo1-path=//p' /etc/pgbackrest.conf)/received.tar"

  promote:
    - use: pack_received_wal
    - host: $CANDIDATE
      run: |
        # Fetch it.
        sudo -u postgres rm --recursive --force /var/lib/fraiseql-resilience/received-wal/new
        sudo -u postgres mkdir /var/lib/fraiseql-resilience/received-wal/new
        sudo -u postgres pgbackrest --stanza=$STANZA --repo=1 --raw repo-get received.tar |
          sudo -u postgres tar --extract --transform 's/.partial$//' --directory /var/lib/fraiseql-resilience/received-wal/new
    - host: repositories
      run: sudo -u postgres sh -c "rm \$(sed --quiet 's/^repo1-path=//p' /etc/pgbackrest.conf)/received.tar"
    - host: $CANDIDATE
      run: |
        # Find its last record. The newest segment may not have a complete one yet.
        for SEGMENT in $(sudo -u postgres ls /var/lib/fraiseql-resilience/received-wal/new | tail -n 2 | tac); do
          LAST=$(sudo -u postgres /usr/lib/postgresql/$VERSION/bin/pg_waldump /var/lib/fraiseql-resilience/received-wal/new/$SEGMENT 2>/dev/null |
            grep -oP '^rmgr: .*?lsn: \K[0-9A-F]+/[0-9A-F]+' | tail -n 1)
          [ -z "$LAST" ] || break
        done
        # Use this WAL if the standby does not have that record.
        sudo -u postgres /usr/lib/postgresql/$VERSION/bin/pg_waldump --start=${LAST:?} --limit=1 $DATA/pg_wal/$SEGMENT ||
          sudo -u postgres sh -c 'mv /var/lib/fraiseql-resilience/received-wal/new/* /var/lib/fraiseql-resilience/received-wal'
        # Promote the standby as soon as it has replayed that record.
        timeout 600 sh -c "until sudo -u postgres psql -XAtc \"SELECT pg_promote() WHERE pg_last_wal_replay_lsn() > '$LAST'\" | grep -x t; do sleep 1; done"
    - {host: $CANDIDATE, run: sudo -u postgres psql --command CHECKPOINT}

  begin_switchover:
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
        timeout 20 sh -c 'until sudo -u postgres grep --quiet "state\": \"armed" /var/lib/fraiseql-resilience/promotion.json; do sleep 1; done'
    - host: $GATEWAY
      run: >-
        sudo systemd-run --unit=resilience-hold --collect --wait
        --property=ExecStopPost='/usr/local/lib/fraiseql-resilience/hold_clients.py --resume --token=by-hand'
        /usr/local/lib/fraiseql-resilience/hold_clients.py --old-primary=$PRIMARY --token=by-hand

  end_switchover:
    - host: $PRIMARY
      run: |
        # This waits for the end of the switchover.
        sudo systemctl stop resilience-demotion 2>/dev/null
        sudo rm --force /var/lib/fraiseql-resilience/demotion.json
        sudo systemctl start postgresql@$VERSION-$INSTANCE.service
        # Slots of its time as primary would keep WAL for ever.
        sudo -u postgres psql --command "SELECT pg_drop_replication_slot(slot_name), pg_create_physical_replication_slot(slot_name)
        FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT active AND restart_lsn IS NOT NULL"

  leave_out_repository_1:
    - host: $PRIMARY
      run: |
        # Leave out repository 1, which is lost with the region.
        sudo -u postgres touch /var/lib/fraiseql-resilience/lost-repository-1
        sudo sed --in-place 's/^repo[0-9]*1-/# lost: &/' /etc/pgbackrest.conf

  # OPTIONS: the options of pgBackRest that choose the repository and the target.
  restore:
    - host: $PRIMARY
      run: |
        cd / &&
        sudo mkdir --parents $DATA &&
        sudo mv --no-target-directory $DATA $DATA.kept-$(date --utc +%Y%m%dT%H%M%SZ) &&
        sudo mkdir --parents $DATA && sudo chown --no-dereference postgres: $DATA &&
        sudo -u postgres chmod 700 $DATA &&
        sudo -u postgres pgbackrest --stanza=$STANZA $OPTIONS \
          --recovery-option='restore_command=/usr/local/lib/fraiseql-resilience/restore_wal.py %f "%p"' restore
    - use: recover

  recover:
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
    - {use: create_slots, with: {MEMBER: $PRIMARY, SLOTS: $OTHERS}}

  # MEMBER gets a slot for each member in SLOTS, except for itself.
  create_slots:
    - host: $MEMBER
      run: >-
        sudo -u postgres psql -XAtc "SELECT pg_create_physical_replication_slot(slot)
        FROM regexp_split_to_table(regexp_replace(lower('$SLOTS'), '[^a-z0-9_,]', '_', 'g'), ',') AS slot
        WHERE slot <> current_setting('primary_slot_name') AND slot NOT IN (SELECT slot_name FROM pg_replication_slots)"

  create_repository:
    - host: repositories
      run: |
        sudo install --directory --owner postgres --group postgres --mode 750 /var/lib/pgbackrest
        sudo -u postgres mkdir --parents --mode 750 /var/lib/fraiseql-resilience/received-wal/$STANZA
        sudo systemctl start pgbackrest.service resilience-receivewal.service
        timeout 60 sh -c "until sudo -u postgres pgbackrest --stanza=$STANZA stanza-create; do sleep 1; done"

  list_content:
    - host: $STANDBY
      run: |
        # List what the cluster contains now, so that the restored copy can be compared with it.
        sed --regexp-extended 's/"(fresh|stagger)_seconds": [0-9]+/"\1_seconds": 0/' /etc/fraiseql-resilience/content.json |
        sudo -u postgres tee /tmp/content.json >/dev/null
        sudo -u postgres /usr/local/lib/fraiseql-resilience/content /tmp/content.json /etc/fraiseql-resilience/member.json
    - {host: $PRIMARY, run: sudo -u postgres pgbackrest --stanza=$STANZA check}

---
schema: fraiseql.resilience/runbook/1
id: data_loss
title: Data were deleted or changed by mistake
owner: Database on call
reviewed: 2026-11-26
review_days: 90
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: A repository whose recovery window includes a time before the mistake.
severity:
  level: sev1
  rule: sev1 while the service returns wrong data or fails; sev2 if customers do not read the affected data.
detection:
  alerts: []
  queries: []
  components: []
  # Only people and applications know which rows should exist.
  signs: []
preconditions:
  - People or applications report the mistake. There is no alert for it.
  - The time of the mistake can be found in a log, or in the WAL by the playbook restore_table with resilience_restore_before.
objectives: {rto_seconds: 5400, rpo_seconds: 0}
phases:
  response:
    seconds: 300
    communication: Say in the incident's channel who leads, which data are affected, and that the next update comes in 15 minutes.
  investigation:
    seconds: 1200
    communication: Tell the service's owner which time the cluster returns to, and which later changes will be lost.
  mitigation:
    seconds: 300
    communication: Tell users that writes are stopped, and that new changes would be lost.
  recovery:
    seconds: 3300
    communication: Tell the service's owner when the restore starts, and when clients can write again.
  aftercare:
    seconds: 86400
    communication: Tell users which changes were lost. Announce it before you remove the old data.
parameters:
  CLUSTER: The cluster's name in the inventory.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  DATABASE: The database with the damaged table.
  TABLE: "The damaged table with its schema, such as public.invoices."
  TIME: A time just before the table was damaged, with its offset from UTC, as in 2026-11-23 09:41:00+00.
  TYPE: "The type of the target: lsn, xid or time. lsn is the most exact."
  TARGET: The LSN, transaction id or time of the mistake, which is not restored. A time needs its offset from UTC, as in 2026-11-23 09:41:00+00.
  PRIMARY: The primary, as the playbook status names it.
  OTHERS: "All other members, separated by commas, such as pg-a2,pg-b1."
  VERSION: PostgreSQL's major version, such as 17. pg_lsclusters shows it.
  INSTANCE: Debian's name of the PostgreSQL cluster on the hosts, such as main. pg_lsclusters shows it.
  DATA: PostgreSQL's data directory on the members, such as /var/lib/postgresql/17/main. pg_lsclusters shows it.
steps:
  - id: look
    type: check
    title: What can be restored?
    text: The cluster may look healthy. Only the recovery window matters here.
    phase: response
    seconds: 120
    evidence: [what each member is, how far back each repository reaches]
    task: {playbook: status, variables: {resilience_cluster: $CLUSTER, resilience_status_file: before.json}}
    command:
      - {host: repositories, run: sudo -u postgres pgbackrest --stanza=$STANZA info}
    next: {success: scope, failure: scope, unknown: scope}
  - id: scope
    type: decision
    title: Are only single tables damaged?
    text: Tables can be restored while clients work, and no other change is lost. A restore of the whole cluster loses every later change.
    phase: response
    seconds: 120
    branches:
      - {when: "yes, and their names are known", next: table}
      - {when: "no, the whole cluster must be restored", next: stop}
    next: {unknown: escalated}
  - id: table
    type: action
    title: Restore the table from a temporary copy
    text: >-
      The current table does not change. If the time is not known, run restore_table with -e resilience_restore_before=drop (or truncate,
      update, delete) instead of the time. By hand, first make sure that the disk has room for a second copy of the cluster. The commands
      write the table to /var/lib/postgresql/restored-table.sql, and remove the copy. For a partitioned table, they need a TABLE that
      also matches the partitions, such as public.invoices*. Otherwise, the file has no rows. They fail if a tablespace was created
      between the backup and that time.
    phase: recovery
    seconds: 2400
    destructive: none
    task:
      playbook: restore_table
      variables: {resilience_cluster: $CLUSTER, resilience_table: $DATABASE.$TABLE, resilience_restore_time: $TIME}
    command:
      - host: $PRIMARY
        run: sudo -u postgres psql -XAtc 'SELECT pg_catalog.pg_current_xact_id()' && sudo -u postgres pgbackrest --stanza=$STANZA check
      - host: $PRIMARY
        run: |
          cd / && sudo -u postgres bash -ec '
            # $1: folder of the copy, $2: pg_ctl, $3: stanza, $4: time, $5: database, $6: table
            test -d "$1"; umask 077; export PGDATA=$1/data PGHOST=$1
            trap "set +e; $2 stop --mode=immediate || tail $1/log; $2 status || { chmod --recursive u+w $1; rm --recursive $1; }" EXIT
            pgbackrest --stanza=$3 --pg1-path=$1/data --lock-path=$1/lock --spool-path=$1/spool --tablespace-map-all=$1/spaces \
              "--recovery-option=restore_command=pgbackrest --stanza=$3 --pg1-path=$1/data archive-get %f %p" \
              --archive-mode=off --type=time "--target=$4" --target-action=promote restore
            # Otherwise, the copy would replay a new tablespace into the files of the primary.
            chmod u-w $1/data/pg_tblspc
            sed --in-place --quiet "/^restore_command/p; /^recovery_target/p" $1/data/postgresql.auto.conf
            echo "local all all trust" >$1/data/pg_hba.conf
            echo "hot_standby = off" >$1/data/postgresql.conf
            $2 start --log=$1/log --options="-k $1 -c listen_addresses= -c max_logical_replication_workers=0 -c max_prepared_transactions=1000"
            until pg_isready --quiet; do $2 status >/dev/null; sleep 0.2; done
            ${2%/*}/pg_dump --username=resilience_reader "--dbname=$5" "--table=$6" --file=/var/lib/postgresql/restored-table.sql
          ' copy "$(sudo -u postgres mktemp --directory --suffix=.copy --tmpdir=/var/lib/postgresql/)" \
            /usr/lib/postgresql/$VERSION/bin/pg_ctl $STANZA "$TIME" "$DATABASE" "$TABLE"
    next: {success: merge, failure: escalated, unknown: escalated}
  - id: merge
    type: manual
    title: Bring the rows back, as the table's owner
    text: >-
      Run the part of the playbook's SQL that you need. Log in as the role that the part names, never as another superuser. By hand, log in
      as the table's owner. Load restored-table.sql with psql if the table was dropped. Otherwise, load that file into an empty database,
      and copy the needed rows from there. Then delete the file. Ask the person who reported the mistake to check the data.
    phase: recovery
    seconds: 900
    destructive: none
    next: {success: whole, failure: again, unknown: escalated}
  - id: stop
    type: manual
    title: Stop all writes of applications
    text: >-
      Use the applications' maintenance mode. Changes from now on will be lost, and the data that applications read
      may be wrong.
    phase: mitigation
    seconds: 300
    destructive: none
    next: {success: keep, failure: keep, unknown: keep}
  - id: keep
    type: check
    title: When did the mistake happen?
    text: The exact time decides how many later changes are lost. The application's log may be more exact than PostgreSQL's.
    phase: investigation
    seconds: 300
    evidence: [the lines of the log around the mistake]
    task: {module: member_info, host: $PRIMARY}
    command:
      - {host: $PRIMARY, run: sudo -u postgres tail --lines 500 /var/log/postgresql/postgresql-$VERSION-$INSTANCE.log}
    next: {success: plan, failure: plan, unknown: plan}
  - id: plan
    type: check
    title: Is that time in the recovery window, and is there enough disk space?
    phase: investigation
    seconds: 180
    task:
      playbook: restore
      check: true
      variables:
        resilience_cluster: $CLUSTER
        resilience_restore_type: $TYPE
        resilience_restore_target: $TARGET
        resilience_restore_exclusive: true
    command:
      - {host: repositories, run: sudo -u postgres pgbackrest --stanza=$STANZA info}
      - {host: $PRIMARY, run: df --human-readable}
    next: {success: agree, failure: escalated, unknown: escalated}
  - id: agree
    type: decision
    title: Do you accept the loss of every change after that time?
    text: The whole cluster returns to that time, with all its databases.
    phase: investigation
    seconds: 600
    branches:
      - {when: "yes, by two people", next: restore}
      - {when: "no, the rows can be repaired in place", next: escalated}
    next: {unknown: escalated}
  - id: restore
    type: action
    title: Restore the cluster to just before the mistake
    text: >-
      If the run is killed, run it again with -e resilience_restore_member= and the member that it named. By hand, stop if a command fails. A
      gap in the WAL ends the recovery with an error, and the old data are still there, in a directory whose name ends with .kept- and the
      time. If TYPE is xid, add --set with a backup from before the mistake to the restore. With the engine patroni, use the playbook, because
      Patroni would start PostgreSQL again.
    phase: recovery
    seconds: 3000
    destructive: data_loss
    approvals: 2
    rollback: >-
      Restore again to another target, or along the old timeline with resilience_restore_timeline. The old data stay
      beside the new data until you run the playbook restore_commit.
    task:
      playbook: restore
      variables:
        resilience_cluster: $CLUSTER
        resilience_confirm: $CLUSTER
        resilience_restore_type: $TYPE
        resilience_restore_target: $TARGET
        resilience_restore_exclusive: true
    command:
      - {host: $PRIMARY, run: sudo -u postgres pgbackrest --stanza=$STANZA check}
      - {host: members, run: sudo systemctl stop postgresql@$VERSION-$INSTANCE.service && sudo systemctl mask postgresql@$VERSION-$INSTANCE.service}
      - {host: members, run: "! pgrep --list-full --exact postgres"}
      - {use: restore, with: {OPTIONS: '--type=$TYPE "--target=$TARGET" --target-exclusive --target-action=promote'}}
    next: {success: serves, failure: escalated, unknown: escalated}
  - id: serves
    use: check_one_primary
    text: The output names the primary. By hand, the output is f.
    command:
      - {host: $PRIMARY, run: "sudo -u postgres psql -XAtc 'SELECT pg_is_in_recovery()' | grep -x f"}
    next: {success: right, failure: escalated, unknown: escalated}
  - id: right
    type: decision
    title: Are the data correct?
    text: Ask the person who reported the mistake to check the data before applications write again.
    phase: aftercare
    seconds: 3600
    branches:
      - {when: "yes", next: standbys}
      - {when: "no, the time was wrong", next: again}
    next: {unknown: escalated}
  - id: standbys
    use: rebuild_standbys
    seconds: 3600
    irreversible: The standbys' old data are replaced. The primary keeps its own old data until the next step.
    next: {success: commit, failure: escalated, unknown: escalated}
  - id: commit
    type: action
    title: Remove the old data
    text: First copy everything that may still be needed. By hand, the old data are in the directories ….kept-… beside the new data.
    phase: aftercare
    seconds: 600
    destructive: data_loss
    approvals: 2
    irreversible: The old data are deleted. The repositories keep the old timeline until it expires.
    task: {playbook: restore_commit, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - {host: members, run: sudo rm --recursive --force $DATA.kept-*}
    next: {success: whole, failure: escalated, unknown: escalated}
  - id: whole
    use: check_recoverable
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: done, type: end, title: "The data are correct, and the cluster can be recovered", verdict: passed}
  - {id: again, type: end, title: Start this runbook again with another target, verdict: failed}
  - {id: escalated, type: end, title: "Escalate to the next contact, with the collected evidence", verdict: failed}
verification: [whole]
drill:
  outage: true
  failures: true
  answers: {scope: stop, stop: done, agree: restore, right: standbys}
  not_tested:
    - "How long people take to notice a mistake"
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Application's developers, for: stop all writes and find the time of the mistake, after_seconds: 0}
  - {role: Service's owner, for: decides whether later changes may be lost, after_seconds: 300}
  - {role: Head of operations, for: must agree to the loss as the second person, after_seconds: 300}
questions:
  - What would have prevented the mistake?
  - How long did it take to notice the mistake, and which check should have found it?
  - Which changes were lost, and who was told?
references:
  - docs/how-to/restore-table.md
  - docs/how-to/restore.md#targets
  - docs/how-to/restore.md#if-the-playbook-refuses
  - docs/how-to/approvals.md

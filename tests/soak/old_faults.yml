---
# Faults that the collection once had. `finding`: a pattern for "kind: text" that shows one. `edits` take its repair out again.

# After a failover and a blackout, the replaced primary boots first, and rejoin rewinds the real one.
replaced_primary_boots_first:
  finding: "(lost|two primaries):"
  edits:
    - file: roles/postgresql/files/guard_start.py
      old: "control = None if restored else controldata_facts.read(member, run=run)"
      new: "control = None"
    - file: plugins/module_utils/cluster/topology_rules.py
      old: "    if not newer:\n"
      new: "    if True:\n"
    - file: plugins/module_utils/recovery/history_rules.py
      old: "return holders + (archived if holders or is_blocked(cluster) or unasked else [])"
      new: "return []"
    - file: plugins/module_utils/recovery/rejoin.py
      old: "own = None if accept_loss else witness(member, remains, source, run=primary.run)"
      new: "own = None"
    - file: plugins/module_utils/recovery/history_rules.py
      old: "are committed\", Verdict.UNKNOWN"
      new: "are committed\", Verdict.PASSED"

# A logical consumer that confirms nothing blocks the shutdown of a switchover.
switchover_lagging_consumer:
  finding: "outage: .* during (switchover|failback)"
  edits:
    - file: roles/replication/files/gateway_word.py
      old: "self.signal_children(self._senders, signal.SIGTERM)"
      new: "pass"
    - file: roles/replication/files/stop_when_drained.py
      old: "min(since + primary.patience, longest)"
      new: "longest"

# A switchover waits until a report on the candidate ends.
switchover_reader_blocks_replay:
  finding: "outage: .* during (switchover|failback)"
  edits:
    - file: plugins/module_utils/cluster/topology_rules.py
      old: "waiting, cause = unreplayed_bytes(standby) or 0, standby.get(\"replay_waits_for\")"
      new: "waiting, cause = 0, None"
    - file: roles/replication/files/gateway_word.py
      old: "THEN replay_lsn ELSE"
      new: "THEN flush_lsn ELSE"
    - file: plugins/module_utils/recovery/blockers.py
      old: "AND reader.pid <> pg_backend_pid()"
      new: "AND false"
    - file: roles/replication/files/stop_when_drained.py
      old: "min(since + primary.patience, longest)"
      new: "longest"

# The promotion of a switchover waits for an object store that hangs.
switchover_hanging_store:
  finding: "outage: .* during (switchover|failback)"
  edits:
    - file: playbooks/tasks/switchover/plan_switchover.yml
      old: "serving_repositories: true"
      new: "serving_repositories: false"
    - file: roles/replication/files/gateway_word.py
      old: "    primary.await_archive(max(primary.patience, end - time.monotonic()))\n"
      new: ""
    - file: roles/replication/files/promote_when_shut_down.py
      old: "if not self.ask_archive(timeline):"
      new: "if not self.ask_archive(timeline) and False:"
    - file: roles/pgbackrest/files/restore_wal.py
      old: "return sorted(set(map(int, numbers))) or [0]"
      new: "return [0]"
    - file: roles/pgbackrest/files/restore_wal.py
      old: "MARK_SECONDS = 60.0"
      new: "MARK_SECONDS = 0.0"
    - file: roles/replication/files/stop_when_drained.py
      old: "min(since + primary.patience, longest)"
      new: "longest"

# A restore to a time of an abandoned history returns the data of the earlier restore.
second_restore_to_later_time:
  finding: "(lost|returned):"
  edits:
    - file: plugins/module_utils/repository/history_rules.py
      old: "then = timeline_at(target.time, timeline, held.chain, wal)"
      new: "then = timeline"

# restore_table brings back no row of a hypertable, and passes.
restore_table_hypertable_empty:
  finding: "wrong verdict: public.reading_restored"
  edits:
    - file: plugins/module_utils/tables/creation_sql.py
      old: "[*with_rows(table), *table[\"chunks\"]]"
      new: "with_rows(table)"
    - file: plugins/module_utils/tables/names_sql.py
      old: " is not None or table[\"hypertable\"] else"
      new: " is not None else"

# restore_table computes a generated column in UTC, not in the time zone of its database.
restore_table_computes_in_utc:
  finding: "wrong verdict: sales.\\w+_restored"
  edits:
    - file: plugins/module_utils/cluster/login_facts.py
      old: "('timezone', 'timezone_abbreviations',"
      new: "('timezone_abbreviations',"
    - file: plugins/module_utils/tables/report_rules.py
      old: "    if differ:\n        reason = f\"PostgreSQL computed"
      new: "    if False:\n        reason = f\"PostgreSQL computed"

# After a rotation of the key, verify looks for a backup of the old key.
verify_fails_after_key_rotation:
  finding: "advice: verify fails"
  edits:
    - file: plugins/module_utils/backup/verification_rules.py
      old: " and one.get(\"key_id\") == key]"
      new: "]"
    - file: playbooks/rotate_repository_key.yml
      old: "argv: [/usr/local/lib/fraiseql-resilience/backup, adopt]"
      new: "argv: [/bin/true]"

# An error says that nothing was changed, whatever the run did before.
nothing_was_changed_is_untrue:
  finding: "(refusal|lost):"
  edits:
    - file: plugins/module_utils/core/errors.py
      old: "        return \" \".join(parts)\n"
      new: "        return \" \".join(parts if self.changed else [*parts, \"Nothing was changed.\"])\n"

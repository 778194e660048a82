# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The newest history wins, whichever host boots first. A rejoin reads why a standby fails before it replaces data."""

from __future__ import annotations

import contextlib
import functools
import re
import subprocess
from pathlib import Path

import pytest
from lab_hosts import Lab, eventually
from machines import Machines
from on_call import OnCall

SECONDS = 600
MEMBER = '$(grep -oP \'"{}": "\\K[^"]+\' /etc/fraiseql-resilience/member.json)'
UNIT, DATA = MEMBER.format("unit"), MEMBER.format("data_dir")
RECEIVED = "/var/lib/fraiseql-resilience/received-wal/lab"
ROWS = "SELECT count(*) FROM acknowledged"


def switch(lab: Lab, verb: str, *hosts: str) -> None:
    for process in [subprocess.Popen(lab.podman(host, verb), stdout=subprocess.DEVNULL) for host in hosts]:
        assert process.wait(120) == 0


def answer(lab: Lab, host: str, command: str) -> str:
    """The output of a command; empty if it fails, or if the host does not answer yet."""
    with contextlib.suppress(RuntimeError):
        done = lab.on(host).run(command)
        return done.stdout.strip() if done.rc == 0 else ""
    return ""


def guard_says(lab: Lab, host: str, words: str) -> bool:
    return eventually(lambda: words in answer(lab, host, f"journalctl --boot --unit {UNIT}"), seconds=120)


def in_recovery(lab: Lab, host: str) -> str:
    return answer(lab, host, "cd / && runuser -u postgres -- psql -XAtc 'SELECT pg_is_in_recovery()'")


def succeeded(lab: Lab, playbook: str, folder: Path, **variables: str) -> str:
    played = lab.play(playbook, folder, seconds=SECONDS, **variables)
    assert played.rc == 0, played.said[-4000:]
    return played.said


@pytest.mark.reported("ha-1")
def test_a_replaced_primary_that_boots_first_costs_no_row(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, old, hosts = fresh_lab, fresh_lab.primary, fresh_lab.group("lab")
    switch(lab, "kill", old)
    succeeded(lab, "failover", tmp_path)
    [new] = [name for name in lab.members if name != old and in_recovery(lab, name) == "f"]
    lab.sql(new, "CREATE TABLE acknowledged AS SELECT generate_series(1, 500)")
    switch(lab, "kill", *(name for name in hosts if name != old))

    switch(lab, "start", old)
    assert guard_says(lab, old, "waits for an answer")
    witnesses = [name for name in hosts if name not in (old, new)]
    switch(lab, "start", *witnesses)
    assert guard_says(lab, old, "another member has replaced it")
    switch(lab, "kill", *witnesses)
    answer(lab, old, f"systemctl is-system-running --wait; systemctl start {UNIT}")
    assert in_recovery(lab, old) == ""
    switch(lab, "start", *witnesses)
    assert eventually(lambda: in_recovery(lab, "pg-b1") == "t", seconds=120)

    # A person starts it anyway, and then the real primary boots.
    lab.said(old, f"echo a mistake > /run/resilience-accept-loss && systemctl start {UNIT}")
    switch(lab, "start", new)
    assert guard_says(lab, new, f"{old} is the primary now")
    refused = lab.play("runbooks.confirmers_lost.respond", tmp_path, seconds=SECONDS)
    assert refused.rc != 0 and f"{new} has timeline" in refused.said, refused.said[-3000:]
    assert "runbooks.split_brain.respond" in refused.said and f"resilience_lost_primary={old}" in refused.said

    on_call = OnCall(Machines(lab), tmp_path, print)
    on_call.faults_ended = True
    assert on_call.recover() == []
    assert lab.primary == new
    assert eventually(lambda: [lab.value(name, ROWS) for name in lab.members] == ["500"] * 3, seconds=60)


def test_a_cold_start_needs_neither_a_person_nor_a_repository(fresh_lab: Lab) -> None:
    lab, primary, hosts = fresh_lab, fresh_lab.primary, fresh_lab.group("lab")
    switch(lab, "kill", *hosts)
    switch(lab, "start", *(name for name in hosts if name not in ("repo-a", "store-b")))
    assert eventually(lambda: in_recovery(lab, primary) == "f", seconds=120)


@pytest.mark.reported("ha-16")
def test_a_standby_is_not_built_from_the_backup_of_an_abandoned_timeline(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, primary = fresh_lab, fresh_lab.primary
    lab.sql("pg-b1", "SELECT pg_promote()")
    lab.sql("pg-b1", "CHECKPOINT")
    lab.sql("pg-b1", "CREATE TABLE mistaken AS SELECT generate_series(1, 7) AS n")
    lab.said("pg-b1", "cd / && runuser -u postgres -- pgbackrest --stanza=lab --repo=2 --type=full --start-fast backup")
    lab.said("pg-b1", f"systemctl stop {UNIT}")
    refused = lab.play("rejoin", tmp_path, seconds=SECONDS)
    assert refused.rc != 0 and "with 1 committed transactions" in refused.said, refused.said[-3000:]
    said = succeeded(lab, "rejoin", tmp_path, accept_loss="a mistake")
    assert "7 rows of " in said and "the loss is accepted: a mistake" in said, said[-3000:]

    lab.said("pg-b1", f"systemctl stop {UNIT} && find {DATA} -mindepth 1 -delete")
    with lab.frozen("repo-a"):
        succeeded(lab, "rejoin", tmp_path)
        assert lab.value("pg-b1", "SELECT status FROM pg_stat_wal_receiver") == "streaming"
    assert (lab.primary, lab.value("pg-b1", "SELECT to_regclass('mistaken') IS NULL")) == (primary, "t")


def test_the_run_that_signs_a_verdict_counts_the_rows_of_a_run_that_failed(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    lab.sql("pg-a1", "CREATE TABLE acknowledged (n int)")
    lab.said("pg-a1", "cd / && runuser -u postgres -- pgbackrest --stanza=lab check")
    lab.said("pg-b1", f"systemctl stop {UNIT}")
    lab.sql("pg-a1", "INSERT INTO acknowledged SELECT generate_series(1, 500)")
    switch(lab, "kill", "pg-a1", "pg-a2", "repo-a")
    lab.said("pg-b1", f"systemctl start {UNIT}")
    succeeded(lab, "failover", tmp_path, lost_region="a", accept_loss="the region is dark")

    switch(lab, "start", "repo-a")
    assert eventually(lambda: "T" in answer(lab, "repo-a", f"ls {RECEIVED}/diverged"), seconds=300)
    failed = lab.play("rejoin", tmp_path, seconds=SECONDS)
    assert failed.rc != 0 and "Ansible cannot reach" in failed.said, failed.said[-3000:]

    switch(lab, "start", "pg-a1", "pg-a2")
    for name in ("pg-a1", "pg-a2"):
        emptied = f"systemctl stop {UNIT} && find {DATA} -mindepth 1 -delete && echo emptied"
        assert eventually(functools.partial(answer, lab, name, emptied), seconds=300)
    said = succeeded(lab, "rejoin", tmp_path)
    # A heartbeat of the health agent may be among the rows.
    assert re.search(rf"50\d rows are set aside in {RECEIVED}\S+ on repo-a; the loss is accepted", said), said[-3000:]
    assert "no row was set aside" in succeeded(lab, "rejoin", tmp_path)


def test_a_setting_that_is_too_low_ends_a_rejoin_without_a_restore(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, standbys = fresh_lab, fresh_lab.standbys
    for name in standbys:
        lab.sql(name, "ALTER SYSTEM SET max_connections = 50")
        lab.said(name, f"systemctl stop {UNIT} && touch {DATA}/not-restored")
    failed = lab.play("rejoin", tmp_path, seconds=SECONDS)
    assert failed.rc != 0 and "max_connections = 50 is a lower setting" in failed.said, failed.said[-3000:]
    assert all(answer(lab, name, f"ls {DATA}/not-restored") for name in standbys)


def only_the_members_get_rows(lab: Lab, *holders: str) -> None:
    """Commit 500 rows that pg_receivewal and the other members do not get."""
    lab.said("repo-a", "systemctl stop resilience-receivewal")
    for name in set(lab.standbys) - set(holders):
        lab.said(name, f"systemctl stop {UNIT}")
    lab.sql("pg-a1", "CREATE TABLE acknowledged AS SELECT generate_series(1, 500)")


def test_a_restarted_standby_keeps_the_wal_that_it_has_not_replayed(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    lab.sql("pg-a2", "ALTER SYSTEM SET recovery_min_apply_delay = '1h'")
    lab.sql("pg-a2", "SELECT pg_reload_conf()")
    for statement in (
        "CREATE TABLE bulk AS SELECT generate_series(1, 100000)",
        "SELECT pg_switch_wal()",
        "DROP TABLE bulk",
    ):
        lab.sql("pg-a1", statement)
    only_the_members_get_rows(lab, "pg-a2")
    switch(lab, "kill", "pg-a1")
    for name in ("pg-a2", "pg-b1"):
        lab.said(name, f"systemctl restart {UNIT}")
        assert eventually(lambda name=name: in_recovery(lab, name), seconds=60)
    lab.said("repo-a", "systemctl start --no-block resilience-receivewal")
    succeeded(lab, "failover", tmp_path)
    assert lab.value("pg-a2", ROWS) == "500"

    # The first primary has never followed the second one, so the next failover does not need its answer.
    switch(lab, "kill", "pg-a2")
    switch(lab, "start", "pg-a1")
    assert eventually(lambda: lab.answers("pg-a1"), seconds=60)
    succeeded(lab, "failover", tmp_path, lost_primary="pg-a2")
    assert lab.value("pg-b1", ROWS) == "500"


def test_the_plan_counts_the_wal_of_a_member_that_is_still_starting(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    lab.sql("pg-a2", "ALTER SYSTEM SET restore_command = 'sleep 600'")
    only_the_members_get_rows(lab, "pg-a2")
    switch(lab, "kill", "pg-a1")
    lab.said("pg-a2", f"systemctl stop {UNIT} && systemctl start --no-block {UNIT}")
    lab.said("pg-b1", f"systemctl start {UNIT}")
    assert eventually(lambda: answer(lab, "pg-a2", "pgrep --full 'sleep 60[0]'"), seconds=60)
    refused = lab.play("failover", tmp_path, seconds=SECONDS, lost_primary="pg-a1")
    assert refused.rc != 0 and "more bytes of WAL" in refused.said and "because starting" in refused.said, refused.said


def test_a_restore_replaces_no_stopped_member_with_newer_commits(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    only_the_members_get_rows(lab, "pg-a2")
    lab.said("pg-a1", f"systemctl kill --signal=KILL {UNIT}; rm {DATA}/global/pg_control")
    lab.said("pg-a2", f"systemctl stop {UNIT}")
    refused = lab.play("restore", tmp_path, seconds=SECONDS)
    assert refused.rc != 0 and "the WAL of pg-a1 and pg-a2 " in refused.said, refused.said[-4000:]
    succeeded(lab, "restore", tmp_path, accept_loss="a test")
    assert answer(lab, "pg-a1", f"ls {DATA}.kept-*/pg_wal")


def test_a_member_that_has_lost_its_wal_still_counts_for_its_commits(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    only_the_members_get_rows(lab, "pg-a2")
    assert eventually(lambda: lab.value("pg-a2", "SELECT to_regclass('acknowledged') IS NOT NULL") == "t", seconds=60)
    lab.said("pg-a1", f"systemctl kill --signal=KILL {UNIT}; systemctl stop {UNIT}; find {DATA} -mindepth 1 -delete")
    lab.said("pg-a2", f"systemctl stop {UNIT} && rm {DATA}/pg_wal/0*")
    lab.said("pg-b1", f"systemctl start {UNIT}")
    for playbook, lost, reason in (("restore", None, "the WAL of pg-a2 "), ("failover", "pg-a1", "more bytes of WAL")):
        refused = lab.play(playbook, tmp_path, seconds=SECONDS, lost_primary=lost)
        assert refused.rc != 0 and reason in refused.said, refused.said[-4000:]

    lab.play("failover", tmp_path, seconds=SECONDS, lost_primary="pg-a1", accept_loss="a test")
    assert in_recovery(lab, "pg-b1") == "f"
    stopped = lab.play("rejoin", tmp_path, seconds=SECONDS)
    assert stopped.rc != 0 and "which its control file names" in stopped.said, stopped.said[-4000:]
    said = succeeded(lab, "rejoin", tmp_path, rejoin_keep="false")
    assert "maybe more, because its WAL ends before" in said and "the loss is accepted: a test" in said, said[-4000:]


def test_a_rejoin_sets_aside_the_commits_that_a_standby_has_only_received(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    lab.sql("pg-a1", "CREATE TABLE acknowledged (n int)")
    assert eventually(lambda: lab.value("pg-a2", "SELECT to_regclass('acknowledged') IS NOT NULL") == "t", seconds=60)
    lab.sql("pg-a2", "ALTER SYSTEM SET recovery_min_apply_delay = '1h'")
    lab.sql("pg-a2", "SELECT pg_reload_conf()")
    lab.sql("pg-a1", "INSERT INTO acknowledged VALUES (0)")
    assert eventually(lambda: lab.value("pg-b1", ROWS) == "1", seconds=60)
    lab.said("repo-a", "systemctl stop resilience-receivewal")
    lab.said("pg-b1", f"systemctl stop {UNIT}")
    lab.said("pg-a1", "chmod a-x /usr/bin/pgbackrest")
    lab.sql("pg-a1", "INSERT INTO acknowledged SELECT generate_series(1, 500)")
    lab.said("pg-a1", f"systemctl kill --signal=KILL {UNIT}; systemctl stop {UNIT}; find {DATA} -mindepth 1 -delete")
    lab.said("pg-a1", "chmod a+x /usr/bin/pgbackrest")
    lab.said("pg-a2", f"systemctl kill --signal=KILL {UNIT}; systemctl stop {UNIT}")
    lab.said("pg-b1", f"systemctl start {UNIT}")
    assert eventually(lambda: in_recovery(lab, "pg-b1"), seconds=60)
    with lab.frozen("pg-a2"):
        lab.play("failover", tmp_path, seconds=SECONDS, lost_primary="pg-a1", accept_loss="a test")
    assert lab.value("pg-b1", ROWS) == "1" and in_recovery(lab, "pg-b1") == "f"

    said = succeeded(lab, "rejoin", tmp_path)
    # A heartbeat of the health agent may be among the rows.
    assert re.search(r"50\d rows of \d+ transactions are set aside in \S+ on pg-a2; the loss is accepted", said), said


def test_commits_that_wait_for_no_standby_and_subscriptions_are_named(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    lab.sql("pg-a1", "CREATE SUBSCRIPTION orders CONNECTION '' PUBLICATION orders WITH (connect = false)")
    lab.sql("pg-a1", "ALTER DATABASE postgres SET synchronous_commit = local")
    replayed = "SELECT count(*) FROM pg_db_role_setting WHERE setrole = 0 AND setconfig::text ~ 'synchronous_commit'"
    assert eventually(lambda: lab.value("pg-a2", replayed) == "1", seconds=60)
    only_the_members_get_rows(lab)
    switch(lab, "kill", "pg-a1")
    for name in ("pg-a2", "pg-b1"):
        lab.said(name, f"systemctl start {UNIT}")
        assert eventually(lambda name=name: in_recovery(lab, name), seconds=60)
    succeeded(lab, "failover", tmp_path)
    [report] = tmp_path.glob("*-failover-lab/report.json")
    for announced in ("the last commits of database postgres may be lost", "orders in database postgres"):
        assert announced in report.read_text(encoding="utf-8")
    switch(lab, "start", "pg-a1")
    assert eventually(lambda: lab.answers("pg-a1"), seconds=60)
    rejoined = lab.play("rejoin", tmp_path, seconds=SECONDS)
    assert rejoined.rc != 0 and "Commits of database postgres wait for no standby" in rejoined.said, rejoined.said[
        -4000:
    ]

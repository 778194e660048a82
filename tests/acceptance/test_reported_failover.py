# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reported cases around a lost primary, the gateway and the observer."""

from __future__ import annotations

import contextlib
import json
import subprocess
import typing as t
from pathlib import Path

import pytest
from lab_hosts import Lab, eventually

SECONDS = 1800
WITHOUT_RECEIVER = ("-e", json.dumps({"pgbackrest_receiver_enabled": False}))
RECORD = "/var/lib/fraiseql-resilience/unconfirmed"
SHOW = "SHOW synchronous_standby_names"
#: Runs on the observer. ``connect()`` opens a session through the gateway.
CLIENT = """
import json, psycopg2, sys
def connect():
    return psycopg2.connect(connect_timeout=10, **json.loads(sys.argv[1]))
"""
#: Opens a transaction, and commits it when the gateway has had no primary for two seconds.
OUTLAST = f"""{CLIENT}
import socket, time
def primary_is_down():
    with socket.socket(socket.AF_UNIX) as stats:
        stats.connect("/run/haproxy/admin.sock")
        stats.sendall(b"show stat\\n")
        return any(line.startswith("primary,BACKEND") and ",DOWN," in line for line in stats.makefile())
session = connect()
session.cursor().execute("SELECT pg_current_xact_id()")
open("/run/transaction-open", "w").close()
while not primary_is_down():
    time.sleep(0.1)
session.cursor().execute("SELECT pg_sleep(2)")
session.commit()
for other in [connect() for _client in range(10)]:
    other.cursor().execute("SELECT pg_current_xact_id()")
assert primary_is_down()
"""
#: Holds sessions until PostgreSQL refuses the next one.
FILL = """
import psycopg2, time
held = []
try:
    while True:
        held.append(psycopg2.connect(dbname="postgres", application_name="filler"))
except psycopg2.OperationalError:
    time.sleep(300)
"""
#: Stops the writers of WAL when the next four segments are full of one record.
INSIDE_A_RECORD = """
import os, psycopg2, signal, time
cursor = psycopg2.connect(dbname="postgres").cursor()
cursor.execute("SELECT setting || '/pg_wal/' || pg_walfile_name(pg_current_wal_lsn() + 8e7), pid, pg_backend_pid()"
    " FROM pg_settings, pg_stat_activity WHERE name = 'data_directory' AND backend_type = 'walwriter'")
segment, *writers = cursor.fetchone()
if os.fork():
    cursor.execute("SELECT pg_logical_emit_message(true, 'test', repeat('x', 300000000))")
while not os.path.exists(segment):
    time.sleep(0.002)
for pid in writers:
    os.kill(pid, signal.SIGSTOP)
"""


def gateway(lab: Lab) -> dict[str, t.Any]:
    return {"host": "127.0.0.1", "port": 6432, "dbname": "resilience", "sslmode": "require", **lab.login("probe")}


def commits(lab: Lab) -> bool:
    """Whether a client gets a commit acknowledged."""
    write = "SELECT pg_logical_emit_message(true, 'test', '')"
    script = f"{CLIENT}with connect() as one: one.cursor().execute({write!r})"
    return bool(lab.on("observer").run("timeout 20 python3 -c %s %s", script, json.dumps(gateway(lab))).rc == 0)


def podman(lab: Lab, host: str, verb: str) -> None:
    subprocess.run(lab.podman(host, verb), check=True, capture_output=True)


@contextlib.contextmanager
def stands_still(lab: Lab, host: str, unit: str) -> t.Iterator[None]:
    """Stop the main process of a unit, but not its children."""
    lab.said(host, "systemctl kill --kill-whom=main --signal=STOP %s", unit)
    try:
        yield
    finally:
        lab.said(host, "systemctl kill --kill-whom=main --signal=CONT %s", unit)


@pytest.mark.reported("ha-6")
def test_a_primary_without_free_connections_is_not_fenced(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, primary = fresh_lab, fresh_lab.primary
    lab.said(primary, "systemd-run --collect --unit=filler --uid=postgres python3 -c %s", FILL)
    try:
        assert eventually(lambda: lab.on(primary).run("runuser -u postgres -- psql -Xc ''").rc != 0, seconds=120)
        played = lab.play("failover", tmp_path, seconds=SECONDS)
    finally:
        lab.said(primary, "systemctl stop filler")
    assert played.rc != 0
    assert f"PostgreSQL runs on {primary} and may be the primary" in played.said, played.said
    assert "Nothing was changed" in played.said and "fraiseql.resilience.detect" in played.said
    assert lab.primary == primary


@pytest.mark.reported("ha-6")
def test_a_primary_from_which_standbys_stream_is_not_fenced(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, primary = fresh_lab, fresh_lab.primary
    unit = json.loads(lab.said(primary, "cat /etc/fraiseql-resilience/member.json"))["server_unit"]
    with stands_still(lab, primary, unit):
        played = lab.play("failover", tmp_path, seconds=SECONDS)
    assert played.rc != 0
    assert "the primary is not lost: it still sends to" in played.said, played.said
    assert lab.primary == primary


@pytest.mark.reported("ha-7")
def test_a_silent_health_agent_ends_no_transaction(fresh_lab: Lab) -> None:
    lab, primary = fresh_lab, fresh_lab.primary
    start = "systemd-run --unit=outlast --remain-after-exit timeout 120 python3 -c %s %s"
    lab.said("observer", start, OUTLAST, json.dumps(gateway(lab)))
    assert eventually(lambda: lab.on("observer").file("/run/transaction-open").exists, seconds=60)
    state = "systemctl show --value --property=SubState outlast"
    with stands_still(lab, primary, "resilience-health.service"):
        assert eventually(lambda: lab.said("observer", state) != "running", seconds=130)
    assert lab.said("observer", state) == "exited", lab.said("observer", "journalctl --unit=outlast")


@pytest.mark.reported("ha-8")
def test_one_client_cannot_make_the_others_read_only(fresh_lab: Lab) -> None:
    lab = fresh_lab
    assert lab.client("SET default_transaction_read_only = on", **gateway(lab)).error == ""
    assert [lab.client("SHOW transaction_read_only", **gateway(lab)).rows for _client in range(3)] == [[["off"]]] * 3


@pytest.mark.reported("ha-9")
def test_harmful_settings_are_refused_or_named(fresh_lab: Lab, tmp_path: Path) -> None:
    def configured(*options: str, **settings: t.Any) -> tuple[int, str]:
        given = json.dumps({"postgresql_settings": settings})
        return fresh_lab.play("configure", tmp_path, "-e", given, *options, seconds=SECONDS)

    code, said = configured(zero_damaged_pages=True, ignore_checksum_failure=True)
    assert code != 0
    assert "zero_damaged_pages = on" in said and "ignore_checksum_failure = on" in said, said
    assert fresh_lab.value(fresh_lab.primary, "SHOW zero_damaged_pages") == "off"
    _code, said = configured("--check", autovacuum=False, work_mem="4GB")
    assert "WARNING: autovacuum is off" in said and "work_mem is 4GB" in said, said


@pytest.mark.reported("first-hour-3")
def test_clients_commit_after_a_failover_that_leaves_no_synchronous_standby(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, old = fresh_lab, fresh_lab.primary
    [new] = [name for name in lab.standbys if name != "pg-b1"]

    def play(playbook: str, *options: str, **variables: t.Any) -> tuple[int, str]:
        return lab.play(playbook, tmp_path, *WITHOUT_RECEIVER, *options, seconds=SECONDS, **variables)

    if "receiver" in lab.value(new, SHOW):
        assert play("site", site_trial=False)[0] == 0
    announced = f"{new} commits without a synchronous standby"
    assert f"After a failover, {announced}" in play("status")[1]
    podman(lab, old, "kill")
    assert announced in play("failover", "--check")[1]

    code, said = play("failover")
    assert code == 0 and "WARNING: commits are NOT PROTECTED" in said, said
    assert commits(lab)
    assert lab.said("observer", f"cat {RECORD}") == new
    code, said = play("status")
    assert code != 0 and "commits are NOT PROTECTED" in said, said

    podman(lab, old, "start")
    assert eventually(lambda: lab.answers(old), seconds=120)
    code, said = play("rejoin")
    assert code == 0, said
    assert lab.value(new, SHOW) == f'ANY 1 ("{old}")'
    assert not lab.on("observer").file(RECORD).exists
    assert commits(lab)


def test_no_quorum_fences_a_primary_that_may_commit_alone(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, primary = fresh_lab, fresh_lab.primary
    asked = ("failover", tmp_path, "--check", "-e", json.dumps({"resilience_fence_agent": {}}))
    with lab.frozen(primary):
        assert "none of them can still confirm it" in lab.play(*asked).said
        lab.said("observer", f"echo {primary} >{RECORD}")
        assert "waited for no standby" in lab.play(*asked).said
        played = lab.play(*asked, accept_loss="tested")
        lab.said("observer", f"rm {RECORD}")
    assert played.rc != 0 and f"{primary} is not fenced" in played.said, played.said


def test_no_quorum_fences_a_primary_whose_promotion_the_observer_missed(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    assert lab.play("switchover", tmp_path, seconds=SECONDS).rc == 0
    primary, record = lab.primary, Path(RECORD).with_name("confirmed-timeline")
    asked = ("failover", tmp_path, "--check", "-e", json.dumps({"resilience_fence_agent": {}}))
    with lab.frozen(primary):
        assert "none of them can still confirm it" in lab.play(*asked).said
        lab.said("observer", f"echo 1 >{record}")
        played = lab.play(*asked)
    assert played.rc != 0 and f"{primary} is not fenced" in played.said, played.said


def test_standbys_follow_after_a_crash_inside_a_long_record(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, old = fresh_lab, fresh_lab.primary
    lab.said(old, "systemd-run --collect --uid=postgres python3 -c %s", INSIDE_A_RECORD)
    incomplete = "SELECT pg_last_wal_receive_lsn() - pg_last_wal_replay_lsn() > 2 ^ 25"
    assert eventually(lambda: lab.value("pg-b1", incomplete) == "t", seconds=120)
    podman(lab, old, "kill")
    assert lab.value("pg-b1", incomplete) == "t"
    # Without help, the primary would need a minute for each segment.
    played = lab.play("failover", tmp_path, seconds=SECONDS, redundancy_timeout_seconds=50)
    assert played.rc == 0, played.said
    podman(lab, old, "start")
    assert eventually(lambda: lab.answers(old), seconds=120)
    played = lab.play("rejoin", tmp_path, seconds=SECONDS)
    assert played.rc == 0, played.said


@pytest.mark.reported("ha-10")
def test_each_playbook_says_how_to_replace_the_lost_observer(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, way_back = fresh_lab, "give a new host its name and address, and run the playbook site"
    # The observer of a new host has no description of the cluster.
    lab.said("observer", "mv /etc/fraiseql-resilience/observer.json /root")
    said = lab.play("detect", tmp_path).said
    assert "This observer is not set up" in said and "fraiseql.resilience.runbook" not in said, said
    podman(lab, "observer", "kill")
    for playbook, *options in (["status"], ["detect"], ["failover", "--check"]):
        played = lab.play(playbook, tmp_path, *options)
        assert played.rc != 0 and way_back in played.said, played.said
        assert "remove it from the inventory" not in played.said

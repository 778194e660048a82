# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A recovery needs only the parts that it uses: each operation, with one other part off or hanging.

An operation must reach its goal. Only the cells in MAY_REFUSE may refuse instead: at once, without a change, and with
advice that reaches the goal. `make bench ONLY=missing_parts` counts the cells.
"""

from __future__ import annotations

import contextlib
import json
import re
import subprocess
import time
import typing as t
from pathlib import Path

import following
import pytest
from following import Scene
from lab_hosts import FROZEN_SECONDS, Lab, eventually

#: A refusal, `status` and `detect` must not wait for the part that is missing.
AT_ONCE_SECONDS = 90
VARIABLE = re.compile(r"resilience_\w+")
KEPT = "SELECT string_agg(word, ' ' ORDER BY word) FROM {}"


# The parts ------------------------------------------------------------------------------------------------------------


class Part(t.NamedTuple):
    """``named``: a pattern for how an error names the part. ``runbook``: what `detect` advises."""

    missing: following.Fault
    named: str
    runbook: str


def hangs(host: str) -> following.Fault:
    return lambda scene: scene.lab.frozen(host)


def stopped(host: str, *units: str) -> following.Fault:
    @contextlib.contextmanager
    def fault(scene: Scene) -> t.Iterator[None]:
        scene.said(host, f"systemctl stop {' '.join(units)}")
        yield
        scene.said(host, f"systemctl start {' '.join(units)}")

    return fault


PARTS = {
    "repository_1": Part(hangs("repo-a"), "repo-a|repository 1", "repository_lost"),
    "repository_2": Part(hangs("store-b"), "store-b|repository 2", "store_unreachable"),
    "pg_receivewal": Part(stopped("repo-a", "resilience-receivewal"), "pg_receivewal|a-receiver", "receiver_lost"),
    "standby": Part(hangs("pg-b1"), "pg-b1", "standby_lost"),
    "gateway": Part(stopped("observer", "pgbouncer", "haproxy"), "gateway|port 6432", "gateway_down"),
}


# The operations -------------------------------------------------------------------------------------------------------


class Operation(t.NamedTuple):
    """``need`` makes the operation necessary, and returns its variables. ``reached`` looks for its goal."""

    need: t.Callable[[Scene], dict[str, str]]
    reached: t.Callable[[Scene], bool]


def no_need(_scene: Scene) -> dict[str, str]:
    return {}


def primary_lost(scene: Scene) -> dict[str, str]:
    subprocess.run(scene.lab.podman(scene.primary, "kill"), check=True, capture_output=True)
    # If two members are silent, the playbook cannot know which of them was primary, and asks for this name.
    return {"lost_primary": scene.primary}


def standby_emptied(scene: Scene) -> dict[str, str]:
    scene.said("near", "systemctl stop 'postgresql@*' && find %s -mindepth 1 -delete", scene.data)
    return {}


def rows_deleted(scene: Scene) -> str:
    """Delete the rows, and return a time before that. Both repositories have the WAL."""
    before = scene.lab.value(scene.primary, "SELECT clock_timestamp()")
    scene.sql("primary", "DELETE FROM kept; INSERT INTO kept VALUES ('mistake')", "shop")
    segment = scene.lab.value(scene.primary, "SELECT pg_walfile_name(pg_switch_wal())")
    archived = f"SELECT last_archived_wal >= '{segment}' FROM pg_stat_archiver"
    assert eventually(lambda: scene.lab.value(scene.primary, archived) == "t", seconds=120)
    return before


def cluster_wanted(scene: Scene) -> dict[str, str]:
    return {"restore_type": "time", "restore_target": rows_deleted(scene)}


def table_wanted(scene: Scene) -> dict[str, str]:
    return {"table": "shop.public.kept", "restore_time": rows_deleted(scene)}


def serves(scene: Scene, member: str, table: str = "kept") -> bool:
    """Whether the member has the acknowledged rows, and acknowledges a commit."""
    commit = "cd / && timeout 20 runuser -u postgres -- psql -X shop -c 'CREATE TABLE written (); DROP TABLE written'"
    if scene.lab.on(member).run(commit).rc != 0:
        return False
    kept = scene.lab.on(member).run("cd / && runuser -u postgres -- psql -XAt shop -c %s", KEPT.format(table))
    return kept.stdout.strip() == "one two"


def near_standby_serves(scene: Scene) -> bool:
    return serves(scene, scene.near)


def near_standby_streams(scene: Scene) -> bool:
    streams = f"SELECT state FROM pg_stat_replication WHERE application_name = '{scene.near}'"
    return scene.sql("primary", streams) == [["streaming"]] and serves(scene, scene.primary)


OPERATIONS = {
    "failover": Operation(primary_lost, near_standby_serves),
    "switchover": Operation(no_need, near_standby_serves),
    "rejoin": Operation(standby_emptied, near_standby_streams),
    "restore": Operation(cluster_wanted, lambda scene: serves(scene, scene.primary) or serves(scene, scene.near)),
    "restore_table": Operation(table_wanted, lambda scene: serves(scene, scene.primary, "kept_restored")),
}

#: The cells in which the operation uses the part, and what for.
MAY_REFUSE = {
    ("failover", "repository_1"): "pg_receivewal on this host may be alone in having an acknowledged commit",
    ("switchover", "repository_1"): "the old primary archives its last WAL before it stops",
    ("switchover", "repository_2"): "the old primary archives its last WAL before it stops",
    ("switchover", "gateway"): "the gateway holds the clients",
    ("restore", "standby"): "a member that cannot be stopped would keep the abandoned history",
    ("restore_table", "repository_1"): "the repository host runs the temporary copy",
}


# The table ------------------------------------------------------------------------------------------------------------


@pytest.fixture
def scene(fresh_lab: Lab, tmp_path: Path) -> t.Iterator[Scene]:
    with following.staged(fresh_lab, tmp_path) as staged:
        yield staged


def run_within(seconds: float, scene: Scene, command: str) -> tuple[subprocess.CompletedProcess[str], float]:
    """Run a command. Returns its result and its duration, which must be below ``seconds``."""
    begin = time.monotonic()
    done = following.run(f"timeout {seconds} {command}", scene.folder)
    took = time.monotonic() - begin
    assert took < seconds, done.stdout[-3000:]
    return done, took


def errors(done: subprocess.CompletedProcess[str]) -> str:
    return " ".join(str(failure.get("msg")) for failure in following.failures(done.stdout))


@pytest.mark.parametrize("part", PARTS)
@pytest.mark.parametrize("operation", OPERATIONS)
def test_an_operation_works_or_refuses_at_once(scene: Scene, operation: str, part: str) -> None:
    scene.sql("primary", "CREATE ROLE shop")
    scene.sql("primary", "CREATE DATABASE shop OWNER shop")
    scene.sql("primary", "SET ROLE shop; CREATE TABLE kept AS SELECT unnest(ARRAY['one', 'two']) AS word", "shop")
    need, reached = OPERATIONS[operation]
    command = following.command(scene, following.play(operation, **need(scene)))
    with PARTS[part].missing(scene):
        # A frozen host continues by itself, and an operation must not end only because of that.
        done, took = run_within(FROZEN_SECONDS - 30, scene, command)
        assert done.returncode == 0 or re.search(PARTS[part].named, errors(done)), done.stdout[-3000:]
        if reached(scene):
            assert "Nothing was changed" not in done.stdout + done.stderr
            return
        assert (operation, part) in MAY_REFUSE, done.stdout[-3000:]
        assert took < AT_ONCE_SECONDS
        assert "Nothing was changed" in done.stdout + done.stderr
        advised = following.advised_by(command, done.stdout)[-1].command
        # The same playbook with one more variable promises to do without the part.
        if following.aim(advised) == operation and set(VARIABLE.findall(advised)) - set(VARIABLE.findall(command)):
            following.follow(scene, advised)
            assert reached(scene)
            return
    following.follow(scene, advised)
    if not reached(scene):
        following.follow(scene, command)
        assert reached(scene)


@pytest.mark.parametrize("part", PARTS)
def test_status_names_the_part_and_detect_its_runbook(scene: Scene, part: str) -> None:
    file = scene.folder / "detected.json"
    asked = following.play("detect", detection_file=str(file), detection_within=60)
    with PARTS[part].missing(scene):
        status, _took = run_within(AT_ONCE_SECONDS, scene, following.command(scene, following.play("status")))
        done, _took = run_within(AT_ONCE_SECONDS, scene, following.command(scene, asked))
    assert re.search(PARTS[part].named, errors(status)), status.stdout[-3000:]
    assert f"Clients can write: {'no' if part == 'gateway' else 'yes'}" in status.stdout
    assert done.returncode == 0, done.stdout[-3000:]
    detected = json.loads(file.read_text(encoding="utf-8"))
    assert detected["recognised"], done.stdout[-3000:]
    assert detected["ranked"][0]["runbook"] == PARTS[part].runbook

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the advice of errors about files and services on one host literally, until the cluster is healthy."""

from __future__ import annotations

import base64
import contextlib
import typing as t
import zlib
from pathlib import Path

import pytest
from advice import all_advice
from advice_faults import changed, in_unit, person, stopped
from following import Case, Record, Scene, command, follow, followed, module, nothing, places, play, staged, tasks
from lab_hosts import Lab

from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.received_wal import DELIVERED, packed

REQUIRED = f"{DELIVERED}/required.json"
#: No cluster ever has this segment.
SEGMENT = "000000010000000000000000"
SECOND_PAGE = {
    "segment": SEGMENT, "offset": 8192, "size": 2**24, "data": base64.b64encode(zlib.compress(bytes(8192))).decode(),
    "origin": "the receiver's segment",
}  # fmt: skip
RECORD_DAMAGED = changed(
    "near", f"install --directory --owner=postgres --mode=750 {DELIVERED}; echo damaged >{REQUIRED}",
    f"""echo '{{"require_lsn": "0/1000000"}}' >{REQUIRED}""",
)  # fmt: skip
SEGMENT_COPIED = changed("near", "true", f"cd /; runuser --user=postgres -- truncate --size=16M $data/pg_wal/{SEGMENT}")
RECEIVER_UPHELD = changed(
    "repository",
    "systemd-run --quiet --collect --unit=advice-upholder --property=Upholds=resilience-receivewal.service sleep 600",
    "systemctl stop advice-upholder",
)
#: Another program resumes replay as soon as the reader has logged in.
REPLAY_RESUMED = person(
    "near",
    """cd /; runuser --user=postgres -- psql <<<"SELECT pg_wal_replay_resume() FROM pg_stat_activity
    WHERE usename = 'resilience_reader' \\\\watch 0.002" >/dev/null""",
)
PROMOTED_AT_START = in_unit("near", "postgresql@", "ExecStartPost=+/usr/bin/pg_ctlcluster %i promote")


@contextlib.contextmanager
def wal_delivered(scene: Scene) -> t.Iterator[None]:
    """At the end of the test, the near standby has no delivered WAL."""
    scene.end.callback(scene.said, "near", f"rm -f {REQUIRED} {DELIVERED}/{SEGMENT} {scene.data}/pg_wal/{SEGMENT}")
    yield


@contextlib.contextmanager
def receiver_detached(scene: Scene) -> t.Iterator[None]:
    scene.end.callback(follow, scene, command(scene, module("repository", "", "received_wal", state="attached")))
    yield


@contextlib.contextmanager
def ledger_lost(scene: Scene) -> t.Iterator[None]:
    follow(scene, command(scene, module("observer", "", "recovery_probe", state="started")))
    scene.said("observer", "rm /var/lib/fraiseql-resilience-probe/probe/ledgers/*.jsonl")
    yield


@contextlib.contextmanager
def rows_on_old_primary(scene: Scene) -> t.Iterator[None]:
    """The primary has crashed with rows that it sent to no standby. A standby has taken over."""
    scene.said("primary", "pkill --signal STOP --full 'postgres[:].* walsender '")
    scene.sql("primary", "SET synchronous_commit = local; CREATE TABLE advice_alone AS SELECT 1 AS id")
    scene.said("primary", "systemctl kill --signal=SIGKILL 'postgresql@*'")
    follow(scene, command(scene, play("failover")))
    yield


@contextlib.contextmanager
def application_starts_late(scene: Scene) -> t.Iterator[None]:
    yield
    scene.end.callback(scene.said, "observer", "systemctl stop advice-shop")
    server = "python3 -m http.server --bind 127.0.0.1 --directory /mnt 8099"
    scene.said("observer", f"systemd-run --quiet --collect --unit=advice-shop {server}")


APPLICATION_CHECKED = {
    "ansible.builtin.include_role": {"name": "fraiseql.resilience.application", "tasks_from": "check.yml"},
    "vars": {
        "application_service": "advice-shop", "application_readiness_url": "http://127.0.0.1:8099/",
        "application_ready_seconds": 5,
    },
}  # fmt: skip

CASES = (
    Case(wal_delivered, name="record_damaged",
         asks=(module("near", "", "received_wal", state="delivered", packed="", around=RECORD_DAMAGED),)),
    Case(wal_delivered, name="segment_missing", asks=(
        module("near", "", "received_wal", state="delivered", packed=packed([SECOND_PAGE]), around=SEGMENT_COPIED),
    )),
    Case(receiver_detached, asks=(module("repository", "", "received_wal", state="detached", around=RECEIVER_UPHELD),)),
    Case(ledger_lost, asks=(module("observer", "status", "recovery_probe", state="collected"),)),
    Case(nothing, name="replay_resumed", asks=(module("near", "", "content_manifest", around=REPLAY_RESUMED),)),
    Case(application_starts_late, asks=(tasks("observer", "", APPLICATION_CHECKED),)),
    Case(rows_on_old_primary,
         asks=(play("rejoin", around=in_unit("primary", "resilience-diverged", "ExecStartPre=/bin/false")),)),
    Case(stopped("near"), name="promoted_at_start", asks=(
        module("near", "runbooks.split_brain.respond", "demotion", state="standby", around=PROMOTED_AT_START),
    )),
)  # fmt: skip


@pytest.mark.parametrize("case", CASES, ids=str)
def test_advice_leads_to_a_healthy_cluster(lab: Lab, tmp_path: Path, case: Case, record_property: Record) -> None:
    with staged(lab, tmp_path) as scene:
        record_property("advice", places(followed(scene, case)))


def test_the_empty_cluster_of_the_package_can_be_dropped(lab: Lab, tmp_path: Path, record_property: Record) -> None:
    with staged(lab, tmp_path) as scene:
        version = Path(scene.data).parent.name
        scene.said("observer", f"pg_createcluster {version} main")
        server = {"config_dir": f"/etc/postgresql/{version}/main", "data_dir": scene.data, "port": 5432}
        asked = tasks(
            "observer",
            "",
            {"fraiseql.resilience.host_survey": {"host": "$observer", "cluster": "lab", "server": server}},
        )
        [advised] = follow(scene, command(scene, asked))
        assert "pg_dropcluster" in advised.command
        # The findings make up the whole message, so the message does not tell its place.
        [place] = [one.place for one in all_advice() if "host_survey.py" in one.place and one.has_command]
        record_property("advice", place)

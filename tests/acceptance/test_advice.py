# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the advice of errors about members literally, until the cluster is healthy.

``scripts/advice.py state`` lists all such advice. The other files test_advice_*.py have the other subjects.
"""

from __future__ import annotations

import contextlib
import subprocess
import time
import typing as t
from pathlib import Path

import pytest
from advice_faults import (
    PROBE,
    both,
    changed,
    frozen,
    in_inventory,
    locked_out,
    person,
    ssh_refused,
    stopped,
    switched_on,
    transaction_open,
)
from following import Case, Fault, Record, Scene, command, followed, module, nothing, places, play, run, staged, tasks
from lab_hosts import Lab, eventually

DETECT, STATUS, REJOIN, FAILOVER, SWITCHOVER = "detect", "status", "rejoin", "failover", "switchover"
SPLIT, REPLAY = "runbooks.split_brain.respond", "runbooks.replay_paused.respond"
RECEIVER = "runbooks.receiver_lost.respond"
TABLE = {"table": "postgres.public.orders", "restore_time": "2026-12-01 00:00:00+00"}
PLANNED = {"scenario": "planned_switchover"}
#: A region that answers, and one that does not.
NOT_LOST = {"lost_region": "a", "accept_loss": "flood"}
LOST = {"lost_region": "$region", "accept_loss": "flood"}
NO_LOSS = {"rto_seconds": 3600, "rpo_seconds": 0, "availability_percent": 99, "availability_window_days": 365,
           "retention_days": 30}  # fmt: skip

# A healthy cluster ----------------------------------------------------------------------------------------------------

#: Another run pauses the gateway's clients as soon as this run has started its probe clients.
HELD = person(
    "observer",
    f"""systemctl stop {PROBE}
    until systemctl is-active --quiet {PROBE}; do sleep 0.05; done
    echo '{{"token": "another", "state": "holding"}}' >/var/lib/fraiseql-resilience-gateway/hold.json
    systemd-run --quiet --collect --unit=resilience-hold sleep 60""",
    "systemctl stop resilience-hold; rm -f /var/lib/fraiseql-resilience-gateway/hold.json",
)
UNREADABLE = changed(
    "primary", "chmod a-x /usr/local/lib/fraiseql-resilience/restore_wal.py",
    "chmod a+x /usr/local/lib/fraiseql-resilience/restore_wal.py",
)  # fmt: skip


def armed(seconds: int) -> dict[str, t.Any]:
    return {"fraiseql.resilience.promotion": {"state": "armed", "token": "advice", "deadline": seconds}}


AWAITED = {"fraiseql.resilience.promotion": {"state": "awaited", "token": "advice"}}
SESSION = "pg_stat_activity WHERE application_name = 'resilience-promotion'"
CUT_OFF = {
    "ansible.builtin.shell": "cd / && runuser --user=postgres --"
    f' psql --command="SELECT pg_terminate_backend(pid) FROM {SESSION}"'
}


@contextlib.contextmanager
def probe_hangs(scene: Scene) -> t.Iterator[None]:
    """The probe's clients run, but have written no status for half a minute."""
    started = command(scene, module("observer", "", "recovery_probe", state="started"))
    scene.end.callback(scene.said, "observer", "systemctl stop %s", PROBE)
    assert run(started, scene.folder).returncode == 0
    scene.said("observer", "systemctl kill --signal=SIGSTOP %s", PROBE)
    time.sleep(31)
    try:
        yield
    finally:
        scene.said("observer", "systemctl kill --signal=SIGCONT %s", PROBE)


# Standbys -------------------------------------------------------------------------------------------------------------


def of_member(key: str) -> str:
    """A shell expression that reads a value from the member's file."""
    return f"""$(awk -F '"' '$2 == "{key}" {{print $4}}' /etc/fraiseql-resilience/member.json)"""


CONFIGURATION = f"{of_member('config_dir')}/conf.d/zz-advice.conf"
#: The standby is stopped, and could not stream because of a setting that a person left there.
CANNOT_STREAM = changed(
    "near", f"echo \"primary_conninfo = 'host=nowhere'\" >{CONFIGURATION}; systemctl stop 'postgresql@*'",
    f"rm {CONFIGURATION}; systemctl restart {of_member('unit')}",
)  # fmt: skip


@contextlib.contextmanager
def control_file_damaged(scene: Scene) -> t.Iterator[None]:
    """The near standby is stopped, and its control file has lost its content."""
    scene.said("near", "systemctl stop 'postgresql@*'")
    scene.said("near", "truncate --size=100 %s/global/pg_control", scene.data)
    scene.end.callback(scene.said, "near", "rm -rf %s.unreadable", scene.data)
    yield


@contextlib.contextmanager
def replay_paused(scene: Scene) -> t.Iterator[None]:
    """Replay is paused on both standbys, and stays so until the end of the test."""
    for standby in ("near", "far"):
        scene.sql(standby, "SELECT pg_wal_replay_pause()")
        resume = "SELECT CASE WHEN pg_is_in_recovery() THEN pg_wal_replay_resume() END"
        scene.end.callback(scene.sql, standby, resume)
    yield


@contextlib.contextmanager
def promotion_hangs(scene: Scene) -> t.Iterator[None]:
    """The primary is stopped. The process that replays WAL hangs on both standbys."""
    # The brackets keep the pattern from matching its own command line.
    startup = "pkill --signal %s --full 'postgres[:].* startup '"
    scene.said("primary", "systemctl stop 'postgresql@*'")
    for standby in ("near", "far"):
        scene.said(standby, startup, "STOP")
    try:
        yield
    finally:
        for standby in ("near", "far"):
            scene.said(standby, startup, "CONT")


# Primaries ------------------------------------------------------------------------------------------------------------


def promote(scene: Scene) -> None:
    """Promote the near standby by mistake. Its timeline reaches the archive."""
    scene.sql("near", "SELECT pg_promote()")
    timeline = "left(pg_walfile_name(pg_current_wal_lsn()), 8)"
    archived = f"SELECT left(last_archived_wal, 8) = {timeline} FROM pg_stat_archiver"
    assert eventually(lambda: scene.sql("near", archived) == [["t"]], seconds=120)


@contextlib.contextmanager
def two_primaries(scene: Scene) -> t.Iterator[None]:
    promote(scene)
    yield


@contextlib.contextmanager
def second_primary_stopped(scene: Scene) -> t.Iterator[None]:
    """A standby was promoted by mistake and stopped, and pg_receivewal is stopped, too."""
    promote(scene)
    scene.said("near", "systemctl stop 'postgresql@*'")
    scene.said("repository", "systemctl stop resilience-receivewal")
    yield


@contextlib.contextmanager
def primary_crashed(scene: Scene) -> t.Iterator[None]:
    """The primary has crashed. The far standby lacks its last transactions."""
    receiver = scene.lab.value(scene.far, "SELECT pid FROM pg_stat_wal_receiver")
    scene.said("far", "kill -STOP %s", receiver)
    try:
        for _once in range(2):
            scene.sql("primary", "SELECT pg_logical_emit_message(true, 'resilience', 'held by one standby')")
            time.sleep(1.5)
        scene.said("primary", "systemctl kill --signal=SIGKILL 'postgresql@*'")
        yield
    finally:
        scene.said("far", "kill -CONT %s", receiver)


#: Each WAL file seems to need 4 TB, and uses no more disk space than before.
WAL = "find $data/pg_wal -maxdepth 1 -type f -name '????????????????????????' -exec truncate --size={} {{}} +"
NO_ROOM = changed("primary", WAL.format("4T"), WAL.format("16M"))


def agent(script: str) -> Fault:
    """The fence agent is this script. It stays so."""

    @contextlib.contextmanager
    def installed(scene: Scene) -> t.Iterator[None]:
        path = Path(scene.folder / "fence")
        path.write_text(script.replace("AGENT", scene.agent), encoding="utf-8")
        path.chmod(0o755)
        yield

    return installed


#: This agent never switches a host off, but knows whether it is off.
DEAF = """#!/bin/sh
asked=$(cat)
case $asked in *action=off*) exit 0 ;; esac
printf '%s\\n' "$asked" | AGENT
"""
FENCE = {"fence_agent": {"path": "$folder/fence", "options": {"plug": "$plug", "lab_directory": "$lab"}}}
NO_AGENT: dict[str, t.Any] = {"fence_agent": {}}


@contextlib.contextmanager
def primary_frozen(scene: Scene) -> t.Iterator[None]:
    """The primary's host does not answer. At the end, a person switches it off."""
    with frozen("primary")(scene):
        yield
        subprocess.run(scene.lab.podman(scene.primary, "kill"), check=True, capture_output=True, timeout=30)


CASES = (
    Case(
        nothing, name="healthy", asks=(
            play(FAILOVER, SWITCHOVER),
            play(SWITCHOVER, confirm=""),
            play(SWITCHOVER, limit="$near"),
            play(SWITCHOVER, limit="localhost,$near"),
            module("primary", SWITCHOVER, "demotion", state="standby"),
            play(SWITCHOVER, around=ssh_refused("near")),
            play(SWITCHOVER, around=transaction_open),
            play(SWITCHOVER, around=HELD),
        ),
    ),
    Case(
        nothing, name="healthy_but_asked_wrongly", asks=(
            module("primary", DETECT, "promotion", state="armed", token="advice"),
            tasks("near", DETECT, armed(1), AWAITED),
            tasks("near", DETECT, armed(60), CUT_OFF, AWAITED),
            module("observer", DETECT, "gateway_hold", old_primary="$primary", token="advice", program="/bin/true"),
            module("primary", STATUS, "recovery_end", target_lsn="FFF/0"),
            play(SPLIT, STATUS, around=UNREADABLE),
            play(DETECT, around=frozen("observer")),
            play(SWITCHOVER, DETECT, around=locked_out("resilience_probe")),
        ),
    ),
    Case(
        nothing, name="probe_hangs",
        asks=(module("observer", "", "recovery_probe", state="recovered_awaited", around=probe_hangs),),
    ),
    Case(
        nothing, name="standby_cannot_stream", asks=(
            module("near", DETECT, "rejoin", primary="$primary", follow_timeout=5, around=CANNOT_STREAM),
            module("near", "", "pgbackrest_restore", type="standby", delta=True, keep=False),
        ),
    ),
    Case(
        stopped("near"), asks=(
            play(STATUS, DETECT),
            play(SWITCHOVER, candidate="$near", redundancy_timeout_seconds=10),
            play("drill", REJOIN, **PLANNED),
            play("configure", REJOIN),
            module("near", REJOIN, "rejoin", primary="missing"),
            play(REJOIN, around=locked_out("resilience_replicator")),
            module("near", "", "demotion", state="standby", around=changed(
                "near", "chown 4711 /var/lib/postgresql", "chown postgres /var/lib/postgresql"
            )),
        ),
    ),
    Case(stopped("near", "far"), asks=(play(SWITCHOVER, REJOIN),)),
    Case(
        control_file_damaged, asks=(
            module("near", REJOIN, "demotion", state="standby", around=changed(
                "near", "mv $data/global/pg_control /root/pg_control", "mv /root/pg_control $data/global/pg_control"
            )),
            play(REJOIN),
        ),
    ),
    Case(
        replay_paused, asks=(
            play(SWITCHOVER, REPLAY),
            module("near", REPLAY, "content_manifest"),
            play(SWITCHOVER, candidate="$near"),
        ),
    ),
    Case(
        frozen("far"), name="standby_frozen", asks=(
            play(REJOIN), play("runbooks.shared_memory_full.respond"), play("restore", restore_type="immediate"),
        ),
    ),
    Case(second_primary_stopped, asks=(play(SPLIT, RECEIVER),), rest=(play(SPLIT),)),
    Case(
        two_primaries, asks=(
            play(FAILOVER, SPLIT),
            module("near", SPLIT, "rejoin", primary="$primary"),
            play("runbooks.connections_exhausted.respond", DETECT),
            play(SPLIT, **NO_AGENT, around=ssh_refused("near")),
        ),
    ),
    Case(
        stopped("primary"), asks=(
            play("verify", FAILOVER), play("restore_table", FAILOVER, **TABLE), play("configure", FAILOVER),
            play("drill", FAILOVER, **PLANNED), play(REJOIN, FAILOVER), play(SWITCHOVER, FAILOVER),
            play("runbooks.pool_exhausted.respond", FAILOVER),
            play(FAILOVER, **NOT_LOST),
            play(FAILOVER, around=ssh_refused("repository")),
        ),
    ),
    Case(
        primary_crashed, asks=(play(FAILOVER, candidate="$far", objectives=NO_LOSS),),
        rest=(play(REJOIN, around=NO_ROOM),),
    ),
    Case(
        primary_frozen, asks=(
            play(FAILOVER, **FENCE, around=agent("#!/nowhere/sh\n")), play(FAILOVER, **FENCE, around=agent(DEAF)),
        ),
        rest=(play(REJOIN, around=switched_on("primary")),),
    ),
    Case(promotion_hangs, asks=(play(FAILOVER, DETECT),), rest=(play(FAILOVER), play(REJOIN))),
    Case(
        stopped("primary", "near"), name="region_lost", at_home=True, asks=(
            play(FAILOVER, lost_region="$region"),
            # The cluster seems to have no second repository.
            play(FAILOVER, **LOST, **NO_AGENT, around=both(
                in_inventory(pgbackrest_repositories=[]), ssh_refused("primary", "near")
            )),
        ),
    ),
    # The case standby_frozen restored the cluster to a time before the first backup of repository 2.
    Case(
        stopped("primary", "near"), name="region_lost_and_restored", at_home=True,
        asks=(play("restore", lost_region="$region"),),
    ),
)  # fmt: skip


@pytest.mark.parametrize("case", CASES, ids=str)
def test_advice_leads_to_a_healthy_cluster(lab: Lab, tmp_path: Path, case: Case, record_property: Record) -> None:
    with staged(lab, tmp_path, at_home=case.at_home) as scene:
        record_property("advice", places(followed(scene, case)))

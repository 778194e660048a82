# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the advice of errors about backups, restores and missing parts literally, until the cluster is healthy."""

from __future__ import annotations

import contextlib
import typing as t
from datetime import datetime, timezone
from pathlib import Path

import pytest
from advice_faults import (
    REPLICATION_CHECK,
    changed,
    locked,
    moved_away,
    outside,
    person,
    run_elsewhere,
    unreachable_after_the_plan,
)
from following import (
    Case,
    Record,
    Scene,
    command,
    follow,
    followed,
    healthy,
    module,
    nothing,
    places,
    play,
    provoked,
    staged,
    tasks,
    write_groups,
)
from lab_hosts import Lab, eventually

RESTORE, SITE, BACKUP = "restore", "site", "backup"
CONFIGURATION = "/etc/pgbackrest.conf"


def now(scene: Scene) -> None:
    """Let $moment be the time after the last commit. The repositories can restore it."""
    scene.names["moment"] = f"{datetime.now(timezone.utc):%Y-%m-%d %H:%M:%S.%f}+00"
    # Recovery stops at the first commit after this time.
    scene.sql("primary", "CREATE TABLE advice_later (); DROP TABLE advice_later")
    segment = scene.lab.value(scene.primary, "SELECT pg_walfile_name(pg_switch_wal())")
    archived = f"SELECT last_archived_wal >= '{segment}' FROM pg_stat_archiver"
    assert eventually(lambda: scene.sql("primary", archived) == [["t"]], seconds=120)


# Restores -------------------------------------------------------------------------------------------------------------


@contextlib.contextmanager
def all_data_lost(scene: Scene) -> t.Iterator[None]:
    """No member has data. An earlier restore was killed when it had copied WAL to the near standby."""
    position = scene.lab.value(scene.primary, "SELECT pg_current_wal_lsn()")
    scene.end.callback(scene.said, "near", "rm -f /var/lib/fraiseql-resilience/received-wal/required.json")
    for member in ("near", "far", "primary"):
        scene.end.callback(scene.said, member, "rm -rf %s.lost %s.unreadable", scene.data, scene.data)
        scene.said(member, "systemctl stop 'postgresql@*'")
        emptied = "mv $data $data.lost; install --directory --owner=postgres --group=postgres --mode=700 $data"
        scene.said(member, "data=%s bash -euc %s", scene.data, emptied)
    wanted = f'{{"require_lsn": "{position}"}}'
    scene.said("near", "bash -euc %s", "d=/var/lib/fraiseql-resilience/received-wal;"
               f" install --directory --owner=postgres --mode=750 $d; echo '{wanted}' >$d/required.json")  # fmt: skip
    yield


@contextlib.contextmanager
def small_disk(scene: Scene) -> t.Iterator[None]:
    """The near standby's data directory is on a disk of 8 MB."""
    outside(scene, scene.near, "mount", "mount", "-t", "tmpfs", "-o", "size=8m", "tmpfs", scene.data)
    try:
        yield
    finally:
        outside(scene, scene.near, "mount", "umount", scene.data)


@contextlib.contextmanager
def damaged_remains(scene: Scene) -> t.Iterator[None]:
    """The near standby's data directory has nothing but a damaged control file, which stays there."""
    scene.said("near", "data=%s bash -euc %s", scene.data, "mkdir $data/global; echo damaged >$data/global/pg_control")
    yield


# Parts that the playbook site creates ---------------------------------------------------------------------------------

LATENCIES = "/var/lib/fraiseql-resilience-latencies/latency"
AGENT = "resilience-health.socket resilience-health.service"


@contextlib.contextmanager
def parts_missing(scene: Scene) -> t.Iterator[None]:
    """A PostgreSQL role, a right, measurements of the health agent and the stanza in repository 1 are gone."""
    # Without the agent, no measurements appear before the run.
    scene.end.callback(scene.said, "near", f"systemctl start {AGENT}")
    scene.said("near", f"systemctl stop {AGENT}; rm -rf {LATENCIES}")
    scene.sql("primary", "DROP OWNED BY resilience_reader")
    scene.sql("primary", "DROP ROLE resilience_reader")
    scene.sql("primary", "REVOKE EXECUTE ON FUNCTION pg_create_restore_point(text) FROM resilience_probe", "resilience")
    for kind in ("archive", "backup"):
        path = f"/var/lib/pgbackrest/{kind}"
        scene.end.callback(scene.said, "repository", f"rm -rf {path}/lost")
        scene.said("repository", f"mv {path}/lab {path}/lost")
    yield


@contextlib.contextmanager
def repository_added(scene: Scene) -> t.Iterator[None]:
    """The inventory group "safes" has no host until a person adds the repository host."""
    yield
    write_groups(scene.folder / "safes.yml", {"safes": scene.repository})


#: A second standby has connected to the primary under the name of the near one.
SECOND_OF_THE_NAME = changed(
    "near",
    """cd /; install --directory --owner=postgres /run/advice
    words=$(runuser --user=postgres -- psql -XAtc 'SHOW primary_conninfo')
    systemd-run --quiet --collect --unit=advice-second --uid=postgres pg_receivewal -D /run/advice -d "$words" """,
    "systemctl stop advice-second; rm -r /run/advice",
)


# Backups --------------------------------------------------------------------------------------------------------------

BACKUP_LOCK = "/var/lib/fraiseql-resilience/backups/lab/repo1.lock"
#: The service waits for its turn when it is killed.
KILLED = person(
    "repository",
    f"""runuser --user=postgres -- touch {BACKUP_LOCK}
    flock {BACKUP_LOCK} bash -c '
    until systemctl is-active resilience-backup@1-incr | grep --quiet activating; do sleep 0.05; done; sleep 1
    systemctl kill --signal=SIGKILL resilience-backup@1-incr'""",
    "systemctl reset-failed",
)


@contextlib.contextmanager
def backup_running(scene: Scene) -> t.Iterator[None]:
    """A backup waits for a checkpoint, which PostgreSQL spreads over minutes. A person ends that wait."""
    unit = "advice-backup"
    scene.end.callback(scene.sql, "primary", "DROP TABLE IF EXISTS advice_pages")
    scene.sql("primary", "CREATE TABLE advice_pages AS SELECT generate_series(1, 400000) AS number")
    backup = "pgbackrest --stanza=lab --repo=1 --type=incr --no-start-fast --no-backup-standby backup"
    scene.said("repository", f"systemd-run --quiet --collect --unit={unit} --uid=postgres {backup}")
    waits = "SELECT pid FROM pg_stat_activity WHERE query ILIKE '%pg_backup_start%' AND pid <> pg_backend_pid()"
    assert eventually(lambda: scene.sql("primary", waits), seconds=30)
    try:
        yield
    finally:
        scene.sql("primary", "CHECKPOINT")
        assert eventually(lambda: not scene.runs("repository", unit), seconds=120)


@contextlib.contextmanager
def receiver_stopped(scene: Scene) -> t.Iterator[None]:
    """pg_receivewal is stopped, and there is a table to restore."""
    scene.end.callback(scene.sql, "primary", "DROP TABLE IF EXISTS orders, orders_restored")
    scene.sql("primary", "CREATE TABLE orders AS SELECT generate_series(1, 9) AS id")
    now(scene)
    scene.end.callback(scene.said, "repository", "systemctl start resilience-receivewal")
    scene.said("repository", "systemctl stop resilience-receivewal")
    yield


TABLE = {"table": "postgres.public.orders", "restore_time": "$moment"}
RECEIVER = {"runbook": "receiver_lost", "runbook_mode": "run"}


@contextlib.contextmanager
def time_noted(scene: Scene) -> t.Iterator[None]:
    """A person has noted a time at which all was well."""
    now(scene)
    yield


@contextlib.contextmanager
def wrong_key(scene: Scene) -> t.Iterator[None]:
    """The repository host has a wrong passphrase for repository 2."""
    scene.said("repository", f"cp -p {CONFIGURATION} {CONFIGURATION}.kept")
    try:
        scene.said("repository", f"sed -i 's/^repo2-cipher-pass=.*/repo2-cipher-pass=another/' {CONFIGURATION}")
        yield
    finally:
        scene.said("repository", f"mv {CONFIGURATION}.kept {CONFIGURATION}")


@contextlib.contextmanager
def settings_restored(scene: Scene) -> t.Iterator[None]:
    """At the end of the test, members get the inventory's settings again."""
    restarts = {"postgresql_restart_allowed": True, "postgresql_restart_primary_allowed": True}
    scene.end.callback(follow, scene, command(scene, play(SITE, **restarts)))
    yield


CASES = (
    Case(
        nothing, name="healthy", asks=(
            play(RESTORE, lost_region="a", accept_loss="flood"),
            play(RESTORE, restore_type="immediate", around=unreachable_after_the_plan),
        ),
    ),
    Case(
        all_data_lost, asks=(
            play(SITE, RESTORE),
            play(RESTORE, restore_member="$primary"),
            play(RESTORE, around=small_disk),
            play(RESTORE, accept_loss="the control file is damaged", around=damaged_remains),
        ),
    ),
    Case(
        parts_missing, asks=(
            module("near", SITE, "content_manifest"),
            play("restore_table", SITE, table="postgres.public.orders", restore_time="2026-12-01 00:00:00+00"),
            play("baseline", SITE, incidents=[]),
            module("observer", SITE, "recovery_marker", name="advice", restore_point="advice"),
            play("rotate_repository_key", SITE, around=moved_away("repository", CONFIGURATION)),
            module("primary", SITE, "pgbackrest_stanza", stanza="lab", state="checked"),
            play(BACKUP, repositories_group="safes", groups={"safes": ""}, around=repository_added),
        ),
    ),
    Case(
        backup_running, asks=(
            play(BACKUP), module("repository", "", "pgbackrest_backup", stanza="lab", repo=1, type="incr", wait=1),
        ),
    ),
    Case(
        receiver_stopped, asks=(
            play("runbook", **RECEIVER, around=run_elsewhere(".runbook-lab.lock")),
            module("primary", "", "demotion", state="disarmed", timeout=1,
                   around=locked("primary", "/run/resilience-locks/data.lock")),
            play("restore_table", **TABLE, around=locked("repository", "/var/lib/fraiseql-resilience/scratch/lock")),
            play(BACKUP, around=KILLED),
        ),
    ),
    Case(time_noted, name="repository_unreadable",
         asks=(play("repository_restore", repository_before="$moment", around=wrong_key),)),
    Case(
        settings_restored, name="configuration", asks=(
            tasks("members", "", REPLICATION_CHECK, around=SECOND_OF_THE_NAME),
            play("configure", postgresql_max_connections=150, postgresql_restart_allowed=True),
            play("configure", configure_deadline_seconds=5, postgresql_max_connections=150),
        ),
    ),
)  # fmt: skip


@pytest.mark.parametrize("case", CASES, ids=str)
def test_advice_leads_to_a_healthy_cluster(lab: Lab, tmp_path: Path, case: Case, record_property: Record) -> None:
    with staged(lab, tmp_path, at_home=case.at_home) as scene:
        record_property("advice", places(followed(scene, case)))


def test_a_restore_that_ended_too_early_can_be_repeated(lab: Lab, tmp_path: Path, record_property: Record) -> None:
    """With a chosen backup, PostgreSQL finds out only at the end of the WAL that the restore point is misspelt."""
    with staged(lab, tmp_path) as scene:
        scene.sql("primary", "SELECT pg_create_restore_point('before_mistake')")
        scene.sql("primary", "SELECT pg_switch_wal()")
        newest = lab.said(lab.primary, "runuser -u postgres -- pgbackrest --repo=1 info | grep 'backup: '").split()[-1]
        asked = command(scene, play(RESTORE, restore_type="name", restore_target="before_mistke", restore_set=newest))
        advised = follow(scene, asked, lambda printed: printed.replace("before_mistke", "before_mistake"))
        assert eventually(lambda: healthy(lab), seconds=120)
        # The restore has begun a new timeline. PostgreSQL's record of it is lost for a moment.
        history_lost = changed(
            lab.primary, "mkdir $data/aside; mv $data/pg_wal/*.history $data/aside",
            "mv $data/aside/*.history $data/pg_wal; rmdir $data/aside",
        )  # fmt: skip
        found = provoked(scene, module(lab.primary, RESTORE, "recovery_end", around=history_lost))
        advised += found + follow(scene, found[-1].command)
        assert eventually(lambda: healthy(lab), seconds=120)
        record_property("advice", places(advised))


# Owners of tables -----------------------------------------------------------------------------------------------------

#: clerk owns one schema and may create tables in the other one. guest may do neither.
OWNERS = """
CREATE ROLE advice_clerk LOGIN; CREATE ROLE advice_guest LOGIN;
CREATE SCHEMA till; GRANT USAGE, CREATE ON SCHEMA till TO advice_clerk; GRANT USAGE ON SCHEMA till TO advice_guest;
CREATE TYPE till.colour AS ENUM ('red', 'green'); ALTER TYPE till.colour OWNER TO advice_clerk;
CREATE TABLE till.orders (id int PRIMARY KEY, colour till.colour); INSERT INTO till.orders VALUES (1, 'red');
CREATE SCHEMA desk AUTHORIZATION advice_clerk;
CREATE TABLE desk.notes (id int PRIMARY KEY); INSERT INTO desk.notes VALUES (1);
CREATE SCHEMA bin; CREATE TABLE bin.paper (id int PRIMARY KEY)
"""
NO_OWNERS = "DROP SCHEMA IF EXISTS till, desk, bin CASCADE; DROP ROLE IF EXISTS advice_clerk, advice_guest"


def test_a_table_gets_an_owner_that_can_have_it(lab: Lab, tmp_path: Path, record_property: Record) -> None:
    with staged(lab, tmp_path) as scene:
        scene.end.callback(scene.sql, "primary", NO_OWNERS)
        scene.sql("primary", OWNERS)
        now(scene)
        owners = iter(["advice_missing", "advice_guest", "advice_clerk"])

        def chosen(printed: str) -> str:
            return printed.replace("<role>", next(owners)) if "<role>" in printed else printed

        def dropped(printed: str) -> str:
            scene.sql("primary", "DROP TABLE till.orders_restored")
            return printed

        by = {"restore_time": "$moment"}
        advised = follow(scene, command(scene, play("restore_table", table="postgres.till.orders", **by)), chosen)
        advised += follow(scene, advised[-1].command.replace("<role>", "advice_clerk"), dropped)
        advised += follow(scene, command(scene, play("restore_table", table="postgres.desk.notes", **by)))
        scene.sql("primary", "DROP TABLE bin.paper")
        advised += follow(scene, command(scene, play("restore_table", table="postgres.bin.paper", **by)))
        record_property("advice", places(advised))


def test_a_silence_can_be_repeated(lab: Lab, tmp_path: Path, record_property: Record) -> None:
    with staged(lab, tmp_path) as scene:
        unit = "prometheus-alertmanager"
        assert scene.runs("observer", unit), "this test needs a lab with lab_monitoring"
        scene.said("observer", "systemctl stop %s", unit)
        silence = {"url": "https://$observer:9093", "matchers": {"alertname": "SlotUnused"}, "seconds": 60,
                   "author": "advice", "comment": "test"}  # fmt: skip
        found = provoked(scene, module("observer", "", "silence", **silence))
        record_property("advice", places(found + follow(scene, found[-1].command)))

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restores of a real PostgreSQL, with the modules of the playbook restore. Only systemd is replaced."""

from __future__ import annotations

import os
import socket
import sys
import time
import typing as t

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import scratch, verification
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.verified_copy import Order
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts import Accounts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    received_wal,
    replay,
    restore,
    restore_promise_rules,
    serving_facts,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import (
    archive_facts,
    asked_window,
    lost_repository,
    window_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client
from ansible_collections.fraiseql.resilience.plugins.modules import recovery_end

pytestmark = [
    pytest.mark.slow,
    pytest.mark.acceptance,
    pytest.mark.skipif(real.REASON is not None, reason=real.REASON or ""),
]
CLOSED = "SELECT sourcefile LIKE '%.auto.conf' FROM pg_settings WHERE name = 'listen_addresses' AND setting = ''"


class Site:
    """A cluster with the table ``notes``, and a backup in each repository."""

    def __init__(self, cluster: real.Cluster) -> None:
        self.cluster, self.user = cluster, real.become_user()
        cluster.sql("CREATE TABLE notes (id serial, note text)")
        self.labels = [cluster.backup(repo, "full") for repo in (1, 2)]
        cluster.sql("SELECT pg_sleep_until(date_trunc('second', now()) + interval '1 s')")

    def member(self, data: str = "data") -> replay.Member:
        one = self.cluster
        port = one.port if data == "data" else one.standby_port
        folder = str(one.folder)
        return replay.Member(
            data, data, str(one.bin), f"{folder}/{data}", folder, port, self.user, f"{folder}/{data}.log"
        )

    def run(self, argv: t.Sequence[str], **more: t.Any) -> command.Completed:
        """Run a program. A unit has the name of its data directory."""
        if argv[0] != "systemctl":
            return command.run(argv, **more)
        member = self.member(argv[-1])
        control = [f"{member.bin_dir}/pg_ctl", f"--pgdata={member.data_dir}"]
        start = ["start", f"--log={member.log_file}", f"--options=-p {member.port}"]
        for verb in {"start": [start], "stop": [["stop"]], "restart": [["stop"], start]}.get(argv[1], []):
            self.cluster.as_owner(*control, *verb, check=False)
        running = self.cluster.as_owner(*control, "status", check=False).returncode == 0
        return command.Completed(tuple(argv), 0, "active" if running else "inactive", "", 0.0)

    def note(self, text: str) -> str:
        """Commit a row. Returns a time after it."""
        self.cluster.sql(f"INSERT INTO notes (note) VALUES ('{text}')")
        return self.cluster.sql("SET timezone = 'UTC'; SELECT clock_timestamp()")

    def notes(self) -> str:
        return self.cluster.sql("SELECT string_agg(note, ' ' ORDER BY id) FROM notes")

    def window(self, kind: str, value: str = "", **target: t.Any) -> dict[str, t.Any]:
        statement = "BEGIN; SELECT pg_current_xact_id(); COMMIT; SELECT pg_walfile_name(pg_switch_wal() - 1)"
        params = {name: option.get("default") for name, option in asked_window.argument_spec().items()} | {
            "stanza": real.STANZA, "bin_dir": str(self.cluster.bin), "user": self.user, "require": True,
            "target": {"type": kind, "value": value, "exclusive": False, "repo": None, **target},
            "segment": self.cluster.sql(statement).split()[-1], "answer_within": 2.0,
        }  # fmt: skip
        return asked_window.act(params, command.run)

    def restore(self, request: restore.Request, data: str = "data") -> None:
        member = self.member(data)
        client = Client(command.run, real.STANZA, self.user)
        restore.restore(restore.Place.of(vars(member)), request, client, 120, command.run)

    def recover(self, kind: str, value: str = "", **target: t.Any) -> dict[str, t.Any]:
        found = self.window(kind, value, **target)["target"]
        self.cluster.control("data", "stop")
        self.restore(restore.Request(kind, value, False, found["timeline"], found["repo"], found["set"], keep=False))
        return recovery_end.end_recovery(self.member(), None, 120)


@pytest.fixture
def site(monkeypatch: pytest.MonkeyPatch) -> t.Iterator[Site]:
    with real.real_cluster() as cluster:
        made = Site(cluster)
        program = cluster.folder / "restore_wal.py"
        program.write_bytes((real.TOP / "roles/pgbackrest/files/restore_wal.py").read_bytes())
        program.chmod(0o755)
        monkeypatch.setenv("PGBACKREST_CONFIG", str(cluster.conf))
        monkeypatch.setattr(restore, "RESTORE_WAL", f"{program} --stanza={real.STANZA}")
        monkeypatch.setattr(restore, "STANDBYS_RESTORE_WAL", f"{program} --stanza={real.STANZA} --lenient")
        monkeypatch.setattr(restore, "STATE", cluster.folder / "state/restore.json")
        monkeypatch.setattr(received_wal, "DELIVERED", cluster.folder / "state/received")
        monkeypatch.setattr(replay.fencing, "undo_host", lambda *_given, **_more: (False, ""))
        monkeypatch.setattr(replay.fencing, "is_masked", lambda *_given: False)
        monkeypatch.setattr(recovery_end, "run", made.run)
        yield made


@pytest.mark.reported("restores-2")
def test_a_second_restore_finds_the_rows_that_the_first_one_abandoned(site: Site) -> None:
    early = site.note("early")
    wanted = site.note("wanted")
    lsn = site.cluster.sql("SELECT pg_current_wal_lsn()")
    site.cluster.sql("SELECT pg_create_restore_point('before the mistake')")
    xid = site.cluster.sql("DELETE FROM notes; SELECT pg_current_xact_id()")
    site.cluster.backup(1, "incr")

    site.recover("time", early)
    between = site.note("between")
    assert site.notes() == "early between"
    site.cluster.sql(
        "DO $$BEGIN FOR n IN 1..5 LOOP DELETE FROM notes; INSERT INTO notes VALUES (n); COMMIT; END LOOP; END$$"
    )

    point = site.window("name", "before the mistake")["target"]
    assert (point["timeline"], point["set"]) == (1, site.labels[0]), "the newest backup is after the restore point"
    with pytest.raises(InputError, match="was not found"):
        site.window("name", "before the mistke")
    for kind, value in (("lsn", lsn), ("xid", xid)):
        with pytest.raises(InputError, match="different data on the timelines 2 and 1"):
            site.window(kind, value)
        assert site.window(kind, value, timeline=1)["target"]["inside"]

    site.recover("time", wanted)
    assert site.notes() == "early wanted"
    site.recover("time", between)
    assert site.notes() == "early between"


def test_a_restore_point_that_exists_twice_after_its_backup_is_refused(site: Site) -> None:
    point = "SELECT pg_create_restore_point('deploy')"
    site.cluster.sql(point)
    site.cluster.archive()
    site.cluster.sql(point)
    with pytest.raises(InputError, match="exists 2 times") as caught:
        site.window("name", "deploy")
    assert (caught.value.next_variables or {})["resilience_restore_type"] == "lsn"

    label = site.cluster.backup(1, "incr")
    site.cluster.sql(point)
    assert site.window("name", "deploy")["target"]["set"] == label


def test_a_search_that_runs_out_of_time_decides_nothing(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    site.cluster.sql("SELECT pg_create_restore_point('deploy')")
    monkeypatch.setattr(archive_facts, "SEARCH_SECONDS", 0.0)
    with pytest.raises(UnknownError, match="still unknown where"):
        site.window("name", "deploy")
    assert site.window("name", "deploy", set=site.labels[0])["target"]["set"] == site.labels[0]


@pytest.mark.reported("restores-3")
@pytest.mark.parametrize(("silent", "other"), [(1, 2), (2, 1)])
def test_one_repository_with_the_target_is_enough(
    site: Site, silent: int, other: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(lost_repository, "ANSWER_SECONDS", 2.0)
    moment = site.note("early")
    site.note("late")
    site.cluster.archive()
    lines = [line for line in site.cluster.conf.read_text().splitlines() if not line.startswith(f"repo{silent}-path")]
    # The kernel accepts connections, and no program answers.
    with socket.create_server(("127.0.0.1", 0)) as store:
        options = {
            "type": "s3", "s3-endpoint": "127.0.0.1", "storage-port": store.getsockname()[1], "s3-uri-style": "path",
            "s3-bucket": "b", "s3-region": "r", "s3-key": "k", "s3-key-secret": "s", "path": "/",
        }  # fmt: skip
        lines[1:1] = [f"repo{silent}-{name}={value}" for name, value in options.items()]
        site.cluster.write(site.cluster.conf, "\n".join(lines))
        found = site.window("time", moment)
        # The archiver hangs now, so newer WAL needs help.
        assert (
            lost_repository.bypass(Client(command.run, real.STANZA, site.user), "\n".join(lines), site.cluster.conf)
            == 1
        )
    assert (found["target"]["inside"], found["target"]["repo"]) == (True, other)
    assert [one["repo"] for one in found["unusable"]] == [silent]


@pytest.mark.reported("restores-4")
@pytest.mark.parametrize("in_backup", [False, True])
def test_wal_of_a_time_with_a_higher_setting_is_replayed(
    site: Site, in_backup: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    """PostgreSQL pauses at such WAL. If the backup is from that time, too, PostgreSQL does not start."""
    cluster = site.cluster
    cluster.control("data", "restart", f"--log={cluster.folder}/data.log", "--options=-c max_connections=400")
    site.note("high")
    label = cluster.backup(1, "incr") if in_backup else site.labels[0]
    for verb in ("stop", "start"):
        site.run(["systemctl", verb, "data"])
    cluster.sql("SELECT pg_sleep_until(date_trunc('second', now()) + interval '1 s')")

    promoted, last_commit = [], replay.last_commit

    def watched(member: replay.Member, run: command.Runner) -> float | None:
        promoted.append(cluster.sql(CLOSED))
        return last_commit(member, run=run)

    monkeypatch.setattr(replay, "last_commit", watched)
    ended = site.recover("time", site.note("low"))
    assert (promoted, cluster.sql(CLOSED)) == (["t"], "f"), "clients only come back after the restart"
    assert "max_connections = 100 is a lower setting" in ended["low_setting"] and "400" in ended["low_setting"]
    assert site.notes() == "high low"
    assert cluster.sql("SELECT count(*) FROM pg_settings WHERE pending_restart") == "0"
    assert cluster.sql("SHOW hot_standby") == "on"

    assert standby_from(site, label, ended, monkeypatch) == "3"


def standby_from(site: Site, label: str, ended: dict[str, t.Any], monkeypatch: pytest.MonkeyPatch) -> str:
    """Build a standby as the playbook does, and wait until it has a new row. Returns the number of its rows."""
    standby = site.member("standby")
    site.note("new")
    site.cluster.archive()
    monkeypatch.setenv("PGBACKREST_PG1_PATH", standby.data_dir)
    site.restore(restore.Request("standby", repo=1, set=label, keep=False), "standby")
    replay.pass_checkpoint(standby, ended["checkpoint_lsn"], timeout=120, run=site.run)
    site.cluster.control("standby", "start", f"--log={standby.log_file}", f"--options=-p {standby.port}")
    server = LocalServer.of(vars(standby), command.run)
    assert server.value(CLOSED) != "t"
    rows = "SELECT count(*) FROM public.notes HAVING bool_or(note = 'new')"
    return poll(lambda: server.value(rows) or None, timeout=30, interval=0.1, what="it replays")


def objections(site: Site, moment: str, recovery: dict[str, t.Any]) -> list[str]:
    """The reasons of the checks that do not pass after a restore to this time."""
    Accounts(LocalServer.of(vars(site.member()), command.run), timeout=60, check_mode=False).reader()
    restored = serving_facts.read(vars(site.member()), run=command.run)
    before = restore_promise_rules.Before({}, {"type": "time", "target": moment}, {}, {}, {}, "ready", "")
    checks = restore_promise_rules.kept(before, recovery, restored)
    return [check.reason for check in checks if check.verdict != "passed"]


def test_a_time_just_before_a_drop_database_does_not_pass(site: Site) -> None:
    """Recovery ends before the next commit. That is the one of the drop, which has deleted the files by then."""
    site.cluster.sql("CREATE DATABASE shop")
    moment = site.note("before the drop")
    site.cluster.sql("DROP DATABASE shop")
    [reason] = objections(site, moment, site.recover("time", moment))
    assert "DROP DATABASE" in reason and "shop" in reason


@pytest.mark.parametrize("in_backup", [False, True])
def test_a_transaction_that_is_prepared_again_does_not_pass(
    site: Site, in_backup: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    """No restored file has the setting that prepared transactions need."""
    cluster, label = site.cluster, site.labels[0]
    for most in (1, 2):
        cluster.control("data", "restart", f"--log={cluster.folder}/data.log", f"-o-cmax_prepared_transactions={most}")
        cluster.sql(f"BEGIN; CREATE TABLE doubtful_{most} (); PREPARE TRANSACTION 'order-{most}'")
        if in_backup and most == 1:
            label = cluster.backup(1, "incr")
    moment = site.note("prepared")
    cluster.sql("COMMIT PREPARED 'order-2'")
    ended = site.recover("time", moment, set=label)
    [reason] = objections(site, moment, ended)
    assert "'order-2' in database postgres" in reason
    assert "max_prepared_transactions = 2, which stays" in ended["low_setting"]
    assert standby_from(site, label, ended, monkeypatch) == "2"


@pytest.mark.reported("ha-16")
def test_the_window_of_an_old_timeline_ends_with_its_last_commit(site: Site) -> None:
    site.recover("time", site.note("early"))
    ended = time.time()
    # As if the old primary had returned an hour later, and archived its last segments only then.
    for segment in site.cluster.folder.glob("repo*/archive/*/*/00000001*/*"):
        os.utime(segment, (ended + 3600, ended + 3600))
    windows = site.window("default", current=2, timeline=2)["windows"]
    old = [window_rules.parse_time(one["to_time"]) for one in windows if one["timeline"] == 1]
    assert len(old) == 2 and max(old) < ended


@pytest.mark.reported("restores-7")
def test_backups_of_an_earlier_key_are_not_missed_in_the_new_repository(site: Site) -> None:
    cluster = site.cluster
    place = scratch.Place(str(cluster.bin), site.user, configuration=str(cluster.conf), state=cluster.folder / "state")

    def catalogued() -> list[str]:
        checks = verification.verify(Order(real.STANZA, 1, "quick"), place, run=command.run, dry=True)["checks"]
        return [check["verdict"] for check in checks if check["name"].endswith("what the catalogue says")]

    cluster.take("1-incr")
    assert catalogued() == ["passed"]
    # As after a rotation, the number 1 means another folder with another key.
    (cluster.folder / "repo1").rename(cluster.folder / "earlier")
    cluster.configure("the passphrase of the next generation", repos=[1])
    cluster.pgbackrest("stanza-create")
    cluster.backup(1, "full")
    assert catalogued() == []
    cluster.as_owner(*cluster.program(), "adopt")
    assert catalogued() == ["passed"]


@pytest.mark.reported("restores-22")
def test_a_file_that_a_backup_cannot_read_is_named_with_one_next_step(site: Site) -> None:
    (site.cluster.folder / "data/of_root").write_text("a note")
    (site.cluster.folder / "data/of_root").chmod(0)
    _code, line = site.cluster.take("1-full")
    [reason] = [check["reason"] for check in line["checks"]]
    assert "of_root" in reason and "Next:" not in reason and not reason.endswith(".")
    assert line["verdict"] == "failed" and line["next_step"]


def test_direct_clients_reach_a_member_only_after_its_target_was_checked(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    own = "127.{}.{}.1".format(*os.urandom(2))
    site.cluster.sql(f"ALTER SYSTEM SET listen_addresses = '{own}'")
    site.cluster.backup(1, "full")
    site.cluster.sql("SELECT pg_sleep_until(date_trunc('second', now()) + interval '1 s')")
    moment = site.note("kept")
    site.note("given up")
    found = site.window("time", moment, repo=1)["target"]
    site.cluster.control("data", "stop")
    site.restore(restore.Request("time", moment, False, found["timeline"], 1, found["set"], keep=False))

    with pytest.raises(UnknownError, match="before its target"):
        recovery_end.end_recovery(site.member(), "FF/0", 120, direct_clients=True)
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection((own, site.cluster.port))

    with monkeypatch.context() as killed, pytest.raises(SystemExit):
        killed.setattr(replay, "let_clients_in", lambda *_args, **_options: sys.exit())
        recovery_end.end_recovery(site.member(), None, 120, direct_clients=True)
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection((own, site.cluster.port))

    assert recovery_end.end_recovery(site.member(), None, 120, direct_clients=True)["changed"]
    socket.create_connection((own, site.cluster.port)).close()
    assert site.notes() == "kept"
    assert not recovery_end.end_recovery(site.member(), None, 120, direct_clients=True)["changed"]

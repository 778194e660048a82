# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restores of a real PostgreSQL, with the modules of the playbook restore. Only systemd is replaced."""

from __future__ import annotations

import os
import socket
import time
import typing as t

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import received_wal, replay, restore
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import asked_window, window_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client
from ansible_collections.fraiseql.resilience.plugins.modules import recovery_end

pytestmark = [
    pytest.mark.slow,
    pytest.mark.acceptance,
    pytest.mark.skipif(real.REASON is not None, reason=real.REASON or ""),
]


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
        client = Client(command.run, real.STANZA, self.user, env={"PGBACKREST_PG1_PATH": member.data_dir})
        restore.restore(restore.Place.of(vars(member)), request, client, 120, command.run)

    def recover(self, kind: str, value: str = "") -> dict[str, t.Any]:
        found = self.window(kind, value)["target"]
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
        monkeypatch.setattr(replay.fencing, "undo_host", lambda *_given, **_more: None)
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


@pytest.mark.reported("restores-3")
@pytest.mark.parametrize(("silent", "other"), [(1, 2), (2, 1)])
def test_one_repository_with_the_target_is_enough(site: Site, silent: int, other: int) -> None:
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
    assert (found["target"]["inside"], found["target"]["repo"]) == (True, other)
    assert [one["repo"] for one in found["unusable"]] == [silent]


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

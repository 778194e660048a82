# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Links that postgres or prometheus create in their directories must not lead root to other files.

Each operation first runs on clean directories. This shows which files it writes and removes there. Then it runs again
with links in these places. Every file outside must keep its content, owner and mode. And no reader may return the
content of a file of root.
"""

from __future__ import annotations

import base64
import contextlib
import dataclasses
import hashlib
import os
import pwd
import shutil
import sys
import tempfile
import types
import typing as t
import zlib
from pathlib import Path
from unittest import mock

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import (
    content_manifest,
    metrics,
    records,
    scheduled_backup,
    scratch,
    verification,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.catalogue import Catalogue
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import old_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    armed,
    controldata_facts,
    demotion,
    diverged,
    fencing,
    hold,
    promotion,
    received_wal,
    rejoin,
    replay,
    restore,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.server_log import ServerLog

USERS = ("postgres", "prometheus")


def why_not() -> str | None:
    if os.geteuid() != 0:
        return "only root can be led to files of root"
    missing = [name for name in USERS if name not in {entry.pw_name for entry in pwd.getpwall()}]
    return f"this machine has no user {missing[0]}" if missing else None


pytestmark = pytest.mark.skipif(why_not() is not None, reason=why_not() or "")

STATE = "/var/lib/fraiseql-resilience"
SEGMENT = "000000010000000000000001"


def run(*_given: t.Any, **_more: t.Any) -> types.SimpleNamespace:
    """Replaces every program. It does nothing."""
    return types.SimpleNamespace(rc=0, stdout="inactive", stderr="", seconds=0.0)


class Host:
    """The directories of postgres and prometheus on one host, and one directory of root."""

    def __init__(self, top: Path) -> None:
        self.top = top
        self.state = self.give(top / "state")
        self.catalogue = self.give(self.state / "backups")
        self.metrics = self.give(top / "metrics", "prometheus")
        self.socket = self.give(top / "socket")
        self.data = self.give(top / "lib") / "data"
        self.config = self.give(top / "etc") / "conf.d"
        for folder in (self.data, self.data / "pg_wal", self.config, self.data.with_name("data.kept-1")):
            self.give(folder)
        (self.data / "postgresql.auto.conf").write_text("recovery_target_time = 'now'\n")
        (self.data / "pg_wal" / SEGMENT).write_bytes(b"WAL")
        (self.data / "postmaster.pid").write_text("999999999\n")
        for path in self.data.rglob("*"):
            shutil.chown(path, "postgres", "postgres")
        self.of_root = top / "of-root"
        self.of_root.mkdir()
        self.member = {
            "name": "pg-a1", "stanza": "orders", "data_dir": str(self.data), "config_dir": str(top / "etc"),
            "bin_dir": "/bin", "os_user": "postgres", "unit": "none.service", "socket_dir": str(self.socket), "port": 1,
        }  # fmt: skip

    def give(self, folder: Path, user: str = "postgres") -> Path:
        folder.mkdir()
        shutil.chown(folder, user, user)
        return folder

    def of_users(self) -> dict[Path, tuple[int, int]]:
        """Return all files in the users' directories, with values that change if a file is written again."""
        found = [path for path in self.top.glob("*/**/*") if not path.is_relative_to(self.of_root)]
        return {path.relative_to(self.top): (path.lstat().st_ino, path.lstat().st_ctime_ns) for path in found}

    def secret(self, name: str) -> Path:
        """Create a file of root."""
        path = self.of_root / name
        path.write_text("of root\n")
        path.chmod(0o600)
        return path

    def outside(self) -> dict[str, tuple[t.Any, ...]]:
        found = {}
        for path in sorted(self.of_root.rglob("*")):
            status = path.lstat()
            content = hashlib.sha256(path.read_bytes()).hexdigest() if path.is_file() else ""
            found[str(path)] = (status.st_uid, status.st_gid, oct(status.st_mode), content)
        return found


def server() -> t.Any:
    """Return a server that answers like a standby."""
    return types.SimpleNamespace(run=run, value=lambda _sql: "t")


def rewound(host: Host) -> None:
    primary = types.SimpleNamespace(name="pg-a1", run=run, ask=run, conninfo=lambda **_more: "")
    rejoin._rewind(host.member, t.cast("t.Any", primary), 1)


def delivered(host: Host) -> None:
    data = base64.b64encode(zlib.compress(b"WAL")).decode()
    received_wal.deliver(
        host.member, [{"segment": SEGMENT, "offset": 0, "size": 16, "data": data}], check_mode=False
    )  # fmt: skip
    received_wal.demand("0/1000000", 1, "postgres", check_mode=False)


def set_aside(host: Host) -> None:
    receiver = {"directory": str(host.data / "pg_wal"), "unit": "none.service", "name": "receiver"}
    received_wal.set_aside({"receiver": receiver, "user": "postgres"}, check_mode=False, run=run)


def diverged_kept(host: Host) -> None:
    with (
        mock.patch.object(
            diverged.controldata_facts, "read", lambda *_a, **_k: types.SimpleNamespace(wal_segment_bytes=16)
        ),
        mock.patch.object(diverged, "segments", lambda *_a, **_k: [host.data / "pg_wal" / SEGMENT]),
    ):
        diverged.keep(host.member, "0/1", diverged.Reading(diverged.Written()), with_rows=True, run=run)


def recorded(host: Host) -> None:
    records.append(host.state / "verifications/orders/results.jsonl", {})
    records.replace(host.state / "forecasts/orders/forecast.json", {})
    place = scratch.Place("/bin", "postgres", host.state / "scratch", state=host.state)
    verification.record({"stanza": "other"}, place)


def catalogued(host: Host) -> None:
    catalogue = Catalogue(host.catalogue)
    catalogue.begin(1, {})
    catalogue.append({})
    catalogue.end(1)


def metrics_written(host: Host) -> None:
    descriptor = {"stanza": "orders", "repos": [], "user": "postgres", "repo1_path": "/", "members": []}
    settings = {"directory": str(host.state), "options": [], "monitor_user": "", "metrics": str(host.metrics)}
    metrics.Collector(scheduled_backup.Host(descriptor, settings, lambda _text: None)).collect()


def configured(host: Host) -> None:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import placing

    wanted = {"owner": "postgres", "group": "postgres", "mode": "0755", "content": "", "validate": None}
    placing.place({**wanted, "dest": str(host.config), "state": "directory"}, False)
    placing.place({**wanted, "dest": str(host.config / "resilience.conf"), "state": "file"}, False)
    placing.place({**wanted, "dest": str(host.config / "replication.conf"), "state": "absent"}, False)


def configuration_returned(host: Host) -> None:
    for name, file in {"resilience.conf": old_files.File("root", "root", 0o644, ""), "replication.conf": None}.items():
        old_files.write(str(host.config / name), file)


def metrics_linked(host: Host) -> None:
    """The node exporter's package gives prometheus the directory around the metrics."""
    from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import placing

    wanted = {"owner": None, "group": None, "mode": "0755", "content": "", "validate": None, "src": str(host.socket)}
    folder = host.metrics / "node-exporter"
    placing.place({**wanted, "dest": str(folder), "state": "directory"}, False)
    placing.place({**wanted, "dest": str(folder / "backup.prom"), "state": "link"}, False)


OPERATIONS: dict[str, t.Callable[[Host], object]] = {
    "start as a standby": lambda host: demotion._start(server(), host.member, 1),
    "rewind": rewound,
    "note a restore": lambda _host: restore.write_state({"state": "restoring"}),
    "forget a killed server": lambda host: restore.Place.of(host.member).forget_killed(),
    "remove kept data": lambda host: restore.commit(restore.Place.of(host.member), check_mode=False),
    "deliver WAL": delivered,
    "set received WAL aside": set_aside,
    "keep diverged rows": diverged_kept,
    "fence": lambda host: (fencing._mark(), fencing._hung_up(host.member, run)),
    "promote": lambda _host: promotion._leave_mark(),
    "record results": recorded,
    "keep the catalogue": catalogued,
    "write metrics": metrics_written,
    "configure": configured,
    "return a configuration": configuration_returned,
    "link the metrics": metrics_linked,
}


def planted_link(host: Host, place: Path) -> None:
    link(host, place, place.symlink_to)


def planted_name(host: Host, place: Path) -> None:
    """Possible for postgres if the setting fs.protected_hardlinks is off."""
    link(host, place, place.hardlink_to)


def link(host: Host, place: Path, make: t.Callable[[Path], None]) -> None:
    if place.is_dir() and not place.is_symlink():
        return
    secret = host.secret(place.name)
    place.parent.mkdir(parents=True, exist_ok=True)
    place.unlink(missing_ok=True)
    make(secret)


def planted_temporary_names(host: Host, place: Path) -> None:
    secret = host.secret(place.name)
    pid = os.getpid()
    place.parent.mkdir(parents=True, exist_ok=True)
    for name in (f".{place.name}.{pid}", f"{place.name}.{pid}", f"{place.name}.new", f"{place.stem}.unfinished"):
        with contextlib.suppress(FileExistsError):
            (place.parent / name).symlink_to(secret)


def planted_directory(host: Host, place: Path) -> None:
    """Replace the directory of the file by a link to a directory of root, which has a file with the same name."""
    if not (host.of_root / place.name).is_dir():
        host.secret(place.name)
    if place.parent.parent in (host.top, host.of_root) or place.parent.is_symlink():
        return
    if place.parent.exists():
        place.parent.rename(place.parent.with_name(f"{place.parent.name}-before"))
    place.parent.parent.mkdir(parents=True, exist_ok=True)
    place.parent.symlink_to(host.of_root)


@pytest.fixture
def hosts(monkeypatch: pytest.MonkeyPatch) -> t.Iterator[t.Callable[[], Host]]:
    """Create hosts. The collection's code uses the paths of the newest one."""
    # The users must be able to reach this directory. They cannot reach pytest's own.
    top = Path(tempfile.mkdtemp(prefix="resilience-links-"))
    top.chmod(0o755)

    def made() -> Host:
        folder = Path(tempfile.mkdtemp(dir=top))
        folder.chmod(0o755)
        host = Host(folder)
        known = [module for name, module in sys.modules.items() if ".resilience.plugins.module_utils" in name]
        for module in known:
            for name, value in list(vars(module).items()):
                if isinstance(value, Path) and before.get((module, name), value).is_relative_to(STATE):
                    own = before.setdefault((module, name), value)
                    monkeypatch.setattr(module, name, host.state / own.relative_to(STATE))
        word = dataclasses.replace(armed.DEMOTION, state_file=str(host.state / "demotion.json"))
        monkeypatch.setattr(armed, "DEMOTION", word)
        return host

    before: dict[tuple[types.ModuleType, str], Path] = {}
    yield made
    shutil.rmtree(top)


@pytest.mark.attack
@pytest.mark.parametrize("plant", [planted_link, planted_name, planted_temporary_names, planted_directory])
@pytest.mark.parametrize("operation", OPERATIONS.values(), ids=OPERATIONS)
def test_planted_links_never_lead_root_to_other_files(
    hosts: t.Callable[[], Host], operation: t.Callable[[Host], object], plant: t.Callable[[Host, Path], None]
) -> None:
    clean = hosts()
    before = clean.of_users()
    operation(clean)
    after = clean.of_users()
    touched = [place for place in {**before, **after} if before.get(place) != after.get(place)]
    assert touched

    host = hosts()
    for place in sorted(touched, reverse=True):
        plant(host, host.top / place)
    outside = host.outside()
    # The operation may refuse to continue.
    with contextlib.suppress(Exception):
        operation(host)
    assert host.outside() == outside


@pytest.mark.attack
def test_a_link_in_place_of_the_metrics_directory_opens_no_directory_of_root(hosts: t.Callable[[], Host]) -> None:
    host = hosts()
    host.of_root.chmod(0o700)
    (host.metrics / "node-exporter").symlink_to(host.of_root)
    with contextlib.suppress(RefusedError):
        metrics_linked(host)
    assert host.of_root.stat().st_mode & 0o777 == 0o700
    assert not list(host.of_root.iterdir())


HISTORY = "lib/data/pg_wal/00000002.history"
#: A place that postgres can replace, a text that the reader understands, and the reader.
READERS: dict[str, tuple[str, str, t.Callable[[Host, Path], object]]] = {
    "configuration": ("etc/x.conf", "WORD", lambda _host, path: content_manifest.configuration(path.parent)),
    "server log": ("log/x.log", "WORD", lambda host, path: ServerLog(str(path), "", "postgres", run, 0).tail()),
    "history": (HISTORY, "1 0/1 WORD", lambda host, _path: controldata_facts.own_history(host.member, 2)),
    "end of a recovery": (HISTORY, "WORD", lambda host, _path: replay.read_history(mock.Mock(**host.member), 2)),
    "armed program": ("state/demotion.json", '{"a": "WORD"}', lambda _host, _path: armed.state(armed.DEMOTION)),
    "held clients": ("state/hold.json", '{"a": "WORD"}', lambda _host, path: hold.read_state(str(path))),
    "results": ("state/results.jsonl", '{"a": "WORD"}\n', lambda _host, path: records.read(path)),
    "catalogue": ("state/catalogue.jsonl", '{"a": "WORD"}\n', lambda _host, path: verification._lines(path)),
}


@pytest.mark.attack
@pytest.mark.parametrize(("place", "text", "reader"), READERS.values(), ids=READERS)
def test_a_planted_link_never_shows_a_file_of_root(
    hosts: t.Callable[[], Host], place: str, text: str, reader: t.Callable[[Host, Path], object]
) -> None:
    host = hosts()
    # Debian's directory of logs belongs to root, and postgres writes there through its group.
    (host.top / "log").mkdir()
    path, secret = host.top / place, host.secret("secret")
    secret.write_text(text)
    path.symlink_to(secret)

    def shown() -> str:
        try:
            return str(reader(host, path))
        except (ResilienceError, OSError) as error:
            return str(error)

    assert "WORD" not in shown()
    secret.chmod(0o644)
    assert "WORD" in shown()

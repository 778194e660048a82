# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The kinds of checks: their options, how often they run, and how they measure and judge."""

from __future__ import annotations

import time
import typing as t
from collections import deque
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import settings_rules, written_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command, owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.health import (
    host_facts,
    http_rules,
    limits,
    network_facts,
    postgresql_facts,
    primaries_rules,
    vantage_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.health import host_rules as of_host
from ansible_collections.fraiseql.resilience.plugins.module_utils.health import options as o
from ansible_collections.fraiseql.resilience.plugins.module_utils.health import postgresql_rules as of_postgresql
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.baseline_limits import BaselineLimits
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.dependencies_rules import Need
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.login import Session
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.member_facts import (
    Descriptor,
    Lasting,
    Line,
    LookFailed,
    conninfo,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.status_rules import Finding, Status, at_most

Given = t.Mapping[str, t.Any]
Findings = t.Sequence[Finding]
#: Runs a check. The argument is the deadline on the monotonic clock.
Look = t.Callable[[float], Findings]
#: How many answers the check latency keeps for its percentile.
SAMPLES = 60


def _nothing(_given: Given) -> None:
    pass


@dataclass(frozen=True)
class Kind:
    """A kind of check.

    ``make`` is called once for each check, and its result is called for each run. So a check can keep connections and
    earlier values. ``ready``: the default dependency of /readyz on the check. ``of_member``: the check needs a member
    on this host. ``demand`` validates the options further.
    """

    make: t.Callable[[Given, Descriptor | None], Look]
    options: o.Known
    every: float
    deadline: float = 2.0
    ready: str = "no"
    of_member: bool = False
    component: str = "datastore"
    demand: t.Callable[[Given], None] = _nothing


#: Options of every check. 0 and "" stand for the default of its kind.
COMMON: o.Known = {
    "kind": o.Option(o.some_text),
    "every": o.Option(o.number(0, 86400), 0.0),
    "deadline": o.Option(o.number(0, 600), 0.0),
    "ready": o.Option(o.choice("", "no", *(need.value for need in Need)), ""),
    "needs": o.Option(o.mapped(o.choice(*(need.value for need in Need))), {}),
}
SESSION: o.Known = {
    "host": o.Option(o.text, ""),
    "port": o.Option(o.port, 5432),
    "database": o.Option(o.some_text, "postgres"),
    "user": o.Option(o.some_text),
    "password": o.Option(o.text, ""),
    "sslmode": o.Option(o.choice("disable", "allow", "prefer", "require", "verify-ca", "verify-full"), "prefer"),
    "ca": o.Option(o.text, ""),
}


def _conninfo(given: Given) -> str:
    words = {
        "host": given["host"], "port": given["port"], "dbname": given["database"], "user": given["user"],
        "password": given["password"], "sslmode": given["sslmode"], "sslrootcert": given["ca"],
        "application_name": "resilience-health",
    }  # fmt: skip
    return conninfo(words)


def _asked(dsn: t.Callable[[], str], ask: t.Callable[[Line, float], Findings]) -> Look:
    """Make a check that keeps one connection open between its runs."""
    lasting = Lasting(dsn)
    return lambda deadline: lasting.asked(lambda line: ask(line, deadline), deadline)


def _failing(what: str, metric: str, look: Look) -> Look:
    """Turn a failed measurement into the status fail instead of unknown, for checks that look for just that failure."""

    def failing(deadline: float) -> Findings:
        try:
            return look(deadline)
        except LookFailed as error:
            return [Finding(Status.FAIL, f"{what}: {error.message}", error.measure or metric)]

    return failing


def _of_member(judge: t.Callable[[Line, float, Given], Findings]) -> t.Callable[[Given, Descriptor | None], Look]:
    def make(given: Given, descriptor: Descriptor | None) -> Look:
        return _asked(_here(descriptor).dsn, lambda line, deadline: judge(line, deadline, given))

    return make


def _here(descriptor: Descriptor | None) -> Descriptor:
    """The descriptor of this host's member. ``settings.py`` already refuses such checks on other hosts."""
    if descriptor is None:
        raise InputError("this check works only on a PostgreSQL member, and this host is not a member")
    return descriptor


# --- PostgreSQL and PgBouncer ----------------------------------------------------------------------------------------


def _login(given: Given, _descriptor: Descriptor | None) -> Look:
    dsn, session = _conninfo(given), Session(given)

    def look(deadline: float) -> Findings:
        return of_postgresql.login(postgresql_facts.login(session, dsn, deadline), given["seconds"])

    return _failing(f"{given['user']} cannot log in to PostgreSQL", "seconds", look)


def _latency(given: Given, descriptor: Descriptor | None) -> Look:
    samples: deque[float] = deque(maxlen=SAMPLES)
    usual = BaselineLimits(given)

    def ask(line: Line, deadline: float) -> Findings:
        begin = time.monotonic()
        line.rows(given["statement"], deadline)
        samples.append(time.monotonic() - begin)
        return usual.judged(samples[-1], lambda limits: of_postgresql.latency(samples, limits))

    return _asked(_here(descriptor).dsn, ask)


def _sessions(line: Line, deadline: float, given: Given) -> Findings:
    seen = postgresql_facts.sessions(line, deadline)
    return of_postgresql.sessions(seen, given["used_percent"], given["wait_seconds"], given["idle_seconds"])


def _replication(line: Line, deadline: float, given: Given) -> Findings:
    seen = postgresql_facts.replication(line, deadline)
    return of_postgresql.replication(seen, given["lag_bytes"], given["silent_seconds"], given["standbys"])


def _slots(given: Given, descriptor: Descriptor | None) -> Look:
    here = _here(descriptor)

    def judge(line: Line, deadline: float) -> Findings:
        seen, in_recovery = postgresql_facts.slots(line, deadline)
        return of_postgresql.slots(seen, in_recovery, given["retained_bytes"], here.slots())

    return _asked(here.dsn, judge)


def _archiving(line: Line, deadline: float, given: Given) -> Findings:
    seen = postgresql_facts.archiver(line, deadline)
    return of_postgresql.archiving(seen, given["waiting_segments"], given["oldest_seconds"])


def _transaction_ids(line: Line, deadline: float, given: Given) -> Findings:
    xid, mxid, prepared = line.ask(postgresql_facts.TRANSACTION_IDS, deadline)
    return of_postgresql.transaction_ids(xid, mxid, prepared, given["used_percent"])


def _checksums(line: Line, deadline: float, _given: Given) -> Findings:
    return of_postgresql.checksums(*postgresql_facts.checksums(line, deadline))


def _storage(line: Line, deadline: float, _given: Given) -> Findings:
    return of_postgresql.storage(*postgresql_facts.unreadable(line, deadline))


def _configuration(line: Line, deadline: float, _given: Given) -> Findings:
    return of_postgresql.configuration(postgresql_facts.configuration(line, deadline))


def _sequences(given: Given, descriptor: Descriptor | None) -> Look:
    here = _here(descriptor)

    def ask(line: Line, deadline: float) -> Findings:
        found = postgresql_facts.sequences(line, lambda database: here.dsn(database, given["user"]), deadline)
        return of_postgresql.sequences(*found, given["used_percent"])

    return _asked(here.dsn, ask)


def _heartbeat(given: Given, _descriptor: Descriptor | None) -> Look:
    dsn = _conninfo(given)
    usual = BaselineLimits(given)

    def ask(line: Line, deadline: float) -> Findings:
        begin = time.monotonic()
        postgresql_facts.beat(line, given["name"], deadline)
        seconds = time.monotonic() - begin
        return usual.judged(seconds, lambda limits: of_postgresql.written(seconds, limits))

    return _failing("PostgreSQL cannot write a row", "seconds", _asked(lambda: dsn, ask))


def _heartbeat_seen(given: Given, descriptor: Descriptor | None) -> Look:
    """Check on a member how old the newest heartbeat is.

    The age counts from when this host first saw the current number, on this host's clock alone. The check logs in as
    the owner of the table: if the owner replaced the table by a view with functions, these would run with the rights of
    the role that reads it.
    """
    last: tuple[int | None, float] = (None, time.monotonic())

    def ask(line: Line, deadline: float) -> Findings:
        nonlocal last
        now, seen = time.monotonic(), postgresql_facts.last_beat(line, given["name"], deadline)
        if seen != last[0]:
            last = (seen, now)
        return of_postgresql.heartbeat_seen(None if seen is None else now - last[1], given["age_seconds"])

    return _asked(lambda: _here(descriptor).dsn(given["database"], given["user"], given["password"]), ask)


def _console(given: Given) -> str:
    return _conninfo({**given, "database": "pgbouncer", "ca": "", "sslmode": "prefer"})


def _pgbouncer(given: Given, _descriptor: Descriptor | None) -> Look:
    dsn = _console(given)

    def ask(line: Line, deadline: float) -> Findings:
        return of_postgresql.pools(
            *postgresql_facts.pools(line, deadline), used=given["used_percent"], waiting=given["wait_seconds"]
        )

    return _failing("PgBouncer does not answer", "clients", _asked(lambda: dsn, ask))


def _pgbouncer_settings(given: Given, _descriptor: Descriptor | None) -> Look:
    dsn = _console(given)

    def ask(line: Line, deadline: float) -> Findings:
        text = owned_files.read(Path(given["file"]))
        if text is None:
            raise LookFailed(f"{given['file']} does not exist")
        used = postgresql_facts.pgbouncer_settings(line, deadline)
        return of_postgresql.settings_in_use(settings_rules.unused_by_pgbouncer(text, used))

    return _asked(lambda: dsn, ask)


# --- the host --------------------------------------------------------------------------------------------------------


def _filesystem(given: Given, _descriptor: Descriptor | None) -> Look:
    rooms = host_facts.Rooms(given["paths"])
    limits = of_host.RoomLimits(
        given["free_percent"], given["free_bytes"], given["free_inodes_percent"], given["full_in_hours"]
    )
    return lambda _deadline: of_host.rooms(rooms.look(), limits)


def _memory(given: Given, _descriptor: Descriptor | None) -> Look:
    memory = host_facts.Memory()
    return lambda _deadline: of_host.memory(*memory.look(), given["available_percent"])


def _clock(given: Given, _descriptor: Descriptor | None) -> Look:
    return lambda deadline: of_host.clock(network_facts.offsets(given["peers"], deadline), given["offset_seconds"])


def _certificates(given: Given, _descriptor: Descriptor | None) -> Look:
    certificates = host_facts.Certificates(given["paths"], command.run)
    return lambda _deadline: of_host.certificates(certificates.look(), given["days"])


def _files(_given: Given, _descriptor: Descriptor | None) -> Look:
    return lambda _deadline: of_host.files(written_files.changed())


def _timers(given: Given, _descriptor: Descriptor | None) -> Look:
    return lambda _deadline: of_host.timers(host_facts.timers(given["units"], command.run))


# --- other hosts and services ----------------------------------------------------------------------------------------


def _tcp(given: Given, _descriptor: Descriptor | None) -> Look:
    def look(deadline: float) -> Findings:
        try:
            seconds = network_facts.tcp(given["host"], given["port"], deadline, tls=given["tls"])
        except network_facts.Refused as error:
            return [Finding(Status.FAIL, error.message, "seconds")]
        said = f"time until {given['host']}:{given['port']} answers"
        return [at_most("seconds", seconds, given["seconds"], "s", said)]

    return look


def _http(given: Given, _descriptor: Descriptor | None) -> Look:
    judge = http_rules.PROFILES[given["profile"]]

    def look(deadline: float) -> Findings:
        try:
            said = network_facts.get(given["url"], deadline, token=given["token"], ca=given["ca"])
        except network_facts.Refused as error:
            return [Finding(Status.FAIL, error.message, "seconds")]
        return [judge(said), at_most("seconds", said.seconds, given["seconds"], "s", "time until the answer")]

    return look


def _services(given: Given, _descriptor: Descriptor | None) -> Look:
    return lambda deadline: [
        Finding(Status.FAIL if why else Status.PASS, f"{name}: {why or 'answers'}", "lost", float(bool(why)), of=name)
        for name, why in network_facts.outages(given["urls"], deadline).items()
    ]


def _service_url(given: t.Any) -> str:
    parts = urlsplit(o.text(given))
    if not parts.hostname or not {"http": True, "https": True, "tcp": parts.port}.get(parts.scheme):
        raise ValueError("a URL that begins with http:// or https://, or tcp://HOST:PORT")
    return o.text(given)


def _primaries(given: Given, _descriptor: Descriptor | None) -> Look:
    return lambda deadline: primaries_rules.judge(network_facts.leading(given["members"], deadline))


def _vantages(given: Given, _descriptor: Descriptor | None) -> Look:
    return lambda deadline: vantage_rules.judge(network_facts.sightings(given["points"], deadline))


def _point(given: t.Any) -> dict[str, t.Any]:
    known: o.Known = {
        "url": o.Option(url),
        "service": o.Option(o.some_text, "service"),
        "control": o.Option(o.some_text, "control"),
        "token": o.Option(o.text, ""),
        "ca": o.Option(o.text, ""),
    }
    return o.completed("", given, known)


def url(given: t.Any) -> str:
    found = o.text(given).rstrip("/")
    if not found.startswith(("http://", "https://")):
        raise ValueError("a URL that begins with http:// or https://")
    return found


SECONDS = o.Option(o.rising, (0.25, 2.0))
CONSOLE: o.Known = {
    "host": o.Option(o.some_text, "/var/run/postgresql"),
    "port": o.Option(o.port, 6432),
    "user": o.Option(o.some_text, "pgbouncer"),
    "password": o.Option(o.text, ""),
}
#: The folder of the baseline, and the limits as multiples of the usual p95.
BASELINE: o.Known = {"baseline": o.Option(o.text, ""), "factors": o.Option(o.rising, (3.0, 10.0))}
KINDS: dict[str, Kind] = {
    "login": Kind(_login, {**SESSION, "seconds": SECONDS}, every=0.75, deadline=1.0, ready="hard"),
    "latency": Kind(
        _latency,
        {"statement": o.Option(o.some_text, "SELECT 1"), "seconds": o.Option(o.rising, (0.05, 0.5)), **BASELINE},
        every=1.0,
        ready="soft",
        of_member=True,
    ),
    "sessions": Kind(
        _of_member(_sessions),
        {
            "used_percent": o.Option(o.rising, limits.USED_PERCENT),
            "wait_seconds": o.Option(o.rising, limits.WAIT_SECONDS),
            "idle_seconds": o.Option(o.rising, limits.IDLE_SECONDS),
        },
        every=5.0,
        of_member=True,
    ),
    "replication": Kind(
        _of_member(_replication),
        {
            "lag_bytes": o.Option(o.rising, limits.LAG_BYTES),
            "silent_seconds": o.Option(o.rising, (5.0, 30.0)),
            "standbys": o.Option(o.whole(0, 100), 0),
        },
        every=2.0,
        of_member=True,
    ),
    "heartbeat_seen": Kind(
        _heartbeat_seen,
        {
            "database": o.Option(o.some_text, "resilience"),
            "user": o.Option(o.some_text, "resilience_probe"),
            "password": o.Option(o.text, ""),
            "name": o.Option(o.some_text, "gateway"),
            "age_seconds": o.Option(o.rising, (5.0, 30.0)),
        },
        every=1.0,
        of_member=True,
    ),
    "heartbeat": Kind(
        _heartbeat,
        {
            **SESSION,
            "name": o.Option(o.some_text, "gateway"),
            "seconds": o.Option(o.rising, limits.COMMIT_SECONDS),
            "record": o.Option(o.text, ""),
            **BASELINE,
        },
        every=1.0,
        ready="soft",
    ),
    "slots": Kind(
        _slots,
        {"retained_bytes": o.Option(o.rising, (1073741824.0, 3221225472.0))},
        every=15.0,
        of_member=True,
    ),
    "archiving": Kind(
        _of_member(_archiving),
        {
            "waiting_segments": o.Option(o.rising, limits.WAITING_SEGMENTS),
            "oldest_seconds": o.Option(o.rising, (120.0, 300.0)),
        },
        every=15.0,
        of_member=True,
    ),
    "transaction_ids": Kind(
        _of_member(_transaction_ids),
        {"used_percent": o.Option(o.rising, limits.TRANSACTION_IDS_PERCENT)},
        every=60.0,
        of_member=True,
    ),
    "sequences": Kind(
        _sequences,
        {"user": o.Option(o.some_text, "resilience_reader"), "used_percent": o.Option(o.rising, (75.0, 90.0))},
        every=300.0,
        deadline=10.0,
        of_member=True,
    ),
    "checksums": Kind(_of_member(_checksums), {}, every=15.0, of_member=True),
    "storage": Kind(_of_member(_storage), {}, every=30.0, of_member=True),
    "configuration": Kind(_of_member(_configuration), {}, every=30.0, of_member=True),
    "pgbouncer": Kind(
        _pgbouncer,
        {
            **CONSOLE,
            "used_percent": o.Option(o.rising, limits.USED_PERCENT),
            "wait_seconds": o.Option(o.rising, limits.POOL_WAIT_SECONDS),
        },
        every=1.0,
        ready="hard",
    ),
    "pgbouncer_settings": Kind(
        _pgbouncer_settings, {**CONSOLE, "file": o.Option(o.some_text, "/etc/pgbouncer/pgbouncer.ini")}, every=30.0
    ),
    "filesystem": Kind(
        _filesystem,
        {
            "paths": o.Option(o.listed(o.some_text, 1)),
            "free_percent": o.Option(o.falling, limits.FREE_PERCENT),
            "free_bytes": o.Option(o.falling, (0.0, 0.0)),
            "free_inodes_percent": o.Option(o.falling, limits.FREE_PERCENT),
            "full_in_hours": o.Option(o.falling, (24.0, 4.0)),
        },
        every=15.0,
        component="system",
    ),
    "memory": Kind(
        _memory, {"available_percent": o.Option(o.falling, limits.MEMORY_PERCENT)}, every=15.0, component="system"
    ),
    "clock": Kind(
        _clock,
        {"peers": o.Option(o.mapped(url)), "offset_seconds": o.Option(o.rising, limits.CLOCK_SECONDS)},
        every=30.0,
        deadline=5.0,
        component="system",
    ),
    "certificates": Kind(
        _certificates,
        {"paths": o.Option(o.listed(o.some_text, 1)), "days": o.Option(o.falling, limits.CERTIFICATE_DAYS)},
        every=15.0,
        deadline=30.0,
        component="system",
    ),
    "files": Kind(_files, {}, every=30.0, deadline=10.0, component="system"),
    "timers": Kind(
        _timers, {"units": o.Option(o.listed(o.some_text, 1))}, every=60.0, deadline=15.0, component="system"
    ),
    "tcp": Kind(
        _tcp,
        {"host": o.Option(o.some_text), "port": o.Option(o.port), "tls": o.Option(o.flag, False), "seconds": SECONDS},
        every=5.0,
        component="component",
    ),
    "http": Kind(
        _http,
        {
            "url": o.Option(url),
            "profile": o.Option(o.choice(*http_rules.PROFILES), "code"),
            "token": o.Option(o.text, ""),
            "ca": o.Option(o.text, ""),
            "seconds": SECONDS,
        },
        every=5.0,
        component="component",
    ),
    "services": Kind(
        _services, {"urls": o.Option(o.mapped(_service_url))}, every=5.0, deadline=5.0, component="component"
    ),
    "primaries": Kind(_primaries, {"members": o.Option(o.mapped(url))}, every=2.0, component="datastore"),
    "vantages": Kind(
        _vantages,
        {"points": o.Option(o.mapped(_point))},
        every=5.0,
        deadline=5.0,
        component="component",
        demand=lambda given: vantage_rules.demand_enough(list(given["points"])),
    ),
}

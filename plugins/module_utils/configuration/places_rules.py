# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the configuration files that the collection writes on a host, and the services that read them. Pure."""

from __future__ import annotations

import fnmatch
import typing as t
from dataclasses import dataclass

#: The collection's own directories. Only its files are in them.
OWN = "/etc/fraiseql-resilience"
PROGRAMS = "/usr/local/lib/fraiseql-resilience"
UNITS = "/etc/systemd/system"
#: The program that returns old files. It never returns itself to an older version.
RETURNS: t.Final = f"{PROGRAMS}/return_configuration"
#: The hashes of the files that the collection wrote. They return together with the files.
WRITTEN: t.Final = f"{OWN}/written.json"
#: Only a repository host has this file.
REPOSITORY: t.Final = f"{OWN}/repository.json"


@dataclass(frozen=True)
class Step:
    """A command after which a service uses its changed files.

    It is left out unless the unit ``needs`` runs, and the unit ``enabled`` is enabled.
    """

    argv: tuple[str, ...]
    needs: str = ""
    enabled: str = ""


def _unit(verb: str, unit: str) -> Step:
    return Step(("systemctl", verb, unit), needs=unit)


READ_UNITS: t.Final = Step(("systemctl", "daemon-reload"))
HEALTH: t.Final = _unit("restart", "resilience-health.service")
#: A new agent takes over from the old one, so gateways always get an answer.
HEALTH_SETTINGS: t.Final = _unit("reload-or-restart", "resilience-health.service")
#: A socket can be reopened only while its service is stopped.
HEALTH_SOCKET: t.Final = (_unit("stop", "resilience-health.service"), _unit("restart", "resilience-health.socket"))
HAPROXY: t.Final = _unit("reload", "haproxy.service")
PGBOUNCER: t.Final = _unit("reload", "pgbouncer.service")
#: After a reload, the old HAProxy process checks no member any more, so PgBouncer moves to the new process.
RECONNECT: t.Final = Step((f"{PROGRAMS}/hold_clients.py", "--reconnect"), needs="pgbouncer.service")
PGBACKREST: t.Final = "pgbackrest.service"
#: Patroni's own configuration of a member.
PATRONI: t.Final = "/etc/patroni/config.yml"
#: These steps come last, in this order.
LAST: t.Final = (HEALTH, HEALTH_SETTINGS, RECONNECT)


@dataclass(frozen=True)
class Place:
    """Files of the collection: one path, or a pattern for the names in one directory.

    ``steps``: the commands after which the services use a changed file, in their order.
    """

    path: str
    steps: tuple[Step, ...] = ()


def _read_at_start(unit: str, *paths: str) -> tuple[Place, ...]:
    """Files that a service reads when it starts. A bad change may have stopped the service, so it always starts."""
    restart = Step(("systemctl", "--no-block", "restart", unit), enabled=unit)
    return tuple(Place(path, (READ_UNITS, restart) if path.startswith(UNITS) else (restart,)) for path in paths)


def _of_prometheus(package: str, *names: str) -> tuple[Place, ...]:
    own = (f"/etc/default/{package}", f"{UNITS}/{package}.service.d/resilience.conf")
    return _read_at_start(f"{package}.service", *own, *(f"/etc/prometheus/{name}" for name in names))


OF_PGBACKREST: t.Final = (
    *_read_at_start(PGBACKREST, f"{UNITS}/{PGBACKREST}"),
    Place("/etc/tmpfiles.d/resilience-pgbackrest.conf"),
    Place(
        "/etc/pgbackrest.conf",
        (Step(("systemctl", "--no-block", "reload-or-restart", PGBACKREST), enabled=PGBACKREST),),
    ),
)
OF_RECEIVER: t.Final = _read_at_start(
    "resilience-receivewal.service", f"{UNITS}/resilience-receivewal.service", f"{PROGRAMS}/receive_wal.py",
    REPOSITORY, f"{OWN}/replication*.pgpass",
)  # fmt: skip
OF_MONITORING: t.Final = (
    *_of_prometheus("prometheus-node-exporter", "resilience-web.yml"),
    *_of_prometheus("prometheus-postgres-exporter", "resilience-web.yml", "resilience-queries.yml"),
    *_of_prometheus("prometheus-transaction-exporter", "resilience-web.yml", "resilience-transaction.yml"),
    *_of_prometheus("prometheus-blackbox-exporter", "blackbox.yml"),
    *_of_prometheus("prometheus-alertmanager", "resilience-web.yml", "resilience-gossip.yml", "alertmanager.yml"),
    *_of_prometheus(
        "prometheus", "prometheus.yml", "resilience-alerts.yml", "resilience-objectives.yml", "resilience-*.crt",
        "resilience-web-people.yml", "resilience-consoles/dashboard.html",
    ),
    *_read_at_start(
        "resilience-responder.service", f"{UNITS}/resilience-responder.service", f"{PROGRAMS}/responder",
        f"{PROGRAMS}/pages.json", f"{OWN}/responder.json", f"{OWN}/runbooks.json", f"{OWN}/incident_signers",
    ),
)  # fmt: skip


def places(
    member: t.Mapping[str, t.Any] | None,
    *,
    gateway: bool,
    repository: bool = False,
    monitoring: bool = False,
    application: str = "",
    application_files: t.Iterable[str] = (),
) -> tuple[Place, ...]:
    """The files that the roles of a host write.

    :param member: the member's descriptor; None if the host is not a member.
    :param gateway: whether the host is a gateway.
    :param repository: whether the host is a repository host.
    :param monitoring: whether the collection's monitoring runs on the host.
    :param application: the application's unit; empty if the host does not run it.
    :param application_files: the files that the application reads.
    """
    found = [
        Place(f"{UNITS}/resilience-health.service", (READ_UNITS, HEALTH)),
        Place(f"{UNITS}/resilience-health.socket", (READ_UNITS, *HEALTH_SOCKET, HEALTH)),
        Place(f"{OWN}/health.json", (HEALTH_SETTINGS,)),
        Place(f"{PROGRAMS}/health_agent", (HEALTH_SETTINGS,)),
        Place(f"{OWN}/*.json"),
        Place(f"{OWN}/*.pgpass"),
        Place(f"{PROGRAMS}/*"),
    ]
    if member is not None:
        # Patroni also reloads PostgreSQL.
        server = _unit("reload", str(member["unit"]))
        config = member["config_dir"]
        names = ("conf.d/resilience.conf", "conf.d/replication.conf", "pg_hba.conf", "pg_ident.conf")
        found += [Place(f"{config}/{name}", (server,)) for name in names]
        found += [Place(f"{UNITS}/{member['server_unit']}.d/resilience.conf", (READ_UNITS,)), *OF_PGBACKREST]
        if member.get("patroni"):
            found.append(Place(member["patroni"].get("config", PATRONI), (server,)))
            found.append(Place(f"{OWN}/patroni.authorization"))
            found.append(Place(f"{UNITS}/{member['unit']}.d/resilience.conf", (READ_UNITS,)))
    if repository:
        found += [*OF_PGBACKREST, *OF_RECEIVER]
    if monitoring:
        found += OF_MONITORING
    if gateway:
        found += [
            Place(f"{UNITS}/haproxy.service.d/*.conf", (READ_UNITS,)),
            Place(f"{UNITS}/pgbouncer.service.d/*.conf", (READ_UNITS,)),
            Place("/etc/haproxy/haproxy.cfg", (HAPROXY, RECONNECT)),
            Place(f"{PROGRAMS}/keep_sessions.lua", (HAPROXY, RECONNECT)),
            Place("/etc/pgbouncer/userlist.txt", (PGBOUNCER,)),
            Place("/etc/pgbouncer/pgbouncer.ini", (PGBOUNCER,)),
        ]
    if application:
        # A bad change may have stopped the application, so this also starts it. At a boot, it starts after this one.
        restart, reload = (
            Step(("systemctl", "--no-block", verb, application)) for verb in ("restart", "reload-or-restart")
        )
        found += [
            Place(f"{UNITS}/{application}", (READ_UNITS, restart)),
            Place(f"{UNITS}/{application}.d/resilience.conf", (READ_UNITS, restart)),
            Place(f"{OWN}/application.env", (restart,)),
            *(Place(path, (reload,)) for path in (f"{OWN}/flags.json", *application_files)),
        ]
    return tuple(found)


def steps(found: t.Iterable[Place], changed: t.Collection[str]) -> list[Step]:
    """The commands after which the services use the changed files, each of them once. systemd reads its units first."""
    wanted = [step for place in found for step in place.steps if any(_matches(place, path) for path in changed)]
    return in_order(wanted)


def in_order(wanted: t.Iterable[Step]) -> list[Step]:
    def rank(step: Step) -> int:
        return 0 if step == READ_UNITS else 2 + LAST.index(step) if step in LAST else 1

    return sorted(dict.fromkeys(wanted), key=rank)


def _matches(place: Place, path: str) -> bool:
    return fnmatch.fnmatchcase(path, place.path) and path.count("/") == place.path.count("/")

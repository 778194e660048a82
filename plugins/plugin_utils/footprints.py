# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What each role reads on the control node, and what it sets up on a host. Control node only."""

from __future__ import annotations

import hashlib
import json
import typing as t
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path

from ansible.errors import AnsibleError

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.places_rules import (
    OWN,
    PATRONI,
    PROGRAMS,
    UNITS,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.layout_rules import SECRETS, Host, Layout
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inputs import TOP, declared
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.layout import Variables

STATE: t.Final = "/var/lib/fraiseql-resilience"
#: Variables that name a file or a folder of the control node, whose content a role uses.
FILES: t.Final = ("resilience_tls_ca", "resilience_tls_cert", "resilience_tls_key", "monitoring_people_ca")
RUNBOOKS: t.Final = "resilience_runbook_directory"
#: These roles always run: an application's templates may read any variable, and a fence agent may stop working.
ALWAYS: t.Final = ("application", "fast_failover")


def of_host(layout: Layout, name: str, variables: Variables) -> dict[str, dict[str, t.Any]]:
    """For each role of the host, a setup_facts.Footprint."""
    host = layout["hosts"][name]
    common = [_contents([TOP / "roles", TOP / "plugins", TOP / "playbooks", TOP / "docs"]), layout]
    paths, units = _paths(layout, host), _units(layout, host)
    return {
        role: {
            "inputs": "" if role in ALWAYS else _inputs(role, layout, host, variables, common),
            "paths": paths.get(role, []),
            "packages": host["packages"].get(role, []),
            "units": units.get(role, []),
        }
        for role in host["roles"]
    }


def _inputs(role: str, layout: Layout, host: Host, variables: Variables, common: object) -> str:
    """A hash of the collection, the description, and the variables and files that the role reads."""
    try:
        values = {
            f"{name} of {its}": variables.evaluated(its, name)
            for its, name in _read_by(role, layout, host)
            if variables.is_set(its, name)
        }
        named = [variables.evaluated(host["name"], name) for name in (*FILES, RUNBOOKS)]
        files = _contents(Path(path).expanduser() for path in named if path)
    except (AnsibleError, OSError):
        return ""
    return hashlib.sha256(json.dumps([common, values, files], default=str).encode()).hexdigest()


def _read_by(role: str, layout: Layout, host: Host) -> Iterator[tuple[str, str]]:
    """Hosts and variables. The host keeps the hash, so it covers no secret that the host does not get."""
    files = [path for path in (TOP / "roles" / role).glob("*/**/*") if path.suffix in (".yml", ".j2")]
    text = "".join(path.read_text(encoding="utf-8") for path in files)
    shared = {*declared().roles["cluster"], *declared().roles["tls"]}
    for name, option in declared().of_roles.items():
        if name in SECRETS:
            hosts = [host["name"]] if name in host["secrets"] and (name in shared or name in text) else []
        elif _is_secret(option):
            # Members create the roles of the gateways' users.
            hosts = [
                host["name"],
                *(layout["gateways"] if role == "postgresql" and name == "gateway_users" else []),
            ] * (name in text)
        else:
            hosts = list(layout["hosts"]) * (name in shared or name in text)
        yield from ((one, name) for one in hosts)


def _is_secret(option: Mapping[str, t.Any]) -> bool:
    return bool(option.get("no_log")) or any(map(_is_secret, option.get("options", {}).values()))


def _contents(places: Iterable[Path]) -> str:
    """:raises OSError: a place does not exist, or cannot be read."""
    digest = hashlib.sha256()
    for place in places:
        for path in sorted(place.rglob("*.*")) if place.is_dir() else [place]:
            if path.suffix != ".pyc" and not path.is_dir():
                digest.update(path.name.encode() + path.read_bytes())
    return digest.hexdigest()


def _paths(layout: Layout, host: Host) -> dict[str, list[str]]:
    """Patterns of the files and directories that each role sets up."""
    own, server, stanza = host["settings"], host["postgresql"], layout["stanza"]
    tls, config = f"{host['tls']['directory']}/*", server["config"]

    def programs(*names: str) -> list[str]:
        return [f"{PROGRAMS}/{name}*" for name in names]

    switchover = [*programs("armed_state", "gateway_word"), f"{config}/conf.d/replication.conf"]
    # These can override archive_command, which the role pgbackrest tests.
    settings = [f"{config}/*.conf", f"{config}/conf.d/*", f"{server['data']}/postgresql.auto.conf"]
    return {
        "etcd": [tls, "/etc/default/etcd", f"{UNITS}/etcd.service.d/*"],
        "postgresql": [
            tls, *settings, f"{OWN}/member.json", f"{OWN}/adopted.json",
            f"{UNITS}/{server['unit']}.d/*", STATE, *programs("guard_start", "try_postgresql"),
        ],
        "pgbackrest": [
            tls, *settings, "/etc/pgbackrest.conf", "/etc/pgbackrest/*", "/etc/pgbackrest/conf.d/*",
            f"{OWN}/repository.json", f"{OWN}/replication*.pgpass", STATE, "/etc/tmpfiles.d/resilience-pgbackrest.conf",
            f"{UNITS}/pgbackrest.service", f"{UNITS}/resilience-receivewal.service", f"{UNITS}/resilience-expire-*",
            own["pgbackrest_log_path"], own["pgbackrest_spool_path"], own["pgbackrest_repo1_path"],
            f"{own['pgbackrest_repo1_path']}/key-*", f"{STATE}/received-wal", *programs("restore_wal", "receive_wal"),
            *(one["directory"] for one in layout["receivers"]),
        ],
        "replication": [*switchover, f"{OWN}/replication*.pgpass", *programs("blockers", "promote_when", "stop_when")],
        "patroni": [
            *switchover, own["resilience_patroni_config"] or PATRONI, f"{OWN}/patroni.authorization",
            f"{UNITS}/{own['resilience_patroni_unit']}.d/*", f"{UNITS}/{server['unit']}", *programs("switch_when"),
            f"{config}/conf.d/unconfirmed.conf", f"{UNITS}/resilience-keep-rows*", *programs("keep_rows", "pg_rewind"),
            f"{OWN}/replication*.pgpass",
            # Patroni's copy of its configuration in etcd.
            f"{server['data']}/patroni.dynamic.json",
        ],
        "gateway": [
            tls, "/etc/haproxy/haproxy.cfg", "/etc/pgbouncer/*", f"{OWN}/gateway*", f"{UNITS}/haproxy.service.d/*",
            f"{UNITS}/pgbouncer.service.d/*", f"{STATE}-gateway", "/etc/keepalived/keepalived.conf",
            *programs("hold_clients", "keep_sessions", "login_secrets", "timed_line", "try_haproxy", "try_pgbouncer"),
        ],
        "observer": [
            tls, f"{OWN}/observer.json", f"{OWN}/pg_service.conf", f"{OWN}/pgpass", f"{OWN}/probe*.pgpass",
            f"{UNITS}/resilience-probe@.service", f"{STATE}-probe", *programs("api_probe", "probe"),
        ],
        "backup": [
            f"{OWN}/backup.json", f"{OWN}/monitor*.pgpass", f"{UNITS}/resilience-backup*", f"{STATE}/backups/{stanza}",
            f"{own['backup_metrics_directory']}/resilience_backup.prom", *programs("backup"),
        ],
        "health": [f"{OWN}/health.json", f"{UNITS}/resilience-health.*", *programs("health_agent")],
        "verification": [
            f"{OWN}/content.json", f"{OWN}/verification.json", f"{UNITS}/resilience-content.*",
            f"{UNITS}/resilience-verify*", own["verification_directory"], f"{STATE}/verifications",
            f"{STATE}/forecasts", *programs("content", "restore_wal", "verify"),
        ],
        "responder": [
            tls, f"{OWN}/responder.*", f"{OWN}/runbooks.json", f"{OWN}/incident_signers",
            f"{UNITS}/resilience-responder.service", *programs("pages", "responder"),
        ],
        "monitoring": [
            tls, "/etc/prometheus/*", "/etc/prometheus/resilience-consoles/*", "/etc/default/prometheus*",
            f"{UNITS}/prometheus*.service.d/*", f"{UNITS}/prometheus-transaction-*", f"{STATE}/receivers.json",
        ],
    }  # fmt: skip


def _units(layout: Layout, host: Host) -> dict[str, list[str]]:
    """The services that each role keeps running."""
    patroni = host["settings"]["resilience_patroni_unit"]
    receives = any(one["host"] == host["name"] for one in layout["receivers"])
    return {
        "etcd": ["etcd.service"],
        "postgresql": [patroni if layout["engine"] == "patroni" else host["postgresql"]["unit"]],
        "pgbackrest": ["pgbackrest.service"] * bool(layout["repository_host"])
        + ["resilience-receivewal.service"] * receives,
        "patroni": [patroni],
        "gateway": ["haproxy.service", "pgbouncer.service"] + ["keepalived.service"] * bool(layout["virtual_address"]),
        "health": ["resilience-health.socket", "resilience-health.service"],
        "responder": ["resilience-responder.service"],
        "monitoring": [f"{package}.service" for package in host["packages"]["monitoring"]]
        + ["prometheus-transaction-exporter.service"] * ({"members", "observers"} <= {*host["functions"]}),
    }

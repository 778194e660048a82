# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the playbook configure on the lab, and read what the hosts have afterwards."""

from __future__ import annotations

import contextlib
import json
import typing as t
from pathlib import Path

from lab_hosts import Lab, Played

#: Files of a host's configuration. Programs and their hashes belong to the version of the collection, not to it.
#: The playbook site empties setup.record before it changes a host, so that the run after a failure skips no role.
FILES = (
    "find /etc/postgresql /etc/patroni /etc/pgbouncer /etc/haproxy /etc/pgbackrest.conf /etc/fraiseql-resilience"
    " -type f ! -name written.json ! -name setup.record -exec sha256sum {} + 2>/dev/null | sort"
)
#: Patroni's dynamic configuration.
SHARED = "patronictl --config-file /etc/patroni/config.yml show-config"
#: Seconds that a run may take: about half a minute for each host, and more for restarts and a switchover.
RUN_SECONDS = 900
#: This rule rejects the role of :func:`application_login`, but not the probe.
REJECTS_APPLICATION = "hostssl all +till all reject"


def configurations(lab: Lab) -> set[tuple[str, str]]:
    """Each host with the hash of each of its files. A failed comparison then names the files."""
    # Patroni writes postgresql.conf again after each change in etcd. The same settings can have another text.
    files = f"{FILES} | grep -v '/postgresql.conf$'" if lab.engine == "patroni" else FILES
    found = {name: lab.said(name, files) for name in [*lab.members, *lab.group("gateways")]}
    if lab.engine == "patroni":
        found["etcd"] = lab.said(lab.members[0], SHARED)
    return {(name, line) for name, text in found.items() for line in text.splitlines()}


def writes(lab: Lab) -> bool:
    """Whether an application can log in at the gateway and write."""
    answer = lab.client(
        "SELECT pg_logical_emit_message(true, 'test', '')", host=lab.group("gateways")[0], port=6432, dbname="postgres",
        sslmode="require", **lab.login("probe"),
    )  # fmt: skip
    return not answer.error


def configure(lab: Lab, evidence: Path, **variables: t.Any) -> Played:
    return lab.play("configure", evidence, "-e", json.dumps(variables), seconds=RUN_SECONDS, ha_engine=lab.engine)


def outcomes(evidence: Path) -> list[tuple[str, int]]:
    """The verdict and the number of failed transactions of each report, in the order of their start."""
    reports = [json.loads(path.read_text(encoding="utf-8")) for path in sorted(evidence.glob("*/report.json"))]
    return [(one["verdict"], one["transactions"]["failed"]) for one in reports]


@contextlib.contextmanager
def application_login(lab: Lab) -> t.Iterator[dict[str, str]]:
    """Create the role of an application, and yield its value for resilience_client_login."""
    login = {"user": "till", "password": "a password with spaces", "database": "postgres"}
    lab.sql(lab.primary, f"CREATE ROLE till LOGIN PASSWORD '{login['password']}' IN ROLE resilience_clients")
    try:
        yield login
    finally:
        lab.sql(lab.primary, "DROP ROLE till")

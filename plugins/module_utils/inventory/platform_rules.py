# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which systems the roles know, where these keep PostgreSQL, and which packages each role needs. Pure."""

from __future__ import annotations

import typing as t
from collections.abc import Collection, Iterator, Mapping

#: Each has Debian's paths and units, and all packages.
SYSTEMS: t.Final = ("Debian 12", "Debian 13", "Ubuntu 24.04")


class Server(t.TypedDict):
    """One PostgreSQL cluster of a host. Version 0 means that neither the inventory nor the host has named one yet."""

    version: int
    #: Version and name, as in pg_ctlcluster.
    name: str
    config: str
    data: str
    bin: str
    unit: str


def problems(host: str, facts: Mapping[str, t.Any]) -> Iterator[str]:
    """Name a system that the roles do not know.

    :param facts: Ansible's facts of the host. If they name no system, there is nothing to judge.
    """
    if "distribution" not in facts:
        return
    # Debian's point releases, such as 12.4, are the same system. Ubuntu 24.04 and 24.10 are not.
    release = facts.get("distribution_major_version" if facts["distribution"] == "Debian" else "distribution_version")
    if (system := f"{facts['distribution']} {release}") not in SYSTEMS:
        yield f"{host} runs {system}. Possible: {', '.join(SYSTEMS)}"


def server(version: int, name: str, data: str) -> Server:
    return {
        "version": version,
        "name": f"{version}/{name}",
        "config": f"/etc/postgresql/{version}/{name}",
        "data": data,
        "bin": f"/usr/lib/postgresql/{version}/bin",
        "unit": f"postgresql@{version}-{name}.service",
    }


def packages(functions: Collection[str], version: int, stores: Collection[str | None]) -> dict[str, list[str]]:
    """By role, its packages on a host with these functions. Each package of monitoring has a unit of the same name.

    :param stores: the types of the cluster's repositories.
    """
    observer, member, backs_up = (one in functions for one in ("observers", "members", "backups"))
    return {
        "etcd": ["etcd-server", "etcd-client"],
        "postgresql": [f"postgresql-{version}", f"postgresql-client-{version}", "python3-psycopg"],
        # The repository host needs pg_receivewal and pg_waldump. Debian ships pg_waldump with the server.
        "pgbackrest": ["openssl", "pgbackrest", f"postgresql-{version}", "python3", "zstd"]
        + ["ca-certificates"] * any(one in stores for one in ("s3", "azure", "gcs"))
        + ["curl"] * (backs_up and "s3" in stores),
        "patroni": ["patroni", "python3-etcd", "python3-psycopg"],
        "gateway": ["haproxy", "pgbouncer", "python3", "python3-psycopg"],
        "observer": ["postgresql-client", "python3-psycopg"],
        "health": ["python3", "python3-httptools", "python3-prometheus-client", "python3-psycopg", "python3-uvicorn",
                   "python3-uvloop"],
        "fast_failover": ["python3"] + ["openssh-client"] * observer,
        "verification": ["python3"],
        "responder": ["openssh-client", "python3"] + ["postgresql-client", "python3-markdown-it"] * observer,
        "monitoring": ["prometheus-node-exporter"]
        + ["prometheus-postgres-exporter"] * (member or observer)
        + ["prometheus-blackbox-exporter", "prometheus-alertmanager", "prometheus"] * observer,
    }  # fmt: skip

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys of a host: who may read each one, and what its certificate says. Pure. See decision 0054."""

from __future__ import annotations

import hashlib
import re
import typing as t
from collections.abc import Iterator, Sequence

IP_ADDRESS: t.Final = re.compile("[0-9.]+|.*:.*")


class Identity(t.TypedDict):
    directory: str
    #: The Linux group that may read the key.
    group: str
    ca: str
    cert: str
    key: str
    #: The fields below describe a certificate that the role tls issues. pgBackRest knows a client by the common name.
    common_name: str
    #: The same identity of every host has this name, so that one setting can verify them all.
    shared_name: str
    alternative_names: list[str]
    #: Whether the key can log in to a service. Otherwise, it can only serve.
    is_client: bool


def of_host(cluster: str, addresses: Sequence[str], directory: str, group: str) -> Identity:
    """The key of PostgreSQL, and of the services that can read or change its data anyway.

    :param addresses: the host's own address, then others at which it serves.
    """
    shared = f"{hashlib.sha256(cluster.encode()).hexdigest()[:16]}.resilience.internal"
    return Identity(
        directory=directory, group=group, ca=f"{directory}/ca.crt", cert=f"{directory}/host.crt",
        key=f"{directory}/host.key", common_name=addresses[0], shared_name=shared,
        alternative_names=list(_alternative([*addresses, shared])), is_client=True,
    )  # fmt: skip


def of_monitoring(host: Identity, *, observes: bool) -> Identity:
    """The key of the exporters, Prometheus, Alertmanager and the responder. Only on observers do they log in."""
    shared = f"monitoring.{host['shared_name']}"
    return Identity(
        directory=host["directory"], group=f"{host['group']}-monitoring", ca=host["ca"],
        cert=f"{host['directory']}/monitoring.crt", key=f"{host['directory']}/monitoring.key", common_name=shared,
        shared_name=shared, alternative_names=list(_alternative([host["common_name"], shared])), is_client=observes,
    )  # fmt: skip


def _alternative(names: Sequence[str]) -> Iterator[str]:
    """pgBackRest looks for an IP address among the names, PostgreSQL among the addresses."""
    for name in names:
        yield f"DNS:{name}"
        if IP_ADDRESS.fullmatch(name):
            yield f"IP:{name}"

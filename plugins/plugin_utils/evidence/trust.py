# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which keys may sign evidence at this site. Control node only."""

from __future__ import annotations

import os
import typing as t
from collections.abc import Callable, Mapping
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import signature
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import write
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.proof import KEY, LIST, Trusted
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import current


def variable(
    name: str, variables: Mapping[str, t.Any], cluster: str | None, template: Callable[[t.Any], t.Any]
) -> t.Any:
    """A variable of the task's host. If it is not set there, the value of the cluster's hosts."""
    if variables.get(name) is not None:
        return template(variables[name])
    hosts = variables.get("groups", {}).get(cluster, ())
    values = (variables["hostvars"][host].get(name) for host in hosts)
    return next((value for value in values if value is not None), None)


def trusted(variables: Mapping[str, t.Any], cluster: str | None, template: Callable[[t.Any], t.Any]) -> Trusted:
    """The site's list of trusted keys. Without a list, the key that signs the site's own evidence."""
    listed = variable(LIST, variables, cluster, template)
    if listed:
        return by_list(Path(str(listed)))
    key = variable(KEY, variables, cluster, template)
    return _by_key(Path(str(key)).expanduser().absolute()) if key else Trusted(None)


def by_list(path: Path) -> Trusted:
    found = path.expanduser().absolute()
    try:
        found.read_bytes()
    except OSError as error:
        return Trusted(None, f"{LIST}={path} cannot be read: {error.strerror}")
    return Trusted(found)


def _by_key(key: Path) -> Trusted:
    try:
        public = signature.public(key, run)
    except (CommandError, OSError) as error:
        return Trusted(None, f"{KEY}={key} cannot be read: {error}")
    path = current.of_run(f"signers-{os.getpid()}")
    write(path, signature.allowed(public).encode("utf-8"))
    return Trusted(path, temporary=True)

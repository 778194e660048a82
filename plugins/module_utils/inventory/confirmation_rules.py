# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that the user named and confirmed the cluster that an operation will change. Pure."""

from __future__ import annotations

import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError

NO_CLUSTER: t.Final = "check the path after -i, and that the members have the name of their group in resilience_cluster"


def confirm(
    cluster: str | None,
    confirmation: str | None,
    known: t.Sequence[str],
    *,
    destructive: bool = True,
) -> str:
    """Return the cluster's name, if the cluster exists. A destructive operation must be confirmed with the same name.

    :raises InputError: no cluster is named, or the inventory has no such cluster.
    :raises RefusedError: the confirmation is missing or names another cluster.
    """
    possible = ", ".join(known) or "none: no group of the inventory is a cluster"
    if not cluster:
        raise InputError(
            "resilience_cluster is not set: name the one cluster to work on",
            possible=possible,
            next_step="choose one of these names",
            next_variables=_only(known),
        )
    if cluster not in known:
        raise InputError(
            f"there is no cluster named '{cluster}' in this inventory",
            given=f"resilience_cluster={cluster}",
            possible=possible,
            next_step="choose one of these names" if known else NO_CLUSTER,
            next_variables=_only(known),
        )
    if destructive and confirmation != cluster:
        raise RefusedError(
            f"this operation changes the cluster, and"
            f" {f'the confirmation is for {confirmation!r}' if confirmation else 'it was not confirmed'}",
            given=f"resilience_cluster={cluster} resilience_confirm={confirmation or ''}",
            possible=f"resilience_confirm={cluster}",
            next_step=f"read the plan with --check, then confirm it with -e resilience_confirm={cluster}",
            next_variables={"resilience_confirm": cluster},
        )
    return cluster


def _only(known: t.Sequence[str]) -> dict[str, str] | None:
    """The variable that names the cluster, if the inventory has only one."""
    return {"resilience_cluster": known[0]} if len(known) == 1 else None

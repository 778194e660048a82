# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell a lost primary from one that only the observer cannot read. Pure. Members are as cluster_info returns them."""

from __future__ import annotations

import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError

Members = t.Sequence[t.Mapping[str, t.Any]]


def hearing(members: Members) -> list[str]:
    """The standbys that get messages from a primary which the observer cannot read.

    A primary that answers, but cannot commit or shuts down, sends messages, too. They prove nothing.
    """
    if not _unseen(members) or any(one["standing"] in ("primary", "stalled") for one in members):
        return []
    return [one["name"] for one in members if one["hears_primary"]]


def demand_lost(members: Members, named: t.Collection[str] = ()) -> None:
    """Require that no unseen member shows a sign of a running primary.

    :param named: the members that a person has declared lost. Standbys may still stream from them.
    :raises RefusedError: a member refuses the observer's login, or standbys stream from an unseen member.
    """
    if any(one["standing"] == "primary" for one in members):
        return
    if refusing := [one for one in members if one["login_refused"]]:
        names = " and ".join(one["name"] for one in refusing)
        raise RefusedError(
            f"PostgreSQL runs on {names} and may be the primary: it only refuses the observer's login",
            given="; ".join(f"{one['name']}: {one['reason']}" for one in refusing),
            next_step=f"run the playbook detect, and repair the login. To fail over anyway, stop PostgreSQL on {names}"
            " first",
            next_playbook="detect",
        )
    unseen = _unseen(members)
    if (standbys := hearing(members)) and not set(unseen) <= set(named):
        names = " or ".join(unseen)
        raise RefusedError(
            f"the primary is not lost: it still sends to {' and '.join(standbys)},"
            f" but the observer cannot read {names}",
            given="; ".join(f"{one['name']}: {one['reason']}" for one in members if one["name"] in unseen),
            next_step="run the playbook detect. If clients cannot write either, stop PostgreSQL on the primary"
            + (f", or name it with -e resilience_lost_primary={names}" if len(unseen) == 1 else "")
            + ", and run this command again",
            next_playbook="detect",
        )


def _unseen(members: Members) -> list[str]:
    return [one["name"] for one in members if one["standing"] == "unseen"]

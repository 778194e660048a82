# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Releases the leader lock of a primary that is proven to be stopped, for a Patroni that the collection has set up.

Patroni itself would wait, because it cannot know that. It still takes the lock and promotes.
"""

from __future__ import annotations

import contextlib
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.etcd import Etcd
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import controldata_facts

POLL_SECONDS = 0.2
#: Seconds that the candidate's Patroni has for an answer while clients wait.
ANSWER_SECONDS = 1.0

Member = t.Mapping[str, t.Any]


def hand_over(member: Member, candidate: str, etcd: Etcd, run: Runner) -> bool:
    """In a switchover, release the lock of this stopped primary if the candidate has its last checkpoint.

    Patroni does the same, but sleeps for a second first. Returns whether the lock is released.
    """
    with contextlib.suppress(UnknownError):
        control = controldata_facts.read(member, run=run)
        if control is None or control.state != "shut down":
            return False
        address = next(peer["address"] for peer in member["peers"] if peer["name"] == candidate)
        told = patroni.Api({**member, "address": address}).get("patroni", ANSWER_SECONDS)
        if (told.get("xlog", {}).get("received_location") or 0) > lsn_number(control.checkpoint_lsn):
            keys = etcd.read()
            is_asked = keys.leader == member["name"] and keys.json("failover").get("member") == candidate
            return is_asked and etcd.change(keys, {"leader": None})
    return False


def take_over(member: Member, fenced: t.Collection[str], etcd: Etcd, timeout: float) -> int:
    """Let Patroni promote this member, whatever WAL it lacks. Returns its new timeline.

    :param fenced: the members whose lock may be released. The lock of another one must expire.
    :raises RefusedError: Patroni is paused.
    :raises UnknownError: the member is not the primary in time.
    """
    name, api = member["name"], patroni.Api(member)

    def promoted() -> int | None:
        keys = etcd.read()
        if keys.json("config").get("pause"):
            raise RefusedError("Patroni is paused, so it promotes no member", next_playbook="detect")
        # A request without a leader may name a member that is no synchronous standby.
        if keys.leader in fenced or (keys.leader is None and keys.json("failover") != {"member": name}):
            etcd.change(keys, {"leader": None, "failover": {"member": name}})
        own = api.get("patroni") if keys.leader == name else {}
        return own.get("timeline") if own.get("role") in ("primary", "master") else None

    try:
        return poll(promoted, timeout=timeout, interval=POLL_SECONDS, what=f"Patroni has promoted {name}")
    finally:
        # The request has no lease. Patroni would follow it days later.
        with contextlib.suppress(UnknownError):
            if (left := etcd.read()).leader is None and left.json("failover") == {"member": name}:
                etcd.change(left, {"failover": None})

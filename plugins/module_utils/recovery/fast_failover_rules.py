# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a silent primary is fenced, and which member may follow it at once. Pure.

Every doubt is an obstacle. Patroni then fails over when the leader lock expires, as it does without this service.
"""

from __future__ import annotations

import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni_rules import TRIAL, Keys

#: In Patroni's shared configuration. So one change in etcd switches the service off, also on a host that is away.
SWITCH: t.Final = "fraiseql_resilience_fast_failover"
#: This key in etcd names the last fence, until the playbook rejoin removes it. Only one service can create it.
FENCED: t.Final = "resilience-fenced"
AWAITS_REJOIN: t.Final = "the playbook rejoin has not run since"
#: A primary is gone if no host has heard its kernel for this many seconds.
SILENT_SECONDS: t.Final = 2.0

#: By host, the seconds for which each member has not answered that host. None: the member has never answered.
Views = t.Mapping[str, t.Mapping[str, "float | None"]]


def stand_down(keys: Keys) -> str:
    """Why no primary may be fenced now; empty if one may."""
    config, leader, last = keys.json("config"), keys.leader, keys.json(FENCED).get("member")
    reasons = {
        "resilience_fast_failover is off": not config.get(SWITCH),
        f"an observer has acted on {last}, and {AWAITS_REJOIN}": keys.revision(FENCED),
        "Patroni is paused": config.get("pause"),
        "a change of the configuration is on trial": TRIAL in config,
        "a switchover or a failover is requested": keys.json("failover"),
        "no member holds the leader lock": leader is None,
        f"Patroni starts or stops {leader}": keys.json(f"members/{leader}").get("state") != "running",
        "Patroni could promote no standby": not heirs(keys),
    }  # fmt: skip
    return next((reason for reason, applies in reasons.items() if applies), "")


def overtaken(before: Keys, now: Keys) -> str:
    """Why the lock of ``before`` is no longer this service's business; empty if it is."""
    if now.revision("leader") != before.revision("leader"):
        return "the lock has expired meanwhile"
    return "a person has taken over" if now.json("config").get("pause") or now.json("failover") else ""


def heirs(keys: Keys) -> list[str]:
    """The members that Patroni would promote without a person."""
    synchronous = keys.json("config").get("synchronous_mode")
    return [
        name
        for name in (keys.confirmers if synchronous else keys.members)
        if name != keys.leader and is_fit(keys.json(f"members/{name}"), keys)
    ]


def is_fit(member: t.Mapping[str, t.Any], keys: Keys) -> bool:
    """Whether a standby could be promoted, by its key in etcd or by its answer to ``GET /patroni``."""
    runs = member.get("state") == "running" and member.get("role") == "replica"
    if not runs or member.get("tags", {}).get("nofailover") or member.get("xlog", {}).get("paused"):
        return False
    if member.get("timeline") != keys.json(f"members/{keys.leader}").get("timeline"):
        return False
    config, received = (
        keys.json("config"),
        member.get("xlog_location") or member.get("xlog", {}).get("received_location"),
    )
    lag = keys.json("status").get("optime", 0) - (received or 0)
    return bool(config.get("synchronous_mode") or lag <= config.get("maximum_lag_on_failover", 0))


def doubt(primary: str, views: Views, gateways: t.Collection[str], heirs: t.Collection[str]) -> str:
    """Why clients may still reach the primary, or no standby can take over; empty if the primary is gone.

    :param views: only those that are current.
    :param heirs: the standbys that have just said that they are fit.
    """
    others = {host: view.get(primary) for host, view in views.items() if host != primary}
    hearing = sorted(host for host, seconds in others.items() if seconds is None or seconds < SILENT_SECONDS)
    unheard = sorted({*gateways} - {*others, primary})
    reasons = {
        f"{primary} is not silent for {', '.join(hearing)}": hearing,
        f"the gateway {', '.join(unheard)} does not say whether it reaches {primary}": unheard,
        f"only one host misses {primary}": len(others) <= 1,
        "no standby that Patroni could promote answers": others.keys().isdisjoint(heirs),
    }
    return next((reason for reason, applies in reasons.items() if applies), "")


def successor(keys: Keys, heirs: t.Collection[str]) -> str | None:
    """A fit standby that has every acknowledged commit. None: only Patroni's comparison of the WAL can tell."""
    mode = keys.json("config").get("synchronous_mode")
    if not mode or mode == "quorum" or keys.json("sync").get("quorum"):
        return None
    return next((name for name in keys.confirmers if name in heirs), None)

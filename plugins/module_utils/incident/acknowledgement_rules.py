# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the alert that a person acknowledges, and the silence that records it. Pure.

An acknowledgement is a silence for one alert of one cluster. While it lasts, Alertmanager sends no notification about
this alert.
"""

from __future__ import annotations

import typing as t
from dataclasses import dataclass, field, replace

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.silence_rules import Matcher, Silence

#: This alert always fires. Without it, the service outside the site raises an alarm.
WATCHDOG = "Watchdog"
#: The label of the alerts of a communication drill. They are acknowledged only by their name.
DRILL = "communication_drill"
#: The reason in each silence that is an acknowledgement.
COMMENT = "acknowledged"


@dataclass(frozen=True)
class Alert:
    """An alert that fires. ``muted``: another alert inhibits it, so Alertmanager sent no notification about it."""

    name: str
    cluster: str
    muted: bool = False
    labels: t.Mapping[str, str] = field(default_factory=dict, compare=False)

    @classmethod
    def found(cls, told: t.Mapping[str, t.Any]) -> Alert:
        """Parse an alert from Alertmanager's API."""
        labels = told["labels"]
        muted = bool(told["status"]["inhibitedBy"])
        return cls(labels.get("alertname", ""), labels.get("cluster", ""), muted, labels)


def chosen(alerts: t.Iterable[Alert], cluster: str, name: str | None) -> str | None:
    """Return the alert to acknowledge. None: no alert of the cluster fires, or not the named one.

    :param name: the alert that the person names. Without a name, it is the only one that fires and is not muted.
    :raises InputError: several alerts fire, and none is named.
    """
    own = [one for one in alerts if one.cluster == cluster and one.name != WATCHDOG]
    if name:
        return name if name in {one.name for one in own} else None
    calling = sorted({one.name for one in own if not one.muted and DRILL not in one.labels})
    if len(calling) > 1:
        raise InputError(
            f"{len(calling)} alerts of {cluster} fire, but this command acknowledges one alert at a time",
            possible=", ".join(calling),
            next_variables={"resilience_alert": calling[0]},
        )
    return calling[0] if calling else None


def acknowledged(name: str, cluster: str, author: str, now: float, seconds: int) -> Silence:
    """Return the wanted silence.

    :raises InputError: the author is missing.
    """
    if not author.strip():
        raise InputError(
            "an acknowledgement needs the name of the person who handles the alert",
            next_variables={"resilience_requester": "anna"},
        )
    matchers = frozenset({Matcher("alertname", name), Matcher("cluster", cluster)})
    return Silence(matchers, author.strip(), COMMENT, now, now + seconds)


def extended(wanted: Silence, there: t.Iterable[Silence]) -> tuple[Silence | None, Silence]:
    """Return the existing silence, or None, and the new one. A silence that lasts longer keeps its end."""
    same = [one for one in there if one.matchers == wanted.matchers]
    if not same:
        return None, wanted
    kept = max(same, key=lambda one: one.ends)
    return kept, replace(wanted, starts=kept.starts, ends=max(kept.ends, wanted.ends), id=kept.id)

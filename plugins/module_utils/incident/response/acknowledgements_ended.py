# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""End the acknowledgement of an alert that is over, so that people are notified if it fires again.

An acknowledgement is a silence. Alertmanager does not tell receivers that a silenced alert is over, and remembers that
they know about it. So it would not notify them about the next fault until its message is due again.
"""

from __future__ import annotations

import time
import typing as t
from collections.abc import Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.acknowledgement_rules import COMMENT
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.alertmanager import Alertmanager
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.response import Round
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.silence_rules import Matcher

#: An Alertmanager that restarts knows no alerts until Prometheus repeats them, at the latest after a minute.
SURELY_OVER_SECONDS = 90.0


class Seen(t.NamedTuple):
    """When the alerts of an acknowledgement fired last, and their labels."""

    at: float
    labels: list[t.Mapping[str, str]]


class AcknowledgementsEnded(Round):
    """
    :param alertmanagers: the Alertmanagers of all observers. While one of them does not answer, no acknowledgement is
        ended.
    """

    def __init__(self, alertmanagers: Sequence[Alertmanager], now: t.Callable[[], float] = time.time) -> None:
        super().__init__()
        self._alertmanagers, self._now = alertmanagers, now
        self._seen: dict[frozenset[Matcher], Seen] = {}

    def step(self) -> None:
        firing = [alert.labels for one in self._alertmanagers for alert in one.alerts()]
        silences = [(one, silence) for one in self._alertmanagers for silence in one.silences()]
        acknowledged = {silence.matchers for _id, silence in silences if silence.comment == COMMENT}
        self._seen = {matchers: seen for matchers, seen in self._seen.items() if matchers in acknowledged}
        for matchers in acknowledged:
            own = [labels for labels in firing if all(one.takes(labels.get(one.name, "")) for one in matchers)]
            if own or matchers not in self._seen:
                self._seen[matchers] = Seen(self._now(), own)
            elif self._now() - self._seen[matchers].at >= SURELY_OVER_SECONDS:
                for alertmanager, silence in silences:
                    if silence.matchers == matchers:
                        alertmanager.end(silence)
                self._tell(self._seen.pop(matchers))

    def _tell(self, ended: Seen) -> None:
        """Let Alertmanager tell its receivers that these alerts are over."""
        for alertmanager in self._alertmanagers:
            for labels in ended.labels:
                alertmanager.fire(labels, {}, ends=ended.at)

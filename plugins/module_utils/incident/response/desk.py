# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes alerts into the journals of incidents, before Alertmanager gets an answer.

The journals are the only state. After a crash, the next process reads them and continues.
"""

from __future__ import annotations

import functools
import threading
import time
import typing as t
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import (
    copies,
    incident_rules,
    journal_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.incident_rules import Incident
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.journal_rules import Entry
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.alerts_rules import Alert, Sorting


@functools.lru_cache(maxsize=2 * copies.NEWEST)
def told(name: str, journal: str) -> Incident:
    return incident_rules.told(name, journal_rules.read(journal).entries)


class Message:
    """The alerts of one request, which waits until they are on disk."""

    def __init__(self, alerts: Sequence[Alert]) -> None:
        self.alerts = alerts
        self.done = False
        self.error: ResilienceError | None = None


class Desk:
    """The incidents of a cluster in this host's copy.

    :param causes: see :class:`Sorting`.
    :param by: the author of the entries.
    """

    def __init__(
        self,
        directory: Path,
        cluster: str,
        causes: Collection[Collection[str]],
        by: str,
        now: t.Callable[[], float] = time.time,
    ) -> None:
        self.directory, self.cluster, self.by, self.now = directory, cluster, by, now
        self._causes = causes
        self._writing, self._queueing = threading.Lock(), threading.Lock()
        self._waiting: list[Message] = []

    def journals(self) -> dict[str, str]:
        """:raises RefusedError: a journal cannot be read."""
        return copies.read(self.directory, self.cluster)

    def incidents(self) -> list[Incident]:
        """The newest incidents, in the order in which they were opened."""
        return [told(name, journal) for name, journal in sorted(self.journals().items())]

    def opens(self, alerts: Sequence[Alert]) -> bool:
        """Whether one of the alerts would open an incident."""
        sorting = self._sorting(self.incidents())
        return any(sorting.opens(alert) for alert in alerts)

    def take(self, alerts: Sequence[Alert]) -> None:
        """Write the alerts to disk. Requests that arrive meanwhile are written together, which a storm needs.

        :raises ResilienceError: the disk cannot be written. Alertmanager then repeats the message.
        """
        own = Message(alerts)
        with self._queueing:
            self._waiting.append(own)
        with self._writing:
            if not own.done:
                with self._queueing:
                    together, self._waiting = self._waiting, []
                self._write(together)
        if own.error is not None:
            raise own.error

    def add(self, incident: str, entries: Sequence[Entry], files: Mapping[str, Mapping[str, str]]) -> None:
        """Add entries and files to an incident.

        :raises ResilienceError: the disk cannot be written.
        """
        with self._writing:
            self._add(incident, self.journals().get(incident, ""), entries, files)

    def _write(self, together: Sequence[Message]) -> None:
        error = None
        try:
            journals = self.journals()
            sorting = self._sorting([told(name, journal) for name, journal in sorted(journals.items())])
            for message in together:
                for alert in message.alerts:
                    sorting.add(alert)
            for name, entries in sorting.entries().items():
                self._add(name, journals.get(name, ""), entries, {})
        except ResilienceError as problem:
            error = problem
        except Exception as problem:  # noqa: BLE001 - otherwise the other requests would report success
            error = UnknownError(f"the alerts were not written to {self.directory}: {problem!r}")
        for message in together:
            message.done, message.error = True, error

    def _add(self, name: str, journal: str, entries: Sequence[Entry], files: Mapping[str, Mapping[str, str]]) -> None:
        copies.add(self.directory, name, journal_rules.added(journal, entries), files)

    def _sorting(self, found: Sequence[Incident]) -> Sorting:
        return Sorting(self.cluster, found, self._causes, self.by, self.now())

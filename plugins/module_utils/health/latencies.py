# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Record how long answers took, and read the baseline that was made from these records."""

from __future__ import annotations

import json
import os
import typing as t
from collections import Counter
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import records
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import instant
from ansible_collections.fraiseql.resilience.plugins.module_utils.health import baseline_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.journal import Journal

FOLDER = Path("/var/lib/fraiseql-resilience-latencies")
BASELINE = "baseline.json"
#: The longest time that one line covers, in seconds. A baseline leaves out whole lines that overlap an incident.
LONGEST = 600.0
#: Seconds between two writes of the unfinished line.
WRITTEN_EVERY = 30.0


class Latencies:
    """Counts answers by their duration, and writes the counts to the journal in ``folder``."""

    def __init__(self, folder: Path) -> None:
        self._journal = Journal(folder)
        self._began = self._ended = self._written = 0.0
        self._counted: Counter[int] = Counter()

    def add(self, seconds: float, at: float) -> None:
        """
        :param at: when the answer came, in seconds since 1970.
        :raises UnknownError: the journal cannot be written now. A later call tries again.
        """
        if self._counted and not self._goes_on(at):
            self._journal.end(self._record())
            self._counted = Counter()
        if not self._counted:
            self._began, self._written = at, 0.0
        self._counted[baseline_rules.bucket(seconds)] += 1
        self._ended = at
        if at - self._written >= WRITTEN_EVERY:
            self._journal.write(self._record())
            self._written = at

    def _goes_on(self, at: float) -> bool:
        same_hour = baseline_rules.hour_of_week(at) == baseline_rules.hour_of_week(self._began)
        return same_hour and at - self._ended >= 0 and at - self._began <= LONGEST

    def _record(self) -> records.Record:
        return {
            "schema": baseline_rules.SAMPLES,
            "utc": instant(self._began),
            "seconds": round(self._ended - self._began, 3),
            "buckets": {str(number): count for number, count in sorted(self._counted.items())},
        }


class BaselineFile:
    """The baseline in a folder. The file is read again when it was replaced."""

    def __init__(self, folder: Path) -> None:
        self._path = folder / BASELINE
        self._seen: tuple[int, int] | None = None
        self._baseline: records.Record | None = None

    def now(self) -> records.Record | None:
        """The current baseline; ``None`` if the file is missing or cannot be read."""
        try:
            stat = os.stat(self._path)
            if (stat.st_mtime_ns, stat.st_ino) != self._seen:
                self._baseline = read(self._path)
                self._seen = (stat.st_mtime_ns, stat.st_ino)
        except OSError:
            self._baseline = self._seen = None
        return self._baseline


def read(path: Path) -> records.Record | None:
    try:
        found: t.Any = json.loads(owned_files.read_bytes(path))
    except (OSError, ValueError):
        return None
    return found if isinstance(found, dict) and found.get("schema") == baseline_rules.SCHEMA else None

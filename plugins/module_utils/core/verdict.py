# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Verdicts: passed, failed or unknown. A check that was skipped or could not run is unknown, never passed."""

from __future__ import annotations

import enum
import typing as t
from dataclasses import asdict, dataclass


class Verdict(str, enum.Enum):
    """Stable values: reports, dashboards and exit codes depend on them."""

    PASSED = "passed"
    FAILED = "failed"
    UNKNOWN = "unknown"


@dataclass(frozen=True)
class Check:
    """The result of one check, and the reason for its verdict.

    People read ``name`` and ``reason``. Programs read ``code``, the stable word for the fault that the check looks for,
    and ``repo`` and ``backup``, the repository's number and the backup's label.
    """

    name: str
    verdict: Verdict
    reason: str
    code: str | None = None
    repo: int | None = None
    backup: str | None = None

    @classmethod
    def of(cls, given: t.Mapping[str, t.Any]) -> Check:
        """The reverse of :meth:`as_dict`."""
        fields = (given.get(name) for name in ("code", "repo", "backup"))
        return cls(str(given["name"]), Verdict(given["verdict"]), str(given["reason"]), *fields)

    def as_dict(self) -> dict[str, t.Any]:
        given = {name: value for name, value in asdict(self).items() if value is not None}
        return {**given, "verdict": self.verdict.value}


def worst(checks: t.Iterable[Check]) -> Verdict:
    """The verdict of all checks: failed if one failed, else unknown if one is unknown or there are no checks."""
    verdicts = {check.verdict for check in checks}
    if Verdict.FAILED in verdicts:
        return Verdict.FAILED
    if Verdict.UNKNOWN in verdicts or not verdicts:
        return Verdict.UNKNOWN
    return Verdict.PASSED

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The levels of severity, for Alertmanager, runbooks, approvals and docs/how-to/alerting.md. Control node only."""

from __future__ import annotations

import typing as t
from collections.abc import Iterator, Mapping
from dataclasses import asdict, dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import duration

#: The variable of the site, which changes single values.
VARIABLE = "resilience_severities"


@dataclass(frozen=True)
class Level:
    """What a severity means for the people who handle it."""

    meaning: str
    response_seconds: int
    escalation: tuple[str, ...]
    update_seconds: int
    approvers: tuple[str, ...]
    informed: tuple[str, ...]

    @property
    def path(self) -> str:
        """Who is notified, and after how long without an acknowledgement."""
        notified = [
            f"{name} after {duration(self.response_seconds * place)}" if place else name
            for place, name in enumerate(self.escalation)
        ]
        return ", ".join(notified)

    def __str__(self) -> str:
        return (
            f"notified: {self.path}; update every {duration(self.update_seconds)} for {', '.join(self.informed)};"
            f" approval by {' or '.join(self.approvers)}"
        )


LEVELS: t.Final = {
    "sev1": Level(
        meaning="the service is down, or data are at risk",
        response_seconds=300,
        escalation=("on-call engineer", "second on-call engineer", "head of operations"),
        update_seconds=1800,
        approvers=("head of operations", "a second database engineer"),
        informed=("support", "owners of the application", "management"),
    ),
    "sev2": Level(
        meaning="the service works in part, or without redundancy",
        response_seconds=1800,
        escalation=("on-call engineer", "second on-call engineer"),
        update_seconds=14400,
        approvers=("a second database engineer",),
        informed=("owners of the application",),
    ),
    "sev3": Level(
        meaning="the problem can wait until the next working day",
        response_seconds=86400,
        escalation=("database team",),
        update_seconds=86400,
        approvers=("a second database engineer",),
        informed=("database team",),
    ),
}


def levels(changes: Mapping[str, Mapping[str, t.Any]] | None = None) -> dict[str, Level]:
    """Return the levels by their name, with the site's changes."""
    return {name: _level({**asdict(level), **((changes or {}).get(name) or {})}) for name, level in LEVELS.items()}


def mistakes(changes: Mapping[str, t.Any]) -> Iterator[str]:
    """What is wrong in the site's changes."""
    fields = asdict(LEVELS["sev1"])
    wrong = [level for level, values in changes.items() if level not in LEVELS or not isinstance(values, Mapping)]
    wrong += [
        f"{level}.{name}={value}"
        for level in changes.keys() - wrong
        for name, value in changes[level].items()
        if name not in fields or not _fits(value, fields[name])
    ]
    if wrong:
        yield (
            f"{VARIABLE} has invalid values: {', '.join(sorted(wrong))}. Possible: {', '.join(LEVELS)},"
            f" each with {', '.join(fields)}; seconds are whole numbers above 0"
        )


def _fits(value: t.Any, usual: object) -> bool:
    if isinstance(usual, int):
        return str(value).isdecimal() and int(value) > 0
    return isinstance(value, list) or not isinstance(usual, tuple)


def _level(values: Mapping[str, t.Any]) -> Level:
    return Level(
        str(values["meaning"]),
        int(values["response_seconds"]),
        tuple(values["escalation"]),
        int(values["update_seconds"]),
        tuple(values["approvers"]),
        tuple(values["informed"]),
    )

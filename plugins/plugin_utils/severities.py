# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The levels of severity, as roles/cluster/vars/main.yml defines them for Alertmanager, too. Control node only."""

from __future__ import annotations

import typing as t
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

import yaml

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence.html import duration

SOURCE = Path(__file__).resolve().parents[2] / "roles" / "cluster" / "vars" / "main.yml"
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


def levels(changes: Mapping[str, Mapping[str, t.Any]] | None = None) -> dict[str, Level]:
    """Return the levels by their name, with the site's changes."""
    known = yaml.safe_load(SOURCE.read_text(encoding="utf-8"))["__resilience_severity_levels"]
    return {name: _level({**values, **((changes or {}).get(name) or {})}) for name, values in known.items()}


def _level(values: Mapping[str, t.Any]) -> Level:
    return Level(
        str(values["meaning"]),
        int(values["response_seconds"]),
        tuple(values["escalation"]),
        int(values["update_seconds"]),
        tuple(values["approvers"]),
        tuple(values["informed"]),
    )

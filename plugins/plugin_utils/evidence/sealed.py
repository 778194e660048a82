# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the reports in a folder of evidence, and check whether each one is proven. Control node only."""

from __future__ import annotations

import json
import typing as t
from dataclasses import dataclass, field
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import bundle, proof
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import current

#: Number of reports to read, the newest first. Each one is verified.
NEWEST = 100
#: Fields that count in a report without a trusted signature. They only say that something was tried.
TRIED: t.Final = ("operation", "scenario", "cluster", "ended_utc")

Report = dict[str, t.Any]


@dataclass(frozen=True)
class Found:
    """Reports about one cluster by their folder, the newest first.

    ``proven``: reports with a trusted signature. ``unknown``: reports without one. Their verdict is ``unknown``, and
    they have no measurements. ``problems``: what is wrong with the unknown ones, and with folders that were changed or
    cannot be read.
    """

    proven: dict[Path, Report] = field(default_factory=dict)
    unknown: dict[Path, Report] = field(default_factory=dict)
    problems: list[str] = field(default_factory=list)

    @property
    def every(self) -> dict[Path, Report]:
        return {**self.proven, **self.unknown}


def folders(directory: Path, pattern: str, having: str = bundle.TIMELINE) -> list[Path]:
    """The folders in ``directory`` and those that this run has read from hosts, the oldest first."""
    places = (current.copies(), directory)
    found = {path.parent.name: path.parent for place in places for path in place.glob(f"{pattern}/{having}")}
    return [found[name] for name in sorted(found)]


def reports(directory: Path, cluster: str, trusted: proof.Trusted, operation: str = "*") -> Found:
    found = Found()
    doubted: dict[str, list[str]] = {}
    for folder in reversed(folders(directory, f"*-{operation}-{cluster}", bundle.REPORT)[-NEWEST:]):
        path = folder / bundle.REPORT
        try:
            doubt = proof.doubt(folder, trusted, run)
            report = json.loads(path.read_text(encoding="utf-8"))
        except (OSError, ValueError) as error:
            found.problems.append(f"{path} cannot be read: {error}")
            continue
        if doubt is not None and doubt.changed:
            found.problems.append(f"{folder} was changed after its run had ended: {doubt}")
        elif not isinstance(report, dict) or report.get("cluster") != cluster:
            continue
        elif doubt is not None:
            found.unknown[folder] = {**{name: report.get(name) for name in TRIED}, "verdict": Verdict.UNKNOWN.value}
            doubted.setdefault(str(doubt), []).append(folder.name)
        else:
            found.proven[folder] = report
    found.problems.extend(f"{_counted(names)} in {directory}: {doubt}" for doubt, names in doubted.items())
    return found


def _counted(names: list[str]) -> str:
    """The name of the newest folder, and the number of the others."""
    return f"{names[0]}{f' and {len(names) - 1} others' if len(names) > 1 else ''}"

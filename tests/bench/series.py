# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a series of drills in a lab of its own, as `make drill` does."""

from __future__ import annotations

import contextlib
import json
import subprocess
import sys
import typing as t
from dataclasses import dataclass
from pathlib import Path

from rounds import TOP, RoundFailed


@dataclass(frozen=True)
class Series:
    """``folder`` gets the lab and the evidence. ``lab``: the variables of the role lab."""

    folder: Path
    lab: t.Mapping[str, t.Any]

    @contextlib.contextmanager
    def on_new_lab(self) -> t.Iterator[None]:
        """Remove the lab before and afterwards. The drills create it."""
        self.folder.mkdir(parents=True, exist_ok=True)
        down = [*self._play(), "-i", "localhost,", "fraiseql.resilience.lab_down"]
        subprocess.run(down, cwd=TOP, check=True)
        try:
            yield
        finally:
            subprocess.run(down, cwd=TOP, check=True)

    def run(self, *scenarios: str, within: t.Sequence[str] = ()) -> dict[str, str]:
        """Return the verdict of each drill, by its scenario.

        :param within: a command that starts the series.
        :raises RoundFailed: the series ended without a summary.
        """
        places = ["--lab", str(self.folder / "lab"), "--evidence", str(self.folder / "evidence")]
        places += ["--engine", self.lab.get("resilience_ha_engine", "manual")]
        series = [sys.executable, str(TOP / "scripts/drill_series.py"), *places, *scenarios, "--", *self._play()]
        before = self._summaries()
        subprocess.run([*within, *series], cwd=TOP, check=False)
        if not (new := self._summaries() - before):
            raise RoundFailed("the drills ended without a summary; the reason is above")
        return by_scenario(json.loads(new.pop().read_text(encoding="utf-8"))["drills"])

    def play(self, playbook: str, *options: str) -> bool:
        """Run a playbook on the lab's cluster. Returns whether it succeeded."""
        inventory = ["-i", str(self.folder / "lab/inventory.yml")]
        command = [*self._play(), *inventory, f"fraiseql.resilience.{playbook}", *options]
        return subprocess.run(command, cwd=TOP, check=False).returncode == 0

    def _summaries(self) -> set[Path]:
        return set((self.folder / "evidence").glob("*-drills-lab*/summary.json"))

    def _play(self) -> list[str]:
        variables = {
            **self.lab, "lab_directory": str(self.folder / "lab"), "resilience_cluster": "lab",
            "resilience_confirm": "lab", "resilience_evidence_directory": str(self.folder / "evidence"),
        }  # fmt: skip
        return [str(Path(sys.executable).parent / "ansible-playbook"), "-e", json.dumps(variables)]


def by_scenario(rows: t.Sequence[t.Mapping[str, str]]) -> dict[str, str]:
    """Return the verdict of each drill. A failback has a row of its own, but belongs to the drill before it."""
    verdicts: dict[str, str] = {}
    drill = ""
    for row in rows:
        if row["scenario"] != "failback":
            drill = row["scenario"]
        if verdicts.get(drill, "passed") == "passed":
            verdicts[drill] = row["verdict"]
    return verdicts

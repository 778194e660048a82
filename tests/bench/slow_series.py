# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the drills of all disasters in a separate lab on a slow machine (tests/load/slow_machine.py)."""

from __future__ import annotations

import json
import subprocess
import sys
import typing as t
from pathlib import Path

from rounds import TOP, Bench, RoundFailed, Samples

#: Name and addresses differ from those of every other lab.
NAME, SUBNET = "slow", "198.19.208.0/20"


def passed(bench: Bench) -> Samples:
    """Return how many of the drills passed. On a busy machine, the other work gets half of the cores for itself."""
    verdicts = drilled(bench.folder / "slow", "disasters", whole_cores=bench.busy)
    return {"drill_series_slow": float(sum(verdict == "passed" for verdict in verdicts.values()))}


def drilled(folder: Path, *scenarios: str, whole_cores: bool = False) -> dict[str, str]:
    """Return the verdict of each drill, by its scenario.

    :raises RoundFailed: the machine was not slow enough, or the series ended without a summary.
    """
    folder.mkdir(parents=True, exist_ok=True)
    variables = {
        "lab_name": NAME, "lab_subnet": SUBNET, "lab_directory": str(folder / "lab"),
        "resilience_cluster": "lab", "resilience_confirm": "lab",
        "resilience_evidence_directory": str(folder / "evidence"),
    }  # fmt: skip
    play = [str(Path(sys.executable).parent / "ansible-playbook"), "-e", json.dumps(variables)]
    down = [*play, "-i", "localhost,", "fraiseql.resilience.lab_down"]
    series = [
        sys.executable, str(TOP / "scripts/drill_series.py"), "--lab", str(folder / "lab"),
        "--evidence", str(folder / "evidence"), *scenarios, "--", *play,
    ]  # fmt: skip
    load = [
        sys.executable,
        str(TOP / "tests/load/slow_machine.py"),
        "--lab",
        NAME,
        "--report",
        str(folder / "load.json"),
        *(["--whole-cores"] if whole_cores else []),
    ]
    subprocess.run(down, cwd=TOP, check=True)
    (folder / "load.json").unlink(missing_ok=True)
    try:
        subprocess.run([*load, "--", *series], cwd=TOP, check=False)
    finally:
        subprocess.run(down, cwd=TOP, check=True)
    summaries = sorted((folder / "evidence").glob("*-drills-lab*/summary.json"), key=lambda path: path.stat().st_mtime)
    if not (folder / "load.json").exists() or not summaries:
        raise RoundFailed("the drills did not run on a slow machine; the reason stands above")
    found: dict[str, t.Any] = json.loads(summaries[-1].read_text(encoding="utf-8"))
    return by_scenario(found["drills"])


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

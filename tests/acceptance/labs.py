# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of the tests' lab, and how its playbooks run."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import typing as t
from pathlib import Path

TOP = Path(__file__).parents[2]
PLAYBOOK = Path(sys.executable).parent / "ansible-playbook"
FOLDER = TOP / "build" / "acceptance"
#: Name and addresses differ from those of every other lab.
LAB = {
    "lab_name": "acceptance", "lab_subnet": "198.19.192.0/20", "lab_directory": str(FOLDER / "lab"),
    "lab_monitoring": True, "lab_compile_once": True, "resilience_cluster": "lab", "resilience_confirm": "lab",
    "resilience_evidence_directory": str(FOLDER / "evidence"),
}  # fmt: skip
#: Two cores carry two labs, so pytest may run with two workers. Each has its own name and addresses.
_NAME, _SUBNET = {"gw0": ("fresh", "198.19.112.0/20"), "gw1": ("second", "198.19.96.0/20")}[
    os.environ.get("PYTEST_XDIST_WORKER", "gw0")
]
#: The lab without monitoring that each test with the fixture ``fresh_lab`` gets anew.
FRESH = {
    **LAB, "lab_name": _NAME, "lab_subnet": _SUBNET, "lab_directory": str(FOLDER / _NAME), "lab_monitoring": False,
    "resilience_evidence_directory": str(FOLDER / f"evidence-{_NAME}"),
}  # fmt: skip
FRESH_PATRONI = {
    **FRESH, "lab_name": "fresh-patroni", "lab_subnet": "198.19.32.0/20",
    "lab_directory": str(FOLDER / "fresh-patroni"), "resilience_ha_engine": "patroni",
}  # fmt: skip


def play(playbook: str | Path, inventory: str, lab: dict[str, t.Any], *options: str) -> None:
    """:param playbook: a name in the collection, or a file."""
    path = playbook if isinstance(playbook, Path) else f"fraiseql.resilience.{playbook}"
    variables = ["-e", json.dumps(lab), "-e", f"@{TOP}/extensions/molecule/vars/timers.yml"]
    command = [PLAYBOOK, "-i", inventory, *variables, path, *options]
    subprocess.run(command, cwd=TOP, stdin=subprocess.DEVNULL, check=True)

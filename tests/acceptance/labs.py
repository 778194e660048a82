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
#: Two cores carry two labs, so pytest may run with two workers. Each has its own folder, labs and addresses.
_SUFFIX, _OFFSET = {"gw0": ("", 0), "gw1": ("-2", 4)}[os.environ.get("PYTEST_XDIST_WORKER", "gw0")]
FOLDER = TOP / "build" / f"acceptance{_SUFFIX}"


def own_lab(name: str, block: int, **more: t.Any) -> dict[str, t.Any]:
    """The variables of this worker's lab, within 198.19.``block``.0/21. No other lab may have this name or block.

    systemd confines its services, as it does on real hosts.
    """
    return {
        "lab_name": f"{name}{_SUFFIX}", "lab_subnet": f"198.19.{block + _OFFSET}.0/22",
        "lab_directory": str(FOLDER / name), "lab_compile_once": True, "lab_sandbox": True, "resilience_cluster": "lab",
        "resilience_confirm": "lab", "resilience_evidence_directory": str(FOLDER / "evidence"), **more,
    }  # fmt: skip


LAB = own_lab("acceptance", 192, lab_monitoring=True)
FRESH = own_lab("fresh", 112, lab_monitoring=False)
FRESH_PATRONI = own_lab("fresh-patroni", 32, lab_monitoring=False, resilience_ha_engine="patroni")


def play(playbook: str | Path, inventory: str, lab: dict[str, t.Any], *options: str) -> None:
    """:param playbook: a name in the collection, or a file."""
    path = playbook if isinstance(playbook, Path) else f"fraiseql.resilience.{playbook}"
    variables = ["-e", json.dumps(lab), "-e", f"@{TOP}/extensions/molecule/vars/timers.yml"]
    command = [PLAYBOOK, "-i", inventory, *variables, path, *options]
    # An ssh that a test has just ended may leave the shared stderr non-blocking, and Ansible refuses to start with it.
    subprocess.run(command, cwd=TOP, stdin=subprocess.DEVNULL, stderr=subprocess.STDOUT, check=True)

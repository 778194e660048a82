# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The times of ``site`` and of a new standby, beside those of the last commit without the description of the cluster.

Each round builds a new lab from its own copy of the collection, so both sides begin with empty hosts.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from rounds import CONFIRMED, TOP, Bench, RoundFailed, Samples

BEFORE = "ec2a50a509029f8e4c6b5f28e2350dec6112939d"
LAB = ("-e", "lab_name=site-speed", "-e", "lab_subnet=198.19.144.0/20", "-e", "@extensions/molecule/vars/timers.yml")
PLAY_SECONDS = 3600


def now(bench: Bench) -> Samples:
    return of_commit(bench, "HEAD")


def before(bench: Bench) -> Samples:
    return of_commit(bench, BEFORE)


def of_commit(bench: Bench, commit: str) -> Samples:
    with tempfile.TemporaryDirectory(prefix="speed-") as folder:
        copy = Path(folder, "ansible_collections", "fraiseql", "resilience")
        subprocess.run(["git", "clone", "--quiet", "--no-checkout", TOP, copy], check=True)
        subprocess.run(["git", "-C", copy, "checkout", "--quiet", commit], check=True)
        try:
            play(bench, copy, "lab_up")
            return measured(bench, copy)
        finally:
            play(bench, copy, "lab_down")


def measured(bench: Bench, copy: Path) -> Samples:
    first, _said = play(bench, copy, "site", *CONFIRMED)
    unchanged, said = play(bench, copy, "site", *CONFIRMED)
    if re.search(r"changed=[1-9]", said[said.rindex("PLAY RECAP") :]):
        raise RoundFailed(f"the second site changed a host; see {bench.folder}")
    play(bench, copy, "drill", *CONFIRMED, "-e", "resilience_scenario=primary_host_lost")
    [report] = copy.glob("evidence/*-drill-*/report.json")
    return {
        "site_first_seconds": first,
        "site_unchanged_seconds": unchanged,
        "redundancy_back_seconds": json.loads(report.read_text(encoding="utf-8"))["chain"]["t9"],
    }


def play(bench: Bench, copy: Path, name: str, *options: str) -> tuple[float, str]:
    """Run a playbook of the copy. Returns its seconds and its output."""
    bench.runs += 1
    log = bench.folder / f"{bench.runs:03}-{name}.log"
    inventory = "localhost," if name.startswith("lab_") else ".lab/inventory.yml"
    argv = [Path(sys.executable).parent / "ansible-playbook", "-i", inventory, f"fraiseql.resilience.{name}"]
    environment = {**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_COLLECTIONS_PATH": str(copy.parents[2])}
    begin = time.monotonic()
    with log.open("w", encoding="utf-8") as stream:
        ended = subprocess.run(
            [*argv, *LAB, *options], cwd=copy, env=environment, stdout=stream, stderr=subprocess.STDOUT,
            timeout=PLAY_SECONDS, check=False,
        )  # fmt: skip
    if ended.returncode:
        raise RoundFailed(f"{name} ended with exit code {ended.returncode}; see {log}")
    return time.monotonic() - begin, log.read_text(encoding="utf-8")

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time the playbook fleet_status on 100 real clusters. It must name ten faults, and pass the other 90 clusters."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import time
from collections.abc import Sequence

from rounds import TOP, Bench, Samples

sys.path.insert(0, str(TOP / "tests" / "unit"))

from real_fleet import FAULTS, Fault, real_fleet, write_inventory


def seconds(bench: Bench, size: int = 100, faults: Sequence[Fault] = FAULTS) -> Samples:
    inventory = bench.folder / "fleet.yml"
    command = [str(TOP / ".venv/bin/ansible-playbook"), "-i", str(inventory), "fraiseql.resilience.fleet_status"]
    command += ["-e", f"resilience_evidence_directory={bench.folder}"]
    with real_fleet(size) as clusters, (bench.folder / "fleet.log").open("w") as log:
        assert len({one.sql("b", "SELECT system_identifier FROM pg_control_system()") for one in clusters}) == size
        faulty = dict(zip(clusters[:: -size // len(faults)], faults, strict=True))
        for one, fault in faulty.items():
            fault.plant(one)
        write_inventory(inventory, clusters)
        begin, before = time.monotonic(), cpu_of_children()
        subprocess.run(command, cwd=TOP, stdin=subprocess.DEVNULL, stdout=log, stderr=log, check=False)
        took, cpu = time.monotonic() - begin, cpu_of_children() - before
        times = re.findall(r"(\d+)m([\d.]+)s", (clusters[0].folder.parent / "times").read_text())
    hosts = sum(60 * int(minutes) + float(rest) for minutes, rest in times)
    summary = json.loads((bench.folder / "fleet-status.json").read_text())
    assert summary["counts"]["passed"] == size - len(faults), f"after {took:.0f} s: {summary['needs_attention']}"
    first = {one["cluster"]: one for one in summary["clusters"][: len(faults)]}
    for one, fault in faulty.items():
        assert first[one.name]["attention"] == fault.attention, first[one.name]
        assert fault.check in [finding["name"] for finding in first[one.name]["findings"]], first[one.name]
    return {
        "fleet_status_100_seconds": took,
        "fleet_status_100_control_cpu_seconds": cpu - hosts,
        "fleet_status_100_hosts_cpu_seconds": hosts,
    }


def cpu_of_children() -> float:
    times = os.times()
    return times.children_user + times.children_system

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time the playbook fleet_status on real clusters. It must name each fault, and pass the other clusters."""

from __future__ import annotations

import contextlib
import json
import subprocess
import sys
import time

from labs import PLAYBOOK
from rounds import TOP, Bench, Samples

sys.path.insert(0, str(TOP / "tests" / "unit"))

from real_fleet import FAULTS, Cluster, Fault, real_fleet, write_inventory


class Fleet:
    """This many clusters. Each tenth has a fault."""

    def __init__(self, size: int) -> None:
        self._size, self._stack = size, contextlib.ExitStack()
        self._faulty: dict[Cluster, Fault] = {}

    def make(self, bench: Bench) -> None:
        clusters = self._stack.enter_context(real_fleet(self._size))
        identifiers = {one.sql("b", "SELECT system_identifier FROM pg_control_system()") for one in clusters}
        assert len(identifiers) == self._size
        self._faulty = dict(zip(clusters[::-10], FAULTS, strict=False))
        for one, fault in self._faulty.items():
            fault.plant(one)
        write_inventory(bench.folder / "fleet.yml", clusters)

    def remove(self, _bench: Bench) -> None:
        self._stack.close()

    def round(self, bench: Bench) -> Samples:
        command = [PLAYBOOK, "-i", bench.folder / "fleet.yml", "fraiseql.resilience.fleet_status"]
        command += ["-e", f"resilience_evidence_directory={bench.folder}"]
        written = bench.folder / "fleet-status.json"
        written.unlink(missing_ok=True)
        with (bench.folder / "fleet.log").open("w") as log:
            begin = time.monotonic()
            subprocess.run(command, cwd=TOP, stdin=subprocess.DEVNULL, stdout=log, stderr=log, check=False)
            took = time.monotonic() - begin
        summary = json.loads(written.read_text())
        assert summary["counts"]["passed"] == self._size - len(self._faulty), summary["needs_attention"]
        first = {one["cluster"]: one for one in summary["clusters"][: len(self._faulty)]}
        for one, fault in self._faulty.items():
            assert first[one.name]["attention"] == fault.attention, first[one.name]
            assert fault.check in [finding["name"] for finding in first[one.name]["findings"]], first[one.name]
        return {f"fleet_status_{self._size}_seconds": took}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""If the machine is not slow enough, the command does not start."""

from __future__ import annotations

import os
import subprocess
import sys
import typing as t
from pathlib import Path

import psutil
import pytest
import series
import slow_machine
from lab_hosts import eventually


@pytest.mark.parametrize(("share", "times", "missing"), [(0.2, 4.0, "CPU time"), (0.5, 1.1, "fsync")])
def test_the_command_does_not_start_on_a_fast_machine(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, share: float, times: float, missing: str
) -> None:
    class Idle:
        def __init__(self, _share: float) -> None:
            pass

        def __enter__(self) -> t.Self:
            return self

        def __exit__(self, *_error: object) -> None:
            pass

        def share(self) -> float:
            return share

    monkeypatch.setattr(slow_machine, "Hogs", Idle)
    monkeypatch.setattr(slow_machine, "MEASURED_SECONDS", 0)
    monkeypatch.setattr(slow_machine, "compiled", lambda folder: folder / "library")
    monkeypatch.setattr(slow_machine, "fsync_ratio", lambda _folder, _library: times)
    with pytest.raises(slow_machine.LoadError, match=missing):
        slow_machine.under_load("lab", slow_machine.SHARE, ["touch", str(tmp_path / "ran")])
    assert not (tmp_path / "ran").exists()


def test_the_load_ends_when_its_program_is_killed() -> None:
    code = (
        "import slow_machine, sys\n"
        "with slow_machine.Hogs(0.01) as hogs:\n"
        "    print(*[process.pid for process in hogs._processes], flush=True)\n"
        "    sys.stdin.read()\n"
    )
    environment = {**os.environ, "PYTHONPATH": str(Path(slow_machine.__file__).parent)}
    program = subprocess.Popen(
        [sys.executable, "-c", code], env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    )
    assert program.stdout
    pids = program.stdout.readline().split()
    program.kill()
    program.wait()
    assert pids
    assert eventually(lambda: not any(map(runs, pids)), seconds=60)


def test_a_failback_counts_as_a_part_of_its_drill() -> None:
    rows = [("region_lost", "passed"), ("failback", "failed"), ("ransomware", "failed"), ("failback", "passed")]
    found = series.by_scenario([{"scenario": scenario, "verdict": verdict} for scenario, verdict in rows])
    assert found == {"region_lost": "failed", "ransomware": "failed"}


def runs(pid: str) -> bool:
    """A process that ended without being reaped does not run."""
    try:
        return psutil.Process(int(pid)).status() != psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return False

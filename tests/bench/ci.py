# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The duration of CI on a clean clone, and the speed of the machine."""

from __future__ import annotations

import contextlib
import os
import statistics
import subprocess
import sys
import tempfile
import time
import typing as t
from pathlib import Path

from rounds import TOP, Bench, RoundFailed, Samples

LOOP = """
import time
begin = time.perf_counter()
total = 0
for number in range(10_000_000):
    total += number
print(time.perf_counter() - begin)
"""
#: CI stops a run that takes longer.
LIMIT_MINUTES = 90


def minutes(bench: Bench) -> Samples:
    """Run CI's own command, without a terminal."""
    log = bench.folder / "ci.log"
    with clean_clone() as clone, log.open("w", encoding="utf-8") as stream:
        begin = time.monotonic()
        ended = subprocess.run(
            [clone / ".ci" / "run"], cwd=clone, env={**plain_environment(), "CI": "true"}, stdin=subprocess.DEVNULL,
            stdout=stream, stderr=subprocess.STDOUT, start_new_session=True, timeout=LIMIT_MINUTES * 60, check=False,
        ).returncode  # fmt: skip
        taken = (time.monotonic() - begin) / 60
    if ended:
        raise RoundFailed(f"make test ended with exit code {ended} after {taken:.1f} minutes; see {log}")
    return {"ci_minutes": taken}


@contextlib.contextmanager
def clean_clone() -> t.Iterator[Path]:
    # The path inside this checkout would be too long for SSH's sockets. The user postgres must read the clone.
    with tempfile.TemporaryDirectory(prefix="clone-") as folder:
        Path(folder).chmod(0o755)
        subprocess.run(["git", "clone", "--quiet", TOP, folder], check=True)
        yield Path(folder)


def plain_environment() -> dict[str, str]:
    """The environment without the settings of `make bench`, and without the programs of this checkout."""
    ours = ("MAKE", "MFLAGS", "PYTHONPATH", "RESILIENCE_", "ENGINE", "LAB", "ONLY")
    path = os.pathsep.join(one for one in os.get_exec_path() if not Path(one).is_relative_to(TOP))
    return {name: value for name, value in os.environ.items() if not name.startswith(ours)} | {"PATH": path}


def loop(_bench: Bench) -> Samples:
    """The seconds of LOOP, as the median of three runs."""
    said = [subprocess.run([sys.executable, "-c", LOOP], capture_output=True, check=True).stdout for _run in range(3)]
    return {"ci_minutes": statistics.median(map(float, said))}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The duration of CI on a clean clone, and the speed of the machine."""

from __future__ import annotations

import os
import statistics
import subprocess
import sys
import tempfile
import time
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
    log = bench.folder / "ci.log"
    # The path inside this checkout would be too long for SSH's sockets. The user postgres must read the clone.
    with tempfile.TemporaryDirectory(prefix="ci-") as folder:
        Path(folder).chmod(0o755)
        subprocess.run(["git", "clone", "--quiet", TOP, folder], check=True)
        begin = time.monotonic()
        ended = run(Path(folder), log)
        taken = (time.monotonic() - begin) / 60
    if ended:
        raise RoundFailed(f"make test ended with exit code {ended} after {taken:.1f} minutes; see {log}")
    return {"ci_minutes": taken}


def run(clone: Path, log: Path) -> int:
    """Run CI's own command without a terminal and without the settings of `make bench`. Returns its exit code."""
    clean = {name: value for name, value in os.environ.items() if not name.startswith(("MAKE", "MFLAGS", "PYTHONPATH"))}
    with log.open("w", encoding="utf-8") as stream:
        ended = subprocess.run(
            [clone / ".ci" / "run"], cwd=clone, env={**clean, "CI": "true"}, stdin=subprocess.DEVNULL, stdout=stream,
            stderr=subprocess.STDOUT, start_new_session=True, timeout=LIMIT_MINUTES * 60, check=False,
        )  # fmt: skip
    return ended.returncode


def loop(_bench: Bench) -> Samples:
    """The seconds of LOOP, as the median of three runs."""
    said = [subprocess.run([sys.executable, "-c", LOOP], capture_output=True, check=True).stdout for _run in range(3)]
    return {"ci_minutes": statistics.median(map(float, said))}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""README.md's `make drill` on a clean clone: the time until its first verdict, and README.md's picture of a report.

The time is a figure only on a machine without Podman and its images. There, run this before anything else:

    make -o .venv/.packages bench ONLY=first_drill
"""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import time
from pathlib import Path

import ci
from browser import Browser
from rounds import TOP, Bench, RoundFailed, Samples

PICTURE, PICTURED, PIXELS = TOP / "docs" / "pictures" / "report.png", "primary_host_lost", (1100, 1000)
LAB = "LAB=-e lab_name=first-drill -e lab_subnet=198.19.28.0/22"
#: scripts/drill_series.py prints this after the first drill.
FIRST_VERDICT = re.compile(r"1 of \d+: \w+ passed")


def drilled(bench: Bench) -> Samples:
    is_new_machine = not shutil.which("podman") and not Path("/var/lib/containers/storage").exists()
    with ci.clean_clone() as clone:
        try:
            minutes = first_verdict(clone, bench.folder / "first_drill.log")
        finally:
            subprocess.run(["make", "lab-down", LAB], cwd=clone, env=ci.plain_environment(), check=False)
        reports = {path: json.loads(path.read_text(encoding="utf-8")) for path in clone.glob("evidence/*/report.json")}
        [path] = [path for path, report in reports.items() if report["scenario"] == PICTURED]
        photograph(path.with_suffix(".html"))
    outage = {"first_drill_outage_seconds": reports[path]["rto_seconds"]}
    return outage | ({"first_verdict_minutes": minutes} if is_new_machine else {})


def first_verdict(clone: Path, log: Path) -> float:
    """Run all drills, without cached Python packages. Returns the minutes until the first of them has passed."""
    environment = {**ci.plain_environment(), "UV_NO_CACHE": "1", "PIP_NO_CACHE_DIR": "1"}
    begin, minutes = time.monotonic(), []
    with log.open("w", encoding="utf-8") as stream, subprocess.Popen(
        ["make", "drill", LAB], cwd=clone, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT, text=True,
    ) as process:  # fmt: skip
        for line in process.stdout or ():
            stream.write(line)
            if FIRST_VERDICT.match(line):
                minutes.append((time.monotonic() - begin) / 60)
    if process.returncode or not minutes:
        raise RoundFailed(f"make drill did not pass; see {log}")
    return minutes[0]


def photograph(report: Path) -> None:
    subprocess.run([TOP / "scripts" / "debian_packages.sh", "chromium"], check=True)
    with Browser() as browser:
        browser.sized(*PIXELS)
        if errors := browser.open(report.as_uri()).errors:
            raise RoundFailed(f"Chromium cannot show {report}: {errors}")
        browser.picture(PICTURE)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the tests, the soak and the benchmarks that have no result for the product's present files.

Each result is recorded when it exists, so a later run continues where this one was stopped.
"""

from __future__ import annotations

import argparse
import contextlib
import os
import shlex
import subprocess
import sys
import time
import typing as t
from datetime import UTC, datetime
from pathlib import PurePath

import record
import results
import saved_lab
import standing
import verdicts
from benchmarks_page import ALONE
from labs import TOP
from standing import Standing

RUNS, PAGE = TOP / "records" / "runs.json", TOP / "docs" / "proof.md"
SOAK_HOURS = 0.25
LAB = ("RESILIENCE_LAB=build/proof", "LAB=-e lab_name=proof -e lab_subnet=198.19.24.0/22")
WITH_PATRONI = ("fast_failover", "patroni_switchover")
#: Their peer replaces the lab's cluster, so the measurement ``patroni`` comes last.
BEFORE_PEER = ("switchover", "host_lost")
#: These only count what the tests and the soak have recorded.
COUNTS = "advice bad_changes adoption small_sites own_hosts kills soak"
#: Their clients must get each answer within seconds. A second lab on two cores takes too much of the time.
#: On a machine with more or faster cores, ``make proof JOBS=2`` runs them in pairs too.
ONE_AT_A_TIME = (
    "test_chaos.py", "test_drills.py", "test_newer_versions.py",
    "test_own_hosts.py", "test_scenarios.py", "test_small_layouts.py",
)  # fmt: skip

Command = t.Sequence[str]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("parts", nargs="*", choices=["tests", "soak", "figures", []])
    parser.add_argument("--only", default="", help="an expression for pytest -k")
    parser.add_argument("--jobs", type=int, default=1, help="labs at a time for the drills")
    parser.add_argument("--again", action="store_true", help="first forget all results of this product")
    parser.add_argument("--check", action="store_true", help="only require a complete proof, and its page")
    given = parser.parse_args()
    tests = collected()
    if given.check:
        if (now := read(tests)).is_complete and PAGE.read_text(encoding="utf-8") == standing.page(now):
            return 0
        sys.exit(f"The product {now.product} has no complete proof. Nothing was changed. Next: make proof")
    if given.again:
        forget(read(tests))
    try:
        if "tests" in given.parts:
            selected = set(collected(given.only)) & set(read(tests).unproven)
            for command in acceptance(selected, given.only, given.jobs):
                make("tests", command)
        if "soak" in given.parts:
            soak(tests)
        if "figures" in given.parts:
            measure(read(tests).untimed)
    finally:
        now = published(tests)
    print(f"{len(now.unproven)} tests have no pass, and the soak has {now.soak_steps} steps in a row.")
    print(f"Not measured: {', '.join(now.unmeasured) or 'nothing'}. See {PAGE.relative_to(TOP)}")
    print("The proof is complete. Next: make release" if now.is_complete else "Not complete. Next: make proof")
    return 0 if now.is_complete else 1


def collected(only: str = "") -> list[str]:
    """The names of the acceptance tests that ``only`` selects, as ``pytest -k`` does."""
    selection = ["-m", "acceptance", "-k", only, "tests/acceptance", "tests/unit"]
    command = [sys.executable, "-m", "pytest", "--collect-only", "-q", *selection]
    found = subprocess.run(command, cwd=TOP, check=False, stdout=subprocess.PIPE, text=True)
    if found.returncode:
        sys.exit(f"{found.stdout}pytest has selected no tests. Next: check ONLY, and the output above")
    return [line for line in found.stdout.splitlines() if line.startswith("tests/") and "::" in line]


def acceptance(tests: t.Iterable[str], only: str, jobs: int = 1) -> t.Iterator[Command]:
    """The commands that run these tests, which ``only`` selects: first ``ONE_AT_A_TIME``, in ``jobs`` labs."""
    files = {PurePath(test.partition("::")[0]).name for test in tests}
    wanted, heavy = f"({only}) and " if only else "", " or ".join(ONE_AT_A_TIME)
    if files.intersection(ONE_AT_A_TIME):
        yield ["acceptance", "UNPROVEN=1", f"JOBS={jobs}", f"ONLY={wanted}({heavy})"]
    if files.difference(ONE_AT_A_TIME):
        yield ["acceptance", "UNPROVEN=1", f"ONLY={wanted}not ({heavy})"]


def read(tests: t.Sequence[str]) -> Standing:
    soaked = record.product()
    rounds = [row for row in record.rows() if row["product"] == soaked]
    return Standing(
        product=saved_lab.product(),
        tests=tests,
        verdicts=verdicts.history(TOP / verdicts.PLACE),
        soak=rounds,
        soak_steps=record.of_product(rounds, soaked)["steps"],
        figures=results.read(results.FILE)["results"],
        runs=results.read(RUNS).get("runs", []),
    )


def forget(now: Standing) -> None:
    """For a repetition on another machine. The figures stay on their page until they are measured again."""
    verdicts.write(TOP / verdicts.PLACE, [row for row in now.verdicts if row.get("product") != now.product])
    results.write(RUNS, {"runs": [run for run in now.runs if run["product"] != now.product]})
    record.remove(record.product())
    figures = [row | {"product": None} if row.get("product") == now.product else row for row in now.figures]
    results.write(results.FILE, results.read(results.FILE) | {"results": figures})


def soak(tests: t.Sequence[str]) -> None:
    """Soak both engines side by side, until they have enough steps or a finding."""
    while (now := read(tests)).soak_steps < standing.SOAK_STEPS:
        if any(one["kind"] != record.BROKEN_LAB for row in now.soak for one in row["findings"]):
            return
        if not make("soak", *(["soak", f"ENGINE={engine}", f"HOURS={SOAK_HOURS}"] for engine in record.ENGINES)):
            return


def measure(names: t.Sequence[str]) -> None:
    """Each engine gets a new lab, and so does the measurement after a failed one. The others bring their own hosts."""
    for name in (name for name in names if name in ALONE):
        make("figures", ["bench", f"ONLY={name}"])
    names = [name for name in names if name not in ALONE]
    peer = ["patroni"] if set(names) & set(BEFORE_PEER) else []
    manual = [name for name in names if name not in WITH_PATRONI] + peer
    for engine, own in (("patroni", [name for name in names if name in WITH_PATRONI]), ("manual", manual)):
        is_healthy = False
        for name in own:
            if not is_healthy:
                make("figures", ["lab-down", *LAB])
            is_healthy = make("figures", ["bench", f"ENGINE={engine}", f"ONLY={name}", *LAB])
    if names:
        make("figures", ["lab-down", *LAB])


def make(part: str, *commands: Command) -> bool:
    """Run these commands of make side by side, and record their time. Returns whether all have succeeded.

    The exit code on record stays None if the run is stopped.
    """
    earlier, begin = results.read(RUNS).get("runs", []), time.monotonic()
    run = {
        "product": saved_lab.product(), "part": part, "began": f"{datetime.now(UTC):%Y-%m-%dT%H:%M:%SZ}",
        "command": " & ".join(shlex.join(["make", *command]) for command in commands),
    }  # fmt: skip
    print(run["command"], flush=True)
    # Variables of `make proof` would reach each of these commands. Its PYTHONPATH would hide Debian's package patroni.
    clean = {name: value for name, value in os.environ.items() if not name.startswith(("MAKE", "ONLY", "PYTHONPATH"))}
    started = [subprocess.Popen(["make", *one], cwd=TOP, env=clean, stdin=subprocess.DEVNULL) for one in commands]
    code = None
    while code is None:
        with contextlib.suppress(subprocess.TimeoutExpired):
            code = max(abs(process.wait(standing.NOTE_SECONDS)) for process in started)
        results.write(RUNS, {"runs": [*earlier, {**run, "seconds": round(time.monotonic() - begin), "exit": code}]})
    return code == 0


def published(tests: t.Sequence[str]) -> Standing:
    """Write the page. Only a complete proof has a duration, if `make proof` has run all of it."""
    now = read(tests)
    ours: results.Series = {"proof_tests_passed": [len(tests) - len(now.unproven)]}
    if now.is_complete:
        ours |= {} if now.hours is None else {"proof_hours": [round(now.hours, 2)]}
        make("figures", ["bench", "BUSY=1", f"ONLY={COUNTS}"])
    results.keep(ours, {"proof_tests_passed": [len(tests)]}, "make proof", now.product)
    now = read(tests)
    PAGE.write_text(standing.page(now), encoding="utf-8")
    return now


if __name__ == "__main__":
    sys.exit(main())

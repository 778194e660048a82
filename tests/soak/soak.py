# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random faults and operations on a cluster in use, judged from outside. See README.md.

Each round adds a line to the record. A later run with the same seed and engine continues with the next round.
"""

from __future__ import annotations

import argparse
import contextlib
import fcntl
import math
import sys
import time
import traceback
import typing as t
from datetime import UTC, datetime
from pathlib import Path

import histories
import record
from clients import Tellers
from histories import Step
from in_use import LabInUse, UnrepairedLab
from judge import Finding
from lab_hosts import TOP, Lab, eventually
from layouts import LAYOUTS
from machines import Machines
from saved_lab import HEALTHY_SECONDS, SavedLab, serves
from soaking import Round, Soak


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--engine", choices=record.ENGINES, default="manual")
    parser.add_argument("--layout", choices=LAYOUTS, default="six", help="a small layout has its own engine")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--hours", type=float, default=1.0, help="no round begins after this time of rounds")
    parser.add_argument("--steps", default="", help="play these steps once, and record only a finding")
    parser.add_argument("--shorten", action="store_true", help="find the fewest of these steps with the same finding")
    parser.add_argument("--without-repair", action="store_true", help="use a third lab, and end at the first finding")
    given = parser.parse_args()
    try:
        steps = histories.parsed(given.steps)
    except ValueError as error:
        parser.error(str(error))
    layout = LAYOUTS[given.layout]
    if layout.possible(steps) != steps:
        parser.error(f"the layout {given.layout} has none of: {', '.join(sorted(layout.lacks))}")
    site = {"engine": layout.engine or given.engine, "layout": given.layout}
    if not layout.has_fast_failover(site["engine"]) and any(one.verb in histories.OF_FAST_FAILOVER for one in steps):
        parser.error("these steps need the fast failover: the engine patroni, and the layout six")
    own = "unrepaired" if given.without_repair else given.layout if layout.engine else given.engine
    saved = (UnrepairedLab if given.without_repair else LabInUse).named(own, **site)
    with only_soak_of(own):
        if steps:
            return int(bool(repeated(saved, site, steps, shorten=given.shorten)))
        most = 1 if given.without_repair else math.inf
        return int(soak_for(given.hours, saved, site, given.seed, most_findings=most) > 0)


@contextlib.contextmanager
def only_soak_of(own: str) -> t.Iterator[None]:
    """The lab has the same name in each checkout, and a soak begins by removing it."""
    path = Path(f"/run/lock/fraiseql-resilience-soak-{own}")
    # The file may belong to another user.
    with path.open("r" if path.exists() else "a", encoding="utf-8") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise SystemExit(f"Another soak uses the lab soak-{own}. Next: wait for its end.") from None
        yield


def repeated(saved: SavedLab, site: record.Row, steps: list[Step], *, shorten: bool) -> list[Finding]:
    product, found = record.product(), alone(saved, steps)
    if any(one.kind != record.BROKEN_LAB for one in found) and record.product() == product:
        record.add({
            **site, "seed": None, "product": product, "steps": histories.written(steps), "counted": 0,
            "findings": [one._asdict() for one in found],
        })  # fmt: skip
    if found and shorten:
        steps = histories.shortest(steps, lambda fewer: found[0].kind in {one.kind for one in alone(saved, fewer)})
        print(f"The shortest steps: {histories.written(steps)}")
    return found


def soak_for(hours: float, saved: SavedLab, site: record.Row, seed: int, *, most_findings: float) -> int:
    """Returns the number of rounds with a finding. After each of them, the soak goes on with a new lab.

    :param site: ``engine`` and ``layout``.
    """
    product, layout = record.product(), LAYOUTS[site["layout"]]
    minutes, failed = 0.0, 0
    number = sum((site | {"seed": seed}).items() <= row.items() for row in record.rows() if "old_fault" not in row)
    while minutes < hours * 60 and failed < most_findings:
        with started(saved) as soak:
            found: list[Finding] = []
            while not found and minutes < hours * 60:
                number += 1
                drawn = histories.drawn(seed, number, fast_failover=layout.has_fast_failover(site["engine"]))
                steps, begin = layout.possible(drawn), time.monotonic()
                found, done = played(soak, steps, f"{site['layout']}-{site['engine']}-{seed}-{number}")
                minutes += (time.monotonic() - begin) / 60
                if record.product() != product:
                    raise SystemExit("The collection or the soak was edited during this round. Next: soak a clone.")
                record.add({
                    **site, "seed": seed, "round": number, "product": product,
                    "steps": histories.written(steps), "minutes": round(minutes, 1),
                    "counted": done.counted, "passed": done.passed, "findings": [one._asdict() for one in found],
                })  # fmt: skip
            failed += bool(found)
    print(f"{failed} rounds had a finding. Seed {seed} continues with round {number + 1}.")
    print(f"This product so far: {record.of_product(record.rows(), product)}")
    print(f"Old faults that were found: {record.old_faults_found(record.rows())}")
    return failed


def alone(saved: SavedLab, steps: list[Step]) -> list[Finding]:
    with started(saved) as soak:
        return played(soak, steps, "steps")[0]


@contextlib.contextmanager
def started(saved: SavedLab) -> t.Iterator[Soak]:
    try:
        saved.ensure()
        with with_tellers(saved.restore()) as soak:
            yield soak
    finally:
        saved.remove_lab()


@contextlib.contextmanager
def with_tellers(lab: Lab) -> t.Iterator[Soak]:
    machines = Machines(lab)
    machines.own_disks()
    assert eventually(lambda: serves(lab), seconds=HEALTHY_SECONDS), "the lab does not serve on its disks"
    with Tellers(machines) as tellers:
        yield Soak(machines, tellers)


def played(soak: Soak, steps: list[Step], name: str) -> tuple[list[Finding], Round]:
    folder = Path("build", "soak", f"{datetime.now(UTC):%Y%m%dT%H%M%SZ}-{name}")
    print(f"{name}: {histories.written(steps)}", flush=True)
    one_round = Round(soak, TOP / folder)
    try:
        found = one_round.play(steps)
    except Exception as error:  # noqa: BLE001 - otherwise, the record would go on as if this round had never begun
        traceback.print_exc()
        found = [Finding(record.BROKEN_LAB, repr(error))]
    print(f"{name}: {'; '.join(one.kind for one in found) or 'no finding'}: {folder}/timeline.md", flush=True)
    return found, one_round


if __name__ == "__main__":
    sys.exit(main())

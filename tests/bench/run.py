#!/usr/bin/env python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure recovery on the lab and the references, and write docs/benchmarks.json.

    make bench                       everything, five or ten rounds each (hours; nothing else may run on the machine)
    make bench ONLY="switchover"     one measurement; the other rows of the file stay as they are
    make bench ROUNDS=10
    make bench BUSY=1                beside other work; the recorded command says so

The file is written after each measurement, so an interrupted run keeps its results.
"""

from __future__ import annotations

import argparse
import contextlib
import os
import sys
import time
import typing as t
from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path

import adoptions
import answering
import awx_objects
import backup_tps
import bad_changes
import ci
import continuity_plans
import execution_environment
import exposure
import fast_failover
import fired
import first_drill
import first_response
import fleet_status
import forecast_error
import green_faults
import growth
import kills
import linter
import marked
import member_cpu
import misspelt
import newcomer
import on_lab
import one_table
import own_hosts
import pages
import paging
import patroni
import recorded
import reported
import results
import rounds
import runbooks
import saved_lab
import site_drift
import site_speed
import slow_series
import small_sites
import soaked
import verify_standard
import window
from lab_hosts import Lab
from rounds import TOP, Bench, Samples

#: Other work on the machine would change the figures. So a measurement starts only below this load average of one
#: minute.
QUIET_LOAD = 1.0
QUIET_SECONDS = 300
#: How often to repeat a round whose verdict is unknown.
UNDECIDED_ROUNDS = 2

Round = t.Callable[[Bench], Samples]


@dataclass(frozen=True)
class Measurement:
    """Rounds of this collection and of the reference, with preparation and clean-up."""

    ours: Round | None = None
    reference: Round | None = None
    before: t.Callable[[Bench], None] | None = None
    after: t.Callable[[Bench], None] | None = None
    rounds: int = 5
    #: Runs on this machine, without a lab. ``after`` also runs after an error. A failed lab is kept for analysis.
    here: bool = False


def on_own_site(site: fleet_status.Fleet | growth.Site) -> Measurement:
    return Measurement(ours=site.round, before=site.make, after=site.remove, here=True)


TPS = backup_tps.Site()

#: In this order, each measurement leaves a healthy lab for the next one. At the end, Patroni's cluster replaces ours.
MEASUREMENTS = {
    "second_site": Measurement(ours=rounds.second_site),
    "site_drift": Measurement(ours=site_drift.repaired, reference=site_drift.made, rounds=1),
    "site_speed": Measurement(ours=site_speed.now, reference=site_speed.before, rounds=3, here=True),
    "switchover": Measurement(ours=rounds.switchover),
    "host_lost": Measurement(ours=rounds.host_lost),
    "partition": Measurement(ours=rounds.partition, rounds=10),
    "partition_async": Measurement(
        ours=rounds.partition_async, before=rounds.unprotect, after=rounds.protect, rounds=10
    ),
    "region_lost": Measurement(ours=rounds.region_lost, rounds=10),
    "region_diverged": Measurement(ours=rounds.region_diverged, rounds=3),
    "bad_changes": Measurement(ours=bad_changes.survived, reference=bad_changes.total, rounds=1, here=True),
    "adoption": Measurement(ours=adoptions.recorded, reference=adoptions.total, rounds=1, here=True),
    "small_sites": Measurement(ours=small_sites.recorded, reference=small_sites.total, rounds=1, here=True),
    "own_hosts": Measurement(ours=own_hosts.recorded, reference=own_hosts.total, rounds=1, here=True),
    "lab_from_copy": Measurement(ours=reported.lab_from_copy, before=reported.save_lab, here=True),
    "reported": Measurement(ours=reported.cases_handled, reference=reported.cases, rounds=1, here=True),
    "missing_parts": Measurement(ours=reported.cells_right, reference=reported.cells, rounds=1, here=True),
    "switchover_obstacles": Measurement(ours=reported.longest_outage, rounds=1, here=True),
    "kills": Measurement(ours=kills.survived, reference=kills.total, rounds=1, here=True),
    "soak": Measurement(ours=soaked.steps, rounds=1, here=True),
    "old_faults": Measurement(ours=soaked.old_faults_found, reference=soaked.old_faults_tried, rounds=1, here=True),
    "configure": Measurement(ours=bad_changes.without_a_change, rounds=3),
    "passwords": Measurement(ours=rounds.passwords, rounds=3),
    "controls": Measurement(ours=rounds.controls, rounds=10),
    "status": Measurement(ours=rounds.status, rounds=10),
    "continuity": Measurement(ours=continuity_plans.seconds),
    "window": Measurement(ours=window.large_repository, rounds=10, here=True),
    "verify_standard_1gb": Measurement(
        ours=verify_standard.ours(1),
        reference=verify_standard.by_hand(1),
        before=verify_standard.sized(1),
        after=verify_standard.remove,
        here=True,
    ),
    "sabotage": Measurement(ours=marked.SABOTAGES.passed, reference=marked.SABOTAGES.total, rounds=1, here=True),
    "attacks": Measurement(ours=marked.ATTACKS.passed, reference=marked.ATTACKS.total, rounds=1, here=True),
    "backup_tps": Measurement(ours=TPS.overhead, reference=TPS.noise, before=TPS.make, after=TPS.remove, here=True),
    "forecast": Measurement(
        ours=forecast_error.unseen, before=forecast_error.make, after=forecast_error.remove, rounds=3
    ),
    "paging": Measurement(ours=paging.paged, rounds=3, here=True),
    "planted_secrets": Measurement(
        ours=recorded.SECRETS.ours, reference=recorded.SECRETS.reference, rounds=1, here=True
    ),
    "alerts_lost": Measurement(ours=recorded.ALERTS.ours, reference=recorded.ALERTS.reference, rounds=1, here=True),
    "green_faults": Measurement(ours=green_faults.seen, reference=green_faults.total, rounds=3, here=True),
    "health": Measurement(ours=answering.agent, reference=answering.patroni, here=True),
    "member_cpu": Measurement(ours=member_cpu.highest, rounds=3),
    "misspelt": Measurement(ours=misspelt.refused, reference=misspelt.total, rounds=1, here=True),
    **{f"fleet_status_{size}": on_own_site(fleet_status.Fleet(size)) for size in (10, 100)},
    **{f"growth_{size}gb": on_own_site(growth.Site(size)) for size in (1, 3, 10)},
    "first_drill": Measurement(ours=first_drill.drilled, rounds=1, here=True),
    "newcomer": Measurement(ours=newcomer.seconds, rounds=3, here=True),
    "ci": Measurement(ours=ci.minutes, reference=ci.loop, rounds=1, here=True),
    "contradictions": Measurement(ours=continuity_plans.found, reference=continuity_plans.total, rounds=1, here=True),
    "linter": Measurement(ours=linter.found, reference=linter.total, rounds=1, here=True),
    "awx_objects": Measurement(ours=awx_objects.changed, rounds=1, here=True),
    "ee_size": Measurement(ours=execution_environment.size, rounds=1),
    "exposure": Measurement(ours=exposure.most, rounds=1, here=True),
    "drill_series_slow": Measurement(ours=slow_series.passed, rounds=3, here=True),
    "advice": Measurement(ours=on_lab.advice_followed, reference=on_lab.all_advised, rounds=1, here=True),
    "printed_commands": Measurement(ours=on_lab.commands_worked, reference=on_lab.all_commands, rounds=1),
    "runbooks": Measurement(ours=runbooks.drilled, rounds=1),
    "runbooks_by_hand": Measurement(ours=runbooks.by_hand, reference=runbooks.by_hand_possible, rounds=1),
    "fired": Measurement(ours=fired.fired, before=fired.set_up, after=rounds.remove, rounds=1),
    "first_response": Measurement(ours=first_response.noticed, before=fired.set_up, rounds=3),
    "runbook_links": Measurement(ours=pages.runbooks, reference=pages.runbooks_total, before=fired.set_up, rounds=1),
    "site_pages": Measurement(ours=pages.site, reference=pages.site_total, rounds=1, here=True),
    "members_lost": Measurement(ours=rounds.members_lost),
    "restore": Measurement(ours=rounds.restore, reference=rounds.raw_restore, before=rounds.sized(1)),
    "restore_table": Measurement(
        ours=one_table.by_playbook, reference=one_table.by_hand, before=one_table.make, after=one_table.remove
    ),
    "table_kinds": Measurement(ours=marked.TABLES.passed, reference=marked.TABLES.total, rounds=1, here=True),
    "restore_5gb_from_store": Measurement(
        ours=rounds.restore_5gb_from_store,
        reference=rounds.raw_restore_5gb_from_store,
        before=rounds.sized(5),
        rounds=10,
    ),
    "restore_5gb_in_place": Measurement(
        ours=rounds.restore_5gb_in_place, reference=rounds.raw_restore_5gb_in_place, before=rounds.sized(5)
    ),
    "fast_failover": Measurement(
        ours=fast_failover.host_lost, reference=fast_failover.host_lost_alone, before=fast_failover.set_up, rounds=50
    ),
    "needless_fences": Measurement(ours=fast_failover.disturbed, before=fast_failover.set_up, rounds=50),
    "patroni_switchover": Measurement(
        ours=fast_failover.switchover, reference=fast_failover.switchover_alone, before=fast_failover.set_up, rounds=10
    ),
    "patroni_disasters": Measurement(ours=fast_failover.disasters, before=fast_failover.set_up, rounds=1),
    "region_lost_sync": Measurement(ours=fast_failover.region_lost, before=fast_failover.span_regions, rounds=10),
    "patroni": Measurement(reference=patroni.switchover_and_host_lost, before=patroni.set_up, after=patroni.remove),
}


def main() -> int:
    parser = argparse.ArgumentParser(description="Measure recovery on the lab and write docs/benchmarks.json.")
    parser.add_argument("only", nargs="*", choices=[*MEASUREMENTS, []], help="which measurements; all by default")
    parser.add_argument("--rounds", type=int, default=0, help="of each; by default five, or as many as it says itself")
    parser.add_argument("--busy", action="store_true", help="do not wait for an idle machine; times become longer")
    lab = Path(os.environ.get("RESILIENCE_LAB", TOP / ".lab"))
    parser.add_argument("--lab", type=Path, default=lab, help="the lab's directory")
    given = parser.parse_args()
    folder = TOP / "build" / "bench" / datetime.now(timezone.utc).strftime("%Y%m%dT%H%M%SZ")
    (folder / "evidence").mkdir(parents=True)
    bench = Bench(Lab(given.lab), folder, busy=given.busy)
    for name in given.only or MEASUREMENTS:
        if not given.busy:
            await_quiet()
        count = given.rounds or MEASUREMENTS[name].rounds
        say(f"{name}: {count} rounds, logs in {folder.relative_to(TOP)}")
        product = saved_lab.product()
        ours, reference = measured(MEASUREMENTS[name], bench, count)
        if product != saved_lab.product():
            sys.exit(f"The product was edited during {name}, so its figures are not recorded. Next: measure a clone.")
        asked = f"make bench ONLY={name}" + (f" ROUNDS={given.rounds}" if given.rounds else "")
        # The old faults were tried on earlier versions.
        results.keep(ours, reference, asked + " BUSY=1" * given.busy, None if name == "old_faults" else product)
    return 0


def measured(measurement: Measurement, bench: Bench, count: int) -> tuple[results.Series, results.Series]:
    with contextlib.ExitStack() as left:
        if measurement.here and measurement.after:
            left.callback(measurement.after, bench)
        if measurement.before:
            measurement.before(bench)
        series = taken(measurement, bench, count)
        if measurement.after and not measurement.here:
            measurement.after(bench)
    return series


def taken(measurement: Measurement, bench: Bench, count: int) -> tuple[results.Series, results.Series]:
    """Run all rounds, alternating between the collection and the reference."""
    ours: results.Series = defaultdict(list)
    reference: results.Series = defaultdict(list)
    for number in range(1, count + 1):
        for whose, take, series in (("ours", measurement.ours, ours), ("reference", measurement.reference, reference)):
            if take is None:
                continue
            for figure, value in decided(take, bench).items():
                series[figure].append(round(value, 3))
                say(f"  {number}/{count} {whose}: {figure} {value:.3f}")
    return ours, reference


def decided(take: Round, bench: Bench) -> Samples:
    """Run a round, and return its samples. If the verdict is unknown, repeat it. If it failed, stop the benchmark."""
    for _repetition in range(UNDECIDED_ROUNDS):
        try:
            return take(bench)
        except rounds.RoundUndecided as error:
            say(f"  undecided, so repeated: {error}")
    return take(bench)


def await_quiet() -> None:
    """Wait until the machine is idle, because other work would change the figures."""
    end = time.monotonic() + QUIET_SECONDS
    while os.getloadavg()[0] > QUIET_LOAD:
        if time.monotonic() > end:
            sys.exit(
                f"the load is {os.getloadavg()[0]:.1f}: something else runs on this machine. Nothing was measured."
            )
        time.sleep(5)


def say(line: str) -> None:
    print(line, flush=True)


if __name__ == "__main__":
    sys.exit(main())

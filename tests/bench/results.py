# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn samples into rows of docs/benchmarks.json. Pure, except for reading and writing this file.

A row: ``id, what, unit, n, median, p95, max, samples, reach, reached, reference {name, median, n, samples} or null,
least, measured_at, command, product``. ``product`` is the hash of the product's files, if the run has recorded it.
``reach`` is the limit for the median: a number, or a formula of the reference's median.
If ``least`` is true, it is the minimum for each sample.
"""

from __future__ import annotations

import json
import os
import platform
import statistics
import typing as t
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path

FILE = Path(__file__).resolve().parents[2] / "docs" / "benchmarks.json"

#: By figure's id: its samples, in the order of the rounds.
Series = dict[str, list[float]]

SCHEMA = "fraiseql.resilience/benchmarks/1"


@dataclass(frozen=True)
class Figure:
    """A figure. ``reach`` turns the reference's median into the limit: a maximum, or a minimum if ``least`` is true."""

    id: str
    unit: str
    what: str
    reach: t.Callable[[float | None], float | None]
    reference: str = ""
    least: bool = False


def unlimited(_reference: float | None) -> None:
    """For figures without a limit."""


def limit(value: float) -> t.Callable[[float | None], float | None]:
    return lambda _reference: value


def times(factor: float, plus: float) -> t.Callable[[float | None], float | None]:
    return lambda reference: None if reference is None else round(factor * reference + plus, 3)


EARLIER = "the collection before decisions 0050 to 0052"
ALONE = "Patroni alone, with its shortest lock of 20 s"
FIGURES = (
    Figure("switchover_failed_transactions", "transactions",
           "planned switchover: failed client transactions",
           limit(0), "Patroni switchover, one client that retries every 10 ms"),
    Figure("switchover_stall_seconds", "seconds",
           "planned switchover: longest time between two commits of a client", limit(1.2), "Patroni switchover"),
    Figure("host_lost_outage_seconds", "seconds",
           "primary's host and disks lost, a person acts at once: outage of clients", limit(10),
           "Patroni with its defaults"),
    Figure("host_lost_rows", "rows",
           "primary's host and disks lost: lost acknowledged rows", limit(0), "Patroni with its defaults"),
    Figure("fast_failover_outage_seconds", "seconds",
           "primary's host loses power, no person acts: outage of clients", times(0.25, 0), ALONE),
    Figure("fast_failover_fence_seconds", "seconds", "of that outage: the lab's fence agent", unlimited),
    Figure("fast_failover_rows", "rows",
           "primary's host loses power, no person acts: lost acknowledged rows", limit(0), ALONE),
    Figure("fast_failover_needless_fences", "fences",
           "fast failover: fences during ten kinds of disturbances, under load", limit(0)),
    Figure("patroni_switchover_stall_seconds", "seconds",
           "switchover with Patroni: longest wait of a client", times(0.5, 0), "patronictl switchover"),
    Figure("patroni_switchover_failed_transactions", "transactions",
           "switchover with Patroni: failed client transactions", limit(0), "patronictl switchover"),
    Figure("patroni_disasters_passed", "drills", "disasters that passed with Patroni", limit(9), least=True),
    Figure("region_lost_sync_rows", "rows",
           "region lost, standby 30 ms away confirms, no person acts: lost acknowledged rows", limit(0)),
    Figure("region_lost_sync_outage_seconds", "seconds", "outage of clients in that case", unlimited),
    Figure("region_lost_outage_seconds", "seconds",
           "primary's region cut off, a person acts at once: outage of clients", limit(15)),
    Figure("diverged_rows_unaccounted", "rows",
           "region lost while 20 WAL segments ahead: acknowledged rows neither in the cluster nor in the kept data",
           limit(0)),
    Figure("partition_sync_rows", "rows", "primary isolated but running: lost acknowledged rows", limit(0)),
    Figure("partition_outage_seconds", "seconds",
           "primary isolated but running, a person acts at once: outage of clients", limit(15)),
    Figure("partition_async_rows", "rows",
           "primary isolated, protection async, 2 s ahead of all standbys: lost acknowledged rows",
           limit(1), least=True),
    Figure("partition_async_unlisted_rows", "rows", "lost rows of that case that the evidence does not list", limit(0)),
    Figure("backups_alone_rows", "rows", "hosts and disks of all members lost: lost acknowledged rows", limit(0)),
    Figure("backups_alone_outage_seconds", "seconds",
           "all members lost, a person acts at once: outage of clients, with new hosts", limit(3600)),
    Figure("pitr_1gb_seconds", "seconds",
           "point-in-time restore of 1 GB: playbook start to first commit",
           times(1.5, 10), "pgBackRest and pg_ctl by hand"),
    Figure("repo2_restore_5gb_seconds", "seconds",
           "restore of 5 GB from the object store of the other region",
           times(1.15, 0), "pgBackRest and pg_ctl by hand"),
    Figure("repo2_restore_5gb_in_place_seconds", "seconds",
           "restore of 5 GB over the old data directory", times(1.15, 0), "pgBackRest and pg_ctl by hand"),
    Figure("restore_table_1gb_seconds", "seconds",
           "restore of one table with 100,000 rows from a 1 GB cluster: playbook start to end, with the comparison",
           times(1.2, 10), "pgBackRest, pg_dump and psql by hand"),
    Figure("restore_table_failed_transactions", "transactions",
           "restore of one table: failed client transactions", limit(0)),
    Figure("tables_restored_exactly", "kinds",
           "kinds of tables with the same rows and definition after restore and swap",
           times(1, 0), "kinds tried", least=True),
    Figure("rto_error_seconds", "seconds",
           "difference between the reported RTO and the outage that an independent client measured", limit(0.1)),
    Figure("status_seconds", "seconds", "playbook status: start to end", limit(10)),
    Figure("fleet_status_10_seconds", "seconds", "playbook fleet_status: 10 clusters", unlimited),
    Figure("fleet_status_100_seconds", "seconds", "playbook fleet_status: 100 clusters", limit(60)),
    *(Figure(f"growth_{playbook}_{size}gb_seconds", "seconds", f"playbook {playbook} on one host: {size} GB", unlimited)
      for playbook in ("backup", "verify", "restore", "restore_table") for size in (1, 3, 10)),
    Figure("verify_standard_1gb_seconds", "seconds",
           "verification of a 1 GB backup, level standard", times(1.3, 0), "restore and the same checks by hand"),
    Figure("verify_sabotage_caught", "sabotages",
           "damaged backups, copies and answers that the right check finds", times(1, 0), "all sabotages", least=True),
    Figure("backup_tps_overhead_percent", "percent",
           "full backup: fewer client transactions than with pgBackRest by hand", limit(3), "two runs by hand"),
    Figure("controls_caught", "controls",
           "faults that the right check finds (playbook controls)", limit(10), least=True),
    Figure("forecast_error_percent", "percent",
           "forecast of restore times, 0.75 to 8 GiB: mean error for sizes without a measurement", limit(25)),
    Figure("window_50k_segments_seconds", "seconds",
           "recovery window of 720 backups and 50,000 WAL segments (simulated list): time of the module", limit(2)),
    Figure("window_50k_segments_mb", "MB",
           "recovery window of 720 backups and 50,000 WAL segments: memory of the module", limit(200)),
    Figure("readyz_rps", "requests a second",
           "health agent: answers of /readyz to 32 connections",
           times(5, 0), "Patroni's REST API, /readiness", least=True),
    Figure("readyz_p99_ms", "ms",
           "health agent: 99th percentile of these answers", limit(10), "Patroni's REST API, /readiness"),
    Figure("readyz_frozen_p99_ms", "ms",
           "health agent: 99th percentile while PostgreSQL is frozen (SIGSTOP)", limit(10)),
    Figure("agent_rss_mb", "MB", "health agent with all checks of a member: resident memory", limit(60)),
    Figure("agent_cpu_percent", "percent", "health agent with all checks of a member, no requests: CPU time", limit(1)),
    Figure("agent_member_cpu_percent", "percent",
           "health agent on a member of the lab, with requests of gateways and logins over TLS: CPU time", limit(1)),
    Figure("fault_to_readyz_seconds", "seconds", "PostgreSQL frozen: time until /readyz returns 503", limit(2)),
    Figure("green_faults_seen", "faults",
           "faults that pg_isready and SELECT 1 miss, but the health agent finds",
           times(1, 0), "all faults", least=True),
    Figure("fault_to_page_seconds", "seconds",
           "slowest of three faults: time until the receiver of Alertmanager has the alert", limit(60)),
    Figure("fault_to_phone_seconds", "seconds",
           "PostgreSQL on the primary killed or frozen: time until the message is on the phone", limit(45)),
    Figure("evidence_ready_seconds", "seconds",
           "the same faults: time until the evidence of the incident is signed on the observer", limit(60)),
    Figure("planted_secrets_leaked", "secrets",
           "secrets in settings, logs, sessions and environments that reach the evidence of an incident or a message",
           limit(0), "planted secrets"),
    Figure("alerts_lost", "alerts",
           "alerts lost while Prometheus, Alertmanager, the responder or all of them are killed at random moments",
           limit(0), "alerts sent"),
    Figure("rules", "alerts", "alerts", limit(45), least=True),
    Figure("rules_fired_live", "alerts", "alerts that a real fault in the lab raised", limit(30), least=True),
    Figure("runbooks_drilled", "runbooks",
           "runbooks whose fault was injected, repaired and verified", limit(24), least=True),
    Figure("runbooks_all_minutes", "minutes", "all these drills, one after the other", limit(45)),
    Figure("runbooks_detect_first", "runbooks",
           "faults for which detect names the right runbook first", limit(22), least=True),
    Figure("runbook_detection_median_seconds", "seconds",
           "time from the fault until detect names the runbook", limit(15)),
    Figure("runbooks_manual_verified", "runbooks",
           "runbooks followed by hand, command by command, to the verified end",
           times(1, 0), "runbooks with commands for each step", least=True),
    Figure("contradictions_found", "contradictions",
           "contradictions in continuity plans that the right check finds, with their line",
           times(1, 0), "planted by an author who had not seen the checks. The first, blind run found 63 of 68;"
           " then the checks were repaired", least=True),
    Figure("continuity_false_findings", "findings", "findings in five correct continuity plans", limit(0)),
    Figure("continuity_seconds", "seconds", "playbook continuity on the lab's evidence: start to end", limit(15)),
    Figure("linter_faults_found", "faults",
           "faults in runbooks that the right rule of the linter finds", times(1, 0), "all faults", least=True),
    Figure("attacks_refused", "attacks",
           "attacks of tests/security that are refused", times(1, 0), "attacks tried", least=True),
    Figure("unit_exposure_max", "points",
           "systemd-analyze security: highest exposure of a service (scale 0 to 10)", limit(4.0)),
    Figure("chaos_points", "kills", "operations killed after a task: the cluster was complete afterwards",
           times(1, 0), "two kills of each operation", least=True),
    Figure("chaos_moments", "kills", "operations killed at a random moment: the cluster was complete afterwards",
           times(1, 0), "one kill of each operation", least=True),
    Figure("drill_series_slow", "drills",
           "passed drills of nine, while other work used half of the CPU time and each fsync took four times as long",
           limit(9), least=True),
    Figure("advice_followed", "pieces of advice",
           "advice about the state of a cluster that led to a healthy cluster",
           times(1, 0), "all such advice with a command", least=True),
    Figure("printed_commands_work", "commands",
           "commands in README.md and docs/ that work when they are copied",
           times(1, 0), "all commands that a lab can run", least=True),
    Figure("bad_changes_survived", "changes",
           "bad changes of the inventory that configure refused, or that the hosts undid",
           times(1, 0), "all bad changes in tests/bench/bad_changes.yml", least=True),
    Figure("bad_change_failed_transactions", "transactions",
           "client transactions that failed during these changes", limit(0)),
    Figure("revert_seconds", "seconds",
           "a check fails, or the deadline of a killed run ends: longest time until the old configuration is in use",
           limit(10)),
    Figure("password_rotation_failed_transactions", "transactions",
           "client transactions that failed while all passwords changed", limit(0)),
    Figure("configure_noop_seconds", "seconds", "configure on all hosts, with nothing to change", limit(60)),
    Figure("adoption_failed_transactions", "transactions",
           "client transactions that failed while site adopted running clusters, and was killed once in each",
           limit(0)),
    Figure("adopted_changed_by_check", "changes",
           "files, settings and roles of these clusters that differed after site --check", limit(0)),
    Figure("foreign_cases_handled", "cases",
           "cases of other people's clusters and hosts that site adopted, or refused without a change",
           times(1, 0), "all cases in tests/acceptance/adopted_cases.py and test_adoption_refused.py", least=True),
    Figure("check_surprises", "changes",
           "files, settings and restarts in which site --check --diff and the adoption differed", limit(0)),
    Figure("adoption_outage_error", "ratio",
           "restart for archive_mode: the outage that clients had, divided by the outage in the plan", limit(1.5)),
    Figure("reported_cases_handled", "cases",
           "situations from bug reports that once failed, and now end rightly on a lab or on real servers",
           times(1, 0), "all cases in tests/bench/reported.py", least=True),
    Figure("missing_part_cells", "cells",
           "five operations, and status with detect, each with one of five parts off or hanging: works, or refuses",
           times(1, 0), "all cells in tests/acceptance/test_missing_parts.py", least=True),
    Figure("switchover_obstacles_outage_seconds", "seconds",
           "switchover with an obstacle: longest time without a commit, over all obstacles", limit(10)),
    Figure("lab_from_copy_seconds", "seconds", "no lab to a passed status, from a saved lab", limit(60)),
    Figure("soak_old_faults_found", "faults",
           "faults that the soak finds within 30 minutes, when their repair is taken out",
           limit(6), "tried, of tests/soak/old_faults.yml", least=True),
    Figure("soak_steps", "steps", "soak: faults and operations in a row without a finding, with both engines",
           limit(300), least=True),
    Figure("soak_wrong_verdicts", "verdicts", "soak: verdicts passed with which the judge disagrees", limit(0)),
    Figure("soak_rows_lost", "rows", "soak: acknowledged rows lost without an accepted plan", limit(0)),
    Figure("quick_start_inventory_lines", "lines", "quick start: most lines that a user writes or changes", limit(10)),
    Figure("quick_start_layouts_green", "layouts",
           "quick start: layouts where site, verify and status pass at the first try",
           times(1, 0), "one, two and three hosts, fresh and adopted", least=True),
    Figure("any_host_lost", "hosts",
           "destroyed hosts after which clients commit again, and no acknowledged row is lost",
           times(1, 0), "hosts of the layouts with two, three and six; one without a test is missed", least=True),
    Figure("all_hosts_lost", "layouts", "layouts restored onto empty hosts from inventory, vault and bucket",
           times(1, 0), "one, two, three and six hosts; one without a test is missed", least=True),
    Figure("gateways_switchover_failed_transactions", "transactions",
           "planned switchover with clients on three gateways: failed transactions", limit(0)),
    Figure("repository_types_restored", "types",
           "types of repositories with a backup, a verification and a point-in-time restore", limit(5), least=True),
    Figure("assess_seconds", "seconds", "assess: three hosts, start to report; slowest of three clusters", limit(20)),
    Figure("assess_faults_named", "weaknesses", "assess: weaknesses from public reports that its first run named",
           times(0.9, 0), "chosen without a look at the rules, and planted", least=True),
    Figure("assess_files_changed", "files", "assess: files and settings that differ afterwards", limit(0)),
    Figure("measure_error_seconds", "seconds",
           "measure: largest difference from an independent client, in three switchovers of each of three tools",
           limit(0.15)),
    *(Figure(f"measured_switchover_{tool}_seconds", "seconds",
             f"measure: outage of a switchover {how}; median of three", unlimited)
      for tool, how in (("collection", "by this collection, through its gateway"), ("patroni", "by Patroni"),
                        ("repmgr", "by repmgr"), ("pg_auto_failover", "by pg_auto_failover"))),
    Figure("own_host_drills_passed", "drills", "drills that passed on hosts without any mark of a lab",
           times(1, 0), "scenarios", least=True),
    Figure("own_host_faults_left", "faults",
           "faults in effect after their deadline, with the playbook killed at 20 random moments; without fences",
           limit(0)),
    Figure("own_host_kills_without_primary", "kills",
           "of these kills, those between a fence and the promotion: clients cannot write until a person acts",
           limit(0)),
    Figure("site_second_run_seconds", "seconds", "second run of site on all hosts, with every role", limit(90)),
    Figure("site_second_run_changed", "tasks", "tasks that the second run of site changed", limit(0)),
    Figure("site_unchanged_seconds", "seconds", "site with nothing to change, six hosts", times(0.2, 0), EARLIER),
    Figure("site_first_seconds", "seconds", "site on six empty hosts", times(0.6, 0), EARLIER),
    Figure("redundancy_back_seconds", "seconds",
           "primary's host and disks lost: time until a new host streams as a standby (T9)", times(0.5, 0), EARLIER),
    Figure("site_drift_repaired", "changes", "changes by hand, each of another kind, that the next site repairs",
           times(1, 0), "all changes", least=True),
    Figure("ci_minutes", "minutes", "`make test` on a clean clone, by the clock",
           times(30, 0), "seconds that 10 million additions in a Python loop take"),
    Figure("first_verdict_minutes", "minutes",
           "clean clone on a machine without packages and images: time until the first verdict of `make drill`",
           limit(6)),
    Figure("first_drill_outage_seconds", "seconds",
           "the drill in README.md's picture, primary's host lost: outage of clients", unlimited),
    Figure("proof_tests_passed", "tests", "acceptance tests that passed on this version",
           times(1, 0), "all acceptance tests", least=True),
    Figure("proof_hours", "hours", "`make proof` by the clock, with runs that failed or were stopped", limit(8)),
    Figure("misspelt_inputs_refused", "inputs",
           "declared variables with one changed letter that stop a run, on the command line and in the inventory",
           times(1, 0), "all inputs", least=True),
    Figure("awx_objects_idempotent", "objects", "objects in AWX that the second run of the playbook awx changes",
           limit(0)),
    Figure("awx_objects", "objects", "objects that were read back from AWX and equal the data file",
           limit(40), least=True),
    Figure("ee_size_mb", "MB", "execution environment for AWX, on the lab's base image: all layers, not compressed",
           limit(400)),
    Figure("site_pages_browser", "pages",
           "documentation site: pages that Chromium opens without an error, a broken link or a request to another host",
           times(1, 0), "all pages", least=True),
    Figure("runbook_links_open", "alerts",
           "alerts whose runbook opens on an observer without a way out, without a client certificate",
           times(1, 0), "all alerts", least=True),
    Figure("newcomer_unit_seconds", "seconds", "clone to the first passed unit test file, with cached packages",
           limit(60)),
)  # fmt: skip


def p95(samples: t.Sequence[float]) -> float:
    """Interpolate linearly between the samples, like numpy's default."""
    return statistics.quantiles(samples, n=20, method="inclusive")[18] if len(samples) > 1 else samples[0]


def row(
    figure: Figure, ours: t.Sequence[float], reference: t.Sequence[float], measured_at: str, command: str
) -> dict[str, t.Any]:
    compared = round(statistics.median(reference), 3) if reference else None
    reach, median = figure.reach(compared), round(statistics.median(ours), 3)
    return {
        "id": figure.id,
        "what": figure.what,
        "unit": figure.unit,
        "n": len(ours),
        "median": median,
        "p95": round(p95(ours), 3),
        "max": max(ours),
        "samples": list(ours),
        "reach": reach,
        "least": figure.least,
        "reached": None if reach is None else _reached(figure, ours, reach),
        "reference": None
        if compared is None
        else {"name": figure.reference, "median": compared, "n": len(reference), "samples": list(reference)},
        "measured_at": measured_at,
        "command": command,
    }


def _reached(figure: Figure, ours: t.Sequence[float], reach: float) -> bool:
    """Counts must reach the limit in every round. For times and percentages, the median must reach it."""
    if figure.least:
        return min(ours) >= reach
    return (statistics.median(ours) if figure.unit in {"seconds", "ms", "percent"} else max(ours)) <= reach


def updated(
    known: t.Mapping[str, t.Any],
    ours: t.Mapping[str, t.Sequence[float]],
    reference: t.Mapping[str, t.Sequence[float]],
    machine: t.Mapping[str, t.Any],
    measured_at: str,
    command: str,
    product: str | None = None,
) -> dict[str, t.Any]:
    """Return the file's content with the new samples. A reference alone joins the samples of the same product."""
    rows = {one["id"]: one for one in known.get("results", [])}
    for figure in FIGURES:
        before = rows.get(figure.id)
        if figure.id in ours:
            compared = reference.get(figure.id, ())
            rows[figure.id] = row(figure, ours[figure.id], compared, measured_at, command) | {"product": product}
        elif figure.id in reference and before and before.get("product") == product:
            rows[figure.id] = before | row(
                figure, before["samples"], reference[figure.id], before["measured_at"], before["command"]
            )
    ordered = [rows[figure.id] for figure in FIGURES if figure.id in rows]
    # Remarks about replaced samples are removed.
    remarks = {name: text for name, text in known.get("remarks", {}).items() if name not in ours}
    return {"schema": SCHEMA, "machine": dict(machine), "remarks": remarks, "results": ordered}


def keep(ours: Series, reference: Series, command: str, product: str | None) -> None:
    """Write the new samples to the file."""
    now = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")
    write(FILE, updated(read(FILE), ours, reference, machine(), now, command, product))


def machine() -> dict[str, t.Any]:
    pages = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    return {"cores": os.cpu_count(), "memory_gib": round(pages / 2**30), "kernel": platform.release()}


def read(path: Path) -> dict[str, t.Any]:
    return json.loads(path.read_text(encoding="utf-8")) if path.exists() else {}


def write(path: Path, content: t.Mapping[str, t.Any]) -> None:
    unfinished = path.with_suffix(".unfinished")
    unfinished.write_text(json.dumps(content, indent=2, ensure_ascii=False) + "\n", encoding="utf-8")
    unfinished.replace(path)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Functions that measure one round of each figure. They return samples by the figure's id.

The playbooks run as an operator runs them. The figures come from their reports, or from the independent writer. A round
whose verdict is not `passed` is no sample, and stops the benchmark.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import time
import typing as t
from dataclasses import dataclass
from pathlib import Path

import renewal
import yaml
from lab_hosts import Lab, eventually
from witness import Witness

TOP = Path(__file__).resolve().parents[2]
CONFIRMED = ("-e", "resilience_cluster=lab", "-e", "resilience_confirm=lab")
ASYNC = ("-e", "resilience_protection=async")
PATRONI = ("-e", "resilience_ha_engine=patroni")
#: By field of the lab's record: the variable of the lab's playbooks.
IDENTITY = {
    "name": "lab_name", "subnet": "lab_subnet", "release": "lab_debian_release", "monitoring": "lab_monitoring",
}  # fmt: skip
NANO = 1_000_000_000
#: Timeout in seconds for a playbook.
PLAY_SECONDS = 900
#: Rows of 1 KB that do not compress, in their own table. With overhead, this is 1 GB.
BALLAST_ROWS = 950_000
BALLAST_TABLE = "CREATE TABLE IF NOT EXISTS resilience.ballast (id bigint, content text)"
BALLAST = """
INSERT INTO resilience.ballast
SELECT row, (SELECT string_agg(sha512((row * 100 + part)::text::bytea)::text, '') FROM generate_series(1, 8) AS part)
FROM generate_series({first}, {last}) AS row
"""
#: Whether no standby is 64 MB or more behind. Slots keep only a few GB of WAL, and each step writes 1 GB.
BEHIND = (
    "SELECT coalesce(max(pg_wal_lsn_diff(pg_current_wal_lsn(), flush_lsn)), 0) < 64 * 2^20 FROM pg_stat_replication"
)
BEHIND_SECONDS = 300
MISTAKE = "CREATE TABLE IF NOT EXISTS resilience.mistake (); DROP TABLE resilience.mistake"
#: Restores beside the cluster, and prints the seconds until the first commit. Uses no code of the collection.
RAW_RESTORE = Path(__file__).with_name("raw_restore.sh")

Samples = dict[str, float]


class RoundFailed(Exception):
    """A round failed. Its log has the reason."""


class RoundUndecided(RoundFailed):
    """The verdict of a round is `unknown`, for example because the probe stopped. The round is no sample."""


@dataclass
class Bench:
    """The measured lab, and the folder for logs and evidence."""

    lab: Lab
    folder: Path
    runs: int = 0
    #: Whether other work runs on the machine.
    busy: bool = False

    def argv(self, name: str) -> list[str]:
        """Return the command of a playbook: a name of the collection, or a file."""
        return [
            str(Path(sys.executable).parent / "ansible-playbook"), "-i", str(self.lab.directory / "inventory.yml"),
            name if name.endswith(".yml") else f"fraiseql.resilience.{name}",
            *CONFIRMED, "-e", f"resilience_evidence_directory={self.folder / 'evidence'}",
            "-e", json.dumps(self.identity()),
        ]  # fmt: skip

    def identity(self) -> dict[str, t.Any]:
        """Return the variables that identify the lab. Before the lab exists, only its directory."""
        record = self.lab.directory / "lab.yml"
        told = yaml.safe_load(record.read_text(encoding="utf-8")) if record.exists() else {}
        return {"lab_directory": str(self.lab.directory), **{IDENTITY[word]: value for word, value in told.items()}}

    def play(self, name: str, *options: str, scenario: str = "", may_fail: bool = False) -> tuple[str, float]:
        """Run a playbook. Returns its output, and the time at which it started (CLOCK_MONOTONIC)."""
        self.runs += 1
        argv = [*self.argv(name), *options]
        if scenario:
            argv += ["-e", f"resilience_scenario={scenario}"]
        log = self.folder / f"{self.runs:03}-{scenario or Path(name).stem}.log"
        begin = time.monotonic()
        with log.open("w", encoding="utf-8") as stream:
            environment = {**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_CONFIG": str(TOP / "ansible.cfg")}
            ended = subprocess.run(
                argv, stdout=stream, stderr=subprocess.STDOUT, timeout=PLAY_SECONDS, env=environment, check=False
            )
        if ended.returncode and not may_fail:
            undecided = self.newest_report().get("verdict") == "unknown"
            kind = RoundUndecided if undecided else RoundFailed
            raise kind(f"{scenario or name} ended with exit code {ended.returncode}; see {log}")
        return log.read_text(encoding="utf-8"), begin

    def newest_report(self, scenario: str = "") -> dict[str, t.Any]:
        """Return the newest report, or a drill's. Later operations in the same run have their own reports."""
        paths = sorted((self.folder / "evidence").glob("*/report.json"), key=lambda path: path.stat().st_mtime)
        reports = [json.loads(path.read_text(encoding="utf-8")) for path in paths]
        found = [report for report in reports if not scenario or report["scenario"] == scenario]
        return found[-1] if found else {}

    def report(self, scenario: str = "") -> tuple[dict[str, t.Any], list[dict[str, t.Any]]]:
        """Return the newest report, which must have passed, and the attempts in its ledger."""
        report = self.newest_report(scenario)
        if report.get("verdict") != "passed":
            raise RoundFailed(f"the newest evidence says {report.get('verdict')}")
        return report, self.attempts(report)

    def attempts(self, report: dict[str, t.Any]) -> list[dict[str, t.Any]]:
        ledger = self.folder / "evidence" / report["evidence"]["folder"] / "ledger.jsonl"
        lines = map(json.loads, ledger.read_text(encoding="utf-8").splitlines())
        return [line for line in lines if "outcome" in line]

    def drill(self, scenario: str, *options: str) -> tuple[dict[str, t.Any], list[dict[str, t.Any]]]:
        self.play("drill", *options, scenario=scenario)
        report, attempts = self.report(scenario)
        # The drill may have passed, but its time would measure this machine.
        [kept_trying] = [check for check in report["checks"] if check["name"] == "probe_kept_trying"]
        if kept_trying["verdict"] != "passed":
            raise RoundUndecided(kept_trying["reason"])
        return report, attempts

    def lose_host(self, name: str) -> None:
        """Kill a host of the lab, and delete its disks."""
        self.lab_task("host_lost.yml", lab_lost_host=name)

    def lab_task(self, tasks: str, **variables: str) -> None:
        """Run tasks of the role lab on this machine."""
        given = {**variables, **self.identity()}
        argv = [
            str(Path(sys.executable).parent / "ansible"), "localhost", "-m", "ansible.builtin.include_role",
            "-a", f"name=fraiseql.resilience.lab tasks_from={tasks}", "-e", json.dumps(given),
        ]  # fmt: skip
        subprocess.run(argv, check=True, capture_output=True, timeout=60)

    def gateway(self) -> str:
        """Return libpq's connection string for an application on the observer."""
        known = json.loads(self.lab.said("observer", "cat /etc/fraiseql-resilience/observer.json"))
        gateway = known["gateway"]
        return (
            f"host={gateway['host']} port={gateway['port']} dbname={gateway['database']} user={known['probe_user']}"
            f" passfile={known['pgpass']} sslmode={gateway['sslmode']} sslrootcert={known['ca']}"
        )


# This collection ------------------------------------------------------------------------------------------------------


def second_site(bench: Bench) -> Samples:
    said, begin = bench.play("site", "-e", "resilience_site_mode=full")
    seconds = time.monotonic() - begin
    recap = said[said.rindex("PLAY RECAP") :]
    changed = sum(int(count) for count in re.findall(r"changed=(\d+)", recap))
    return {"site_second_run_seconds": seconds, "site_second_run_changed": changed}


def switchover(bench: Bench) -> Samples:
    report, attempts = bench.drill("planned_switchover")
    return {
        "switchover_failed_transactions": sum(attempt["outcome"] != "acked" for attempt in attempts),
        "switchover_stall_seconds": report["details"]["longest_stall_seconds"],
    }


def passwords(bench: Bench) -> Samples:
    renewal.next_passwords(bench.lab)
    bench.play("rotate_passwords", may_fail=True)
    report = bench.newest_report()
    # Failed transactions are the figure. Any other failure makes it worthless.
    wrong = {check["name"] for check in report.get("checks", []) if check["verdict"] != "passed"}
    if report.get("operation") != "rotate_passwords" or wrong - {"no_client_saw_an_error"}:
        raise RoundFailed(f"the passwords were not rotated: {', '.join(sorted(wrong)) or 'there is no evidence'}")
    failed = sum(attempt["outcome"] != "acked" for attempt in bench.attempts(report))
    return {"password_rotation_failed_transactions": failed}


def host_lost(bench: Bench) -> Samples:
    with Witness(bench.lab, bench.gateway()) as witness:
        report, _attempts = bench.drill("primary_host_lost")
    return {
        "host_lost_outage_seconds": report["rto_seconds"],
        "host_lost_rows": report["rpo"]["transactions"],
        "rto_error_seconds": abs(report["rto_seconds"] - witness.longest_gap()),
    }


def region_lost(bench: Bench) -> Samples:
    """At the end of the drill, the primary is in its home region again."""
    report, _attempts = bench.drill("region_lost")
    return {"region_lost_outage_seconds": report["rto_seconds"]}


def region_diverged(bench: Bench) -> Samples:
    """Search every acknowledged row of the ledger in the cluster and in the kept rows, without trusting a report."""
    ahead = ("-e", "resilience_drill_region_behind_seconds=3", "-e", "resilience_drill_region_behind_segments=20")
    report, attempts = bench.drill("region_lost", *ahead)
    if not report["rpo"]["transactions"]:
        raise RoundFailed("the other region was not behind, so nothing diverged")
    ledger = bench.folder / "evidence" / report["evidence"]["folder"] / "ledger.jsonl"
    run = json.loads(ledger.read_text(encoding="utf-8").partition("\n")[0])["run"]
    lab = bench.lab
    served = lab.sql(lab.primary, f"SELECT client, seq FROM resilience.probe WHERE run = '{run}'", "resilience")
    there = {(int(client), int(seq)) for client, seq in served}
    for member in lab.group("members"):
        kept = lab.said(member, "find %s -name rows.jsonl -exec cat {} +", "/var/lib/fraiseql-resilience")
        rows = [json.loads(line)["row"] for line in kept.split("\n") if line]
        there |= {key(row) for row in rows if row.get("run") == run}
    acknowledged = {key(one) for one in attempts if one["outcome"].startswith("acked")}
    return {"diverged_rows_unaccounted": len(acknowledged - there)}


def partition(bench: Bench) -> Samples:
    report, _attempts = bench.drill("primary_unresponsive")
    return {"partition_sync_rows": report["rpo"]["transactions"], "partition_outage_seconds": report["rto_seconds"]}


def unprotect(bench: Bench) -> None:
    bench.play("site", *ASYNC)


def protect(bench: Bench) -> None:
    bench.play("site")


def partition_async(bench: Bench) -> Samples:
    """The other members and the receiver are behind, so that the failover loses rows, and must list them."""
    loses = ("-e", "resilience_drill_behind_seconds=2")
    report, attempts = bench.drill("primary_unresponsive", *ASYNC, *loses)
    lost, acked = report["rpo"]["transactions"], {key(one) for one in attempts if one["outcome"].startswith("acked")}
    listed = bench.folder / "evidence" / report["evidence"]["folder"] / "lost_rows.jsonl"
    named = {key(json.loads(line)) for line in listed.read_text(encoding="utf-8").splitlines()} if lost else set()
    # Only acknowledged rows count. Otherwise, any list would pass.
    return {"partition_async_rows": lost, "partition_async_unlisted_rows": lost - len(named & acked)}


def key(attempt: t.Mapping[str, t.Any]) -> tuple[int, int]:
    return attempt["client"], attempt["seq"]


def remove(bench: Bench) -> None:
    bench.play("lab_down")


def controls(bench: Bench) -> Samples:
    bench.play("controls")
    found = bench.newest_report("")["checks"]
    return {"controls_caught": sum(check["verdict"] == "passed" for check in found)}


def status(bench: Bench) -> Samples:
    """Only the time counts here. The verdict of a lab without all drills is not passed."""
    begin = time.monotonic()
    bench.play("status", may_fail=True)
    return {"status_seconds": time.monotonic() - begin}


def members_lost(bench: Bench) -> Samples:
    report, _attempts = bench.drill("members_lost")
    return {
        "backups_alone_rows": report["rpo"]["transactions"],
        "backups_alone_outage_seconds": report["rto_seconds"],
    }


def sized(gigabytes: int) -> t.Callable[[Bench], None]:
    """Fill the cluster with this many GB, and take a full backup of them in each repository."""

    def make(bench: Bench) -> None:
        lab = bench.lab
        lab.sql(lab.primary, BALLAST_TABLE, "resilience")
        there = int(lab.value(lab.primary, "SELECT count(*) FROM resilience.ballast", "resilience")) // BALLAST_ROWS
        if there > gigabytes:
            lab.sql(lab.primary, "TRUNCATE resilience.ballast", "resilience")
            there = 0
        for number in range(there, gigabytes):
            rows = BALLAST.format(first=number * BALLAST_ROWS + 1, last=(number + 1) * BALLAST_ROWS)
            lab.sql(lab.primary, rows, "resilience")
            eventually(lambda: lab.value(lab.primary, BEHIND) == "t", seconds=BEHIND_SECONDS)
        # Frozen pages are the same on every member, so standbys need not copy them again.
        lab.sql(lab.primary, "VACUUM (FREEZE) resilience.ballast", "resilience")
        lab.sql(lab.primary, "CHECKPOINT")
        for repo in (1, 2):
            lab.said("repo-a", "runuser -u postgres -- pgbackrest --stanza=lab --type=full --repo=%s backup", str(repo))

    return make


def restore(bench: Bench) -> Samples:
    return {"pitr_1gb_seconds": restored(bench, 1)}


def restore_5gb_from_store(bench: Bench) -> Samples:
    return {"repo2_restore_5gb_seconds": restored(bench, 2)}


def restore_5gb_in_place(bench: Bench) -> Samples:
    return {"repo2_restore_5gb_in_place_seconds": restored(bench, 2, keep=False)}


def restored(bench: Bench, repo: int, *, keep: bool = True) -> float:
    """Restore to an LSN before a mistake, as an operator does. The playbook's own probe is the client."""
    lab = bench.lab
    # Flush the data of the previous round, so that this round does not wait for it.
    os.sync()
    target = lab.value(lab.primary, "SELECT pg_current_wal_lsn()")
    lab.sql(
        lab.primary, "CREATE TABLE IF NOT EXISTS resilience.mistake (); DROP TABLE resilience.mistake", "resilience"
    )
    wanted = {
        "resilience_restore_type": "lsn",
        "resilience_restore_target": target,
        "resilience_restore_timeline": lab.standings()[lab.primary].timeline,
        "resilience_restore_exclusive": True,
        "resilience_restore_repo": repo,
        "resilience_restore_keep": keep,
    }
    _said, begin = bench.play("restore", "-e", json.dumps(wanted))
    report, _attempts = bench.report()
    bench.play("restore_commit")
    return float(report["details"]["outage"]["t7_ns"] / NANO - begin)


# References -----------------------------------------------------------------------------------------------------------


def raw_restore(bench: Bench) -> Samples:
    return {"pitr_1gb_seconds": raw_restored(bench, 1)}


def raw_restore_5gb_from_store(bench: Bench) -> Samples:
    return {"repo2_restore_5gb_seconds": raw_restored(bench, 2)}


def raw_restore_5gb_in_place(bench: Bench) -> Samples:
    return {"repo2_restore_5gb_in_place_seconds": raw_restored(bench, 2)}


def raw_restored(bench: Bench, repo: int) -> float:
    """Restore by hand beside the running cluster: pgbackrest restore, pg_ctl start, and the first commit.

    This runs on a standby's host. On the primary's host, it would empty the spool of asynchronous archiving, which then
    waits for a minute.
    """
    lab = bench.lab
    # Flush the data of the previous round, so that this round does not wait for it.
    os.sync()
    target = lab.value(lab.primary, "SELECT pg_current_wal_lsn()")
    lab.sql(
        lab.primary, "CREATE TABLE IF NOT EXISTS resilience.mistake (); DROP TABLE resilience.mistake", "resilience"
    )
    lab.said(lab.primary, "runuser -u postgres -- pgbackrest --stanza=lab check")
    script = RAW_RESTORE.read_text(encoding="utf-8")
    said = lab.said(
        lab.standbys[0], "cd / && runuser -u postgres -- bash -c %s raw_restore %s %s", script, target, str(repo)
    )
    return float(said.splitlines()[-1])

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drills on hosts without any mark of a lab, from the tarball, with Ansible's default settings."""

from __future__ import annotations

import contextlib
import json
import os
import random
import re
import shlex
import signal
import subprocess
import time
import typing as t
from pathlib import Path

import psutil
import pytest
import yaml
from lab_hosts import eventually
from labs import PLAYBOOK, TOP
from measured import measured
from small_site import CLUSTER, HOSTS, MAIL, SmallSite, begin, named, rented

Record = t.Callable[[str, object], None]
OBSERVER, SPARE = "observer", "repo-a"
SCENARIOS = (
    "spare_restore", "gateway_down", "standby_lost", "store_unreachable", "primary_crash", "primary_unresponsive",
    "primary_host_lost", "region_lost",
)  # fmt: skip
OPEN = re.compile(r"incident is open: ([\w-]+)")
KILLS, LIMIT = 20, 15
#: Seconds after which a client of the drill standby_lost gives up.
PATIENCE = 35
#: Prints each fault that is in effect on a host. It does not ask the collection's own records.
FAULTS = """
nft list tables | grep resilience_fault
ps -e -o state=,comm= | grep '^T.*postgres'
! systemctl is-enabled --quiet pgbouncer || systemctl is-active --quiet pgbouncer || echo pgbouncer is stopped
true
"""


def settle(site: SmallSite, **variables: t.Any) -> None:
    """Two members in one region, one in another, each with a fence agent. The spare host is not in the cluster."""
    site.unmark(*HOSTS, OBSERVER, SPARE)
    site.init(*HOSTS[:2])
    site.fill_in()
    site.regroup({"members": HOSTS, "gateways": [OBSERVER], "observers": [OBSERVER]}, {HOSTS[2]: "b", OBSERVER: "c"})
    options = {"plug": f"{site.name}-{{{{ inventory_hostname }}}}", "lab_directory": str(site.lab.directory)}
    agent = {"path": str(TOP / "roles/lab/files/fence_lab"), "options": options}
    site.set(resilience_fence_agent=agent, resilience_drill_spare_host=SPARE, **variables)
    site.succeed("site")


def allow(site: SmallSite) -> None:
    site.vault.with_name("drills.yml").write_text(yaml.safe_dump({"resilience_drills": [*SCENARIOS]}), encoding="utf-8")


def refused(site: SmallSite, words: str, **variables: t.Any) -> None:
    done = site.run("drill", confirm=CLUSTER, **{"scenario": "primary_crash", **variables})
    assert done.returncode != 0 and words in done.stdout, done.stdout[-3000:]
    assert "Inject a fault" not in done.stdout


def drilled(site: SmallSite, scenario: str) -> dict[str, t.Any]:
    """Returns the report. An open incident is closed first, as the refusal advises."""
    hosts = ["-i", f"{CLUSTER}/inventory.yml", *(["-i", f"{SPARE},"] if scenario == "spare_restore" else [])]
    while found := OPEN.search((done := site.run("drill", *hosts, confirm=CLUSTER, scenario=scenario)).stdout):
        site.succeed("incident", incident_mode="closed", incident=found[1])
    if done.returncode != 0:
        pytest.fail(done.stdout[-5000:], pytrace=False)
    return passed_report(site, scenario)


def passed_report(site: SmallSite, scenario: str) -> dict[str, t.Any]:
    report = json.loads((max(site.home.glob("**/evidence/*-drill-*")) / "report.json").read_text(encoding="utf-8"))
    assert (report["scenario"], report["verdict"], report["evidence"]["signed"]) == (scenario, "passed", True)
    return dict(report)


@contextlib.contextmanager
def drill_at(site: SmallSite, task: str, **variables: t.Any) -> t.Iterator[subprocess.Popen[bytes]]:
    """A running drill that has just reached this task."""
    log = site.home / "commands.log"
    start = log.stat().st_size
    with site.started("drill", confirm=CLUSTER, **variables) as process:
        assert eventually(lambda: task.encode() in log.read_bytes()[start:] or process.poll() is not None, seconds=600)
        assert process.poll() is None, log.read_bytes()[start:].decode()[-3000:]
        yield process


def test_each_allowed_drill_passes_and_counts_as_proof(built: Path, record_property: Record) -> None:
    with rented(named("drilled"), built, *HOSTS, OBSERVER, SPARE) as site:
        settle(site)
        refused(site, "does not allow the drill")
        allow(site)
        refused(site, "only in labs", scenario="primary_host_lost", drill_host_fault="removed")
        refused(site, "restored and verified recently")
        site.succeed("verify")
        plan = site.succeed("drill", "--check", scenario="region_lost").rpartition("RESULT")[2]
        assert all(part in plan for part in ("Fault: pg-a1, pg-a2", "Expected outage", "Possible loss", "after 120 s"))
        switchover = shlex.join([str(PLAYBOOK), "-i", f"{CLUSTER}/inventory.yml", "fraiseql.resilience.switchover"])
        switchover += f" -e resilience_cluster={CLUSTER} -e resilience_confirm={CLUSTER}"
        dsn = site.dsn(site.lab.variable(OBSERVER, "ansible_host"))
        measured(site, record_property, "collection", dsn, lambda: switchover, schema="resilience")
        reports = {}
        for scenario in SCENARIOS:
            reports[scenario] = drilled(site, scenario)
            record_property(f"drill {scenario}", reports[scenario]["rto_seconds"])
        paged = [name for name, one in reports.items() for check in one["checks"] if "page_arrived" in check["name"]]
        record_property("paged", "\n".join(paged))
        assert paged and "Subject: DRILL" in site.lab.said(OBSERVER, "cat %s", MAIL)
        assert site.lab.said(SPARE, "ls -A /var/lib/postgresql") == ""
        site.succeed("status", status_file="status.json")
        status = json.loads((site.home / "status.json").read_text(encoding="utf-8"))
        assert {one["scenario"] for one in status["disasters"] if one["verdict"] == "passed"} == set(SCENARIOS)


@pytest.mark.parametrize("count", [2, 3])
def test_a_small_layout_is_drilled_although_its_members_have_every_function(built: Path, count: int) -> None:
    """The layouts of the quick start, without a fence agent. With three hosts, Patroni promotes."""
    with rented(named(f"drilled{count}"), built, *HOSTS[:count]) as site:
        site.unmark(*HOSTS[:count])
        begin(site, *HOSTS[:count])
        allow(site)
        if count == 2:
            check_late_recovery(site)
        for scenario in ("primary_host_lost", "standby_lost", *["store_unreachable", "gateway_down"] * (count == 3)):
            drilled(site, scenario)


def check_late_recovery(site: SmallSite) -> None:
    """Commits need the only standby, as the plan says. So clients that give up do not fail the drill."""
    task = "Find the runbook that matches the cluster's state"
    with drill_at(site, task, scenario="standby_lost", drill_max_outage_seconds=600) as process:
        process.send_signal(signal.SIGSTOP)
        time.sleep(PATIENCE + 5)
        process.send_signal(signal.SIGCONT)
    transactions = passed_report(site, "standby_lost")["transactions"]
    assert process.returncode == 0 and transactions["failed"] + transactions["unknown"] > 0


def kill_drill(site: SmallSite, scenario: str, after: float, limit: int = LIMIT) -> bool:
    """Kill all processes of the playbook at once, as the death of the control node does.

    :param after: seconds since the playbook began to inject the fault.
    :return: False if the drill had ended before.
    """
    task = "Inject a fault that the host ends by itself"
    with drill_at(site, task, scenario=scenario, drill_max_outage_seconds=limit) as process:
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(after)
            return False
        os.kill(process.pid, signal.SIGSTOP)
        for one in [*psutil.Process(process.pid).children(recursive=True), process]:
            with contextlib.suppress(psutil.NoSuchProcess):
                one.kill()
    return True


def faults_left(site: SmallSite) -> list[str]:
    """A member may be down only if a failover has fenced it, or has promoted another one."""
    running = [host for host in (*HOSTS, OBSERVER) if site.lab.answers(host)]
    left = [f"{host}: {line}" for host in running for line in site.lab.said(host, FAULTS).splitlines()]
    fenced = "test -e /var/lib/fraiseql-resilience/fenced || pg_isready --quiet"
    return left + [f"{host}: down" for host in running if host != OBSERVER and site.lab.on(host).run(fenced).rc]


def clients_write(site: SmallSite) -> bool:
    return bool(site.lab.on(OBSERVER).run("timeout 3 psql %s -c 'SELECT txid_current()'", site.dsn(OBSERVER)).rc == 0)


def repair(site: SmallSite) -> None:
    """Abort the drill, and follow the advice until the cluster is healthy."""
    for _step in range(4):
        done = site.run("drill", confirm=CLUSTER, drill_mode="abort")
        if done.returncode == 0:
            break
        advised = re.findall(r"fraiseql\.resilience\.(failover|rejoin)\b", done.stdout.rpartition("RESULT")[2])
        assert advised, done.stdout[-3000:]
        site.operate(advised[-1])
    assert done.returncode == 0, done.stdout[-3000:]
    if site.primary(*HOSTS) == HOSTS[2]:
        site.operate("failback")


def check_abort(site: SmallSite) -> None:
    kill_drill(site, "store_unreachable", 15, limit=600)
    assert faults_left(site)
    refused(site, "another drill runs")
    site.run("drill", confirm=CLUSTER, drill_mode="abort")
    assert faults_left(site) == []
    repair(site)


def test_every_fault_ends_by_itself_when_the_playbook_is_killed(built: Path, record_property: Record) -> None:
    seed = random.randrange(10**6)
    record_property("seed", seed)
    chance, left, hits, blocked, fenced = random.Random(seed), [], 0, [], []
    with rented(named("killed"), built, *HOSTS, OBSERVER, SPARE) as site:
        settle(site, resilience_monitoring=False)
        allow(site)
        site.succeed("verify")
        check_abort(site)
        for number in range(KILLS):
            scenario, after = SCENARIOS[1:][number % 7], chance.uniform(0, LIMIT)
            while not kill_drill(site, scenario, after):
                repair(site)
                after = chance.uniform(0, after)
            deadline = time.monotonic() + LIMIT + 5
            hits += bool(faults_left(site))
            if not eventually(lambda: not faults_left(site), seconds=deadline - time.monotonic()):
                left += [f"{scenario} after {after:.1f} s: {one}" for one in faults_left(site)]
            if not eventually(lambda: clients_write(site), seconds=15):
                blocked.append(f"{scenario} after {after:.1f} s")
            fenced += [f"{scenario} after {after:.1f} s: {host}" for host in HOSTS if not site.lab.answers(host)]
            print(number, scenario, f"{after:.1f}", hits, left, blocked, fenced, flush=True)
            repair(site)
    record_property("kills", KILLS)
    record_property("faults_left", len(left))
    record_property("needed_a_person", "\n".join(blocked))
    record_property("killed_during_a_fault", hits)
    record_property("switched_off_by_a_fence", "\n".join(fenced))
    assert left == [] and hits >= KILLS / 4

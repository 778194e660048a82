# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One round of the soak: the steps, the end of all faults, the operator's recovery, and the judge's reading."""

from __future__ import annotations

import functools
import time
import typing as t
from concurrent.futures import Future, ThreadPoolExecutor
from datetime import UTC, datetime
from pathlib import Path

import clients
import histories
import judge
from histories import Step
from judge import Finding, Reading
from lab_hosts import eventually
from machines import Machines
from on_call import OnCall

MONEY = """
SELECT sum(balance), count(*) FILTER (WHERE balance <> 1000 + coalesce(moved, 0)) FROM account LEFT JOIN (
  SELECT id, sum(amount) AS moved
    FROM (SELECT payee, amount FROM transfer UNION ALL SELECT payer, -amount FROM transfer) AS bookings (id, amount)
   GROUP BY id) AS moves USING (id)
"""
#: Sorted, because a restored table may have its rows in another order. pg_dump writes a new key into each dump.
CONTENT = """
for name in bank shop fleet; do pg_dump --exclude-schema=live --restrict-key=same $name || exit; done | sort | md5sum
"""
TABLE, RESTORED = "sales.item", "sales.item_restored"
ROWS = "SELECT md5(string_agg(one::text, '' ORDER BY id)) FROM {} AS one"
MISTAKE = f"DELETE FROM {TABLE} WHERE id % 3 = 0"
PUT_BACK = f"INSERT INTO {TABLE} SELECT id, purchase, day, pieces, price FROM {RESTORED} ON CONFLICT DO NOTHING"
#: A member that `status` calls healthy has caught up within this time.
HEALTHY_SECONDS = 60


class Unhealthy(Exception):
    """The judge cannot read the cluster."""


class Soak:
    """A lab with its tellers, and what the judge has read there so far."""

    def __init__(self, machines: Machines, tellers: clients.Tellers) -> None:
        self.machines, self.tellers = machines, tellers
        self.readings = [self.reading()]
        self.table = self.ask(self.primary(), ROWS.format(TABLE), "shop")

    def primary(self) -> str:
        if (primary := self.machines.primary()) is None:
            raise Unhealthy(f"the cluster does not have one primary: {self.machines.roles()}")
        return primary

    def ask(self, member: str, statement: str, database: str = "postgres") -> str:
        if (answer := self.machines.sql(member, statement, database)) is None:
            raise Unhealthy(f"{member} does not answer {statement}")
        return answer

    def reading(self) -> Reading:
        """:raises Unhealthy: clients do not commit, or a member does not follow the primary."""
        # A restore's target has microseconds.
        now = round(time.time(), 3)
        primary, members = self.primary(), self.machines.lab.members
        # Without the members' tellers, the judge could not find a second primary.
        for host in ("observer", primary):
            if not eventually(functools.partial(self.tellers.served, host, since=now), seconds=HEALTHY_SECONDS):
                raise Unhealthy(f"no transfer of the teller on {host} is acknowledged")
        transfers = frozenset(self.ask(primary, "SELECT id FROM transfer", "bank").split())
        lsn = self.ask(primary, "SELECT pg_current_wal_lsn()")
        follow = f"SELECT application_name FROM pg_stat_replication WHERE replay_lsn >= '{lsn}'"
        if not eventually(lambda: {primary, *self.ask(primary, follow).split()} >= {*members}, seconds=HEALTHY_SECONDS):
            raise Unhealthy(f"only {self.ask(primary, follow).split()} follow {primary}")
        sums = {member: self.ask(member, MONEY, "bank").split("|") for member in members}
        money = {member: (int(total), int(differing)) for member, (total, differing) in sums.items()}
        content = {member: self.machines.said(member, CONTENT) or "" for member in members}
        if not all(content.values()):
            raise Unhealthy(f"pg_dump fails on {[member for member in members if not content[member]]}")
        return Reading(now, transfers, money, content)


class Round:
    """Writes its timeline and the output of its runs into ``folder``."""

    def __init__(self, soak: Soak, folder: Path) -> None:
        folder.mkdir(parents=True)
        self._soak, self._machines = soak, soak.machines
        self._page, self._begun = folder / "timeline.md", time.monotonic()
        self._on_call = OnCall(soak.machines, folder, self.note)
        self._on_call.targets = {target(one): one.time for one in soak.readings}
        self._hosts = hosts_by_role(soak.machines, soak.primary())
        self._background, self._begun_runs = ThreadPoolExecutor(), list[Future[t.Any]]()

    def note(self, text: str) -> None:
        line = f"| {time.monotonic() - self._begun:.0f} | {' '.join(text.replace('|', '/').split())} |"
        print(f"  {line[:200]}", flush=True)
        with self._page.open("a", encoding="utf-8") as page:
            print(line, file=page)

    def play(self, steps: t.Sequence[Step]) -> list[Finding]:
        roles = ", ".join(f"{role}: {' '.join(hosts)}" for role, hosts in self._hosts.items())
        head = f"# {histories.written(steps)}\n\nBegun {datetime.now(UTC):%F %T} UTC. {roles}.\n\n"
        self._page.write_text(f"{head}| second | event |\n|---|---|\n", encoding="utf-8")
        for step in steps:
            if step.verb == "old_disk":
                self._machines.copy_disk(*self._hosts[step.targets[0]])
        for step in steps:
            time.sleep(step.after)
            self.note(f"**{step}**")
            self._do(step)
        self._wait()
        self._end_faults()
        found = self._on_call.recover() or self._judged()
        for finding in found:
            self.note(f"**Finding, {finding.kind}:** {finding.text}")
        return found

    def _do(self, step: Step) -> None:
        command = self._on_call.command
        hosts = [host for role in step.targets for host in self._hosts.get(role, ())]
        match step.verb:
            case "wait":
                self._wait()
            case "cancel":
                self._on_call.cancel()
            case "client":
                clients.start_nuisance(
                    self._machines, *self._hosts[clients.NUISANCES[step.targets[0]][0]], *step.targets
                )
            case "mistake":
                self._machines.sql(self._machines.primary() or self._hosts["primary"][0], MISTAKE, "shop", seconds=10)
            case "advice":
                self._start(self._on_call.follow, command("detect"))
            case "restore":
                reading = self._soak.readings[max(0, len(self._soak.readings) - 1 - int(step.targets[0]))]
                asked = {"restore_type": "time", "restore_target": target(reading)}
                self._start(self._on_call.run, command("restore", **asked))
            case "restore_table":
                self._start(self._on_call.run, self._restore_table())
            case verb if verb in histories.OPERATIONS:
                self._start(self._on_call.run, command(verb))
            case fault:
                getattr(self._machines, fault)(*hosts)

    def _start(self, work: t.Callable[[str], object], command: str) -> None:
        self._begun_runs.append(self._background.submit(work, command))

    def _wait(self) -> None:
        for run in self._begun_runs:
            run.result()

    def _restore_table(self) -> str:
        return self._on_call.command(
            "restore_table", table=f"shop.{TABLE}", restore_time=target(self._soak.readings[-1])
        )

    def _end_faults(self) -> None:
        self.note("**All faults end**")
        self._machines.end_faults()
        clients.end_nuisances(self._machines)
        for host in self._machines.hosts:
            eventually(functools.partial(self._machines.lab.answers, host), seconds=300)
        self._on_call.faults_ended = True

    def _judged(self) -> list[Finding]:
        try:
            found = self._mistake_undone()
            self._soak.readings.append(self._soak.reading())
        except Unhealthy as error:
            return [Finding("wrong verdict", f"status passed, but {error}")]
        return found + judge.findings(self._soak.tellers.transfers(), self._on_call.runs, self._soak.readings)

    def _mistake_undone(self) -> list[Finding]:
        """Only the user knows of a mistake, so `status` gives no advice for it."""
        soak, shop = self._soak, functools.partial(self._soak.ask, self._soak.primary(), database="shop")
        if shop(ROWS.format(TABLE)) != soak.table:
            shop(f"DROP TABLE IF EXISTS {RESTORED}")
            if not (result := self._on_call.follow(self._restore_table())).passed:
                return [Finding("advice", f"the advice does not lead to the restored table: {result.error}")]
        if shop(f"SELECT to_regclass('{RESTORED}')"):
            if shop(ROWS.format(RESTORED)) != soak.table:
                return [Finding("wrong verdict", f"{RESTORED} does not have the rows of its time")]
            shop(f"{PUT_BACK}; DROP TABLE {RESTORED}")
        return []


def target(reading: Reading) -> str:
    return f"{datetime.fromtimestamp(reading.time, UTC):%F %T.%f}+00"


def hosts_by_role(machines: Machines, primary: str) -> dict[str, list[str]]:
    """``near``: the standby in the primary's region, if there is one. ``region``: all hosts of that region."""
    lab = machines.lab
    region = lab.variable(primary, "resilience_region")
    beside = [host for host in machines.hosts if lab.variable(host, "resilience_region") == region]
    near, far = sorted(set(lab.members) - {primary}, key=lambda member: (member not in beside, member))
    return {
        "primary": [primary], "near": [near], "far": [far], "region": beside, "repository": lab.group("repositories"),
        "store": lab.group("stores"), "observer": lab.group("observers"),
    }  # fmt: skip

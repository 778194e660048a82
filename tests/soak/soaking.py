# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One round of the soak: the steps, the end of all faults, the operator's recovery, and the judge's reading."""

from __future__ import annotations

import collections
import contextlib
import functools
import time
import typing as t
from concurrent.futures import Future, ThreadPoolExecutor, wait
from datetime import UTC, datetime
from pathlib import Path

import clients
import histories
import judge
from changes import Changes
from fencers import Fencers, fences
from histories import Step
from judge import Finding, Reading
from lab_hosts import eventually
from layouts import CLIENT
from machines import Machines
from on_call import OnCall, Result, name_of

MONEY = """
SELECT sum(balance), count(*) FILTER (WHERE balance <> 1000 + coalesce(moved, 0)) FROM account LEFT JOIN (
  SELECT id, sum(amount) AS moved
    FROM (SELECT payee, amount FROM transfer UNION ALL SELECT payer, -amount FROM transfer) AS bookings (id, amount)
   GROUP BY id) AS moves USING (id)
"""
#: Sorted, because a restored table may have its rows in another order. pg_dump writes a new key into each dump.
CONTENT = """
exec 2>/tmp/pg_dump.errors
for name in bank shop fleet; do pg_dump --exclude-schema=live --restrict-key=same $name || exit; done | sort | uniq -c
"""
AS_GATEWAY = "curl --silent --fail --max-time 10 localhost:8008/replica"
ROWS = "SELECT count(*), md5(string_agg(one::text, '' ORDER BY one::text)) FROM {} AS one"
#: How the operations begin that every healthy cluster allows.
ALWAYS_POSSIBLE = ("backup", "configure", "rotate_", "site", "switchover", "verify")
#: After these steps, a host's kernel may answer no other host.
HIDING = ("off", "cut", "part", "wipe", "old_disk")
#: How often the operator begins such an operation again.
TRIES = 3
#: A member that `status` calls healthy has caught up within this time.
HEALTHY_SECONDS = 60
#: After a fault, a run may wait for a host. The history then goes on beside it.
PATIENCE_SECONDS = 100


class Table(t.NamedTuple):
    """``columns``: those that a user can write. The first one is a number."""

    database: str
    name: str
    columns: str

    @property
    def restored(self) -> str:
        return f"{self.name}_restored"

    @property
    def mistake(self) -> str:
        return f"DELETE FROM {self.name} WHERE {self.columns.split(',')[0]} % 3 = 0"

    @property
    def put_back(self) -> str:
        missing = f"SELECT {self.columns} FROM {self.restored} EXCEPT SELECT {self.columns} FROM {self.name}"
        return f"INSERT INTO {self.name} ({self.columns}) {missing}; DROP TABLE {self.restored}"


TABLES = {
    "item": Table("shop", "sales.item", "id, purchase, day, pieces, price"),
    "purchase": Table("shop", "sales.purchase", "id, day, party, state"),
    "reading": Table("fleet", "public.reading", "depot, at, litres"),
}


class Unhealthy(Exception):
    """The judge cannot read the cluster."""


class Soak:
    """A lab with its tellers, and what the judge has read there so far."""

    def __init__(self, machines: Machines, tellers: clients.Tellers) -> None:
        self.machines, self.tellers, self.changes = machines, tellers, Changes(machines.lab)
        # Two, so that a restore of the first round can leave one of them behind.
        self.readings = [self.reading(), self.reading()]
        self.rows = {one: self.ask(self.primary(), ROWS.format(one.name), one.database) for one in TABLES.values()}

    def primary(self) -> str:
        if (primary := self.machines.primary()) is None:
            raise Unhealthy(f"the cluster does not have one primary: {self.machines.roles()}")
        return primary

    def ask(self, member: str, statement: str, database: str = "postgres") -> str:
        if (answer := self.machines.sql(member, statement, database)) is None:
            raise Unhealthy(f"{member} does not answer {statement}")
        return answer

    def reading(self) -> Reading:
        """:raises Unhealthy: clients do not commit, or a standby does not follow the primary or gets no client."""
        # A restore's target has microseconds.
        now = round(time.time(), 3)
        primary, members = self.primary(), self.machines.lab.members
        # Without the members' tellers, the judge could not find a second primary.
        for host in (CLIENT, primary):
            if not eventually(functools.partial(self.tellers.served, host, since=now), seconds=HEALTHY_SECONDS):
                raise Unhealthy(f"no transfer of the teller on {host} is acknowledged")
        lsn = self.ask(primary, "SELECT pg_current_wal_lsn()")
        follow = f"SELECT application_name FROM pg_stat_replication WHERE replay_lsn >= '{lsn}'"
        if not eventually(lambda: {primary, *self.ask(primary, follow).split()} >= {*members}, seconds=HEALTHY_SECONDS):
            raise Unhealthy(f"only {self.ask(primary, follow).split()} follow {primary}")
        for standby in set(members) - {primary}:
            if not eventually(functools.partial(self.machines.said, standby, AS_GATEWAY), seconds=HEALTHY_SECONDS):
                raise Unhealthy(f"the health agent of {standby} keeps gateways away")
        content = {member: self.content(member) for member in members}
        return Reading(now, self.transfers(primary), {member: self.money(member) for member in members}, content)

    def content(self, member: str) -> frozenset[str]:
        if not (dump := self.machines.said(member, CONTENT)):
            raise Unhealthy(f"pg_dump fails on {member}: {self.machines.said(member, 'cat /tmp/pg_dump.errors')}")
        return frozenset(dump.splitlines())

    def transfers(self, member: str) -> frozenset[str]:
        return frozenset(self.ask(member, "SELECT id FROM transfer", "bank").split())

    def money(self, member: str) -> tuple[int, int]:
        total, differing = self.ask(member, MONEY, "bank").split("|")
        return int(total), int(differing)


class Round:
    """Writes its timeline and the output of its runs into ``folder``."""

    def __init__(self, soak: Soak, folder: Path) -> None:
        folder.mkdir(parents=True)
        self._soak, self._machines = soak, soak.machines
        self._page, self._begun = folder / "timeline.md", time.monotonic()
        self._on_call = OnCall(soak.machines, folder, self.note)
        self._on_call.targets = {target(one): one.time for one in soak.readings}
        self._hosts = hosts_by_role(soak.machines, soak.primary())
        self._fencers = Fencers(soak.machines)
        #: The hosts that a step has switched off, or hidden from another host.
        self._hidden: set[str] = set()
        self._background, self._begun_runs = ThreadPoolExecutor(), list[Future[Result]]()
        self._until_judged = contextlib.ExitStack()
        self._copied: list[str] = []
        self._found: list[Finding] = []
        self._postponed: list[str] = []
        self._unrestored: set[Table] = set()
        self._patience: float | None = None
        self._lasting: set[tuple[str, ...]] = set()
        #: The faults, operations and mistakes that had an effect.
        self.counted = 0

    @property
    def passed(self) -> dict[str, int]:
        """By playbook or runbook: the number of its runs that passed."""
        return collections.Counter(sorted(run.playbook for run in self._on_call.runs if run.passed))

    def note(self, text: str) -> None:
        line = f"| {time.monotonic() - self._begun:.0f} | {' '.join(text.replace('|', '/').split())} |"
        print(f"  {line[:200]}\n", end="", flush=True)
        with self._page.open("a", encoding="utf-8") as page:
            print(line, file=page)

    def play(self, steps: t.Sequence[Step]) -> list[Finding]:
        begun = time.time()
        roles = ", ".join(f"{role}: {' '.join(hosts)}" for role, hosts in self._hosts.items())
        head = f"# {histories.written(steps)}\n\nBegun {datetime.now(UTC):%F %T} UTC. {roles}.\n\n"
        self._page.write_text(f"{head}| second | event |\n|---|---|\n", encoding="utf-8")
        for step in steps:
            if step.verb == "old_disk":
                self._copied = self._hosts[step.targets[0]]
                self._machines.copy_disk(*self._copied)
        with self._until_judged:
            # Even after an error, no run of this round may reach the next lab.
            self._until_judged.enter_context(self._background)
            self._until_judged.callback(self._on_call.leave)
            for step in steps:
                time.sleep(step.after)
                self.note(f"**{step}**")
                self._do(step)
            self._wait()
            self._end_faults()
            self.counted += sum(run.result().acted for run in self._begun_runs)
            found = list(dict.fromkeys([*self._judged(), *self._judged_fences(begun)]))
        for finding in found:
            self.note(f"**Finding, {finding.kind}:** {finding.text}")
        if found:
            self._machines.keep_logs(self._page.parent)
        return found

    def _do(self, step: Step) -> None:
        match step.verb:
            case "wait":
                self._wait()
                if self._on_call.calm and (primary := self._machines.primary()):
                    self._hosts = hosts_by_role(self._machines, primary)
            case "delay":
                self._until_judged.enter_context(self._machines.delay(*self._hosts["region b"]))
            case "client":
                [host] = self._hosts[clients.NUISANCES[step.targets[0]][0]]
                clients.start_nuisance(self._machines, host, *step.targets)
            case "mistake":
                table, primary = TABLES[step.targets[0]], self._machines.primary() or self._hosts["primary"][0]
                self.counted += self._machines.sql(primary, table.mistake, table.database, seconds=10) is not None
            case "advice" | "failover":
                self._start(self._on_call.follow, self._command(step))
            case "restore":
                self._judge_what_a_restore_hides()
                self._start(self._restore, self._command(step))
            case "restore_table":
                self._start(functools.partial(self._compare, TABLES[step.targets[0]]), self._command(step))
            case verb if verb in histories.OPERATIONS:
                self._start(self._operate, self._command(step))
            case _fault:
                self._break(step)

    def _break(self, step: Step) -> None:
        if step.targets != ("store",):
            self._on_call.disturb()
            self._patience = PATIENCE_SECONDS
        if step.verb == "cancel":
            self.counted += not all(run.done() for run in self._begun_runs)
            self._on_call.cancel()
            return
        if step.verb in histories.OF_FAST_FAILOVER:
            getattr(self._fencers, step.verb)(*step.targets)
            return
        hosts = (
            self._copied if step.verb == "old_disk" else [host for role in step.targets for host in self._hosts[role]]
        )
        self.note(f"{step.verb} {', '.join(hosts)}")
        self.counted += self._hits(step.verb, hosts)
        self._hidden.update(hosts if step.verb in HIDING else ())
        getattr(self._machines, step.verb)(*hosts)

    def _hits(self, verb: str, hosts: list[str]) -> bool:
        """Whether this is a fault, is not in effect already, and finds a host that runs."""
        if verb in histories.ENDS.values():
            self._lasting -= {(fault, *hosts) for fault, end in histories.ENDS.items() if end == verb}
            return False
        if (verb, *hosts) in self._lasting:
            return False
        if verb in histories.ENDS:
            self._lasting.add((verb, *hosts))
        alive = "pgrep --exact postgres" if verb == "crash" else "true"
        return any(self._machines.said(host, alive, seconds=10, user="root") is not None for host in hosts)

    def _command(self, step: Step) -> str:
        if step.verb == "advice":
            return self._on_call.command("detect")
        if step.verb == "restore":
            reading = self._soak.readings[max(0, len(self._soak.readings) - 1 - int(step.targets[0]))]
            return self._on_call.command("restore", restore_type="time", restore_target=target(reading))
        if step.verb == "restore_table":
            return self._restore_table(TABLES[step.targets[0]])
        return f"{self._on_call.command(step.verb)} {self._soak.changes.prepare(step.verb, *step.targets)}"

    def _start(self, work: t.Callable[[str], Result], command: str) -> None:
        self._begun_runs.append(self._background.submit(work, command))

    def _operate(self, command: str) -> Result:
        calm, name = self._on_call.calm, name_of(command)
        if (result := self._on_call.run(command)).passed:
            self._finish(name)
        elif calm and name.startswith(ALWAYS_POSSIBLE):
            self._postponed.append(command)
        return result

    def _restore(self, command: str) -> Result:
        if not (result := self._on_call.run(command)).passed and self._on_call.had_to_pass:
            self._found.append(Finding("advice", f"restore fails on a healthy cluster: {result.error}"))
        return result

    def _judge_what_a_restore_hides(self) -> None:
        """Earlier steps may have lost transfers. After the restore, those must be gone anyway."""
        if all(run.done() for run in self._begun_runs):
            self._found += self._judged_by_the_primary(HEALTHY_SECONDS if self._on_call.calm else 3)

    def _finish(self, operation: str) -> None:
        self._soak.changes.finish(operation)
        verify = self._on_call.command("verify")
        if operation == "rotate_repository_key" and not self._on_call.run(verify).passed:
            if self._on_call.had_to_pass:
                self._found.append(Finding("advice", f"verify fails after {operation} has passed"))
            self._postponed.append(verify)

    def _compare(self, table: Table, command: str) -> Result:
        """A later step may take the restored table away, so it is compared at once."""
        if (result := self._on_call.run(command)).passed and (primary := self._machines.primary()):
            ask = functools.partial(self._machines.sql, primary, database=table.database)
            missing = self._on_call.runs[-1].alone and ask(f"SELECT to_regclass('{table.restored}')") == ""
            if missing or ask(ROWS.format(table.restored)) not in (None, self._soak.rows[table]):
                self._found.append(Finding("wrong verdict", f"{table.restored} does not have the rows of its time"))
        elif not result.passed and self._on_call.had_to_pass:
            # The end of the round restores the table again, as after a user's mistake.
            self._unrestored.add(table)
        return result

    def _wait(self) -> None:
        wait(self._begun_runs, timeout=self._patience)

    def _restore_table(self, table: Table) -> str:
        moment = target(self._soak.readings[-1])
        return self._on_call.command("restore_table", table=f"{table.database}.{table.name}", restore_time=moment)

    def _end_faults(self) -> None:
        self.note("**All faults end**")
        self._on_call.disturb()
        self._fencers.end_faults()
        self._machines.end_faults()
        clients.end_nuisances(self._machines)
        self._on_call.faults_ended = True

    def _judged(self) -> list[Finding]:
        try:
            if not (unhealthy := self._on_call.recover() or self._postponed_done()):
                self._found += [finding for table in TABLES.values() for finding in self._mistake_undone(table)]
                self._soak.readings.append(self._soak.reading())
                return self._found + self._judge(self._soak.readings)
        except Unhealthy as error:
            unhealthy = [Finding("wrong verdict", f"status passed, but {error}")]
        return self._found + unhealthy + self._judged_by_the_primary(HEALTHY_SECONDS)

    def _judged_fences(self, since: float) -> list[Finding]:
        try:
            events = self._fencers.events(since)
        except ConnectionError as error:
            return [Finding("unknown fences", str(error))]
        for one in events:
            self.note(f"the fast failover on {one.observer} had recorded {one.kind} in second {one.time - since:.1f}")
        return list(judge.of_fences(self._soak.tellers.transfers(), list(fences(events)), self._hidden))

    def _judged_by_the_primary(self, seconds: float) -> list[Finding]:
        """Count the rows on the primary, if it commits within this time. Otherwise, it may be a replaced primary."""
        now = time.time()
        try:
            primary = self._soak.primary()
            if not eventually(lambda: self._soak.tellers.served(primary, since=now), seconds=seconds):
                return []
            reading = Reading(now, self._soak.transfers(primary), {primary: self._soak.money(primary)}, content={})
        except Unhealthy:
            return []
        return self._judge([*self._soak.readings, reading])

    def _judge(self, readings: t.Sequence[Reading]) -> list[Finding]:
        return judge.findings(self._soak.tellers.transfers(), self._on_call.runs, readings)

    def _postponed_done(self) -> list[Finding]:
        """Clients or the object store may be in the way of planned work. Without them, it must succeed."""
        for command in self._postponed:
            # The advice may end with another playbook, such as a rotation that was due.
            for _once in range(TRIES):
                result = self._on_call.follow(command)
                if [run for run in self._on_call.runs if run.playbook == name_of(command)][-1].passed:
                    break
            else:
                return [Finding("advice", f"{name_of(command)} fails on a healthy cluster: {result.error}")]
            self._finish(name_of(command))
        return self._on_call.recover() if self._postponed else []

    def _mistake_undone(self, table: Table) -> list[Finding]:
        """Only the user knows of a mistake, so `status` gives no advice for it."""
        ask = functools.partial(self._soak.ask, self._soak.primary(), database=table.database)
        if table in self._unrestored or ask(ROWS.format(table.name)) != self._soak.rows[table]:
            ask(f"DROP TABLE IF EXISTS {table.restored}")
            if not (result := self._on_call.follow(self._restore_table(table))).passed:
                return [Finding("advice", f"the advice does not lead to the restored table: {result.error}")]
        if ask(f"SELECT to_regclass('{table.restored}')"):
            if ask(ROWS.format(table.restored)) != self._soak.rows[table]:
                return [Finding("wrong verdict", f"{table.restored} does not have the rows of its time")]
            ask(table.put_back)
        return []


def target(reading: Reading) -> str:
    return f"{datetime.fromtimestamp(reading.time, UTC):%F %T.%f}+00"


def hosts_by_role(machines: Machines, primary: str) -> dict[str, list[str]]:
    """``near``: the standby in the primary's region, if there is one. ``region``: all hosts of that region."""
    lab = machines.lab
    regions = {host: lab.variable(host, "resilience_region") for host in machines.hosts}
    beside = [host for host in regions if regions[host] == regions[primary]]
    standbys = sorted(set(lab.members) - {primary}, key=lambda member: (member not in beside, member))
    return {
        "primary": [primary], "near": standbys[:1], "far": standbys[1:], "region": beside,
        "repository": lab.group("repositories"), "store": lab.group("stores"), "observer": [CLIENT],
        "region b": [host for host in regions if regions[host] == "b"],
    }  # fmt: skip

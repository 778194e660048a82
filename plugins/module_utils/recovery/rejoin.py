# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Brings a member with data back to the cluster, as recovery/rejoin_rules.py decides.

The member's unit is masked while its data change. It is unmasked only when the member can start as nothing but a
standby. A state file records what an interrupted run had begun, because the data do not show a half-done rewind.
"""

from __future__ import annotations

import json
import re
import time
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.operation_lock import alone
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.slots import slot_name
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline, Wait, poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number, lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    controldata_facts,
    demotion,
    diverged,
    fencing,
    hanging_peers,
    history_rules,
    restore,
    standby_backup,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.following_rules import (
    OF_HOST,
    Obstacle,
    obstacle,
    on_one_timeline,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.rejoin_rules import (
    NO_DATA,
    Decision,
    Method,
    Remains,
    Source,
    beyond,
    decide,
    forks_ahead,
    leads_to,
    own_history,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.server_log import ServerLog
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.upstream import Primary, find
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

STATE = Path("/var/lib/fraiseql-resilience/rejoin.json")
#: Beside it: what a run has set aside. The playbook removes it once it has signed a verdict about these rows.
UNREPORTED = "set-aside.json"
#: A primary that does not answer for this many seconds is not only busy.
BUSY_SECONDS = 120.0
#: psql's exit code if it has no connection to the server.
NO_CONNECTION = 2
POLL_SECONDS = 0.25
#: A standby tries the archive and the primary again after five seconds. So an error in its log counts if replay has
#: stood still for longer.
STALLED_SECONDS = 8.0
#: A segment in the title of the process that replays WAL.
SEGMENT = re.compile(r"recovering ([0-9A-F]{24})")

#: The control file's states for a server that ended as a standby. With any other state, it may have written its own
#: WAL.
STANDBY_STATES = ("in archive recovery", "shut down in recovery")

#: Whether it is in recovery, whether it streams, its timeline, the end of its WAL.
RUNNING = """
SELECT pg_is_in_recovery() || '|' || EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming') || '|' ||
       greatest((SELECT received_tli FROM pg_stat_wal_receiver), (SELECT timeline_id FROM pg_control_checkpoint()),
                (SELECT min_recovery_end_timeline FROM pg_control_recovery())) || '|' ||
       CASE WHEN pg_is_in_recovery()
            THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) ELSE pg_current_wal_lsn() END
"""
REPLAY = "SELECT pg_last_wal_replay_lsn() || '|' || pg_is_wal_replay_paused()"


def look(member: t.Mapping[str, t.Any], *, run: Runner) -> Remains:
    """The state of the member, whether its server runs or not."""
    begun_before = read_state().get("begun")
    control = controldata_facts.read(member, run=run)
    if control is None:
        interrupted = restore.read_state().get("state") == "restoring"
        return Remains(member["name"], False, unfinished=begun_before or ("restore" if interrupted else None))
    # A restore writes the control file last, so data with a control file are complete.
    unfinished = begun_before if begun_before == "rewind" else None
    copied = controldata_facts.is_copy(member)
    known = Remains(member["name"], True, unfinished=unfinished, system_id=control.system_id, copied=copied)
    known = known._replace(data_timeline=control.newest.timeline, damaged=control.damaged)
    running = _running(member, run)
    if running is not None:
        in_recovery, streams, timeline, end = running
        own = known._replace(in_recovery=in_recovery, streams=streams, timeline=timeline, end_lsn=end)
    else:
        own = known._replace(
            shut_down=control.shut_down,
            timeline=control.newest.timeline,
            end_lsn=lsn_text(control.newest.lsn),
            ended_as_primary=control.state not in STANDBY_STATES,
        )
    if not (own.streams or own.ended_as_primary or copied):
        own = own._replace(timeline=max(own.timeline or 0, _received_timeline(member, control)))
    try:
        return own._replace(history=controldata_facts.own_history(member, own.timeline or 1))
    except UnknownError:
        # Without its history, nothing shows how far the member's WAL belongs to the cluster's history.
        return own._replace(timeline=None, end_lsn=None, reached=(own.timeline or 1, lsn_number(own.end_lsn or "0/0")))


def _received_timeline(member: t.Mapping[str, t.Any], control: controldata_facts.ControlData) -> int:
    """The timeline of a standby's newest WAL. 0 if its data are past the fork: then a failed start fetched that WAL."""
    timeline = controldata_facts.written_timeline(member)
    try:
        received = Source(member["name"], control.system_id, timeline, controldata_facts.own_history(member, timeline))
    except UnknownError:
        return 0
    return timeline if leads_to(received, *control.newest) else 0


def witness(
    member: t.Mapping[str, t.Any], remains: Remains, source: Source, *, run: Runner
) -> history_rules.Witness | None:
    """The member with its commits, if it has a history of its own."""
    fork = own_history(remains, source)
    if fork is None:
        return None
    commits = diverged.read(member, fork.lsn, remains.timelines, run=run).commits
    return history_rules.Witness(member["name"], history_rules.MEMBER, remains.timeline or 0, commits)


def plan(member: t.Mapping[str, t.Any], primary: Primary, *, accept_loss: bool) -> Decision:
    """Decide how the member returns. Changes nothing.

    :raises RefusedError: the member has commits on a history of its own, and their loss is not accepted.
    """
    remains = look(member, run=primary.run)
    if not remains.has_data and not remains.unfinished:
        # A new host may not be able to log in to the primary yet.
        return NO_DATA
    source = primary.identify()
    if remains.damaged and remains.system_id != source.system_id:
        raise controldata_facts.unreadable(member, "its checksum and its system identifier are wrong")
    decision = decide(remains, source)
    own = None if accept_loss else witness(member, remains, source, run=primary.run)
    if own is not None and own.commits != 0:
        raise history_rules.refusal(source.name, source.timeline, [own])
    for fork in forks_ahead(remains, source, decision):
        if diverged.read(member, fork.lsn, {fork.parent}, run=primary.run).may_have_commits:
            return beyond(fork, source, decision)
    return decision


def act(
    member: t.Mapping[str, t.Any],
    primary: Primary,
    decision: Decision,
    timeouts: t.Mapping[str, float],
    *,
    keep: bool,
    defer: bool,
) -> dict[str, t.Any]:
    """Apply the decision. If a gentler method fails because of the member's data, restore the member.

    :param timeouts: seconds: ``stop``, ``rewind``, ``restore``, ``follow``.
    :param keep: first save the WAL and the rows that only this member has.
    :param defer: end before a restore, with ``deferred`` in the result.
    :raises UnknownError: the member does not stream, and a restore would not help or did not.
    """
    run, method = primary.run, decision.method
    fork_lsn = decision.fork_lsn if read_state().get("begun") is None else None
    diverged.stop(run)
    if keep:
        diverged.demand_room(member, fork_lsn, run=run)
    if method in (Method.START, Method.REWIND) or fork_lsn is not None:
        _stop(member, timeouts["stop"], run)
    done = {**_remembered(_set_aside(member, fork_lsn, decision.timelines, keep, run)), "tried": [], "deferred": False}
    if method is not Method.RESTORE:
        problem = _rewind(member, primary, timeouts["rewind"]) if method is Method.REWIND else None
        problem = problem or _follow(member, primary, timeouts["follow"])
        if problem is None:
            return {**done, "method": method.value}
        problem = on_one_timeline(problem) if decision.same_timeline else problem
        if not problem.of_data:
            raise _not_following(member, problem, done)
        done["tried"] = [f"{method.value}: {problem.reason}"]
    if not defer:
        _restore(member, primary, timeouts)
        if problem := _follow(member, primary, timeouts["follow"]):
            raise _not_following(member, problem, done, "was restored but does not stream")
    return {**done, "method": Method.RESTORE.value, "deferred": defer}


def keep_before_patroni(member: t.Mapping[str, t.Any], *, run: Runner) -> None:
    """Save what only this stopped member has, because Patroni is about to overwrite it.

    :raises ResilienceError: another operation uses the data, the primary does not answer, or the rows cannot be saved.
    """
    with alone("data", "the rescue of rows", wait=BUSY_SECONDS):
        decision = plan(member, _primary(member, run), accept_loss=True)
        diverged.demand_room(member, decision.fork_lsn, run=run)
        _remembered(_set_aside(member, decision.fork_lsn, decision.timelines, True, run))


def keep_before_rebuild(member: t.Mapping[str, t.Any], *, run: Runner) -> bool:
    """The same for a member whose Patroni runs, and has not rewound it. Returns whether Patroni was restarted."""
    if plan(member, _primary(member, run), accept_loss=True).fork_lsn is None:
        return False
    _stop(member, BUSY_SECONDS, run)
    try:
        keep_before_patroni(member, run=run)
    except ResilienceError as error:
        # Also a refusal now leaves Patroni stopped.
        error.changed = True
        raise
    fencing.undo_host(member, check_mode=False, run=run)
    run(["systemctl", "start", member["unit"]], timeout=BUSY_SECONDS)
    return True


def _primary(member: t.Mapping[str, t.Any], run: Runner) -> Primary:
    source = poll(lambda: find(member, run=run), timeout=BUSY_SECONDS, interval=1, what="the primary answers")
    return Primary.of(member, source.name, run=run)


def _not_following(
    member: t.Mapping[str, t.Any], problem: Obstacle, done: t.Mapping[str, t.Any], what: str = "does not stream"
) -> UnknownError:
    kept = f". {done['kept_rows']} rows that only it had are in {done['kept']}" if done["kept"] else ""
    return UnknownError(
        f"{member['name']} {what}: {problem.reason}{kept}",
        changed=True,
        next_step="correct this cause, then run the playbook rejoin. The playbook site corrects settings and logins. If"
        f" the data of {member['name']} are damaged, first stop PostgreSQL there and move {member['data_dir']} away",
        next_playbook="detect",
    )


def _stop(member: t.Mapping[str, t.Any], timeout: float, run: Runner) -> None:
    fencing.by_host(member, timeout, check_mode=False, run=run)
    restore.Place.of(member).forget_killed()


def _set_aside(
    member: t.Mapping[str, t.Any], fork_lsn: str | None, timelines: t.Collection[int], keep: bool, run: Runner
) -> dict[str, t.Any]:
    """Save what only the stopped member has, and describe it as the module's result does."""
    nothing = {"kept": None, "kept_transactions": 0, "kept_rows": 0, "kept_changes": False}
    if fork_lsn is None:
        return nothing
    remains, timeline = look(member, run=run), max(timelines)
    reading = diverged.read(member, fork_lsn, timelines, run=run)
    if reading.gap == diverged.NO_WAL:
        return nothing
    # The server that reads the rows stays on the timeline of the control file.
    with_rows = remains.data_timeline == timeline
    unread = f"its data are not on timeline {timeline}, so its rows are only in that WAL"
    uncounted = reading.gap or (unread if keep and reading.commits and not with_rows else "")
    # That server makes a standby's data look like a primary's, and writes commits. So the first run's record counts.
    first = next((one for one in unreported() if one["fork_lsn"] == fork_lsn), None) or {
        "was_primary": remains.ended_as_primary,
        "waited": remains.ended_as_primary and _waited(member, reading, run),
    }
    found = {
        **nothing,
        "kept_transactions": reading.written.transactions if keep else reading.commits or 0,
        "kept_changes": reading.commits != 0,
        "uncounted": uncounted,
        "fork_lsn": fork_lsn,
        "timeline": timeline,
        "was_primary": bool(first.get("was_primary")),
        "waited": first["waited"],
    }
    if not keep:
        return found
    if not reading.failed:
        _remembered(found)
    folder, rows = diverged.keep(member, fork_lsn, reading, with_rows=with_rows, run=run)
    return {**found, "kept": folder, "kept_rows": rows}


def _remembered(set_aside: dict[str, t.Any]) -> dict[str, t.Any]:
    """What this run has set aside, or else what an earlier run has that did not end."""
    earlier = unreported()
    if not set_aside["kept_changes"]:
        return earlier[-1] if earlier else set_aside
    same = [one for one in earlier if one["fork_lsn"] == set_aside["fork_lsn"]]
    # The server that has read the rows may have recycled WAL that the earlier run has counted.
    most = max([set_aside, *same], key=lambda one: (one["kept_rows"], one["kept_transactions"]))
    others = [one for one in earlier if one not in same]
    owned_files.write(STATE.with_name(UNREPORTED), json.dumps([*others, most]) + "\n")
    return most


def unreported() -> list[dict[str, t.Any]]:
    """What runs without a signed verdict have set aside on this member, as the module's result describes it."""
    return list(json.loads(owned_files.read(STATE.with_name(UNREPORTED)) or "[]"))


def _waited(member: t.Mapping[str, t.Any], reading: diverged.Reading, run: Runner) -> bool:
    """Whether the member's commits after the fork waited for a synchronous standby, by its settings and its WAL."""
    server = [f"{member['bin_dir']}/postgres", f"--config-file={member['config_dir']}/postgresql.conf"]
    # PostgreSQL only accepts -C as the first option.
    names, level = (
        run([server[0], "-C", name, server[1]], timeout=10, user=member["os_user"], check=False).stdout.strip()
        for name in ("synchronous_standby_names", "synchronous_commit")
    )
    return bool(names) and level not in ("off", "local") and not reading.answered


def read_state() -> dict[str, t.Any]:
    """What an earlier run began and did not finish; empty if there is nothing."""
    try:
        state: dict[str, t.Any] = json.loads(owned_files.read(STATE) or "{}")
    except ValueError:
        return {}
    return state


def _begin(what: str) -> None:
    owned_files.write(STATE, json.dumps({"begun": what}) + "\n")


def _rewind(member: t.Mapping[str, t.Any], primary: Primary, timeout: float) -> Obstacle | None:
    """Run pg_rewind. Returns None, or why it failed. Once it has begun, the data are of use only for a restore."""
    argv = [
        f"{member['bin_dir']}/pg_rewind", "--target-pgdata", member["data_dir"],
        "--source-server", primary.conninfo(application_name=f"rewind-{member['name']}"),
        "--config-file", f"{member['config_dir']}/postgresql.conf", "--restore-target-wal",
    ]  # fmt: skip
    signal = Path(member["data_dir"]) / "standby.signal"
    try:
        # Before PostgreSQL 16, pg_rewind reads the primary's timeline from its control file, which is old until a
        # checkpoint.
        _insist(lambda: primary.ask("CHECKPOINT", timeout=timeout), BUSY_SECONDS, f"{primary.name} has a checkpoint")
    except (CommandError, UnknownError) as error:
        return Obstacle(_said(error))
    _begin("rewind")
    # pg_rewind first runs crash recovery, which refuses to start with this file.
    owned_files.remove(signal)
    try:
        primary.run(argv, timeout=timeout, user=member["os_user"])
    except CommandError as error:
        return Obstacle(_said(error), of_data=not OF_HOST.search(error.stderr_tail))
    owned_files.write(signal)
    owned_files.remove(STATE)
    return None


def _said(error: CommandError | UnknownError) -> str:
    return f"{error.message}: {error.stderr_tail.strip()[-500:]}" if isinstance(error, CommandError) else error.message


def _restore(member: t.Mapping[str, t.Any], primary: Primary, timeouts: t.Mapping[str, float]) -> None:
    run = primary.run
    request = standby_backup.chosen(
        member, restore.Request("standby", delta=True, keep=False), primary.identify(), run=run
    )
    _stop(member, timeouts["stop"], run)
    _begin("restore")
    client = Client(run, member["stanza"], user=member["os_user"])
    restore.restore(restore.Place.of(member), request, client, timeouts["restore"], run)
    owned_files.remove(STATE)


def _follow(member: t.Mapping[str, t.Any], primary: Primary, timeout: float) -> Obstacle | None:
    """Start the member as a standby if it is down, and wait until it streams on the primary's timeline.

    Returns None, or the problem.
    """
    run, slot = primary.run, slot_name(member["name"])
    try:
        _insist(lambda: primary.renew_slot(slot), timeout, f"{primary.name} has the slot {slot}")
        fencing.undo_host(member, check_mode=False, run=run)
        hanging_peers.get_past(member, check_mode=False, run=run)
        log = ServerLog.of(member, run)
        if _is_down(member, run):
            demotion.prepare(member)
            run(["systemctl", "start", "--no-block", member["unit"]], timeout=10)
        problem = _awaited(member, primary, log, timeout)
        if problem is None:
            demotion.start_as_standby(member, timeout, check_mode=False, run=run)
    except (CommandError, UnknownError) as error:
        return Obstacle(_said(error))
    return problem


def _awaited(member: t.Mapping[str, t.Any], primary: Primary, log: ServerLog, timeout: float) -> Obstacle | None:
    """Wait until the member streams, or cannot. The time does not count while its replay advances."""
    run, before, later = primary.run, "", log
    deadline, stalled = Deadline(timeout), Deadline(STALLED_SECONDS)
    with Wait(timeout) as wait:
        while True:
            position, paused = _replay(member, run)
            if paused:
                found = obstacle(log.tail())
                return found._replace(of_data=False) if found.lasts else Obstacle("its replay is paused")
            if _streams(member, primary):
                return None
            if position and position != before:
                before, deadline, stalled = position, Deadline(timeout), Deadline(STALLED_SECONDS)
                # Replay has overcome the errors before its last step.
                log, later = later, ServerLog.of(member, run)
            ended = deadline.expired() or _is_down(member, run)
            if (ended or stalled.expired()) and ((found := obstacle(log.read())).lasts or ended):
                return found
            wait.tell(f"until {member['name']} streams")
            time.sleep(POLL_SECONDS)


def _streams(member: t.Mapping[str, t.Any], primary: Primary) -> bool:
    running = _running(member, primary.run)
    if running is None or not (running[0] and running[1]):
        return False
    try:
        return running[2] == primary.identify().timeline
    except UnknownError:
        return False  # A primary that is busy for a moment is no reason to give up a standby that streams.


def _replay(member: t.Mapping[str, t.Any], run: Runner) -> tuple[str, bool]:
    """How far replay is, and whether it is paused. Until the server answers, its process title tells the segment."""
    try:
        position, _bar, paused = LocalServer.of(member, run).value(REPLAY).partition("|")
    except CommandError:
        return max(SEGMENT.findall(_titles(restore.Place.of(member).running())), default=""), False
    return position, paused == "true"


def _titles(postmaster: int | None) -> str:
    try:
        children = Path(f"/proc/{postmaster}/task/{postmaster}/children").read_text(encoding="utf-8").split()
        return " ".join(Path(f"/proc/{pid}/cmdline").read_text(encoding="utf-8", errors="replace") for pid in children)
    except OSError:
        return ""  # There is no server, or one of its processes has just ended.


def _is_down(member: t.Mapping[str, t.Any], run: Runner) -> bool:
    """Whether the unit neither runs nor waits for its start."""
    said = run(["systemctl", "show", "--property=ActiveState,Job", member["unit"]], timeout=10).stdout
    state = dict(line.partition("=")[::2] for line in said.splitlines())
    return state.get("ActiveState") in demotion.DOWN and not state.get("Job")


def _insist(ask: t.Callable[[], object], timeout: float, what: str) -> None:
    """Repeat a request that a busy primary does not answer. That is no reason to restore a member.

    :raises CommandError: the primary refuses the request.
    :raises UnknownError: it did not answer within ``timeout`` seconds.
    """

    def answered() -> bool | None:
        try:
            ask()
        except CommandError as error:
            if error.rc not in (None, NO_CONNECTION):
                raise
            return None
        return True

    poll(answered, timeout=timeout, interval=POLL_SECONDS, what=what)


def _running(member: t.Mapping[str, t.Any], run: Runner) -> tuple[bool, bool, int, str] | None:
    """What the running server reports; None if it does not answer."""
    try:
        in_recovery, streams, timeline, end = LocalServer.of(member, run).value(RUNNING).split("|")
    except (CommandError, ValueError):
        return None
    return in_recovery == "true", streams == "true", int(timeline), end

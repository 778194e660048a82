# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The phases T0 … T11 of a recovery (its chain), from the probe's ledger and from marks.

T1, T2, T7 and T8 are what clients saw: they come from the ledger alone. T3 is when the probe detected the outage. The
others are marks: moments on the observer's monotonic clock, each with an error bound. The RTO is T7 − T1.
"""

from __future__ import annotations

import itertools
import typing as t
from dataclasses import asdict, dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.ledger_rules import NANO, Attempt, Ledger

#: The phases in order, with their names in reports.
PHASES = {
    "t0": "fault",
    "t1": "last_ack",
    "t2": "first_failure",
    "t3": "detected",
    "t4": "fenced",
    "t5": "promote_asked",
    "t6": "writable",
    "t7": "first_ack",
    "t8": "load_back",
    "t9": "redundancy_back",
    "t10": "archiving_back",
    "t11": "new_backup",
}
#: Phases that come from the ledger only; marks for them are ignored.
FELT = ("t1", "t2", "t7", "t8")
#: How many gaps a summary keeps.
GAPS = 20
#: If the probe itself stood still for longer than this, in seconds, its measurements are unknown.
BLIND_LIMIT = 1.0
#: How far the observer's wall clock may move against its monotonic clock, in seconds. NTP slews both clocks alike.
CLOCK_LIMIT = 0.5


@dataclass(frozen=True)
class Gap:
    """No client got a commit acknowledged between ``t1_ns`` and ``t7_ns`` (``None``: up to the end of the ledger).

    ``t2_ns``: the first attempt that ended without an acknowledgement. ``t3_ns``: the probe detected an outage.
    ``t8_ns``: since then every client has got a commit acknowledged again.
    """

    t1_ns: int
    t2_ns: int | None
    t3_ns: int | None
    t7_ns: int | None
    t8_ns: int | None
    seconds: float
    failed: int
    unknown: int

    def as_dict(self) -> dict[str, t.Any]:
        return asdict(self)

    @classmethod
    def of(cls, given: t.Mapping[str, t.Any]) -> Gap:
        return cls(**{name: given[name] for name in cls.__dataclass_fields__})


@dataclass(frozen=True)
class Mark:
    """A moment on the observer's monotonic clock: ``monotonic_ns``, plus or minus ``error_seconds``."""

    monotonic_ns: int
    error_seconds: float = 0.0
    source: str = ""


def gaps(ledger: Ledger) -> list[Gap]:
    """The gaps between two acknowledgements of any client, in order of time.

    All gaps that the probe detected as outages are kept, and the longest others, up to ``GAPS`` in total.
    """
    acks = sorted((attempt for attempt in ledger.attempts if attempt.acked), key=lambda one: one.end_ns)
    if not acks:
        return []
    spans: list[tuple[int, int | None]] = [(a.end_ns, b.end_ns) for a, b in itertools.pairwise(acks)]
    end_ns = _end(ledger)
    spans.append((acks[-1].end_ns, None))
    by_length = sorted(spans, key=lambda span: (span[1] or end_ns) - span[0], reverse=True)
    moments = [outage["t3_ns"] for outage in ledger.outages]
    kept = {span for span in spans if any(span[0] < moment <= (span[1] or end_ns) for moment in moments)}
    kept.update(by_length[: max(0, GAPS - len(kept))])
    failures = [attempt for attempt in ledger.attempts if not attempt.acked]
    return [_gap(ledger, span, end_ns, acks, failures) for span in sorted(kept, key=lambda span: span[0])]


def _end(ledger: Ledger) -> int:
    """The end of the last attempt or of the run, whichever is later."""
    last = max((attempt.end_ns for attempt in ledger.attempts), default=0)
    return max(last, int((ledger.footer or {}).get("end_ns", 0)))


def _gap(
    ledger: Ledger,
    span: tuple[int, int | None],
    end_ns: int,
    acks: t.Sequence[Attempt],
    failures: t.Sequence[Attempt],
) -> Gap:
    t1_ns, t7_ns = span
    until = end_ns if t7_ns is None else t7_ns
    within = [attempt for attempt in failures if t1_ns < attempt.end_ns <= until]
    detected = [outage["t3_ns"] for outage in ledger.outages if t1_ns < outage["t3_ns"] <= until]
    return Gap(
        t1_ns=t1_ns,
        t2_ns=min((attempt.end_ns for attempt in within), default=None),
        t3_ns=min(detected, default=None),
        t7_ns=t7_ns,
        t8_ns=None if t7_ns is None else _all_back(ledger, acks, t7_ns),
        seconds=(until - t1_ns) / NANO,
        failed=sum(attempt.outcome == "failed" for attempt in within),
        unknown=sum(attempt.outcome == "unknown" for attempt in within),
    )


def _all_back(ledger: Ledger, acks: t.Sequence[Attempt], t7_ns: int) -> int | None:
    waiting = set(range(int(ledger.header.get("clients", 0))))
    for attempt in acks:
        if attempt.end_ns >= t7_ns:
            waiting.discard(attempt.client)
            if not waiting:
                return attempt.end_ns
    return None


def longest_stall_seconds(ledger: Ledger) -> float | None:
    """The longest time that a single client waited for its next acknowledgement."""
    last: dict[int, int] = {}
    longest: int | None = None
    for attempt in ledger.attempts:
        if attempt.acked:
            if attempt.client in last:
                longest = max(longest or 0, attempt.end_ns - last[attempt.client])
            last[attempt.client] = attempt.end_ns
    end_ns = _end(ledger)
    for moment in last.values():
        longest = max(longest or 0, end_ns - moment)
    return None if longest is None else longest / NANO


def blind_seconds(ledger: Ledger) -> float:
    """The longest time in which the probe stood still: no attempt was under way, or its supervisor got no CPU time."""
    spans = sorted((attempt.begin_ns, attempt.end_ns) for attempt in ledger.attempts)
    idle = max((stall["end_ns"] - stall["begin_ns"] for stall in ledger.stalls), default=0)
    if spans:
        covered_to = int(ledger.header.get("begin_ns", spans[0][0]))
        for begin_ns, end_ns in spans:
            idle = max(idle, begin_ns - covered_to)
            covered_to = max(covered_to, end_ns)
        idle = max(idle, _end(ledger) - covered_to)
    return idle / NANO


def wall_clock_moved_seconds(ledger: Ledger) -> float | None:
    """How far the observer's wall clock was set during the run. This affects displayed times, but no duration."""
    begin = ledger.header.get("realtime_minus_monotonic_ns")
    end = (ledger.footer or {}).get("realtime_minus_monotonic_ns")
    return None if begin is None or end is None else abs(end - begin) / NANO


def probe_checks(ledger: Ledger) -> list[Check]:
    """Check that the probe never stood still, and that the observer's wall clock was not set."""
    blind, moved = blind_seconds(ledger), wall_clock_moved_seconds(ledger)
    if blind > BLIND_LIMIT:
        kept = Check("probe_kept_trying", Verdict.UNKNOWN, f"the probe itself stood still for {blind:.3f} s")
    else:
        kept = Check("probe_kept_trying", Verdict.PASSED, f"the probe stood still for {blind:.3f} s at most")
    if moved is None:
        clock = Check("observer_clock", Verdict.UNKNOWN, "the ledger has no clock reading at its end")
    elif moved > CLOCK_LIMIT:
        clock = Check("observer_clock", Verdict.UNKNOWN, f"the observer's wall clock was changed by {moved:.3f} s")
    else:
        clock = Check("observer_clock", Verdict.PASSED, f"the observer's wall clock moved by {moved:.6f} s at most")
    return [kept, clock]


# --- the chain --------------------------------------------------------------------------------------------------------


def read_marks(given: t.Any) -> dict[str, Mark]:
    """Marks by phase: ``t0`` … ``t11`` and ``decided``. Other names are ignored.

    :param given: ``{phase or its name: {"monotonic_ns", "error_seconds", "source"}}``, or a list of such marks with
        ``name`` in each. A mark that is ``None`` could not be placed on the observer's clock and is ignored.
    :raises ValueError: a mark has no ``monotonic_ns``.
    """
    entries = given.items() if isinstance(given, dict) else [(one.get("name"), one) for one in given or []]
    words = {word: phase for phase, word in PHASES.items()}
    marks = {}
    for name, value in entries:
        phase = words.get(name, name)
        if value is None or (phase not in PHASES and phase != "decided"):
            continue
        moment = value.get("monotonic_ns") if isinstance(value, dict) else None
        if moment is None:
            raise ValueError(f"the mark {name!r} has no monotonic_ns")
        marks[phase] = Mark(int(moment), float(value.get("error_seconds") or 0.0), str(value.get("source") or ""))
    return marks


@dataclass(frozen=True)
class Chain:
    """The phases of one recovery.

    ``seconds``: each phase in seconds since ``origin``, or ``None``. ``origin``: T0; without a marked fault T1; without
    an outage the first phase that is known. ``later``: outages after the recovery.
    """

    origin: str
    seconds: dict[str, float | None]
    errors: dict[str, float]
    decided: float | None
    rto_seconds: float | None
    decided_to_first_ack_seconds: float | None
    outage: Gap | None
    later: tuple[Gap, ...] = ()


def after_fault(found: t.Sequence[Gap], marks: t.Mapping[str, Mark]) -> list[Gap]:
    """The gaps that had not ended when the marked fault began. Without a mark, all gaps."""
    fault = marks.get("t0")
    return [gap for gap in found if fault is None or gap.t7_ns is None or gap.t7_ns > fault.monotonic_ns]


def without_earlier_stalls(found: t.Sequence[Gap], marks: t.Mapping[str, Mark]) -> list[Gap]:
    """Leave out shorter gaps without a failed attempt before the gap in which the promotion was requested.

    Clients may work for minutes between a fault and its restore. A slow commit in that time is not the outage.
    """
    asked = marks["t5"].monotonic_ns if "t5" in marks else 0
    own = next((gap for gap in found if gap.t1_ns < asked <= (gap.t7_ns or asked)), None)
    return [
        gap
        for gap in found
        if own is None or gap.t1_ns >= own.t1_ns or gap.seconds >= own.seconds or gap.failed + gap.unknown > 0
    ]


def find_outage(found: t.Sequence[Gap], at_least_seconds: float) -> Gap | None:
    """The first gap that the probe detected as an outage; if it detected none, the longest gap.

    Gaps shorter than ``at_least_seconds`` do not count: they come from the probe's own interval.
    """
    candidates = [gap for gap in found if gap.seconds >= at_least_seconds]
    detected = [gap for gap in candidates if gap.t3_ns is not None]
    if detected:
        return min(detected, key=lambda gap: gap.t1_ns)
    return max(candidates, key=lambda gap: gap.seconds, default=None)


def later_outages(found: t.Sequence[Gap], outage: Gap | None) -> list[Gap]:
    """Outages that were detected after ``outage`` had ended, and in which attempts of clients failed."""
    if outage is None or outage.t7_ns is None:
        return []
    return [gap for gap in found if gap.t3_ns and gap.t1_ns >= outage.t7_ns and gap.failed + gap.unknown > 0]


def build(found: t.Sequence[Gap], marks: t.Mapping[str, Mark], *, at_least_seconds: float) -> Chain:
    """Combine the gaps of the ledger and the marks.

    :param found: see :func:`gaps`.
    :param marks: see :func:`read_marks`. Marks for T1, T2, T7 and T8 are ignored.
    :param at_least_seconds: a shorter gap is not an outage.
    """
    outage = find_outage(without_earlier_stalls(after_fault(found, marks), marks), at_least_seconds)
    moments: dict[str, int] = {phase: mark.monotonic_ns for phase, mark in marks.items() if phase not in FELT}
    errors = {phase: mark.error_seconds for phase, mark in marks.items() if phase not in FELT}
    if outage is not None:
        felt = {"t1": outage.t1_ns, "t2": outage.t2_ns, "t7": outage.t7_ns, "t8": outage.t8_ns}
        moments.update({phase: moment for phase, moment in felt.items() if moment is not None})
        if outage.t3_ns is not None:
            moments["t3"], errors["t3"] = outage.t3_ns, 0.0
    # Without an outage and without a marked fault, count from the first phase that is known.
    seen = sorted(moments.keys() & PHASES.keys(), key=lambda phase: moments[phase])
    origin = next((phase for phase in ("t0", "t1", *seen) if phase in moments), "t1")
    start = moments.get(origin)

    def since(phase: str) -> float | None:
        return None if start is None or phase not in moments else (moments[phase] - start) / NANO

    t1_ns, t7_ns, decided_ns = moments.get("t1"), moments.get("t7"), moments.get("decided")
    return Chain(
        origin=origin,
        seconds={phase: since(phase) for phase in PHASES},
        errors=errors,
        decided=since("decided"),
        rto_seconds=None if t1_ns is None or t7_ns is None else (t7_ns - t1_ns) / NANO,
        decided_to_first_ack_seconds=None if decided_ns is None or t7_ns is None else (t7_ns - decided_ns) / NANO,
        outage=outage,
        later=tuple(later_outages(found, outage)),
    )


def checks(chain: Chain, *, outage_expected: bool, required: t.Sequence[str] = ()) -> list[Check]:
    """Check that the service recovered, that the phases are in order, and that all ``required`` phases are known."""
    found = [_outage_check(chain, outage_expected), _order_check(chain, outage_expected)]
    if chain.later:
        again = max(chain.later, key=lambda gap: gap.seconds)
        since = (again.t1_ns - t.cast(int, t.cast(Gap, chain.outage).t7_ns)) / NANO
        reason = f"the service was down again for {again.seconds:.3f} s, {since:.1f} s after it had recovered"
        found.append(Check("recovery_held", Verdict.FAILED, reason))
    fenced, asked = chain.seconds["t4"], chain.seconds["t5"]
    if fenced is not None and asked is not None:
        slack = chain.errors.get("t4", 0.0) + chain.errors.get("t5", 0.0)
        late = fenced > asked + slack
        found.append(
            Check(
                "fenced_before_promotion",
                Verdict.FAILED if late else Verdict.PASSED,
                f"the old primary was fenced {abs(asked - fenced):.3f} s {'after' if late else 'before'} "
                f"the promotion was requested (error bound {slack:.3f} s)",
            )
        )
    unseen = [phase for phase in required if chain.seconds[phase] is None]
    return found + [
        Check(f"phase_{PHASES[phase]}", Verdict.UNKNOWN, f"the time of phase {phase} ({PHASES[phase]}) is unknown")
        for phase in unseen
    ]


def _outage_check(chain: Chain, expected: bool) -> Check:
    name = "service_recovered"
    if chain.outage is None:
        if expected:
            return Check(name, Verdict.UNKNOWN, "the ledger shows no outage, so there was nothing to recover from")
        return Check(name, Verdict.PASSED, "the probe saw no outage while it ran")
    if chain.outage.t7_ns is None:
        return Check(name, Verdict.FAILED, "no client got a commit acknowledged after the outage")
    if chain.outage.t8_ns is None:
        return Check(name, Verdict.FAILED, "not every client got a commit acknowledged after the outage")
    return Check(name, Verdict.PASSED, f"all clients commit again, after an outage of {chain.rto_seconds:.3f} s")


def _order_check(chain: Chain, outage_expected: bool) -> Check:
    """Find an impossible order: an outage before its fault, or a first commit before the new primary is writable."""
    name = "chain_consistent"
    last_ack = chain.seconds["t1"]
    if chain.origin == "t0" and last_ack is not None and last_ack < -BLIND_LIMIT - chain.errors.get("t0", 0.0):
        reason = f"the outage began {-last_ack:.3f} s before the fault, so the fault did not cause it"
        return Check(name, Verdict.UNKNOWN, reason)
    # If no outage is expected, or if the operation was decided before the outage (a restore), the probe may detect the
    # outage only after the new primary is up.
    felt, decided = chain.seconds["t3"], chain.decided
    noticed_late = not outage_expected or (felt is not None and decided is not None and decided < felt)
    order = ("t0", "t5", "t6", "t7", "t8") if noticed_late else ("t0", "t3", "t5", "t6", "t7", "t8")
    placed = [(phase, value) for phase in order if (value := chain.seconds[phase]) is not None]
    for (earlier, a), (later, b) in itertools.pairwise(placed):
        slack = chain.errors.get(earlier, 0.0) + chain.errors.get(later, 0.0)
        if a > b + slack:
            after = f"{a - b:.3f} s after {later} ({PHASES[later]}), which is impossible"
            return Check(
                name,
                Verdict.UNKNOWN,
                f"{earlier} ({PHASES[earlier]}) was measured {after} (error bound {slack:.3f} s)",
            )
    return Check(name, Verdict.PASSED, "the phases are in the right order")

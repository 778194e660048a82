# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The few lines that end a run: what happened, what clients felt, the verdict, the evidence, the next command."""

from __future__ import annotations

import re
import typing as t
from collections.abc import Iterator, Mapping

#: If a debug task registers this name, or a role's name that ends so, the end of a successful run repeats its message.
OWN_LINES: t.Final = "result_lines"
#: The code of a task that fails only because a runbook waits for a person. The run ends with the question instead.
WAITS: t.Final = "waits_for_person"


class Failure(t.NamedTuple):
    task: str
    next_step: str | None
    next_command: str | None


def of_message(message: t.Any) -> list[str]:
    """The lines of a message of the module debug, without empty ones."""
    return [line for one in (message if isinstance(message, list) else [message]) if (line := str(one or "").strip())]


def of_evidence(report: Mapping[str, t.Any], path: str) -> Iterator[str]:
    """:param report: a sealed report.json."""
    operation = " ".join(filter(None, (report["operation"], report["scenario"])))
    yield f"Verdict: {report['verdict']}, for {operation} of {report['cluster']}"
    if doubts := [check["name"] for check in report["checks"] if check["verdict"] != "passed"]:
        yield f"Not passed: {', '.join(dict.fromkeys(doubts))}"
    if felt := list(_felt(report)):
        yield f"Probe clients: {'; '.join(felt)}"
    yield f"Evidence{'' if report['evidence']['signed'] else ', not signed'}: {path}"


def _felt(report: Mapping[str, t.Any]) -> Iterator[str]:
    """Only figures that were measured."""
    if report["rto_seconds"] is not None:
        yield f"outage of {report['rto_seconds']:.1f} s"
    counts = report["transactions"] or {}
    if None not in (counts.get("failed"), counts.get("unknown")):
        yield f"{counts['failed']} transactions failed, {counts['unknown']} ended in doubt"
    if report["rpo"]["transactions"] is not None:
        yield f"RPO {report['rpo']['transactions']} transactions"


def of_failures(failures: Mapping[str, Failure]) -> Iterator[str]:
    """One line for each task, however many hosts it failed on.

    :param failures: by host, the failure that ended its run.
    """
    for task in dict.fromkeys(one.task for one in failures.values()):
        hosts = ", ".join(host for host, one in failures.items() if one.task == task)
        # Ansible puts the role before the name, and a name begins with its file.
        yield f"Failed on {hosts}: {re.split(' [:|] ', task)[-1]}. The error above says why."
    # A command alone could mislead: its step may say what comes first, or when to run it.
    for step, command in dict.fromkeys((one.next_step, one.next_command) for one in failures.values()):
        if step:
            yield f"Next: {step.rstrip('.')}." + (f"\n  {command}" if command else "")

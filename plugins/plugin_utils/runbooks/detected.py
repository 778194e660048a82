# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result of a detection as lines of text that fit on one screen. No I/O."""

from __future__ import annotations

import typing as t
from collections.abc import Iterator, Mapping, Sequence

#: Number of runbooks to show, and of lines of each kind.
SHOWN, LINES = 3, 4
WITHOUT_RUNBOOK = {
    "site": "This observer is not set up, so it cannot tell which runbook applies. Run the playbook site first:",
    "failover": "No member accepts writes, and no runbook fits. The playbook failover says how to go on:",
    "rejoin": "A member does not follow or serve as it should. The playbook rejoin repairs that, or says how to go on:",
}


def screen(found: Mapping[str, t.Any]) -> list[str]:
    """First the severity, then the likely runbooks, then what could not be seen."""
    runbooks = [*_runbooks(found)]
    return [
        *_severity(found),
        *(["", *runbooks] if runbooks else []),
        *_listed("Wrong too, and no sign of this runbook" if found["ranked"] else "Wrong", found["unexplained"]),
        *_listed("Not seen", found["unseen"]),
        *_listed(
            "Signs that only people can notice", [", ".join(found["left_to_people"])] if found["left_to_people"] else []
        ),
    ]


def _severity(found: Mapping[str, t.Any]) -> Iterator[str]:
    if found["blind"]:
        yield f"{found['cluster']}: the state is unknown. No agent and no member answers this observer"
        return
    level = found["severity"]
    if level is None:
        incomplete = " in what could be seen, and not everything could be seen (unknown)" if found["unseen"] else ""
        yield f"{found['cluster']}: nothing is wrong{incomplete}"
    elif level == found["severity_computed"]:
        yield f"{found['cluster']}: severity {level}"
    else:
        by_facts = found["severity_computed"] or "that nothing is wrong"
        yield f"{found['cluster']}: severity {level}, given by a person; the facts say {by_facts}"
    yield from _cut(found["severity_reasons"])


def _runbooks(found: Mapping[str, t.Any]) -> Iterator[str]:
    playbook = found["next_playbook"]
    if found["ranked"] and playbook != "site":
        yield from _ranking(found)
    if playbook == "runbook":
        first = found["ranked"][0]["runbook"]
        yield f"Read docs/runbooks/{first}.md. Run it; it asks before each decision that is yours:"
    elif playbook:
        yield WITHOUT_RUNBOOK[playbook]
    elif found["ranked"]:
        yield "No runbook fits well enough to run it. Compare the signs, or escalate: docs/how-to/alerting.md"
    elif found["wrong"]:
        yield "No runbook has these signs. All runbooks: docs/runbooks/README.md"
    if playbook:
        yield f"  {found['next_command']}"


def _ranking(found: Mapping[str, t.Any]) -> Iterator[str]:
    after = f"after {found['seconds']:g} s"
    yield f"Recognised {after}:" if found["recognised"] else f"Not recognised {after}; the likely ones:"
    for one in found["ranked"][:SHOWN]:
        yield f"{one['score']:.2f}  {one['runbook']}: {one['title']} ({one['severity_rule']})"
        yield from _marked("for", [*one["signs_for"], *(f"alert {name}" for name in one["alerts"])])
        yield from _marked("against", one["signs_against"])
        yield from _marked("not seen", one["signs_unseen"])
    yield ""


def _marked(word: str, lines: Sequence[str]) -> Iterator[str]:
    if lines:
        yield f"      {word}: " + "; ".join(_shortened(lines))


def _listed(heading: str, lines: Sequence[str]) -> Iterator[str]:
    if lines:
        yield ""
        yield f"{heading}:"
        yield from _cut(lines)


def _cut(lines: Sequence[str]) -> Iterator[str]:
    yield from (f"  {line}" for line in _shortened(lines))


def _shortened(lines: Sequence[str]) -> list[str]:
    more = len(lines) - LINES
    return [*lines[:LINES], *([f"and {more} more"] if more > 0 else [])]

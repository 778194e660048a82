# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether the fault of a drill caused an incident. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.records_rules import moment
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.collected_rules import (
    Operation,
    seconds,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.incident_rules import Incident

#: Seconds after the last event of a drill in which its fault can still fire an alert.
LATE = 60.0


def drill_of(incident: Incident, operations: Sequence[Operation]) -> str:
    """The evidence folder of the drill that caused the incident. Empty if the incident may be real."""
    # A drill can do real harm. The mark would hide the reporting duties, and tell customers that there was no fault.
    if not incident.automatic or incident.impact or any(one["kind"] == "decided" for one in incident.entries):
        return ""
    # A real fault can join the incident later, so every alert must belong to a drill.
    drills = [
        next((one.folder for one in operations if _caused(one, moment(alert, "at") or 0.0)), "")
        for entry in incident.entries
        for alert in entry.get("alerts") or ()
        if isinstance(alert, dict) and alert.get("firing")
    ]
    return drills[0] if drills and all(drills) else ""


def _caused(one: Operation, at: float) -> bool:
    injected = any(event.get("mark") == "fault" and seconds(event["utc"]) <= at for event in one.events)
    return one.name == "drill" and injected and at <= seconds(one.events[-1]["utc"]) + LATE

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges the rows that a rejoin has set aside; module_utils/recovery/history_rules.py has the rules."""

from __future__ import annotations

DOCUMENTATION = r"""
name: rows_set_aside
short_description: Count the rows that a rejoin has set aside, and judge their loss
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - The verdict is V(unknown) if clients may have been told that these rows are committed, and no person has accepted
    their loss.
positional: _input
options:
  _input:
    description: The results of M(fraiseql.resilience.history_info) on the members after the rejoin, each with C(item).
    type: list
    elements: dict
    required: true
  receiver:
    description: >-
      C(host) is the repository host. C(kept) and C(folders) are what M(fraiseql.resilience.received_wal) returned
      there. C(silent) is true if pg_receivewal may have confirmed commits, and its host did not answer.
    type: dict
    required: true
  histories:
    description: The results of M(fraiseql.resilience.history_info) before the rejoin.
    type: list
    elements: dict
    required: true
  reason:
    description: Why this run may lose commits. May be empty.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Show the rows that were set aside
  ansible.builtin.debug:
    msg: "{{ (on_members.results | fraiseql.resilience.rows_set_aside({}, [], '')).check.reason }}"
"""

RETURN = r"""
_value:
  description:
    - C(check) and C(not_tested) are for the evidence. The check has C(name), C(verdict) and C(reason).
    - C(reported) lists each C(host) and C(file) for M(fraiseql.resilience.owned_files), once the evidence is signed.
  type: dict
"""

import typing as t

Record = t.Mapping[str, t.Any]


def rows_set_aside(
    members: t.Sequence[Record], receiver: Record, histories: t.Sequence[Record], reason: str
) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
        history_rules,
        receiver_rows,
        rejoin,
    )

    kept = [{**one, "name": member["item"]} for member in members for one in member["set_aside"]]
    forks = [fork for one in histories for fork in one.get("forks", [])]
    accepted = {timeline: why for one in members for timeline, why in one["accepted"].items()}
    folders = receiver.get("folders", [])
    forks += [one["fork_lsn"] for one in folders]
    received = [one for one in folders if not history_rules.is_saved(one, kept)]
    # Without a history of its own, pg_receivewal's old directory only has WAL that the primary has, too.
    kinds = [witness["kind"] for one in histories for witness in one.get("witnesses", [])]
    if receiver.get("kept") and history_rules.RECEIVER in kinds:
        received.append({"kept": receiver["kept"], "kept_rows": None})
    kept += [{**one, "name": receiver["host"], "kept_changes": one["kept_rows"] != 0} for one in received]
    record = {"dest": str(rejoin.STATE.with_name(rejoin.UNREPORTED)), "state": "absent"}
    marks = [{"dest": f"{one['kept']}/{receiver_rows.REPORTED}", "content": ""} for one in folders]
    silent = receiver["host"] if receiver.get("silent") else None
    doubts = [f"{silent} did not answer, so the WAL of pg_receivewal was not read"] if silent else []
    doubts += [f"Commits of {name} wait for no standby" for one in histories for name in one.get("unwaited", [])]
    return {
        "check": history_rules.set_aside(kept, forks, accepted, reason, doubts).as_dict(),
        "rows": {member["item"]: sum(one["kept_rows"] for one in member["set_aside"]) for member in members},
        "not_tested": [f"Rows that only pg_receivewal on {silent} has"] if silent else [],
        "reported": [{"host": member["item"], "file": record} for member in members if member["set_aside"]]
        + [{"host": receiver["host"], "file": mark} for mark in marks],
    }


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"rows_set_aside": rows_set_aside}

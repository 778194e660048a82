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
    description: By member, the result of M(fraiseql.resilience.rejoin).
    type: dict
    required: true
  receiver:
    description: >-
      C(host) is the repository host. C(kept) is the folder that M(fraiseql.resilience.received_wal) returned there
      after a repair, and C(read) is its result for O(fraiseql.resilience.received_wal#module:state=read).
    type: dict
    required: true
  histories:
    description: The results of M(fraiseql.resilience.history_info).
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
    msg: "{{ ({'pg-a1': back} | fraiseql.resilience.rows_set_aside({}, [], '')).reason }}"
"""

RETURN = r"""
_value:
  description: A check for the evidence, with C(name), C(verdict) and C(reason).
  type: dict
"""

import typing as t

Record = t.Mapping[str, t.Any]


def rows_set_aside(
    members: t.Mapping[str, Record], receiver: Record, histories: t.Sequence[Record], reason: str
) -> dict[str, str]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import history_rules

    kept = [{**result, "name": name} for name, result in members.items()]
    forks = [fork for one in histories for fork in one.get("forks", [])]
    accepted = {timeline: why for one in histories for timeline, why in one.get("accepted", {}).items()}
    read = receiver.get("read", {})
    folders = [{"kept": "the folder diverged"}] if read.get("failed") else list(read.get("folders", []))
    # Without a history of its own, pg_receivewal's old directory only has WAL that the primary has, too.
    kinds = [witness["kind"] for one in histories for witness in one.get("witnesses", [])]
    if receiver.get("kept") and history_rules.RECEIVER in kinds:
        folders.append({"kept": receiver["kept"]})
    kept += [
        {"name": receiver.get("host"), "kept_rows": None, "kept_changes": one.get("kept_rows") != 0, **one}
        for one in folders
    ]
    return history_rules.set_aside(kept, forks, accepted, reason).as_dict()


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"rows_set_aside": rows_set_aside}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge whether a standby could serve as primary, from the results of the module serving_info. Pure."""

from __future__ import annotations

import typing as t

Facts = t.Mapping[str, t.Any]
#: A message names at most this many things.
NAMED = 10


class Serving:
    """The results of a loop over members. Each has ``item``, the member's name. A failed one has only ``msg``."""

    def __init__(self, results: t.Iterable[Facts] = ()) -> None:
        asked = [one for one in results if not one.get("skipped")]
        self.read = {one["item"]: one for one in asked if "lacks" in one}
        #: By name, why a member could not be read.
        self.failed = {one["item"]: str(one.get("msg", "no answer")) for one in asked if "lacks" not in one}
        #: Those of them on which Ansible cannot run a module at all. So no playbook could promote or fence them.
        self.out_of_reach = [one["item"] for one in asked if "lacks" not in one and "problem" not in one]
        #: Members that run with a fence mark. A host that loses power while it is being fenced boots like that.
        self.fenced = [name for name, found in self.read.items() if found.get("fenced")]

    def lacks(self, name: str, primary: str | None) -> str:
        """What the member lacks, in words. What the primary lacks, too, is no reason against the member."""
        own, usual = (self.read.get(one, {}).get("lacks", []) for one in (name, primary))
        return listed([one for one in own if one not in usual])

    def without_agent(self, name: str) -> str:
        """That the member's health agent does not answer, in words; empty if it does."""
        problem = self.read.get(name, {}).get("agent_problem", "")
        return f"gateways cannot find {name}, because its health agent does not answer ({problem})" if problem else ""

    def still_fenced(self, name: str | None) -> str:
        """That the member runs with a fence mark, in words; empty if it does not."""
        said = f"{name} runs, but is still marked as fenced, so gateways send it no client"
        return said if name in self.fenced else ""

    def silent(self, name: str) -> list[int]:
        """The repositories that the member cannot read."""
        return list(self.read.get(name, {}).get("silent_repositories", []))

    def pending(self, name: str) -> dict[str, str]:
        """The limits that the member's next restart changes, with their new values."""
        found = self.read.get(name, {}).get("pending_settings", {})
        return {setting: value for setting, value in found.items() if value.isdecimal()}

    def notes(self, candidate: str, primary: str | None) -> list[str]:
        """What the candidate will not have as primary, and what is unknown about that."""
        found = []
        if lacks := self.lacks(candidate, primary):
            found.append(f"{candidate} lacks {lacks}")
        if said := self.without_agent(candidate):
            found.append(said)
        source = self.read.get(primary) or self.read.get(candidate, {})
        if source.get("unlogged"):
            found.append(f"these unlogged tables lose all their rows: {listed(source['unlogged'])}")
        if primary is None and source.get("unwaited"):
            found.append(f"the last commits of {listed(source['unwaited'])} may be lost: they wait for no standby")
        if primary is None and source.get("subscriptions"):
            found.append(f"these subscriptions may skip the last changes: {listed(source['subscriptions'])}")
        if unread := sorted({*source.get("unread", []), *self.read.get(candidate, {}).get("unread", [])}):
            found.append(f"extensions and unlogged tables of these databases were not checked: {listed(unread)}")
        if candidate in self.failed:
            found.append(f"extensions and unlogged tables on {candidate} were not checked: {self.failed[candidate]}")
        return found


def listed(names: t.Sequence[str]) -> str:
    return ", ".join(names[:NAMED]) + (f" and {len(names) - NAMED} more" if len(names) > NAMED else "")

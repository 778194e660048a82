# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The layouts on which the soak runs: the lab's six hosts, and those of docs/quick-start.md."""

from __future__ import annotations

import typing as t
from pathlib import Path

import histories
import yaml
from histories import Step

LAB_VARIABLES = Path(__file__).parents[2] / "roles/lab/vars/main.yml"
#: Clients run on this host. In a small layout, it has no function.
CLIENT = "observer"
MEMBERS = ("pg-a1", "pg-a2", "pg-b1")


class Layout(t.NamedTuple):
    #: The only possible engine. Empty if both are.
    engine: str = ""
    #: The number of members, and their groups. Without groups, the lab keeps its own hosts.
    members: int = len(MEMBERS)
    groups: tuple[str, ...] = ()
    #: The roles that no host has, and the verbs that the layout does not promise to survive or to offer.
    lacks: frozenset[str] = frozenset()

    def has_fast_failover(self, engine: str) -> bool:
        """It needs an observer."""
        return engine == "patroni" and not self.groups

    def lab_variables(self, engine: str) -> dict[str, t.Any]:
        if self.has_fast_failover(engine):
            usual = yaml.safe_load(LAB_VARIABLES.read_text(encoding="utf-8"))["lab_hosts"]
            # A second service, which must not fence the same primary, or its successor.
            usual["store-b"]["groups"].append("observers")
            return {"lab_hosts": usual, "resilience_fast_failover": True}
        hosts = {
            name: {"region": "a", "block": 1, "number": number, "groups": list(self.groups)}
            for number, name in enumerate(MEMBERS[: self.members], 11)
        }
        outside = {
            "store-b": {"region": "b", "block": 2, "number": 21, "groups": ["stores"]},
            CLIENT: {"region": "o", "block": 3, "number": 11, "groups": []},
        }
        return {"lab_hosts": hosts | outside} if self.groups else {}

    def possible(self, steps: t.Iterable[Step]) -> list[Step]:
        """The steps without what the layout lacks."""
        found = []
        for step in steps:
            targets = tuple(target for target in step.targets if target not in self.lacks)
            is_whole = targets == step.targets or (bool(targets) and step.verb in histories.OF_ANY_HOSTS)
            if is_whole and step.verb not in self.lacks:
                found.append(step._replace(targets=targets))
        return found


_OF_STANDBYS = ("near", "report", "switchover", "failover", "failback", "wipe", "old_disk")
LAYOUTS = {
    "six": Layout(),
    "three": Layout("patroni", 3, ("members", "gateways", "etcd"), frozenset({"repository"})),
    "two": Layout("manual", 2, ("members", "gateways"), frozenset({"repository", "far"})),
    "one": Layout("manual", 1, ("members",), frozenset({"repository", "far", *_OF_STANDBYS})),
}

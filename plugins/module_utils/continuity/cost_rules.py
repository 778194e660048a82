# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The monthly cost of each level of protection: the plan's prices × the inventory's hosts and measured sizes. Pure."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity.model import UNITS, Facts, Record

GB = 10**9


@dataclass(frozen=True)
class Level:
    """What a level adds to the levels before it. Sizes are in GB. ``present``: the inventory has this level."""

    title: str
    survives: str
    present: bool
    hosts: int
    disk: float = 0
    objects: float = 0
    transfer: float = 0

    def parts(self, prices: Record) -> list[tuple[float, str, float]]:
        """Each amount with its unit and its price."""
        return [
            (self.hosts, "host" if self.hosts == 1 else "hosts", prices["host_month"]),
            (self.disk, "GB of disk", prices["disk_gb_month"]),
            (self.objects, "GB of objects", prices["object_gb_month"]),
            (self.transfer, "GB of transfer", prices["transfer_gb"]),
        ]

    def cost(self, prices: Record) -> float:
        return sum(amount * price for amount, _unit, price in self.parts(prices))


def levels(facts: Facts) -> list[Level]:
    """Empty if no backup shows a size. A missing level is estimated with one standby, or with repository 1."""
    if not facts.backups:
        return []
    database = max(facts.backups, key=lambda one: one["stopped"])["size"] / GB
    hosts = [one for one in facts.site.hosts.values() if set(one["functions"]) - {"applications"}]
    regions = Counter(one["region"] for one in hosts if "members" in one["functions"])
    near, far = max(regions.values()) - 1, regions.total() - max(regions.values())
    second = 2 in facts.site.repositories

    def stored(repository: int, begin: float = 0) -> float:
        own = [one for one in facts.backups if one["repo"] == repository and one["stopped"] >= begin]
        return float(sum(one["added_size"] or one["repository_size"] for one in own) / GB)

    source = 2 if second else 1
    return [
        Level(
            "One member with backups", "lost data, by a restore", True, len(hosts) - near - far, database + stored(1)
        ),
        Level("Standby in the same region", "a lost host, by a failover", near > 0, near or 1, (near or 1) * database),
        Level(
            "Backups in another region",
            "a lost region, by a restore",
            second,
            0,
            objects=stored(source),
            transfer=stored(source, facts.now - 30 * UNITS["d"]),
        ),
        Level("Standby in another region", "a lost region, by a failover", far > 0, far or 1, (far or 1) * database),
    ]

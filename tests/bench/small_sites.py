# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The figures of small sites, from what `make acceptance ONLY="small_layouts or repository_types"` has recorded."""

from __future__ import annotations

import verdicts
from rounds import Bench, RoundFailed, Samples

#: A case without a passed test counts as missed. The hosts are those of two, of three, and of six with two gateways.
CASES: Samples = {"quick_start_layouts_green": 6, "any_host_lost": 2 + 3 + 6, "all_hosts_lost": 4}


def recorded(_bench: Bench) -> Samples:
    rows = [
        row
        for row in verdicts.of_checkout()
        if "/test_small_layouts" in row["test"] or "/test_repository_types" in row["test"]
    ]
    passed = [name for row in rows if row["verdict"] == "passed" for name in row]
    lines, failed = ([int(row[name][0]) for row in rows if name in row] for name in ("lines", "failed_transactions"))
    if not lines or not failed:
        raise RoundFailed('run make acceptance ONLY="small_layouts or repository_types" first')
    return {
        "quick_start_inventory_lines": max(lines),
        "quick_start_layouts_green": passed.count("lines"),
        "any_host_lost": sum(name.startswith("lost ") for name in passed),
        "all_hosts_lost": passed.count("all_lost"),
        "gateways_switchover_failed_transactions": sum(failed),
        "repository_types_restored": len({name for name in passed if name.startswith("type ")}),
    }


def total(_bench: Bench) -> Samples:
    return CASES

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The figures of adoptions, from what `make acceptance ONLY=test_adoption` has recorded."""

from __future__ import annotations

import verdicts
from adopted_cases import CASES
from rounds import Bench, RoundFailed, Samples
from test_adoption_refused import CASES as REFUSED

SUMS = ("adoption_failed_transactions", "adopted_changed_by_check", "check_surprises")
WORKS = ("test_the_playbooks_work", "test_a_second_site_changes_nothing")


def recorded(_bench: Bench) -> Samples:
    """The sums over all clusters. An adopted case counts only if the playbooks work on its cluster."""
    rows = [row for row in verdicts.of_checkout() if "/test_adoption" in row["test"]]
    found = {name: [float(row[name][0]) for row in rows if name in row] for name in (*SUMS, "adoption_outage_error")}
    if any(len(found[name]) != len(CASES) for name in SUMS) or not found["adoption_outage_error"]:
        raise RoundFailed("not every cluster was adopted: run make acceptance ONLY=test_adoption")
    passed = {row["test"].rpartition("::")[2] for row in rows if row["verdict"] == "passed"}
    held = {case for row in rows for case in row.get("cases", [])}
    working = [name for name in CASES if passed >= {f"{test}[{name}]" for test in WORKS}]
    adopted = [case for name in working for case in CASES[name] if case.__name__ in held]
    refused = [name for name in REFUSED if f"test_the_adoption_is_refused_and_nothing_changes[{name}]" in passed]
    return {
        **{name: sum(found[name]) for name in SUMS},
        "adoption_outage_error": max(found["adoption_outage_error"]),
        "foreign_cases_handled": len(adopted) + len(refused),
    }


def total(_bench: Bench) -> Samples:
    return {"foreign_cases_handled": sum(map(len, CASES.values())) + len(REFUSED)}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The figures of adoptions, from what `make acceptance ONLY=test_adoption` has recorded."""

from __future__ import annotations

import verdicts
from hand_made import CLUSTERS
from rounds import TOP, Bench, RoundFailed, Samples

FIGURES = ("adoption_failed_transactions", "adopted_changed_by_check")


def recorded(_bench: Bench) -> Samples:
    """The sum over all hand-made clusters."""
    rows = [row for row in verdicts.read(TOP / verdicts.PLACE) if "test_adoption.py" in row["test"]]
    found = {name: [int(row[name][0]) for row in rows if name in row] for name in FIGURES}
    if any(len(numbers) != len(CLUSTERS) for numbers in found.values()):
        raise RoundFailed("not every hand-made cluster was adopted: run make acceptance ONLY=test_adoption")
    return {name: sum(numbers) for name, numbers in found.items()}

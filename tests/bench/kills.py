# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Count the kills that `make acceptance ONLY=chaos` has recorded. An operation that failed once has none."""

from __future__ import annotations

import verdicts
from rounds import Bench, Samples

OPERATIONS = 7


def survived(_bench: Bench) -> Samples:
    return _kills(sum("/test_chaos.py" in row["test"] and row["verdict"] == "passed" for row in verdicts.of_checkout()))


def total(_bench: Bench) -> Samples:
    return _kills(OPERATIONS)


def _kills(operations: int) -> Samples:
    return {"chaos_points": 2 * operations, "chaos_moments": operations}

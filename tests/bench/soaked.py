# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Count what `make soak` and `make soak-old-faults` have recorded."""

from __future__ import annotations

import record
from rounds import Bench, RoundFailed, Samples


def steps(_bench: Bench) -> Samples:
    """:raises RoundFailed: the present files of the product have not been soaked with both engines."""
    counted = record.of_product(record.rows(), record.product())
    if not counted["steps"]:
        raise RoundFailed("this version has no steps in a row. Next: make soak, and make soak ENGINE=patroni")
    return {
        "soak_steps": counted["steps"],
        "soak_wrong_verdicts": counted["wrong_verdicts"],
        "soak_rows_lost": counted["rows_lost"],
    }


def old_faults_found(_bench: Bench) -> Samples:
    return {"soak_old_faults_found": sum(record.old_faults_found(record.rows()).values())}


def old_faults_tried(_bench: Bench) -> Samples:
    return {"soak_old_faults_found": len(record.old_faults_found(record.rows()))}

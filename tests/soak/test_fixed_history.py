# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One round of the soak, which the molecule scenario default plays on its cluster in use."""

from __future__ import annotations

import histories
import soak
from lab_hosts import Lab

#: The replaced primary boots first after a blackout, and a user deletes rows of a hypertable.
STEPS = """
client migration; +3 mistake reading; off primary; failover; wait;
+3 off primary near far repository store observer; on primary; +10 on near
"""


def test_a_failover_and_a_blackout_lose_nothing(lab: Lab) -> None:
    with soak.with_tellers(lab) as running:
        assert soak.played(running, histories.parsed(STEPS), "fixed")[0] == []

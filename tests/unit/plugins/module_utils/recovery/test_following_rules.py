# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a standby does not stream, by PostgreSQL's log, and whether a restore would help."""

from __future__ import annotations

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.following_rules import (
    obstacle,
    on_one_timeline,
)

REMOVED = "ERROR:  requested WAL segment 000000010000000000000005 has already been removed"
LINK = "LOG:  record with incorrect prev-link 0/4000028 at 0/5000148"
AWAY = "FATAL:  could not connect to the primary server: Connection refused"
PASSWORD = 'connection to server at "a2" failed: FATAL:  password authentication failed for user "replicator"'
LIBRARY = 'FATAL:  could not access file "timescaledb": No such file or directory'
STARTING = "FATAL:  the database system is starting up"


@pytest.mark.parametrize(
    ("lines", "reason", "lasts", "of_data"),
    [
        ([AWAY, REMOVED, STARTING], REMOVED, True, True),
        ([LINK, LINK], LINK, True, True),
        ([LINK, STARTING], "PostgreSQL's log gives no reason", False, False),
        ([LINK, AWAY, LINK], AWAY, False, False),
        ([REMOVED, AWAY, PASSWORD], PASSWORD, True, False),
        ([LIBRARY], LIBRARY, False, False),
    ],
)
def test_only_a_cause_in_the_data_leads_to_a_restore(lines: list[str], reason: str, lasts: bool, of_data: bool) -> None:
    assert obstacle("\n".join(lines))[:3] == (reason, lasts, of_data)


@pytest.mark.parametrize(
    ("lines", "restored"),
    [
        ([LINK, LINK], False),
        (['LOG:  restored log file "000000010000000000000005" from archive', REMOVED], False),
        (['LOG:  restored log file "000000010000000000000004" from archive', REMOVED], True),
    ],
)
def test_on_its_primarys_timeline_a_standby_with_other_wal_is_kept(lines: list[str], restored: bool) -> None:
    assert on_one_timeline(obstacle("\n".join(lines))).of_data == restored

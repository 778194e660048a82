# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A consumer of the logical slot cdc, which the standbys copy from the primary (PostgreSQL 17)."""

from __future__ import annotations

from foreign_site import Site
from lab_hosts import eventually

CONSUME = "SELECT data FROM pg_logical_slot_get_changes('cdc', NULL, NULL)"
#: docs/reference/special-cases.md tells the operator to do this on an earlier primary.
DROP = "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = 'cdc' AND NOT synced"
COPIED = "SELECT synced AND NOT temporary FROM pg_replication_slots WHERE slot_name = 'cdc'"


def leave_unread(site: Site, primary: str, standby: str) -> None:
    """Consume changes until the standby has the slot. Then commit a change that the consumer does not read."""
    site.sql(standby, DROP)

    def copied() -> bool:
        site.sql(primary, f"SELECT pg_current_xact_id(); SELECT pg_log_standby_snapshot(); {CONSUME}")
        return site.sql(standby, COPIED) == "t"

    assert eventually(copied, seconds=600)
    site.sql(primary, f"SELECT pg_logical_emit_message(true, 'test', 'unread on {primary}')")


def demand_continued(site: Site, old: str, new: str) -> None:
    assert f"unread on {old}" in site.sql(new, CONSUME)

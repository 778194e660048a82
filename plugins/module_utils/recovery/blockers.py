# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ends the readers that block replay on a standby that is about to become the primary.

Role replication also installs this file beside promote_when_shut_down.py, so it imports nothing of the collection.
"""

from __future__ import annotations

#: Returns their number. pg_blocking_pids() does not know the process that replays.
#: PostgreSQL itself waits max_standby_streaming_delay, also during a promotion. It names the holders of a lock, but
#: not those of an old snapshot or of a buffer: then all transactions end that are not brand new.
END_BLOCKERS = """
SELECT count(pg_terminate_backend(reader.pid)) FROM pg_stat_activity AS replay, pg_stat_activity AS reader
 WHERE replay.backend_type = 'startup' AND reader.backend_type = 'client backend' AND reader.pid <> pg_backend_pid()
   AND CASE WHEN replay.wait_event_type = 'Lock' THEN reader.pid IN (
              SELECT held.pid FROM pg_locks AS held JOIN pg_locks AS wanted USING (database, relation)
               WHERE held.granted AND wanted.pid = replay.pid AND NOT wanted.granted)
            WHEN replay.wait_event_type = 'BufferPin' OR replay.wait_event LIKE 'RecoveryConflict%'
            THEN reader.xact_start < clock_timestamp() - interval '0.2 s' END
"""

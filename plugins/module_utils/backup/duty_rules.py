# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which member does the scheduled work if no repository host does it. Pure.

Each member has the same timers, so the work follows a failover. A member leaves the work to another one only if it
sees that member in the right state. In doubt, the work is done twice, or its failure is recorded.
"""

from __future__ import annotations

from collections.abc import Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.topology_rules import Member, Standing


def of_backups(own: str, members: Sequence[Member]) -> str:
    """The primary."""
    primaries = [one.name for one in members if one.standing is Standing.PRIMARY]
    return primaries[0] if primaries and own not in primaries else own


def of_restore_tests(own: str, members: Sequence[Member], wanted: str = "") -> str:
    """The member that the inventory names, else the first standby that streams, else the primary."""
    named = [one.name for one in members if one.name == wanted and one.seen]
    standbys = [one.name for one in members if one.standing is Standing.STANDBY and one.receiving_from is not None]
    return next(iter([*named, *standbys]), "") or of_backups(own, members)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses the backup from which a standby is built."""

from __future__ import annotations

import typing as t
from dataclasses import replace

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import history_facts, restore
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.rejoin_rules import Source, leads_to


def chosen(
    member: t.Mapping[str, t.Any], request: restore.Request, source: Source | None, *, run: Runner
) -> restore.Request:
    """The request with the newest backup that leads to the primary, from the first repository that has such a backup.

    pgBackRest would take the newest backup, also one of an abandoned timeline, and would wait for each repository.

    :param source: the primary's history. If it is unknown, every backup counts.
    :raises RefusedError: no repository that answers has such a backup.
    """
    client = history_facts.client_of(member, run)
    stanzas = history_facts.each_repository(client.info)
    reasons = []
    for repo, stanza in stanzas.items():
        if stanza is None or not stanza.repository(repo).readable:
            reasons.append(f"repository {repo} cannot be read")
            continue
        backups = stanza.backups_of(repo)
        if fit := [one for one in backups if source is None or leads_to(source, one.timeline, one.stop_lsn)]:
            return replace(request, repo=repo, set=fit[-1].label)
        reasons.append(f"repository {repo} has {'only backups of abandoned timelines' if backups else 'no backup'}")
    answers = any(stanza and stanza.repository(repo).readable for repo, stanza in stanzas.items())
    raise RefusedError(
        f"there is no backup from which {member['name']} can follow the primary: {'; '.join(reasons)}",
        next_playbook="backup" if answers else "detect",
    )

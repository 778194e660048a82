# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files of a tabletop exercise. Control node only."""

from __future__ import annotations

from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity import exercise_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import Runbook
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import html

RECORD = "record.yml"


def files(book: Runbook, cluster: str, today: str, command: str) -> dict[str, str]:
    """The content of each file by its name.

    :param command: signs the record.
    """
    environment, rounds = html.environment(), list(exercise_rules.rounds(book))
    shared = {"cluster": cluster, "alerts": book.alerts, "signs": list(map(exercise_rules.observed, book.signs))}
    limit = exercise_rules.decision_limit(book)
    page = environment.get_template("tabletop.html.j2")
    return {
        "players.html": page.render(shared, rounds=rounds, book=None),
        "facilitator.html": page.render(shared, rounds=rounds, book=book, command=command, limit=limit),
        RECORD: environment.get_template("tabletop_record.j2").render(book=book, today=today) + "\n",
    }

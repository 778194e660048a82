# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a run of Ansible has changed anything. Control node only.

A task cannot know this: earlier tasks, other hosts and a later ``rescue`` make changes, too. So the callback
resilience_result judges every result, and only the end of a failed run says "Nothing was changed."
"""

from __future__ import annotations

import typing as t
from collections.abc import Mapping

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import current

#: Actions that only read, decide, or record the run itself. Modules whose names end in ``_info`` also only read.
HARMLESS: t.Final = frozenset({
    "add_host", "assert", "debug", "evidence", "evidence_copies", "fail", "find", "gather_facts", "group_by", "ping",
    "rto_timer", "set_fact", "setup", "setup_record", "slurp", "stat", "validate_argument_spec", "wait_for",
})  # fmt: skip
#: Errors that a check raises before the work. After any other error, the work may be half done.
REFUSALS: t.Final = ("InputError", "RefusedError")


def may_have_changed(action: str, result: Mapping[str, t.Any], *, failed: bool, judged: bool) -> bool:
    """Whether a task, or one item of its loop, may have changed something.

    :param failed: the task failed, or lost its host.
    :param judged: the task has a ``changed_when`` that also holds after this failure.
    """
    name = action.rpartition(".")[2]
    if name in HARMLESS:
        return False
    if result.get("changed"):
        return True
    return failed and not (judged or name.endswith("_info") or result.get("error") in REFUSALS)


def note() -> None:
    """Remember that this run may have changed something. All processes of the run can do this."""
    current.of_run("changed").touch()


def noted() -> bool:
    return current.of_run("changed").exists()

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The bad changes are ones that a user can make, and a change counts only if it was survived as expected."""

from __future__ import annotations

from collections import Counter
from pathlib import Path

import bad_changes
import yaml

ROLES = Path(__file__).resolve().parents[3] / "roles"
#: The roles whose files the playbook configure writes.
CONFIGURED = ("cluster", "postgresql", "pgbackrest", "replication", "gateway", "health", "monitoring")
LOG = """2026-12-24 10:00:00,000 p=1 u=root n=ansible INFO| TASK [Check that clients can write after the change] ***
2026-12-24 10:00:01,500 p=1 u=root n=ansible INFO| fatal: [pg-a2]: FAILED! => {"changed": false}
2026-12-24 10:00:01,600 p=1 u=root n=ansible INFO| TASK [change_host | Restore the host's old configuration]
2026-12-24 10:00:03,000 p=1 u=root n=ansible INFO| changed: [pg-a2]
2026-12-24 10:00:04,000 p=1 u=root n=ansible INFO| TASK [keep_or_undo | Restore the old configuration on every host]
2026-12-24 10:00:05,750 p=1 u=root n=ansible INFO| changed: [pg-b1]
2026-12-24 10:00:05,800 p=1 u=root n=ansible INFO| ok: [pg-a2]
2026-12-24 10:00:06,000 p=1 u=root n=ansible INFO| TASK [common | judge | Sign the evidence of the operation] ***
2026-12-24 10:00:09,000 p=1 u=root n=ansible INFO| changed: [observer]
"""


def test_each_change_sets_variables_that_a_user_can_set() -> None:
    # The lab's inventory puts these into pgbackrest_repositories.
    options = {f"lab_s3_{name}" for name in ("port", "key", "key_secret", "region", "bucket", "folder", "uri_style")}
    for role in CONFIGURED:
        text = (ROLES / role / "meta/argument_specs.yml").read_text(encoding="utf-8")
        options |= yaml.safe_load(text)["argument_specs"]["main"]["options"].keys()
    changes = bad_changes.changes()
    assert [name for change in changes for name in change.variables if name not in options] == []
    assert all(change.says and change.variables for change in changes)


def test_each_change_has_its_own_name_and_both_kinds_exist() -> None:
    changes = bad_changes.changes()
    assert [name for name, count in Counter(change.name for change in changes).items() if count > 1] == []
    assert {change.ends for change in changes} == {"refused", "undone"}


def test_the_revert_lasts_until_the_last_host_has_its_old_files() -> None:
    assert bad_changes.revert_seconds(LOG) == 4.25
    assert bad_changes.revert_seconds(LOG.partition("TASK [change_host")[0]) is None


def test_a_change_that_was_live_was_undone() -> None:
    assert bad_changes.ended("TASK [configure | change_host | Write the host's new configuration] ***") == "undone"
    assert bad_changes.ended("TASK [configure | plan_change | Record why nothing is changed] ***") == "refused"

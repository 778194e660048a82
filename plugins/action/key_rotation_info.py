# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges on the control node whether a key rotation is complete, and whether an earlier key can be retired."""

from __future__ import annotations

import typing as t
from datetime import datetime, timezone

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import worst
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import rotation_rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented


class ActionModule(ActionBase):
    """Computes the verdict from the given facts, and connects to no host."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> dict[str, t.Any]:
        super().run(tmp, task_vars or {})
        _validation, given = self.validate_argument_spec(documented("key_rotation_info"))
        looked, earlier, repos = given["window"], given["earlier"], given["repos"]
        if given["state"] == "retirable":
            now = datetime.now(timezone.utc).timestamp()
            checks = rotation_rules.retirable(looked, earlier, repos, now, given["retention_days"])
        else:
            checks = rotation_rules.handover(looked, earlier, repos)
        return {
            "changed": False,
            "verdict": worst(checks).value,
            "checks": [check.as_dict() for check in checks],
            "without_backup": rotation_rules.without_backup(looked, repos),
        }

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook configure changes one standby first, the primary after the gateways, and the application last."""

from __future__ import annotations

from described import described

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import trial_rules


def test_hosts_are_changed_in_a_safe_order() -> None:
    # The observer is also a gateway, and runs the application.
    layout = described(
        members=["pg-1", "pg-3", "pg-2"], gateways=["watch"], observers=["watch"], etcd=["repo"],
        applications=["app-1", "app-2", "watch"],
    )  # fmt: skip
    ordered = trial_rules.order(layout, layout["members"], "pg-1")
    assert ordered == ["pg-2", "pg-3", "watch", "repo", "pg-1", "app-1", "app-2"]

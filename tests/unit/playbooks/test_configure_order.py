# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook configure changes one standby first, the primary after the gateways, and the application last."""

from __future__ import annotations

from pathlib import Path

import yaml
from local_play import played

TASKS = Path(__file__).resolve().parents[3] / "playbooks/tasks/configure/order_hosts.yml"


def test_hosts_are_changed_in_a_safe_order(tmp_path: Path) -> None:
    # The observer is also a gateway, and runs the application.
    groups = {"resilience_gateways_orders": ["watch"], "resilience_applications_orders": ["app-1", "app-2", "watch"]}
    groups |= {"resilience_observers_orders": ["watch"], "resilience_repositories_orders": ["repo"]}
    groups |= {"orders": ["watch", "repo"], "etcd": ["repo", "of-another-cluster"]}
    inventory = {name: {"hosts": {host: {} for host in hosts}} for name, hosts in groups.items()}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"children": inventory}}))
    cluster = {"primary": "pg-1", "members": [{"name": name} for name in ("pg-1", "pg-3", "pg-2")]}
    known = {"resilience_cluster": "orders", "cluster": cluster}
    tasks = [{"ansible.builtin.include_tasks": str(TASKS)}]
    play = {"hosts": "watch", "gather_facts": False, "vars": known, "tasks": tasks}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    said = played(tmp_path, "play.yml").stdout
    assert "changes on pg-2, then pg-3, then watch, then repo, then pg-1, then app-1, then app-2" in said, said

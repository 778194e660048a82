# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which roles are admitted to the gateway."""

from __future__ import annotations

import sys
from pathlib import Path

import yaml
from described import DESCRIBED
from local_play import played

ROLE = Path(__file__).resolve().parents[4] / "roles/postgresql"


def test_roles_of_applications_log_in_through_the_gateway(tmp_path: Path) -> None:
    variables = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "resilience_cluster": "shop",
        **DESCRIBED,
        "resilience_probe_user": "probe",
    }
    hosts = {"pg": {"postgresql_application_roles": [{"name": "orders"}]}, "gate": {"gateway_users": [{"name": "old"}]}}
    groups = {"shop": {"hosts": hosts}, "gateways": {"hosts": {"gate": {}}}}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": variables, "children": groups}}))
    shown = {"ansible.builtin.debug": {"msg": "admitted: {{ __postgresql_gateway_clients | join(' ') }}"}}
    play = {"hosts": "pg", "gather_facts": False, "vars_files": [str(ROLE / "vars/main.yml")], "tasks": [shown]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    assert "admitted: probe old orders" in played(tmp_path, "play.yml").stdout

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the playbook status with a gateway that accepts connections but never answers, and without any role."""

from __future__ import annotations

import json
import shutil
import socket
import sys
from pathlib import Path

import pytest
import yaml
from local_play import logged_to, played

pytestmark = pytest.mark.skipif(shutil.which("psql") is None, reason="PostgreSQL's client is not installed")


def test_status_names_a_gateway_that_hangs_while_it_waits(tmp_path: Path) -> None:
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    hosts = {"orders": ("db", "here"), "members": ("db",), "observers": ("here",)}
    groups = {name: {"hosts": {host: {} for host in own}} for name, own in hosts.items()}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": local, "children": groups}}))
    with socket.create_server(("127.0.0.1", 0)) as silent:
        given = {
            "resilience_cluster": "orders",
            "resilience_client_gateways": [{"name": "db", "host": "127.0.0.1", "port": silent.getsockname()[1]}],
            "resilience_client_login": {"user": "app", "password": "secret\\x", "database": "app"},
            "resilience_client_timeout": 5,
            "resilience_status_file": "status.json",
        }
        ended = played(
            tmp_path, "fraiseql.resilience.status", "-e", json.dumps(given), RESILIENCE_WAITS_EVERY="1",
            **logged_to(tmp_path / "log"),
        )  # fmt: skip
    assert ended.returncode != 0
    # Ansible finds the callback beside the playbook, without any setting.
    assert "still waiting after" in ended.stdout
    assert ", here: status | read_status | Read the cluster's status from this host" in ended.stdout
    status = json.loads((tmp_path / "status.json").read_text())
    assert status["clients_can_write"]["word"] == "no", ended.stdout
    assert "Clients can write: no, because db: " in ended.stdout
    assert "secret" not in ended.stdout
    # Ansible does not recognise a secret with a backslash there.
    assert "secret" not in (tmp_path / "log").read_text()

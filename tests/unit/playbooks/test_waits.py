# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""While a module waits on a host, the terminal shows which component it waits for."""

from __future__ import annotations

import json
import os
import socket
import sys
from pathlib import Path

import pytest
import yaml
from local_play import played


@pytest.mark.skipif(os.geteuid() != 0, reason="only root writes in /run")
@pytest.mark.acceptance
def test_the_terminal_names_the_member_that_a_module_waits_for(tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]  # no program listens there after the end of the block
    member = {"name": "pg-b1", "address": "127.0.0.1", "port": port, "region": "b", "ssh_port": port}
    known = {
        "cluster": "orders", "members": [member], "receivers": [], "patroni": None, "monitor_user": "monitor",
        "pgpass": "/dev/null", "ca": "/dev/null",
    }  # fmt: skip
    (tmp_path / "observer.json").write_text(json.dumps(known))
    look = {"descriptor": str(tmp_path / "observer.json"), "healthy_within": 15}
    tasks = [{"name": "Wait until the cluster is healthy", "fraiseql.resilience.cluster_info": look}]
    (tmp_path / "play.yml").write_text(yaml.safe_dump([{"hosts": "all", "gather_facts": False, "tasks": tasks}]))
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"hosts": {"observer": local}}}))
    ended = played(tmp_path, "play.yml", RESILIENCE_WAITS_EVERY="1")
    assert ended.returncode == 0, ended.stdout + ended.stderr
    told = [line for line in ended.stdout.splitlines() if line.startswith("  observer waits: ")]
    # Other tests may wait on this machine at the same time.
    assert [line for line in told if "pg-b1" in line and " s of 15 s)" in line], ended.stdout

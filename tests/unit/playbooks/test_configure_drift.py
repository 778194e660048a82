# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""In check mode, configure names what the host's health agent found, and never takes silence for a good answer."""

from __future__ import annotations

import http.server
import json
import sys
import threading
import typing as t
from pathlib import Path

import pytest
import yaml
from local_play import played

TASKS = Path(__file__).resolve().parents[3] / "playbooks/tasks/configure/show_drift.yml"
GOOD = {"own": "pass", "reason": "good"}


class Agent(http.server.BaseHTTPRequestHandler):
    """Answers with status 503 because a component fails that has nothing to do with the configuration."""

    components: t.ClassVar[dict[str, dict[str, str]]] = {}

    def do_GET(self) -> None:
        body = json.dumps({"status": "fail", "components": self.components}).encode()
        self.send_response(503)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_args: t.Any) -> None:
        pass


@pytest.fixture
def port() -> t.Iterator[int]:
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Agent)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield server.server_address[1]
    server.shutdown()
    server.server_close()


def test_changes_by_hand_are_named(tmp_path: Path, port: int, monkeypatch: pytest.MonkeyPatch) -> None:
    wrong = {"own": "warn", "reason": "pg_hba.conf is missing"}
    monkeypatch.setattr(
        Agent, "components", {"files": wrong, "configuration": GOOD, "memory": {**wrong, "reason": "low"}}
    )
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable, "observer": "observer"}
    ports = {"pg-a1": port, "pg-a2": 1, "observer": 1}
    hosts: dict[str, t.Any] = {
        name: {"resilience_host": {"agent": f"http://127.0.0.1:{its}"}} for name, its in ports.items()
    }
    hosts["pg-a2"]["configure_roles"] = ["postgresql"]
    known = {**local, "configure_roles": ["gateway"]}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": known, "hosts": hosts}}))
    task = {"ansible.builtin.include_tasks": str(TASKS)}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([{"hosts": "pg-*", "gather_facts": False, "tasks": [task]}]))
    ended = played(tmp_path, "play.yml", "--check")
    assert ended.returncode == 0, ended.stdout + ended.stderr
    assert 'Changed by hand on pg-a1: pg_hba.conf is missing"' in ended.stdout
    assert "Changed by hand on pg-a2: unknown" in ended.stdout
    # This machine is not a member, so the module cannot ask PostgreSQL.
    assert "Settings on pg-a2 that are not in the inventory: unknown" in ended.stdout
    assert "Settings on pg-a1" not in ended.stdout

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The runbook application_crashed waits for an application that still starts, and does not pass without an answer."""

from __future__ import annotations

import http.server
import sys
import threading
import typing as t
from pathlib import Path

import pytest
import yaml
from local_play import played

VERIFY = Path(__file__).resolve().parents[3] / "playbooks/runbooks/application_crashed/verify.yml"


class Application(http.server.BaseHTTPRequestHandler):
    """Answers the first requests with status 503."""

    starting = 0

    def do_GET(self) -> None:
        type(self).starting -= 1
        self.send_response(503 if type(self).starting >= 0 else 200)
        self.end_headers()

    def log_message(self, *_given: t.Any) -> None:
        """Do nothing."""


@pytest.fixture
def url() -> t.Iterator[str]:
    with http.server.HTTPServer(("127.0.0.1", 0), Application) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


@pytest.mark.parametrize(
    ("starting", "within", "lost", "verdict"),
    [(2, 60, False, "passed"), (1000, 1, False, "failed"), (0, 1, True, "unknown")],
)
def test_the_answer_decides(url: str, tmp_path: Path, starting: int, within: int, lost: bool, verdict: str) -> None:
    Application.starting = starting
    _grouped, play = yaml.safe_load(VERIFY.read_text(encoding="utf-8"))
    _cluster, *asking, judging = play["tasks"]
    [check, _cluster_check] = judging["vars"]["checks"]
    shown = {"ansible.builtin.debug": {"msg": f"verdict: {check['verdict']}"}}
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    away = {"ansible_connection": "ssh", "ansible_host": "127.0.0.1", "ansible_port": 1}
    hosts = {"observer": local, "app": {**(away if lost else local), "application_readiness_url": url}}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"hosts": hosts}}))
    variables = {**play["vars"], "resilience_layout": {"applications": ["app"]}, "resilience_verify_within": within}
    own = {"hosts": "observer", "gather_facts": False, "vars": variables, "tasks": [*asking, shown]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([own]))
    ended = played(tmp_path, "play.yml")
    assert f"verdict: {verdict}" in ended.stdout, ended.stdout + ended.stderr

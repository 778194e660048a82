# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The runbook application_crashed waits for an application that still starts, and does not pass without an answer."""

from __future__ import annotations

import http.server
import threading
import typing as t
from pathlib import Path

import pytest
from simulation import Simulation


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
    hosts = Simulation(
        tmp_path, real=["uri"], away=["app"] if lost else [], groups={"applications": ["app"]},
        hosts={"app": {"application_readiness_url": url}},
    )  # fmt: skip
    run = hosts.playbook("runbooks.application_crashed.verify", resilience_verify_within=within)
    assert [checks[0]["verdict"] for checks in run.given("set_fact", "scenario_checks")] == [verdict], run.said
    assert run.passed == (verdict == "passed")

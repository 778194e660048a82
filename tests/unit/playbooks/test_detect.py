# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the playbook detect with agents that report the results of a fault."""

from __future__ import annotations

import contextlib
import http.server
import json
import subprocess
import sys
import threading
import typing as t
from pathlib import Path

import pytest
import yaml
from local_play import played
from sample_cluster import CHECKS_OF, KINDS, Lab, Standing


@contextlib.contextmanager
def agents(lab: Lab) -> t.Iterator[dict[str, int]]:
    """Provide ports on which the agents of a lab answer."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            body = json.dumps(lab.healthz(names[self.server.server_address[1]])).encode()  # type: ignore[attr-defined]
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_args: t.Any) -> None:
            pass

    servers = {host: http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) for host in CHECKS_OF}
    names = {server.server_address[1]: host for host, server in servers.items()}
    for server in servers.values():
        threading.Thread(target=server.serve_forever, daemon=True).start()
    try:
        yield {host: server.server_address[1] for host, server in servers.items()}
    finally:
        for server in servers.values():
            server.shutdown()
            server.server_close()


def detect(folder: Path, ports: dict[str, int], *options: str) -> subprocess.CompletedProcess[str]:
    hosts = {
        host: {"resilience_address": "127.0.0.1", "ansible_port": 1, "health_port": ports.get(host, 1)}
        for host in KINDS
    }
    groups = {"members": "member", "gateways": "gateway", "observers": "observer", "repositories": "repository"}
    inventory = {
        "all": {
            "vars": {"ansible_connection": "local", "ansible_python_interpreter": sys.executable},
            "children": {
                "orders": {"hosts": hosts, "vars": {"resilience_cluster": "orders"}},
                **{
                    name: {"hosts": {host: {} for host in KINDS if kind in KINDS[host]}}
                    for name, kind in groups.items()
                },
            },
        }
    }
    (folder / "inventory.yml").write_text(yaml.safe_dump(inventory))
    named = ("-e", "resilience_cluster=orders", "-e", "resilience_detection_file=detected.json")
    return played(folder, "fraiseql.resilience.detect", *named, *options, ANSIBLE_SHOW_CUSTOM_STATS="true")


@pytest.fixture
def crashed() -> t.Iterator[dict[str, int]]:
    lab = Lab().stops("pg-a1", Standing.REFUSED, "Connection refused", "connection refused").primary_lost()
    with agents(lab) as ports:
        yield ports


@pytest.mark.slow
def test_the_likely_runbook_is_named_even_with_many_problems(crashed: dict[str, int], tmp_path: Path) -> None:
    answer = detect(tmp_path, crashed, "-e", "resilience_detection_within=10")
    assert answer.returncode == 0, answer.stdout + answer.stderr
    assert "orders: severity sev1" in answer.stdout
    assert "primary_crash: PostgreSQL on the primary has crashed" in answer.stdout
    assert '"resilience_detection": {' in answer.stdout
    # The command is on one line, so that it can be copied from every display.
    [command] = [line for line in answer.stdout.splitlines() if line.startswith("Next: ")]
    assert "-e resilience_runbook_parameters=PRIMARY=pg-a1" in command and "-e resilience_confirm=orders" in command
    kept = json.loads((tmp_path / "detected.json").read_text())
    assert kept["ranked"][0]["runbook"] == "primary_crash" and kept["recognised"] is True
    # There is no descriptor on this machine, so the members could not be asked. The output says so, and shows
    # everything else.
    assert any("the observer could not query the members" in one for one in kept["unseen"])
    assert not {"screen", "changed", "failed"} & set(kept)


@pytest.mark.slow
def test_a_refused_severity_fails_after_the_result_was_shown(crashed: dict[str, int], tmp_path: Path) -> None:
    answer = detect(tmp_path, crashed, "-e", "resilience_severity=sev3")
    assert answer.returncode != 0
    assert "primary_crash: PostgreSQL on the primary has crashed" in answer.stdout
    assert "a severity below sev1 needs a reason" in answer.stdout
    again = detect(
        tmp_path, crashed, "-e", '{"resilience_severity": "sev3", "resilience_severity_reason": "it is a test"}'
    )
    assert again.returncode == 0, again.stdout + again.stderr
    assert json.loads((tmp_path / "detected.json").read_text())["severity_given_reason"] == "it is a test"


@pytest.mark.slow
def test_detect_fails_if_no_observer_could_read_the_state(tmp_path: Path) -> None:
    answer = detect(tmp_path, {})
    assert answer.returncode != 0
    assert "No observer could read the cluster's state, so the problem is unknown" in answer.stdout
    assert json.loads((tmp_path / "detected.json").read_text())["verdict"] == "unknown"
    assert json.loads((tmp_path / "detected.json").read_text())["ranked"] == []
    unreachable = detect(
        tmp_path, {}, "-e", "ansible_connection=ssh", "-e", "ansible_ssh_common_args='-o BatchMode=yes'"
    )
    assert unreachable.returncode != 0
    assert "No observer could read the cluster's state, so the problem is unknown" in unreachable.stdout

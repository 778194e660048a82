# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health agent on a host of the application asks its web addresses, and a real Prometheus raises the alert."""

from __future__ import annotations

import contextlib
import http.server
import json
import re
import shutil
import subprocess
import threading
import time
import typing as t
import urllib.request
from pathlib import Path

import local_port
import pytest
import real_agent
import yaml
from described import described
from local_play import played

ALERTS = Path(__file__).resolve().parents[4] / "roles/monitoring/files/alerts.yml"
NEEDED = "application_dependencies"
CHECKS = {"application_readiness", "application_liveness"}

needs_agent = pytest.mark.skipif(bool(real_agent.why_not()), reason=str(real_agent.why_not()))


class Application:
    """A web server for ``/ready`` and ``/health``. ``code``: the status of ``/ready``. ``delay``: in seconds."""

    def __init__(self, port: int = 0, *, code: int = 200, delay: float = 0.0) -> None:
        self.ended = threading.Event()
        service = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                if delay and service.ended.wait(delay):
                    return
                self.send_response(code if self.path == "/ready" else 200)
                self.send_header("Content-Length", "0")
                self.end_headers()

            def log_message(self, *_words: t.Any) -> None:
                pass

        self._server = http.server.ThreadingHTTPServer(("127.0.0.1", port), Handler)
        self._server.daemon_threads = True
        self.port = self._server.server_port
        threading.Thread(target=self._server.serve_forever, args=(0.05,), daemon=True).start()

    def __enter__(self) -> Application:
        return self

    def __exit__(self, *_error: object) -> None:
        self.ended.set()
        self._server.shutdown()
        self._server.server_close()


def configured(site: t.Any, port: int) -> dict[str, t.Any]:
    """Return the settings that the role health writes on a host that only runs the application."""
    site.hosts["app-1"] = {"resilience_region": "a"}
    site.groups["applications"] = ["app-1"]
    site.of_group["applications"] = {
        "application_readiness_url": f"http://127.0.0.1:{port}/ready",
        "application_liveness_url": f"http://127.0.0.1:{port}/health",
    }
    files = site.rendered("health")
    assert not any(CHECKS & set(checks_of(files[host])) for host in files if host != "app-1")
    found: dict[str, t.Any] = json.loads(files["app-1"]["/etc/fraiseql-resilience/health.json"])
    # Without a certificate and without access to the other hosts, such checks would always fail.
    assert set(found["checks"]) == {"memory", *CHECKS}
    for check in found["checks"].values():
        check["every"] = 0.25
    return found


def checks_of(files: dict[str, str]) -> dict[str, t.Any]:
    found: dict[str, t.Any] = json.loads(files["/etc/fraiseql-resilience/health.json"])["checks"]
    return found


def becomes(agent: real_agent.Agent, status: str, reason: str) -> None:
    """Wait until the agent reports this about the readiness."""
    end = time.monotonic() + 60
    while True:
        found = agent.component("application_readiness")
        if found["own"] == status and reason in found["reason"]:
            return
        assert time.monotonic() < end, found
        time.sleep(0.1)


@needs_agent
def test_the_agent_notices_each_way_to_fail(site: t.Any) -> None:
    with Application() as service:
        port = service.port
        configuration = configured(site, port)
        with real_agent.agent_of(configuration) as agent:
            becomes(agent, "pass", "HTTP 200")
            service.__exit__()
            becomes(agent, "fail", "Connection refused")
            with Application(port, code=503):
                becomes(agent, "fail", "HTTP 503")
                assert agent.component("application_liveness")["own"] == "pass"
            with Application(port, delay=2.1):
                becomes(agent, "warn", "time until the answer")
            with Application(port, delay=3600):
                becomes(agent, "fail", "timed out")
            with Application(port):
                becomes(agent, "pass", "HTTP 200")


@needs_agent
def test_agent_and_runbook_name_each_external_service_that_is_lost(tmp_path: Path) -> None:
    with Application(code=503) as service, local_port.reserved() as closed:
        there = f"127.0.0.1:{service.port}"
        urls = {"web": f"http://{there}/", "rates": f"http://{there}/ready", "mail": f"tcp://{there}"}
        check = {"kind": "services", "urls": {**urls, "cache": f"tcp://127.0.0.1:{closed}"}, "every": 0.25}
        host = {"service": "app-1", "member": None, "access": {"networks": ["127.0.0.0/8"]}}
        checks = {NEEDED: check, "application_readiness": {"kind": "http", "url": urls["web"], "deadline": 30}}
        with real_agent.agent_of({**host, "checks": checks}) as agent:
            until(lambda: set(re.findall(r"(?:^|; )(\w+): ", agent.component(NEEDED)["reason"])), {"rates", "cache"})
            assert "failed passed unknown unknown" in verdicts(tmp_path, agent.port, closed)


def verdicts(folder: Path, *ports: int) -> str:
    """Let the runbook dependency_lost ask the agents at these ports. Its output has two verdicts for each agent."""
    hosts = {f"app-{at}": {"resilience_address": "127.0.0.1", "health_port": port} for at, port in enumerate(ports)}
    known = {"resilience_layout": described(hosts, applications=list(hosts))}
    (folder / "inventory.yml").write_text(yaml.safe_dump({"all": {"hosts": hosts, "vars": known}}))
    tasks = [
        {"ansible.builtin.include_tasks": str(ALERTS.parents[3] / "playbooks/runbooks/dependency_lost/tasks/look.yml")},
        {"ansible.builtin.debug": {"msg": "{{ dependency_checks | map(attribute='verdict') | join(' ') }}"}},
    ]
    (folder / "play.yml").write_text(yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
    return played(folder, "play.yml", "-e", "resilience_cluster=shop within=0").stdout


def firing(port: int) -> set[tuple[str, ...]]:
    """Return name, host and endpoint of each alert about the application that fires."""
    with contextlib.suppress(OSError), urllib.request.urlopen(f"http://127.0.0.1:{port}/api/v1/alerts") as answer:
        alerts = json.load(answer)["data"]["alerts"]
        return {
            tuple(one["labels"].get(name, "") for name in ("alertname", "instance", "endpoint"))
            for one in alerts
            if one["state"] == "firing" and one["labels"]["alertname"].startswith("Application")
        }
    return {("Prometheus does not answer",)}


def until(look: t.Callable[[], t.Any], wanted: t.Any) -> None:
    end = time.monotonic() + 90
    while (found := look()) != wanted:
        assert time.monotonic() < end, found
        time.sleep(0.2)


@needs_agent
@pytest.mark.skipif(not shutil.which("prometheus"), reason="Prometheus is not installed")
def test_prometheus_raises_the_alerts_and_ends_them(site: t.Any, tmp_path: Path) -> None:
    known = {"cluster": "orders", "instance": "app-1"}
    limits = [
        {"record": "resilience:objective_application_seconds", "expr": "vector(2)",
         "labels": {**known, "endpoint": "readiness"}},
        {"record": "resilience:objective_application_outage_seconds", "expr": "vector(2)",
         "labels": {"cluster": "orders"}},
    ]  # fmt: skip
    rules = yaml.safe_load(ALERTS.read_text(encoding="utf-8"))["groups"]
    [own] = [group for group in rules if group["name"] == "application"]
    groups = [{"name": "objectives", "interval": "1s", "rules": limits}, {**own, "interval": "1s"}]
    (tmp_path / "rules.yml").write_text(yaml.safe_dump({"groups": groups}), encoding="utf-8")
    with Application() as service, real_agent.agent_of(configured(site, service.port)) as agent:
        target = {"targets": [f"127.0.0.1:{agent.port}"], "labels": known}
        scrape = {"job_name": "health", "scrape_interval": "1s", "static_configs": [target]}
        (tmp_path / "prometheus.yml").write_text(
            yaml.safe_dump({"rule_files": ["rules.yml"], "scrape_configs": [scrape]}), encoding="utf-8"
        )
        with local_port.reserved() as port:
            pass
        argv = [
            "prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=series",
            f"--web.listen-address=127.0.0.1:{port}",
        ]  # fmt: skip
        with (tmp_path / "log").open("wb") as log:
            prometheus = subprocess.Popen(argv, cwd=tmp_path, stdout=log, stderr=log)
        try:
            ready = f"http://127.0.0.1:{port}/api/v1/query?query=resilience:application_passed_timestamp_seconds"
            until(lambda: asked(ready), 1)
            assert firing(port) == set()
            service.__exit__()
            until(lambda: firing(port), {("ApplicationDown", "", ""), ("ApplicationUnwell", "app-1", "readiness")})
            with Application(service.port):
                until(lambda: firing(port), set())
        finally:
            prometheus.terminate()
            prometheus.wait(30)


def asked(url: str) -> int:
    """Return the number of series."""
    with contextlib.suppress(OSError), urllib.request.urlopen(url) as answer:
        return len(json.load(answer)["data"]["result"])
    return -1

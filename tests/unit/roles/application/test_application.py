# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role refuses wrong variables, protects secrets, and waits until the application is ready."""

from __future__ import annotations

import http.server
import json
import os
import subprocess
import sys
import threading
import typing as t
from pathlib import Path

import pytest
import yaml
from local_play import played

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import places_rules

ROLE = Path(__file__).resolve().parents[4] / "roles/application"
GIVEN = {
    "application_service": "orders",
    "application_user": "orders",
    "application_command": "/opt/orders/serve --port 8080",
    "application_readiness_url": "http://127.0.0.1:1/ready",
}


class Service(http.server.BaseHTTPRequestHandler):
    """Answers with status 503 to the first requests, as a service that starts slowly."""

    asked: t.ClassVar[list[str]] = []
    ready_after: t.ClassVar[int] = 0

    def do_GET(self) -> None:
        self.asked.append(self.path)
        self.send_response(200 if len(self.asked) > self.ready_after else 503)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def do_POST(self) -> None:
        """The feature flag is on at /late from the second request on, and never elsewhere."""
        self.rfile.read(int(self.headers["Content-Length"]))
        value = self.path == "/late" and self.path in self.asked
        self.asked.append(self.path)
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps({"flags": [{"key": "checkout", "value": value}]}).encode())

    def log_message(self, *_args: t.Any) -> None:
        pass


@pytest.fixture
def service(monkeypatch: pytest.MonkeyPatch) -> t.Iterator[str]:
    monkeypatch.setattr(Service, "asked", [])
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Service)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield f"http://127.0.0.1:{server.server_address[1]}"
    server.shutdown()
    server.server_close()


def run(folder: Path, tasks: str, hosts: dict[str, dict[str, t.Any]]) -> subprocess.CompletedProcess[str]:
    """Run a file of the role's tasks on hosts with these variables.

    ``unit`` is what systemd says about the host's unit.
    """
    answers = "".join(f"{name}.service) printf '{one.get('unit', '')}' ;;\n" for name, one in hosts.items())
    (folder / "systemctl").write_text(f"#!/bin/sh\nfor unit; do :; done\ncase $unit in\n{answers}esac\n")
    (folder / "systemctl").chmod(0o755)
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable, "resilience_region": "a"}
    known = {"resilience_cluster": "shop", "__resilience_root": str(folder / "host"), **local, **GIVEN}
    known["application_service"] = "{{ inventory_hostname }}"
    inventory = {"shop": {"hosts": hosts}, "applications": {"hosts": {name: {} for name in hosts}}}
    (folder / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": known, "children": inventory}}))
    role = {"name": "fraiseql.resilience.application", "tasks_from": tasks}
    play = {"hosts": "shop", "gather_facts": False, "tasks": [{"ansible.builtin.include_role": role}]}
    (folder / "play.yml").write_text(yaml.safe_dump([play]))
    return played(folder, "play.yml", PATH=f"{folder}:{os.environ['PATH']}")


OWN = "FragmentPath=/lib/systemd/system/x.service\\nUser={user}\\n"
FLAGS = {"flags": {"checkout": {"state": "ENABLED", "variants": {"on": True}, "defaultVariant": "off"}}}
#: For each host: its variables, and what the role must say about them. An empty text: the role accepts them.
CASES: dict[str, tuple[dict[str, t.Any], str]] = {
    "new": ({"unit": "FragmentPath=\\nUser=\\n"}, ""),
    "again": ({"unit": "FragmentPath=/etc/systemd/system/again.service\\nUser=orders\\n"}, ""),
    "packaged": ({"unit": OWN}, "already has the unit /lib/systemd/system/x.service"),
    "own": ({"application_command": "", "unit": OWN.format(user="orders")}, ""),
    "own-as-root": (
        {"application_command": "", "unit": OWN.format(user="")},
        "that runs as orders. Found: FragmentPath",
    ),
    "missing": ({"application_command": "", "unit": "FragmentPath=\\n"}, "no such unit"),
    "root": ({"application_user": "root"}, "application_user root"),
    "path": ({"application_service": "../up"}, "application_service ../up"),
    "environment": ({"application_environment": {"A-B": "hidden"}}, "application_environment: A-B"),
    "elsewhere": ({"application_files": [{"dest": "/opt/shop.toml", "content": "x"}]}, "not in /etc: /opt/shop.toml"),
    "upwards": ({"application_files": [{"dest": "/etc/../opt/shop", "content": "x"}]}, "not in /etc: /etc/../opt/shop"),
    "inside": ({"application_files": [{"dest": "/etc/shop/shop.toml", "content": "x"}]}, ""),
    "needs": ({"application_dependencies": {"a": "tcp://a:1", "b": "http://me:hidden@b/"}}, "are not valid: b."),
    "flags": ({"application_flags": "flags.json"}, "flag checkout: the default variant 'off' does not exist"),
}


def test_wrong_variables_are_refused_before_any_change(tmp_path: Path) -> None:
    (tmp_path / "flags.json").write_text(json.dumps(FLAGS))
    said = run(tmp_path, "preflight.yml", {name: variables for name, (variables, _told) in CASES.items()}).stdout
    refused = {line.split("[")[1].split("]")[0]: line for line in said.splitlines() if line.startswith("fatal: ")}
    assert set(refused) == {name for name, (_variables, told) in CASES.items() if told}, said
    for name, line in refused.items():
        assert CASES[name][1] in line
    assert "hidden" not in said


def test_the_role_waits_until_the_application_is_ready(
    tmp_path: Path, service: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Service, "ready_after", 1)
    urls = {f"application_{name}_url": f"{service}/{name}" for name in ("readiness", "startup", "liveness")}
    ended = run(tmp_path, "check.yml", {"orders": urls})
    assert ended.returncode == 0, ended.stdout
    assert Service.asked == ["/startup", "/startup", "/liveness", "/readiness"]


def test_an_application_that_does_not_answer_fails_with_the_next_command(tmp_path: Path) -> None:
    said = run(tmp_path, "check.yml", {"orders": {"application_ready_seconds": 1}}).stdout
    assert "orders.service is not ready on orders after 1 s: http://127.0.0.1:1/ready: " in said
    assert "journalctl --lines 50 --unit orders.service" in said


def test_the_role_waits_until_the_application_uses_its_feature_flags(tmp_path: Path, service: str) -> None:
    (tmp_path / "flags.json").write_text(json.dumps(FLAGS).replace("off", "on"))
    both = {"application_flags": "flags.json", "application_readiness_url": service}
    hosts = {
        name: {**both, "application_flags_url": f"{service}/{name}", "application_ready_seconds": seconds}
        for name, seconds in (("late", 60), ("stale", 1))
    }
    said = run(tmp_path, "check.yml", hosts).stdout
    assert "on stale does not use its feature flags after 1 s: flag checkout is false in the service, but true" in said
    assert "fatal: [late]" not in said and Service.asked.count("/late") == 2


def test_the_unit_runs_in_a_sandbox_and_gets_its_environment(site: t.Any) -> None:
    site.everywhere |= GIVEN | {"application_environment": {"DATABASE_URL": 'a"b$c`d\\e', "WORKERS": 4}}
    files = site.rendered("application")["9-Pg.A1"]
    unit = files["/etc/systemd/system/orders.service"].splitlines()
    assert {"User=orders", "NoNewPrivileges=true", "ProtectSystem=strict", "StateDirectory=orders"} <= set(unit)
    assert "ExecStart=/opt/orders/serve --port 8080" in unit
    assert not any(line.startswith("ExecReload") for line in unit)
    environment = files["/etc/fraiseql-resilience/application.env"]
    assert environment == 'DATABASE_URL="a\\"b\\$c\\`d\\\\e"\nWORKERS="4"\n'


def test_secrets_are_in_no_output_and_no_readable_file() -> None:
    tasks = yaml.safe_load((ROLE / "tasks/configure.yml").read_text(encoding="utf-8"))
    secret = [task for task in tasks if {"application_environment", "application_secret_files"} & words(task)]
    assert len(secret) == 2
    assert all("resilience_secure_logging" in task["no_log"] for task in secret)
    assert all("0600" in str(task) or "0640" in str(task) for task in secret)


def words(task: dict[str, t.Any]) -> set[str]:
    return (
        set(str(task["fraiseql.resilience.files"]).replace(".", " ").split())
        if "fraiseql.resilience.files" in task
        else set()
    )


def test_every_file_of_the_application_returns_after_a_bad_change() -> None:
    files = ["/etc/orders/orders.toml"]
    places = places_rules.places(None, gateway=False, application="orders.service", application_files=files)

    def commands(path: str) -> list[str]:
        return [" ".join(step.argv) for step in places_rules.steps(places, [path])]

    restart = "systemctl --no-block restart orders.service"
    reload = "systemctl --no-block reload-or-restart orders.service"
    assert commands("/etc/systemd/system/orders.service") == ["systemctl daemon-reload", restart]
    assert commands("/etc/systemd/system/orders.service.d/resilience.conf") == ["systemctl daemon-reload", restart]
    assert commands("/etc/fraiseql-resilience/application.env") == [restart]
    assert commands("/etc/fraiseql-resilience/flags.json") == commands(files[0]) == [reload]

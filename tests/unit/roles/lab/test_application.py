# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's application: its inventory, and its GraphQL server with a real PostgreSQL."""

from __future__ import annotations

import json
import os
import platform
import shlex
import shutil
import signal
import subprocess
import sys
import time
import typing as t
import urllib.error
import urllib.request
from pathlib import Path

import local_port
import pytest
import tls_server
import yaml
from local_play import played

from ansible_collections.fraiseql.resilience.plugins.filter.flags_differences import flags_differences

ROLE = Path(__file__).resolve().parents[4] / "roles/lab"
RELEASE = platform.freedesktop_os_release().get("VERSION_CODENAME", "")


def run(folder: Path, *tasks: dict[str, t.Any], **variables: t.Any) -> None:
    """Run tasks with the variables of the role."""
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    (folder / "inventory.yml").write_text(yaml.safe_dump({"all": {"hosts": {"localhost": local}}}))
    files = [str(ROLE / name / "main.yml") for name in ("defaults", "vars")]
    (folder / "play.yml").write_text(
        yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "vars_files": files, "tasks": tasks}])
    )
    own = {"lab_directory": str(folder / "lab"), **variables}
    ended = played(folder, "play.yml", "-e", json.dumps(own))
    assert ended.returncode == 0, ended.stdout


def inventory(folder: Path, **variables: t.Any) -> dict[str, t.Any]:
    """Return the groups of the lab's inventory."""
    written = {"src": str(ROLE / "templates/inventory.yml.j2"), "dest": str(folder / "written.yml"), "mode": "0600"}
    run(folder, {"ansible.builtin.template": written, "vars": {"role_path": str(ROLE)}}, **variables)
    groups: dict[str, t.Any] = yaml.safe_load((folder / "written.yml").read_text())["all"]["children"]
    return groups


def test_a_lab_has_an_application_only_on_request(tmp_path: Path) -> None:
    groups = inventory(tmp_path)
    assert "applications" not in groups
    assert "postgresql_application_roles" not in groups["lab"]["vars"]


@pytest.mark.acceptance
@pytest.mark.skipif(os.geteuid() != 0, reason="the files of the lab's hosts belong to root")
@pytest.mark.skipif(RELEASE not in ("bookworm", "trixie"), reason="the lab's hosts run another version of Python")
@pytest.mark.skipif(not tls_server.PROGRAMS, reason="PostgreSQL is not installed")
def test_the_application_reads_and_writes_orders(tmp_path: Path) -> None:
    groups = inventory(tmp_path, lab_application=True, lab_debian_release=RELEASE)
    for host in ("observer", *groups["applications"]["hosts"]):
        (tmp_path / "lab/hosts" / host).mkdir(parents=True)
    run(
        tmp_path,
        {"ansible.builtin.include_role": {"name": "fraiseql.resilience.lab", "tasks_from": "application"}},
        lab_debian_release=RELEASE,
    )
    own = groups["applications"]["vars"]
    [role] = groups["lab"]["vars"]["postgresql_application_roles"]
    flags = Path(shutil.copy(own["application_flags"], tmp_path))
    mounted = str(tmp_path / "lab/hosts/store-b")
    with tls_server.server() as server, local_port.reserved() as port:
        server.sql(f"CREATE ROLE {role['name']} LOGIN PASSWORD 'ink'")
        server.sql(f"CREATE DATABASE {role['database']} OWNER {role['name']}")
        url = own["application_environment"]["DATABASE_URL"]
        there = {role["password"]: "ink", "observer:6432": f"localhost:{server.port}"}
        for name, value in {**there, "/etc/orders": str(server.folder)}.items():
            assert name in url
            url = url.replace(name, value)
        environment = {
            "PYTHONPATH": own["application_environment"]["PYTHONPATH"].replace("/etc/lab-host", mounted),
            "PYTHONPYCACHEPREFIX": str(tmp_path / "cache"),
            "DATABASE_URL": url,
            "FLAGS_FILE": str(flags),
            "RATE_URL": "http://127.0.0.1:1/",
        }
        command = shlex.split(own["application_command"].replace("0.0.0.0", "127.0.0.1").replace("8080", str(port)))
        with (tmp_path / "log").open("w") as log:
            program = subprocess.Popen(command, cwd="/", env=environment, stdout=log, stderr=log)
        try:
            ready = own["application_readiness_url"].replace("8080", str(port))
            end = time.monotonic() + 120
            while not answers(ready):
                assert program.poll() is None and time.monotonic() < end, (tmp_path / "log").read_text()
                time.sleep(0.1)
            assert answers(own["application_liveness_url"].replace("8080", str(port)))
            made = asked(port, 'mutation { createOrder(article: "pen", amount: 3) { id article } }')
            assert made == {"createOrder": {"id": 1, "article": "pen"}}
            [order] = asked(port, "{ orders { article amount } }")["orders"]
            assert (order["article"], order["amount"]) == ("pen", 3)
            assert "errors" in posted(port, "/graphql", own["application_users_body"])
            flags.write_text(flags.read_text().replace('"defaultVariant": "on"', '"defaultVariant": "off"'))
            program.send_signal(signal.SIGHUP)
            end = time.monotonic() + 60
            while flags_differences(flags.read_text(), posted(port, "/ofrep/v1/evaluate/flags", {}), {}):
                assert time.monotonic() < end
            assert asked(port, own["application_users_body"]["query"])["rate"] == 1.0
            server.sql("ALTER TABLE orders RENAME TO gone; DROP VIEW v_order", role["database"])
            assert not answers(ready)
        finally:
            program.terminate()
            program.wait(60)


def answers(url: str) -> bool:
    try:
        with urllib.request.urlopen(url, timeout=30) as answer:
            return bool(answer.status == 200)
    except urllib.error.URLError:
        return False


def asked(port: int, query: str) -> t.Any:
    return posted(port, "/graphql", {"query": query})["data"]


def posted(port: int, path: str, content: t.Any) -> t.Any:
    body = json.dumps(content).encode()
    request = urllib.request.Request(f"http://127.0.0.1:{port}{path}", body, {"Content-Type": "application/json"})
    with urllib.request.urlopen(request, timeout=30) as answer:
        return json.load(answer)

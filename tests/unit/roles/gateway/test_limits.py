# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""HAProxy and PgBouncer accept some limits with which clients would fail. The role refuses them."""

from __future__ import annotations

import json
import sys
import typing as t
from pathlib import Path

import yaml
from described import described
from local_play import played

ROLE = Path(__file__).resolve().parents[4] / "roles/gateway"
#: By changed variable: its value, and words of the reason. The role's defaults must be good.
CASES: dict[str, tuple[t.Any, str]] = {
    "gateway_readonly_port": (5000, "are the same"),
    "gateway_application_port": (8080, "needs hosts of the application"),
    "gateway_check_timeout_ms": (1, "a busy primary would count as lost"),
    "gateway_query_wait_seconds": (1, "clients would fail in a switchover"),
    "gateway_server_login_retry_seconds": (3600, "wait long for a new primary"),
    "gateway_pool_size": (200, "PostgreSQL accepts 200 connections in all"),
    "gateway_haproxy_max_connections": (39, "PgBouncer may need more"),
}


def test_limits_with_which_clients_would_fail_are_named(tmp_path: Path) -> None:
    known = yaml.safe_load((ROLE / "defaults/main.yml").read_text(encoding="utf-8"))
    own = yaml.safe_load((ROLE / "vars/main.yml").read_text(encoding="utf-8"))
    shared = {
        "resilience_layout": described(members=["pg-a1"], gateways=["gate"]), "resilience_postgresql_port": 5432,
        "ansible_connection": "local", "ansible_python_interpreter": sys.executable,
    }  # fmt: skip
    groups = {"members": {"hosts": {"pg-a1": {}}}, "gateways": {"hosts": {"gate": {}}}}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": shared, "children": groups}}))
    write = {"ansible.builtin.copy": {"content": "{{ __gateway_limits_wrong | to_json }}", "dest": "{{ said }}"}}
    changes = {"defaults": {}, **{name: {name: value} for name, (value, _says) in CASES.items()}}
    play = {
        "hosts": "gate", "gather_facts": False, "vars": known | own,
        "tasks": [{**write, "vars": {**change, "said": f"{tmp_path}/{name}"}} for name, change in changes.items()],
    }  # fmt: skip
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    ended = played(tmp_path, "play.yml")
    assert ended.returncode == 0, ended.stdout + ended.stderr
    assert json.loads((tmp_path / "defaults").read_text()) == []
    for name, (_value, says) in CASES.items():
        [reason] = json.loads((tmp_path / name).read_text())
        assert says in reason

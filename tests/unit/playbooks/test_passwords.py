# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""rotate_passwords refuses only earlier passwords that no client uses. Its last plays run with a simulated cluster."""

from __future__ import annotations

import json
import os
import sys
import typing as t
from pathlib import Path

import yaml
from described import DESCRIBED
from local_play import played

PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
PLAYS = ("Find clients that still use an earlier password", "Refuse the earlier passwords")
TURN = {
    "present": ["resilience_probe_b", "orders_b"],
    "earlier": ["resilience_probe", "orders"],
    "replaced_by": {"resilience_probe": "resilience_probe_b", "orders": "orders_b"},
}
#: Replaces three modules. It remembers refused roles and deleted files in the folder of the test.
MODULE = """#!/usr/bin/python3
# WANT_JSON
import json, pathlib, sys
given = json.load(open(sys.argv[1]))
folder = pathlib.Path(given["folder"])
if "roles" in given:
    (folder / "refused").write_text(json.dumps([role["name"] for role in given["roles"] if role["login"] == "refused"]))
if "files" in given:
    (folder / "deleted").write_text(json.dumps([file["dest"] for file in given["files"]]))
refused = json.loads((folder / "refused").read_text()) if (folder / "refused").exists() else []
roles = ["resilience_probe", "orders"] if "/etc/fraiseql-resilience/pgpass" in given.get("passfiles", []) else []
roles = [] if (folder / "no_files").exists() else roles
logins = [{"role": role, "text": f"{role} on {server['name']}", "answer": "refused" if role in refused else "accepted"}
          for role in roles for server in given["servers"]]
print(json.dumps({"changed": False, "logins": logins}))
"""
STUBBED = ("login_info", "postgresql_accounts", "owned_files")


def ended(folder: Path, clients: t.Sequence[str], sessions: t.Sequence[str]) -> tuple[dict[str, t.Any], str]:
    """Run the plays. Returns the check of each host, and the output."""
    for name in ("tasks/rotate_passwords", "library", "bin"):
        (folder / name).mkdir(parents=True)
    (folder / "library/stub.py").write_text(MODULE)
    look = folder / "bin/hold_clients.py"
    look.write_text(f"#!/bin/sh\necho '{json.dumps({'users': clients})}'\n")
    (folder / "bin/runuser").write_text(f"#!/bin/sh\nprintf '%s\\n' {' '.join(sessions)}\n")
    for path in (folder / "bin").iterdir():
        path.chmod(0o755)
    for name in ("rotate_passwords/find_old_logins", "rotate_passwords/try_old_passwords"):
        text = (PLAYBOOKS / f"tasks/{name}.yml").read_text(encoding="utf-8")
        tasks = yaml.safe_load(text.replace("/usr/local/lib/fraiseql-resilience/hold_clients.py", str(look)))
        for task in tasks:
            for module in STUBBED:
                if f"fraiseql.resilience.{module}" in task:
                    task["stub"] = {**task.pop(f"fraiseql.resilience.{module}"), "folder": str(folder)}
        kept = [task for task in tasks if "ansible.builtin.include_role" not in task]
        (folder / f"tasks/{name}.yml").write_text(yaml.safe_dump(kept, sort_keys=False, width=1000))
    plays = [play for play in yaml.safe_load((PLAYBOOKS / "rotate_passwords.yml").read_text()) if play["name"] in PLAYS]
    shown = {
        "ansible.builtin.copy": {
            "content": "{{ passwords_check | default({}) | to_json }}",
            "dest": "{{ inventory_hostname }}.json",
        }
    }
    shown["ansible.builtin.copy"]["dest"] = f"{folder}/{{{{ inventory_hostname }}}}.json"
    plays[1]["tasks"].append(shown)
    (folder / "plays.yml").write_text(yaml.safe_dump(plays, sort_keys=False, width=1000))
    local = {
        "ansible_connection": "local", "ansible_python_interpreter": sys.executable,
        "resilience_password_generation": 2, "resilience_password_wait_seconds": 2, **DESCRIBED,
    }  # fmt: skip
    hosts = {"pg-a1": {"password_turn": TURN}, "gate": {"cluster": {"primary": "pg-a1"}}}
    groups = {"members": ["pg-a1"], "gateways": ["gate"], "observer": ["gate"]}
    children = {f"resilience_{name}_lab": {"hosts": {host: {} for host in found}} for name, found in groups.items()}
    children |= {"members": {"hosts": {"pg-a1": {}}}} | {
        one: {"hosts": {"gate": {}}} for one in ("gateways", "observers")
    }
    whole = {"all": {"vars": local, "children": {"lab": {"hosts": hosts}, **children}}}
    (folder / "inventory.yml").write_text(yaml.safe_dump(whole))
    done = played(
        folder, "plays.yml", "-e", "resilience_cluster=lab",
        PATH=f"{folder}/bin:{os.environ['PATH']}", ANSIBLE_LIBRARY=f"{folder}/library",
    )  # fmt: skip
    assert done.returncode == 0, done.stdout + done.stderr
    return {host: json.loads((folder / f"{host}.json").read_text()) for host in hosts}, done.stdout


def test_unused_passwords_are_refused_and_their_files_deleted(tmp_path: Path) -> None:
    checks, said = ended(tmp_path, ["orders_b"], ["postgres", "orders_b"])
    assert sorted(json.loads((tmp_path / "refused").read_text())) == sorted(TURN["earlier"])
    assert {check["verdict"] for check in checks.values()} == {"passed"}, said
    assert "resilience_probe on gateway gate" in checks["gate"]["reason"]
    deleted = json.loads((tmp_path / "deleted").read_text())
    assert "/etc/fraiseql-resilience/pgpass" in deleted and "/etc/fraiseql-resilience/replication.pgpass" in deleted
    assert not [path for path in deleted if path.endswith("_b.pgpass")]


def test_a_password_in_use_stays_valid_and_the_rotation_does_not_pass(tmp_path: Path) -> None:
    checks, _said = ended(tmp_path, ["orders"], ["postgres"])
    assert json.loads((tmp_path / "refused").read_text()) == ["resilience_probe"]
    assert checks["pg-a1"]["verdict"] == "failed" and "still log in as orders," in checks["pg-a1"]["reason"]
    assert "Let them log in as orders_b, then" in checks["pg-a1"]["reason"]
    assert not (tmp_path / "deleted").exists()


def test_a_host_that_tried_no_password_proves_nothing(tmp_path: Path) -> None:
    """A killed run may have deleted the files already."""
    (tmp_path / "no_files").touch()
    checks, _said = ended(tmp_path, ["orders_b"], ["postgres"])
    assert checks["gate"] == {}
    assert checks["pg-a1"] | {"name": ""} == {
        "name": "", "verdict": "passed", "reason": "no earlier login role may log in"
    }  # fmt: skip

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster on this machine, for the playbook incident. For tests to import."""

from __future__ import annotations

import json
import subprocess
import sys
import typing as t
from pathlib import Path

import yaml
from local_play import played

OPENED = {
    "resilience_incident_mode": "opened",
    "resilience_severity": "sev1",
    "resilience_incident_summary": "no order can be saved",
}
KEEPERS = ("observer", "backup1")


class Site:
    """A cluster whose hosts are folders of this machine."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(folder / "key")], check=True)
        hosts = {name: {"resilience_incident_directory": str(folder / name)} for name in ("pg-a1", *KEEPERS)}
        local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
        groups = {"members": "pg-a1", "observers": "observer", "repositories": "backup1"}
        inventory = {
            "all": {
                "vars": {**local, "resilience_evidence_key": str(folder / "key")},
                "children": {
                    "orders": {"hosts": hosts},
                    **{name: {"hosts": {host: {}}} for name, host in groups.items()},
                },
            }
        }
        (folder / "inventory.yml").write_text(yaml.safe_dump(inventory))

    def away(self, host: str | None) -> None:
        """Let Ansible fail to connect to this host, until another one is away."""
        path = self.folder / "inventory.yml"
        inventory = yaml.safe_load(path.read_text())
        for name, variables in inventory["all"]["children"]["orders"]["hosts"].items():
            variables |= {"ansible_connection": "ssh" if name == host else "local", "ansible_port": 1}
            variables |= {"ansible_host": "127.0.0.1"}
        path.write_text(yaml.safe_dump(inventory))

    def run(self, *options: str, works: bool = True, **given: t.Any) -> str:
        named = json.dumps({"resilience_cluster": "orders", **given})
        answer = played(self.folder, "fraiseql.resilience.incident", "-e", named, *options)
        said = answer.stdout + answer.stderr
        assert (answer.returncode == 0) == works, said
        return said

    def journal(self, host: str) -> str:
        [path] = (self.folder / host).glob("*/journal.jsonl")
        return path.read_text()

    @property
    def review(self) -> Path:
        *_older, path = sorted((self.folder / "evidence").glob("*-incident-orders"))
        return path

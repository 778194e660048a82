# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Return the files that the role monitoring writes on the hosts of a site.

A run of Ansible creates them without changing a host.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import typing as t
from pathlib import Path

import yaml
from alert_cases import TOP

from tests.unit import vaulted

ROLE = "fraiseql.resilience.monitoring"
CLUSTER = "9orders-EU.prod"
MEMBER, STANDBY, REPOSITORY, OBSERVER = "9-Pg.A1", "pg_B.x", "Repo-A.x", "0gate"
GROUPS = {
    "members": [MEMBER, STANDBY],
    "repositories": [REPOSITORY],
    "gateways": [OBSERVER],
    "observers": [OBSERVER],
    "applications": [REPOSITORY],
}
Files = dict[str, dict[str, str]]


class Refused(Exception):
    """The role's preflight stopped the play. The text is Ansible's output."""


def rendered(
    folder: Path,
    variables: t.Mapping[str, t.Any],
    *,
    limit: str = "all",
    tasks_from: str = "",
    **of_host: t.Any,
) -> Files:
    """Return the files that the role writes, by host and path. Hosts outside of ``limit`` have none.

    ``tasks_from``: a task file of the role that also runs.
    ``of_host``: variables by host. Hosts that are in no group are more observers.

    :raises Refused: its preflight fails.
    """
    everywhere = {
        "resilience_cluster": CLUSTER,
        "resilience_postgresql_version": 17,
        "resilience_monitor_password": "m/:@'",
        "resilience_probe_password": "of the probe",
        "resilience_tls_ca": f"{folder}/ca.crt",
        "application_readiness_url": "http://127.0.0.1:8080/ready",
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        **variables,
    }
    known = {host for members in GROUPS.values() for host in members}
    groups = {**GROUPS, "observers": [*GROUPS["observers"], *sorted(of_host.keys() - known)]}
    hosts = {host: {"resilience_region": "a", **of_host.get(host, {})} for one in groups.values() for host in one}
    children = {name: {"hosts": {host: {} for host in members}} for name, members in groups.items()}
    inventory = {"all": {"vars": everywhere, "children": {CLUSTER: {"hosts": hosts}, **children}}}
    tasks: list[dict[str, t.Any]] = [
        {
            "ansible.builtin.include_role": {
                "name": ROLE,
                "tasks_from": "preflight.yml",
                "public": True,
            }
        },
        {
            "ansible.builtin.copy": {
                "content": "{{ __monitoring_placed | to_json }}",
                "dest": f"{folder}/{{{{ inventory_hostname }}}}.json",
            }
        },
    ]
    if tasks_from:
        tasks.append({"ansible.builtin.include_role": {"name": ROLE, "tasks_from": tasks_from}})
    play = {"hosts": "all", "gather_facts": False, "roles": ["fraiseql.resilience.cluster"], "tasks": tasks}
    (folder / "ca.crt").write_text("the authority of hosts\n", encoding="utf-8")
    (folder / "inventory.yml").write_text(yaml.safe_dump(inventory), encoding="utf-8")
    (folder / "play.yml").write_text(yaml.safe_dump([play], sort_keys=False), encoding="utf-8")
    # Lookups in a play outside of the role need this path to find the role's files.
    if not (folder / "files").exists():
        (folder / "files").symlink_to(TOP / "roles" / "monitoring" / "files")
    given = {key: value for key, value in os.environ.items() if not key.startswith("ANSIBLE_")}
    # Files that the role claims on a host are recorded below the folder, not on this machine.
    root = ["-e", f"__resilience_root={folder}/host"]
    ended = subprocess.run(
        [
            str(Path(sys.executable).parent / "ansible-playbook"),
            "-i",
            "inventory.yml",
            "--limit",
            limit,
            *root,
            vaulted.option(folder),
            "play.yml",
        ],
        cwd=folder,
        check=False,
        capture_output=True,
        text=True,
        env={**given, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_HOME": str(folder / "home"), "LC_ALL": "C.UTF-8"},
    )
    if ended.returncode != 0:
        raise Refused(ended.stdout + ended.stderr)
    return {
        host: {
            file["dest"]: file["content"]
            for file in json.loads((folder / f"{host}.json").read_text(encoding="utf-8"))
            if "content" in file
        }
        for host in hosts
        if (folder / f"{host}.json").exists()
    }

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role writes the settings that the responder needs. test_responder.py uses settings of the same form."""

from __future__ import annotations

import contextlib
import json
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from described import DESCRIBED
from local_play import played
from responder_site import TOP, Site

HOSTS = {"pg-a1": "members", "gw-a1": "gateways", "obs-a1": "observers", "obs-b1": "observers", "repo": "repositories"}


@pytest.fixture(scope="module")
def written(tmp_path_factory: pytest.TempPathFactory) -> dict[str, t.Any]:
    """The settings and the keys on each host."""
    folder = tmp_path_factory.mktemp("play")
    hosts = {name: {"resilience_address": f"10.0.0.{number}"} for number, name in enumerate(HOSTS)}
    variables = {
        # Defaults of a role are weaker than the variables of a host.
        **yaml.safe_load((TOP / "roles/cluster/defaults/main.yml").read_text()),
        **DESCRIBED,
        "resilience_cluster": "orders", "resilience_postgresql_version": 17, "resilience_monitoring": True,
        "resilience_monitor_password": "a:b", "ansible_connection": "local", "monitoring_runbooks": "https://docs",
        "ansible_python_interpreter": sys.executable, "__responder_public": {"stdout": "ssh-ed25519 AAAA"},
    }  # fmt: skip
    groups = {group: {"hosts": {name: {} for name, own in HOSTS.items() if own == group}} for group in HOSTS.values()}
    inventory = {"all": {"vars": variables, "children": {"orders": {"hosts": hosts}, **groups}}}
    role = TOP / "roles"
    wanted = "{'settings': __responder_configuration, 'signers': __responder_signers, 'pages': __responder_known.pages}"
    play = {
        "hosts": "observers:repositories", "gather_facts": False,
        "vars_files": [str(role / part) for part in (
            "cluster/vars/main.yml", "responder/defaults/main.yml", "responder/vars/main.yml",
        )],
        "tasks": [{"ansible.builtin.copy": {
            "content": f"{{{{ {wanted} | to_json }}}}", "dest": f"{folder}/{{{{ inventory_hostname }}}}.json"}}],
    }  # fmt: skip
    (folder / "inventory.yml").write_text(yaml.safe_dump(inventory))
    (folder / "play.yml").write_text(yaml.safe_dump([play]))
    done = played(folder, "play.yml")
    assert done.returncode == 0, done.stdout + done.stderr
    return {name: json.loads((folder / f"{name}.json").read_text()) for name in ("obs-a1", "obs-b1", "repo")}


def test_the_role_writes_what_the_tests_of_the_program_use(written: dict[str, t.Any], tmp_path: Path) -> None:
    def shape(settings: dict[str, t.Any]) -> dict[str, type]:
        return {key: type(value) for key, value in settings.items()}

    with contextlib.ExitStack() as stack:
        site = Site(tmp_path, stack)
        for name, host in (("obs-a1", site.observer), ("repo", site.repository)):
            assert shape(written[name]["settings"]) == shape(host.settings)
        response = written["obs-a1"]["settings"]["response"]
        assert shape(response) == shape(site.observer.settings["response"])
        assert shape(response["phones"]) == shape(site.observer.settings["response"]["phones"])


def test_observers_take_turns_and_copy_to_all_others(written: dict[str, t.Any]) -> None:
    first, second = (written[name]["settings"] for name in ("obs-a1", "obs-b1"))
    assert (first["turn"], second["turn"]) == (0, 1)
    assert first["response"]["copies"] == {"obs-b1": ["10.0.0.3", 8010], "repo": ["10.0.0.4", 8010]}
    # Each observer has an Alertmanager of its own, and one tap has to silence the alert in all of them.
    assert first["response"]["phones"]["alertmanagers"] == ["https://10.0.0.2:9093", "https://10.0.0.3:9093"]
    assert first["observers"] == ["10.0.0.2", "10.0.0.3"]
    assert first["response"]["kinds"]["pg-a1"] == ["member"]
    assert first["response"]["places"]["agents"]["pg-a1"] == "http://10.0.0.0:8008"
    assert first["response"]["documentation"] == "https://docs/"
    assert written["repo"]["settings"]["response"] is None


def test_observers_get_the_pages_to_which_alerts_lead(written: dict[str, t.Any]) -> None:
    pages = written["obs-a1"]["pages"]
    assert "## NoPrimary" in pages["docs/alerts.md"] and "docs/runbooks/primary_crash.md" in pages


def test_signatures_of_observers_are_valid_for_incidents_only(written: dict[str, t.Any]) -> None:
    lines = written["repo"]["signers"].splitlines()
    assert lines == [
        f'{host} namespaces="fraiseql-resilience-incident" ssh-ed25519 AAAA' for host in ("obs-a1", "obs-b1")
    ]

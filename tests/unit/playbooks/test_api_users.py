# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The requests that the observer sends to the application follow from the variables of role application."""

from __future__ import annotations

import json
import typing as t

import pytest
import yaml
from described import described
from local_play import played

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

QUERY = {"query": "{ orders { id } }"}
READY = {"application_readiness_url": "http://127.0.0.1:8080/ready"}
BALANCED = {**READY, "application_users_url": "https://shop.example/graphql", "application_users_body": QUERY}
#: By cluster: the variables of each host of the application, and the requests.
CLUSTERS: dict[str, tuple[dict[str, dict[str, t.Any]], list[dict[str, t.Any]]]] = {
    "each": (
        {
            "app-1": READY,
            "app-2": {"application_readiness_url": "http://localhost/", "resilience_address": "198.18.1.2"},
            "app-3": {"application_readiness_url": "https://[::1]:8443/ready", "resilience_address": "fd00::3"},
            "app-4": {"application_readiness_url": "https://app-4.example/ready"},
        },
        [
            {"url": "http://app-1:8080/ready", "body": {}},
            {"url": "http://198.18.1.2/", "body": {}},
            {"url": "https://[fd00::3]:8443/ready", "body": {}},
            {"url": "https://app-4.example/ready", "body": {}},
        ],
    ),
    "balanced": (
        {"app-5": BALANCED, "app-6": BALANCED},
        [{"url": "https://shop.example/graphql", "body": QUERY}],
    ),
    "none": ({}, []),
}


@pytest.fixture(scope="module")
def requests(tmp_path_factory: pytest.TempPathFactory) -> dict[str, t.Any]:
    folder = tmp_path_factory.mktemp("play")
    tasks = yaml.safe_load((catalogue.TOP / "playbooks/tasks/common/start_probe.yml").read_text(encoding="utf-8"))
    [start] = [task for task in tasks if task.get("fraiseql.resilience.recovery_probe", {}).get("state") == "started"]
    api = start["fraiseql.resilience.recovery_probe"]["api"]
    write = {"ansible.builtin.copy": {"content": {"api": api}, "dest": "{{ playbook_dir }}/{{ resilience_cluster }}"}}
    plays = [
        {
            "hosts": "localhost",
            "gather_facts": False,
            "vars": {"resilience_cluster": name, "resilience_layout": described(hosts, applications=list(hosts))},
            "tasks": [{**write, "vars": start["vars"]}],
        }
        for name, (hosts, _requests) in CLUSTERS.items()
    ]
    groups = {name: {"hosts": hosts} for name, (hosts, _requests) in CLUSTERS.items()}
    (folder / "inventory.yml").write_text(yaml.safe_dump(groups))
    (folder / "plays.yml").write_text(yaml.safe_dump(plays))
    ended = played(folder, "plays.yml")
    assert ended.returncode == 0, ended.stdout + ended.stderr
    return {name: json.loads((folder / name).read_text())["api"] for name in CLUSTERS}


@pytest.mark.parametrize("cluster", CLUSTERS)
def test_users_of_the_api_send_their_requests_there(requests: dict[str, t.Any], cluster: str) -> None:
    assert requests[cluster] == CLUSTERS[cluster][1]

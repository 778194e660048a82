# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The requests that the observer sends to the application follow from the variables of role application."""

from __future__ import annotations

import typing as t
from pathlib import Path

import pytest
from simulation import Simulation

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


@pytest.mark.parametrize("cluster", CLUSTERS)
def test_users_of_the_api_send_their_requests_there(tmp_path: Path, cluster: str) -> None:
    hosts, requests = CLUSTERS[cluster]
    run = Simulation(tmp_path, hosts=hosts, groups={"applications": list(hosts)}).tasks("tasks/common/start_probe.yml")
    assert run.given("recovery_probe state=started", "api") == [requests], run.said

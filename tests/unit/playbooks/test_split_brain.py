# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which of two primaries stays, and what the runbook says before the primary moves.

Ansible evaluates the runbook's expressions.
"""

from __future__ import annotations

import json
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from local_play import played

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import topology_rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

FOLDER = catalogue.RUNBOOKS / "split_brain"
WAITS = 'ANY 1 ("pg-a2", "repo-a-receiver")'


def tasks(items: t.Iterable[dict[str, t.Any]]) -> t.Iterator[dict[str, t.Any]]:
    for item in items:
        yield item
        yield from tasks(item.get("block", []))


def said(folder: Path, asserted: dict[str, t.Any], cases: t.Iterable[dict[str, t.Any]]) -> list[str]:
    """Return the error of the task for each case, or an empty text. Each case has its own variables."""
    task = {**asserted, "ignore_errors": True, "register": "said"}
    keep = {
        "ansible.builtin.set_fact": {"all_said": "{{ all_said | default([]) + [said.msg if said is failed else ''] }}"}
    }
    plays = [{"hosts": "gw-a", "gather_facts": False, "vars": case, "tasks": [task, keep]} for case in cases]
    write = {
        "ansible.builtin.copy": {"content": "{{ all_said | to_json }}", "dest": f"{folder}/said.json", "mode": "0600"}
    }
    plays.append({"hosts": "gw-a", "gather_facts": False, "tasks": [write]})
    hosts = ("gw-a", "gw-b", "pg-a1", "pg-b1")
    known = {"resilience_cluster": "orders", "resilience_layout": {"gateways": ["gw-a", "gw-b"]}}
    inventory = {
        "all": {
            "vars": {"ansible_connection": "local", "ansible_python_interpreter": sys.executable},
            "children": {
                "orders": {"hosts": {host: {} for host in hosts}, "vars": known},
            },
        }
    }
    (folder / "inventory.yml").write_text(yaml.safe_dump(inventory))
    (folder / "plays.yml").write_text(yaml.safe_dump(plays, sort_keys=False))
    ended = played(folder, "plays.yml")
    assert ended.returncode == 0, ended.stdout + ended.stderr
    return t.cast("list[str]", json.loads((folder / "said.json").read_text()))


def primary(name: str, *followers: str, waits_for: str = WAITS) -> dict[str, t.Any]:
    senders = [{"name": one, "state": "streaming"} for one in followers]
    return {"name": name, "standing": "primary", "senders": senders, "synchronous_standby_names": waits_for}


#: Two primaries, the value of resilience_lost_primary, and the expected error.
SPLITS: dict[str, tuple[list[dict[str, t.Any]], str, str]] = {
    "the other one waits for a standby, and has none": ([primary("pg-a1", "pg-a3"), primary("pg-a2")], "", ""),
    # After a failover into the other region, the new primary is alone there and acknowledges commits by itself.
    # Members that have returned follow it.
    "the other one is alone in its region": (
        [primary("pg-a1", "pg-a2"), primary("pg-b1", waits_for="")], "",
        "pg-b1 acknowledges commits without a standby",
    ),
    "neither primary waits for a standby": (
        [primary("pg-a1", "pg-a2", waits_for=""), primary("pg-b1", waits_for="")], "",
        "pg-b1 acknowledges commits without a standby",
    ),
    "the one that stays is alone in its region": ([primary("pg-b1", "pg-a2", waits_for=""), primary("pg-a1")], "", ""),
    "the operator names one": ([primary("pg-a1", "pg-a2"), primary("pg-b1", waits_for="")], "pg-a1", ""),
    "a base backup is no standby": (
        [primary("pg-a1"), primary("pg-a2", "pg_basebackup")], "", "Standbys stream from: neither",
    ),
    "one primary is left": ([primary("pg-b1", waits_for="")], "", ""),
}  # fmt: skip


@pytest.fixture(scope="module")
def answers(tmp_path_factory: pytest.TempPathFactory) -> dict[str, str]:
    [play] = [
        one for one in yaml.safe_load((FOLDER / "respond.yml").read_text()) if "giving_way" in one.get("vars", {})
    ]
    [plain] = [task for task in play["tasks"] if task["name"] == "Check which of the two primaries must stay primary"]
    cases = [
        {**play["vars"], "split": {"members": members}, "resilience_lost_primary": named}
        for members, named, _expected in SPLITS.values()
    ]
    return dict(zip(SPLITS, said(tmp_path_factory.mktemp("split"), plain, cases), strict=True))


@pytest.mark.parametrize("name", SPLITS)
def test_the_choice_is_automatic_if_only_one_primary_could_acknowledge_commits(
    answers: dict[str, str], name: str
) -> None:
    expected = SPLITS[name][2]
    assert (expected in answers[name]) if expected else answers[name] == ""


@pytest.fixture(scope="module")
def moves() -> dict[str, t.Any]:
    """Return the tasks that run if the primary must move."""
    [found] = [one for one in yaml.safe_load((FOLDER / "tasks" / "timeline_renewed.yml").read_text()) if "block" in one]
    found["vars"] |= {"cluster": {"primary": "pg-a1", "timeline": 3, "hazards": []}, "next_timeline": 4}
    return t.cast("dict[str, t.Any]", found)


def test_clients_of_other_gateways_are_named_before_the_primary_moves(moves: dict[str, t.Any], tmp_path: Path) -> None:
    [heard] = [task for task in tasks(moves["block"]) if "pause all clients" in task["name"]]
    known = moves["vars"]
    refused, accepted = said(tmp_path, heard, [known, {**known, "resilience_accept_unheld": "readers"}])
    assert (
        "clients that use gw-b would fail during the switchover, because it pauses only the clients of gw-a"
        in " ".join(refused.split())
    )
    assert accepted == ""


def test_clients_are_not_held_if_no_standby_can_confirm_commits(moves: dict[str, t.Any], tmp_path: Path) -> None:
    """The only other member of the region was promoted by mistake, and is fenced now."""
    [heard] = [
        task for task in tasks(moves["block"]) if "Check that a synchronous standby confirms commits" in task["name"]
    ]
    left = topology_rules.Member(
        "pg-a1", "a", topology_rules.Standing.PRIMARY, synchronous_standby_names='ANY 1 ("pg-a2")',
        senders=[{"name": "pg-b1", "state": "streaming", "sync_state": "async"}],
    )  # fmt: skip
    hazards = [one.as_dict() for one in topology_rules.hazards([left])]
    known = {key: value for key, value in moves["vars"].items() if key != "cluster"}
    cases = [{**known, "cluster": {"primary": "pg-a1", "hazards": found}} for found in (hazards, [])]
    refused, accepted = said(tmp_path, heard, cases)
    assert (
        'commits on pg-a1 are blocked: no synchronous standby is connected (ANY 1 ("pg-a2"))' in refused
        and accepted == ""
    )


def test_a_cluster_without_gateways_gets_the_steps_by_hand(moves: dict[str, t.Any], tmp_path: Path) -> None:
    [heard] = [task for task in tasks(moves["block"]) if "Check that a switchover is possible" in task["name"]]
    cluster = {"primary": "pg-a1", "members": [{"name": "pg-a2", "receiving_from": "pg-a1"}]}
    known = {**moves["vars"], "cluster": cluster}
    refused, accepted = said(tmp_path, heard, [{**known, "resilience_layout": {"gateways": []}}, known])
    assert "pg_promote()" in refused and accepted == ""

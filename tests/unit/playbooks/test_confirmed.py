# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No playbook changes anything without a confirmation, also with --limit and with other names of groups."""

from __future__ import annotations

import json
import re
import subprocess
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from local_play import played

#: By playbook: the group of the first hosts that it changes, besides localhost.
FIRST = {
    "configure": "Observer.1",
    "drill": "Observer.1",
    "failback": "Observer.1",
    "failover": "Observer.1",
    "rejoin": "Observer.1",
    "restore": "Observer.1",
    "restore_commit": "Observer.1",
    "retire_repository_key": "repo",
    "rotate_certificates": "repo",
    "rotate_passwords": "Observer.1",
    "rotate_repository_key": "repo",
    "switchover": "Observer.1",
}
CLUSTER = "Orders-1.eu"
PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
NEEDED = re.compile(r"needed_functions: \[(.*)\]")


def run(
    folder: Path,
    name: str,
    *options: str,
    members: str = "members",
    repositories: str = "repositories",
    gateways: t.Sequence[str] = ("Observer.1",),
    **variables: t.Any,
) -> subprocess.CompletedProcess[str]:
    groups = {members: "9-pg.A", "observers": "Observer.1", repositories: "repo"}
    hosts = {"9-pg.A": {"resilience_region": "a"}, "repo": {"resilience_region": "a"}, "Observer.1": {}}
    inventory = {
        "all": {
            "vars": {"ansible_connection": "local", "ansible_python_interpreter": sys.executable},
            "children": {
                CLUSTER: {"hosts": hosts, "vars": {"resilience_cluster": CLUSTER, **variables}},
                **{group: {"hosts": {host: {}}} for group, host in groups.items()},
                "gateways": {"hosts": {host: {} for host in gateways}},
            },
        }
    }
    (folder / "inventory.yml").write_text(yaml.safe_dump(inventory))
    return played(folder, f"fraiseql.resilience.{name}", "-e", f"resilience_cluster={CLUSTER}", *options)


@pytest.mark.parametrize("name", sorted(FIRST))
def test_a_limit_without_localhost_does_not_skip_the_confirmation(tmp_path: Path, name: str) -> None:
    scenario = ["-e", "resilience_scenario=data_loss"] if name == "drill" else []
    ended = run(tmp_path, name, "--limit", FIRST[name], *scenario)
    assert ended.returncode != 0
    assert "this run was not confirmed: Ansible skipped the first play" in ended.stdout, ended.stdout
    assert "Next: run the same command again without --limit" in ended.stdout


def test_check_mode_needs_no_confirmation_and_accepts_a_limit(tmp_path: Path) -> None:
    ended = run(tmp_path, "restore_commit", "--limit", f"localhost,{CLUSTER}", "--check")
    assert "this run was not confirmed: Ansible skipped the first play" not in ended.stdout
    assert "fatal: [Observer.1]" in ended.stdout


@pytest.mark.parametrize("where", ["command line", "inventory"])
def test_groups_can_have_other_names(tmp_path: Path, where: str) -> None:
    options, variables = ["-e", f"resilience_confirm={CLUSTER}"], {"resilience_members_group": "databases"}
    if where == "command line":
        options, variables = [*options, "-e", "resilience_members_group=databases"], {}
    ended = run(tmp_path, "restore_commit", *options, members="databases", **variables)
    assert "fatal: [Observer.1]" in ended.stdout, ended.stdout


def test_each_cluster_of_one_run_has_its_own_hosts(tmp_path: Path) -> None:
    """One run can contain playbooks for different clusters, and one host may observe both."""
    clusters = {"orders": ("o2", "o1", "pg-1"), "bills": ("o2", "pg-2")}
    groups = {**clusters, "observers": ("o1", "o2"), "members": ("pg-1", "pg-2")}
    hosts = {host: {"ansible_connection": "local"} for host in ("o1", "o2", "pg-1", "pg-2")}
    children = {name: {"hosts": {host: {} for host in found}} for name, found in groups.items()}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"hosts": hosts, "children": children}}))
    note = {"ansible.builtin.debug": {"msg": "{{ resilience_cluster }}: {{ inventory_hostname }}"}}
    plays: list[dict[str, t.Any]] = []
    for cluster in ("orders", "bills", "orders"):
        named = {"resilience_cluster": cluster}
        plays += [
            {"import_playbook": "fraiseql.resilience.plays.known_cluster", "vars": named},
            {
                "hosts": "resilience_observer_{{ resilience_cluster }}",
                "gather_facts": False,
                "vars": named,
                "tasks": [note],
            },
        ]
    (tmp_path / "several.yml").write_text(yaml.safe_dump(plays, sort_keys=False))
    ended = played(tmp_path, "several.yml")
    assert re.findall(r"(?:orders|bills): \S+(?=\")", ended.stdout) == ["orders: o1", "bills: o2", "orders: o1"], (
        ended.stdout
    )


def test_status_without_a_cluster_fails(tmp_path: Path) -> None:
    ended = run(tmp_path, "status", "--limit", "Observer.1")
    assert ended.returncode != 0
    assert "Ansible skipped the first play" in ended.stdout, ended.stdout


def refused(ended: subprocess.CompletedProcess[str], folder: Path) -> dict[str, t.Any]:
    """Return the error with which a playbook refused to start. It must not leave an evidence folder."""
    [text] = re.findall(r"(?m)^fatal: \[localhost\]: FAILED! => (.*)$", ended.stdout)
    assert ended.returncode != 0 and not (folder / "evidence").exists()
    error: dict[str, t.Any] = json.loads(text)
    return error


def test_a_cluster_without_a_repository_host_gets_an_error(tmp_path: Path) -> None:
    ended = run(
        tmp_path, "runbooks.receiver_lost.respond", "-e", f"resilience_confirm={CLUSTER}", repositories="others"
    )
    error = refused(ended, tmp_path)
    assert error["error"] == "InputError" and "group repositories" in error["next_step"]


def test_playbooks_name_the_functions_that_they_need() -> None:
    """Otherwise, a cluster without such a host gets an error of Jinja, or Ansible skips the play and succeeds."""
    used = re.compile(r"resilience_(repositories|gateways)_(?:\{\{|' ~ resilience_cluster\] [|] (?!default))")
    found = [
        *PLAYBOOKS.glob("*.yml"),
        *PLAYBOOKS.glob("runbooks/*/respond.yml"),
        *PLAYBOOKS.glob("runbooks/*/verify.yml"),
    ]
    texts = {str(path.relative_to(PLAYBOOKS)): path.read_text(encoding="utf-8") for path in found}
    missing = {
        name: functions
        for name, text in texts.items()
        if (functions := set(used.findall(text)) - set(re.findall(r"\w+", "".join(NEEDED.findall(text)))))
    }
    assert len(texts) > 50 and missing == {}


@pytest.mark.parametrize(
    ("name", "limit", "excluded"),
    [
        ("failover", "localhost,9-pg.A,repo", "Observer.1"),
        ("verify", "all,localhost,!9-pg.*", "9-pg.A"),
        ("backup_report", "@hosts.retry", "repo"),
    ],
)
def test_a_limit_without_a_host_of_the_cluster_gets_an_error(
    tmp_path: Path, name: str, limit: str, excluded: str
) -> None:
    """Ansible skips the plays of this host, and reports success: the failover would not have happened."""
    (tmp_path / "hosts.retry").write_text("localhost\nObserver.1\n9-pg.A\n")
    error = refused(run(tmp_path, name, "--limit", limit, "-e", f"resilience_confirm={CLUSTER}"), tmp_path)
    assert (error["error"], error["given"]) == ("RefusedError", f"--limit without {excluded}")
    assert "--limit" not in error["next_command"]


def test_a_reason_with_spaces_is_not_cut_at_the_first_space(tmp_path: Path) -> None:
    """Otherwise, Ansible would take ``data`` for the reason, and the evidence would only contain this word."""
    options = ["-e", f"resilience_confirm={CLUSTER}", "-e"]
    ended = run(tmp_path, "failover", *options, "resilience_accept_loss=data centre a is dark")
    said = " ".join(ended.stdout.split())
    assert ended.returncode != 0
    assert "Ansible ignored everything after the first space" in said, said
    assert "Given: centre a is dark. Possible: a value in quotes" in said and "Nothing was changed" in said, said
    assert """-e '{"resilience_accept_loss": "data centre a is dark"}'""" in said.replace('\\"', '"'), said
    ended = run(tmp_path, "failover", *options, 'resilience_accept_loss="data centre a is dark"')
    assert "Ansible ignored everything" not in ended.stdout


@pytest.mark.parametrize("given", ["resilience_accept_loss=false", '{"resilience_accept_unfenced": true}'])
def test_yes_or_no_accepts_no_risk(tmp_path: Path, given: str) -> None:
    ended = run(tmp_path, "failover", "-e", f"resilience_confirm={CLUSTER}", "-e", given)
    assert ended.returncode != 0
    assert "must be a reason" in " ".join(ended.stdout.split()), ended.stdout


def test_a_target_time_with_spaces_is_not_cut_to_midnight(tmp_path: Path) -> None:
    ended = run(tmp_path, "restore", "-e", "resilience_restore_target=2026-11-27 10:00:00+00", "--check")
    assert ended.returncode != 0
    assert "Given: 10:00:00+00. Possible: a value in quotes" in " ".join(ended.stdout.split()), ended.stdout

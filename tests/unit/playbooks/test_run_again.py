# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a playbook again immediately after a killed run, whose work may continue on the hosts.

The tests use the playbooks' own tasks. Tasks that would ask a host's systemd or database get simulated answers.
"""

from __future__ import annotations

import json
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from local_play import played

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

PLAYBOOKS = catalogue.TOP / "playbooks"
OURS = "fraiseql.resilience"


def in_order(items: t.Iterable[dict[str, t.Any]]) -> t.Iterator[dict[str, t.Any]]:
    for item in items:
        yield item
        for key in ("tasks", "block"):
            yield from in_order(item.get(key, []))


def named(playbook: str, name: str) -> dict[str, t.Any]:
    [task] = [
        one for one in in_order(yaml.safe_load((PLAYBOOKS / f"{playbook}.yml").read_text())) if one["name"] == name
    ]
    return task


def run(
    folder: Path,
    tasks: list[dict[str, t.Any]],
    variables: dict[str, t.Any],
    hosts: str = "observer",
    more: t.Sequence[dict[str, t.Any]] = (),
    **environment: str,
) -> tuple[int, str, dict[str, t.Any]]:
    """Run tasks, by default on the observer, then more plays. Returns the exit code, the output, and ``kept``."""
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    away = {"ansible_connection": "ssh", "ansible_host": "127.0.0.1", "ansible_port": 1}
    known: dict[str, t.Any] = dict.fromkeys(("observer", "pg-a1", "pg-a2", "pg-b1"), local)
    known["pg-away"] = {**local, **away}
    play = {
        "hosts": hosts, "gather_facts": False, "any_errors_fatal": hosts == "all", "vars": variables,
        "tasks": tasks,
    }  # fmt: skip
    groups = {"resilience_members_orders": {"hosts": {name: {} for name in known if name != "observer"}}}
    layout = {"resilience_layout": {"members": [name for name in known if name != "observer"]}}
    (folder / "inventory.yml").write_text(yaml.safe_dump({"all": {"hosts": known, "vars": layout, "children": groups}}))
    (folder / "play.yml").write_text(yaml.safe_dump([play, *more], sort_keys=False))
    ended = played(folder, "play.yml", **environment)
    kept = folder / "kept.json"
    return ended.returncode, " ".join(ended.stdout.split()), json.loads(kept.read_text()) if kept.exists() else {}


def tasks_of(name: str, **instead: dict[str, t.Any]) -> list[dict[str, t.Any]]:
    """Return the tasks of a file. Another module replaces one module of the collection."""
    tasks: list[dict[str, t.Any]] = yaml.safe_load((PLAYBOOKS / "tasks" / name).read_text())
    for module, other in instead.items():
        for task in tasks:
            if task.pop(f"{OURS}.{module}", None) is not None:
                task.update(other)
    return tasks


def kept(folder: Path, expression: str) -> dict[str, t.Any]:
    return {"ansible.builtin.copy": {"content": f"{{{{ {expression} | to_json }}}}", "dest": f"{folder}/kept.json"}}


def member(name: str, standing: str, **more: t.Any) -> dict[str, t.Any]:
    return {"name": name, "region": "a", "standing": standing, "senders": [], "ssh_answers": True, **more}


# A move that goes on by itself ---------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("armed", "seconds"), [("demotion", 150), ("promotion", 150), ("none", 5)], ids=["stops", "follows", "lost"]
)
def test_the_wait_for_a_lost_primary_is_shorter_than_for_a_moving_one(tmp_path: Path, armed: str, seconds: int) -> None:
    def answer(module: str) -> dict[str, t.Any]:
        """Only pg-a2 reports that it is armed."""
        return {"ansible.builtin.command": "true", "changed_when": f"item == 'pg-a2' and {armed == module}"}

    tasks = tasks_of("switchover/await_switchover.yml", demotion=answer("demotion"), promotion=answer("promotion"))
    assert all(task.pop("check_mode") is True for task in tasks[:2]), "it only asks, and disarms no host"
    asked = tasks[-1].pop(f"{OURS}.cluster_info")
    tasks[-1]["ansible.builtin.debug"] = {"msg": asked["primary_within"]}
    seen = [member("pg-a1", "unseen"), member("pg-a2", "standby"), member("pg-away", "unseen")]
    code, said, found = run(
        tmp_path, [*tasks, kept(tmp_path, "{'within': cluster.msg}")], {"cluster": {"primary": None, "members": seen}}
    )
    assert code == 0, said
    assert int(found["within"]) == seconds


@pytest.mark.parametrize("gateway", ["pg-a1", "pg-away"], ids=["there", "away"])
def test_a_new_run_waits_for_a_hold_if_it_can_ask_the_gateway(tmp_path: Path, gateway: str) -> None:
    programs = tmp_path / "bin"
    programs.mkdir()
    program = programs / "systemctl"
    program.write_text(
        f"#!/bin/sh\necho >> {tmp_path}/looks\n[ $(wc -l < {tmp_path}/looks) -gt 2 ] && echo inactive || echo active\n"
    )
    program.chmod(0o755)
    code, said, _kept = run(
        tmp_path, tasks_of("switchover/await_resume.yml"), {"gateway": gateway}, PATH=f"{programs}:/usr/bin:/bin"
    )
    assert code == 0, said
    assert not (tmp_path / "looks").exists() if gateway == "pg-away" else (tmp_path / "looks").read_text() == "\n" * 3


def test_a_hold_that_does_not_end_stops_the_run(tmp_path: Path) -> None:
    programs = tmp_path / "bin"
    programs.mkdir()
    (programs / "systemctl").write_text("#!/bin/sh\necho active\n")
    (programs / "systemctl").chmod(0o755)
    [task] = tasks_of("switchover/await_resume.yml")
    task["retries"] = 1
    code, said, _kept = run(tmp_path, [task], {"gateway": "pg-a1"}, PATH=f"{programs}:/usr/bin:/bin")
    assert code != 0, said


def test_a_host_without_an_answer_may_still_be_armed(tmp_path: Path) -> None:
    dumb = {"ansible.builtin.fail": {"msg": "systemctl gave no answer within 10 s and was killed"}}
    tasks = tasks_of("switchover/await_switchover.yml", demotion=dumb, promotion=dumb)[:1]
    seen = [member("pg-a2", "standby")]
    code, said, _kept = run(tmp_path, tasks, {"cluster": {"primary": None, "members": seen}})
    assert code != 0, said
    assert "gave no answer" in said


# Hosts that accept connections, but no login --------------------------------------------------------------------------

ASKED = {
    "rejoin": ("rejoin", "Find standbys that an earlier run did not finish", "unfinished"),
    "restore": (
        "tasks/restore/plan_restore",
        "restore | plan_restore | Read which member an earlier run restored",
        "earlier",
    ),
}


@pytest.mark.parametrize("operation", ASKED)
def test_a_host_that_cannot_be_reached_does_not_end_the_play(tmp_path: Path, operation: str) -> None:
    where, name, answers = ASKED[operation]
    task = named(where, name)
    seen = [member("pg-away", "unseen"), member("pg-a2", "standby")]
    known = {"cluster": {"primary": None, "members": seen}, "resilience_cluster": "orders"}
    found = f"{{'said': {answers}.results | selectattr('rc', 'defined') | map(attribute='item.name')}}"
    code, said, asked = run(tmp_path, [task, kept(tmp_path, found)], known)
    assert code == 0, said
    assert asked == {"said": ["pg-a2"]}


@pytest.mark.parametrize(
    ("verdict", "primary", "marks"), [("passed", "pg-a1", 2), ("unknown", "pg-a1", 1), ("unknown", None, 0)]
)
def test_redundancy_is_back_only_if_every_member_was_seen(
    tmp_path: Path, verdict: str, primary: str | None, marks: int
) -> None:
    note = {"ansible.builtin.shell": f"echo >> {tmp_path}/marks"}
    hazard = {"code": "member_unseen", "detail": "pg-a2: timeout expired", "playbook": "failover"}
    # With Patroni, no record of commits is written.
    commits = {"engine": "patroni", "stuck": False}
    known = {"cluster": {"verdict": verdict, "primary": primary, "timeline": 3, "hazards": [hazard], **commits}}
    tasks = tasks_of("common/await_redundancy.yml", rto_timer=note)[1:]
    tasks[-1]["block"] = [{"name": "archiving", **note}]
    code, said, _kept = run(tmp_path, tasks, known)
    assert (code == 0) == (primary is not None), said
    assert primary or "redundancy is not restored: pg-a2: timeout expired" in said, said
    noted = tmp_path / "marks"
    assert (len(noted.read_text()) if noted.exists() else 0) == marks


@pytest.mark.parametrize("returning", [["pg-away"], ["pg-b1", "pg-away"]])
def test_a_rejoin_ends_with_the_names_of_hosts_that_are_off(tmp_path: Path, returning: list[str]) -> None:
    """If a play reached no host at all, Ansible would end the run before this error."""
    names = (
        "Read the host's Debian release", "Skip a host that Ansible cannot reach",
        "List members that do not stream and hosts with incomplete setup",
        "Check that no member's host was unreachable",
    )  # fmt: skip
    asked, skipped, recorded, judged = (named("rejoin", name) for name in names)
    waits = named("rejoin", "Wait until every member streams and archiving works")
    gone = f"{{'gone': {waits['vars']['gone'].strip('{} ')}, 'diverged': hostvars.localhost.rejoined.diverged}}"
    members = [member(name, "standby", receiving_from=None) for name in ("pg-a1", *returning)]
    nested = {"ansible.builtin.set_fact": {"resilience_evidence": {"joined": False}}}
    known = {"cluster": {"primary": "pg-a1", "members": members}, "returning": returning}
    more = [
        {"hosts": "localhost", "gather_facts": False, "tasks": [nested]},
        {"hosts": "observer", "gather_facts": False, "vars": known, "tasks": [recorded, kept(tmp_path, gone), judged]},
    ]
    code, said, found = run(tmp_path, [asked, skipped], {}, ",".join(returning), more)
    assert code != 0
    assert "pg-away did not rejoin, because Ansible cannot reach its host" in said, said
    assert found == {"gone": ["pg-away"], "diverged": returning[:-1]}


def test_a_rejoin_ends_with_the_advice_of_the_member_that_failed(tmp_path: Path) -> None:
    """Otherwise, the last error would advise the playbook rejoin, which would fail in the same way again."""
    recorded = named("rejoin", "List members that do not stream and hosts with incomplete setup")
    judged = named("rejoin", "Check that every reachable member has rejoined")
    back = {"failed": True, "msg": "it is damaged. Next: move it", "next_playbook": "rejoin", "next_shell": "mv a b"}
    found = {"setup_marks": {"stdout_lines": ["descriptor"]}, "new_host": False, "back": back}
    answers = {"ansible.builtin.set_fact": found, "delegate_to": "pg-b1", "delegate_facts": True}
    known = {"cluster": {"primary": "pg-a1", "members": []}, "returning": ["pg-b1"], "resilience_cluster": "lab"}
    code, said, _kept = run(tmp_path, [answers, recorded, judged], known)
    assert code != 0
    assert "pg-b1 did not rejoin: it is damaged" in said, said
    assert "mv a b" in said and "fraiseql.resilience.rejoin" in said, said
    code, said, _kept = run(tmp_path, [recorded, judged], known)
    assert code == 0, said


@pytest.mark.parametrize("still", ["", "pg-a2"])
def test_a_drill_continues_without_a_lost_host_but_not_with_an_earlier_fault(tmp_path: Path, still: str) -> None:
    """The later check of the cluster names the lost host, and what to do."""
    [play] = [one for where, one in plays() if where.endswith("End the faults that an earlier drill injected")]
    ended, judged = play["tasks"]
    ended["ansible.builtin.include_tasks"] = {"file": "undo.yml", **ended.pop("ansible.builtin.include_role")}
    del ended["ansible.builtin.include_tasks"]["name"], ended["ansible.builtin.include_tasks"]["tasks_from"]
    undo = {"ansible.builtin.command": "true", "failed_when": f"inventory_hostname == '{still}'"}
    (tmp_path / "undo.yml").write_text(yaml.safe_dump([undo]))
    code, said, _kept = run(tmp_path, [ended, judged], {}, hosts="all")
    assert (code == 0) == (still == ""), said
    assert ("injected on pg-a2 could not be ended" in said) == (still == "pg-a2")


def plays() -> list[tuple[str, dict[str, t.Any]]]:
    """Return every play of every playbook, by its place."""
    return [
        (f"{path.relative_to(PLAYBOOKS)}: {play.get('name')}", play)
        for path in sorted(PLAYBOOKS.rglob("*.yml"))
        for play in yaml.safe_load(path.read_text()) or []
        if isinstance(play, dict) and "hosts" in play
    ]


def test_tasks_that_tolerate_lost_hosts_are_in_plays_that_tolerate_them() -> None:
    """With any_errors_fatal, Ansible ends the play at an unreachable host, even with ignore_unreachable."""
    ending = [(where, play) for where, play in plays() if play.get("run_once") or play.get("any_errors_fatal")]
    found = [
        f"{where}: {task['name']}"
        for where, play in ending
        for task in in_order(play.get("tasks", []))
        if task.get("ignore_unreachable")
        and not (task.get("run_once") is False and task.get("any_errors_fatal") is False)
    ]
    assert ending
    assert found == []


# A backup that goes on by itself -------------------------------------------------------------------------------------


def test_a_key_rotation_needs_repository_hosts_with_a_key(tmp_path: Path) -> None:
    check = named("rotate_repository_key", "Check that pgBackRest is set up on the repository hosts")
    code, said, _kept = run(tmp_path, [check], {"__pgbackrest_served": 1})
    assert code == 0, said
    code, said, _kept = run(tmp_path, [check], {"__pgbackrest_served": 0})
    assert code != 0
    assert "Next: run the playbook site" in said


#: What the repository host has besides a full backup in repository 1, and whether the run checks the free space.
ROOM: dict[str, tuple[list[int], list[int], bool, bool]] = {
    "the first run": ([1, 2], [], False, True),
    "another backup runs": ([1, 2], [], True, True),
    "the new repository is empty": ([1, 2, 11, 12], [], False, True),
    "its backup is being taken": ([1, 2, 11, 12], [], True, False),
    "it has its backup": ([1, 2, 11, 12], [11], False, False),
    "only the object store has": ([1, 2, 11, 12], [12], False, True),
}


@pytest.mark.parametrize("case", ROOM)
def test_free_space_is_checked_only_if_a_backup_is_still_missing(tmp_path: Path, case: str) -> None:
    repositories, backed_up, runs, asked = ROOM[case]
    held = {
        "repositories": [{"repo": repo} for repo in repositories],
        "backups": [{"repo": repo, "type": "full", "repository_size": 1000} for repo in [1, *backed_up]],
        "backup_running": runs,
    }
    rotation = {"begun": False, "new": [11, 12]}
    known = {"rotation": rotation, "held": held, "room": {"stdout_lines": ["Avail", "1200"]}}
    code, said, _kept = run(
        tmp_path, [named("rotate_repository_key", "Check that the disk has space for another full backup")], known
    )
    assert (code != 0) == asked, said
    assert not asked or "a full backup takes" in said


def test_old_damage_does_not_fail_a_key_rotation(tmp_path: Path) -> None:
    """A gap stays until its backups expire, and the repositories of the new key do not have it."""
    last = yaml.safe_load((PLAYBOOKS / "rotate_repository_key.yml").read_text())[-1]
    found = [{"name": "any words", "repo": repo, "verdict": "failed"} for repo in (1, 11, 12)]
    known = {"rotated": {"checks": []}, "escrow": {"checks": []}, "window": {"checks": found}}
    known["afterwards"] = {"hazards": [{"code": "receiver_away", "detail": "away"}]}
    code, said, judged = run(tmp_path, [kept(tmp_path, "checks")], {**last["vars"], **known})
    assert code == 0, said
    assert judged == [found[0], {"name": "pg_receivewal streams", "verdict": "failed", "reason": "away"}]


def test_a_key_rotation_does_not_pass_without_a_check_of_its_repositories(tmp_path: Path) -> None:
    last = yaml.safe_load((PLAYBOOKS / "rotate_repository_key.yml").read_text())[-1]
    known = {name: {"checks": [], "hazards": []} for name in ("rotated", "escrow", "window", "afterwards")}
    code, said, judged = run(tmp_path, [kept(tmp_path, "checks")], {**last["vars"], **known})
    assert code == 0, said
    assert [one["verdict"] for one in t.cast(t.Any, judged)] == ["unknown"]


# A failover ----------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(("primary", "refused"), [("pg-a2", False), ("pg-b1", True), (None, True)])
def test_a_run_continues_a_promotion_that_is_still_running(tmp_path: Path, primary: str | None, refused: bool) -> None:
    """The receiver already follows the new timeline, which did not exist when the candidate was chosen."""
    tasks = tasks_of("failover/copy_received_wal.yml")
    asked = [task for task in tasks if f"{OURS}.cluster_info" in task]
    assert [task["when"] for task in asked] == [
        "received.packed is not defined and resilience_accept_loss | default('', true) | length == 0"
    ]
    known = {
        "plan": {"candidate": "pg-a2", "candidate_lsn": "0/5"},
        "repository": "repo",
        "received": {"msg": "it holds WAL of timeline 4"},
        "overtaken": {"primary": primary},
    }
    code, said, _kept = run(tmp_path, [task for task in tasks[1:] if task not in asked], known)
    assert (code != 0) == refused, said
    assert not refused or "may hold acknowledged rows that pg-a2 does not have" in said


@pytest.mark.parametrize(("received", "refused"), [(8, True), (16, False)])
def test_a_failover_stops_without_the_wal_of_a_synchronous_standby(
    tmp_path: Path, received: int, refused: bool
) -> None:
    plan = {"candidate": "pg-b1", "candidate_lsn": "0/5", "timeline": 1, "held_by": "pg-away", "confirmed_bytes": 16}
    known = {"plan": plan, "carried": {"ahead_bytes": received}}
    code, said, _kept = run(tmp_path, tasks_of("failover/copy_standby_wal.yml"), known)
    assert (code != 0, "pg-b1 lacks 16 bytes of WAL" in said) == (refused, refused), said


# A restore that stopped only some members ----------------------------------------------------------------------------


@pytest.mark.parametrize("primary", ["pg-a1", "pg-away", None])
def test_a_restore_is_cancelled_by_a_rejoin_only_while_the_primary_runs(tmp_path: Path, primary: str | None) -> None:
    """The playbook rejoin refuses a cluster without a primary, and would advise a failover."""
    stopped = {"ansible.builtin.set_fact": {"stopped": {"verdict": "passed"}}, "delegate_to": "pg-a1",
               "delegate_facts": True}  # fmt: skip
    known = {"cluster": {"primary": primary, "engine": "manual"}, "restore": {"members": ["pg-a1", "pg-away"]}}
    task = named("restore", "Check that PostgreSQL is stopped on every member")
    code, said, _kept = run(tmp_path, [stopped, task], known)
    assert code != 0
    assert "pg-away did not answer, so PostgreSQL could not be stopped there" in said, said
    assert ("run the playbook rejoin" in said) == (primary == "pg-away"), said


# A drill -------------------------------------------------------------------------------------------------------------


def test_a_drill_says_why_no_observer_could_look(tmp_path: Path) -> None:
    task = named("practice/drills/scenario", "Wait until the cluster has recovered from earlier drills")
    look = task["block"][0]
    look.pop(f"{OURS}.detection_info", None)
    look["ansible.builtin.fail"] = {"msg": "no observer answers."}
    code, said, _kept = run(tmp_path, [task], {})
    assert code != 0
    assert "no observer answers. No fault was injected." in said, said

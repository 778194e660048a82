# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When the fast failover fences, and what it does if etcd, the fence agent or the primary surprise it."""

from __future__ import annotations

import json
import subprocess
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni_rules import TRIAL, Key, Keys
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed, run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import signature
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import fast_failover, witness
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.fast_failover_rules import (
    FENCED,
    SWITCH,
    stand_down,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.status.readiness_rules import fence_warnings

CONFIG = {SWITCH: True, "synchronous_mode": True, "maximum_lag_on_failover": 100}
STANDBY = {"state": "running", "role": "replica", "timeline": 3, "xlog_location": 1000}
KEYS = {
    "leader": "a1", "config": CONFIG, "sync": {"leader": "a1", "sync_standby": "a2"}, "status": {"optime": 1000},
    "members/a1": {**STANDBY, "role": "primary"}, "members/a2": STANDBY,
    "members/b1": {**STANDBY, "tags": {"nofailover": True}},
}  # fmt: skip


class World:
    """Stands in for etcd, the witnesses, the standbys and the fence agent. ``at``: what happens before a step."""

    def __init__(self, folder: Path) -> None:
        self.found: dict[str, Key] = {}
        self.revision, self.is_on = 0, True
        self.put(KEYS)
        self.views: dict[str, dict[str, float | None]] = {host: {"a1": 2.0} for host in ("obs", "a2", "b1")}
        self.standby: dict[str, t.Any] = dict(STANDBY)
        self.at: dict[str, t.Callable[[], t.Any]] = {}
        self.folder = folder
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder / "key"], check=True)
        hosts = {name: {"address": name, "witness": 1, "postgresql": 2, "ssh": 3} for name in ("a1", "a2", "b1")}
        agents = {name: {"path": "true", "options": {"plug": name}} for name in hosts}
        fencing = {"agents": agents, "timeout": 1, "patroni_port": 4, "etcd": {"cacert": ""}, "copies": "/"}
        fencing |= {"directory": str(folder), "key": str(folder / "key")}
        self.settings = {"cluster": "orders", "host": "obs", "gateways": ["obs"], "hosts": hosts, "fencing": fencing}
        self.fencer = fast_failover.Fencer(self.settings, self, lambda: self.views, self.run)

    def put(self, values: t.Mapping[str, t.Any]) -> None:
        self.revision += 1
        for name, value in values.items():
            self.found.pop(name, None)
            if value is not None:
                self.found[name] = Key(value if name == "leader" else json.dumps(value), self.revision)

    def read(self) -> Keys:
        return Keys(dict(self.found))

    def change(self, seen: Keys, values: dict[str, t.Any], unchanged: t.Any = ("leader", "sync", "config")) -> bool:
        self.at.pop("release" if "leader" in values else "claim", bool)()
        if same := all(seen.revision(name) == self.read().revision(name) for name in (*values, *unchanged)):
            self.put(values)
        return same and not self.at.pop("answer", bool)()

    def run(self, argv: t.Sequence[str], **given: t.Any) -> Completed:
        if argv[0] == "ssh-keygen":
            return run(argv, **given)
        action = given["stdin"].split()[0].removeprefix("action=")
        fails = self.at.pop(action, bool)()
        self.is_on = self.is_on and (action != "off" or bool(fails))
        return Completed(tuple(argv), 0 if self.is_on else 2, "", "", 0)

    def act(self) -> tuple[bool, str | None, str | None]:
        """Whether the primary is on, who has the lock, and which successor is named."""
        self.fencer.act(self.read())
        return self.is_on, self.read().leader, self.read().json("failover").get("member")


@pytest.fixture
def world(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> World:
    made = World(tmp_path)
    monkeypatch.setattr(fast_failover, "ask", lambda *_given, **_named: (200, made.standby))
    monkeypatch.setattr(witness, "is_silent", lambda *_given: True)
    return made


UNTOUCHED, FENCED_ONLY = (True, "a1", None), (False, "a1", None)


def is_signed(world: World) -> bool:
    [folder] = (world.folder / "evidence").iterdir()
    files = folder / signature.SIGNATURE, folder / signature.ALLOWED_SIGNERS
    return bool(signature.verified((folder / signature.MANIFEST).read_text(), *files, fast_failover.NAMESPACE, run))


def test_a_primary_that_is_gone_is_fenced_and_its_synchronous_standby_is_named(world: World) -> None:
    assert world.act() == (False, None, "a2")
    assert is_signed(world)


@pytest.mark.parametrize("mode", [False, "quorum"])
def test_patroni_chooses_if_no_standby_is_known_to_have_every_commit(world: World, mode: t.Any) -> None:
    world.put({"config": {**CONFIG, "synchronous_mode": mode}})
    assert world.act() == (False, None, None)


OBSTACLES: dict[str, t.Callable[[World], t.Any]] = {
    "switched off": lambda world: world.put({"config": {**CONFIG, SWITCH: False}}),
    "paused": lambda world: world.put({"config": {**CONFIG, "pause": True}}),
    "configuration on trial": lambda world: world.put({"config": {**CONFIG, TRIAL: "1"}}),
    "restart": lambda world: world.put({"members/a1": {**STANDBY, "state": "restarting"}}),
    "no synchronous standby": lambda world: world.put({"sync": {"leader": "a1", "sync_standby": None}}),
    "standby of an earlier leader": lambda world: world.put({"sync": {"leader": "b1", "sync_standby": "a2"}}),
    "async and behind": lambda world: world.put(
        {"config": {**CONFIG, "synchronous_mode": False}, "status": {"optime": 1101}}
    ),
    "its Patroni is dead": lambda world: world.standby.clear(),
    "old timeline": lambda world: world.standby.update(timeline=2),
    "replay paused": lambda world: world.standby.update(xlog={"paused": True}),
    "one host hears it": lambda world: world.views.update(b1={"a1": 1.5}),
    "one host never heard it": lambda world: world.views.update(b1={"a1": None}),
    "silent gateway": lambda world: world.settings.update(gateways=["obs", "other"]),
    "silent standby": lambda world: world.views.pop("a2"),
    "one place": lambda world: world.settings.update(gateways=[]) or [*map(world.views.pop, ("obs", "b1"))],
}


@pytest.mark.parametrize("obstacle", OBSTACLES)
@pytest.mark.parametrize("late", [False, True], ids=["at once", "while the agent is slow"])
def test_any_doubt_keeps_the_primary_on(world: World, obstacle: str, late: bool) -> None:
    if late:
        world.at["status"] = lambda: OBSTACLES[obstacle](world)
    else:
        OBSTACLES[obstacle](world)
    assert world.act() == UNTOUCHED
    assert not world.read().revision(FENCED)


def test_a_requested_switchover_is_left_alone(world: World) -> None:
    world.put({"failover": {"leader": "a1", "member": "b1"}})
    assert world.act() == (True, "a1", "b1")


@pytest.mark.parametrize("moment", ["before", "claim"])
def test_only_one_service_acts_and_only_once(world: World, moment: str) -> None:
    world.at[moment] = lambda: world.put({FENCED: {"member": "a2", "by": "other"}})
    world.at.pop("before", bool)()
    assert world.act() == UNTOUCHED


def test_a_claim_whose_answer_is_lost_counts(world: World) -> None:
    world.at["answer"] = lambda: True
    assert world.act() == (False, None, "a2")


def hangs() -> None:
    raise UnknownError("no answer")


@pytest.mark.parametrize("off", [lambda: True, hangs], ids=["stays on", "hangs"])
def test_without_a_proof_the_lock_stays_and_a_person_must_look(world: World, off: t.Callable[[], t.Any]) -> None:
    world.at["off"] = off
    assert world.act() == UNTOUCHED
    assert world.read().revision(FENCED) and is_signed(world)


def test_a_host_that_answers_is_not_off(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(witness, "is_silent", lambda *_given: False)
    assert world.act() == FENCED_ONLY


@pytest.mark.parametrize("moment", ["off", "release"])
def test_a_late_fence_releases_no_lock_of_a_new_leader(world: World, moment: str) -> None:
    world.at[moment] = lambda: world.put({"leader": "a2"})
    assert world.act() == (False, "a2", None)


def test_a_standby_that_has_lost_its_place_during_the_fence_is_not_named(world: World) -> None:
    world.at["off"] = lambda: world.put({"sync": {"leader": "a1", "sync_standby": None}})
    assert world.act() == (False, None, None)


@pytest.mark.parametrize("moment", ["claim", "status", "off", "release"])
def test_a_killed_service_leaves_the_lock_and_signs_its_evidence_later(world: World, moment: str) -> None:
    def kill() -> None:
        raise KeyboardInterrupt

    world.at[moment] = kill
    with pytest.raises(KeyboardInterrupt):
        world.act()
    world.fencer.seal_interrupted()
    assert world.read().leader == "a1" and is_signed(world)


def test_an_agent_is_trusted_only_if_it_says_on_and_is_the_members_own(world: World) -> None:
    assert not fast_failover.agent_problem(world.settings, "a1", world.run)
    world.is_on = False
    assert "exit code 2" in fast_failover.agent_problem(world.settings, "a1", world.run)
    world.is_on = True
    world.settings["fencing"]["agents"]["a2"]["options"]["plug"] = "a1"
    assert "a2" in fast_failover.agent_problem(world.settings, "a1", world.run)


def test_status_asks_for_rejoin_after_a_fence() -> None:
    def warnings(found: dict[str, Key]) -> list[dict[str, str]]:
        obstacle = stand_down(Keys({"config": Key(json.dumps({SWITCH: True}), 1), **found}))
        return list(fence_warnings({"fencers": {"observer": {"obstacle": obstacle}, "away": None}}))

    assert not warnings({})
    assert "rejoin" in warnings({FENCED: Key("{}", 2)})[0]["detail"]

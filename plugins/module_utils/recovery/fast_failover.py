# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fences a primary that is gone, and then releases its leader lock, so that Patroni need not wait until it expires.

    gone ──claim in etcd──> fence agent ──proof──> release the lock ──> Patroni promotes

After a failure or a kill at any step, the lock expires as usual. Each claim has signed evidence.
"""

from __future__ import annotations

import contextlib
import json
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.etcd import Etcd
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni_rules import Keys
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.rest import ask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import utc_now
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    RefusedError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import signature
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import Bundle
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import fast_failover_rules as rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import fencing, witness

#: The service's key signs only for this purpose, so it cannot forge the evidence of a drill.
NAMESPACE = "fraiseql-resilience-fast-failover"
#: Seconds that a standby's Patroni has for its answer, and that a host which is off must stay silent.
ANSWER_SECONDS, OFF_SECONDS = 1.0, 0.2


@dataclass(frozen=True)
class Fencer:
    """The service on an observer.

    :param settings: the content of fast_failover.json. The role fast_failover describes it.
    :param views: returns the current views of this host and of the other witnesses.
    """

    settings: t.Mapping[str, t.Any]
    etcd: Etcd
    views: t.Callable[[], rules.Views]
    run: Runner

    def act(self, keys: Keys) -> str:
        """Replace the leader if it is gone. Returns why not, or what happened.

        :raises ResilienceError: etcd does not answer, or the evidence cannot be written. No host was fenced.
        """
        if obstacle := self._obstacle(keys):
            return obstacle
        evidence = Bundle.create(self._folder, "fast_failover", self.settings["cluster"], None, views=self.views())
        try:
            outcome = self._replace(keys, evidence)
        except ResilienceError as error:
            outcome = f"{error.message}. The leader lock of {keys.leader} is left to Patroni"
        self._seal(evidence, outcome)
        return outcome

    def seal_interrupted(self) -> None:
        """Sign the evidence of a service that was killed."""
        for folder in sorted(self._folder.glob("*")):
            if not (folder / signature.SIGNATURE).exists():
                self._seal(Bundle(folder), "the service was interrupted after the last event")

    def _obstacle(self, keys: Keys) -> str:
        if obstacle := rules.stand_down(keys):
            return obstacle
        # The views come last, because a standby may take a second to answer.
        heirs = self._heirs(keys)
        return rules.doubt(str(keys.leader), self.views(), self.settings["gateways"], heirs)

    def _replace(self, keys: Keys, evidence: Bundle) -> str:
        primary = str(keys.leader)
        claim = {"member": primary, "by": self.settings["host"], "utc": utc_now(), "evidence": str(evidence.path)}
        # If etcd's answer is lost, the second attempt fails at this service's own claim.
        if not self.etcd.change(keys, {rules.FENCED: claim}) and self.etcd.read().json(rules.FENCED) != claim:
            return "the cluster has changed, or another observer acts, so this one has fenced no host"
        _note(evidence, "claimed", member=primary)
        _note(evidence, "fenced", proof=self._fence(keys))
        # Until the fence, the primary may have chosen other synchronous standbys.
        now = self.etcd.read()
        if obstacle := rules.overtaken(keys, now):
            return f"{primary} is fenced, but its lock is not released, because {obstacle}"
        successor = rules.successor(now, self._heirs(now))
        request = {"failover": {"leader": primary, "member": successor}} if successor else {}
        if not self.etcd.change(now, {"leader": None, **request}):
            return f"{primary} is fenced, but etcd has not confirmed the release of its lock"
        _note(evidence, "released", successor=successor)
        return f"{primary} is fenced, and its lock is released for {successor or 'the standby that Patroni chooses'}"

    def _fence(self, keys: Keys) -> str:
        """:raises ResilienceError: there is no proof."""
        name, timeout = str(keys.leader), self.settings["fencing"]["timeout"]
        _changed, proof = fencing.by_agent(
            agent_of(self.settings, name), name, timeout, check_mode=False, run=self.run,
            last_look=lambda: self._demand_still_gone(keys),
        )  # fmt: skip
        if not witness.is_silent(*place_of(self.settings, name), OFF_SECONDS):
            raise UnknownError(f"{proof}, but {name} answers. Its resilience_fence_agent may name another host")
        return proof

    def _demand_still_gone(self, keys: Keys) -> None:
        """:raises RefusedError: the primary must stay on. The claim is withdrawn."""
        now = self.etcd.read()
        if obstacle := rules.overtaken(keys, now) or self._obstacle(now.without(rules.FENCED)):
            self.etcd.change(now, {rules.FENCED: None}, unchanged=())
            raise RefusedError(f"{keys.leader} was not switched off, because {obstacle}")

    def _heirs(self, keys: Keys) -> list[str]:
        """A member's key in etcd outlives its Patroni, so each one is asked."""
        present = self.views()
        return [name for name in rules.heirs(keys) if name in present and rules.is_fit(self._patroni(name), keys)]

    def _patroni(self, name: str) -> dict[str, t.Any]:
        with contextlib.suppress(OSError, KeyError):
            place = (self.settings["hosts"][name]["address"], self.settings["fencing"]["patroni_port"])
            tls = {"ca": self.settings["fencing"]["etcd"]["cacert"]}
            if isinstance(answer := ask(place, "/patroni", tls, timeout=ANSWER_SECONDS)[1], dict):
                return answer
        return {}

    @property
    def _folder(self) -> Path:
        return Path(self.settings["fencing"]["directory"], "evidence")

    def _seal(self, evidence: Bundle, outcome: str) -> None:
        signer = signature.signer(Path(self.settings["fencing"]["key"]), self.run, NAMESPACE)
        evidence.seal({"outcome.json": json.dumps({"utc": utc_now(), "outcome": outcome}).encode()}, signer, self.run)


def agent_of(settings: t.Mapping[str, t.Any], member: str) -> fencing.Agent:
    """The role has copied an agent that belongs to no package."""
    given = settings["fencing"]["agents"][member]
    copy = Path(settings["fencing"]["copies"], member, Path(given["path"]).name)
    is_copied = given["path"].startswith("/") and not given["path"].startswith("/usr/")
    options = {name: str(value) for name, value in given.get("options", {}).items()}
    return fencing.Agent(str(copy) if is_copied else given["path"], options)


def agent_problem(settings: t.Mapping[str, t.Any], member: str, run: Runner) -> str:
    """Why this member's fence agent cannot be trusted; empty if it can.

    The exit code for "off" is also that of many errors. So the agent must first say "on" about a host that answers.
    """
    agents = settings["fencing"]["agents"]
    if twins := [name for name in agents if name != member and agents[name] == agents[member]]:
        return f"{member} and {twins[0]} have the same resilience_fence_agent, so it would switch the wrong host off"
    try:
        code = agent_of(settings, member).ask("status", settings["fencing"]["timeout"], run)
    except ResilienceError as error:
        return f"the fence agent of {member} fails: {error.message}"
    return "" if code == fencing.STATUS_ON else f"{member} runs, but its fence agent's status has the exit code {code}"


def place_of(settings: t.Mapping[str, t.Any], name: str) -> tuple[str, list[int]]:
    """A host's address and ports, that of its witness first."""
    host = settings["hosts"][name]
    return host["address"], [host["witness"], host["postgresql"], host["ssh"]]


def _note(evidence: Bundle, kind: str, **fields: t.Any) -> None:
    """A full disk must not keep a fenced primary's lock."""
    with contextlib.suppress(OSError, ResilienceError):
        evidence.timeline.append(kind, **fields)

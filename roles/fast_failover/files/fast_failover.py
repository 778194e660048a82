#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells other hosts which members are silent. On an observer, it also replaces a primary that is gone."""

from __future__ import annotations

import argparse
import contextlib
import json
import sys
import threading
import time
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.etcd import Etcd
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files, prometheus
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import fast_failover, witness
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import fast_failover_rules as rules

SETTINGS = "/etc/fraiseql-resilience/fast_failover.json"
#: Seconds between two readings of etcd while no member is silent, and between two looks at the witnesses.
READ_SECONDS, LOOK_SECONDS = 2.0, 0.05
#: Seconds that each host of etcd has. The lost primary may be one of them.
ETCD_SECONDS = 1.0
#: Seconds between two trials of the fence agents: if all work, and otherwise.
TRIAL_SECONDS, RETRIAL_SECONDS = 300, 5
UNTRIED, UNSEEN = "its fence agent is not tried yet", "its host has not answered since this service started"


class Service:
    """The lines to the other hosts, and what this host tells about them."""

    def __init__(self, settings: t.Mapping[str, t.Any]) -> None:
        self._settings = settings
        asked = settings["hosts"] if settings["fencing"] else settings["members"]
        self.lines = {
            name: witness.Line(*fast_failover.place_of(settings, name)) for name in asked if name != settings["host"]
        }
        self._obstacle, self._said = "it has not read etcd yet", ""
        #: For each other member, why its fence agent cannot be trusted.
        self._agents = {name: UNTRIED for name in self._silent() if settings["fencing"]}

    def answer(self) -> dict[str, t.Any]:
        unheard = sorted(name for name, line in self.lines.items() if line.told() is None)
        return {"silent": self._silent(), "obstacle": self._obstacle, "unheard": unheard, "agents": self._agents}

    def views(self) -> rules.Views:
        told = {name: line.told() for name, line in self.lines.items()}
        return {name: one["silent"] for name, one in told.items() if one} | {self._settings["host"]: self._silent()}

    def watch(self) -> t.NoReturn:
        etcd = Etcd(self._settings["cluster"], self._settings["fencing"]["etcd"], ETCD_SECONDS)
        fencer = fast_failover.Fencer(self._settings, etcd, self.views, run)
        threading.Thread(target=self._try_agents, daemon=True).start()
        # A full disk must not end the witness.
        with contextlib.suppress(OSError, ResilienceError):
            fencer.seal_interrupted()
        while True:
            leader = self._look(fencer)
            end = time.monotonic() + READ_SECONDS
            time.sleep(LOOK_SECONDS)
            while time.monotonic() < end and not self._misses(leader):
                time.sleep(LOOK_SECONDS)

    def _look(self, fencer: fast_failover.Fencer) -> str | None:
        """Returns the leader."""
        try:
            keys = fencer.etcd.read()
            self._obstacle = rules.stand_down(keys) or self._agents.get(str(keys.leader), "it runs on the primary")
            gone = not self._obstacle and self._misses(keys.leader, rules.SILENT_SECONDS)
            self._say(fencer.act(keys) if gone else self._obstacle or f"watching {keys.leader}")
            self._publish(keys.json(rules.FENCED))
        except (OSError, ResilienceError) as error:
            self._obstacle = getattr(error, "message", str(error))
            self._say(self._obstacle)
            return None
        return keys.leader

    def _try_agents(self) -> None:
        """An agent's answer counts only if its host has answered before and after it."""
        while True:
            for name in self._agents:
                place = fast_failover.place_of(self._settings, name)
                if witness.is_silent(*place, READ_SECONDS):
                    problem = self._agents[name].replace(UNTRIED, UNSEEN)
                else:
                    problem = fast_failover.agent_problem(self._settings, name, run)
                    problem = self._agents[name] if problem and witness.is_silent(*place, READ_SECONDS) else problem
                self._agents[name] = problem
            time.sleep(RETRIAL_SECONDS if any(self._agents.values()) else TRIAL_SECONDS)

    def _silent(self) -> dict[str, float | None]:
        return {name: line.silent_seconds for name, line in self.lines.items() if name in self._settings["members"]}

    def _misses(self, member: str | None, seconds: float = witness.ATTEMPT_SECONDS) -> bool:
        return (self._silent().get(member or "") or 0) >= seconds

    def _say(self, text: str) -> None:
        if text != self._said:
            print(text, flush=True)
        self._said = text

    def _publish(self, claim: t.Mapping[str, t.Any]) -> None:
        metric = prometheus.Metric("resilience_fast_failover_acted", "1 from a fence until the next rejoin.")
        metric.add({"member": claim.get("member"), "observer": claim.get("by")}, 1 if claim else None)
        path, text = Path(self._settings["fencing"]["directory"], "metrics.prom"), prometheus.exposition([metric])
        if owned_files.read(path) != text:
            owned_files.write(path, text, durable=False)


def check(settings: t.Mapping[str, t.Any]) -> list[str]:
    """What keeps the running service from fencing. It has tried the agents itself, within its sandbox."""
    address, ports = fast_failover.place_of(settings, settings["host"])
    patience = (len(settings["members"]) + 1) * settings["fencing"]["timeout"]

    def tried() -> list[str] | None:
        told = witness.ask(address, ports[0], READ_SECONDS)
        if told is None or UNTRIED in told["agents"].values():
            return None
        # A member that is down must not stop the repair of another host.
        return [problem for problem in told["agents"].values() if problem not in ("", UNSEEN)]

    try:
        Etcd(settings["cluster"], settings["fencing"]["etcd"]).read()
        return poll(tried, timeout=patience, interval=0.2, what="the service has tried each fence agent")
    except ResilienceError as error:
        return [error.message]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--settings", type=Path, default=Path(SETTINGS))
    parser.add_argument("--check", action="store_true", help="say whether the running service could fence each member")
    given = parser.parse_args()
    settings = json.loads(given.settings.read_text(encoding="utf-8"))
    if given.check:
        print("; ".join(problems := check(settings)))
        return 1 if problems else 0
    service, own = Service(settings), settings["hosts"][settings["host"]]
    witness.serve(own["address"], own["witness"], service.answer)
    for line in service.lines.values():
        line.start()
    if settings["fencing"]:
        service.watch()
    for line in service.lines.values():
        line.join()
    return 1


if __name__ == "__main__":
    sys.exit(main())

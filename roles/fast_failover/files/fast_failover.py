#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells other hosts which members are silent. On an observer, it also replaces a primary that is gone."""

from __future__ import annotations

import argparse
import json
import sys
import time
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.etcd import Etcd
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files, prometheus
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import fast_failover, fencing, witness
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import fast_failover_rules as rules

SETTINGS = "/etc/fraiseql-resilience/fast_failover.json"
#: Seconds between two readings of etcd while no member is silent, and between two looks at the witnesses.
READ_SECONDS, LOOK_SECONDS = 2.0, 0.05
#: Seconds that each host of etcd has. The lost primary may be one of them.
ETCD_SECONDS = 1.0


class Service:
    """The lines to the other hosts, and what this host tells about them."""

    def __init__(self, settings: t.Mapping[str, t.Any]) -> None:
        self._settings = settings
        asked = settings["hosts"] if settings["fencing"] else settings["members"]
        self.lines = {
            name: witness.Line(*fast_failover.place_of(settings, name)) for name in asked if name != settings["host"]
        }
        self._obstacle, self._said = "it has not read etcd yet", ""

    def answer(self) -> dict[str, t.Any]:
        unheard = sorted(name for name, line in self.lines.items() if line.told() is None)
        return {"silent": self._silent(), "obstacle": self._obstacle, "unheard": unheard}

    def views(self) -> rules.Views:
        told = {name: line.told() for name, line in self.lines.items()}
        return {name: one["silent"] for name, one in told.items() if one} | {self._settings["host"]: self._silent()}

    def watch(self) -> t.NoReturn:
        etcd = Etcd(self._settings["cluster"], self._settings["fencing"]["etcd"], ETCD_SECONDS)
        fencer = fast_failover.Fencer(self._settings, etcd, self.views, run)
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
            self._obstacle = rules.stand_down(keys)
            gone = self._misses(keys.leader, rules.SILENT_SECONDS)
            self._say(fencer.act(keys) if gone else self._obstacle or f"watching {keys.leader}")
            self._publish(keys.json(rules.FENCED))
        except ResilienceError as error:
            self._obstacle = error.message
            self._say(error.message)
            return None
        return keys.leader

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
    """What would keep this observer from acting. All members run when the role asks."""
    problems = []
    try:
        Etcd(settings["cluster"], settings["fencing"]["etcd"]).read()
        for name in settings["members"]:
            code = fast_failover.agent_of(settings, name).ask("status", settings["fencing"]["timeout"], run)
            if code != fencing.STATUS_ON and not witness.is_silent(*fast_failover.place_of(settings, name), 1):
                problems.append(f"{name} runs, but the action status of its fence agent ended with exit code {code}")
    except ResilienceError as error:
        problems.append(error.as_result()["msg"])
    return problems


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--settings", type=Path, default=Path(SETTINGS))
    parser.add_argument("--check", action="store_true", help="try etcd and the fence agents, and change nothing")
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

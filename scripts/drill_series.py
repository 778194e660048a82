#!/usr/bin/env python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run drills on the lab one after the other, and repair the lab between them, so that each drill is judged by itself.

    drill_series.py --lab .lab --engine manual SCENARIO ... -- ansible-playbook OPTION ... [-- OPTION-OF-DRILLS ...]

The word `disasters` means the nine disasters. Without a scenario, the program
only prepares the lab. `make drill` calls this program.

Two files in the lab's folder have the state of the cluster, also after a killed series:
  serves-ENGINE      clients can write; the file has the seconds that the playbook site needed
  protected-ENGINE   the cluster is healthy, with timers and watchers; missing during a drill, and after a failed one
"""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import signal
import subprocess
import sys
import time
import typing as t
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import Bundle
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.proof import Trusted
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import summary, trust

#: Playbooks that repair a cluster, in order: with a primary, and without one.
WITH_PRIMARY: t.Final = ("rejoin", "site", "rejoin")
WITHOUT_PRIMARY: t.Final = ("failover", "restore")
#: The scenarios of `disasters`. Those with the longest repair come last.
DISASTERS: t.Final = (
    "planned_switchover", "primary_crash", "primary_host_lost", "region_lost", "data_loss", "backup_corrupt",
    "repository_lost", "cross_region_restore", "ransomware",
)  # fmt: skip
#: Drills that need no timers and watchers. They can start earlier.
EARLY: t.Final = frozenset({"planned_switchover"})
#: The tag of the plays of `site` that set up timers and watchers.
UPKEEP: t.Final = "upkeep"
#: A run is ended after this many times the duration of `site` on this machine, but not before LEAST_SECONDS.
TIMES_SITE: t.Final = 15
LEAST_SECONDS: t.Final = 1800
#: Seconds that ansible-playbook has to end after SIGTERM.
GRACE_SECONDS: t.Final = 10


class Condition(t.NamedTuple):
    """The result of the playbook lab_repair."""

    whole: bool
    primary: str | None
    wrong: tuple[str, ...]


def next_repair(condition: Condition, tried: t.Sequence[str]) -> str | None:
    """Return the next playbook that may repair the cluster; None if only a new lab can help."""
    ladder = WITHOUT_PRIMARY if condition.primary is None else WITH_PRIMARY
    done = sum(step in ladder for step in tried)
    return ladder[done] if done < len(ladder) else None


def run_bounded(command: t.Sequence[str], environment: t.Mapping[str, str], seconds: float) -> bool | None:
    """Run a command. Returns whether it succeeded; None if it was ended after ``seconds``, with all its processes."""
    process = subprocess.Popen(command, env=environment, start_new_session=True)
    ended: int | None = None
    try:
        with contextlib.suppress(subprocess.TimeoutExpired):
            ended = process.wait(seconds)
    finally:
        if ended is None:
            _end_group(process)
    return None if ended is None else ended == 0


def _end_group(process: subprocess.Popen[bytes]) -> None:
    for number in (signal.SIGTERM, signal.SIGKILL):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, number)
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(GRACE_SECONDS)


Run = t.Callable[[t.Sequence[str], t.Mapping[str, str], float], "bool | None"]


class Lab:
    """The lab in ``folder``, and the ansible-playbook with the options that all its playbooks take."""

    def __init__(self, folder: Path, engine: str, command: t.Sequence[str], run: Run = run_bounded) -> None:
        self.folder = folder
        self._serves = folder / f"serves-{engine}"
        self._protected = folder / f"protected-{engine}"
        self._command = command
        self._run = run
        #: Whether the cluster is healthy, and whether it has its timers and watchers.
        self._whole = self._complete = self._protected.exists()

    def risk(self) -> None:
        """Mark the lab as possibly broken, because a drill begins."""
        self._whole = False
        self._protected.unlink(missing_ok=True)

    def trust(self) -> None:
        """Mark the lab as healthy again, because the drill left it as it was."""
        self._whole = True
        if self._complete:
            self._protected.touch()

    @property
    def trusted(self) -> Trusted:
        """Return the keys whose signatures of evidence are valid. The lab has its own key."""
        return trust.by_list(self.folder / "allowed_signers")

    @property
    def patience(self) -> float:
        """Return the seconds after which a run is ended. They depend on the speed of this machine."""
        try:
            return max(LEAST_SECONDS, TIMES_SITE * float(self._serves.read_text(encoding="utf-8")))
        except OSError, ValueError:
            return 2 * LEAST_SECONDS

    def play(self, playbook: str, *options: str) -> bool | None:
        program, *common = self._command
        inventory = self.folder / "inventory.yml"
        where = str(inventory) if inventory.exists() else "localhost,"
        words = [program, "-i", where, *common, f"fraiseql.resilience.{playbook}", *options]
        environment = {**os.environ, "ANSIBLE_STDOUT_CALLBACK": "fraiseql.resilience.recovery_clock"}
        return self._run(words, environment, self.patience)

    def prepare(self, scenario: str = "") -> bool:
        """Prepare the lab for the drill: set it up, or repair it after an earlier drill."""
        if self._protected.exists():
            return True
        ready = self._whole or self.repair() if self._serves.exists() else self._serve() or self._make_anew()
        return ready and (scenario in EARLY or self._finish())

    def repair(self) -> bool:
        """Repair the cluster with its own playbooks. If they fail, create a new lab."""
        self.risk()
        self._complete = False
        tried: list[str] = []
        while (condition := self._condition()) is not None:
            if condition.whole:
                self._whole = True
                return True
            say(f"The lab is not healthy: {'; '.join(condition.wrong)}")
            step = next_repair(condition, tried)
            if step is None:
                break
            say(f"Repair the lab with the playbook {step}")
            tried.append(step)
            self.play(step)
        return self._make_anew()

    def _condition(self) -> Condition | None:
        """End all faults, and return the condition of the cluster; None if it could not be read."""
        file = self.folder / "condition.json"
        file.unlink(missing_ok=True)
        self.play("lab_repair")
        try:
            found = json.loads(file.read_text(encoding="utf-8"))
        except OSError, ValueError:
            return None
        return Condition(found["whole"], found["primary"], tuple(found["wrong"]))

    def _make_anew(self) -> bool:
        say("Make a new lab")
        return bool(self.play("lab_down")) and self._serve()

    def _serve(self) -> bool:
        """Set up a cluster that clients can write to, and that can be recovered."""
        if not self.play("lab_up"):
            return False
        began = time.monotonic()
        if not self.play("site", "--skip-tags", UPKEEP):
            return False
        for old in [*self.folder.glob("serves-*"), *self.folder.glob("protected-*")]:
            old.unlink()
        self._serves.write_text(f"{time.monotonic() - began:.0f}\n", encoding="utf-8")
        self._whole, self._complete = True, False
        return True

    def _finish(self) -> bool:
        """Set up the timers for backups and verifications, and the watchers, also on new hosts."""
        self._complete = self._complete or bool(self.play("site", "--tags", UPKEEP))
        if self._complete:
            self._protected.touch()
        return self._complete


@dataclass(frozen=True)
class Series:
    """Drills whose evidence has the same ``word``."""

    lab: Lab
    evidence: Path
    word: str
    options: tuple[str, ...] = ()

    def run(self, plan: t.Sequence[str]) -> None:
        """Run each drill on a healthy lab. If a drill could not begin, repair the lab and repeat the drill once."""
        began = time.monotonic()
        for number, scenario in enumerate(plan, 1):
            if not self.lab.prepare(scenario):
                say(f"The lab could not be repaired: {', '.join(plan[number - 1 :])} cannot be judged")
                return
            rows = self._drill(scenario)
            if rows and not rows[0].began and self.lab.repair():
                rows = self._drill(scenario)
            verdict = summary.verdict(rows).value
            say(f"{number} of {len(plan)}: {scenario} {verdict}, {_minutes(time.monotonic() - began)} after the start")

    def _drill(self, scenario: str) -> list[summary.Row]:
        """Run one drill. Returns the rows of its evidence, and of a failback after it."""
        before = set(self._folders())
        self.lab.risk()
        words = "-e", f"resilience_scenario={scenario}", "-e", f"resilience_evidence_series={self.word}"
        ended = self.lab.play("drill", *words, *self.options)
        new = [folder for folder in self._folders() if folder not in before]
        if ended is None and new and not Bundle(new[-1]).sealed:
            reason = f"it did not end within {self.lab.patience:.0f} s"
            Bundle(new[-1]).timeline.append("failure", task="Run the drill", host="localhost", reason=reason)
        rows = [summary.row(folder, self.lab.trusted) for folder in new]
        # Without evidence, the drill refused the request and changed nothing.
        if not rows or (ended and summary.verdict(rows) is Verdict.PASSED):
            self.lab.trust()
        return rows

    def _folders(self) -> list[Path]:
        return summary.folders(self.evidence, self.word)

    def summarise(self, scenarios: t.Sequence[str], repeat: int) -> bool:
        """Print one table about all drills. Returns whether all of them passed."""
        expected = json.dumps({"resilience_scenarios": list(scenarios), "resilience_repeat": repeat})
        word = f"resilience_evidence_series={self.word}"
        return bool(self.lab.play("drill_summary", "-e", word, "-e", expected))


def _minutes(seconds: float) -> str:
    minutes, rest = divmod(round(seconds), 60)
    return f"{minutes} min {rest} s"


def say(text: str) -> None:
    print(f"\n{text}", flush=True)


def divided(words: t.Sequence[str]) -> list[list[str]]:
    """Return the words before, between and after each ``--``."""
    parts: list[list[str]] = [[]]
    for word in words:
        if word == "--":
            parts.append([])
        else:
            parts[-1].append(word)
    return parts


def named(scenario: str) -> t.Sequence[str]:
    return DISASTERS if scenario == "disasters" else [scenario]


def main(words: t.Sequence[str]) -> int:
    own, command, *options = divided(words)
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--lab", type=Path, default=Path(".lab"), help="folder of the lab")
    parser.add_argument("--engine", default="manual", help="who promotes: manual or patroni")
    parser.add_argument("--evidence", type=Path, default=Path("evidence"), help="folder of the evidence")
    parser.add_argument("--repeat", type=int, default=1, help="how often each scenario runs")
    parser.add_argument("scenarios", nargs="*")
    given = parser.parse_args(own)
    lab = Lab(given.lab, given.engine, tuple(command))
    if not given.scenarios:
        return 0 if lab.prepare() else 1
    word = datetime.now(timezone.utc).strftime("%Y%m%dT%H%M%SZ")
    series = Series(lab, given.evidence.absolute(), word, tuple(option for part in options for option in part))
    scenarios = [name for word in given.scenarios for name in named(word)]
    series.run(scenarios * given.repeat)
    return 0 if series.summarise(scenarios, given.repeat) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

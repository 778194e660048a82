# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a series of drills without a lab.

Each playbook is a word in a list, and writes the files that a real one writes.
"""

from __future__ import annotations

import json
import subprocess
import sys
import typing as t
from pathlib import Path

import drill_series
import pytest
from drill_series import Condition, Lab, Series
from evidence_folders import make_key, signers

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import signature
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import Bundle

WHOLE = Condition(True, "pg-a1", ())
LAME = Condition(False, "pg-a1", ("pg-b1 does not stream",))
HEADLESS = Condition(False, None, ("no member accepts writes",))


class Playbooks:
    """Replaces ansible-playbook: records which playbooks run, and writes evidence and the lab's condition."""

    def __init__(self, folder: Path) -> None:
        self.lab = folder / ".lab"
        self.lab.mkdir()
        self.evidence = folder / "evidence"
        self.ran: list[str] = []
        self.conditions: list[Condition | None] = []
        #: For each of the next drills: how far it gets, and the exit code of ansible-playbook.
        self.drills: list[str] = []
        self.failing: set[str] = set()

    def __call__(self, words: t.Sequence[str], _environment: t.Mapping[str, str], _seconds: float) -> bool | None:
        name = next(word for word in words if word.startswith("fraiseql.resilience.")).removeprefix(
            "fraiseql.resilience."
        )
        variables = dict(word.split("=", 1) for word in words if word.startswith("resilience_"))
        scenario = variables.get("resilience_scenario")
        part = next((word for word in words if word.endswith("tags")), None)
        self.ran.append(" ".join(filter(None, (name, scenario, part))))
        if name == "lab_repair":
            condition = self.conditions.pop(0)
            if condition is not None:
                (self.lab / "condition.json").write_text(json.dumps(condition._asdict()))
        if name == "drill":
            return self._drill(self.drills.pop(0) if self.drills else "passes", scenario, variables)
        return name not in self.failing

    def _drill(self, how: str, scenario: str | None, variables: t.Mapping[str, str]) -> bool | None:
        assert not list(self.lab.glob("protected-*")), "a drill that is killed now would leave a lab that looks whole"
        if how == "refused":
            return False
        bundle = Bundle.create(
            self.evidence, "drill", "lab", scenario, series=variables["resilience_evidence_series"], operator={}
        )
        if how != "not begun":
            bundle.timeline.append("clock", other_clock="observer", host="observer")
        if how != "passes":
            return None if how == "hangs" else False
        report = {"verdict": "passed", "checks": [], "summary": {}}
        key = self.lab / "evidence_key"
        if not key.exists():
            signers(self.lab / "allowed_signers", make_key(key))
        bundle.seal({"report.json": json.dumps(report).encode()}, signature.signer(key, run), run)
        return True


@pytest.fixture
def playbooks(tmp_path: Path) -> Playbooks:
    return Playbooks(tmp_path)


@pytest.fixture
def series(playbooks: Playbooks) -> Series:
    lab = Lab(playbooks.lab, "manual", ("ansible-playbook", "-e", "resilience_cluster=lab"), playbooks)
    return Series(lab, playbooks.evidence, "s1")


@pytest.fixture
def whole(playbooks: Playbooks) -> Series:
    """A healthy lab."""
    (playbooks.lab / "serves-manual").write_text("120\n")
    (playbooks.lab / "protected-manual").touch()
    lab = Lab(playbooks.lab, "manual", ("ansible-playbook", "-e", "resilience_cluster=lab"), playbooks)
    return Series(lab, playbooks.evidence, "s1")


def verdicts(series: Series, *scenarios: str) -> list[str]:
    folders = drill_series.summary.folders(series.evidence, series.word)
    return [row.verdict.value for row in drill_series.summary.rows(folders, scenarios, series.lab.trusted)]


def protected(series: Series) -> bool:
    return (series.lab.folder / "protected-manual").exists()


def test_the_first_drill_does_not_wait_for_timers(series: Series, playbooks: Playbooks) -> None:
    series.run(["planned_switchover", "data_loss", "primary_crash"])
    assert playbooks.ran == [
        "lab_up", "site --skip-tags", "drill planned_switchover",
        "site --tags", "drill data_loss", "drill primary_crash",
    ]  # fmt: skip
    assert verdicts(series, "planned_switchover", "data_loss", "primary_crash") == ["passed"] * 3
    assert protected(series)


def test_a_lab_without_timers_is_not_protected(series: Series) -> None:
    series.run(["planned_switchover"])
    assert not protected(series)


def test_a_failed_drill_does_not_affect_the_next_one(whole: Series, playbooks: Playbooks) -> None:
    playbooks.drills = ["fails", "passes"]
    playbooks.conditions = [LAME, WHOLE]
    whole.run(["region_lost", "data_loss"])
    assert playbooks.ran == [
        "drill region_lost", "lab_repair", "rejoin", "lab_repair", "site --tags", "drill data_loss",
    ]  # fmt: skip
    assert verdicts(whole, "region_lost", "data_loss") == ["failed", "passed"]


def test_a_killed_series_is_followed_by_a_repair(whole: Series, playbooks: Playbooks) -> None:
    """After a killed drill, the lab has no mark that it is healthy."""
    whole.lab.risk()
    playbooks.conditions = [HEADLESS, LAME, WHOLE]
    whole.run(["planned_switchover"])
    assert playbooks.ran == ["lab_repair", "failover", "lab_repair", "rejoin", "lab_repair", "drill planned_switchover"]


def test_a_lab_that_cannot_be_repaired_is_created_again(whole: Series, playbooks: Playbooks) -> None:
    playbooks.drills = ["fails", "passes"]
    playbooks.conditions = [LAME] * 4
    whole.run(["region_lost", "data_loss"])
    assert playbooks.ran[-4:] == ["lab_up", "site --skip-tags", "site --tags", "drill data_loss"]
    assert playbooks.ran.count("rejoin") == 2


def test_a_lab_whose_condition_is_unknown_is_created_again(whole: Series, playbooks: Playbooks) -> None:
    whole.lab.risk()
    playbooks.conditions = [None]
    assert whole.lab.prepare()
    assert playbooks.ran == ["lab_repair", "lab_down", "lab_up", "site --skip-tags", "site --tags"]


def test_a_drill_that_could_not_begin_runs_again_after_a_repair(whole: Series, playbooks: Playbooks) -> None:
    playbooks.drills = ["not begun", "passes"]
    playbooks.conditions = [WHOLE]
    whole.run(["data_loss"])
    assert playbooks.ran == ["drill data_loss", "lab_repair", "drill data_loss"]
    assert verdicts(whole, "data_loss") == ["passed"]


def test_without_a_lab_the_remaining_drills_are_unknown(whole: Series, playbooks: Playbooks) -> None:
    playbooks.drills = ["fails"]
    playbooks.conditions = [None]
    playbooks.failing = {"lab_up"}
    whole.run(["region_lost", "data_loss", "ransomware"])
    assert playbooks.ran.count("drill data_loss") == 0
    assert verdicts(whole, "region_lost", "data_loss", "ransomware") == ["failed", "unknown", "unknown"]


def test_a_drill_that_does_not_end_is_reported(whole: Series, playbooks: Playbooks) -> None:
    playbooks.drills = ["hangs"]
    whole.run(["region_lost"])
    [row] = [drill_series.summary.row(path, whole.lab.trusted) for path in playbooks.evidence.iterdir()]
    assert "it did not end within 1800 s" in row.reason
    assert not protected(whole)


def test_a_refused_request_leaves_the_lab_as_it_was(whole: Series, playbooks: Playbooks) -> None:
    playbooks.drills = ["refused"]
    whole.run(["no_such_scenario"])
    assert playbooks.ran == ["drill no_such_scenario"]
    assert protected(whole)
    assert verdicts(whole, "no_such_scenario") == ["unknown"]


def test_the_time_limit_depends_on_the_speed_of_the_machine(whole: Series) -> None:
    assert whole.lab.patience == drill_series.LEAST_SECONDS
    (whole.lab.folder / "serves-manual").write_text("900\n")
    assert whole.lab.patience == 900 * drill_series.TIMES_SITE


@pytest.mark.parametrize(
    ("program", "answer"), [("pass", True), ("raise SystemExit(2)", False), ("import time; time.sleep(600)", None)]
)
def test_a_run_has_a_time_limit(program: str, answer: bool | None) -> None:
    seconds = 0.2 if answer is None else 60
    assert drill_series.run_bounded([sys.executable, "-c", program], {}, seconds) is answer


def test_a_run_ends_with_all_its_processes() -> None:
    child = "print('up', flush=True); import time; time.sleep(600)"
    parent = f"import subprocess, sys; subprocess.run([sys.executable, '-c', {child!r}])"
    process = subprocess.Popen([sys.executable, "-c", parent], stdout=subprocess.PIPE, start_new_session=True)
    assert process.stdout is not None
    assert process.stdout.readline() == b"up\n"
    drill_series._end_group(process)
    assert process.communicate(timeout=60) == (b"", None), "the child still holds the pipe"


def test_disasters_are_drills_with_a_playbook() -> None:
    names = drill_series.named("disasters")
    playbooks = Path(__file__).resolve().parents[3] / "playbooks" / "practice" / "drills"
    assert len(names) == 9
    assert [name for name in names if not (playbooks / f"{name}.yml").exists()] == []
    assert drill_series.named("data_loss") == ["data_loss"]


@pytest.mark.parametrize(("seconds", "text"), [(599.7, "10 min 0 s"), (97.2, "1 min 37 s")])
def test_seconds_of_a_duration_are_never_sixty(seconds: float, text: str) -> None:
    assert drill_series._minutes(seconds) == text

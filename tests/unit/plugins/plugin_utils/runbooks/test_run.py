# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a runbook without Ansible. The tests define the outcome of each step."""

from __future__ import annotations

import json
import typing as t
from datetime import timedelta
from pathlib import Path

import pytest
from sample_runbook import SCHEMA, Record, document, step

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import Bundle
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks import walk
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import parsed
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.outcome import Outcome
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import record, run, screen
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.steps import Prepared, Result

RISES = "steps.look.said | select('search', 'rises') | list | length > 0"


class Killed(Exception):
    """Ends the run like SIGKILL."""


class Doing:
    """By step: its outcomes in order, such as ``failure: it rises``, ``asks``, ``missing`` or ``killed``."""

    def __init__(self, **outcomes: t.Sequence[str]) -> None:
        self.outcomes = {name: list(told) for name, told in outcomes.items()}
        self.done: list[str] = []

    def prepared(self, now: walk.Standing) -> Prepared:
        if self.outcomes.get(now.where, [""])[0] == "missing":
            raise InputError("$RACK has no value")
        return Prepared(now.where, {}, False, now.step.seconds, False)

    def run(self, prepared: Prepared) -> Result:
        where = str(prepared.playbook)
        self.done.append(where)
        word, _colon, said = self.outcomes.get(where, ["success"]).pop(0).partition(": ")
        if word == "killed":
            raise Killed
        asks = word == "asks"
        found = Outcome("failure" if asks else word, (said,) if said else (), asks, ())
        return Result(found, 1.5, f'{{"kind": "begun", "step": "{where}"}}\n'.encode())


class House:
    def __init__(self, folder: Path) -> None:
        self.book = document()
        step(self.book, "choose")["branches"][0]["test"] = RISES
        self.bundle = Bundle.create(folder, record.OPERATION, "lab", "cellar_wet")
        self.shown: list[str] = []
        self.person = walk.Person("anna")

    def plan(self, **answers: str) -> run.Plan:
        return run.Plan({"cellar_wet": parsed(self.book, SCHEMA, "cellar_wet")}, "cellar_wet", answers, self.person)

    def show(self, mark: str, detail: str, _colour: str | None) -> None:
        self.shown.append(f"{mark} {detail}")

    def on(self, doing: Doing, **answers: str) -> walk.Standing | run.Asked:
        self.shown.clear()
        kept = record.Record(self.bundle, went_on=True)
        return run.Run(self.plan(**answers), kept, doing, self.show).on()

    def done(self) -> list[str]:
        return [f"{one.where} {one.outcome}" for one in walk.history(self.bundle.events()).done]


@pytest.fixture
def house(tmp_path: Path) -> House:
    return House(tmp_path)


def end(came: walk.Standing | run.Asked) -> tuple[str, str]:
    assert isinstance(came, walk.Standing)
    return came.where, came.verdict


def test_a_true_test_decides_unless_a_person_has_answered(house: House, tmp_path: Path) -> None:
    assert end(house.on(Doing(look=["failure: it rises"]))) == ("done", "passed")
    assert house.done() == ["look failure", "choose success", "drain success", "dry success"]
    other = House(tmp_path)
    assert end(other.on(Doing(look=["failure: it rises"]), choose="unknown")) == ("lost", "failed")
    assert "choose unknown: anna answers 'It is unknown' → lost" in other.shown


def test_the_evidence_names_the_person_with_question_and_answer(house: House) -> None:
    house.on(Doing(look=["failure: it stands"]), choose="drain")
    [_look, chosen, *_rest] = record.Record(house.bundle, went_on=True).steps()
    assert {name: chosen[name] for name in ("title", "answer", "by", "drill", "to")} == {
        "title": "Does it still rise?", "answer": "it rises", "by": "anna", "drill": False, "to": "drain",
    }  # fmt: skip
    assert chosen["utc"] in [event["utc"] for event in house.bundle.events() if event.get("by") == "anna"]


def test_automatic_answers_are_not_recorded_as_a_persons(house: House, tmp_path: Path) -> None:
    """They come from a test, or from the data of a drill."""
    house.on(Doing(look=["failure: it rises"]))
    assert "choose success: the playbook itself has found 'it rises' → drain" in house.shown
    assert {(one["by"], one["answer"]) for one in record.Record(house.bundle, went_on=True).steps()} == {("", "")}
    drilled = House(tmp_path)
    drilled.person = walk.Person("drill", drill=True)
    drilled.on(Doing(look=["failure: it stands"]), choose="drain")
    assert "choose success: the drill answers 'it rises', no person was asked → drain" in drilled.shown
    assert record.Record(drilled.bundle, went_on=True).steps()[1]["drill"] is True


def test_a_test_without_its_data_is_not_true(house: House) -> None:
    step(house.book, "choose")["branches"][0]["test"] = "steps.attic.outcome == ''"
    came = house.on(Doing(look=["failure: it rises"]))
    assert isinstance(came, run.Asked) and came.key == "choose"


def test_a_question_shows_the_next_step_and_the_command_of_each_answer(house: House) -> None:
    came = house.on(Doing(look=["failure: it stands"]))
    assert isinstance(came, run.Asked)
    assert str(came) == (
        "choose: Does it still rise? Possible answers: drain (it rises); shut (it stands); unknown (It is unknown)."
    )
    assert screen.question(came, lambda answers: f"run with {answers}") == [
        "Does it still rise?",
        "", "  it rises", "    → The water is drained (To undo: pour it back)", "    run with {'choose': 'drain'}",
        "", "  it stands", "    → The main is shut by hand", "    run with {'choose': 'shut'}",
        "", "  It is unknown",
        "    → The runbook ends (failed): Call the plumber", "    run with {'choose': 'unknown'}",
    ]  # fmt: skip


def test_a_run_stops_at_a_missing_parameter_and_continues_there(house: House) -> None:
    came = house.on(Doing(look=["failure: it rises"], drain=["missing"]))
    assert isinstance(came, run.Asked) and not came.key
    assert str(came).startswith("drain: The water is drained. $RACK has no value.")
    doing = Doing(look=["failure: it rises"])
    assert end(house.on(doing)) == ("done", "passed")
    assert doing.done == ["look", "drain", "dry"]


def test_a_step_that_waited_for_an_approval_runs_after_the_checks_are_repeated(house: House) -> None:
    came = house.on(Doing(look=["failure: it rises"], drain=["asks: sign this"]))
    assert isinstance(came, run.Asked) and "sign this" in str(came) and not came.key
    assert house.done() == ["look failure", "choose success"]
    doing = Doing(look=["success"])
    # The water disappeared while the run waited for the answer.
    assert end(house.on(doing)) == ("done", "passed")
    assert doing.done == ["look", "dry"]


@pytest.mark.parametrize(
    ("killed", "again"),
    [("look", ["look", "drain", "dry"]), ("drain", ["drain", "dry"]), ("dry", ["dry"])],
)
def test_a_run_that_was_killed_in_any_step_continues_there(house: House, killed: str, again: list[str]) -> None:
    told: dict[str, list[str]] = {"look": ["failure: it rises"]}
    told[killed] = ["killed"]
    with pytest.raises(Killed):
        house.on(Doing(**told))
    doing = Doing(look=["failure: it rises"])
    assert end(house.on(doing)) == ("done", "passed")
    assert doing.done == again
    assert house.done() == ["look failure", "choose success", "drain success", "dry success"]
    assert any("did not end in the earlier run" in line for line in house.shown)


def test_the_test_of_a_decision_is_repeated_with_new_results(house: House) -> None:
    house.on(Doing(look=["failure: it rises"], drain=["asks"]))
    came = house.on(Doing(look=["failure: it stands"]), choose="1")
    # The outcome is the same, but its message has changed. So the earlier answer does not count.
    assert isinstance(came, run.Asked) and came.where == "choose"
    assert "choose later results contradict this decision, so it is made again" in house.shown
    assert end(house.on(Doing(look=["failure: it stands"]), choose="1")) == ("done", "passed")


def test_a_persons_answer_stays_valid_while_its_basis_is_unchanged(house: House) -> None:
    house.on(Doing(look=["failure: it stands"]), choose="2")
    came = house.on(Doing(look=["failure: it rises"]), choose="2", shut="done")
    assert end(came) == ("done", "passed")
    assert "choose" not in " ".join(line for line in house.shown if "is made again" in line)


def test_an_answer_from_before_a_change_does_not_count(house: House) -> None:
    house.on(Doing(look=["failure: it stands"]), choose="2")
    doing = Doing(look=["unknown: dark"])
    came = house.on(doing, choose="2", shut="done")
    assert isinstance(came, run.Asked) and came.key == "choose:2"
    assert "look unknown, but failure in the earlier run: the runbook continues from here" in house.shown
    came = house.on(Doing(look=["unknown: dark"]), **{"choose": "2", "choose:2": "1"})
    assert end(came) == ("done", "passed")


def test_the_last_checks_are_repeated_if_the_evidence_was_not_sealed(house: House) -> None:
    house.on(Doing(look=["failure: it rises"]))
    doing = Doing(dry=["failure: wet again"])
    assert end(house.on(doing)) == ("lost", "failed")
    assert doing.done == ["dry"]


def test_the_results_of_each_step_are_saved(house: House) -> None:
    house.on(Doing(look=["failure: it rises"]))
    saved = {path.name: json.loads(path.read_bytes())["step"] for path in (house.bundle.path / "steps").iterdir()}
    assert saved == {"01-look.jsonl": "look", "02-drain.jsonl": "drain", "03-dry.jsonl": "dry"}


# Dry runs -------------------------------------------------------------------------------------------------------------


def tried(house: House, doing: Doing, **answers: str) -> tuple[run.DryRun, walk.Standing]:
    house.shown.clear()
    trial = run.DryRun(house.plan(**answers), doing, house.show)
    return trial, trial.on()


def test_a_dry_run_checks_decides_and_assumes_success(house: House) -> None:
    doing = Doing(look=["failure: it rises"], dry=["failure: wet"])
    trial, now = tried(house, doing)
    assert doing.done == ["look", "dry"]
    assert (now.where, now.verdict, trial.supposed) == ("done", "passed", True)
    assert [(one["step"], one["words"], one["supposed"]) for one in trial.way] == [
        ("look", "failure", False), ("choose", "by its test", False), ("drain", "would be done", True),
        ("dry", "failure as it is now", True),
    ]  # fmt: skip


def test_a_dry_run_stops_if_the_next_step_is_unknown(house: House) -> None:
    trial, now = tried(house, Doing(look=["failure: it stands"]))
    assert (now.where, now.verdict) == ("choose", "")
    assert [one.key for one in trial.stops] == ["choose"]


def test_a_dry_run_continues_after_a_manual_step(house: House) -> None:
    trial, now = tried(house, Doing(look=["failure: it stands"], drain=["missing"]), choose="2")
    assert (now.where, now.verdict) == ("done", "passed")
    assert [one.where for one in trial.stops] == ["shut"]
    assert trial.way[3]["words"] == "would stop: one of its parameters is missing"


def test_a_step_in_check_mode_counts_as_a_check(house: House) -> None:
    step(house.book, "drain")["task"]["check"] = True
    doing = Doing(look=["failure: it rises"], drain=["failure"])
    trial, now = tried(house, doing)
    assert doing.done == ["look", "drain"] and (now.where, trial.supposed) == ("lost", False)


# Continuing an earlier run --------------------------------------------------------------------------------------------


def test_only_the_newest_unfinished_run_is_continued(tmp_path: Path) -> None:
    assert record.left(tmp_path, "lab", "cellar_wet") is None
    old = Bundle.create(tmp_path, record.OPERATION, "lab", "cellar_wet")
    Bundle.create(tmp_path, record.OPERATION, "lab", "attic_wet")
    Bundle.create(tmp_path, record.OPERATION, "lab-2", "cellar_wet")
    (tmp_path / "20990101T000000Z-runbook-lab").mkdir()
    found = record.left(tmp_path, "lab", "cellar_wet")
    assert found is not None and found.path == old.path
    new = Bundle.create(tmp_path, record.OPERATION, "lab", "cellar_wet")
    new.seal({}, None, t.cast("t.Any", None))
    assert record.left(tmp_path, "lab", "cellar_wet") is None


def begun(folder: Path) -> Bundle:
    bundle = Bundle.create(folder, record.OPERATION, "lab", "cellar_wet")
    bundle.timeline.append(walk.RUN, digest="d", parameters={"CLUSTER": "lab", "RACK": "R7"}, person="anna")
    bundle.timeline.append(walk.BEGUN, step="look")
    return bundle


def test_the_output_says_why_a_run_starts_again(tmp_path: Path) -> None:
    bundle, now = begun(tmp_path), record.now()
    assert record.why_not(bundle, "d", {"CLUSTER": "lab", "RACK": "R7", "HOST": "pg-a1"}, now) == ""
    assert (
        record.why_not(bundle, "d", {"CLUSTER": "lab", "RACK": "R8"}, now)
        == "the earlier run had another value of RACK"
    )
    assert record.why_not(bundle, "e", {}, now) == "the runbook was changed after the earlier run"
    late = now + timedelta(hours=25)
    assert record.why_not(bundle, "d", {}, late) == "the earlier run stopped more than 24 hours ago"
    with bundle.timeline.path.open("a") as file:
        file.write('{"kind": "to')
    assert record.why_not(bundle, "d", {}, now) == ""
    bundle.timeline.append("noted")
    assert record.why_not(bundle, "d", {}, now) == ""
    bundle.timeline.path.write_text(bundle.timeline.path.read_text().replace("anna", "carl"))
    assert record.why_not(bundle, "d", {}, now) == "the timeline of the earlier run was changed or damaged"


def test_a_second_run_is_refused_with_the_name_of_the_first(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(record, "LOCK_PATIENCE_SECONDS", 0.0)
    with record.only_run(tmp_path, "lab", {"runbook": "cellar_wet"}):
        with record.only_run(tmp_path, "lab-2", {}):
            pass
        with pytest.raises(RefusedError) as refused, record.only_run(tmp_path, "lab", {}):
            pass
        assert '"runbook": "cellar_wet"' in str(refused.value.given)
    with record.only_run(tmp_path, "lab", {}):
        pass


def test_the_digest_changes_with_the_runbook() -> None:
    one: Record = {"cellar_wet": document()}
    assert record.digest(one) == record.digest({"cellar_wet": document()})
    assert record.digest(one) != record.digest({"cellar_wet": document(title="The cellar is dry")})

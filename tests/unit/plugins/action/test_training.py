# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action training and its playbooks:

the scenario stays secret until the end, and the record then has everything.
"""

from __future__ import annotations

import dataclasses
import json
import subprocess
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from sample_runbook import document

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import utc_now
from ansible_collections.fraiseql.resilience.plugins.module_utils.training.training_rules import Training
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.training import Kept

ANNA = ("-e", "resilience_trainee=anna")
CLUSTER = ("-e", "resilience_cluster=lab", "-e", "resilience_confirm=lab")
#: The verification reads this file.
DRY = {"that": "lookup('ansible.builtin.file', dry) == 'yes'", "fail_msg": "it is wet"}
VERIFY = [{"hosts": "pg-a1", "gather_facts": False, "tasks": [{"ansible.builtin.assert": DRY}]}]


@pytest.fixture
def lab(control: t.Any) -> t.Any:
    """A lab with one runbook. This host is the member, and the observer cannot be reached."""
    groups = {"lab": ["pg-a1", "observer"], "members": ["pg-a1"], "observers": ["observer"]}
    hosts = {
        "pg-a1": {"ansible_connection": "local", "ansible_python_interpreter": sys.executable},
        "observer": {"ansible_host": "127.0.0.1", "ansible_port": 1, "ansible_ssh_common_args": "-o ConnectTimeout=1"},
    }
    inventory = {
        "all": {
            "hosts": hosts,
            "children": {group: {"hosts": dict.fromkeys(names)} for group, names in groups.items()},
            "vars": {"resilience_evidence_key": str(control.key), "dry": str(control.folder / "dry")},
        }
    }
    (control.folder / "inventory.yml").write_text(yaml.safe_dump(inventory))
    (control.folder / "dry").write_text("yes")
    folder = control.folder / "mine" / "cellar_wet"
    folder.mkdir(parents=True)
    (folder / "runbook.yml").write_text(yaml.safe_dump(document()))
    (folder / "inject.yml").write_text("- hosts: observers\n  tasks: []\n# fault.sh make\n")
    (folder / "respond.yml").write_text("[]\n")
    (folder / "verify.yml").write_text(yaml.safe_dump(VERIFY))
    return control


def training(control: t.Any, *options: str) -> subprocess.CompletedProcess[str]:
    own = ["-e", f"resilience_runbook_directory={control.folder / 'mine'}"]
    return subprocess.run(
        [*control.command([])[:3], "fraiseql.resilience.training", *CLUSTER, *own, *options],
        cwd=control.folder, env=control.environment, check=False, capture_output=True, text=True,
    )  # fmt: skip


def said(done: subprocess.CompletedProcess[str]) -> str:
    return " ".join((done.stdout + done.stderr).split())


def under_way(control: t.Any, **changed: t.Any) -> Kept:
    kept = Kept(control.folder / "evidence", "lab")
    of = Training(
        id="1", trainee="anna", cluster="lab", scenario="cellar_wet", directory=str(control.folder / "mine"), seed="7",
        fault_seconds=3600, begun_utc=utc_now(), state="under_way", fault_utc=utc_now(),
    )  # fmt: skip
    with kept.alone():
        kept.write(dataclasses.replace(of, **changed))
        kept.log.write_text("what was done\n")
    return kept


def record(control: t.Any) -> list[dict[str, t.Any]]:
    return [json.loads(line) for line in (control.folder / "evidence/training.jsonl").read_text().splitlines()]


def folders(control: t.Any) -> list[Path]:
    return sorted((control.folder / "evidence").glob("*-training-lab"))


# begin ----------------------------------------------------------------------------------------------------------------


def test_check_mode_lists_the_scenarios_and_injects_nothing(lab: t.Any) -> None:
    done = training(lab, *ANNA, "--check")
    assert done.returncode == 0, done.stdout
    assert "One of 1 would be drawn: cellar_wet." in done.stdout
    assert not (lab.folder / "evidence").exists()


@pytest.mark.parametrize(
    ("options", "told"),
    [
        ([], "-e resilience_trainee=<name>"),
        (
            [*ANNA, "-e", "resilience_scenario=loft_dry"],
            "there is no scenario named loft_dry. Given: resilience_scenario=loft_dry",
        ),
        ([*ANNA, "-e", "resilience_training_seconds=5"], "resilience_training_seconds=5. Possible: 60 or more"),
        ([*ANNA, "-e", "resilience_training_mode=over"], "started, ended, given_up"),
        ([*ANNA, "-e", "resilience_confirm=orders"], "the confirmation is for 'orders'"),
    ],
)
def test_bad_input_is_refused(lab: t.Any, options: list[str], told: str) -> None:
    done = training(lab, *options)
    assert done.returncode != 0 and told in said(done), done.stdout
    assert not (lab.folder / "evidence").exists()


def test_no_fault_is_injected_if_the_cluster_cannot_be_observed(lab: t.Any) -> None:
    """The fault is injected by a separate run, which starts like every drill."""
    done = training(lab, *ANNA)
    assert done.returncode != 0
    assert "the fault could not be created" in said(done), done.stdout
    assert "observer" in said(done) and "cellar" not in done.stdout, done.stdout
    assert list((lab.folder / "evidence").iterdir()) == []


def test_a_second_training_is_refused(lab: t.Any) -> None:
    under_way(lab)
    done = training(lab, "-e", "resilience_trainee=ben")
    assert done.returncode != 0
    assert "a training already runs on lab. Given: anna since" in said(done)
    assert "fraiseql.resilience.training" in said(done)
    assert "resilience_training_mode=given_up" in said(done) and "cellar" not in done.stdout


# end ------------------------------------------------------------------------------------------------------------------


def test_a_training_ends_with_a_record_and_sealed_evidence(lab: t.Any) -> None:
    kept = under_way(lab)
    done = training(lab, "-e", "resilience_training_mode=ended")
    assert done.returncode == 0, done.stdout
    [line] = record(lab)
    assert (line["trainee"], line["scenario"], line["state"], line["verdict"]) == (
        "anna",
        "cellar_wet",
        "ended",
        "passed",
    )
    assert line["steps"]["not_recorded"] == ["look", "choose", "shut", "drain", "dry"] and line["steps"]["done"] == []
    [folder] = folders(lab)
    report = json.loads((folder / "report.json").read_text())
    assert (report["operation"], report["scenario"], report["verdict"]) == ("training", "cellar_wet", "passed")
    assert report["evidence"]["signed"] is True and line["evidence"] == folder.name
    assert json.loads((folder / "training.json").read_text()) == line
    assert (folder / "made.log").read_text() == "what was done\n" and (folder / "verified.log").exists()
    assert any("observer" in text for text in report["not_tested"])
    assert not kept.folder.exists()
    again = training(lab, "-e", "resilience_training_mode=ended")
    assert again.returncode != 0 and "no training runs on lab" in said(again)


def test_a_failed_verification_fails_the_training_and_is_recorded(lab: t.Any) -> None:
    (lab.folder / "dry").write_text("no")
    under_way(lab)
    done = training(
        lab, "-e", "resilience_training_mode=ended", "-e", f"resilience_training_record={lab.folder / 'team.jsonl'}"
    )
    assert done.returncode != 0 and "pg-a1: it is wet. Evidence: " in said(done), done.stdout
    line = json.loads((lab.folder / "team.jsonl").read_text())
    assert (line["verdict"], line["seconds"]["verified"]) == ("failed", None)


def test_a_trainee_who_gives_up_learns_the_scenario(lab: t.Any) -> None:
    under_way(lab, state="making", fault_utc="")
    done = training(lab, "-e", "resilience_training_mode=given_up")
    assert done.returncode == 0, done.stdout
    assert "The fault was cellar_wet. Verdict for anna: failed" in done.stdout
    [line] = record(lab)
    assert (line["state"], line["fault_utc"]) == ("given_up", None)


def test_check_mode_of_the_end_reveals_and_changes_nothing(lab: t.Any) -> None:
    kept = under_way(lab)
    done = training(lab, "-e", "resilience_training_mode=ended", "--check")
    assert done.returncode == 0, done.stdout
    assert "cellar" not in done.stdout.replace(str(lab.folder), "")
    assert kept.needed().state == "under_way" and folders(lab) == []


def test_a_killed_end_continues_with_its_earlier_result(lab: t.Any) -> None:
    """The verification is complete but not recorded. It does not run again, although the cellar is wet again."""
    times = {"fault_utc": "2026-11-28T10:00:00.000000Z", "ended_utc": "2026-11-28T10:10:00.000000Z"}
    under_way(lab, state="ended", outcome="success", left={"pg-a1": [], "observer": None}, **times)
    (lab.folder / "dry").write_text("no")
    done = training(lab, "-e", "resilience_training_mode=ended")
    assert done.returncode == 0, done.stdout
    assert [(line["verdict"], line["seconds"]["verified"]) for line in record(lab)] == [("passed", 600.0)]

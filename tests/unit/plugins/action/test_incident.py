# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Close an incident with the records of an observer, as the playbook passes them."""

from __future__ import annotations

import json
import time
import typing as t
from datetime import datetime
from pathlib import Path
from types import SimpleNamespace

import jinja2
import pytest
import yaml
from control_node import Control

from ansible_collections.fraiseql.resilience.plugins.action import incident
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import instant
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import Bundle
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import incident_rules, journal_rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.continuity import source

OPENED = {"state": "opened", "cluster": "lab", "severity": "sev1", "summary": "no order can be saved"}


def task(**given: t.Any) -> dict[str, t.Any]:
    return {"name": "Record the incident", "fraiseql.resilience.incident": {"cluster": "lab", **given}}


def checked(evidence: Path, **options: t.Any) -> dict[str, t.Any]:
    """The result of a request in check mode."""
    given = {name: option.get("default") for name, option in incident.ARGUMENTS.items()}
    given |= {"cluster": "lab", "person": "anna", "evidence": str(evidence), **options}
    action = t.cast("incident.ActionModule", SimpleNamespace(check=True, _templar=SimpleNamespace(template=str)))
    return incident._Work(action, given, {"groups": {"all": []}}).done()


def records(outcome: str) -> dict[str, t.Any]:
    """An observer's record of the last hour and the next minute."""
    begin = {"utc": instant(time.time() - 3600), "seconds": 3660.0, "transactions": 3600, "silence_seconds": 10.0}
    return {"observer": [{"schema": "fraiseql.resilience/availability/1", "outcome": outcome, "reason": "", **begin}]}


@pytest.mark.slow
def test_an_incident_stays_open_while_clients_cannot_write(control: Control) -> None:
    failing = records("failed")
    refused = control.play([task(**OPENED), task(state="closed", records=failing)], hosts="localhost")
    assert refused.rc != 0
    assert "clients still cannot write to lab" in refused.stdout
    assert "fraiseql.resilience.detect" in refused.stdout
    anyway = control.play([task(state="closed", records=failing, anyway=True)], hosts="localhost")
    assert anyway.rc == 0, anyway.stdout
    [folder] = (control.folder / "evidence").glob("*-incident-lab")
    report = json.loads((folder / "report.json").read_text())
    assert (report["operation"], report["verdict"], report["evidence"]["signed"]) == ("incident", "failed", True)


@pytest.mark.slow
def test_the_median_leaves_out_drills(control: Control) -> None:
    done: list[dict[str, t.Any]] = []
    for drill in (True, False):
        done += [task(**OPENED, drill=drill), task(state="closed", records=records("committed"))]
    shown = {**task(), "register": "shown"}
    show = {"name": "Show", "ansible.builtin.debug": {"msg": "{{ shown.screen | join(' ') }}"}}
    answer = control.play([*done, shown, show], hosts="localhost")
    assert answer.rc == 0, answer.stdout
    assert "until detected: 0 s (median of 1, without drills)" in answer.stdout


def test_the_first_person_gets_the_first_message_and_the_runbook_of_the_first_response(tmp_path: Path) -> None:
    now = instant(time.time())
    stamp = {"occurred_at": now, "recorded_at": now, "by": "first response of observer"}
    opened = {"kind": "opened", "cluster": "lab", "severity": "sev1", "summary": "no primary", "automatic": True}
    found = {"kind": "found", "text": "", "level": "sev1", "runbook": "primary_crash", "title": "Crash", "next": "run"}
    journal = journal_rules.added("", [{**opened, **stamp}, {**found, **stamp}])
    done = checked(tmp_path, state="noted", note="I look", journals=[{"20261219T031200Z-lab": journal}])
    assert "SEV1 on lab: No primary." in done["messages"]["colleagues"]
    assert done["post"] == f"{done['messages']['colleagues']}\nCrash: `run`"


def test_the_rulebook_opens_one_incident_for_each_name_of_an_alert(tmp_path: Path) -> None:
    [book] = yaml.safe_load((Path(__file__).parents[4] / "extensions/eda/rulebooks/incident.yml").read_text())
    written = json.dumps(book["rules"][0]["action"]["run_playbook"]["extra_vars"])
    journals: dict[str, str] = {}
    for name, incidents in (("NoPrimary", 1), ("ArchivingFails", 2), ("NoPrimary", 2)):
        event = {"payload": {"commonLabels": {"alertname": name, "cluster": "lab"}, "commonAnnotations": {}}}
        variables = json.loads(jinja2.Template(written, undefined=jinja2.StrictUndefined).render(event=event))
        options = {option: variables[one] for option, one in incident_rules.VARIABLES.items() if one in variables}
        done = checked(tmp_path, **options, journals=[journals])
        journals[done["incident"]] = done["journal"]
        assert (len(journals), done["call"]) == (incidents, "")


@pytest.mark.parametrize(
    ("operation", "after", "noted", "drill"),
    [
        ("drill", [1, 30], {}, True),
        ("drill", [-600], {}, False),
        ("drill", [1, 600], {}, False),
        ("drill", [1], {"impact": "Orders were lost"}, False),
        ("switchover", [1], {}, False),
    ],
)
def test_closing_marks_an_incident_whose_alerts_a_drill_caused(
    tmp_path: Path, operation: str, after: list[int], noted: dict[str, str], drill: bool
) -> None:
    bundle = Bundle.create(tmp_path, operation, "lab", "primary_crash")
    fault = bundle.timeline.append("mark", mark="fault")["utc"]
    stamp = {"occurred_at": fault, "recorded_at": fault, "by": "first response of observer"}
    opened = {"kind": "opened", "cluster": "lab", "severity": "sev2", "summary": "budget burns", "automatic": True}
    began = datetime.fromisoformat(fault).timestamp()
    alerts = [{"name": "BudgetBurns", "firing": True, "at": instant(began + one)} for one in after]
    journal = journal_rules.added("", [{**opened, **stamp}, {"kind": "alerts", "text": "", "alerts": alerts, **stamp}])
    done = checked(tmp_path, state="closed", journals=[{"20261219T031200Z-lab": journal}], **noted)
    assert incident_rules.told(done["incident"], journal_rules.read(done["journal"]).entries).drill is drill


def test_there_is_no_all_clear_until_a_person_says_that_the_outage_is_over(tmp_path: Path) -> None:
    opened = checked(tmp_path, **OPENED)
    this = {"state": "closed", "incident": opened["incident"], "records": records("failed")}
    closed = checked(tmp_path, **this, anyway=True, journals=[{opened["incident"]: opened["journal"]}])
    assert (closed["messages"], closed["seconds"]["resolved"]) == ({}, None)
    # The records until the closing show the outage for ever.
    later = checked(tmp_path, **this, reached="mitigated", journals=[{opened["incident"]: closed["journal"]}])
    assert later["messages"]["all_clear"].startswith("Resolved")


def test_an_open_incident_shows_the_command_for_the_next_message(tmp_path: Path) -> None:
    opened = checked(tmp_path, **OPENED)
    journals = [{opened["incident"]: opened["journal"]}]
    screen = checked(tmp_path, journals=journals)["screen"]
    assert "resilience_incident_progress" in screen[screen.index("Write the next message:") + 1]
    assert "colleagues" in checked(tmp_path, state="noted", progress="We restore", journals=journals)["messages"]


def test_a_plan_without_duties_hides_no_deadline(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    plan = source.read(source.EXAMPLE).plan
    (tmp_path / source.NAME).write_text(json.dumps({**plan, "cluster": "lab", "duties": {}}))
    monkeypatch.chdir(tmp_path)
    result = checked(tmp_path, **OPENED, decided=["personal_data"])
    assert "warnings" not in result
    assert "GDPR notification (Art. 33(1)): due by" in "\n".join(result["screen"])

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks continuity, exercise and incident with one plan, on a cluster whose hosts are folders."""

from __future__ import annotations

import json
import shutil
import time
from pathlib import Path

import pytest
import yaml
from incident_site import OPENED, Site
from local_play import played

from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity.model import day
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.continuity.source import EXAMPLE
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.catalogue import loaded

pytestmark = pytest.mark.slow
CLUSTER = ("-e", "resilience_cluster=orders")


@pytest.fixture
def site(tmp_path: Path) -> Site:
    """The example, without the parts that need monitoring or a second repository."""
    plan = loaded(EXAMPLE.read_text(encoding="utf-8"))
    plan["plan"] |= {"review_by": day(time.time() + 9 * 86400), "title": "<b>Shop"}
    del plan["risks"], plan["copies"]["far"], plan["failures"]["cross_region_restore"]
    del plan["people"]["anna"]["receiver"], plan["people"]["ben"]["receiver"]
    (tmp_path / "continuity.yml").write_text(yaml.safe_dump(plan))
    return Site(tmp_path)


def run(site: Site, playbook: str, *options: str, works: bool = True) -> str:
    copies = f"resilience_evidence_copies_directory={site.folder}/copies"
    ended = played(site.folder, f"fraiseql.resilience.{playbook}", "-e", copies, *options)
    assert (ended.returncode == 0) is works, ended.stdout + ended.stderr
    return ended.stdout


def test_an_old_follow_up_item_on_the_repository_host_fails_the_plan(site: Site) -> None:
    tabletop = (*CLUSTER, "-e", "resilience_exercise_mode=tabletop", "-e", "resilience_runbook=data_loss")
    run(site, "exercise", *tabletop)
    [record] = site.folder.glob("reports/tabletop-*/record.yml")
    record.write_text(
        "resilience_exercise_record: {date: 2020-01-01, facilitator: ben, players: [anna], decided_after: 1 min,"
        " follow_ups: [{action: Print the plan, owner: ben, due: 2020-02-01}]}"
    )
    run(site, "exercise", *tabletop, "-e", f"@{record}")
    shutil.rmtree(site.folder / "evidence")
    said = run(site, "continuity", works=False)
    assert "Contradictions: 1\n" in said and "of ben was due on 2020-02-01: Print the plan" in said
    page = (site.folder / "reports/continuity-orders.html").read_text()
    assert "Print the plan" in page and "&lt;b&gt;Shop" in page and "<b>Shop" not in page


def test_an_empty_plan_is_refused_with_its_line(site: Site) -> None:
    (site.folder / "continuity.yml").write_text("")
    assert "continuity.yml:1: [format] The file contains no plan" in run(site, "continuity", works=False)


def test_an_incident_shows_the_duties_and_messages_of_the_plan(site: Site) -> None:
    decided = {
        "resilience_incident_decided": "aware,classified_major",
        "resilience_incident_at": "2020-01-01T10:00:00Z",
    }
    said = site.run(**OPENED, **decided, resilience_incident_impact="Orders fail")
    assert "NIS2 early warning (Art. 23(4)(a)): due by 2020-01-02 10:00 UTC, not sent, LATE" in said
    assert "DORA" not in said and "GDPR" not in said and "We will publish more by" in said


@pytest.mark.acceptance
def test_duties_outlast_the_incident_and_a_broken_plan(site: Site) -> None:
    (site.folder / "continuity.yml").write_text("{")
    assert "not a valid continuity plan" in site.run(**OPENED, resilience_incident_decided="classified_major")
    site.run(resilience_incident_mode="closed", resilience_incident_reported="dora_notification")
    assert "Report sent: dora" in (site.review / "review.md").read_text()
    assert "DORA intermediate report (Art. 5(1)(b)): due by" in site.run()


@pytest.mark.acceptance
def test_a_lost_repository_host_leaves_promises_without_proof(site: Site) -> None:
    site.away("backup1")
    assert "[evidence] Evidence on backup1 was not read" in run(site, "continuity", "--check")
    assert not (site.folder / "reports").exists()
    assert "has promises without proof" in run(
        site, "continuity", "-e", "resilience_continuity_strict=true", works=False
    )


@pytest.mark.acceptance
def test_the_review_shows_answers_and_what_is_due(site: Site) -> None:
    given = {
        "resilience_exercise_mode": "communication",
        "resilience_exercise_answers": {"anna": "1 min", "ben": "never"},
    }
    run(site, "exercise", *CLUSTER, "-e", json.dumps(given), works=False)
    said = run(site, "exercise", *CLUSTER)
    assert "Ben Okafor did not answer" in said and "Answer of Carla" in said and "Answer of Anna" not in said
    assert "anna: Drill data_loss" in said

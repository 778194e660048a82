# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the playbook incident with hosts on this machine: open, note, close, and the review on every host."""

from __future__ import annotations

import re
import subprocess
import typing as t
from pathlib import Path

import pytest
from incident_site import KEEPERS, OPENED, Site

from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import journal_rules

pytestmark = pytest.mark.slow


@pytest.fixture
def site(tmp_path: Path) -> Site:
    return Site(tmp_path)


def test_an_incident_is_opened_noted_and_closed(site: Site) -> None:
    said = site.run(**OPENED)
    assert "Message to colleagues:" in said and "SEV1 on orders: No order can be saved." in said
    # The same request again, for example after a killed run, opens no second incident.
    assert "It is open already" in site.run(**OPENED)
    said = site.run(
        resilience_incident_mode="noted",
        resilience_incident_note="restarted PgBouncer",
        resilience_incident_impact="orders cannot be saved",
    )
    assert "Orders cannot be saved." in said.split("Message to customers:")[1]
    assert "restarted PgBouncer" in site.run()
    assert "It is closed. Review:" in site.run(resilience_incident_mode="closed")
    journals = {site.journal(host) for host in (*KEEPERS, "evidence/incidents")}
    assert len(journals) == 1
    assert journal_rules.read(journals.pop()).problems == ()
    review = (site.review / "review.md").read_text()
    assert "# no order can be saved" in review and "restarted PgBouncer" in review
    for host in KEEPERS:
        [copy] = (site.folder / host).glob("*/*-incident-orders")
        assert (copy / "review.md").read_text() == review
        subprocess.run(["sha256sum", "--check", "--strict", "--quiet", "SHA256SUMS"], cwd=copy, check=True)
    assert "no incident is open" in site.run()


def test_a_lost_host_loses_nothing(site: Site) -> None:
    site.away("observer")
    assert "No copy on observer" in site.run(**OPENED)
    site.away(None)
    # The control node is lost, too.
    (site.folder / "evidence").rename(site.folder / "lost")
    site.run(resilience_incident_mode="noted", resilience_incident_note="the observer is new")
    assert site.journal("observer") == site.journal("backup1")
    assert "no order can be saved" in site.journal("observer")


def test_check_mode_shows_the_message_and_writes_nothing(site: Site) -> None:
    assert "It would be opened" in site.run("--check", **OPENED)
    assert not [path for path in site.folder.rglob("*") if path.name == "journal.jsonl"]
    site.run(**OPENED)
    before = site.journal("observer")
    assert "It would be closed" in site.run("--check", resilience_incident_mode="closed")
    assert site.journal("observer") == before
    assert not list((site.folder / "evidence").glob("*-incident-orders"))


def test_wrong_requests_change_nothing_and_show_the_next_command(site: Site) -> None:
    def refused(*words: str, **given: t.Any) -> None:
        said = site.run(works=False, **given)
        for word in (*words, "Nothing was changed"):
            assert re.search(word, said), (word, said)

    refused("no cluster named 'bills'", "Possible: orders", **{**OPENED, "resilience_cluster": "bills"})
    refused("no incident of orders is open", resilience_incident_mode="closed")
    refused("has a placeholder: <time>", **OPENED, resilience_incident_impact="Back at <time>")
    refused("customers would read an internal name: pg-a1", **OPENED, resilience_incident_impact="pg-a1 is down")
    site.run(**OPENED)
    other = {**OPENED, "resilience_incident_summary": "the site is slow"}
    refused("an incident of orders is open", **other)
    site.run(**other, resilience_incident_another=True)
    refused("2 incidents of orders are open", resilience_incident_mode="noted", resilience_incident_note="which?")

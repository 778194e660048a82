# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An incident with a real outage: the review shows what clients felt, and every host that keeps copies has it."""

from __future__ import annotations

import contextlib
import json
import typing as t
from pathlib import Path

from lab_hosts import Lab, Played, eventually
from outside import prometheus

COPIES = "/var/lib/fraiseql-resilience-incidents"
#: Seconds until an alert fires, and until it has ended.
ALERT_SECONDS = 90
OPENED = {"incident_mode": "opened", "severity": "sev1", "incident_summary": "no row can be written"}


def incident(lab: Lab, evidence: Path, *options: str, **variables: t.Any) -> Played:
    return lab.play("incident", evidence, *options, confirm=None, **variables)


def firing(lab: Lab) -> set[str]:
    alerts = prometheus(lab, "alerts")["alerts"]
    return {one["labels"]["alertname"] for one in alerts if one["state"] == "firing"}


def keepers(lab: Lab) -> list[str]:
    return sorted({*lab.group("observers"), *lab.group("repositories")})


@contextlib.contextmanager
def without_gateway(lab: Lab) -> t.Iterator[None]:
    """Stop PgBouncer on every gateway."""
    try:
        for name in lab.group("gateways"):
            lab.said(name, "systemctl stop pgbouncer")
        yield
    finally:
        for name in lab.group("gateways"):
            lab.said(name, "systemctl start pgbouncer")


def test_the_review_of_an_outage(lab: Lab, tmp_path: Path) -> None:
    before = lab.standings()
    with without_gateway(lab):
        assert eventually(lambda: "GatewayDown" in firing(lab), seconds=ALERT_SECONDS)
        opened = incident(lab, tmp_path, **OPENED, incident_drill=True)
        assert opened.rc == 0, opened.said
        assert "DRILL, no real fault. SEV1 on lab: No row can be written." in opened.said
        assert "Alertmanager escalates the alert IncidentNeedsHelp" in opened.said
        # Other alerts of the lab may have opened incidents, too.
        [journal] = tmp_path.glob("incidents/*/journal.jsonl")
        this = {"incident": journal.parent.name}
        early = incident(lab, tmp_path, incident_mode="closed", **this)
        assert early.rc != 0
        assert "clients still cannot write to lab" in early.said
    assert eventually(lambda: not {"GatewayDown", "TransactionsFail"} & firing(lab), seconds=ALERT_SECONDS)
    noted = incident(
        lab, tmp_path, incident_mode="noted", incident_note="started PgBouncer", incident_impact="No order", **this
    )
    assert noted.rc == 0, noted.said
    closed = incident(lab, tmp_path, incident_mode="closed", **this)
    assert closed.rc == 0, closed.said
    assert "Resolved: No order." in closed.said
    [folder] = tmp_path.glob("*-incident-lab")
    review, report = ((folder / name).read_text(encoding="utf-8") for name in ("review.md", "report.json"))
    for words in ("This was a drill", "Clients could not write for", "GatewayDown fires", "started PgBouncer"):
        assert words in review, review
    assert json.loads(report)["verdict"] == "passed", report
    seconds = json.loads(report)["details"]["incident"]["seconds"]
    assert 0 < seconds["detected"] < seconds["mitigated"], seconds
    # Another alert of the lab may still fire.
    assert seconds["resolved"] is None or seconds["mitigated"] <= seconds["resolved"], seconds
    for name in keepers(lab):
        lab.said(name, f"cd {COPIES}/*/{folder.name} && sha256sum --check --strict --quiet SHA256SUMS")
    assert lab.untouched(before)


def test_a_host_that_was_away_gets_the_missing_entries(lab: Lab, tmp_path: Path) -> None:
    away, *others = keepers(lab)
    summary = {**OPENED, "incident_summary": "one host is away", "incident_another": True}
    with lab.frozen(away):
        opened = incident(lab, tmp_path, **summary)
        assert opened.rc == 0, opened.said
        assert f"No copy on {away}" in opened.said
    [journal] = tmp_path.glob("incidents/*/journal.jsonl")
    name = journal.parent.name
    given = {"incident": name, "incident_anyway": True}
    assert incident(lab, tmp_path, incident_mode="noted", incident_note="it is back", **given).rc == 0
    texts = {lab.said(host, f"cat {COPIES}/{name}/journal.jsonl") for host in (away, *others)}
    assert len(texts) == 1
    assert "one host is away" in texts.pop()
    # The next test must find no open incident.
    assert incident(lab, tmp_path, incident_mode="closed", **given).rc == 0

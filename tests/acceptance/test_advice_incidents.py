# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the advice of errors about alerts and incidents literally."""

from __future__ import annotations

import contextlib
import typing as t
from pathlib import Path

import pytest
from advice_faults import both, changed, locked_out, service_stopped
from following import Case, Record, Scene, command, follow, followed, nothing, places, play, provoked, staged
from lab_hosts import Lab
from outside import receiver

INCIDENT = "incident"
FOLDER = "/var/lib/fraiseql-resilience-incidents"
KEEPERS = ("observer", "repository")
#: The incidents of earlier tests are out of sight, and alerts open no new ones.
NO_INCIDENTS = both(
    service_stopped("observer", "resilience-responder"),
    *(
        changed(
            host,
            f"mkdir -p {FOLDER} /root/incidents;"
            f" find {FOLDER}/ -mindepth 1 -maxdepth 1 -exec mv {{}} /root/incidents \\;",
            f"find /root/incidents -mindepth 1 -maxdepth 1 -exec mv {{}} {FOLDER}/ \\;",
        )
        for host in KEEPERS
    ),
)  # fmt: skip
NOT_WRITABLE = both(
    *(
        changed(host, f"mv {FOLDER} {FOLDER}.advice; touch {FOLDER}", f"rm {FOLDER}; mv {FOLDER}.advice {FOLDER}")
        for host in KEEPERS
    )
)
NOTE = {"incident_mode": "noted", "incident_note": "Restarted PgBouncer"}
OPEN = {"incident_mode": "opened", "severity": "sev2", "incident_summary": "Orders are slow"}


@contextlib.contextmanager
def phones_down(scene: Scene) -> t.Iterator[None]:
    """The push server is stopped. The lab's webhook answers."""
    scene.end.enter_context(receiver(scene.lab))
    with service_stopped("store-b", "ntfy")(scene):
        yield


@contextlib.contextmanager
def nowhere_writable(scene: Scene) -> t.Iterator[None]:
    """Neither the control node nor a host can keep an incident."""
    own = scene.folder / "evidence" / "incidents"
    own.parent.mkdir()
    own.touch()
    with NOT_WRITABLE(scene):
        yield
    own.unlink()


CASES = (
    Case(nothing, name="alert_not_firing", asks=(play("acknowledge", "status", alert="NoPrimary"),)),
    Case(phones_down, asks=(play(INCIDENT, incident_mode="test"),)),
    Case(nowhere_writable, asks=(play(INCIDENT, **OPEN, incident_another=True),)),
)


@pytest.mark.parametrize("case", CASES, ids=str)
def test_advice_leads_to_a_healthy_cluster(lab: Lab, tmp_path: Path, case: Case, record_property: Record) -> None:
    with staged(lab, tmp_path) as scene:
        record_property("advice", places(followed(scene, case)))


def test_an_incident_is_opened_and_closed_by_advice(lab: Lab, tmp_path: Path, record_property: Record) -> None:
    with staged(lab, tmp_path) as scene, NO_INCIDENTS(scene):
        advised = []
        for ask in (
            play(INCIDENT, **NOTE),
            play(INCIDENT, **OPEN),
            play(INCIDENT, "detect", incident_mode="closed", around=locked_out("resilience_probe")),
        ):
            found = provoked(scene, ask)
            advised += found + follow(scene, found[-1].command)
        follow(scene, command(scene, play(INCIDENT, incident_mode="closed")))
        found = provoked(scene, play(INCIDENT, **NOTE))
        record_property("advice", places(advised + found + follow(scene, found[-1].command)))

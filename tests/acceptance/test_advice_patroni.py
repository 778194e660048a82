# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the advice of errors about Patroni literally."""

from __future__ import annotations

import contextlib
import typing as t
from pathlib import Path

import pytest
from advice_faults import both, changed, moved_away
from following import Ask, Case, Record, Scene, followed, module, nothing, places, play, staged, tasks
from lab_hosts import Lab

CONFIGURATION = "/etc/patroni/config.yml"
MEMBERS = ("far", "near", "primary")


@contextlib.contextmanager
def members_stopped(scene: Scene) -> t.Iterator[None]:
    """Patroni is stopped on every member. The run that ends the case starts it again."""
    for member in MEMBERS:
        scene.said(member, "systemctl stop patroni")
    yield


def started(host: str) -> Ask:
    return tasks(host, "", {"ansible.builtin.systemd_service": {"name": "patroni", "state": "started"}})


STOPPED = both(*(changed(one, "systemctl stop patroni", "systemctl start patroni") for one in MEMBERS))
UNCONFIGURED = moved_away("near", CONFIGURATION)

CASES = (
    Case(nothing, name="refused", asks=(module("primary", "detect", "patroni", state="reinitialized"),)),
    Case(changed("far", "systemctl stop patroni", "true"), name="stopped",
         asks=(module("far", "", "patroni", state="restarted"),)),
    Case(changed("near", f"patronictl --config-file {CONFIGURATION} pause --wait", "true"), name="paused",
         asks=(module("near", "", "patroni", state="paused", around=UNCONFIGURED), play("failover"))),
    Case(STOPPED, name="no_member", asks=(play("failover", patroni_patience_seconds=10),)),
    Case(members_stopped, asks=(module("near", "", "patroni", state="forgotten", around=UNCONFIGURED),),
         rest=tuple(map(started, reversed(MEMBERS)))),
)  # fmt: skip


@pytest.mark.parametrize("case", CASES, ids=str)
def test_advice_leads_to_a_healthy_cluster(
    patroni_lab: Lab, tmp_path: Path, case: Case, record_property: Record
) -> None:
    with staged(patroni_lab, tmp_path) as scene:
        record_property("advice", places(followed(scene, case)))

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the advice of errors about approvals and trainings literally."""

from __future__ import annotations

import re
from itertools import chain, repeat
from pathlib import Path

from advice_faults import run_elsewhere, statement
from approvers import People
from following import Case, Record, command, follow, followed, healthy, places, play, staged
from lab_hosts import Lab, eventually

SWITCHOVER, TRAINING = "switchover", "training"
BEGIN = {"trainee": "anna", "scenario": "slot_unused"}
SLOT = "lab_forgotten"


def test_an_approval_can_be_requested_again(lab: Lab, tmp_path: Path, record_property: Record) -> None:
    """The first request is changed, the second one expires, and the third one is used twice."""
    people = People(tmp_path)

    def change(request: Path) -> None:
        request.write_text(f"{request.read_text()} ")

    def expire(request: Path) -> None:
        request.write_text(re.sub(r'("expires_at": ")[^"]+', r"\g<1>2026-01-01T00:00:00Z", request.read_text()))

    def approve(request: Path) -> None:
        people.sign(request, "anna", "carl")

    answers = chain([change, expire], repeat(approve))

    def answered(printed: str) -> str:
        for request in re.findall(r"resilience_approval=(\S+)", printed):
            next(answers)(Path(request))
        return printed

    with staged(lab, tmp_path) as scene:
        asked = play(
            SWITCHOVER, approval_mode="ssh", approvers=str(people.approvers), requester="anna",
            approval_directory=str(tmp_path / "approvals"),
        )  # fmt: skip
        advised = follow(scene, command(scene, asked), answered)
        assert eventually(lambda: healthy(lab), seconds=120)
        advised += follow(scene, advised[-1].command, answered)
        assert eventually(lambda: healthy(lab), seconds=120)
        record_property("advice", places(advised))


def test_a_training_whose_fault_exists_already_can_be_given_up(
    lab: Lab, tmp_path: Path, record_property: Record
) -> None:
    fault_exists = statement(
        "primary", f"SELECT pg_create_physical_replication_slot('{SLOT}')",
        f"SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = '{SLOT}'",
    )  # fmt: skip
    asks = (
        play(TRAINING, **BEGIN, around=run_elsewhere(".training-lab/lock")),
        play(TRAINING, **BEGIN),
        play(TRAINING, **BEGIN),
        play(TRAINING, training_mode="ended"),
    )
    with staged(lab, tmp_path) as scene:
        record_property("advice", places(followed(scene, Case(fault_exists, asks))))


def test_a_trainee_who_repaired_nothing_gets_help(lab: Lab, tmp_path: Path, record_property: Record) -> None:
    with staged(lab, tmp_path) as scene:
        # There is no training yet, so the advice is to begin one.
        advised = follow(scene, command(scene, play(TRAINING, training_mode="ended", **BEGIN)))
        advised += follow(scene, command(scene, play(TRAINING, training_mode="ended")))
        record_property("advice", places(advised))

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the playbook backup on this host, with a program that answers like the repository host's."""

from __future__ import annotations

import json
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from local_play import played

#: Prints the lines of a file one after the other, and records its arguments.
PROGRAM = """#!/bin/sh
cd {folder}
echo "$*" >> asked
head -n 1 answers | {{ read -r code answer; printf '%s\\n' "$answer" > answer; echo "$code" > code; }}
sed -i 1d answers
if [ "$(cat code)" = 0 ]; then cat answer; else cat answer >&2; fi
exit "$(cat code)"
"""
ASKED = {"last": "A", "would_take": "full", "asked": "token"}
LINE = {"label": "B", "type": "full", "repo": 2, "seconds": 2.68, "verdict": "passed"}
LINE["checks"] = [{"name": "x", "verdict": "passed", "reason": "all is well"}]


def seen(percent: float | None, line: t.Any = None) -> dict[str, t.Any]:
    left = None if percent is None else 30
    return {
        "running": line is None, "percent": percent, "elapsed_seconds": 12, "left_seconds": left, "line": line,
    }  # fmt: skip


class Played(t.NamedTuple):
    rc: int
    said: str
    asked: list[str]


@pytest.fixture
def play(tmp_path: Path) -> t.Callable[..., Played]:
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    groups: dict[str, t.Any] = {"lab": {"hosts": {"repo": local, "pg": {}, "observer": {}}}}
    groups |= {"repositories": {"hosts": {"repo": {}}}, "members": {"hosts": {"pg": {}}}}
    groups |= {"observers": {"hosts": {"observer": {}}}}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"children": groups}}))
    program = tmp_path / "backup"
    program.write_text(PROGRAM.format(folder=tmp_path))
    program.chmod(0o755)

    def run(answers: list[tuple[int, t.Any]], *options: str, **given: t.Any) -> Played:
        (tmp_path / "answers").write_text("".join(f"{code} {json.dumps(answer)}\n" for code, answer in answers))
        extra = {"resilience_cluster": "lab", "backup_program": str(program), **given}
        done = played(tmp_path, "fraiseql.resilience.backup", "-e", json.dumps(extra), *options)
        asked = tmp_path / "asked"
        words = asked.read_text().splitlines() if asked.exists() else []
        return Played(done.returncode, " ".join(f"{done.stdout} {done.stderr}".split()), words)

    return run


def test_the_playbook_shows_the_progress_and_ends_with_the_result(play: t.Callable[..., Played]) -> None:
    answers = [(0, ASKED), (0, seen(None)), (0, seen(41.7)), (0, seen(None, LINE))]
    played = play(answers, resilience_backup_type="full", resilience_backup_repo=2)
    assert played.rc == 0, played.said
    assert "not copying: it is starting" in played.said and "42 %, 12 s, about 30 s left" in played.said
    assert "full backup B" in played.said.partition("RESULT")[2]
    told = "progress 2-full --token token --wait 60 --beyond"
    assert played.asked == ["ask 2-full", f"{told} 0", f"{told} 0", f"{told} 41.7"]


def test_a_backup_that_did_not_pass_fails_the_playbook_with_the_reasons(play: t.Callable[..., Played]) -> None:
    bad = {"verdict": "failed", "checks": [*LINE["checks"], {"name": "y", "verdict": "failed", "reason": "broken"}]}
    played = play([(0, ASKED), (0, seen(None, {"label": None, "next_step": "repair it", **bad}))])
    assert played.rc != 0 and "broken. Next: repair it." in played.said
    assert (
        "The backup did not pass all checks (verdict failed): broken." in played.said
        and "all is well;" not in played.said
    )


def test_a_backup_without_a_result_fails_the_playbook(play: t.Callable[..., Played]) -> None:
    played = play([(0, ASKED), (0, {**seen(None), "running": False})])
    assert played.rc != 0 and "The backup left no result" in played.said


def test_a_running_backup_is_reported(play: t.Callable[..., Played]) -> None:
    played = play([(1, {"msg": "a backup is running already: resilience-backup@1-full.service, 42 % done."})])
    assert played.rc != 0
    assert "a backup is running already: resilience-backup@1-full.service, 42 % done." in played.said
    assert played.asked == ["ask 1-incr"]


def test_check_mode_starts_no_backup_and_shows_the_plan(play: t.Callable[..., Played]) -> None:
    played = play([(0, {**ASKED, "asked": None})], "--check")
    assert played.rc == 0, played.said
    assert played.asked == ["ask 1-incr --check"]
    assert "Repository 1: a backup of type full, after A" in played.said


@pytest.mark.parametrize("given", [{"resilience_backup_type": "all"}, {"resilience_backup_repo": "x"}])
def test_an_invalid_type_is_refused_before_a_host_is_asked(
    play: t.Callable[..., Played], given: dict[str, t.Any]
) -> None:
    played = play([], **given)
    assert played.rc != 0 and f"{next(iter(given))} must be" in played.said and played.asked == []

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The soak reads the fences of each observer, or says that it cannot."""

from __future__ import annotations

import json
import subprocess
import types
import typing as t
from pathlib import Path

import fencers
import pytest
from judge import Fence


def events(folder: Path) -> list[fencers.Event]:
    """A stand-in for an observer runs the script on this machine, with the timelines in ``folder``."""

    def said(_host: str, script: str, **_more: t.Any) -> str | None:
        argv = ["sh", "-c", script.replace(fencers.TIMELINES, f"{folder}/*.jsonl")]
        done = subprocess.run(argv, capture_output=True, text=True, check=False)
        return done.stdout if done.returncode == 0 else None

    lab = types.SimpleNamespace(group=lambda _name: ["observer"], directory=folder)
    return fencers.Fencers(t.cast("t.Any", types.SimpleNamespace(lab=lab, said=said))).events(since=0)


def test_a_fence_is_read_in_spite_of_half_a_line(tmp_path: Path) -> None:
    assert events(tmp_path) == []
    lines = [json.dumps({"utc": "1970-01-01T00:00:05Z", "kind": kind, "member": "a"}) for kind in ("claimed", "fenced")]
    (tmp_path / "one.jsonl").write_text("\n".join([*lines, '{"kind": "rel']), encoding="utf-8")
    assert list(fencers.fences(events(tmp_path))) == [Fence("a", 5.0)]


def test_an_unreadable_timeline_is_an_error(tmp_path: Path) -> None:
    (tmp_path / "a.jsonl").mkdir()
    (tmp_path / "b.jsonl").touch()
    with pytest.raises(ConnectionError):
        events(tmp_path)

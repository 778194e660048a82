# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A verification is a sample only if it passed and used the expected LSN. The one by hand must find no fault."""

from __future__ import annotations

import subprocess
import typing as t
from pathlib import Path

import pytest
import verify_standard

GOOD: dict[str, t.Any] = {
    "verdict": "passed", "target": {"type": "lsn", "value": "0/5"}, "checks": [{"name": "a", "verdict": "passed"}],
    "seconds": {"total": 9.0},
}  # fmt: skip


@pytest.mark.parametrize(
    "other",
    [
        {"verdict": "unknown"},
        {"target": {"type": "lsn", "value": "0/6"}},
        {"checks": [{"name": "a", "verdict": "unknown"}]},
        {"target": None},
    ],
)
def test_a_wrong_verification_is_no_sample(other: dict[str, t.Any]) -> None:
    verify_standard.demand_passed(GOOD, "0/5")
    with pytest.raises(AssertionError, match="judged otherwise"):
        verify_standard.demand_passed({**GOOD, **other}, "0/5")


def test_the_time_by_hand_has_parts_and_a_total(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "target").write_text("0/5")
    monkeypatch.setattr(verify_standard, "FOLDER", tmp_path)
    answer = subprocess.CompletedProcess([], 0, "6.1 1.2 3.3 10.9\n", "")
    monkeypatch.setattr(verify_standard.subprocess, "run", lambda *_words, **_more: answer)
    assert verify_standard.by_hand(1)(None) == {"verify_standard_1gb_seconds": 10.9}
    answer.returncode, answer.stderr = 1, "rows differ"
    with pytest.raises(AssertionError, match="rows differ"):
        verify_standard.by_hand(1)(None)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the operator tells the judge about the runs before a run."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace

import pytest
from on_call import OnCall


@pytest.mark.parametrize(
    ("earlier", "calm", "had_to_pass"),
    [("true", True, True), ("echo Nothing was changed.; false", True, False), ("false", False, False)],
)
def test_a_refusal_excuses_no_later_outage(tmp_path: Path, earlier: str, *, calm: bool, had_to_pass: bool) -> None:
    on_call = OnCall(SimpleNamespace(files=dict, undoing_until=0), tmp_path, print)
    on_call.run(earlier)
    on_call.run("false")
    assert (on_call.runs[-1].calm, on_call.had_to_pass) == (calm, had_to_pass)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which reported cases count as handled, and when a saved lab is out of date."""

from __future__ import annotations

import subprocess
from pathlib import Path

import reported
from pytest_run import Tried
from saved_lab import fingerprint


def test_a_case_counts_only_if_each_of_its_tests_passed() -> None:
    found = [
        Tried("both", "", {"reported": "ha-1 ha-2"}),
        Tried("second", "skipped: no server", {"reported": "ha-2"}),
        Tried("misspelt", "", {"reported": "ha-99"}),
    ]
    assert reported.handled(found) == {"ha-1"}


def test_a_saved_lab_is_out_of_date_after_each_change_of_the_product_but_not_of_a_test(tmp_path: Path) -> None:
    subprocess.run(["git", "init", "--quiet", tmp_path], check=True)
    for folder in ("roles", "tests"):
        (tmp_path / folder).mkdir()
    seen = [fingerprint(tmp_path, {}), fingerprint(tmp_path, {"lab_monitoring": True})]
    for content in ("new", "changed"):
        (tmp_path / "roles/main.yml").write_text(content)
        seen.append(fingerprint(tmp_path, {}))
    assert len(set(seen)) == 4
    (tmp_path / "tests/test_new.py").write_text("new")
    assert fingerprint(tmp_path, {}) == seen[-1]

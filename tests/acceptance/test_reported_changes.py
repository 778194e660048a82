# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A failed run of site says "Nothing was changed." only if that holds for all its tasks and hosts."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from lab_hosts import Lab

UNCHANGED = "Nothing was changed."


@pytest.mark.reported("first-hour-2")
def test_site_says_that_nothing_was_changed_only_before_its_first_change(fresh_lab: Lab, tmp_path: Path) -> None:
    early = fresh_lab.play("site", tmp_path, protection="perhaps")
    assert early.rc != 0 and "resilience_protection" in early.said, early.said
    assert UNCHANGED in early.said and not re.search(r"changed=[1-9]", early.said), early.said

    # The role pgbackrest refuses this passphrase, after the role postgresql has applied the setting.
    setting = '{"postgresql_settings": {"work_mem": "7MB"}}'
    late = fresh_lab.play("site", tmp_path, "-e", setting, cipher_passphrase="short", site_trial=False)
    assert late.rc != 0 and "resilience_cipher_passphrase" in late.said, late.said
    assert fresh_lab.value(fresh_lab.primary, "SHOW work_mem") == "7MB"
    assert UNCHANGED not in late.said

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which files a host saves before a change of its configuration."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import old_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.places_rules import Place


def test_a_directory_beside_the_files_is_left_out(tmp_path: Path) -> None:
    (tmp_path / "__pycache__").mkdir()
    (tmp_path / "program.py").touch()
    assert list(old_files.read([Place(f"{tmp_path}/*")])) == [str(tmp_path / "program.py")]

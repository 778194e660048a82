# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The undo of an adoption leaves only the operator's values in postgresql.auto.conf."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption import originals


def test_the_restore_command_of_a_restored_standby_is_removed(tmp_path: Path) -> None:
    file = tmp_path / "postgresql.auto.conf"
    file.write_text("work_mem = '8MB'\nrestore_command = '/usr/local/lib/fraiseql-resilience/restore_wal.py'\n")
    kept = originals.Originals({}, [], served=False, data_dir=str(tmp_path), overrides={"archive_timeout": "1h"})
    for _run in range(2):
        originals.restore_overrides(kept)
        assert file.read_text() == "work_mem = '8MB'\narchive_timeout = '1h'\n"

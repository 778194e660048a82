# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The start guard trusts the end of a member's WAL: too low keeps a good primary down, too high starts an old one."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.received_wal import PAGE, on_disk

pytestmark = [pytest.mark.slow, pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")]
SEGMENT_BYTES = 16 * 2**20


def test_the_end_is_exact_after_a_switch_after_a_record_and_inside_one(tmp_path: Path) -> None:
    (tmp_path / "pg_wal").mkdir()
    with real.real_cluster() as cluster:
        cluster.sql("SELECT pg_switch_wal(); SELECT pg_create_restore_point('first')")
        lsn = cluster.sql("SELECT pg_logical_emit_message(true, 'long', repeat('x', 50000))")
        name = cluster.sql("SELECT pg_walfile_name(pg_switch_wal())")
        copy = Path(shutil.copyfile(cluster.folder / "data/pg_wal" / name, tmp_path / "pg_wal" / name))
        member = {"name": "one", "data_dir": str(tmp_path), "bin_dir": str(cluster.bin)}
    number, offset = divmod(lsn_number(lsn), SEGMENT_BYTES)
    for kept in (SEGMENT_BYTES, offset, (offset // PAGE - 1) * PAGE):
        copy.write_bytes(copy.read_bytes()[:kept].ljust(SEGMENT_BYTES, b"\0"))
        assert lsn_number(on_disk(member, None, run=run)["end_lsn"]) == number * SEGMENT_BYTES + kept

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only a configuration that the role wrote says which generation of the key a host uses."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
import yaml

TASKS = Path(__file__).resolve().parents[4] / "roles/pgbackrest/tasks/generation.yml"
OURS = "[global]\ntls-server-port=8432\n"


@pytest.mark.parametrize(
    ("content", "generation"),
    [
        (None, ""),
        ("[global]\nrepo1-path=/var/lib/pgbackrest\n#repo1-cipher-type=aes-256-cbc\n", ""),
        (OURS, "1"),
        (f"# Serves generation 12 of the key\n{OURS}", "12"),
    ],
    ids=["no file", "example of the package", "older than rotation", "rotated"],
)
def test_the_generation_is_read(tmp_path: Path, content: str | None, generation: str) -> None:
    if content:
        (tmp_path / "pgbackrest.conf").write_text(content, encoding="utf-8")
    [task] = yaml.safe_load(TASKS.read_text(encoding="utf-8"))
    script = task["fraiseql.resilience.shell_info"]["cmd"].replace("/etc/", "")
    assert subprocess.check_output(["sh", "-c", script], cwd=tmp_path, text=True).strip() == generation

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible evaluates parts of a task that it skips, and a skipped task registers a result without its fields."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from local_play import played

PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
IMPORT = "ansible.builtin.import_playbook"
CONDITIONAL = sorted({
    (path.parent / play[IMPORT]).resolve()
    for path in PLAYBOOKS.rglob("*.yml")
    if IMPORT in (text := path.read_text(encoding="utf-8")) and "\n  when:" in text
    for play in yaml.safe_load(text)
    if IMPORT in play and "when" in play
})  # fmt: skip


@pytest.mark.parametrize("playbook", CONDITIONAL, ids=lambda path: path.stem)
def test_a_playbook_that_another_one_may_skip_can_be_skipped(tmp_path: Path, playbook: Path) -> None:
    functions = {"members": "pg", "observers": "observer", "gateways": "observer", "repositories": "repo"}
    hosts = {host: {"ansible_connection": "local", "resilience_region": "a"} for host in functions.values()}
    groups = {"orders": {"hosts": hosts}, **{name: {"hosts": {host: {}}} for name, host in functions.items()}}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"children": groups}}))
    plays = [{IMPORT: "fraiseql.resilience.plays.known_cluster"}, {IMPORT: str(playbook), "when": False}]
    (tmp_path / "skips.yml").write_text(yaml.safe_dump(plays))
    ended = played(tmp_path, "skips.yml", "-e", "resilience_cluster=orders")
    assert ended.returncode == 0 and "skipping: [observer]" in ended.stdout, ended.stdout[-2000:]

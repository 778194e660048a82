# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The evidence names the inventory's commit, and a site can refuse changes that are not committed."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml
from local_play import played

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.git_facts import origin

TASKS = Path(__file__).resolve().parents[3] / "playbooks/tasks/configure/record_inventory.yml"
REQUIRED = ("-e", "resilience_configure_require_commit=true")


@pytest.fixture
def commit(tmp_path: Path) -> str:
    """Commit an inventory and a playbook in ``tmp_path``."""
    tasks = [
        {"fraiseql.resilience.evidence": {"state": "opened", "operation": "configure", "cluster": "shop"}},
        {"ansible.builtin.include_tasks": str(TASKS)},
        {"fraiseql.resilience.evidence": {"state": "sealed"}},
    ]
    (tmp_path / "play.yml").write_text(yaml.safe_dump([{"hosts": "shop", "gather_facts": False, "tasks": tasks}]))
    (tmp_path / "inventory.yml").write_text("shop: {hosts: {observer: {ansible_connection: local}}}\n")
    (tmp_path / ".gitignore").write_text("home\nignored.yml\n")
    git = ["git", "-C", str(tmp_path), "-c", "user.name=Anna", "-c", "user.email=anna@example.org"]
    for words in ("init", "add .", "commit --no-gpg-sign --message=Begin"):
        run([*git, *words.split()], timeout=60)
    return run([*git, "rev-parse", "HEAD"], timeout=60).stdout.strip()


def test_the_report_names_the_commit_and_is_no_change_itself(tmp_path: Path, commit: str) -> None:
    ended = played(tmp_path, "play.yml", *REQUIRED)
    assert ended.returncode == 0, ended.stdout
    [report] = tmp_path.glob("evidence/*/report.json")
    assert json.loads(report.read_text())["details"]["inventory_origin"] == {
        "sources": [{"path": str(tmp_path / "inventory.yml"), "commit": commit, "uncommitted": [], "problem": ""}],
        "extra_variables": ["resilience_configure_require_commit"],
    }
    assert commit in report.with_suffix(".html").read_text()


@pytest.mark.usefixtures("commit")
def test_a_new_file_is_refused_only_where_the_site_forbids_it(tmp_path: Path) -> None:
    (tmp_path / "new flags.json").touch()
    told = "has changes that are not committed: new flags.json"
    ended = played(tmp_path, "play.yml", *REQUIRED)
    assert ended.returncode != 0 and told in ended.stdout
    assert played(tmp_path, "play.yml", "--check", *REQUIRED).returncode == 0
    assert played(tmp_path, "play.yml").returncode == 0
    assert any(told in page.read_text() for page in tmp_path.glob("evidence/*/report.html"))


@pytest.mark.usefixtures("commit")
def test_a_folder_of_outputs_cannot_hide_the_inventory(tmp_path: Path) -> None:
    (tmp_path / "inventory.yml").write_text("")
    (tmp_path / "play.yml").unlink()
    assert origin(tmp_path, [tmp_path], run)["uncommitted"] == ["inventory.yml", "play.yml"]


@pytest.mark.usefixtures("commit")
@pytest.mark.parametrize("name", ["ignored.yml", "../outside.yml"])
def test_an_inventory_that_git_does_not_track_has_no_commit(tmp_path: Path, name: str) -> None:
    (tmp_path / name).touch()
    found = origin(tmp_path / name, [], run)
    assert found["commit"] is None and "Git has no commit of" in found["problem"]

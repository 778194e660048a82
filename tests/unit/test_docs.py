# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Links in the documentation lead to existing files."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

from ansible_collections.fraiseql.resilience.plugins.plugin_utils import scenarios
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

TOP = Path(__file__).resolve().parents[2]
PAGES = [TOP / "README.md", TOP / "SECURITY.md", TOP / "CONTRIBUTING.md", *sorted((TOP / "docs").rglob("*.md"))]
LINK = re.compile(r"\]\(([^)#\s]+)(?:#[^)]*)?\)")


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(TOP)))
def test_relative_links_lead_to_existing_files(page: Path) -> None:
    links = [link for link in LINK.findall(page.read_text(encoding="utf-8")) if "://" not in link]
    missing = [link for link in links if not (page.parent / link).exists()]
    assert missing == []


def test_each_runbook_without_a_drill_says_why() -> None:
    text = " ".join((TOP / "docs/how-to/writing-runbooks.md").read_text(encoding="utf-8").split())
    left_out = scenarios.drilled(catalogue.RUNBOOKS).left_out
    assert left_out and [name for name in left_out if f"`{name}` has no drill" not in text] == []


def test_the_readme_shows_the_first_inventory_of_the_quick_start() -> None:
    """tests/acceptance/small_site.py compares that one with what the playbook init writes."""
    pages = [(TOP / name).read_text(encoding="utf-8") for name in ("README.md", "docs/quick-start.md")]
    short, whole = (yaml.safe_load(page.split("```yaml\n")[1].partition("```")[0]) for page in pages)
    assert short == whole

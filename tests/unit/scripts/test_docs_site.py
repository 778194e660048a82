# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The navigation of the documentation site has each page once."""

from __future__ import annotations

from collections import Counter

import docs_site


def test_the_navigation_has_each_page_once() -> None:
    pages = {
        str(path.relative_to(docs_site.TOP)): path.read_text()
        for one in docs_site.PAGES
        for path in docs_site.TOP.glob(one)
    }
    entries = Counter(
        line[1:] + ".md" for name in pages for line in docs_site.contents(name, pages).splitlines() if line[:1] == "/"
    )
    assert entries == Counter(pages.keys() - {docs_site.START})
    assert "docs/how-to/failover.md" in docs_site.chapter("How-to", pages)


def test_a_link_to_a_folder_becomes_text() -> None:
    [link] = docs_site.LINK.finditer("see [the runbooks](../playbooks/runbooks)")
    assert docs_site.kept("docs/x.md", {}, docs_site.TOP, link) == "the runbooks"

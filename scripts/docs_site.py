#!/usr/bin/env python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the documentation site into build/docs, from the Markdown files that Git hosting shows, too.

The site needs no network: diagrams are part of the pages, and the search runs in the browser. A warning of Sphinx,
such as a broken link, is an error.
"""

from __future__ import annotations

import fnmatch
import functools
import posixpath
import re
import shutil
import sys
import typing as t
from pathlib import Path

from sphinx.cmd.build import main as sphinx

from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.diagram_rules import drawn

TOP = Path(__file__).resolve().parent.parent
SITE = TOP / "build" / "docs"
#: The first page. On a web server, its name is index.html.
START = "README.md"
#: The pages of each chapter of the navigation.
CHAPTERS = {
    "": ("docs/README.md", "docs/quick-start.md"),
    "In an outage": ("docs/runbooks/README.md", "docs/alerts.md"),
    "How-to": ("docs/how-to/*.md",),
    "Explanation": ("docs/architecture.md", "docs/explanation/*.md", "docs/decisions/README.md"),
    "Reference": ("docs/reference/README.md", "docs/proof.md", "docs/benchmarks.md", "docs/dependencies.md"),
    "Roles": ("roles/*/README.md",),
    "More": ("CONTRIBUTING.md", "SECURITY.md"),
}
#: The other pages of these folders are below their index.
INDEXES = ("docs/runbooks/README.md", "docs/reference/README.md", "docs/decisions/README.md")
PAGES = (START, "CONTRIBUTING.md", "SECURITY.md", "docs/**/*.md", "roles/*/README.md")
LINK = re.compile(r"(?<!!)\[((?:[^\[\]]|\[[^\]]*\])*)\]\(([^)#\s]+)((?:#[^)\s]*)?)\)")
MERMAID = re.compile(r"^```mermaid\n(.*?)^```$", re.MULTILINE | re.DOTALL)
SETTINGS = """\
project = "fraiseql.resilience"
html_title = "fraiseql.resilience"
extensions = ["myst_parser"]
html_theme = "furo"
html_theme_options = {"top_of_page_buttons": []}
html_show_copyright = False
html_show_sphinx = False
html_copy_source = False
html_css_files = ["own.css"]
html_static_path = ["_static"]
myst_heading_anchors = 6
# promql is unknown to Pygments, and pages also show output in blocks for a language.
suppress_warnings = ["misc.highlighting_failure"]
"""
STYLE = """\
svg.diagram { max-width: 100%; height: auto }
.content { overflow-wrap: break-word; width: 58em }
.content h1 { font-size: clamp(1.6em, 5vw, 2.2em) }
.sidebar-brand-text { font-size: 1.2rem }
"""


def main() -> int:
    source = TOP / "build" / "docs-source"
    shutil.rmtree(source, ignore_errors=True)
    shutil.rmtree(SITE, ignore_errors=True)
    pages = {str(path.relative_to(TOP)): path.read_text(encoding="utf-8") for one in PAGES for path in TOP.glob(one)}
    shutil.copytree(TOP / "docs" / "pictures", source / "docs" / "pictures")
    for name, text in pages.items():
        linked = LINK.sub(functools.partial(kept, name, pages, source), text)
        write(source / ("index.md" if name == START else name), MERMAID.sub(diagram, linked) + contents(name, pages))
    for name, text in (("conf.py", SETTINGS), ("_static/own.css", STYLE)):
        write(source / name, text)
    return sphinx(["-q", "--fail-on-warning", "--keep-going", "-d", f"{TOP}/build/doctrees", str(source), str(SITE)])


def write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")


def diagram(block: re.Match[str]) -> str:
    return f"<div>{drawn(block[1])}</div>"


def kept(page: str, pages: t.Collection[str], source: Path, link: re.Match[str]) -> str:
    """A link between pages as it is. Other files are copied for it, and a link to a folder becomes normal text."""
    words, path, anchor = link.groups()
    target = posixpath.normpath(posixpath.join(posixpath.dirname(page), path))
    if target == START:
        return f"[{words}]({path.removesuffix(START)}index.md{anchor})"
    if "://" in path or target in pages or not (TOP / target).exists():
        return link[0]
    if (TOP / target).is_dir():
        return words
    (source / target).parent.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(TOP / target, source / target)
    return link[0]


def contents(name: str, pages: t.Mapping[str, str]) -> str:
    """The page's part of the navigation: all of it on the first page, and the other pages of a folder on its index."""
    if name == START:
        return "".join(toctree(title, chapter(title, pages)) for title in CHAPTERS)
    if name not in INDEXES:
        return ""
    return toctree("", [one for one in sorted(pages) if one.startswith(f"{posixpath.dirname(name)}/") and one != name])


def chapter(title: str, pages: t.Collection[str]) -> list[str]:
    return [name for pattern in CHAPTERS[title] for name in sorted(fnmatch.filter(pages, pattern))]


def toctree(title: str, names: t.Iterable[str]) -> str:
    caption = f":caption: {title}\n" if title else ""
    entries = "\n".join(f"/{name.removesuffix('.md')}" for name in names)
    return f"\n\n```{{toctree}}\n:hidden:\n{caption}\n{entries}\n```\n"


if __name__ == "__main__":
    sys.exit(main())

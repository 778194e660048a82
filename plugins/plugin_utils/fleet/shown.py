# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The summary of a fleet as lines of text, as a page and as JSON. Control node only."""

from __future__ import annotations

import itertools
import json
import os
import re
import textwrap
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import bundle
from ansible_collections.fraiseql.resilience.plugins.module_utils.fleet.fleet_rules import Attention, Facts
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import html

#: Checks whose reason is clear without their name.
PLAIN: t.Final = ("clients_can_write", "cluster", "repositories", "error")


def screen(summary: Facts) -> list[str]:
    counts = "{failed} failed, {unknown} unknown, {passed} passed".format_map(summary["counts"])
    lines = [f"Fleet {summary['operation']}: {counts} ({summary['utc']})"]
    for attention, clusters in _sections(summary):
        lines += ["", f"{attention.value} ({len(clusters)})"]
        quiet = []
        for one in clusters:
            said = one["details"] if attention is Attention.PLANNED else _reasons(one)
            if not said:
                quiet.append(one["cluster"])
                continue
            lines += [f"  {one['cluster']}: {one['verdict']}", *(textwrap.indent(text, "    ") for text in said)]
            lines += [f"    Next: {one['next_command']}"] if one["next_command"] else []
        lines += [f"  {line}" for line in textwrap.wrap(", ".join(quiet), 110, break_on_hyphens=False)]
    # Hosts supply the reasons. With control characters, one host could overwrite the lines of other clusters.
    return [re.sub(r"[\x00-\x09\x0b-\x1f\x7f-\x9f]", " ", line) for line in lines]


def write(summary: Facts, directory: Path) -> Path:
    """Replace the page and its JSON file. Returns the page's path.

    :raises InputError: the directory is not writable.
    """
    path = directory / f"fleet-{summary['operation']}.html"
    template = html.environment().get_template("fleet.html.j2")
    page = template.render(
        summary=summary,
        sections=_sections(summary),
        reasons=_reasons,
        report=lambda folder: os.path.relpath(Path(folder, bundle.PAGE), directory),
    )
    try:
        directory.mkdir(parents=True, exist_ok=True)
        bundle.write(path, page.encode("utf-8"))
        bundle.write(path.with_suffix(".json"), f"{json.dumps(summary, indent=2)}\n".encode("ascii"))
    except OSError as error:
        raise InputError(
            f"the page {path} cannot be written: {error.strerror}",
            next_step="set resilience_fleet_directory to a directory that you can write to",
            changed=summary["operation"] == "verify",
        ) from error
    return path


def _sections(summary: Facts) -> list[tuple[Attention, list[t.Any]]]:
    grouped = itertools.groupby(summary["clusters"], key=lambda one: one["attention"])
    return [(Attention[name.upper()], list(clusters)) for name, clusters in grouped]


def _reasons(cluster: Facts) -> list[str]:
    """Each reason once, with the first check that gives it. One lost standby fails several checks."""
    first: dict[str, str] = {}
    for one in cluster["findings"]:
        first.setdefault(one["reason"], one["name"])
    return [
        reason if name.startswith(PLAIN) else f"{name.replace('_', ' ')}: {reason}" for reason, name in first.items()
    ]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runbooks as lines of text for a terminal. No I/O."""

from __future__ import annotations

import textwrap
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date, timedelta

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import duration
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import Runbook, Step, tag
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import page
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.run import Asked
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.severities import Level

WIDTH = 110


def listed(books: Sequence[Runbook], broken: Mapping[str, str], today: date) -> list[str]:
    """One line for each runbook, by severity. Then each folder without a valid runbook, with the reason."""
    width = max([len(book.id) for book in books] or [0])
    lines = [
        f"{book.severity}  {book.id:<{width}}  {book.title}{overdue(book, today)}"
        for book in sorted(books, key=lambda book: (book.severity, book.id))
    ]
    return [*lines, *(f"no runbook: {folder}: {why}" for folder, why in broken.items())]


def overdue(book: Runbook, today: date) -> str:
    try:
        due = date.fromisoformat(book.reviewed) + timedelta(days=book.review_days)
    except ValueError:
        return f"; the review date {book.reviewed} is not a date"
    return f"; the review of this runbook was due on {due}" if due < today else ""


def question(asked: Asked, command: Callable[[Mapping[str, str]], str]) -> list[str]:
    """The question to a person. Below each answer are its consequence and the command that gives it.

    :param command: returns the command that continues with these answers.
    """
    lines = [asked.title, *_wrapped(asked.wants, "  ")]
    for word, one in asked.possible.items():
        lines += ["", f"  {one.means}", *_wrapped(f"→ {page.consequence(one.next)}", "    ")]
        lines.append(f"    {command({asked.key: word})}")
    return lines


def shown(book: Runbook, own: Mapping[str, str], level: Level | None = None) -> list[str]:
    """A summary of the runbook, and each step with both ways to do it.

    :param level: who handles faults of the runbook's severity.
    """
    lines = [
        f"{book.id}: {book.title}",
        *_wrapped(f"{book.severity}: {book.severity_rule}", ""),
        *(_wrapped(str(level), "") if level else []),
        f"objectives: {page.objectives(book)}",
        f"owner: {book.owner}; reviewed {book.reviewed}",
        f"alerts: {', '.join(book.alerts) or 'none'}",
        *(f"${name}: {text}" for name, text in book.parameters.items()),
    ]
    for number, step in enumerate(book.steps, 1):
        lines += ["", *_step(book, own, number, step)]
    return lines


def _step(book: Runbook, own: Mapping[str, str], number: int, step: Step) -> Iterator[str]:
    if step.type == "end":
        yield f"{number}. {step.id}: {step.title} (end, {step.verdict})"
        return
    yield f"{number}. {step.id}: {step.title} ({step.type}, {step.phase}, {duration(step.seconds)})"
    yield from _wrapped(step.text, "   ")
    if step.destructive != "none":
        yield from _wrapped(f"{step.destructive}, approvals: {step.approvals}. {page.way_back(step)}", "   ")
    if step.task:
        yield "   with Ansible:"
        yield from _indented(page.typed(step.task, own))
    if step.commands:
        yield f"   by hand: {tag(book.id, step.id)}"
        for command in step.commands:
            yield f"     # on {command.host}"
            yield from _indented(command.run.strip())
    elif step.no_command:
        yield from _wrapped(f"not by hand: {step.no_command}", "   ")
    yield from (f"   {label} → {to}" for label, to in page.ways_on(book, step))


def _wrapped(text: str, indent: str) -> list[str]:
    return textwrap.wrap(text, WIDTH, initial_indent=indent, subsequent_indent=indent)


def _indented(text: str) -> list[str]:
    return [f"     {line}" for line in text.splitlines()]

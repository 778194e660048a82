# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check a runbook's name and parameters, and fill the parameters into its steps. Pure."""

from __future__ import annotations

import difflib
import re
import typing as t
from collections.abc import Iterable, Iterator, Mapping, Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks import commands, graph
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import Runbook, Step
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.flow import edges

#: Parameters that the playbook sets itself.
CLUSTER, STANZA = "CLUSTER", "STANZA"
_PARAMETER = re.compile(r"\$(?:\{(\w+)\}|([A-Za-z_]\w*))")
#: Groups that a step's host may name. Other hosts come from parameters, or are the control node.
GROUPS = ("members", "repositories", "gateways", "observers")
#: The members stand in for these groups if the cluster has no such host.
OR_MEMBERS = ("repositories", "observers")

Books = Mapping[str, Runbook]


def named(given: str | None, there: Sequence[str]) -> str:
    """Return the full name of a runbook. The beginning is enough if only one runbook matches.

    :raises InputError: no runbook matches, or several.
    """
    if given in there:
        return str(given)
    alike = [name for name in there if given and name.startswith(given)]
    if len(alike) == 1:
        return alike[0]
    if alike:
        raise InputError(
            f"the names of {len(alike)} runbooks begin with '{given}'", given=f"resilience_runbook={given}",
            possible=", ".join(alike), next_step="write the whole name",
        )  # fmt: skip
    nearest = difflib.get_close_matches(given or "", there, n=5, cutoff=0.5)
    raise InputError(
        f"there is no runbook named '{given}'" if given else "resilience_runbook is not set",
        given=f"resilience_runbook={given or ''}",
        possible=", ".join(nearest or there),
        next_step="write one of these names. To see all runbooks, run the same command again without resilience_runbook"
        " and resilience_runbook_mode",
        next_variables={"resilience_runbook": None, "resilience_runbook_mode": None},
    )


def reads(step: Step) -> set[str]:
    """Return the parameters that the step's task needs."""
    if step.task is None:
        return set()
    within = {CLUSTER} if step.task.module is not None and step.task.host in GROUPS else set()
    return within | commands.parameters("\n".join([step.task.host, *commands.texts(step.task.variables)]))


def filled(value: t.Any, parameters: Mapping[str, t.Any], described: Mapping[str, str]) -> t.Any:
    """Replace each parameter in a nested value. A list of hosts becomes names with commas.

    :param described: the runbook's description of each parameter.
    :raises InputError: a parameter has no value.
    """
    if isinstance(value, Mapping):
        return {key: filled(part, parameters, described) for key, part in value.items()}
    if isinstance(value, list | tuple):
        return [filled(part, parameters, described) for part in value]
    if not isinstance(value, str):
        return value

    def replaced(match: re.Match[str]) -> str:
        name = match[1] or match[2]
        if name not in parameters:
            raise missing([name], described)
        return text(parameters[name])

    return _PARAMETER.sub(replaced, value)


def text(given: t.Any) -> str:
    """Return a parameter as one word. A list of hosts becomes names with commas."""
    return ",".join(map(str, given)) if isinstance(given, list | tuple) else str(given)


def missing(names: Iterable[str], described: Mapping[str, str]) -> InputError:
    wanted = sorted(names)
    example = ", ".join(f'"{name}": "…"' for name in wanted)
    return InputError(
        f"the runbook needs a value for {' and '.join(f'${name}' for name in wanted)}",
        possible="; ".join(f"{name}: {described[name].rstrip('.')}" for name in wanted if name in described) or None,
        next_step=f"run this command again with -e '{{\"resilience_runbook_parameters\": {{{example}}}}}'",
    )


def check_parameters(books: Books, root: str, given: Mapping[str, t.Any]) -> None:
    """Check the parameters before the start.

    :raises InputError: a parameter is unknown, or one is missing that every path through the runbook needs.
    """
    described = {name: text for book in books.values() for name, text in book.parameters.items()}
    for name in given:
        if name not in described and name not in (CLUSTER, STANZA):
            raise InputError(
                f"this runbook has no parameter {name}",
                given=f"resilience_runbook_parameters has {name}",
                possible="; ".join(f"{one}: {text}" for one, text in described.items()),
            )
    needed = set().union(*map(reads, _certain(books, books[root])))
    if needed - set(given):
        raise missing(needed - set(given), described)


def _certain(books: Books, book: Runbook) -> Iterator[Step]:
    """Yield the steps that are on every path to an end."""
    steps = edges(book)
    for step in book.steps:
        around = graph.reached(steps, book.steps[0].id, without=[step.id])
        if not any(one.type == "end" and one.id in around for one in book.steps):
            yield step
            if step.runbook:
                yield from _certain(books, books[step.runbook])

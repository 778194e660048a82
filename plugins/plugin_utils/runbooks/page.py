# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Markdown page of a runbook, and the index of all runbooks. No I/O."""

from __future__ import annotations

import json
import re
import shlex
import typing as t
from collections.abc import Iterable, Iterator, Mapping, Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import duration
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks import filling, flow
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import (
    COUNTED,
    Runbook,
    Step,
    Task,
    tag,
)
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.severities import Level

COLLECTION = "fraiseql.resilience"
#: Brackets around the text of a step in the diagram, by its type.
_SHAPES: t.Final = {
    "check": ("[", "]"),
    "decision": ("{", "}"),
    "action": ("[[", "]]"),
    "manual": ("[/", "/]"),
    "runbook": ("[(", ")]"),
    "end": ("([", "])"),
}
#: What a command assumes, by a text in the command.
_SUPPOSED: t.Final = {
    "-u postgres psql": "the host has one PostgreSQL cluster (with several, add `--cluster 17/orders` to psql)",
    "--exact postgres": "no other PostgreSQL cluster runs on the host (ignore the processes of another cluster)",
    "$VERSION-$INSTANCE.log": "PostgreSQL writes to Debian's log file (otherwise, see its setting log_directory)",
    "-u postgres pgbackrest": "pgBackRest runs as user postgres on repository hosts (pgbackrest_user)",
    "/received-wal/": "pg_receivewal writes to the default directory (pgbackrest_receiver_directory)",
    "/var/lib/pgbackrest": "the first repository is in /var/lib/pgbackrest (pgbackrest_repo1_path)",
    ":8008/": "health agents listen on port 8008, and inventory names resolve (health_port, resilience_address)",
    "port=5432": (
        "PostgreSQL listens on port 5432, and inventory names resolve (resilience_postgresql_port, resilience_address)"
    ),
    "port=6432": "the gateway listens on port 6432 (gateway_port)",
    "dbname=resilience ": "the probe uses database resilience and role resilience_probe",
}
#: Variables whose value is a sentence, which may contain an apostrophe.
_SENTENCE = re.compile(r"_accept_|_reason$")
#: The steps that a test of a decision reads.
_TESTED = re.compile(r"\bsteps\.(\w+)")
_NOT_KNOWN = "not known"
_DESTROYS = {"reversible": "can be undone", "data_loss": "may lose data"}
_SUMMARY = "| scenario | severity | alerts | RTO | RPO | engine | reviewed |\n|---|---|---|---|---|---|---|"
_DRILLED = (
    "| scenario | recognised first as | after | clients felt | rows lost | drill | on | verdict |\n"
    "|---|---|--:|--:|--:|--:|---|---|"
)


def page(book: Runbook, own: Mapping[str, str], level: Level | None = None) -> str:
    """The whole page, without the comment that says from where it is generated.

    :param own: names for ``ansible-playbook`` of the playbooks in the runbook's folder.
    :param level: who handles faults of the runbook's severity.
    """
    parts = [
        f"# {book.title}\n",
        *_about(book, level),
        "## Decisions\n",
        diagram(book),
        "A dotted arrow is for an unknown outcome. A step with a red border can interrupt the service or lose data.\n",
        "## Steps\n",
        *_preliminaries(book),
        *(_step(book, own, number, step) for number, step in enumerate(book.steps, 1)),
        "## Contacts\n",
        *_told(book),
        "## Questions for the review\n",
        _bullets(book.questions),
        "\nMore: " + ", ".join(map(_link, book.references)) + ".",
    ]
    return "\n".join(parts).rstrip() + "\n"


def index(books: Iterable[Runbook]) -> str:
    rows = [
        f"| [{book.id}]({book.id}.md): {_cell(book.title)} | {book.severity} |"
        f" {', '.join(book.alerts) or 'none: people notice'} |"
        f" {duration(book.rto_seconds)} | {duration(book.rpo_seconds)} | {', '.join(book.engines)} | {book.reviewed} |"
        for book in sorted(books, key=lambda book: (book.severity, book.id))
    ]
    return "\n".join([_SUMMARY, *rows]) + "\n"


def drilled(lines: Iterable[Mapping[str, t.Any]]) -> str:
    """A table with the result of each runbook's last drill.

    :param lines: the records that the measurement of all runbooks has written.
    """
    rows = [
        f"| [{one['runbook']}]({one['runbook']}.md) | {one['recognised'] or 'by people'} |"
        f" {_seconds(one['recognised_seconds'])} | {_seconds(one['rto_seconds'])} | {_count(one['lost_rows'])} |"
        f" {_seconds(one['seconds'])} | {one['on']} | {one['verdict']} |"
        for one in sorted(lines, key=lambda one: str(one["runbook"]))
    ]
    return "\n".join([_DRILLED, *rows]) + "\n"


def _seconds(value: float | None) -> str:
    return "" if value is None else f"{value:.1f} s"


def _count(value: int | None) -> str:
    return "unknown" if value is None else str(value)


def diagram(book: Runbook) -> str:
    """The steps of a runbook and the paths between them, as a Mermaid diagram."""
    names = {step.id: f"s{number}" for number, step in enumerate(book.steps)}
    lines = ["```mermaid", "flowchart TD"]
    for step in book.steps:
        opening, closing = _SHAPES[step.type]
        lines.append(f'  {names[step.id]}{opening}"{_words(step.title)}"{closing}')
    for step in book.steps:
        lines += [f"  {names[step.id]} {arrow} {names[to]}" for to, arrow in _arrows(step)]
    dangerous = [names[step.id] for step in book.steps if step.destructive != "none"]
    if dangerous:
        lines += ["  classDef destructive stroke:#c00,stroke-width:3px", f"  class {','.join(dangerous)} destructive"]
    return "\n".join([*lines, "```\n"])


def _arrows(step: Step) -> Iterator[tuple[str, str]]:
    """Each next step, and the arrow to it. Outcomes with the same next step share an arrow."""
    labels: dict[str, list[str]] = {}
    for label, to in step.ways_on:
        unanswered = step.type == "decision" and label == "unknown"
        labels.setdefault(to, []).append(_NOT_KNOWN if unanswered else label)
    for to, said in labels.items():
        line = "-.->" if said in (["unknown"], [_NOT_KNOWN]) else "-->"
        words = "in any case" if len(labels) == 1 else " or ".join(said)
        yield to, f'{line}|"{_words(words)}"|'


def _words(text: str) -> str:
    return text.replace("&", "#amp;").replace('"', "#quot;").replace("<", "#lt;").replace(">", "#gt;")


def typed(task: Task, own: Mapping[str, str]) -> str:
    """The command for a task, as a person types it on the control node."""
    if task.playbook is not None:
        words = [f"ansible-playbook -i inventory.yml {own.get(task.playbook, f'{COLLECTION}.{task.playbook}')}"]
        words += [f"-e {_quoted(_given(name, value))}" for name, value in task.variables.items()]
    else:
        words = [f"ansible -i inventory.yml {_quoted(_group(task.host))} -m {COLLECTION}.{task.module}"]
        options = " ".join(_given(name, value) for name, value in task.variables.items())
        words += [f"-a {_quoted(options)}"] if options else []
    return " \\\n  ".join([*words, *(["--check"] if task.check else [])])


def _group(host: str) -> str:
    """The host pattern for a command. It limits a group to the hosts of this cluster."""
    return "localhost" if host == "control" else host if host.startswith("$") else f"$CLUSTER:&{host}"


def _given(name: str, value: t.Any) -> str:
    """``name=value`` for Ansible, with quotes if the value is more than one word."""
    if not isinstance(value, str):
        return f"{name}={json.dumps(value)}"
    if "$" not in value and not any(part.isspace() for part in value):
        return f"{name}={value}"
    quote = '"' if _SENTENCE.search(name) else "'"
    return f"{name}={quote}{value}{quote}"


def _quoted(text: str) -> str:
    """One word for the shell, which still fills in the parameters."""
    if "$" not in text:
        return shlex.quote(text)
    escaped = text.replace("\\", "\\\\").replace('"', '\\"').replace("`", "\\`")
    return f'"{escaped}"'


def _about(book: Runbook, level: Level | None) -> Iterator[str]:
    until = flow.seconds_of(book, COUNTED)
    versions = ", ".join(map(str, book.postgresql))
    yield f"**{book.severity}**: {book.severity_rule}\n"
    yield "| | |\n|---|---|"
    yield f"| applies to | PostgreSQL {versions}, engine {' or '.join(book.engines)}; {_cell(book.topology)} |"
    yield f"| objectives | {objectives(book)} |"
    if level:
        yield f"| [people](../how-to/alerting.md#severities) | {_cell(str(level))} |"
    yield f"| longest path | {duration(until)}, if every step needs all of its time |"
    yield f"| owner | {_cell(book.owner)}; reviewed {book.reviewed}, next review after {book.review_days} days |\n"
    if {"manual", "patroni"} <= {*book.engines}:
        yield "With Patroni, never start, stop or promote PostgreSQL by hand. Use the step's playbook instead.\n"
    yield "## Detection\n"
    yield "Alerts: " + (", ".join(f"[{name}](../alerts.md#{name.lower()})" for name in book.alerts) or "none") + ".\n"
    if book.components:
        yield "Health components: " + ", ".join(f"`{name}`" for name in book.components) + ".\n"
    for query in book.queries:
        yield f"{query.means}:\n\n```promql\n{query.promql.strip()}\n```\n"
    yield "## Requirements\n"
    yield _bullets(book.preconditions) + "\n"


def _preliminaries(book: Runbook) -> Iterator[str]:
    if book.parameters:
        yield "The commands use these shell variables. Set each one before its first use (`export CLUSTER=orders`):\n"
        yield "| variable | value |\n|---|---|"
        yield from (f"| `{name}` | {_cell(text)} |" for name, text in book.parameters.items())
        yield ""
    supposed = _supposed(book)
    if supposed:
        yield f"Commands by hand assume: {'; '.join(supposed)}. If your site differs, change the commands.\n"
    hosts = {one.host for step in book.steps for one in (step.task, *step.commands) if one}
    if groups := [f"`{group}`" for group in filling.OR_MEMBERS if group in hosts]:
        yield f"If your inventory has no group {' or '.join(groups)}, use `members` in its place.\n"
    yield "| phase | time | what to tell others |\n|---|---|---|"
    yield from (
        f"| {name} | {duration(phase.seconds)} | {_cell(phase.communication)} |" for name, phase in book.phases.items()
    )
    yield ""


def _supposed(book: Runbook) -> list[str]:
    """What the runbook's commands assume. The roles set this up by default."""
    typed_in = "\n".join(command.run for step in book.steps for command in step.commands)
    return [text for word, text in _SUPPOSED.items() if word in typed_in]


def _step(book: Runbook, own: Mapping[str, str], number: int, step: Step) -> str:
    parts = [f"### {number}. {step.title}\n", _facts(step)]
    parts += [f"{step.text}\n"] if step.text else []
    parts += ["Collect: " + "; ".join(step.evidence) + ".\n"] if step.evidence else []
    parts += [f"Follow the runbook [{step.runbook}]({step.runbook}.md), then continue here.\n"] if step.runbook else []
    parts += [_ways(book, own, step)] if step.task or step.commands else []
    if step.destructive != "none":
        people = "one person" if step.approvals == 1 else f"{step.approvals} people"
        in_part = " in part" if step.destructive == "reversible" and step.irreversible else ""
        danger = f"{_DESTROYS[step.destructive].capitalize()}{in_part}"
        parts.append(f"**{danger}**; approval by {people}. {way_back(step)}\n")
    titles = {one.id: f"{place}. {one.title}" for place, one in enumerate(book.steps, 1)}
    parts += [f"- {label} → {titles[to]}" for label, to in ways_on(book, step)]
    return "\n".join(parts) + "\n"


def ways_on(book: Runbook, step: Step) -> Iterator[tuple[str, str]]:
    """Each outcome or answer of a step, and the next step. An answer that a check can give names this check."""
    places = {one.id: place for place, one in enumerate(book.steps, 1)}
    for branch in step.branches:
        found_by = [f"step {places[name]}" for name in dict.fromkeys(_TESTED.findall(branch.test)) if name in places]
        known = f" (taken by the playbook itself if {' and '.join(found_by)} finds this)" if branch.test else ""
        yield f"{branch.when}{known}", branch.next
    yield from ((_NOT_KNOWN if step.type == "decision" else outcome, to) for outcome, to in step.next.items())


def consequence(step: Step) -> str:
    """What a step does, for a person who decides about it."""
    if step.type == "end":
        return f"The runbook ends ({step.verdict}): {step.title}"
    if step.destructive == "none":
        return step.title
    return f"{step.title} ({way_back(step)})"


def way_back(step: Step) -> str:
    return f"To undo: {step.rollback}" if step.rollback else f"Cannot be undone: {step.irreversible}"


def objectives(book: Runbook) -> str:
    lost = (
        f"transactions of the last {duration(book.rpo_seconds)} may be lost" if book.rpo_seconds else "nothing is lost"
    )
    return f"repaired within {duration(book.rto_seconds)}; {lost}"


def _facts(step: Step) -> str:
    if step.type == "end":
        return f"*end, {step.verdict}*\n"
    visits = f", at most {step.attempts} times" if step.attempts else ""
    return f"*{step.type}, {step.phase}, {duration(step.seconds)}{visits}*\n"


def _ways(book: Runbook, own: Mapping[str, str], step: Step) -> str:
    """Both ways to do a step, side by side. Markdown inside an HTML table needs blank lines around it."""
    playbook = f"```sh\n{typed(step.task, own)}\n```" if step.task else "No playbook: a person has to do this."
    typed_by_hand = [f"{tag(book.id, step.id)}"]
    for command in step.commands:
        typed_by_hand += [f"# on {command.host}", command.run.strip()]
    by_hand = "```sh\n" + "\n".join(typed_by_hand) + "\n```" if step.commands else f"Not by hand: {step.no_command}"
    return (
        "<table>\n<tr><th>with Ansible</th><th>by hand</th></tr>\n<tr><td>\n\n"
        f"{playbook}\n\n</td><td>\n\n{by_hand}\n\n</td></tr>\n</table>\n"
    )


def _told(book: Runbook) -> Iterator[str]:
    yield "| who | after | for |\n|---|---|---|"
    yield from (
        f"| {_cell(one.role)} | {duration(one.after_seconds) if one.after_seconds else 'at once'} |"
        f" {_cell(one.purpose)} |"
        for one in book.contacts
    )
    yield ""


def _link(reference: str) -> str:
    return f"<{reference}>" if "://" in reference else f"[{reference}](../../{reference})"


def _bullets(lines: Sequence[str]) -> str:
    return "\n".join(f"- {line}" for line in lines)


def _cell(text: str) -> str:
    return text.replace("|", "\\|").replace("\n", " ")

#!/usr/bin/env python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write docs/reference/, docs/runbooks/, docs/alerts.md and the variable tables of READMEs from their sources.

    scripts/reference.py            write
    scripts/reference.py --check    write nothing; exit 1 and name each page that differs from its source

The source of a module is its own documentation, as ``ansible-doc`` reads it. The source of a playbook is its
``.meta.yml``, that of a role is ``meta/argument_specs.yml``, that of an alert is its rule, and that of a runbook is
``playbooks/runbooks/*/runbook.yml``. People write the pages directly in docs/reference/, except for the index.
"""

from __future__ import annotations

import json
import re
import subprocess
import sys
import typing as t
from pathlib import Path

import yaml
from generated import update

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import duration
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import Runbook, parsed
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.lint import Source
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import inputs, scenarios, severities
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue, page

TOP = Path(__file__).resolve().parent.parent
COLLECTION = "fraiseql.resilience"
#: The documentation fragment of a module that gets no page.
INTERNAL = f"{COLLECTION}.internal\n"
BEGIN = "<!-- begin variables: written by `make docs` from meta/argument_specs.yml -->"
END = "<!-- end variables -->"
BEGIN_SEVERITIES = "<!-- begin severities: written by `make docs` from plugins/plugin_utils/severities.py -->"
END_SEVERITIES = "<!-- end severities -->"
GENERATED = "<!-- Written by `make docs`; edit the source instead. -->"
#: What all playbooks have in common, for the index.
PLAYBOOKS = """\
Run them as in `ansible-playbook -i inventory.yml fraiseql.resilience.site`. `--check` shows the plan of an operation
and changes nothing. A misspelt variable, or an input of another playbook, stops the run before its first task. If a
variable of your own only looks misspelt, list it in `resilience_other_variables`.

A playbook that can do several things takes `resilience_<playbook>_mode`, such as `resilience_incident_mode=closed`.

Choose the cluster with `-e resilience_cluster=orders`, not with `--limit`. Except for `site`, the playbooks refuse a
limit that excludes a host of the cluster, because Ansible would skip its tasks without an error. Keep a host that is
off in the inventory: `status`, `failover` and `rejoin` work without it.
"""
#: The plugin types of this collection, as ansible-doc names them, and their folders.
PLUGIN_TYPES = {"module": "modules", "filter": "filter", "lookup": "lookup", "callback": "callback"}

#: Ansible's markup and its Markdown: C(x) and similar, L(text, address). Other text stays as it is.
MARKUP = (
    (re.compile(r"\b(?:C|E|M|O|P|RV|V)\(((?:[^()\\]|\\.|\([^()]*\))*)\)"), r"`\1`"),
    (re.compile(r"\bB\(([^()]*)\)"), r"**\1**"),
    (re.compile(r"\bI\(([^()]*)\)"), r"*\1*"),
    (re.compile(r"\bL\(([^(),]*),\s*([^()]*)\)"), r"[\1](\2)"),
    (re.compile(r"\bU\(([^()]*)\)"), r"<\1>"),
)

Options = dict[str, dict[str, t.Any]]


def main() -> int:
    pages = {**playbook_pages(), **plugin_pages(), **role_pages(), **alert_page(), **runbook_pages(), **severity_page()}
    present = [*TOP.glob("docs/reference/*/*.md"), *TOP.glob("docs/runbooks/*.md")]
    return update("Write the pages of docs/ that follow from the code.", pages, present)


def playbook_pages() -> dict[Path, str]:
    folder = TOP / "docs" / "reference" / "playbooks"
    return {folder / f"{name}.md": playbook_page(name) for name in inputs.declared().playbooks}


def playbook_page(name: str) -> str:
    meta = yaml.safe_load((inputs.PLAYBOOKS / f"{name}.meta.yml").read_text(encoding="utf-8"))
    own, *included = inputs.declared().parts(name).items()
    parts = [f"# Playbook {COLLECTION}.{name}", GENERATED, meta["short_description"], meta["description"].strip()]
    parts.append(f"```sh\n{own[1]['examples']}```")
    shown: set[str] = set()
    for part, spec in [own, *included]:
        options = {variable: option for variable, option in spec["options"].items() if variable not in shown}
        shown |= options.keys()
        title = "Inputs" if part == name else f"Inputs of {part}" if spec["examples"] else spec["short_description"]
        parts += [f"## {title}", table(option_rows(options), "variable")] if options else []
    results = [f"`{variable}`: {text}" for variable, text in own[1].get("return", {}).items()]
    parts += ["## For later jobs in AWX", bullets(results)] if results else []
    parts.append("The inventory also has the variables of the [roles](../README.md#roles).")
    return "\n\n".join(filter(None, parts)) + "\n"


def plugin_pages() -> dict[Path, str]:
    """One page for each plugin and public module, and the index of the reference."""
    pages: dict[Path, str] = {}
    rows: list[str] = []
    for kind, folder in PLUGIN_TYPES.items():
        paths = [path for path in (TOP / "plugins" / folder).glob("*.py") if path.stem != "__init__"]
        names = sorted(path.stem for path in paths if INTERNAL not in path.read_text(encoding="utf-8"))
        for name, documentation in described(kind, names).items():
            pages[TOP / "docs" / "reference" / folder / f"{name}.md"] = plugin_page(name, kind, documentation)
            rows.append(
                f"| [{name}]({folder}/{name}.md) | {kind} | {cell(documentation['doc']['short_description'])} |"
            )
    roles = [
        f"| [{path.name}](roles/{path.name}.md) | {cell(spec(path)['short_description'])} |" for path in role_folders()
    ]
    index = [
        f"# Reference\n\n{GENERATED}\n",
        *written_pages(),
        f"\n## Playbooks\n\n{PLAYBOOKS}\n| playbook | purpose |\n|---|---|",
        *(
            f"| [{name}](playbooks/{name}.md) | {cell(one['short_description'])} |"
            for name, one in inputs.declared().playbooks.items()
        ),
        "\n## Roles\n\n| role | outcome |\n|---|---|",
        *roles,
        "\n## Modules and plugins\n\n| name | kind | what it does |\n|---|---|---|",
        *rows,
    ]
    pages[TOP / "docs" / "reference" / "README.md"] = "\n".join(index) + "\n"
    return pages


def written_pages() -> t.Iterator[str]:
    """A link with the title of each page of the reference that people write."""
    for path in sorted(TOP.glob("docs/reference/*.md")):
        if path.name != "README.md":
            title = path.read_text(encoding="utf-8").splitlines()[0].removeprefix("# ")
            yield f"- [{title}]({path.name})"


def described(kind: str, names: list[str]) -> dict[str, dict[str, t.Any]]:
    """Return ansible-doc's documentation of ``names``. A plugin without documentation is an error."""
    if not names:
        return {}
    command = [str(Path(sys.executable).parent / "ansible-doc"), "--json", "-t", kind]
    command += [f"{COLLECTION}.{name}" for name in names]
    answer = json.loads(subprocess.run(command, cwd=TOP, check=True, capture_output=True, text=True).stdout)
    return {name: answer[f"{COLLECTION}.{name}"] for name in names}


def plugin_page(name: str, kind: str, documentation: dict[str, t.Any]) -> str:
    doc = documentation["doc"]
    parts = [
        f"# {COLLECTION}.{name}\n",
        f"{GENERATED}\n",
        f"{sentence(doc['short_description'])} ({kind})\n",
        *(f"{markdown(paragraph)}\n" for paragraph in listed(doc.get("description"))),
    ]
    if doc.get("requirements"):
        parts.append("Needs on the host that it runs on: " + ", ".join(map(markdown, doc["requirements"])) + ".\n")
    if doc.get("options"):
        parts += ["## Options\n", table(option_rows(doc["options"]), "option"), ""]
    if doc.get("attributes"):
        parts += ["## Attributes\n", attribute_table(doc["attributes"]), ""]
    parts += [f"## Notes\n\n{bullets(doc['notes'])}\n"] if doc.get("notes") else []
    if documentation.get("examples"):
        parts += [f"## Examples\n\n```yaml\n{documentation['examples'].strip()}\n```\n"]
    if documentation.get("return"):
        parts += ["## Returns\n", return_table(documentation["return"]), ""]
    return "\n".join(parts).rstrip() + "\n"


def role_pages() -> dict[Path, str]:
    """Return one page for each role, and its README with the table of variables between the two marks."""
    pages: dict[Path, str] = {}
    for folder in role_folders():
        main = spec(folder)
        variables = table(option_rows(main.get("options", {})), "variable") if main.get("options") else "None."
        parts = [
            f"# Role {COLLECTION}.{folder.name}\n",
            f"{GENERATED}\n",
            f"{sentence(main['short_description'])}\n",
            *(f"{markdown(paragraph)}\n" for paragraph in listed(main.get("description"))),
            f"Outcome, idempotence, atomicity and roll-back: [README](../../../roles/{folder.name}/README.md).\n",
            f"## Variables\n\n{variables}\n",
        ]
        pages[TOP / "docs" / "reference" / "roles" / f"{folder.name}.md"] = "\n".join(parts)
        readme = folder / "README.md"
        text = readme.read_text(encoding="utf-8")
        if BEGIN in text:
            head, rest = text.split(BEGIN, 1)
            _old, tail = rest.split(END, 1)
            pages[readme] = f"{head}{BEGIN}\n\n{variables}\n\n{END}{tail}"
    return pages


def alert_page() -> dict[Path, str]:
    """Return docs/alerts.md: a row and a chapter for each alert. A rule's ``runbook_url`` links to its chapter."""
    rules = yaml.safe_load((TOP / "roles" / "monitoring" / "files" / "alerts.yml").read_text(encoding="utf-8"))
    alerts = [rule for group in rules["groups"] for rule in group["rules"] if "alert" in rule]
    told = {one["alert"]: one for one in fired_alerts()}
    rows = ["| alert | severity | affects | message | fires after | arrived after |", "|---|---|---|---|---|---|"]
    chapters, books_there = [], [book for _source, book in runbooks()]
    for rule in alerts:
        name, labels, said = rule["alert"], rule["labels"], rule["annotations"]
        after = rule.get("for", "at once")
        link = f"[{name}](#{name.lower()})"
        summary, seen_after = cell(spoken(said["summary"])), f"{told[name]['seconds']:.0f} s" if name in told else ""
        rows.append(f"| {link} | {labels['severity']} | {labels['class']} | {summary} | {after} | {seen_after} |")
        books = [f"[{book.id}](runbooks/{book.id}.md)" for book in books_there if name in book.alerts]
        lead = f"**Runbooks:** {', '.join(books)}\n\n" if books else ""
        expression = f"```promql\n{rule['expr'].strip()}\n```"
        seen = ""
        if name in told:
            seconds, fault = told[name]["seconds"], told[name]["fault"]
            seen = f"In the lab, this alert arrived {seconds:.0f} s after the fault: {fault}.\n\n"
        chapters.append(
            f"## {name}\n\n{said['description']}\n\n**First:** {said['next']}\n\n{lead}{seen}{expression}\n"
        )
    parts = [
        f"# Alerts\n\n{GENERATED}\n",
        f"The {len(alerts)} rules of [role monitoring](../roles/monitoring/README.md). *N* is a number,",
        "and a word in italics is the label with that name. The last column is the time from a fault to the page at",
        "Alertmanager's webhook in the lab, measured by `make bench ONLY=fired` (`records/alerts-fired.json`).",
        "Routes, receivers and silences: [alerting](how-to/alerting.md).\n",
    ]
    return {TOP / "docs" / "alerts.md": "\n".join([*parts, *rows, "", *chapters])}


def runbook_pages() -> dict[Path, str]:
    """Return the pages of docs/runbooks: one for each scenario, and their index."""
    source, place = TOP / "playbooks" / "runbooks", TOP / "docs" / "runbooks"
    books = runbooks()
    if not books:
        return {}
    levels = severities.levels()
    pages = {
        place / f"{book.id}.md": page.page(book, catalogue.own(source, one), levels[book.severity]).replace(
            "\n", f"\n\n{GENERATED}\n", 1
        )
        for one, book in books
    }
    intro = [
        f"# Runbooks\n\n{GENERATED}\n",
        f"The {len(books)} scenarios of [playbooks/runbooks](../../playbooks/runbooks), by severity. How one is made:",
        "[writing a runbook](../how-to/writing-runbooks.md). RTO and RPO are limits, not measurements.\n",
    ]
    return {
        **pages,
        place / "README.md": "\n".join([*intro, page.index(book for _source, book in books), *drilled_runbooks()]),
    }


def severity_page() -> dict[Path, str]:
    """Return docs/how-to/alerting.md with the table of severities between the two marks."""
    place = TOP / "docs" / "how-to" / "alerting.md"
    if not place.exists():
        return {}
    rows = [
        f"| `{name}` | {cell(one.meaning)} | {cell(one.path)} | {duration(one.update_seconds)} |"
        f" {cell(', '.join(one.informed))} | {cell(' or '.join(one.approvers))} |"
        for name, one in severities.levels().items()
    ]
    head = (
        "| severity | meaning | notified until the alert is acknowledged | update every | gets the updates"
        " | approves operations |"
    )
    text = place.read_text(encoding="utf-8")
    before, rest = text.split(BEGIN_SEVERITIES, 1)
    _old, after = rest.split(END_SEVERITIES, 1)
    table_text = "\n".join([head, "|---|---|---|---|---|---|", *rows])
    return {place: f"{before}{BEGIN_SEVERITIES}\n\n{table_text}\n\n{END_SEVERITIES}{after}"}


def runbooks() -> list[tuple[Source, Runbook]]:
    """Return each runbook with its source."""
    place = TOP / "playbooks" / "runbooks"
    sources = catalogue.sources(place) if place.exists() else []
    return [(one, parsed(one.document, catalogue.schema(), one.folder)) for one in sources]


def drilled_runbooks() -> list[str]:
    """Return the chapter with the results of tests/bench/runbooks.py; empty without results."""
    path = TOP / "records" / "runbooks-drilled.json"
    if not path.exists():
        return []
    found = json.loads(path.read_text(encoding="utf-8"))
    about = [
        "## Drilled\n",
        "Faults made in the lab, one after the other, by",
        f"`{found['command']}` (`records/runbooks-drilled.json`).",
        "*After* is from the fault until the runbook was named; *clients felt* is the longest time between two",
        "acknowledged commits; *drill* is all of it, with what a lab needs to be whole again.\n",
    ]
    left_out = sorted(scenarios.drilled(TOP / "playbooks" / "runbooks").left_out)
    links = ", ".join(f"[{name}]({name}.md)" for name in left_out)
    why = [f"Not in this series: {links} ([why](../how-to/writing-runbooks.md#drill-it)).\n"] if left_out else []
    return [*about, page.drilled(found["runbooks"]), *why]


def fired_alerts() -> list[dict[str, t.Any]]:
    """Return the results of tests/bench/fired.py, without alerts that did not arrive."""
    path = TOP / "records" / "alerts-fired.json"
    found = json.loads(path.read_text(encoding="utf-8"))["alerts"] if path.exists() else []
    return [one for one in found if one["seconds"] is not None]


def spoken(summary: str) -> str:
    """Make a summary readable: ``{{ $labels.cluster }}`` becomes *cluster*, and a value becomes *N*."""
    text = re.sub(r"\{\{ \$labels\.(\w+) \}\}", r"*\1*", summary)
    return re.sub(r"\{\{ \$value.*?\}\}", "*N*", text)


def role_folders() -> list[Path]:
    return sorted(path.parent.parent for path in (TOP / "roles").glob("*/meta/argument_specs.yml"))


def spec(folder: Path) -> dict[str, t.Any]:
    """The specification of the role's entry point ``main``."""
    text = (folder / "meta" / "argument_specs.yml").read_text(encoding="utf-8")
    main: dict[str, t.Any] = yaml.safe_load(text)["argument_specs"]["main"]
    return main


class Row(t.NamedTuple):
    name: str
    kind: str
    default: str
    description: str


def option_rows(options: Options, prefix: str = "") -> t.Iterator[Row]:
    """Return a row for each option, followed by the rows of its suboptions."""
    for name, option in options.items():
        kind = str(option.get("type", "str"))
        if option.get("elements"):
            kind += f" of {option['elements']}"
        default = (
            "required" if option.get("required") else f"`{inline(option['default'])}`" if "default" in option else ""
        )
        words = [markdown(paragraph) for paragraph in listed(option.get("description"))]
        if option.get("choices"):
            some = "Any of " if option.get("type") == "list" else "One of "
            words.append(some + ", ".join(f"`{inline(choice)}`" for choice in option["choices"]) + ".")
        if option.get("context", {}).get("setting"):
            words.append("It may be in the inventory.")
        yield Row(prefix + name, kind, default, " ".join(words))
        yield from option_rows(option.get("suboptions") or option.get("options") or {}, prefix=f"{prefix}{name}.")


def table(rows: t.Iterable[Row], first: str) -> str:
    lines = [f"| {first} | type | default | meaning |", "|---|---|---|---|"]
    lines += [f"| `{row.name}` | {row.kind} | {cell(row.default)} | {cell(row.description)} |" for row in rows]
    return "\n".join(lines)


def attribute_table(attributes: Options) -> str:
    lines = ["| attribute | support | details |", "|---|---|---|"]
    for name, attribute in attributes.items():
        details = " ".join(markdown(paragraph) for paragraph in listed(attribute.get("details")))
        lines.append(f"| {name} | {attribute['support']} | {cell(details)} |")
    return "\n".join(lines)


def return_table(values: Options) -> str:
    return "\n".join(["| key | type | returned | meaning |", "|---|---|---|---|", *return_rows(values)])


def return_rows(values: Options, prefix: str = "") -> t.Iterator[str]:
    for name, value in values.items():
        words = " ".join(markdown(paragraph) for paragraph in listed(value.get("description")))
        returned = cell(markdown(str(value.get("returned", ""))))
        yield f"| `{prefix}{name}` | {value.get('type', '')} | {returned} | {cell(words)} |"
        yield from return_rows(value.get("contains") or {}, prefix=f"{prefix}{name}.")


def markdown(text: str) -> str:
    for pattern, replacement in MARKUP:
        text = pattern.sub(replacement, str(text))
    return text.strip()


def inline(value: t.Any) -> str:
    return value if isinstance(value, str) and value else json.dumps(value, ensure_ascii=False)


def sentence(text: str) -> str:
    return markdown(text).rstrip(".") + "."


def bullets(paragraphs: list[str]) -> str:
    return "\n".join(f"- {markdown(paragraph)}" for paragraph in paragraphs)


def cell(text: str) -> str:
    return text.replace("|", "\\|").replace("\n", " ")


def listed(value: t.Any) -> list[str]:
    return [] if value is None else [value] if isinstance(value, str) else list(value)


if __name__ == "__main__":
    sys.exit(main())

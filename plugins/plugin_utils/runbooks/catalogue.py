# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the runbooks of a directory, and everything in this collection that they may name. Control node only."""

from __future__ import annotations

import ast
import functools
import json
import re
import typing as t
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

import yaml

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.topology_rules import Standing
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.schema import Schema
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.diagram_rules import slug
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks import promql
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import OWN, Runbook
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.known import (
    Beside,
    Known,
    Module,
    unit_names,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.lint import Source
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inputs import LOADER, TOP, declared
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import expressions, page

#: The runbooks of this collection.
RUNBOOKS = TOP / "playbooks" / "runbooks"
#: The steps and commands that any runbook can name in ``use``.
SHARED = RUNBOOKS / "steps.yml"
_PARAMETER = re.compile(r"\$([A-Z][A-Z0-9_]*)")
#: Text in a playbook that asks for an approval. Every operation begins with these tasks.
_ASKS = re.compile(r"plays/begin\.yml|common/authorize\.yml|fraiseql\.resilience\.approval:")
_VARIABLE = re.compile(r"\bresilience_[a-z0-9_]+\b")
#: Codes of cluster problems in the code that finds them.
_HAZARD = re.compile(r'Hazard\(\s*"(\w+)"')
#: The state of a member, which is not a check of the role health.
_READING = "postgresql"


class _Dates(LOADER):  # type: ignore[misc]
    """Reads dates as text, because a JSON schema needs text."""


_Dates.add_constructor("tag:yaml.org,2002:timestamp", yaml.SafeLoader.construct_yaml_str)


def _yaml(text: str) -> t.Any:
    return yaml.load(text, Loader=LOADER)  # noqa: S506 - a SafeLoader


def loaded(text: str) -> t.Any:
    """A YAML document, with dates as text."""
    return yaml.load(text, Loader=_Dates)  # noqa: S506 - a SafeLoader, too


def schema() -> Schema:
    path = TOP / "playbooks" / "schemas" / "runbook.schema.json"
    return t.cast("Schema", json.loads(path.read_text(encoding="utf-8")))


def sources(directory: Path = RUNBOOKS) -> list[Source]:
    """The ``runbook.yml`` of each folder, by name.

    :raises InputError: there is no runbook, or ``source`` refuses one.
    """
    return [source(directory, name) for name in folders(directory)]


def documentation() -> dict[str, str]:
    """The pages that help in an outage, as Markdown by path. Decisions and pages of inputs are left out."""
    pages = [*TOP.glob("docs/*.md"), *(path for path in TOP.glob("docs/*/*.md") if path.parent.name != "decisions")]
    return {str(path.relative_to(TOP)): path.read_text(encoding="utf-8") for path in sorted(pages)}


def folders(directory: Path = RUNBOOKS) -> list[str]:
    """The names of the folders that contain a ``runbook.yml``.

    :raises InputError: there is none.
    """
    found = sorted(path.parent.name for path in directory.glob("*/runbook.yml"))
    if not found:
        raise InputError(
            "the directory contains no runbook",
            given=str(directory),
            possible="a folder for each scenario, with a file runbook.yml",
            next_step="correct resilience_runbook_directory, or the option 'directory' of this task",
        )
    return found


def source(directory: Path, folder: str) -> Source:
    """The runbook in a folder, with the shared steps and commands that it uses.

    :raises InputError: its ``runbook.yml`` is not valid YAML, or has a wrong ``use`` or ``with``.
    """
    return Source(folder, _document(directory / folder / "runbook.yml"), _beside(directory / folder))


def own(directory: Path, source: Source) -> dict[str, str]:
    """The playbooks in the runbook's folder that a task may name, with their names for ``ansible-playbook``."""
    there = source.beside.playbooks.intersection(OWN)
    if directory == RUNBOOKS:
        return {name: f"{page.COLLECTION}.runbooks.{source.folder}.{name}" for name in there}
    return {name: str(directory / source.folder / f"{name}.yml") for name in there}


def _beside(folder: Path) -> Beside:
    texts = {path.stem: path.read_text(encoding="utf-8") for path in folder.glob("*.yml") if path.stem != "runbook"}
    return Beside(
        playbooks=frozenset(texts),
        approved=frozenset(name for name, text in texts.items() if name in OWN and _ASKS.search(text)),
        variables=frozenset(name for text in texts.values() for name in _VARIABLE.findall(text)),
    )


def _document(path: Path) -> t.Any:
    try:
        document = loaded(path.read_text(encoding="utf-8"))
    except (yaml.YAMLError, UnicodeDecodeError) as error:
        raise InputError(
            f"the runbook is not valid YAML: {error}", given=str(path), next_step="correct the file"
        ) from error
    return _resolved(document, "steps", path)


@functools.cache
def _shared() -> dict[str, dict[str, t.Any]]:
    return t.cast("dict[str, dict[str, t.Any]]", loaded(SHARED.read_text(encoding="utf-8")))


def _resolved(part: t.Any, key: str, path: Path) -> t.Any:
    """A runbook with its ``steps`` written out, or a step with its ``command``. Other errors are for the schema."""
    if not isinstance(part, dict) or not isinstance(part.get(key), list):
        return part
    items = []
    for item in part[key]:
        if not isinstance(item, dict) or "use" not in item:
            items.append(_resolved(item, "command", path))
        else:
            fields = _resolved({name: item[name] for name in item if name not in ("use", "with")}, "command", path)
            items += [one | fields for one in _used(item, key, path)]
    return part | {key: items}


def _used(item: dict[str, t.Any], key: str, path: Path) -> t.Any:
    """The steps or commands that ``use`` names, as a list, with the values of ``with`` in place of parameters."""
    name, values, shared = str(item["use"]), item.get("with", {}), _shared()[key]
    if name not in shared:
        raise InputError(
            f"the runbook uses {name}, which {SHARED.name} does not have under {key}",
            given=str(path),
            possible=", ".join(sorted(shared)),
            next_step="correct 'use' in the runbook",
        )
    text = json.dumps(_resolved({key: [shared[name]] if key == "steps" else shared[name]}, key, SHARED)[key])
    parameters = set(_PARAMETER.findall(text))
    if not isinstance(values, dict) or not parameters.issuperset(values):
        raise InputError(
            f"the runbook uses {name} with {values}, but 'with' can only replace parameters of {name}",
            given=str(path),
            possible=", ".join(sorted(parameters)),
            next_step="correct 'with' in the runbook",
        )
    return json.loads(_PARAMETER.sub(lambda found: json.dumps(str(values.get(found[1], found[0])))[1:-1], text))


def known_to_run(of: Iterable[Source], books: Iterable[Runbook]) -> Known:
    """What a run needs to know: names of playbooks, and the documentation of the modules that its steps use."""
    modules = {step.task.module for book in books for step in book.steps if step.task and step.task.module}
    return Known(
        playbooks=frozenset(declared().playbooks),
        modules=dict(one for name in modules for one in _modules(name)),
        expressions={text: expressions.read(text) for one in of for text in _tests(one.document)},
    )


def known(of: Iterable[Source]) -> Known:
    """Everything that these runbooks may name. Of links and tests, only those in the runbooks are checked."""
    of = list(of)
    alerts, metrics = alert_rules()
    playbooks = declared().playbooks
    links, unseen = _links({link for source in of for link in _references(source.document)})
    return Known(
        alerts=frozenset(alerts),
        metrics=frozenset(metrics),
        components=_components(),
        playbooks=frozenset(playbooks),
        # Not site: it asks only if it changes the configuration of a running cluster.
        approved=frozenset(name for name in playbooks if "begin" in declared().parts(name)),
        modules=dict(_modules()),
        variables=frozenset(declared().options),
        units=frozenset(_units()),
        links=links,
        unseen=unseen,
        hazards=frozenset(_hazards()),
        expressions={text: expressions.read(text) for one in of for text in _tests(one.document)},
    )


def alert_rules() -> tuple[set[str], set[str]]:
    """Alerts of role monitoring, and the metrics that its rules read or record."""
    path = TOP / "roles" / "monitoring" / "files" / "alerts.yml"
    rules = [rule for group in _yaml(path.read_text(encoding="utf-8"))["groups"] for rule in group["rules"]]
    read = set().union(*(promql.metrics(rule["expr"]) for rule in rules))
    return {rule["alert"] for rule in rules if "alert" in rule}, read | {
        one["record"] for one in rules if "record" in one
    }


def _components() -> frozenset[str]:
    text = (TOP / "roles" / "health" / "vars" / "main.yml").read_text(encoding="utf-8")
    return frozenset({_READING, *(name for one in _yaml(text)["__health_defaults"] for name in one["checks"])})


def _hazards() -> Iterator[str]:
    """The problems that cluster_info can find: those in the code, and one for each abnormal state of a member."""
    yield from (f"member_{one.value}" for one in Standing if one not in (Standing.PRIMARY, Standing.STANDBY))
    for name in ("topology", "patroni"):
        path = TOP / "plugins" / "module_utils" / "cluster" / f"{name}_rules.py"
        yield from _HAZARD.findall(path.read_text(encoding="utf-8"))


def _modules(named: str = "*") -> Iterator[tuple[str, Module]]:
    for path in (TOP / "plugins" / "modules").glob(f"{named}.py"):
        text = _documentation(path)
        if text is not None:
            documentation = _yaml(text)
            fragments = documentation.get("extends_documentation_fragment", [])
            reads = any(str(one).endswith(".info_module") for one in fragments)
            yield path.stem, Module(frozenset(documentation.get("options", {})), reads)


def _documentation(path: Path) -> str | None:
    """The text of DOCUMENTATION. The module is not imported, because its libraries may be missing here."""
    for node in ast.parse(path.read_text(encoding="utf-8")).body:
        if isinstance(node, ast.Assign) and getattr(node.targets[0], "id", "") == "DOCUMENTATION":
            return str(ast.literal_eval(node.value))
    return None


def _units() -> Iterator[str]:
    """The systemd units that roles install, by file name, and the units of packages that tasks name."""
    for path in (TOP / "roles").rglob("*"):
        if path.suffix in (".yml", ".j2", ".py", ".service") and path.is_file():
            yield from unit_names(path.name)
            yield from unit_names(path.read_text(encoding="utf-8"))


def _references(document: t.Any) -> list[str]:
    found = document.get("references") if isinstance(document, dict) else None
    return [one for one in found if isinstance(one, str) and "://" not in one] if isinstance(found, list) else []


def _tests(document: t.Any) -> Iterator[str]:
    """All tests in a document. The document may be no valid runbook."""
    if isinstance(document, dict):
        for key, value in document.items():
            if key == "test" and isinstance(value, str):
                yield value
            yield from _tests(value)
    elif isinstance(document, list):
        for part in document:
            yield from _tests(part)


def _links(wanted: Iterable[str]) -> tuple[frozenset[str], frozenset[str]]:
    """The links whose target exists, and the links into a folder that is not installed here."""
    links = sorted(wanted)
    unseen = {link for link in links if not (TOP / link.partition("/")[0].partition("#")[0]).exists()}
    return frozenset(link for link in links if _leads(link)), frozenset(unseen)


def _leads(link: str) -> bool:
    path, _hash, anchor = link.partition("#")
    page = TOP / path
    return page.exists() and (not anchor or anchor in _anchors(page.read_text(encoding="utf-8").splitlines()))


def _anchors(lines: Sequence[str]) -> set[str]:
    return {slug(line.lstrip("#")) for line in lines if line.startswith("#")}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible notices an undefined variable only when its task runs, and many tasks run only in a rare emergency."""

from __future__ import annotations

import re
import typing as t
from pathlib import Path

import jinja2
import yaml

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inputs import LOADER, TOP, declared

BUILT_IN = {
    "dict", "group_names", "groups", "hostvars", "inventory_dir", "inventory_file", "inventory_hostname", "item",
    "lookup", "loop", "namespace", "now", "omit", "playbook_dir", "query", "range", "role_path", "undef",
}  # fmt: skip
#: From Ansible, from a job in AWX, and from the file of AWX's objects.
FOREIGN = ("ansible_", "awx_", "controller_")
#: A lookup or another template passes these to a file of a role's templates.
OF_TEMPLATES = {"repo", "suffix", "timer"}
CONDITIONS = ("when", "that", "until", "failed_when", "changed_when")
INCLUDES = ("ansible.builtin.include_tasks", "ansible.builtin.import_tasks", "ansible.builtin.import_playbook")
JINJA = jinja2.Environment(autoescape=False)


class Loader(LOADER):
    """Leaves out text with the tag !unsafe, which Ansible does not evaluate."""


Loader.add_constructor("!unsafe", lambda _loader, _node: "")


class Source:
    """The variables that one file reads, passes to what it includes, and sets for the rest of the run."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.reads, self.passes, self.sets, self.includes = set[str](), set[str](), set[str](), set[Path]()
        text = path.read_text(encoding="utf-8")
        content = text if path.suffix == ".j2" else yaml.load(text, Loader=Loader)
        if isinstance(content, dict):
            self.sets.update(content)
        for key, value in entries("", content):
            self._note(key, value)

    def _note(self, key: str, value: t.Any) -> None:
        if key in ("vars", "loop_var", "index_var"):
            self.passes.update(value if key == "vars" else [value])
        elif key in ("register", "ansible.builtin.set_fact", "ansible.builtin.add_host"):
            self.sets.update([value] if key == "register" else value)
        elif key in INCLUDES:
            pattern = re.sub("{{.*}}", "*", value if isinstance(value, str) else value["file"])
            self.includes.update(path.resolve() for path in self.path.parent.glob(pattern))
        if isinstance(value, str):
            self.reads |= read_by("{{ " + value + " }}" if key in CONDITIONS and "{{" not in value else value)


def entries(key: str, value: t.Any) -> t.Iterator[tuple[str, t.Any]]:
    """Each value at any depth, with the nearest key above it."""
    yield key, value
    if isinstance(value, (dict, list)):
        for inner in value.items() if isinstance(value, dict) else ((key, one) for one in value):
            yield from entries(*inner)


def read_by(template: str) -> set[str]:
    if "{" not in template:
        return set()
    tree = JINJA.parse(template)
    names = list(tree.find_all(jinja2.nodes.Name))
    own = [*(one for one in names if one.ctx != "load"), *tree.find_all(jinja2.nodes.Macro)]
    return {one.name for one in names} - {one.name for one in own}


def undefined(sources: list[Source]) -> dict[str, set[str]]:
    """By file, the names that neither a user, a task, a role nor an include can have defined."""
    anywhere = BUILT_IN.union(declared().options, declared().results, *(one.sets for one in sources))

    def passed_to(source: Source, seen: tuple[Source, ...] = ()) -> set[str]:
        if source.path.is_relative_to(TOP / "roles"):
            return OF_TEMPLATES.union(*(one.passes for one in sources))
        callers = [one for one in sources if source.path in one.includes and one not in seen]
        return source.passes.union(*(passed_to(one, (*seen, source)) for one in callers))

    def missing(source: Source) -> set[str]:
        # A template that is passed on is evaluated where it is used.
        below = (one.passes for one in sources if one.path in source.includes)
        names = source.reads.difference(anywhere, passed_to(source), *below)
        return {name for name in names if not name.startswith(FOREIGN)}

    return {str(one.path): names for one in sources if (names := missing(one))}


def test_each_variable_of_a_template_is_defined_somewhere() -> None:
    paths = [
        *TOP.glob("playbooks/**/*.yml"),
        *TOP.glob("roles/*/[dhtv]*/**/*.yml"),
        *TOP.glob("roles/*/templates/*.j2"),
    ]
    data = [*TOP.glob("playbooks/**/*.meta.yml"), *TOP.glob("playbooks/runbooks/*/runbook.yml")]
    assert undefined([Source(path) for path in paths if path not in data and path.name != "steps.yml"]) == {}


def test_a_variable_of_another_playbook_defines_nothing(tmp_path: Path) -> None:
    files = {
        "caller.yml": [{"vars": {"passed": 1}, "tasks": [{INCLUDES[0]: "steps.yml", "register": "kept"}]}],
        "other.yml": [{"vars": {"foreign": 1}}],
        "steps.yml": [{"when": ["passed and kept", "foreign"], "msg": "{% set own = 1 %}{{ own ~ misspelt }}"}],
    }
    for name, content in files.items():
        (tmp_path / name).write_text(yaml.safe_dump(content))
    assert list(undefined([Source(tmp_path / name) for name in files]).values()) == [{"foreign", "misspelt"}]

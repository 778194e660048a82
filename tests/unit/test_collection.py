# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for every role, module and playbook."""

from __future__ import annotations

import ast
import os
import re
import shutil
import subprocess
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from ansible import constants
from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible.vars.reserved import get_reserved_names
from packaging.requirements import Requirement

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import functions_rules

TOP = Path(__file__).resolve().parents[2]
COLLECTION = "fraiseql.resilience"
ROLES = sorted(path for path in (TOP / "roles").glob("*") if path.is_dir())
MODULES = sorted(path for path in (TOP / "plugins" / "modules").glob("*.py") if path.stem != "__init__")
PLAYBOOKS = sorted(
    path
    for one in ("playbooks", "playbooks/practice/drills")
    for path in (TOP / one).glob("*.yml")
    if path.suffixes == [".yml"]
)
#: Files that a user's machine needs. The other files of the repository may be missing there.
RUNS = ("meta", "plugins", "roles", "playbooks")
#: Playbooks that can interrupt the service or destroy data.
DESTRUCTIVE = {
    "configure", "switchover", "failover", "failback", "rejoin", "restore", "restore_commit", "repository_restore",
    "controls", "retire_repository_key", "rotate_certificates", "rotate_passwords",
    "rotate_repository_key", "practice/training/start_training", "adoption_undo",
} | {
    f"practice/drills/{path.stem}"
    for path in (TOP / "playbooks" / "practice" / "drills").glob("*.yml")
    if path.stem not in ("abort", "begin", "unknown")
}  # fmt: skip
#: Keys of a play or a block that contain a list of tasks.
TASK_LISTS = ("pre_tasks", "tasks", "post_tasks", "handlers", "block", "rescue", "always")

#: Keywords that include another file, by a path relative to the including file.
TAKES_IN = ("ansible.builtin.import_playbook", "ansible.builtin.import_tasks", "ansible.builtin.include_tasks")


def ids(path: Path) -> str:
    return path.stem


def load(path: Path) -> t.Any:
    return yaml.safe_load(path.read_text(encoding="utf-8"))


class Tagged(yaml.SafeLoader):
    """Reads values with a tag, such as !unsafe, as if they were empty."""


Tagged.add_multi_constructor("!", lambda *_value: None)


def running_files(*suffixes: str) -> list[Path]:
    return [
        path
        for folder in RUNS
        for path in sorted((TOP / folder).rglob("*"))
        if path.is_file() and path.suffix in suffixes and "__pycache__" not in path.parts
    ]


def tasks_of(items: t.Any) -> t.Iterator[dict[str, t.Any]]:
    """Return every play and task in ``items``, including those in blocks."""
    for item in items or []:
        if not isinstance(item, dict):
            continue
        yield item
        for key in TASK_LISTS:
            yield from tasks_of(item.get(key))


def task_files() -> list[Path]:
    return [
        path
        for path in running_files(".yml")
        if path.is_relative_to(TOP / "playbooks") or path.parent.name in {"tasks", "handlers"}
    ]


# Roles ---------------------------------------------------------------------------------------------------------------


def main_spec(role: Path) -> dict[str, t.Any]:
    options: dict[str, t.Any] = load(role / "meta" / "argument_specs.yml")["argument_specs"]["main"].get("options", {})
    return options


def defaults(role: Path) -> dict[str, t.Any]:
    path = role / "defaults" / "main.yml"
    return (load(path) or {}) if path.exists() else {}


@pytest.mark.parametrize("role", ROLES, ids=ids)
def test_default_values_match_their_specification(role: Path) -> None:
    specified = {name: option["default"] for name, option in main_spec(role).items() if "default" in option}
    assert specified == defaults(role)


@pytest.mark.parametrize("role", ROLES, ids=ids)
def test_each_variable_has_a_type_a_description_and_a_comment(role: Path) -> None:
    for name, option in main_spec(role).items():
        assert option.get("type"), name
        assert option.get("description"), name
    lines = (role / "defaults" / "main.yml").read_text(encoding="utf-8").splitlines() if defaults(role) else []
    for above, line in zip(["", *lines], lines, strict=False):
        if re.match(r"[a-z_]+:", line):
            assert above.startswith("#") or " # " in line, f"{line}: no comment says what it is, with its unit"


@pytest.mark.parametrize("role", ROLES, ids=ids)
def test_variables_begin_with_the_name_of_their_role(role: Path) -> None:
    """This includes variables that tasks set. Variables that several roles share begin with ``resilience_``."""
    own = "resilience_" if role.name == "cluster" else f"{role.name}_"
    assert [name for name in defaults(role) if not name.startswith(own)] == []
    made = {name for path in (role / "tasks").glob("*.yml") for task in tasks_of(load(path)) for name in made_by(task)}
    # Ansible defines the connection variables.
    allowed = (
        own,
        f"_{own}",
        f"__{own}",
        "resilience_",
        "ansible_become",
        "ansible_no_target_syslog",
        "ansible_pipelining",
    )
    assert sorted(name for name in made if not name.startswith(allowed)) == []


def made_by(task: dict[str, t.Any]) -> t.Iterator[str]:
    """Return the variables that exist during or after a task."""
    if "register" in task:
        yield task["register"]
    yield from (name for name in task.get("ansible.builtin.set_fact", {}) if name != "cacheable")
    if not any(key in task for key in ("ansible.builtin.include_role", "ansible.builtin.import_role")):
        yield from task.get("vars", {})


@pytest.mark.parametrize("role", ROLES, ids=ids)
def test_secrets_have_no_default_and_are_not_logged(role: Path) -> None:
    for name, option in main_spec(role).items():
        if re.search(r"(password|passphrase|secret|s3_key)$", name):
            assert "default" not in option, name
            assert option.get("no_log") is True, name


@pytest.mark.parametrize("role", ROLES, ids=ids)
@pytest.mark.parametrize("heading", ["Outcome", "Idempotent", "Atomic", "Roll-back"])
def test_readme_says(role: Path, heading: str) -> None:
    assert re.search(rf"^## {heading}$", (role / "README.md").read_text(encoding="utf-8"), re.MULTILINE)


@pytest.mark.parametrize("role", ROLES, ids=ids)
def test_galaxy_can_describe_the_role(role: Path) -> None:
    assert load(role / "meta" / "main.yml")["galaxy_info"]["description"]


# Modules -------------------------------------------------------------------------------------------------------------


def documentation(module: Path) -> dict[str, str]:
    """Return the three documentation strings of a module, by name."""
    found = {}
    for node in ast.parse(module.read_text(encoding="utf-8")).body:
        if isinstance(node, ast.Assign) and isinstance(node.targets[0], ast.Name):
            name = node.targets[0].id
            if name in {"DOCUMENTATION", "EXAMPLES", "RETURN"} and isinstance(node.value, ast.Constant):
                found[name] = str(node.value.value)
    return found


@pytest.mark.parametrize("module", MODULES, ids=ids)
def test_module_is_documented(module: Path) -> None:
    found = documentation(module)
    assert set(found) == {"DOCUMENTATION", "EXAMPLES", "RETURN"}
    fragments = yaml.safe_load(found["DOCUMENTATION"]).get("extends_documentation_fragment", [])
    known = {f"{COLLECTION}.attributes", f"{COLLECTION}.attributes.info_module"}
    assert known & set([fragments] if isinstance(fragments, str) else fragments), "check_mode, diff_mode, idempotent"
    assert any(f"{COLLECTION}.{module.stem}" in example for example in yaml.safe_load(found["EXAMPLES"]))
    assert yaml.safe_load(found["RETURN"])


@pytest.mark.parametrize("module", MODULES, ids=ids)
def test_modules_that_only_read_have_a_name_with_info(module: Path) -> None:
    """Exceptions: confirmation and require return nothing, they only refuse."""
    reads = "fraiseql.resilience.attributes.info_module" in module.read_text(encoding="utf-8")
    assert reads == (module.stem.endswith("_info") or module.stem in ("confirmation", "require"))


@pytest.mark.parametrize("role", ROLES, ids=ids)
def test_each_notified_handler_exists(role: Path) -> None:
    handlers = [task for path in (role / "handlers").glob("*.yml") for task in load(path)]
    known = {name for one in handlers for name in [one.get("name"), *listed(one.get("listen"))]}
    told = [
        name
        for path in (role / "tasks").glob("*.yml")
        for task in tasks_of(load(path))
        for name in listed(task.get("notify"))
    ]
    # A template has the names of its handlers in quotes.
    named = {name for one in told for name in (re.findall(r"'([A-Z][^']+)'", one) if "{{" in one else [one])}
    assert named - known == set()


def listed(value: t.Any) -> list[str]:
    return value if isinstance(value, list) else [value] if value else []


@pytest.mark.parametrize("module", MODULES, ids=ids)
def test_module_has_a_unit_test(module: Path) -> None:
    assert list((TOP / "tests" / "unit" / "plugins").rglob(f"test_{module.stem.removesuffix('_info')}*.py"))


@pytest.mark.parametrize("module", MODULES, ids=ids)
def test_modules_write_readable_files_with_a_strict_umask(module: Path) -> None:
    """Otherwise, PostgreSQL and the agents could not read files that a module writes as root."""
    functions = [
        node for node in ast.parse(module.read_text(encoding="utf-8")).body if isinstance(node, ast.FunctionDef)
    ]
    for main in [function for function in functions if function.name == "main"]:
        assert ast.unparse(main.body[0]).removeprefix("command.") == "set_common_umask()"


@pytest.mark.parametrize("path", sorted((TOP / "plugins" / "filter").glob("*.py")), ids=lambda path: path.stem)
def test_filters_import_the_collection_only_when_they_are_called(path: Path) -> None:
    """A task that uses one filter loads the files of all filters. With their imports, that takes half a second."""
    imports = [node for node in ast.parse(path.read_text(encoding="utf-8")).body if isinstance(node, ast.ImportFrom)]
    assert [node.module for node in imports if COLLECTION in str(node.module)] == []


def test_every_module_is_in_the_action_group() -> None:
    group = load(TOP / "meta" / "runtime.yml")["action_groups"]["resilience"]
    assert group == [module.stem for module in MODULES]


def test_advice_of_every_module_is_completed_on_the_control_node() -> None:
    """Modules with their own action plugin do this there."""
    own = {path.stem for path in (TOP / "plugins" / "action").glob("*.py")}
    routed = load(TOP / "meta" / "runtime.yml")["plugin_routing"]["modules"]
    action = {"action_plugin": f"{COLLECTION}.require"}
    assert routed == {module.stem: action for module in MODULES if module.stem not in own}


# Playbooks and tasks -------------------------------------------------------------------------------------------------


def test_delegated_tasks_name_a_host_even_when_they_are_skipped() -> None:
    """Ansible reads ``delegate_to`` before ``when``, and fails if it is empty."""
    empty = []
    for path in task_files():
        for task in tasks_of(load(path)):
            host = re.fullmatch(r"\{\{ ([\w.]+) \}\}", str(task.get("delegate_to", "")))
            if host and f"{host[1]} is not none" in str(task.get("when", "")):
                empty.append(f"{path.relative_to(TOP)}: {task['name']}")
    assert empty == []


@pytest.mark.parametrize("path", task_files(), ids=lambda path: str(path.relative_to(TOP)))
def test_no_task_waits_for_input_or_ignores_errors(path: Path) -> None:
    for item in tasks_of(load(path)):
        label = item.get("name", item)
        assert "vars_prompt" not in item, label
        assert not {"pause", "ansible.builtin.pause"} & set(item), label
        assert "ignore_errors" not in item, label


def test_task_files_include_no_file_whose_name_a_playbook_has() -> None:
    """Ansible looks for an included file beside the playbook first, and would include the playbook."""
    playbooks = {path.name for path in (TOP / "playbooks").rglob("*.yml") if "tasks" not in path.parts}
    files = list((TOP / "playbooks").glob("**/tasks/**/*.yml"))
    included = {
        name for path in files for name in re.findall(r"include_tasks: (\S+)", path.read_text(encoding="utf-8"))
    }
    assert len(included) > 10
    assert not included & playbooks


def reached(items: t.Any, *way: Path, fatal: bool) -> t.Iterator[tuple[dict[str, t.Any], bool]]:
    """Return the tasks of plays, also those of included files and roles, each with its any_errors_fatal.

    :param way: the file of these items, and the files that lead to it. A file may include itself.
    """
    for item in items or []:
        include = item.get("ansible.builtin.include_tasks") or item.get("ansible.builtin.import_tasks") or {}
        include = {"file": include} if isinstance(include, str) else include
        role = item.get("ansible.builtin.include_role") or item.get("ansible.builtin.import_role") or {}
        own = {**item, **include.get("apply", {}), **role.get("apply", {})}.get("any_errors_fatal", fatal)
        yield item, own
        roles = [{"name": one["role"] if isinstance(one, dict) else one} for one in item.get("roles", [])]
        files = [way[0].parent / include.get("file", "")] + [
            TOP / "roles" / one["name"].split(".")[-1] / "tasks" / one.get("tasks_from", "main.yml")
            for one in [*roles, *filter(None, [role])]
        ]
        for path in filter(Path.is_file, {path.resolve() for path in files} - set(way)):
            yield from reached(load(path), path, *way, fatal=own)
        for key in TASK_LISTS:
            yield from reached(item.get(key), *way, fatal=own)


def test_a_tolerated_error_of_one_host_ends_no_other_host() -> None:
    """With any_errors_fatal, Ansible drops the other hosts without a word, and the run goes on without them."""

    def tolerates(task: dict[str, t.Any]) -> bool:
        last = task.get("rescue", [{}])[-1]
        fails = "ansible.builtin.fail" in last or last.get(f"{COLLECTION}.require", {}).get("that") is False
        return task.get("ignore_unreachable") is True or ("rescue" in task and not fails)

    found = [
        f"{play['name']}: {task['name']}"
        for path in task_files()
        if "tasks" not in path.parts and isinstance(plays := load(path), list)
        for play in plays
        if play.get("any_errors_fatal") and play.get("serial") != 1
        for task, fatal in reached([play], path, fatal=False)
        if fatal and tolerates(task)
    ]
    assert not found, "\n".join(found)


def test_each_included_file_exists() -> None:
    """Ansible looks for the file of include_tasks only when it runs that task, which may be in a disaster."""
    missing = []
    for path in task_files():
        for given in (task[key] for task in tasks_of(load(path)) for key in TAKES_IN if key in task):
            name = given["file"] if isinstance(given, dict) else given
            if not name.startswith("{{") and not any(path.parent.glob(re.sub(r"{{.*?}}", "*", name))):
                missing.append(f"{path.relative_to(TOP)}: {name}")
    assert missing == []


def test_output_of_commands_contains_no_text_of_the_login() -> None:
    """``raw`` also returns text of sudo and su. Use the module shell_info instead."""
    mixing = [path for path in task_files() if any("ansible.builtin.raw" in task for task in tasks_of(load(path)))]
    assert mixing == []
    calls = [path for path in running_files(".py") if "_low_level_execute_command" in path.read_text(encoding="utf-8")]
    assert sorted(path.name for path in calls) == ["piped.py", "require.py", "shell.py"]


def strings(value: t.Any) -> t.Iterator[str]:
    if isinstance(value, dict):
        value = [*value, *value.values()]
    if isinstance(value, list):
        for one in value:
            yield from strings(one)
    elif isinstance(value, str):
        yield value


def test_replacements_name_their_groups_as_ansible_reads_them() -> None:
    # Ansible doubles each backslash between {{ and }}, but not between {% and %}. There, Jinja reads \1 as a character.
    wrong = [
        (path.name, part)
        for path in running_files(".yml")
        for text in strings(yaml.load(path.read_text(encoding="utf-8"), Loader=Tagged))
        for part in re.findall(r"{{.*?}}|{%.*?%}", text, re.DOTALL)
        if re.search(r"(?<!\\)\\\\\d" if part.startswith("{{") else r"(?<!\\)\\\d", part)
    ]
    assert wrong == []


def test_tasks_become_no_other_user_than_root() -> None:
    """A login may only be allowed to become root, and su asks for the other user's password."""
    assert [path for path in task_files() if any("become_user" in task for task in tasks_of(load(path)))] == []


#: Actions of ansible.builtin that need no connection.
ON_CONTROL_NODE = {
    "add_host", "assert", "debug", "fail", "group_by", "import_playbook", "import_role", "import_tasks", "include_role",
    "include_tasks", "include_vars", "meta", "set_fact", "set_stats", "validate_argument_spec",
}  # fmt: skip


def connects(task: dict[str, t.Any]) -> bool:
    """Whether the task runs a module, and not only code on the control node."""
    for key in task:
        collection, _dot, name = key.rpartition(".")
        if collection == COLLECTION:
            return not (TOP / "plugins" / "action" / f"{name}.py").exists()
        if collection:
            return collection != "ansible.builtin" or name not in ON_CONTROL_NODE
    return False


def become_root_here(items: t.Any, *, here: bool = False) -> t.Iterator[str]:
    """Return the names of tasks that would become root on the control node, as on the hosts."""
    for item in items if isinstance(items, list) else []:
        where = item.get("delegate_to", item.get("hosts"))
        local = here if where is None else where == "localhost"
        if item.get("vars", {}).get("ansible_become") is False or "become" in item:
            continue
        if local and connects(item):
            yield item["name"]
        for key in TASK_LISTS:
            yield from become_root_here(item.get(key), here=local)


@pytest.mark.parametrize("path", task_files(), ids=lambda path: str(path.relative_to(TOP)))
def test_tasks_on_the_control_node_do_not_become_root(path: Path) -> None:
    """The control node may have no sudo, or another password. So this must also work with --become for all hosts."""
    if path.name not in {"lab_up.yml", "lab_down.yml"}:
        assert list(become_root_here(load(path))) == []


def opened(path: Path) -> t.Iterator[dict[str, t.Any]]:
    """Return the tasks of a playbook in order, including those of included files."""
    for item in tasks_of(load(path)):
        yield item
        for key in TAKES_IN:
            name = item.get(key)
            if isinstance(name, str) and (path.parent / name).exists():
                yield from opened(path.parent / name)


@pytest.mark.parametrize("name", sorted(DESTRUCTIVE))
def test_destructive_playbooks_first_check_confirmation_and_approvals(name: str) -> None:
    around = {"hosts", "block", *TAKES_IN}
    # Read only the first ones, because a file may include itself.
    acts = (item for item in opened(TOP / "playbooks" / f"{name}.yml") if not around & set(item))
    assert f"{COLLECTION}.confirmation" in next(acts)
    # The observer checks an approval, so it is chosen first.
    reading = {f"{COLLECTION}.shell_info", f"{COLLECTION}.confirmation", "ansible.builtin.debug"}
    reading.add("ansible.builtin.set_fact")
    assert f"{COLLECTION}.approval" in next(item for item in acts if reading.isdisjoint(item))


def named_by(part: t.Any) -> t.Iterator[str]:
    """Return the variables that a part of a playbook or of a role's tasks sets."""
    if isinstance(part, dict):
        for key, value in part.items():
            if key in ("vars", "ansible.builtin.set_fact") and isinstance(value, dict):
                yield from value
            elif key in ("register", "loop_var", "index_var"):
                yield str(value)
            yield from named_by(value)
    elif isinstance(part, list):
        for one in part:
            yield from named_by(one)


def test_no_variable_causes_a_warning_of_ansible() -> None:
    """Each warning costs the reader time during an incident."""
    files = [path for path in running_files(".yml") if path.parts[len(TOP.parts)] in ("playbooks", "roles")]
    read = {path: yaml.safe_load(path.read_text(encoding="utf-8").replace("!unsafe", "")) for path in files}
    found = {f"{path.relative_to(TOP)}: {name}" for path, parts in read.items() for name in named_by(parts)}
    assert [one for one in sorted(found) if one.rpartition(" ")[2] in get_reserved_names()] == []


def test_no_play_names_a_group_that_may_be_missing(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Ansible warns of a pattern without a match. Gateways are optional, and plays make other groups at run time."""
    monkeypatch.setattr(constants, "HOST_PATTERN_MISMATCH", "error")
    hosts = tmp_path / "inventory.yml"
    functions = ("members", "observers", "repositories", functions_rules.BACKUPS)
    names = [*functions, *(functions_rules.group_of(name, "all") for name in (*functions, functions_rules.OBSERVER))]
    groups = {name: {"hosts": {name: {}}} for name in names}
    hosts.write_text(yaml.safe_dump(groups), encoding="utf-8")
    inventory = InventoryManager(DataLoader(), [str(hosts)])
    known = {"groups": inventory.get_groups_dict(), "resilience_cluster": "all"}
    wrong = []
    for path in sorted((TOP / "playbooks").rglob("*.yml")):
        for play in tasks_of(load(path)):
            if "hosts" in play and not {"application_crashed", "gateway_down"} & set(path.parts):
                named = [play["hosts"]] if isinstance(play["hosts"], str) else play["hosts"]
                patterns = [Templar(DataLoader(), known).template(trust_as_template(one)) for one in named]
                try:
                    inventory.get_hosts(patterns if len(patterns) > 1 else patterns[0])
                except AnsibleError as error:
                    wrong.append(f"{path.relative_to(TOP)}: {play['name']}: {error}")
    assert wrong == []


def test_dependencies_match_the_used_collections() -> None:
    """galaxy.yml lists exactly the collections that tasks use, and docs/dependencies.md explains each.

    Only the playbook awx needs awx.awx.
    """
    called = set()
    for path in task_files():
        for item in tasks_of(load(path)):
            called |= {match[1] for key in item if (match := re.fullmatch(r"(\w+\.\w+)\.\w+", key))}
    called -= {"ansible.builtin", COLLECTION}
    dependencies = load(TOP / "galaxy.yml")["dependencies"]
    assert set(dependencies) == called - {"awx.awx"}
    asked = {entry["name"]: entry["version"] for entry in load(TOP / "requirements.yml")["collections"]}
    assert asked == dependencies
    explained = (TOP / "docs" / "dependencies.md").read_text(encoding="utf-8")
    assert [name for name in sorted(called) if f"`{name}`" not in explained] == []


def test_an_execution_environment_gets_ranges_instead_of_pins() -> None:
    """Two collections with different pins cannot be in one execution environment."""
    needs = load(TOP / "meta" / "execution-environment.yml")["dependencies"]
    lines = (TOP / needs["python"]).read_text(encoding="utf-8").splitlines()
    asked = [Requirement(line) for line in lines if not line.startswith("#")]
    assert [str(one) for one in asked if {part.operator for part in one.specifier} != {">="}] == []
    imported = {"boto3": "plugins/module_utils/repository/s3.py", "openfeature": "plugins/filter/flags_problem.py"}
    for package, path in imported.items():
        assert re.search(rf"^ +(import|from) {package}\b", (TOP / path).read_text(encoding="utf-8"), re.MULTILINE)
        assert [one.name for one in asked if one.name.startswith(package)], package
    assert (TOP / needs["system"]).exists()


# The collection as a whole -------------------------------------------------------------------------------------------


def committed_files() -> list[Path]:
    command = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    names = subprocess.run(command, cwd=TOP, check=True, capture_output=True, text=True).stdout.split("\0")
    return [TOP / name for name in names if name and (TOP / name).is_file()]


def test_installed_files_read_nothing_that_is_not_installed() -> None:
    left_out = "(?:records/drills|tests|extensions)/"
    reads = re.compile(rf"""["'](?:\.\./)*{left_out}|\.\./{left_out}""")
    files = running_files(".yml", ".py", ".j2", ".sh")
    assert files
    assert [str(path.relative_to(TOP)) for path in files if reads.search(path.read_text(encoding="utf-8"))] == []


def test_no_file_contains_a_path_of_a_developers_machine() -> None:
    places = re.compile(rb"/(?:work|farm)/(?:main|shared|\.)|/home/\w+/|/root/\.pyenv")
    files = committed_files()
    assert files
    assert [str(path.relative_to(TOP)) for path in files if places.search(path.read_bytes())] == []


def test_python_and_programs_carry_the_licence() -> None:
    files = [path for path in committed_files() if path.suffix == ".py" and path.stat().st_size]
    # Without "SPDX-", because `reuse lint` reads each such line as a licence.
    missing = [path for path in files if "License-Identifier: GPL-3.0-or-later\n" not in path.read_text("utf-8")]
    assert [str(path.relative_to(TOP)) for path in missing] == []


def test_first_lines_and_execute_bits_agree() -> None:
    """Modules have neither. A program for hosts names the host's own Python. No other file can be executed."""
    for path in committed_files():
        first = path.read_bytes().split(b"\n", 1)[0].decode("utf-8", "replace")
        name = str(path.relative_to(TOP))
        if name.startswith("plugins/"):
            allowed = {"#!/usr/bin/python"} if name.startswith("plugins/modules/") else set()
            assert not os.access(path, os.X_OK), name
        elif name.startswith("roles/"):
            allowed = {"#!/usr/bin/python3", "#!/usr/bin/python3 -IS", "#!/bin/sh", "#!/usr/bin/env bash"}
        else:
            allowed = {"#!/usr/bin/python3", "#!/usr/bin/env python3", "#!/usr/bin/env bash"}
        assert not first.startswith("#!") or first in allowed, f"{name}: {first}"
        assert first.startswith("#!") or not os.access(path, os.X_OK), f"{name} can be executed, but by what?"


def test_playbooks_load_with_only_the_installed_files(tmp_path: Path) -> None:
    """They need nothing but meta/, plugins/, roles/ and playbooks/, and call nothing that does not exist."""
    alone = tmp_path / "ansible_collections" / "fraiseql" / "resilience"
    for folder in RUNS:
        shutil.copytree(TOP / folder, alone / folder, ignore=shutil.ignore_patterns("__pycache__"))
    shutil.copy(TOP / "galaxy.yml", alone)
    command = [str(Path(sys.executable).parent / "ansible-playbook"), "--syntax-check", "-i", "localhost,"]
    command += ["-e", "resilience_cluster=all", "-e", "resilience_scenario=replay_paused"]
    names = [playbook.relative_to(TOP / "playbooks").with_suffix("") for playbook in PLAYBOOKS]
    command += [".".join([COLLECTION, *name.parts]) for name in names]
    environment = {
        "PATH": "/usr/bin:/bin",
        "ANSIBLE_COLLECTIONS_PATH": str(tmp_path),
        "ANSIBLE_HOME": str(tmp_path / "home"),
    }
    answer = subprocess.run(
        command, check=False, cwd=tmp_path, env={**environment, "LC_ALL": "C.UTF-8"}, capture_output=True, text=True
    )
    assert answer.returncode == 0, answer.stderr
    assert str(TOP / "playbooks") not in answer.stdout + answer.stderr


def within(task: dict[str, t.Any]) -> list[dict[str, t.Any]]:
    return [inner for key in TASK_LISTS for inner in tasks_of(task.get(key))]


def hosts_asked_for_in_vain(path: Path) -> t.Iterator[str]:
    """Return tasks whose ``delegate_to`` fails if an earlier task was skipped.

    Ansible also evaluates it for skipped tasks.
    """
    for block in tasks_of(load(path)):
        if "when" not in block:
            continue
        inner = within(block)
        unmade = {task["register"] for task in inner if "register" in task}
        for task in inner:
            words = set(re.findall(r"[a-z_]+", task.get("delegate_to", "")))
            if words & unmade and "default" not in words:
                yield f"{task['name']}: {task['delegate_to']}"


@pytest.mark.parametrize("path", task_files(), ids=lambda path: str(path.relative_to(TOP)))
def test_skipped_tasks_do_not_delegate_to_an_undefined_host(path: Path) -> None:
    assert list(hosts_asked_for_in_vain(path)) == []


def test_no_program_needs_what_pgbackrest_2_60_has_removed() -> None:
    files = [*(TOP / "plugins").rglob("*.py"), *(TOP / "roles").glob("*/files/*.*"), *TOP.glob("roles/*/tasks/*.yml")]
    removed = re.compile(r"repo-put|--cipher-pass|PGBACKREST_CIPHER_PASS")
    assert [path for path in files if removed.search(path.read_text(encoding="utf-8", errors="replace"))] == []

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Code that may run as root must change files through owned_files. Exceptions need a reason here."""

from __future__ import annotations

import ast
import re
import typing as t
from pathlib import Path

import pytest
import yaml

TOP = Path(__file__).resolve().parents[2]
CODE = sorted(path for place in ("plugins/module_utils", "plugins/modules") for path in (TOP / place).rglob("*.py"))
PROGRAMS = sorted(path for path in (TOP / "roles").glob("*/files/*.py"))
#: Without tasks of the lab, whose files are on the user's own machine.
TASKS = sorted(
    path
    for pattern in ("roles/*/tasks/*.yml", "roles/*/handlers/*.yml", "playbooks/**/*.yml")
    for path in TOP.glob(pattern)
    if "lab" not in re.split(r"[/_]", str(path.relative_to(TOP)))
)

#: Functions of ``os`` and ``shutil`` that change files.
FUNCTIONS = {
    "chmod", "chown", "copy", "copy2", "copyfile", "copymode", "copystat", "copytree", "lchown", "link", "makedirs",
    "mkdir", "mkfifo", "mknod", "move", "remove", "removedirs", "rename", "renames", "replace", "rmdir", "rmtree",
    "symlink", "truncate", "unlink", "utime",
}  # fmt: skip
#: Methods of a path that change files. ``replace`` with one argument is a path's method, not a string's.
METHODS = {
    "chmod", "hardlink_to", "lchmod", "mkdir", "rename", "rmdir", "symlink_to", "touch", "unlink", "write_bytes",
    "write_text",
}  # fmt: skip
FLAGS = {"O_APPEND", "O_CREAT", "O_RDWR", "O_TRUNC", "O_WRONLY"}

AS_OWNER = re.compile(r"owned_files\.as_(owner|user)\(")

OWNER = "all callers act as the owner, by owned_files.as_user"
SERVICE = "the service that runs it is the owner"
OWN_FOLDER = "in a temporary directory that it has just made"
CONTROL_NODE = "the user of the control node writes his own evidence"
RUN = "in /run, which only root can change"
#: Files that may change other files directly, with the reason.
EXCEPTIONS = {
    "plugins/module_utils/core/clock.py": RUN,
    "plugins/module_utils/incident/receiver_trial.py": OWN_FOLDER,
    "plugins/module_utils/incident/response/evidence_facts.py": SERVICE,
    "plugins/module_utils/incident/response/phones.py": SERVICE,
    "plugins/module_utils/incident/response/response.py": SERVICE,
    "plugins/module_utils/recovery/diverged.py": RUN,
    "plugins/module_utils/recovery/receiver_fork.py": SERVICE,
    "plugins/module_utils/recovery/reused_data.py": OWNER,
    "plugins/module_utils/repository/waldump.py": OWN_FOLDER,
    "plugins/module_utils/backup/scratch.py": OWNER,
    "plugins/module_utils/backup/scratch_server.py": OWNER,
    "plugins/module_utils/tables/extraction.py": OWNER,
    "plugins/module_utils/tables/mistakes.py": OWNER,
    "plugins/module_utils/tables/served_copy.py": f"in folders that only root can change; elsewhere, {OWNER}",
    "plugins/module_utils/core/command.py": "the log of a scratch server, whose caller acts as the owner",
    "plugins/module_utils/evidence/bundle.py": CONTROL_NODE,
    "plugins/module_utils/evidence/signature.py": CONTROL_NODE,
    "plugins/module_utils/evidence/timeline.py": CONTROL_NODE,
    "plugins/module_utils/cluster/operation_lock.py": RUN,
    "plugins/module_utils/core/owned_files.py": "it acts as the owner",
    "plugins/module_utils/recovery/receiver_rows.py": OWNER,
    "plugins/module_utils/backup/verified_copy.py": OWNER,
    "roles/gateway/files/hold_clients.py": "on gateways, the directory of the state belongs to root",
    "roles/gateway/files/try_haproxy.py": OWN_FOLDER,
    "roles/gateway/files/try_pgbouncer.py": OWN_FOLDER,
    "roles/lab/files/compile_once.py": "in the home directory of root",
    "roles/observer/files/api_probe.py": SERVICE,
    "roles/observer/files/probe.py": SERVICE,
    "roles/patroni/files/switch_when_drained.py": SERVICE,
    "roles/postgresql/files/try_postgresql.py": "it runs as the user postgres, in its own folder",
    "roles/pgbackrest/files/receive_wal.py": SERVICE,
    "roles/pgbackrest/files/restore_wal.py": "PostgreSQL runs it",
    "roles/replication/files/armed_state.py": SERVICE,
    "roles/replication/files/promote_when_shut_down.py": SERVICE,
    "roles/replication/files/stop_when_drained.py": SERVICE,
}


def opens_to_write(call: ast.Call, position: int) -> bool:
    given = [*call.args[position : position + 1], *(word.value for word in call.keywords if word.arg == "mode")]
    return any(isinstance(one, ast.Constant) and set(str(one.value)) & set("wax+") for one in given)


def changes_files(call: ast.Call) -> bool:
    function = call.func
    if isinstance(function, ast.Name):
        return function.id == "open" and opens_to_write(call, 1)
    if not isinstance(function, ast.Attribute):
        return False
    if isinstance(function.value, ast.Name) and function.value.id in ("os", "shutil"):
        flags = {node.attr for node in ast.walk(call) if isinstance(node, ast.Attribute)} & FLAGS
        return function.attr in FUNCTIONS or (function.attr == "open" and bool(flags))
    if function.attr == "open":
        return opens_to_write(call, 0)
    if function.attr == "replace":
        return len(call.args) == 1 and not call.keywords
    return function.attr in METHODS


def direct_writes(node: ast.AST) -> t.Iterator[str]:
    """Yield calls that change files, except in blocks that act as the owner."""
    for child in ast.iter_child_nodes(node):
        if isinstance(child, ast.With) and any(AS_OWNER.match(ast.unparse(item)) for item in child.items):
            continue
        if isinstance(child, ast.Call) and changes_files(child):
            yield f"line {child.lineno}: {ast.unparse(child)}"
        yield from direct_writes(child)


def found(path: Path) -> list[str]:
    return list(direct_writes(ast.parse(path.read_text(encoding="utf-8"))))


@pytest.mark.parametrize(
    "line",
    [
        "open(path, 'w')", "path.open(mode='ab')", "os.open(path, os.O_RDWR)", "os.replace(new, path)",
        "new.replace(path)", "shutil.chown(path, 'postgres')", "path.unlink()", "path.write_text('')",
    ],
)  # fmt: skip
def test_a_direct_write_is_found(line: str) -> None:
    assert list(direct_writes(ast.parse(line)))
    assert not list(direct_writes(ast.parse(f"with owned_files.as_owner(path):\n    {line}")))


def test_reading_a_file_is_no_direct_write() -> None:
    lines = "open(path)\npath.open('rb')\nos.open(path, os.O_RDONLY)\ntext.replace('a', 'b')\ntime.replace(tzinfo=utc)"
    assert not list(direct_writes(ast.parse(lines)))


def test_code_changes_files_as_their_owner() -> None:
    """If this fails, use owned_files.write, remove or make_directory, or ``with owned_files.as_owner(path)``."""
    writing = {str(path.relative_to(TOP)): found(path) for path in (*CODE, *PROGRAMS)}
    assert {name: calls for name, calls in writing.items() if calls and name not in EXCEPTIONS} == {}
    assert [name for name in EXCEPTIONS if not writing.get(name)] == [], "these need no exception any more"


# Tasks ---------------------------------------------------------------------------------------------------------------

LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
#: Modules that write as root, even through a link.
WRITING = ("assemble", "blockinfile", "copy", "file", "get_url", "lineinfile", "replace", "template", "unarchive")
#: Paths that only root can change.
OF_ROOT = re.compile(r"/etc/(?!postgresql/)|/usr/|/var/lib/fraiseql-resilience$")
#: By variable of a path: its default.
VARIABLES = {
    "{{ directory }}/": "/etc/fraiseql-resilience/tls",
    "{{ tls_directory }}": "/etc/fraiseql-resilience/tls",
    "{{ __responder_key }}": "/etc/fraiseql-resilience/responder.key",
    "{{ __fast_failover_key }}": "/etc/fraiseql-resilience/fast_failover.key",
}


def written_by_root(items: t.Any) -> t.Iterator[str]:
    """Yield the hosts' paths that tasks pass to these modules."""
    for item in items if isinstance(items, list) else []:
        if not isinstance(item, dict) or item.get("vars", {}).get("ansible_become") is False:
            continue
        for name in WRITING:
            given = item.get(f"ansible.builtin.{name}", {})
            place = given.get("dest", given.get("path"))
            if place is not None:
                yield from map(str, item["loop"] if place == "{{ item }}" else [place])
        for key in ("tasks", "pre_tasks", "post_tasks", "block", "rescue", "always"):
            yield from written_by_root(item.get(key))


def test_tasks_write_as_root_only_to_paths_of_root() -> None:
    """If this fails, use fraiseql.resilience.files, or owned_files with state absent."""
    written = {
        str(path.relative_to(TOP)): set(written_by_root(yaml.load(path.read_text(), Loader=LOADER))) for path in TASKS
    }
    wrong = {
        name: [place for place in places if not OF_ROOT.match(place) and not place.startswith(tuple(VARIABLES))]
        for name, places in written.items()
    }
    assert {name: places for name, places in wrong.items() if places} == {}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the declared inputs, and the variables that a run was given. Control node only."""

from __future__ import annotations

import contextlib
import functools
import typing as t
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

import yaml
from ansible.errors import AnsibleError
from ansible.parsing.vault import EncryptedString

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.declared_rules import Declared, Spec
from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.mistake_rules import PREFIX

COLLECTION: t.Final = "fraiseql.resilience"
TOP: t.Final = Path(__file__).resolve().parents[2]
PLAYBOOKS: t.Final = TOP / "playbooks"
IMPORTS: t.Final = ("import_playbook", "ansible.builtin.import_playbook")
#: The loader in C is ten times as fast, but it is not always installed.
LOADER: t.Final = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


@functools.cache
def declared() -> Declared:
    roles = {path.parts[-3]: _specs(path)["main"] for path in sorted(TOP.glob("roles/*/meta/argument_specs.yml"))}
    return Declared(
        playbooks=_specs_in(PLAYBOOKS),
        shared=_specs_in(PLAYBOOKS / "plays"),
        roles={name: spec.get("options", {}) for name, spec in roles.items()},
    )


def playbooks_of(files: Sequence[str], loader: t.Any) -> list[str]:
    """The collection's playbooks that a command line runs, also through a file that does nothing but import them.

    Empty if it runs anything else, which may need any input.
    """
    names = [name for file in files for name in _names(file, loader)]
    return names if set(names) <= declared().playbooks.keys() else []


def of_hosts(manager: t.Any, given: Mapping[str, t.Any]) -> list[dict[str, t.Any]]:
    """The inventory's variables for localhost and each host of the named cluster. Without a name, of all clusters.

    No template is evaluated, and an encrypted value is None.

    :param manager: Ansible's variable manager, before the first task.
    :param given: the extra variables.
    """
    inventory = manager._inventory
    group = inventory.groups.get(str(given.get("resilience_cluster")))
    found = []
    for host in [*(group.get_hosts() if group else inventory.hosts.values()), inventory.get_host("localhost")]:
        # If the run needs a file that cannot be read, Ansible says so itself.
        with contextlib.suppress(AnsibleError):
            variables = manager.get_vars(host=host, include_hostvars=False)
            found.append({str(name): readable(value) for name, value in variables.items() if name not in given})
    return [one for one in found if group or any(name.startswith(PREFIX) for name in one)]


def readable(value: t.Any) -> t.Any:
    """The value, or None if a part of it is encrypted. The vault's password may be missing."""
    return None if _is_encrypted(value) else value


def _is_encrypted(value: t.Any) -> bool:
    parts = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return isinstance(value, EncryptedString) or any(map(_is_encrypted, parts))


def _names(file: str, loader: t.Any) -> Iterator[str]:
    path = Path(file)
    if not path.is_file():
        yield file.removeprefix(f"{COLLECTION}.")
    elif path.resolve().parent == PLAYBOOKS:
        yield path.stem
    else:
        for play in loader.load_from_file(str(path.resolve())):
            imported = next((str(play[key]) for key in IMPORTS if key in play), "")
            # Variables of the import may pass any extra variable on.
            yield "" if "vars" in play else imported.removeprefix(f"{COLLECTION}.")


def _specs_in(folder: Path) -> dict[str, Spec]:
    return {name: spec for path in sorted(folder.glob("*.meta.yml")) for name, spec in _specs(path).items()}


def _specs(path: Path) -> dict[str, Spec]:
    return dict(yaml.load(path.read_text(encoding="utf-8"), Loader=LOADER)["argument_specs"])  # noqa: S506 - a SafeLoader

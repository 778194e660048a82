# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find variables that are misspelt, misplaced or of the wrong type. Ansible itself ignores them. Pure."""

from __future__ import annotations

import difflib
import re
import typing as t
from collections.abc import Collection, Iterator, Mapping, Sequence

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.module_utils.errors import UnsupportedError

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.declared_rules import Declared, Spec

Variables = Mapping[str, t.Any]

PREFIX: t.Final = "resilience_"
#: This variable lists the user's own names, which are then not checked.
OTHERS: t.Final = "resilience_other_variables"
#: One command line may confirm several playbooks, of which some only read.
CONFIRMATION: t.Final = "resilience_confirm"
TEMPLATE: t.Final = re.compile(r"\{[{%]")
#: If such a variable were ignored, the cluster would silently lack its second repository.
OF_STORES: t.Final = re.compile("pgbackrest_(s3_|repo2_)")
TYPES: t.Final = {"bool": "true or false", "dict": "a dictionary", "float": "a number", "int": "a whole number"}


def demand_localhost(name: str) -> None:
    """Playbooks keep their plans in variables of localhost. Under another name, later plays would find no hosts.

    :param name: the host that Ansible takes for localhost.
    :raises InputError: the inventory has such a host, for example 127.0.0.1.
    """
    if name != "localhost":
        raise InputError(
            f"the inventory has a host {name}, and Ansible takes it for the control node",
            next_step=f"add a host localhost with ansible_connection=local to the inventory, or rename {name}",
        )


def demand_correct(declared: Declared, playbooks: Sequence[str], given: Variables, hosts: Sequence[Variables]) -> None:
    """Check all variables of a run.

    :param playbooks: the playbooks that run. If this is empty, the input of any playbook is accepted.
    :param given: the extra variables.
    :param hosts: the inventory's variables of each host. Templates are not evaluated, and None is a hidden value.
    :raises InputError: names all mistakes, and never a value.
    """
    others = {name for variables in (given, *hosts) for name in _listed(variables.get(OTHERS))}
    typed = list(_of_command_line(declared, playbooks, _without(given, others)))
    # Most hosts repeat the variables of their groups.
    distinct = {(name, repr(value)): value for host in hosts for name, value in _without(host, others).items()}
    kept = [one for (name, _text), value in distinct.items() for one in _of_inventory(declared, name, value)]
    lines = [f"On the command line: {one}" for one in typed] + [f"In the inventory: {one}" for one in kept]
    if lines:
        raise InputError(
            "\n".join(dict.fromkeys(lines)),
            next_step=f"correct this, and run the playbook again. If a variable is your own, list it in {OTHERS}",
        )


def _of_command_line(declared: Declared, playbooks: Sequence[str], given: Variables) -> Iterator[str]:
    taken = {name: option for one in playbooks or declared.playbooks for name, option in declared.inputs(one).items()}
    for name, value in given.items():
        if name in declared.options:
            if name in taken or name == CONFIRMATION or not _is_only_for_a_run(declared, name):
                yield from _wrong_value(name, value, taken.get(name, declared.options[name]))
            else:
                yield _misplaced(declared, playbooks, name)
        elif PREFIX + name in declared.of_one_run:
            yield f"{name} is not known. Did you mean {PREFIX}{name}?"
        elif name not in declared.results:
            yield from _unknown(name, declared.options)


def _of_inventory(declared: Declared, name: str, value: t.Any) -> Iterator[str]:
    if name not in declared.options:
        yield from _unknown(name, declared.options)
    elif _is_only_for_a_run(declared, name):
        yield f"{name} would apply to every run. Give it after -e instead."
    else:
        yield from _wrong_value(name, value, declared.options[name])


def _is_only_for_a_run(declared: Declared, name: str) -> bool:
    return name in declared.of_one_run and name not in declared.of_roles


def _misplaced(declared: Declared, playbooks: Sequence[str], name: str) -> str:
    owners = [one for one, spec in declared.playbooks.items() if name in spec["options"]]
    own = [
        other
        for one in playbooks
        for other in declared.playbooks[one]["options"]
        if _is_only_for_a_run(declared, other)
    ]
    return (
        f"{name} is no input of {' or '.join(playbooks)}"
        + (f", but of {' and '.join(owners)}." if owners else ".")
        + (f" Possible: {', '.join(own)}." if own else "")
    )


def _unknown(name: str, known: Collection[str]) -> Iterator[str]:
    """Other collections also have variables such as ``postgresql_*``. There, only a slip of the finger is a mistake."""
    plain = name.lower().replace("-", "_")
    meant = ["pgbackrest_repositories"] if OF_STORES.match(name) else [one for one in known if _is_slip(plain, one)]
    if not meant and plain.startswith(PREFIX):
        # Without the prefix, which would make all names alike.
        ends = {one.removeprefix(PREFIX): one for one in known}
        meant = [ends[end] for end in difflib.get_close_matches(plain.removeprefix(PREFIX), ends, n=1)]
    if meant:
        yield f"{name} is not known. Did you mean {' or '.join(meant)}?"
    elif plain.startswith(PREFIX):
        yield f"{name} is not known."


def _is_slip(one: str, other: str) -> bool:
    """Whether at most one letter was changed, added or left out, or two neighbours were swapped."""
    if abs(len(one) - len(other)) > 1:
        return False
    while one and other and one[0] == other[0]:
        one, other = one[1:], other[1:]
    return one[1:] in (other[1:], other) or other in (one[1:2] + one[:1] + one[2:], other[:1] + one)


def _wrong_value(name: str, value: t.Any, option: Spec) -> Iterator[str]:
    """Ansible's own messages would show the value or its keys, which may be secret."""
    if value in (None, ""):
        return
    # With no_log, Ansible would mask each value of a dictionary in all further output, also the name of a host.
    checked = {**option, "no_log": False} if option.get("type") == "dict" else dict(option)
    try:
        errors = list(ArgumentSpecValidator({name: checked}).validate({name: value}).errors)
    except (TypeError, ValueError, ArithmeticError, AttributeError) as error:  # Ansible expects only what JSON has
        errors = [error]
    # A template is not evaluated, because it may ask a vault that is down in a disaster.
    if any(isinstance(error, UnsupportedError) for error in errors) or (errors and _is_literal(value)):
        yield f"{name} must be {_wanted(option)}."


def _is_literal(value: t.Any) -> bool:
    if isinstance(value, Mapping):
        return all(map(_is_literal, value.values()))
    if isinstance(value, list):
        return all(map(_is_literal, value))
    return not (isinstance(value, str) and TEMPLATE.search(value))


def _wanted(option: Spec) -> str:
    if "choices" in option:
        return f"one of {', '.join(map(str, option['choices']))}"
    if option["type"] == "list":
        item = {**option, "type": option.get("elements", "str")}
        return f"a list in which each item is {_wanted(item)}"
    if "options" in option:
        return f"a dictionary with correct values for these keys: {', '.join(option['options'])}"
    return TYPES.get(option["type"], "a text")


def _listed(value: t.Any) -> list[str]:
    return [str(name).strip() for name in (value if isinstance(value, list) else str(value or "").split(","))]


def _without(variables: Variables, names: Collection[str]) -> Variables:
    return {name: value for name, value in variables.items() if name not in names}

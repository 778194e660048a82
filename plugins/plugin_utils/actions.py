# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Functions that several action plugins use. Control node only."""

from __future__ import annotations

import importlib
import typing as t
from collections.abc import Mapping, Sequence

from ansible.module_utils.common.yaml import yaml_load
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display


def documented(module: str, **more: Mapping[str, t.Any]) -> dict[str, t.Any]:
    """The argument spec of an action, from the documentation of its module.

    :param more: by option, what documentation cannot say, such as ``no_log``.
    """
    text = importlib.import_module(f"ansible_collections.fraiseql.resilience.plugins.modules.{module}").DOCUMENTATION
    spec = _spec(yaml_load(text)["options"])
    return spec | {name: {**spec[name], **keys} for name, keys in more.items()}


def _spec(options: Mapping[str, dict[str, t.Any]]) -> dict[str, t.Any]:
    return {
        name: {**option, "options": _spec(option["suboptions"])} if "suboptions" in option else option
        for name, option in options.items()
    }


def show(lines: Sequence[str]) -> None:
    """Print lines as they are. Ansible wraps and quotes results, so a command in a result cannot be copied."""
    Display().display("\n".join(["", *lines, ""]))


def answer_of(
    action: ActionBase, name: str, options: Mapping[str, t.Any], variables: dict[str, t.Any]
) -> dict[str, t.Any]:
    """Run another action plugin with these options on the host of ``action``, and return its result."""
    task = action._task.copy()
    task.args = dict(options)
    other = action._shared_loader_obj.action_loader.get(
        name,
        task=task,
        connection=action._connection,
        play_context=action._play_context,
        loader=action._loader,
        templar=action._templar,
        shared_loader_obj=action._shared_loader_obj,
    )
    return t.cast("dict[str, t.Any]", other.run(task_vars=variables))

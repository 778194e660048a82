# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Call a function of module_utils on a host, without Ansible's module library. Control node only.

For each module, a host compiles that library and our sources twice. This takes longer than reading a status. Here, the
host's Python gets only our sources, on standard input. Nothing is installed or cached on the host.
"""

from __future__ import annotations

import base64
import contextlib
import json
import typing as t
import zlib
from collections.abc import Callable

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.plugin_utils import packed, shell

Result = dict[str, t.Any]

#: What the host runs. Each name has a source text, which is empty for a package.
PROGRAM: t.Final = """
import gc
# The program ends at once. So it saves the time to collect garbage, and to free its objects at the end.
gc.disable()
import base64, importlib, importlib.machinery, json, os, sys, zlib
params = json.loads(base64.b64decode({params!r}))
sources, module, function = json.loads(zlib.decompress(base64.b64decode({payload!r})))

class Sources:
    def find_spec(self, name, path, target=None):
        return importlib.machinery.ModuleSpec(name, self, is_package=True) if name in sources else None
    def create_module(self, spec):
        return None
    def exec_module(self, module):
        exec(compile(sources[module.__name__], module.__name__, "exec"), vars(module))

os.umask(0o022)
sys.meta_path.insert(0, Sources())
print(json.dumps(getattr(importlib.import_module(module), function)(params)), flush=True)
os._exit(0)
"""
#: A line of Ansible's wrapper around each module, and what :func:`compiled_once` adds to it.
WRAPPER: t.Final = b"\n_ANSIBALLZ_WRAPPER = True\n"
COMPILE_ONCE: t.Final = b"""import functools, zipimport
if hasattr(zipimport, "_compile_source"):
    zipimport._compile_source = functools.cache(zipimport._compile_source)
"""


def compiled_once(module: bytes) -> bytes:
    """A module as Ansible sends it, but Python compiles each source once. Any other input stays as it is."""
    return module.replace(WRAPPER, WRAPPER + COMPILE_ONCE, 1)


class Program:
    """A function with all sources that it needs. Create it when a plugin is loaded, so that hosts share this work."""

    def __init__(self, function: Callable[[Result], Result]) -> None:
        payload = json.dumps([packed.sources({function.__module__}), function.__module__, function.__name__])
        self._payload = base64.b64encode(zlib.compress(payload.encode(), 1))

    def called_with(self, params: Result) -> bytes:
        """A Python program that prints the function's result as JSON."""
        return PROGRAM.format(payload=self._payload, params=base64.b64encode(json.dumps(params).encode())).encode()


def is_possible(action: ActionBase) -> bool:
    return bool(action._is_pipelining_enabled("new"))


def call(action: ActionBase, program: Program, params: Result, variables: Result) -> Result | None:
    """The function's result on the host of ``action``. None without pipelining, or if the call has failed.

    After None, run the function as a module: Ansible then finds Python and explains errors. So the function must be
    safe to repeat.
    """
    if not is_possible(action):
        return None
    named = str(action._templar.template(variables.get("ansible_python_interpreter", "auto")))
    python = "/usr/bin/python3" if named.startswith("auto") else named
    # -I: import nothing from the working directory. -S: the sources need only the standard library.
    command = shell.marked(f"{action._compute_environment_string()} {python} -I -S -")
    ended = action._low_level_execute_command(command, in_data=program.called_with(params))
    answer = shell.answer_in(str(ended["stdout"]))
    with contextlib.suppress(ValueError):
        if answer is not None and answer.rc == 0:
            return dict(json.loads(answer.stdout))
    action._display.vvv(f"{python} gave no result, so the module runs instead: {answer or ended}")
    return None

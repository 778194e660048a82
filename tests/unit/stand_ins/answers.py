# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Answers tasks in place of their hosts, as simulation.py describes. Ansible loads this file as a callback plugin."""

from __future__ import annotations

import fcntl
import json
import re
import typing as t
from pathlib import Path

from ansible._internal._task import TaskContext
from ansible.errors import AnsibleConnectionFailure
from ansible.executor.task_executor import TaskExecutor
from ansible.plugins.callback import CallbackBase

Result = dict[str, t.Any]
#: These actions touch no host, so they always run.
ON_CONTROL_NODE = (
    "add_host", "approval", "assert", "confirmation", "debug", "evidence", "fail", "readiness_info", "require",
    "restore_plan_info", "set_fact", "set_stats", "validate_argument_spec",
)  # fmt: skip
NOTHING: Result = {"changed": False, "rc": 0, "stdout": "", "stderr": ""}
execute, handler_of = TaskExecutor._execute, TaskExecutor._get_action_handler_with_module_context


class CallbackModule(CallbackBase):
    CALLBACK_NEEDS_ENABLED = True


def answer(executor: TaskExecutor, module: str, arguments: Result) -> Result | None:
    """Record the call. Returns its result, or None if it must really run."""
    task, given = executor._task, json.loads(Path("answers.json").read_text())
    host = str(task.delegate_to or executor._host.name)
    line = " ".join([f"{module} @{host}", *(f"{name}={value}" for name, value in arguments.items()), ""])
    key = next((key for key in given["answers"] if matches(key, line)), None)
    with Path("calls.jsonl").open("a+") as calls:
        # Hosts run in parallel, and must not read half a line or the same count.
        fcntl.flock(calls, fcntl.LOCK_EX)
        calls.seek(0)
        earlier = sum(json.loads(call)["key"] == key for call in calls)
        call = {"module": module, "host": host, "arguments": arguments, "check_mode": task.check_mode}
        calls.write(json.dumps({**call, "key": key, "line": line}, default=str) + "\n")
    if key is None and module in ON_CONTROL_NODE:
        return None
    if module != "include_role" and any(all(word in line for word in f"@{away}".split()) for away in given["away"]):
        raise AnsibleConnectionFailure("no route to host")
    if key is None and any(matches(real, line) for real in given["real"]):
        return None
    results = given["answers"].get(key, {})
    result = NOTHING | (results[min(earlier, len(results) - 1)] if isinstance(results, list) else results)
    return {"stdout_lines": result["stdout"].splitlines(), **result}


def matches(key: str, line: str) -> bool:
    module, *words = key.split()
    return line.startswith(f"{module} ") and all(word in line for word in words)


def with_answers(executor: TaskExecutor, templar: t.Any) -> t.Any:
    handler, context = handler_of(executor, templar)
    task, really = executor._task, handler.run
    module = task.action.rpartition(".")[2]

    def run(task_vars: Result) -> Result:
        result = answer(executor, module, dict(task.args))
        if result is None and module == "shell_info" and "cmd" in task.args:
            root = Path(task.delegate_to or executor._host.name).resolve()
            task.args["cmd"] = re.sub(r"(?<= )(?=/etc/|/var/lib/)", str(root), task.args["cmd"])
        return really(task_vars=task_vars) if result is None else result

    handler.run = run
    if module not in json.loads(Path("answers.json").read_text())["real"]:
        task.delay = 0
    return handler, context


def without_roles(executor: TaskExecutor) -> t.Any:
    result = execute(executor)
    if executor._task.action.endswith("include_role") and result.include_args is not None:
        name = TaskContext.current().task_templar.template(executor._task._role_name)
        if answer(executor, "include_role", {"name": name, **result.include_args}) is not None:
            result.set_skipped("simulated")
    return result


TaskExecutor._get_action_handler_with_module_context = with_answers
TaskExecutor._execute = without_roles

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible loads a callback beside a playbook by itself, so each playbook of this collection ends with its result."""

from __future__ import annotations

DOCUMENTATION = r"""
name: resilience_result
type: notification
short_description: End each run with its verdict, its evidence and the next command
description:
  - Before the first task, refuses variables that are misspelt, misplaced or of the wrong type.
  - Ends a run with its result in a few lines.
  - Shows an error of the collection only once. With C(-v), or if C(callback_result_format) is set, Ansible repeats it
    with all its fields.
  - Fails a run in which C(--limit), C(--tags) or the inventory left no task. Ansible would report success.
  - If a run ends because Ansible cannot reach a host, names this host and the next command.
  - Ends a failed run with "Nothing was changed." if no task on any host has changed anything. Evidence does not count.
  - Keeps a host's facts from overriding variables. Only those that Ansible gathers, C(ansible_*), become variables.
  - Ignores variables C(resilience_*) of the command line that are empty or null. AWX passes such a variable for each
    question of a survey without an answer.
author:
  - FraiseQL contributors (@fraiseql)
"""

import os
import typing as t

from ansible import constants, context, release
from ansible.plugins.callback import CallbackBase
from ansible.utils.vars import load_extra_vars

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import functions_rules, mistake_rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice, changes, closing, inputs, untrusted
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import current

EVIDENCE = ("fraiseql.resilience.evidence", "evidence")
RUNBOOK = ("fraiseql.resilience.runbook", "runbook")


class CallbackModule(CallbackBase):
    """Notified by Ansible in its main process, while workers run the tasks."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "resilience_result"

    def __init__(self) -> None:
        super().__init__()
        # A run that another one has started gets all variables of that run, which has checked them.
        self._checked = advice.HANDED_OVER in os.environ
        self._worked = False
        self._silent: set[str] = set()
        self._observers: set[str] = set()
        self._of_evidence: list[str] = []
        self._of_runbook: list[str] = []
        self._messages: list[tuple[str, ...]] = []
        self._failures: dict[str, closing.Failure] = {}

    def v2_playbook_on_start(self, playbook: t.Any) -> None:
        try:
            self._guard(playbook)
        except InputError as error:
            self._end(error)
        except Exception as error:  # noqa: BLE001 - Ansible would only warn, and go on without these guards
            self._end(unguarded(error))

    def _guard(self, playbook: t.Any) -> None:
        untrusted.guard_variables()
        untrusted.guard_statistics()
        if not self._display.verbosity:
            _show_errors_once()
        # Ansible keeps this dictionary, and reads it for each task.
        given = load_extra_vars(playbook._loader)
        for name in [name for name, value in given.items() if name.startswith("resilience_") and value in (None, "")]:
            del given[name]
        # Only once: before a second playbook, the hosts also have the variables that tasks have set.
        if not self._checked:
            self._checked = True
            _check_variables(playbook, given)

    def v2_playbook_on_play_start(self, play: t.Any) -> None:
        groups = play.get_variable_manager()._inventory.get_groups_dict()
        prefix = functions_rules.group_of("observers", "")
        self._observers = {host for name, hosts in groups.items() if name.startswith(prefix) for host in hosts}

    def v2_playbook_on_task_start(self, task: t.Any, is_conditional: bool) -> None:  # noqa: ARG002
        # With --tags, tasks with the tag always only prepare the work of others.
        self._worked = self._worked or "always" not in task.tags or "--tags" not in advice.command_line()["own"]

    def v2_runner_on_ok(self, result: t.Any) -> None:
        _judge(result, failed=False)
        if result.task.action in EVIDENCE and result.result.get("sealed"):
            self._of_evidence += closing.of_evidence(result.result["report"], result.result["path"])
        elif result.task.action in RUNBOOK:
            self._of_runbook = result.result.get("closing", [])
        elif any(name.endswith(closing.OWN_LINES) for name in result.task.register or ()):
            for one in result.result.get("results", [result.result]):
                self._messages.append(tuple(closing.of_message(one.get("msg"))))

    def v2_runner_on_failed(self, result: t.Any, ignore_errors: bool = False) -> None:  # noqa: ARG002
        _judge(result, failed=True)
        if closing.WAITS in result.result.get("codes", ()):
            return
        advised = (result.result.get(name) for name in ("next_step", "next_command"))
        self._failures[result.host.name] = closing.Failure(result.task.get_name(), *advised)

    def v2_runner_retry(self, result: t.Any) -> None:
        _judge(result, failed=False)

    def v2_runner_on_unreachable(self, result: t.Any) -> None:
        _judge(result, failed=True)
        # Each item of a loop may be on another host.
        if "results" not in result._result and not result._task.ignore_unreachable:
            self._silent.add(str(result._task.delegate_to or result._host.get_name()))

    def v2_runner_item_on_failed(self, result: t.Any) -> None:
        _judge(result, failed=True)
        if result._result.get("unreachable"):
            self.v2_runner_on_unreachable(result)

    def v2_playbook_on_stats(self, stats: t.Any) -> None:
        # A runbook reports for its steps, and programs read the output of a callback for JSON.
        if advice.HANDED_OVER not in os.environ and "json" not in str(constants.DEFAULT_STDOUT_CALLBACK):
            self._say_result(stats)
        if stats.failures:  # the failed task has said why
            self._say_if_unchanged()
        elif self._silent:
            self._say(unreachable(sorted(self._silent), self._observers))
        elif not self._worked:
            self._end(nothing_done())

    def _say_result(self, stats: t.Any) -> None:
        failed = bool(stats.failures or self._silent)
        lines = ["This run has failed."] if failed and self._of_evidence else []
        if self._worked and not failed:
            plans = context.CLIARGS.get("check") and not changes.noted()
            lines += ["This is only a plan (--check). No host was changed."] if plans else []
            lines += [line for message in dict.fromkeys(self._messages) for line in message]
        lines += self._of_evidence
        if left_open := current.opened():
            lines.append(f"Evidence, not sealed: {left_open.path}")
        lines += self._of_runbook
        lines += closing.of_failures({host: one for host, one in self._failures.items() if stats.failures.get(host)})
        if lines:
            self._display.banner("RESULT")
            self._display.display("\n".join(lines))

    def _end(self, error: ResilienceError) -> t.NoReturn:
        self._say(error)
        # An exception would only be a warning.
        raise SystemExit(1)

    def _say(self, error: ResilienceError) -> None:
        self._display.error(advice.failure(error, {})["msg"], wrap_text=False)
        self._say_if_unchanged()

    def _say_if_unchanged(self) -> None:
        # A step of a runbook does not know what the earlier steps changed.
        if not changes.noted() and advice.HANDED_OVER not in os.environ:
            self._display.display("Nothing was changed.")


def _show_errors_once() -> None:
    """Ansible's default output shows an error as text, and then again as one long line of JSON. Shorten that line."""
    usual = CallbackBase._dump_results

    def dump(callback: t.Any, result: t.Any, *given: t.Any, **named: t.Any) -> t.Any:
        if "problem" in result and _has_shown_error(callback):
            # The text of a module's error lacks the command, which only the control node can complete.
            kept = {name: result[name] for name in ("changed", "next_command") if name in result}
            result = {**kept, "msg": "See the error above"}
        return usual(callback, result, *given, **named)

    CallbackBase._dump_results = dump


def _has_shown_error(callback: t.Any) -> bool:
    shown = getattr(callback, "_current_task_result", None)
    is_default = getattr(callback, "CALLBACK_NAME", "") == "default"
    if not (is_default and shown and shown.exception) or shown.task.failed_when:
        return False
    # A site that has chosen a format may have programs that read the fields.
    return bool(callback.get_option_and_origin("result_format")[1] == "default")


def _check_variables(playbook: t.Any, given: t.Mapping[str, t.Any]) -> None:
    manager = playbook.get_plays()[0].get_variable_manager()
    mistake_rules.demand_localhost(manager._inventory.get_host("localhost").name)
    declared, names = inputs.declared(), inputs.playbooks_of(context.CLIARGS["args"], playbook._loader)
    # A mistake of one cluster must not hide the status of the others.
    fleet = bool(names) and all("resilience_clusters" in declared.inputs(name) for name in names)
    hosts = [] if fleet else inputs.of_hosts(manager, given)
    typed = {str(name): inputs.readable(value) for name, value in given.items()}
    # Each job of a workflow in AWX gets the variables of all its jobs.
    mistake_rules.demand_correct(declared, [] if "awx_workflow_job_id" in given else names, typed, hosts)


def _judge(result: t.Any, *, failed: bool) -> None:
    # In a loop, each item has reported its own failure.
    failed = failed and not (result.task.loop and "results" in result.result)
    # Any other condition repeats what a module has reported, or was not evaluated because the host was lost.
    judged = result.task.changed_when == [False] or (bool(result.task.changed_when) and "cmd" in result.result)
    if not result._task_fields.get("check_mode", result.task.check_mode) and changes.may_have_changed(
        result.task.action, result.result, failed=failed, judged=judged
    ):
        changes.note()


def unreachable(hosts: list[str], observers: set[str]) -> ResilienceError:
    names = " and ".join(hosts)
    # No operation runs without an observer.
    needed = bool(observers) and observers <= set(hosts)
    for_good = (
        functions_rules.REPLACE_OBSERVER if needed else "If a host is lost for good, remove it from the inventory first"
    )
    return UnknownError(
        f"this run did not finish, because Ansible cannot reach {names}",
        next_step=f"switch {names} on or repair the connection, then run this command again. {for_good}",
        next_variables={},
    )


def unguarded(error: Exception) -> ResilienceError:
    return UnknownError(
        f"cannot check the variables of this run with ansible-core {release.__version__}: {error!r}",
        next_step="install an ansible-core that the collection's README.md names, then run this command again",
        next_variables={},
    )


def nothing_done() -> ResilienceError:
    options = [option for option in advice.command_line()["own"] if option not in ("--check", "--diff")]
    names = " and ".join(options)
    if names:
        return InputError(
            f"this run did nothing: {names} left no host or no task",
            next_step=f"run the same command again without {names} (in AWX, clear these fields)",
            next_variables=dict.fromkeys(options),
        )
    return InputError(
        "this run did nothing: no host of the inventory matches",
        next_step="correct resilience_cluster or the inventory, then run this command again",
    )

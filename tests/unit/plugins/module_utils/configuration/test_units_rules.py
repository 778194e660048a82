# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which units systemd must start, enable or remove. The labs run these commands on real systemd."""

from __future__ import annotations

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.units_rules import plan
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError


def shown(name: str, *, load: str = "loaded", active: str = "active", file: str = "enabled", reload: str = "no") -> str:
    return f"Id={name}\nLoadState={load}\nActiveState={active}\nUnitFileState={file}\nNeedDaemonReload={reload}\n"


UNITS = {
    "well": shown("well"),
    "static": shown("static", file="static"),
    "stopped": shown("stopped", active="inactive"),
    "disabled": shown("disabled", file="disabled"),
    "edited": shown("edited", reload="yes"),
    "new": shown("new", load="not-found", active="inactive", file=""),
}
ANSWER = "\n".join(UNITS.values())


@pytest.mark.parametrize(
    ("unit", "state", "commands"),
    [
        ("well", "started", []),
        ("static", "started", []),
        ("edited", "started", ["daemon-reload"]),
        ("stopped", "started", ["daemon-reload", "start"]),
        ("disabled", "started", ["enable", "daemon-reload", "start"]),
        ("new", "started", ["enable", "daemon-reload", "start"]),
        ("unanswered", "started", ["enable", "daemon-reload", "start"]),
        ("well", "restarted", ["daemon-reload", "restart"]),
        ("disabled", "reloaded", ["reload"]),
        ("stopped", "reloaded", ["daemon-reload", "start"]),
    ],
)
def test_what_systemctl_does(unit: str, state: str, commands: list[str]) -> None:
    assert [command[0] for command in plan([unit], state, ANSWER, planning=False).commands()] == commands


@pytest.mark.parametrize(
    ("planning", "due"), [(False, ["stopped", "disabled", "new"]), (True, ["stopped", "disabled"])]
)
def test_only_units_in_another_state_are_a_change(planning: bool, due: list[str]) -> None:
    assert list(plan(list(UNITS), "started", ANSWER, planning=planning).due) == due


def test_a_timer_with_a_masked_service_is_refused() -> None:
    with pytest.raises(RefusedError, match=r"backup\.service"):
        plan(
            ["backup.timer"],
            "started",
            f"{shown('backup.timer')}\n{shown('backup.service', load='masked')}",
            planning=False,
        )


def test_other_units_of_the_kind_are_removed() -> None:
    found = plan(["well"], "started", f"{UNITS['well']}\nOld=well\n\nOld=gone", planning=False)
    assert (found.old, found.commands()) == (["gone"], [["daemon-reload"]])

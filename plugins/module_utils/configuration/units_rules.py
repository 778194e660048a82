# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What systemd must do so that the units of a role run, and start at boot. Pure."""

from __future__ import annotations

import shlex
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError

FOLDER: t.Final = "/etc/systemd/system"
#: By wanted state, the verb for a unit that runs. Not reload-or-restart: it would stop a Patroni that cannot reload.
VERBS: t.Final = {"started": "start", "restarted": "restart", "reloaded": "reload"}
#: A unit without a section [Install] cannot be enabled.
ENABLED: t.Final = ("enabled", "static", "generated")
ENDED: t.Final = ("inactive", "failed")
PROPERTIES: t.Final = "Id,LoadState,UnitFileState,ActiveState,NeedDaemonReload"
OLD: t.Final = "Old="


class Plan(t.NamedTuple):
    #: The verb for each unit that is not in the wanted state, and those of them that do not start at boot.
    due: dict[str, str]
    disabled: list[str]
    #: Units to stop and remove.
    old: list[str]
    #: Whether systemd must read its files again. This alone is no change.
    stale: bool

    def commands(self) -> list[list[str]]:
        """The arguments of each call of systemctl, once the old units are removed."""
        enable = [["enable", "--no-reload", "--", *self.disabled]] if self.disabled else []
        load = [["daemon-reload"]] if self.stale else []
        return enable + load + [[verb, "--", unit] for unit, verb in self.due.items()]


def services_of(names: t.Iterable[str]) -> list[str]:
    """The services that the timers among these units start."""
    return [f"{name.removesuffix('.timer')}.service" for name in names if name.endswith(".timer")]


def states(shown: str) -> dict[str, dict[str, str]]:
    """The properties of each unit in the output of ``systemctl show``."""
    blocks = [dict(line.partition("=")[::2] for line in block.splitlines()) for block in shown.split("\n\n")]
    return {one["Id"]: one for one in blocks if "Id" in one}


def look(names: t.Sequence[str], replaces: str) -> str:
    """The shell command whose output :func:`plan` reads. ``replaces`` is a glob for units of the same kind."""
    shown = shlex.join(["systemctl", "show", f"--property={PROPERTIES}", "--", *names, *services_of(names)])
    found = shlex.join(["find", FOLDER, "-maxdepth", "1", "-name", replaces, "-printf", f"\\n{OLD}%f\\n"])
    return f"{shown}; {found}" if names else found


def plan(names: t.Sequence[str], state: str, shown: str, *, planning: bool) -> Plan:
    """A unit without an answer is due. Not so in a plan: the run would first create it, or the host has no systemd.

    :raises RefusedError: a timer would start a masked service.
    """
    found = states(shown)
    if masked := [name for name in services_of(names) if found.get(name, {}).get("LoadState") == "masked"]:
        raise RefusedError(
            f"a timer cannot start {' and '.join(masked)}, because that service is masked",
            next_shell=" && ".join(
                shlex.join(["systemctl", "unmask", *scope, *masked]) for scope in ([], ["--runtime"])
            ),
            next_variables={},
        )
    units = {name: found.get(name, {}) for name in names}
    known = [name for name in names if not planning or units[name].get("LoadState") == "loaded"]
    old = sorted({line.removeprefix(OLD) for line in shown.splitlines() if line.startswith(OLD)} - set(names))
    if state == "reloaded":
        verbs = {name: "start" if units[name].get("ActiveState") in ENDED else VERBS[state] for name in known}
        return Plan(verbs, [], old, stale=bool(old) or "start" in verbs.values())
    down = [name for name in known if units[name].get("ActiveState") != "active"]
    disabled = [name for name in known if units[name].get("UnitFileState") not in ENABLED]
    due = {name: VERBS[state] for name in known if state == "restarted" or name in down + disabled}
    outdated = any(unit.get("NeedDaemonReload") == "yes" for unit in units.values())
    return Plan(due, disabled, old, stale=bool(due or old or outdated))

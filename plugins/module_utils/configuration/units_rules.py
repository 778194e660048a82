# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What systemd must do so that the units of a role run, and start at boot. Pure."""

from __future__ import annotations

import shlex
import typing as t

FOLDER: t.Final = "/etc/systemd/system"
#: By wanted state. Each of these verbs starts a unit that does not run.
VERBS: t.Final = {"started": "start", "restarted": "restart", "reloaded": "reload-or-restart"}
#: A unit without a section [Install] cannot be enabled.
ENABLED: t.Final = ("enabled", "static", "generated")
PROPERTIES: t.Final = "Id,LoadState,UnitFileState,ActiveState,NeedDaemonReload"
OLD: t.Final = "Old="


class Plan(t.NamedTuple):
    state: str
    #: Units to bring into this state, and those of them that do not start at boot.
    due: list[str]
    disabled: list[str]
    #: Units to stop and remove.
    old: list[str]
    #: Whether systemd must read its files again. This alone is no change.
    stale: bool

    def commands(self) -> list[list[str]]:
        """The arguments of each call of systemctl, once the old units are removed."""
        enable = [["enable", "--no-reload", "--", *self.disabled]] if self.disabled else []
        load = [["daemon-reload"]] if self.stale else []
        return enable + load + [[VERBS[self.state], "--", unit] for unit in self.due]


def look(names: t.Sequence[str], replaces: str) -> str:
    """The shell command whose output :func:`plan` reads. ``replaces`` is a glob for units of the same kind."""
    shown = shlex.join(["systemctl", "show", f"--property={PROPERTIES}", "--", *names])
    found = shlex.join(["find", FOLDER, "-maxdepth", "1", "-name", replaces, "-printf", f"\\n{OLD}%f\\n"])
    return f"{shown}; {found}" if names else found


def plan(names: t.Sequence[str], state: str, shown: str, *, planning: bool) -> Plan:
    """A unit without an answer is due. Not so in a plan: the run would first create it, or the host has no systemd."""
    blocks = [dict(line.partition("=")[::2] for line in block.splitlines()) for block in shown.split("\n\n")]
    units = {name: next((one for one in blocks if one.get("Id") == name), {}) for name in names}
    known = [name for name in names if not planning or units[name].get("LoadState") == "loaded"]
    old = sorted({line.removeprefix(OLD) for line in shown.splitlines() if line.startswith(OLD)} - set(names))
    if state == "reloaded":
        return Plan(state, known, [], old, stale=bool(old))
    disabled = [name for name in known if units[name].get("UnitFileState") not in ENABLED]
    down = [name for name in known if name in disabled or units[name].get("ActiveState") != "active"]
    due = down if state == "started" else known
    outdated = any(unit.get("NeedDaemonReload") == "yes" for unit in units.values())
    return Plan(state, due, disabled, old, stale=bool(due or old or outdated))

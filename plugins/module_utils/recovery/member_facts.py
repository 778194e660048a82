# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collects facts on a member's own host, also while its PostgreSQL is down."""

from __future__ import annotations

import os
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import disk
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    armed,
    controldata_facts,
    demotion,
    diverged,
    fencing,
    rejoin,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.following_rules import obstacle
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.server_log import ServerLog

SIGNALS = ("standby.signal", "recovery.signal", "backup_label")


def facts(member: t.Mapping[str, t.Any], *, run: Runner) -> dict[str, t.Any]:
    """All facts about the member. The keys are those of module member_info."""
    data_dir = Path(member["data_dir"])
    in_recovery = demotion.in_recovery(LocalServer.of(member, run))
    control = _control(member, run)
    return {
        "name": member["name"],
        "role": {True: "standby", False: "primary", None: None}[in_recovery],
        "unit": {
            "name": member["unit"],
            "active": _said(["systemctl", "is-active", member["unit"]], run),
            "enabled": _said(["systemctl", "is-enabled", member["unit"]], run),
        },
        "control": control,
        "reasons": list(_reasons(member, control, run)) if in_recovery is None else [],
        "signals": [name for name in SIGNALS if (data_dir / name).exists()],
        "data_dir": str(data_dir),
        "free_bytes": disk.free_bytes(data_dir),
        "left_over": {
            "fenced": fencing.MARK.exists(),
            "promotion_armed": armed.is_active(armed.PROMOTION, run=run),
            "demotion_armed": armed.is_active(armed.DEMOTION, run=run),
            "rejoin_begun": rejoin.read_state().get("begun"),
            "kept_data": _folders(data_dir.parent, f"{data_dir.name}.kept-*"),
            "diverged_wal": _folders(diverged.FOLDER, "*"),
        },
    }


def _reasons(member: t.Mapping[str, t.Any], control: dict[str, t.Any] | None, run: Runner) -> t.Iterator[str]:
    """What the host shows of why its PostgreSQL does not answer."""
    if control is None:
        yield f"{member['data_dir']} has no control file"
    elif control["reason"] or control["damaged"]:
        yield control["reason"] or "the control file is damaged, so PostgreSQL cannot start"
    if fencing.MARK.exists():
        yield "the member is fenced"
    yield obstacle(ServerLog.of(member, run).tail()).reason


def _control(member: t.Mapping[str, t.Any], run: Runner) -> dict[str, t.Any] | None:
    """The control file; None if it does not exist. If it cannot be read, the reason."""
    try:
        control = controldata_facts.read(member, run=run)
    except UnknownError as error:
        return {"state": None, "reason": error.message}
    return None if control is None else {**vars(control), "reason": ""}


def _said(argv: t.Sequence[str], run: Runner) -> str:
    return run(argv, timeout=10, check=False).stdout.strip() or "unknown"


def _folders(place: Path, pattern: str) -> list[str]:
    return sorted(str(path) for path in place.glob(pattern) if os.path.isdir(path))

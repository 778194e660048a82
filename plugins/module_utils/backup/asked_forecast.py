# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Forecast a restore, with the options and the result of the module recovery_forecast."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import forecast, records, verified_rules

DESCRIPTOR = Path("/etc/fraiseql-resilience/repository.json")


def argument_spec() -> dict[str, t.Any]:
    lists = {"type": "list", "elements": "dict"}
    return {
        "stanza": {"type": "str", "required": True},
        "objectives": {"type": "dict", "default": {}},
        "windows": {**lists, "default": []},
        "catalogue": lists,
        "verifications": lists,
        "forecasts": lists,
        "repos": {"type": "list", "elements": "int"},
        "record": {"type": "bool", "default": False},
        "directory": {"type": "path", "default": str(records.ROOT)},
    }


def repos_of(params: dict[str, t.Any], descriptor: Path = DESCRIPTOR) -> list[int]:
    """Numbers of the repositories: those given, else those in the descriptor, else repository 1."""
    if params["repos"]:
        return [int(number) for number in params["repos"]]
    if descriptor.is_file():
        return [int(number) for number in json.loads(descriptor.read_text(encoding="utf-8"))["repos"]]
    return [1]


def act(params: dict[str, t.Any], now: float, *, check_mode: bool = False) -> dict[str, t.Any]:
    read = forecast.read(
        params["stanza"],
        repos=repos_of(params),
        root=Path(params["directory"]),
        windows=params["windows"],
        given={name: params[name] for name in forecast.NAMES},
    )
    made = forecast.foretold(read, params["objectives"], now, keep=params["record"] and not check_mode)
    return {
        "changed": params["record"],
        "verdict": made["verdict"],
        "recoveries": made["recoveries"],
        "checks": made["checks"],
        # Ansible itself prints a field that is named "warnings".
        "warnings_told": made["warnings"],
        "errors": made["errors"],
        "forecast": made,
        "verified": verified_rules.newest(read.known.verifications),
    }

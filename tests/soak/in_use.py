# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A saved lab whose cluster has the extensions, settings and data of a site in production."""

from __future__ import annotations

import hashlib
import typing as t
from pathlib import Path

import yaml
from labs import FRESH, TOP, play
from layouts import LAYOUTS
from saved_lab import SavedLab, fingerprint

SCHEMA = Path(__file__).with_suffix(".sql")
VARIABLES, MOVE_IN = TOP / "extensions/molecule/vars/in_use.yml", TOP / "extensions/molecule/move_in.yml"
INVENTORY_FILE = Path("group_vars/all/in_use.json")
SUBNETS = {
    "manual": "198.19.64.0/20", "patroni": "198.19.80.0/20", "unrepaired": "198.19.48.0/20",
    "one": "198.19.96.0/22", "two": "198.19.100.0/22", "three": "198.19.104.0/22",
}  # fmt: skip


class LabInUse(SavedLab):
    """Labs with different names can run at the same time."""

    @classmethod
    def named(cls, own: str, engine: str, layout: str) -> SavedLab:
        """:param own: a key of ``SUBNETS``."""
        name = f"soak-{own}"
        folder = TOP / "build" / "soak"
        folder.mkdir(parents=True, exist_ok=True)
        return cls.of({
            **FRESH, **yaml.safe_load(VARIABLES.read_text(encoding="utf-8")), "lab_name": name,
            "lab_subnet": SUBNETS[own], "lab_directory": str(folder / name), "resilience_ha_engine": engine,
            "resilience_evidence_directory": str(folder / f"evidence-{own}"),
            "schema": hashlib.sha256(SCHEMA.read_bytes()).hexdigest(), **LAYOUTS[layout].lab_variables(engine),
        })  # fmt: skip

    def build(self) -> None:
        super().build()
        play(MOVE_IN, str(self._directory / "inventory.yml"), self.variables)


class UnrepairedLab(LabInUse):
    """Old faults in playbooks and modules share one copy, because each run brings those to the hosts."""

    @classmethod
    def of(cls, variables: dict[str, t.Any]) -> SavedLab:
        return cls(variables, fingerprint(TOP, variables, ["roles"]))

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A saved lab whose cluster has the extensions, settings and data of a site in production."""

from __future__ import annotations

import hashlib
import json
import subprocess
from pathlib import Path

from lab_hosts import Lab
from labs import FRESH, TOP, play
from saved_lab import SavedLab

SCHEMA = Path(__file__).with_suffix(".sql")
PACKAGES = ["postgresql-17-cron", "postgresql-17-postgis-3", "postgresql-17-timescaledb"]
INVENTORY = {
    "postgresql_wal_level": "logical",
    # Reports on the standbys are long.
    "postgresql_standby_delay_seconds": 300,
    "postgresql_settings": {
        "shared_preload_libraries": "timescaledb,pg_cron",
        "cron.use_background_workers": "on",
        "max_worker_processes": 16,
    },
}
INVENTORY_FILE = Path("group_vars/all/in_use.json")
SUBNETS = {"manual": "198.19.64.0/20", "patroni": "198.19.80.0/20", "unrepaired": "198.19.48.0/20"}
#: The tests' own runs pass this file. The operator's commands must find it in the inventory.
TIMERS = TOP / "extensions/molecule/vars/timers.yml"


class LabInUse(SavedLab):
    """Labs with different names can run at the same time."""

    @classmethod
    def named(cls, own: str, engine: str) -> SavedLab:
        """:param own: a key of ``SUBNETS``."""
        name = f"soak-{own}"
        folder = TOP / "build" / "soak"
        folder.mkdir(parents=True, exist_ok=True)
        return cls.of({
            **FRESH, **INVENTORY, "lab_name": name, "lab_subnet": SUBNETS[own], "lab_directory": str(folder / name),
            "lab_packages": f"{{{{ lab_packages_always + {PACKAGES} }}}}", "resilience_ha_engine": engine,
            "resilience_evidence_directory": str(folder / f"evidence-{own}"),
            "schema": hashlib.sha256(SCHEMA.read_bytes()).hexdigest(),
        })  # fmt: skip

    def build(self) -> None:
        super().build()
        lab = Lab(self._directory)
        inventory = lab.directory / INVENTORY_FILE
        engine = {"resilience_ha_engine": self.variables["resilience_ha_engine"]}
        inventory.write_text(json.dumps({**INVENTORY, **engine}), encoding="utf-8")
        inventory.with_name(TIMERS.name).write_bytes(TIMERS.read_bytes())
        for member in lab.members:
            lab.said(member, "install -d -o postgres -g postgres -m 0700 /var/lib/postgresql/history")
        psql = [*lab.podman(lab.primary, "exec", "-i", "--user=postgres"), "psql", "-Xq", "--set=ON_ERROR_STOP=1"]
        subprocess.run(psql, input=SCHEMA.read_bytes(), check=True, timeout=600)
        play("backup", str(lab.directory / "inventory.yml"), self.variables)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an operator changes in the inventory before an operation."""

from __future__ import annotations

import json
import tempfile
from pathlib import Path

import renewal
from in_use import INVENTORY_FILE
from lab_hosts import Lab

#: By what a new value needs: a setting, and its value in the lab.
SETTINGS = {"reload": ("work_mem", 4096), "restart": ("max_worker_processes", 16)}


class Changes:
    """An operation that did not pass is run again without a further change."""

    def __init__(self, lab: Lab) -> None:
        self._lab = lab
        self._unfinished: set[str] = set()

    def prepare(self, operation: str, need: str = "") -> str:
        """Returns the options that the operation needs."""
        if operation not in self._unfinished:
            self._unfinished.add(operation)
            match operation:
                case "configure":
                    self._raise(*SETTINGS[need])
                case "rotate_certificates":
                    self._renew_certificates()
                case "rotate_passwords":
                    renewal.next_passwords(self._lab)
                case "rotate_repository_key":
                    renewal.next_key(self._lab)
        return "-e postgresql_restart_allowed=true" if need == "restart" else ""

    def finish(self, operation: str) -> None:
        self._unfinished.discard(operation)

    def _raise(self, name: str, first: int) -> None:
        path = self._lab.directory / INVENTORY_FILE
        inventory = json.loads(path.read_text(encoding="utf-8"))
        inventory["postgresql_settings"][name] = inventory["postgresql_settings"].get(name, first) + 1
        path.write_text(json.dumps(inventory), encoding="utf-8")

    def _renew_certificates(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            renewal.new_certificates(self._lab, Path(folder))
            renewal.keep(self._lab, Path(folder))

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start, watch and stop the probe on this observer. The probe is a systemd service of its own (role observer).

The probe writes the time of detection to its status file, so that time does not depend on how often Ansible reads it.
"""

from __future__ import annotations

import json
import re
import typing as t
import uuid
from dataclasses import dataclass, field
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import monotonic_ns, poll, utc_now
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    UnknownError,
)

NAME = re.compile(r"[a-z0-9][a-z0-9-]{0,30}")
#: Seconds between two reads of the status file.
LOOK_EVERY = 0.02
#: If the status file is older than this, in seconds, the probe hangs or was killed. On a busy disk, the probe waits for
#: its ledger for several seconds.
STALE = 30.0
#: How many ledgers of one probe are kept: the newest ones.
KEPT_LEDGERS = 10
#: TimeoutStopSec of the probe's unit, and a few seconds more.
STOP_SECONDS = 70.0
BOOT_ID = Path("/proc/sys/kernel/random/boot_id")


def clock_now() -> dict[str, t.Any]:
    """This host's monotonic clock; ``monotonic_ns`` counts since the boot ``boot_id``."""
    return {"monotonic_ns": monotonic_ns(), "boot_id": BOOT_ID.read_text("ascii").strip(), "utc": utc_now()}


@dataclass(frozen=True)
class ProbeControl:
    """One named probe of this host."""

    name: str
    run: Runner
    state_dir: Path = Path("/var/lib/fraiseql-resilience-probe")
    run_dir: Path = Path("/run/fraiseql-resilience")
    now: t.Callable[[], int] = field(default=monotonic_ns)

    def __post_init__(self) -> None:
        if not NAME.fullmatch(self.name):
            raise InputError(
                "the name of the probe is not valid",
                given=self.name,
                possible="lower-case letters, digits, hyphens",
            )

    @property
    def unit(self) -> str:
        return f"resilience-probe@{self.name}.service"

    @property
    def folder(self) -> Path:
        return self.state_dir / self.name

    @property
    def ledgers(self) -> Path:
        """The only folder that the probe may write. Files of root lie in the folder above."""
        return self.folder / "ledgers"

    @property
    def config_path(self) -> Path:
        return self.folder / "config.json"

    @property
    def status_path(self) -> Path:
        return self.run_dir / f"probe-{self.name}.json"

    def active(self) -> bool:
        return self._standing() == "active"

    def _standing(self) -> str:
        """The state of the unit as ``systemctl is-active`` prints it."""
        return self.run(["systemctl", "is-active", self.unit], timeout=10, check=False).stdout.strip()

    def config(self) -> dict[str, t.Any] | None:
        """The settings of the newest run, or ``None`` if there was no run yet."""
        return _json(self.config_path)

    def status(self) -> dict[str, t.Any] | None:
        """The probe's newest status, or ``None``."""
        return _json(self.status_path)

    def ledger_path(self) -> Path | None:
        """The ledger of the newest run."""
        config = self.config()
        return None if config is None else Path(config["ledger_dir"]) / f"{config['run']}.jsonl"

    def lost_path(self, ledger: Path) -> Path:
        """The file with the lost rows of a ledger's run."""
        return self.folder / f"{ledger.stem}.lost"

    def start(self, settings: t.Mapping[str, t.Any], *, check_mode: bool, timeout: float) -> bool:
        """Start a new run and wait until every client has an acknowledged commit. Returns whether a run was started.

        :param settings: options of the run, and ``connection``: libpq parameters.
        :raises InputError: the probe already runs with other settings.
        :raises RefusedError: each attempt failed, so nothing was written. The probe is stopped.
        :raises UnknownError: a client got no commit acknowledged within ``timeout`` seconds. The probe is stopped.
        """
        wanted = {
            **settings,
            "name": self.name,
            "ledger_dir": str(self.ledgers),
            "status": str(self.status_path),
        }
        if self.active():
            self._same_settings(wanted)
            return False
        if check_mode:
            return True
        owned_files.make_directory(self.folder)
        owned_files.permit(self.folder, None, None, 0o755)
        self._prune()
        owned_files.remove(self.status_path)
        run_id = str(uuid.uuid4())
        owned_files.write(self.config_path, json.dumps({**wanted, "run": run_id}, indent=1) + "\n")
        self.run(["systemctl", "reset-failed", self.unit], timeout=10, check=False)
        self.run(["systemctl", "start", self.unit], timeout=30)
        try:
            poll(
                lambda: self._all_acked(run_id),
                timeout=timeout,
                interval=LOOK_EVERY,
                what=f"every client of {self.unit} commits",
            )
        except UnknownError as error:
            self.stop(check_mode=False)
            raise self._without_ack(error) from error
        return True

    def log_in_anew(self, connection: t.Mapping[str, t.Any], *, check_mode: bool) -> bool:
        """Let the clients of the running probe use another login. Each one ends its transaction before.

        :raises UnknownError: the probe does not run, or it hangs.
        """
        self._lively()
        config = self.config() or {}
        if config.get("connection") == connection:
            return False
        if not check_mode:
            owned_files.write(self.config_path, json.dumps({**config, "connection": connection}, indent=1) + "\n")
        return True

    def _same_settings(self, wanted: t.Mapping[str, t.Any]) -> None:
        config = self.config() or {}
        differing = sorted(key for key in wanted if wanted[key] != config.get(key))
        if differing:
            raise InputError(
                f"the probe {self.name} already runs with other settings ({', '.join(differing)})",
                next_step="stop that probe first, or choose another name",
            )

    def _prune(self) -> None:
        ledgers = sorted(self.ledgers.glob("*.jsonl"), key=lambda path: path.lstat().st_mtime, reverse=True)
        for path in ledgers[KEPT_LEDGERS - 1 :]:
            owned_files.remove(path)
            owned_files.remove(self.lost_path(path))

    def _all_acked(self, run_id: str) -> t.Literal[True] | None:
        """Check the run ID too: an earlier run that is still ending may write the status file once more."""
        status = self.status()
        return True if status and status["run"] == run_id and all(status["acked_ns"]) else None

    def _without_ack(self, error: UnknownError) -> RefusedError | UnknownError:
        status = self.status() or {}
        said = status.get("last_error") or "none"
        if [outcome for outcome, count in status.get("outcomes", {}).items() if count] == ["failed"]:
            return RefusedError(f"the probe cannot commit through the gateway: {said}", next_playbook="detect")
        return UnknownError(
            f"the probe did not start: {error.message}; outcomes {status.get('outcomes')}, last error: {said}",
            next_shell=f"journalctl --no-pager --lines 50 --unit {self.unit}",
        )

    def stop(self, *, check_mode: bool) -> bool:
        """Stop the probe and return whether it was running. Every client ends its attempt, then the ledger is closed.

        This also waits for a probe that is already stopping: its ledger is not closed yet.
        """
        if self._standing() not in ("active", "deactivating"):
            return False
        if not check_mode:
            self.run(["systemctl", "stop", self.unit], timeout=STOP_SECONDS)
        return True

    def await_outage(self, *, since_ns: int, timeout: float) -> dict[str, t.Any]:
        """The first outage that was detected after ``since_ns`` or still lasts.

        :raises UnknownError: the probe detected no outage within ``timeout`` seconds, or it does not run.
        """

        def seen() -> dict[str, t.Any] | None:
            outages: list[dict[str, t.Any]] = self._lively()["outages"]
            fresh = [outage for outage in outages if outage["t3_ns"] > since_ns or outage["t8_ns"] is None]
            return fresh[0] if fresh else None

        return poll(seen, timeout=timeout, interval=LOOK_EVERY, what="the probe detects an outage")

    def await_recovery(self, *, since_ns: int, timeout: float) -> dict[str, t.Any] | None:
        """Wait until every client commits again. Returns the newest outage after ``since_ns``, or ``None``.

        :raises UnknownError: a client does not commit within ``timeout`` seconds, or the probe does not run.
        """
        begin_ns = self.now()

        def back() -> list[dict[str, t.Any]] | None:
            """The outages after ``since_ns``, once the newest has ended. A later read could show yet another one."""
            status = self._lively()
            outages: list[dict[str, t.Any]] = status["outages"]
            if outages and outages[-1]["t8_ns"] is None:
                return None
            fresh = [outage for outage in outages if outage["t3_ns"] > since_ns]
            return fresh if fresh or all((moment or 0) > begin_ns for moment in status["acked_ns"]) else None

        fresh = poll(back, timeout=timeout, interval=LOOK_EVERY, what="every client of the probe commits again")
        return fresh[-1] if fresh else None

    def _lively(self) -> dict[str, t.Any]:
        """The status, if the probe runs and keeps its status file up to date.

        :raises UnknownError: the probe does not run, or it hangs.
        """
        status = self.status()
        age = None if status is None else (self.now() - status["updated_ns"]) / 1e9
        if status is None or age is None or status["state"] != "running":
            raise UnknownError(
                f"the probe {self.name} does not run",
                next_step="start the probe with the module recovery_probe and state=started",
            )
        if age > STALE:
            raise UnknownError(
                f"the probe {self.name} hangs: it last wrote its status {age:.1f} s ago",
                next_shell=f"journalctl --no-pager --lines 50 --unit {self.unit}",
            )
        return status


def _json(path: Path) -> dict[str, t.Any] | None:
    told = owned_files.read(path)
    return None if told is None else t.cast("dict[str, t.Any]", json.loads(told))

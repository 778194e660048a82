# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The clients of a cluster in use: tellers, whose record the judge reads, and clients that only get in the way."""

from __future__ import annotations

import json
import subprocess
import threading
import time
from pathlib import Path

from judge import Transfer
from machines import Machines

TELLER = Path(__file__).with_name("teller.py")
BANK = "dbname=bank user=bank password=bank"
SHOP = 'psql -Xq "$ENTRANCE dbname=shop user=shop password=shop"'
#: It reads and answers, but its target takes nothing, so it confirms nothing.
CONSUMER = """
import psycopg2.extras, time
cursor = psycopg2.connect("dbname=bank", connection_factory=psycopg2.extras.LogicalReplicationConnection).cursor()
try:
    cursor.create_replication_slot("behind", output_plugin="test_decoding")
except psycopg2.errors.DuplicateObject:
    pass
cursor.start_replication("behind")
while True:
    cursor.read_message() or time.sleep(0.1)
    cursor.send_feedback(flush_lsn=1, force=True)
"""
#: By client: the role of its host, and what it repeats.
NUISANCES = {
    "migration": (
        "observer",
        (
            f"{SHOP} -c 'ALTER TABLE visit ADD IF NOT EXISTS n int' -c 'REINDEX TABLE CONCURRENTLY item'"
            " -c 'ALTER TABLE visit DROP n'"
        ),
    ),
    "bulk_load": ("observer", f"seq 40000 | {SHOP} -c 'TRUNCATE import' -c 'COPY import (n) FROM STDIN'"),
    "report": (
        "near",
        (
            "psql -Xq shop -c 'SET client_connection_check_interval = 1000'"
            " -c 'SELECT count(*), pg_sleep(120) FROM turnover, visit, (SELECT FROM import LIMIT 1) AS loaded'"
        ),
    ),
    "consumer": ("primary", f"python3 -c '{CONSUMER}'"),
    "open_transaction": ("observer", f"{SHOP} -c BEGIN -c 'INSERT INTO visit DEFAULT VALUES' -c '\\! sleep 40'"),
}
RESTART_SECONDS = 3


class Tellers:
    """One teller uses the gateway. One more runs on each member, so that a second primary always has a client."""

    def __init__(self, machines: Machines) -> None:
        self._machines = machines
        self._transfers: dict[str, Transfer] = {}
        self._ended = threading.Event()

    def __enter__(self) -> Tellers:
        direct = dict.fromkeys(self._machines.lab.members, BANK)
        for host, dsn in {**direct, "observer": f"{BANK} {entrance(self._machines)}"}.items():
            threading.Thread(target=self._keep_running, args=(host, dsn), daemon=True).start()
        return self

    def __exit__(self, *_error: object) -> None:
        self._ended.set()

    def transfers(self) -> list[Transfer]:
        return list(self._transfers.copy().values())

    def served(self, host: str, since: float) -> bool:
        """Whether the teller on this host has begun a transfer since then, which was acknowledged."""
        return any(one.acked and one.begun > since and one.id.startswith(host) for one in self.transfers())

    def _keep_running(self, host: str, dsn: str) -> None:
        while not self._ended.is_set():
            argv = self._machines.inside(host, f"python3 - {host}-{time.time():.0f} '{dsn}'", user="nobody")
            with (
                TELLER.open("rb") as program,
                subprocess.Popen(argv, stdin=program, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process,
            ):
                for line in process.stdout or ():
                    self._note(line)
                    if self._ended.is_set():
                        process.terminate()
            self._ended.wait(RESTART_SECONDS)

    def _note(self, line: bytes) -> None:
        # A host may lose power in the middle of a line.
        if line.endswith(b"}\n") and (said := json.loads(line)):
            earlier = self._transfers.get(said["id"])
            self._transfers[said["id"]] = earlier._replace(**said) if earlier else Transfer(**said)


def entrance(machines: Machines) -> str:
    return " ".join(f"{name}={value}" for name, value in machines.lab.entrance.items())


def start_nuisance(machines: Machines, host: str, name: str) -> None:
    """It ends with its host, or with :func:`end_nuisances`."""
    unit = f"systemd-run --quiet --collect --unit=nuisance-{name} --uid=postgres --expand-environment=no"
    argv = machines.inside(host, f'{unit} bash -c "$(cat)"', user="root")
    script = f"ENTRANCE='{entrance(machines)}'; while sleep 5; do {NUISANCES[name][1]}; done"
    subprocess.run(argv, input=script, text=True, capture_output=True, check=False, timeout=60)


def end_nuisances(machines: Machines) -> None:
    """The consumer's slot stays, as it does when its owner forgets it."""
    for host in (*machines.lab.members, "observer"):
        argv = machines.inside(host, "systemctl stop 'nuisance-*'", user="root")
        subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, check=False, timeout=120)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send a test message to a receiver of alerts, and find out whether the receiver accepted it.

Alertmanager accepts every alert, also if no receiver gets it. So each message goes through an Alertmanager of its own,
which has only this receiver and counts its answers.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import shutil
import socket
import tempfile
import time
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.rest import ask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import beside
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.alertmanager import Alertmanager

PROGRAM = "prometheus-alertmanager"
#: Alertmanager's counters: messages sent to the receiver, those that the receiver refused, and given up.
SENT, REFUSED, GIVEN_UP = (
    "alertmanager_notification_requests_total",
    "alertmanager_notification_requests_failed_total",
    "alertmanager_notifications_failed_total",
)


@dataclass(frozen=True)
class Receiver:
    """A receiver of alerts.

    :param part: the list in Alertmanager's configuration, such as ``webhook_configs``.
    :param closes: whether the receiver keeps an incident open until Alertmanager reports the end of the alert.
    """

    name: str
    severity: str
    part: str
    config: t.Mapping[str, t.Any]
    closes: bool = False

    def as_config(self) -> str:
        """Return Alertmanager's configuration with this receiver alone. JSON is valid YAML."""
        route = {"receiver": "tested", "group_wait": "0s", "group_interval": "1s", "repeat_interval": "1h"}
        return json.dumps({"route": route, "receivers": [{"name": "tested", self.part: [self.config]}]})


@dataclass(frozen=True)
class Place:
    """Where the temporary Alertmanager listens, and the files of its certificate. Without a certificate, all local
    users could send messages through it."""

    address: str
    tls: t.Mapping[str, str]
    user: str

    def web(self) -> str:
        own = {"cert_file": self.tls["cert"], "key_file": self.tls["key"], "client_ca_file": self.tls["ca"]}
        return json.dumps({"tls_server_config": {**own, "client_auth_type": "RequireAndVerifyClientCert"}})


def refusal(
    receiver: Receiver,
    cluster: str,
    place: Place,
    timeout: float,
    alert: str = "TEST",
    said: t.Mapping[str, str] | None = None,
) -> str | None:
    """Send the test message. Returns None if the receiver accepted it, or else the reason.

    :param said: the alert's annotations, instead of those of a test.
    :raises UnknownError: the temporary Alertmanager does not start.
    """
    deadline = Deadline(timeout)
    with _running(receiver, place) as running:
        running.wait_until_ready(deadline)
        labels = {"alertname": alert, "severity": receiver.severity, "cluster": cluster}
        said = said or {
            "summary": f"This is a TEST of the receiver {receiver.name}. No action is needed.",
            "description": "The setup sends this message to each new or changed receiver of alerts.",
            "next": "nothing.",
        }
        running.alertmanager.fire(labels, said)
        reason = running.wait_until_accepted(1, deadline)
        if reason is None and receiver.closes:
            running.alertmanager.fire(labels, said, ends=time.time())
            reason = running.wait_until_accepted(2, deadline)
        return reason


class _Running:
    """A temporary Alertmanager."""

    def __init__(self, place: Place, port: int, log: Path, alive: t.Callable[[], bool]) -> None:
        brackets = f"[{place.address}]" if ":" in place.address else place.address
        self.alertmanager = Alertmanager(f"https://{brackets}:{port}", place.tls, 5)
        self._place, self._tls, self._log, self._alive = (place.address, port), place.tls, log, alive

    def wait_until_ready(self, deadline: Deadline) -> None:
        while self._counted() is None:
            if not self._alive() or deadline.left() <= 0:
                raise UnknownError(
                    f"the Alertmanager for the test message does not start: {reason_in(self._text())}", changed=False
                )
            time.sleep(0.1)

    def wait_until_accepted(self, messages: int, deadline: Deadline) -> str | None:
        """Return None once the receiver has accepted so many messages, or else why it did not."""
        before = 0.0
        while deadline.left() > 0:
            counted = self._counted() or {}
            if counted.get(GIVEN_UP, 0) > 0:
                break
            accepted = counted.get(SENT, 0) - counted.get(REFUSED, 0)
            # Alertmanager counts a refused message in two steps. So only two equal answers count.
            if min(accepted, before) >= messages:
                return None
            before = accepted
            time.sleep(0.1)
        return reason_in(self._text())

    def _counted(self) -> dict[str, float] | None:
        """Return the sums of Alertmanager's counters. None: Alertmanager does not answer yet."""
        try:
            status, text = ask(self._place, "/metrics", self._tls, timeout=5)
        except OSError:
            return None
        return totals(str(text)) if status == 200 else None

    def _text(self) -> str:
        return self._log.read_text(encoding="utf-8", errors="replace")


def totals(text: str) -> dict[str, float]:
    """Sum the samples of each metric, without regard to their labels."""
    found: dict[str, float] = {}
    for name, value in re.findall(r"^(\w+)(?:\{.*\})? (\S+)$", text, re.MULTILINE):
        found[name] = found.get(name, 0) + float(value)
    return found


def reason_in(log: str) -> str:
    """Return the last error in Alertmanager's log. Addresses lose their path, because it may be a secret."""
    errors = re.findall(r'\berr=("(?:[^"\\]|\\.)*"|\S+)', log)
    said = errors[-1].removeprefix('"').removesuffix('"') if errors else "the receiver gave no answer in time"
    said = said.replace('\\"', '"')
    return re.sub(r"(https?://)(?:[^/\s\"@]*@)?([^/\s\"?]+)[^\s\"]*", r"\1\2", said)


@contextlib.contextmanager
def _running(receiver: Receiver, place: Place) -> t.Iterator[_Running]:
    """Run an Alertmanager with this receiver alone. Its files are removed afterwards, because they contain secrets."""
    folder = Path(tempfile.mkdtemp(prefix="resilience-receiver-"))
    try:
        (folder / "data").mkdir(0o700)
        for name, text in (("alertmanager.yml", receiver.as_config()), ("web.yml", place.web())):
            (folder / name).touch(0o640)
            (folder / name).write_text(text, encoding="utf-8")
        if os.geteuid() == 0:
            folder.chmod(0o750)
            for path in (folder, folder / "alertmanager.yml", folder / "web.yml"):
                shutil.chown(path, group=place.user)
            shutil.chown(folder / "data", place.user)
        port = _free_port(place.address)
        brackets = f"[{place.address}]" if ":" in place.address else place.address
        argv = [PROGRAM, f"--config.file={folder}/alertmanager.yml", f"--web.config.file={folder}/web.yml"]
        argv += [
            f"--web.listen-address={brackets}:{port}",
            f"--storage.path={folder}/data",
            "--cluster.listen-address=",
        ]
        log = folder / "log"
        with beside(argv, output=str(log), user=place.user, signal_name="TERM") as process:
            yield _Running(place, port, log, lambda: process.poll() is None)
    finally:
        shutil.rmtree(folder)


def _free_port(address: str) -> int:
    [family, *_rest] = socket.getaddrinfo(address, 0, type=socket.SOCK_STREAM)[0]
    with socket.socket(family, socket.SOCK_STREAM) as probe:
        probe.bind((address, 0))
        return int(probe.getsockname()[1])

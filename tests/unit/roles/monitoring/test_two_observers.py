# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Alertmanagers of two observers send each alert once. If one of them is lost, the other one sends it."""

from __future__ import annotations

import contextlib
import shlex
import shutil
import subprocess
import typing as t
from pathlib import Path

import local_port
import loopback
import pytest
from responder_site import ALERTMANAGER, Certificates, Received
from waiting import eventually

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import rest

pytestmark = [pytest.mark.slow, pytest.mark.skipif(ALERTMANAGER is None, reason="Alertmanager is not installed")]

UNIT = "prometheus-alertmanager"
SECOND = "1gate"
ADDRESSES = {loopback.OBSERVER: "127.0.0.1", SECOND: "127.0.0.2"}


class Observer:
    """An Alertmanager with the files of the role, and a certificate with the address of this host only."""

    def __init__(self, folder: Path, address: str, port: int, files: t.Mapping[str, str], tls: dict[str, str]) -> None:
        self.folder = folder
        for path, text in files.items():
            here = text.replace("/etc/prometheus", str(folder)).replace("/etc/fraiseql-resilience/tls", str(folder))
            (folder / Path(path).name).write_text(here, encoding="utf-8")
        for name, kind in (("ca.crt", "ca"), ("host.crt", "cert"), ("host.key", "key")):
            shutil.copy(tls[kind], folder / name)
        [told] = [one for one in (folder / UNIT).read_text().splitlines() if one.startswith("ARGS=")]
        self._argv = [UNIT, *shlex.split(told[5:])[0].split(), f"--storage.path={folder}/data"]
        self._tls, self._place = tls, (address, port)
        self._process: subprocess.Popen[bytes] | None = None

    def start(self) -> None:
        with (self.folder / "log").open("ab") as log:
            self._process = subprocess.Popen(self._argv, stdout=log, stderr=log)

    def kill(self) -> None:
        if self._process is not None:
            self._process.kill()
            self._process.wait()

    def ask(self, path: str, body: t.Any = None) -> t.Any:
        method = "GET" if body is None else "POST"
        status, said = rest.ask(self._place, path, self._tls, method=method, body=body, timeout=10)
        assert status == 200, said
        return said

    def ready(self) -> bool:
        """Whether it has found the other one."""
        told = self.ask("/api/v2/status")["cluster"]
        return bool(told["status"] == "ready" and len(told["peers"]) == 2)

    def fire(self, name: str) -> None:
        self.ask("/api/v2/alerts", [{"labels": {"alertname": name, "severity": "sev1", "cluster": loopback.CLUSTER}}])


@pytest.fixture
def phone() -> t.Iterator[Received]:
    phone = Received()
    yield phone
    phone.close()


@pytest.fixture
def observers(tmp_path: Path, phone: Received) -> t.Iterator[list[Observer]]:
    certificates = Certificates(tmp_path)
    (tmp_path / "site").mkdir()
    with contextlib.ExitStack() as stack:
        port, gossip = (stack.enter_context(local_port.reserved()) for _once in range(2))
        url = f"http://127.0.0.1:{phone.port}/"
        variables = {
            "resilience_monitoring": True, "monitoring_alertmanager_port": port, "monitoring_gossip_port": gossip,
            "responder_port": 0, "monitoring_watchdog_url": url,
            "monitoring_receivers": [{"kind": "webhook", "severities": ["sev1", "sev2", "sev3"], "url": url}],
        }  # fmt: skip
        hosts = {host: {"resilience_address": address} for host, address in ADDRESSES.items()}
        files = loopback.rendered(tmp_path / "site", variables, limit=",".join(ADDRESSES), **hosts)
        found = []
        for host, address in ADDRESSES.items():
            (tmp_path / host).mkdir()
            tls = certificates.of(host, f"IP:{address}")
            found.append(Observer(tmp_path / host, address, port, files[host], tls))
            stack.callback(found[-1].kill)
            found[-1].start()
        yield found


def test_an_alert_arrives_once_and_also_if_one_observer_is_lost(observers: list[Observer], phone: Received) -> None:
    def told() -> list[str]:
        return [body["groupLabels"]["alertname"] for body in phone.bodies]

    eventually(lambda: all(one.ready() for one in observers), seconds=120)
    for one in observers:
        one.fire("NoPrimary")
    # The second observer waits for 15 s longer. It alone knows the last alert, so it has decided about the first one.
    for one in observers:
        one.fire(f"Only{one.folder.name}")
    eventually(lambda: len(set(told())) == 3)
    assert sorted(told()) == sorted(["NoPrimary", *(f"Only{host}" for host in ADDRESSES)])
    first, second = observers
    first.kill()
    second.fire("HostDown")
    eventually(lambda: "HostDown" in told())

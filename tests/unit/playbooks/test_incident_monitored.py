# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the playbook incident with a real Prometheus and Alertmanager, which demand a client's certificate."""

from __future__ import annotations

import contextlib
import http.client
import json
import shutil
import ssl
import subprocess
import time
import typing as t
from datetime import datetime, timedelta, timezone
from pathlib import Path

import local_port
import pytest
import yaml
from incident_site import OPENED, Site

PROGRAMS = {name: shutil.which(name) for name in ("prometheus", "prometheus-alertmanager")}
pytestmark = [pytest.mark.slow, pytest.mark.skipif(None in PROGRAMS.values(), reason="Prometheus is not installed")]

RULE = {"alert": "TransactionsFail", "expr": "vector(1)", "labels": {"severity": "sev1", "cluster": "orders"}}
#: This alert belongs to another cluster.
OTHER = {"alert": "HostDown", "expr": "vector(1)", "labels": {"severity": "sev2", "cluster": "bills"}}


class Monitoring:
    """Prometheus and Alertmanager of an observer."""

    def __init__(self, folder: Path, prometheus: int, alertmanager: int) -> None:
        self.folder, self.prometheus, self.alertmanager = folder, prometheus, alertmanager
        subprocess.run(
            ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days",
             "1", "-subj", "/CN=localhost", "-addext", "subjectAltName=DNS:localhost", "-keyout", folder / "host.key",
             "-out", folder / "host.crt"],
            check=True, capture_output=True,
        )  # fmt: skip
        shutil.copy(folder / "host.crt", folder / "ca.crt")
        files: dict[str, t.Any] = {
            "web.yml": {
                "tls_server_config": {
                    "cert_file": "host.crt", "key_file": "host.key", "client_ca_file": "ca.crt",
                    "client_auth_type": "RequireAndVerifyClientCert",
                }
            },
            "prometheus.yml": {"global": {"evaluation_interval": "1s"}, "rule_files": ["rules.yml"]},
            "rules.yml": {"groups": [{"name": "test", "rules": [RULE, OTHER]}]},
            "alertmanager.yml": {"route": {"receiver": "none"}, "receivers": [{"name": "none"}]},
        }  # fmt: skip
        for name, content in files.items():
            (folder / name).write_text(yaml.safe_dump(content))

    @contextlib.contextmanager
    def running(self) -> t.Iterator[None]:
        common = [f"--web.config.file={self.folder}/web.yml"]
        commands = [
            [str(PROGRAMS["prometheus"]), *common, f"--web.listen-address=127.0.0.1:{self.prometheus}",
             f"--storage.tsdb.path={self.folder}/tsdb", f"--config.file={self.folder}/prometheus.yml"],
            [str(PROGRAMS["prometheus-alertmanager"]), *common, f"--web.listen-address=127.0.0.1:{self.alertmanager}",
             f"--storage.path={self.folder}/data", f"--config.file={self.folder}/alertmanager.yml",
             "--cluster.listen-address="],
        ]  # fmt: skip
        with contextlib.ExitStack() as stack:
            for command in commands:
                log = stack.enter_context((self.folder / f"{Path(command[0]).name}.log").open("w"))
                program = stack.enter_context(subprocess.Popen(command, stdout=log, stderr=log))
                stack.callback(program.kill)
            # An incident's times are whole seconds, so the alert must fire in a second before its opening.
            self.eventually(lambda: self.ask(self.prometheus, "/api/v1/query?query=ALERTS+offset+2s")["data"]["result"])
            self.eventually(lambda: self.ask(self.alertmanager, "/api/v2/status"))
            yield

    def ask(self, port: int, path: str, body: t.Any = None) -> t.Any:
        context = ssl.create_default_context(cafile=str(self.folder / "ca.crt"))
        context.load_cert_chain(self.folder / "host.crt", self.folder / "host.key")
        connection = http.client.HTTPSConnection("localhost", port, timeout=10, context=context)
        with contextlib.closing(connection):
            text = None if body is None else json.dumps(body)
            connection.request("GET" if body is None else "POST", path, text, {"Content-Type": "application/json"})
            return json.loads(connection.getresponse().read() or "null")

    @staticmethod
    def eventually(look: t.Callable[[], t.Any]) -> None:
        end = time.monotonic() + 60
        while time.monotonic() < end:
            with contextlib.suppress(OSError, KeyError):
                if look():
                    return
            time.sleep(0.1)
        raise AssertionError("it never came true")


@pytest.fixture
def monitoring(tmp_path: Path) -> t.Iterator[Monitoring]:
    with local_port.reserved() as prometheus, local_port.reserved() as alertmanager:
        found = Monitoring(tmp_path, prometheus, alertmanager)
        with found.running():
            yield found


def test_alerts_and_acknowledgements_are_in_the_review(
    tmp_path: Path, monitoring: Monitoring, monkeypatch: pytest.MonkeyPatch
) -> None:
    # With a wrong time zone, the alert would have ended before it was sent.
    monkeypatch.setenv("TZ", "Asia/Tokyo")
    site = Site(tmp_path)
    given = {
        "resilience_monitoring": True, "resilience_address": "localhost", "tls_directory": str(tmp_path),
        "monitoring_prometheus_port": monitoring.prometheus, "monitoring_alertmanager_port": monitoring.alertmanager,
    }  # fmt: skip
    # One person holds all roles at sev1, so Alertmanager gets the alert IncidentNeedsHelp.
    assert "Alertmanager escalates the alert IncidentNeedsHelp" in site.run(
        **OPENED, **given, resilience_requester="anna"
    )
    [called] = monitoring.ask(monitoring.alertmanager, "/api/v2/alerts")
    assert called["labels"]["alertname"] == "IncidentNeedsHelp"
    assert called["annotations"]["summary"] == "anna handles a sev1 incident of orders alone"
    now = datetime.now(timezone.utc)
    matcher = {"name": "cluster", "value": "orders", "isRegex": False, "isEqual": True}
    silence = {"startsAt": now.isoformat(), "endsAt": (now + timedelta(minutes=30)).isoformat(), "matchers": [matcher]}
    for cluster, author in (("orders", "bert"), ("bills", "carl")):
        body = {**silence, "matchers": [{**matcher, "value": cluster}], "createdBy": author, "comment": "acknowledged"}
        monitoring.ask(monitoring.alertmanager, "/api/v2/silences", body)
    assert "detected after 0 s: TransactionsFail fired" in site.run(
        "--check", resilience_incident_mode="closed", **given
    )
    said = site.run(resilience_incident_mode="closed", **given)
    review = (site.review / "review.md").read_text()
    assert "Detected because TransactionsFail fired." in review, said + review
    assert "TransactionsFail fires (sev1)" in review
    assert "| bert |" in review and "carl" not in review
    assert "| resolved | unknown | TransactionsFail still fires |" in review
    assert "HostDown" not in review

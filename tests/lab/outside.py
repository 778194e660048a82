# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read Prometheus and the phones of a lab, and receive the messages of its Alertmanager."""

from __future__ import annotations

import contextlib
import json
import ssl
import threading
import time
import typing as t
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import urlsplit

from lab_hosts import Lab

TLS = "/etc/fraiseql-resilience/tls"


def prometheus(lab: Lab, path: str) -> t.Any:
    """Return data from Prometheus' API. Uses the observer's certificate."""
    certificate = f"--cacert {TLS}/ca.crt --cert {TLS}/host.crt --key {TLS}/host.key"
    # Prometheus may have just started.
    retry = "--retry 30 --retry-delay 1 --retry-connrefused"
    said = lab.said(
        "observer", f"curl -fsS --max-time 10 {retry} {certificate} %s", f"https://observer:9090/api/v1/{path}"
    )
    return json.loads(said)["data"]


def phone(lab: Lab, since: float) -> list[dict[str, t.Any]]:
    """Return the messages on the phone of the first person on call. ``since``: seconds since 1970."""
    [first, *_later] = [one for one in lab.variable("observer", "monitoring_receivers") if one["kind"] == "ntfy"]
    trusted = ssl.create_default_context(cafile=str(lab.directory / "pki" / "ca.crt"))
    handlers = urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=trusted)
    address = f"{first['url']}/json?poll=1&since={int(since)}"
    with urllib.request.build_opener(*handlers).open(address, timeout=10) as said:
        return [json.loads(line) for line in said]


class Told:
    """Alerts as Alertmanager sends them. ``at``: when the message arrived (CLOCK_MONOTONIC)."""

    def __init__(self) -> None:
        self.alerts: list[dict[str, t.Any]] = []

    def of(self, name: str, status: str = "firing", since: float = 0.0) -> list[dict[str, t.Any]]:
        return [
            one for one in self.alerts
            if (one["labels"]["alertname"], one["status"]) == (name, status) and one["at"] >= since
        ]  # fmt: skip

    def names(self) -> list[str]:
        return sorted({one["labels"]["alertname"] for one in self.alerts})


@contextlib.contextmanager
def receiver(lab: Lab) -> t.Iterator[Told]:
    told = Told()

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            told.alerts.extend({**one, "at": time.monotonic()} for one in body["alerts"])
            self.send_response(200)
            self.end_headers()

        def log_message(self, *_said: t.Any) -> None:
            pass

    [outside] = [one for one in lab.variable("observer", "monitoring_receivers") if one["kind"] == "webhook"]
    place = urlsplit(outside["url"])
    with ThreadingHTTPServer((place.hostname or "", place.port or 80), Handler) as server:
        thread = threading.Thread(target=server.serve_forever)
        thread.start()
        try:
            yield told
        finally:
            server.shutdown()
            thread.join(10)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module receiver_trial with a real Alertmanager, and receivers that accept or refuse its message."""

from __future__ import annotations

import itertools
import json
import shutil
import socketserver
import subprocess
import threading
import typing as t
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
from described import of_host

from ansible_collections.fraiseql.resilience.plugins.filter.alertmanager_config import alertmanager_config
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.receiver_trial import reason_in, totals
from ansible_collections.fraiseql.resilience.plugins.modules import receiver_trial


class Site:
    """Receivers at different paths. The path is the HTTP status of the answer."""

    def __init__(self, folder: Path) -> None:
        self.got: list[tuple[str, t.Any]] = []
        site = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                told = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                site.got.append((self.path, told))
                self.send_response(int(self.path.split("/")[1]))
                self.end_headers()

            def log_message(self, *_words: t.Any) -> None:
                pass

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        self.url = f"http://127.0.0.1:{self.server.server_port}"
        self.given = {
            "cluster": "orders", "again": False, "address": "127.0.0.1", "user": "root", "timeout": 30.0,
            "ca": f"{folder}/ca.crt", "cert": f"{folder}/host.crt", "key": f"{folder}/host.key",
            "record": f"{folder}/receivers.json",
        }  # fmt: skip

    def run(self, *receivers: dict[str, t.Any], check: bool = False, **more: t.Any) -> dict[str, t.Any]:
        return receiver_trial.act({**self.given, "receivers": list(receivers), **more}, check)

    def webhook(self, path: str, **more: t.Any) -> dict[str, t.Any]:
        config = json.dumps({"url": f"{self.url}/{path}", "send_resolved": False})
        own = {"name": path, "severity": "sev1", "part": "webhook_configs", "closes": False}
        return {**own, "config": config, "settings": config, **more}

    def paths(self) -> list[str]:
        found = [path for path, _told in self.got]
        self.got.clear()
        return found


@pytest.fixture
def site(tmp_path: Path) -> t.Iterator[Site]:
    new = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"]
    names = ["-subj", "/CN=observer", "-addext", "subjectAltName=IP:127.0.0.1"]
    argv = [*new, *names, "-keyout", "host.key", "-out", "host.crt"]
    subprocess.run(argv, cwd=tmp_path, check=True, capture_output=True)
    shutil.copy(tmp_path / "host.crt", tmp_path / "ca.crt")
    site = Site(tmp_path)
    yield site
    site.server.shutdown()


@pytest.mark.slow
def test_a_receiver_gets_one_message_until_it_changes(site: Site) -> None:
    receiver = site.webhook("200/anna")
    assert site.run(receiver, check=True) == {"changed": True, "accepted": ["200/anna"]}
    assert site.paths() == []
    assert site.run(receiver) == {"changed": True, "accepted": ["200/anna"]}
    [(_path, told)] = site.got
    assert told["commonLabels"] == {"alertname": "TEST", "cluster": "orders", "severity": "sev1"}
    assert "No action is needed" in told["commonAnnotations"]["summary"]
    site.got.clear()
    assert site.run(receiver) == {"changed": False, "accepted": []}
    assert site.paths() == []
    site.run({**receiver, "settings": "another password"})
    assert site.paths() == ["/200/anna"]
    site.run({**receiver, "settings": "another password"}, again=True)
    assert site.paths() == ["/200/anna"]


@pytest.mark.slow
def test_a_receiver_that_refuses_its_message_fails_the_run(site: Site) -> None:
    receivers = [site.webhook("401/secret"), site.webhook("200/bob")]
    with pytest.raises(RefusedError, match=r"401/secret: .*401") as refused:
        site.run(*receivers)
    assert refused.value.changed
    assert site.paths() == ["/401/secret", "/200/bob"]
    with pytest.raises(RefusedError):
        site.run(*receivers)
    assert site.paths() == ["/401/secret"]


@pytest.mark.slow
def test_a_receiver_that_cannot_be_reached_fails_the_run(site: Site) -> None:
    nowhere = json.dumps({"url": "http://127.0.0.1:1/secret"})
    with pytest.raises(RefusedError, match="connection refused") as refused:
        site.run(site.webhook("200", config=nowhere), timeout=2.0)
    assert "secret" not in str(refused.value)


class Relay(t.NamedTuple):
    smarthost: str
    mails: list[bytes]


@pytest.fixture
def relay() -> t.Iterator[Relay]:
    """A stand-in for a mail server without TLS. It refuses each login, and accepts mail without one."""
    mails: list[bytes] = []
    answers = {b"EHLO": b"250-mail\r\n250 AUTH PLAIN\r\n", b"AUTH": b"535 wrong password\r\n", b"QUIT": b"221 bye\r\n"}

    class Handler(socketserver.StreamRequestHandler):
        def handle(self) -> None:
            self.wfile.write(b"220 mail\r\n")
            for line in self.rfile:
                if line.startswith(b"DATA"):
                    self.wfile.write(b"354 go on\r\n")
                    mails.append(b"".join(itertools.takewhile(b".\r\n".__ne__, self.rfile)))
                self.wfile.write(answers.get(line[:4], b"250 OK\r\n"))

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield Relay(f"127.0.0.1:{server.server_address[1]}", mails)
        server.shutdown()


def mail(**fields: t.Any) -> dict[str, t.Any]:
    """The trial that the role monitoring makes of this receiver."""
    receiver = {"kind": "mail", "to": "dba@example.org", **fields}
    made = alertmanager_config([receiver], "http://127.0.0.1:1/", of_host("obs")["resilience_host"], {})
    return dict(made["trials"][-1])


@pytest.mark.slow
def test_a_relay_on_the_observer_gets_mail_without_tls(site: Site, relay: Relay) -> None:
    site.run(mail(smarthost=relay.smarthost))
    [told] = relay.mails
    assert b"From: resilience@obs" in told and b"To: dba@example.org" in told and b"TEST" in told


@pytest.mark.parametrize(
    ("fields", "required"),
    [
        ({}, False), ({"smarthost": "[::1]:25"}, False), ({"smarthost": "127.0.0.1:25", "require_tls": True}, True),
        ({"smarthost": "localhost.example.org:25"}, True), ({"smarthost": "10.0.0.1:25"}, True),
        ({"smarthost": "10.0.0.1:25", "require_tls": "no"}, False),
    ],
)  # fmt: skip
def test_mail_that_leaves_the_observer_needs_tls_by_default(fields: dict[str, t.Any], required: bool) -> None:
    assert json.loads(mail(**fields)["config"])["require_tls"] is required


@pytest.mark.slow
def test_a_wrong_mail_password_fails_the_run(site: Site, relay: Relay) -> None:
    with pytest.raises(RefusedError, match="535 wrong password"):
        site.run(mail(smarthost=relay.smarthost, user="alerts", secret="old"), timeout=2.0)


@pytest.mark.slow
def test_a_pager_gets_the_end_of_its_test(site: Site) -> None:
    config = json.dumps({"url": f"{site.url}/202", "routing_key": "key"})
    site.run(site.webhook("pager", part="pagerduty_configs", config=config, closes=True))
    assert [told["event_action"] for _path, told in site.got] == ["trigger", "resolve"]


@pytest.mark.slow
def test_a_configuration_that_alertmanager_refuses_is_no_success(site: Site) -> None:
    with pytest.raises(UnknownError, match="does not start"):
        site.run(site.webhook("200", part="pigeon_configs"))


def test_a_reason_names_the_host_but_no_secret() -> None:
    log = (
        'level=warn err="older"\n'
        'level=error err="Post \\"https://bot:pass@hooks.example.org/T0/secret?key=x\\": dial tcp: timeout"\n'
    )
    assert reason_in(log) == 'Post "https://hooks.example.org": dial tcp: timeout'
    assert reason_in("level=ERROR msg=failed err=EOF attempts=1") == "EOF"
    assert "no answer" in reason_in("level=info msg=started\n")


def test_samples_are_summed_over_their_labels() -> None:
    text = '# TYPE a counter\na{integration="email"} 1\na{integration="webhook",reason="x y"} 2\nb 1e+06\n'
    assert totals(text) == {"a": 3, "b": 1e6}

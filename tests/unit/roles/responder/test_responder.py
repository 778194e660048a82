# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The responder with a real Alertmanager: nothing is lost, nothing comes twice, and only known hosts are heard."""

from __future__ import annotations

import contextlib
import json
import random
import socket
import ssl
import subprocess
import threading
import typing as t
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from responder_site import ALERTMANAGER, NAMESPACE, Site, alert
from waiting import eventually

from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import copies, journal_rules

pytestmark = [pytest.mark.slow, pytest.mark.skipif(ALERTMANAGER is None, reason="Alertmanager is not installed")]


@pytest.fixture
def site(tmp_path: Path) -> t.Iterator[Site]:
    with contextlib.ExitStack() as stack:
        yield Site(tmp_path, stack)


def phone(site: Site) -> list[str]:
    """The incidents of the messages that people got."""
    return [one["labels"]["incident"] for body in site.phone.bodies for one in body["alerts"]]


def test_an_alert_leads_to_signed_evidence_and_one_message(site: Site) -> None:
    site.start_alertmanager()
    site.repository.start()
    site.observer.start()
    site.fire("NoPrimary", "TransactionsFail")
    [message] = eventually(lambda: site.phone.bodies)
    # Both alerts have the same cause.
    [incident] = site.observer.found()
    assert incident.severity == "sev1"
    notes = message["alerts"][0]["annotations"]
    assert "(runbook primary_crash)" in notes["summary"]
    assert "resilience_runbook=primary_crash" in notes["next"]
    assert "heartbeat at observer1 fails" in notes["description"]
    assert notes["runbook_url"] == "https://docs.example.org/docs/runbooks/primary_crash.md"
    eventually(lambda: site.repository.kinds("told"))
    for host in (site.observer, site.repository):
        folder = host.incidents / incident.id / "first-response-observer1"
        subprocess.run(["sha256sum", "--check", "--strict", "--quiet", "SHA256SUMS"], cwd=folder, check=True)
        verify = ["ssh-keygen", "-Y", "verify", "-f", site.folder / "signers", "-I", "observer", "-n", NAMESPACE]
        with (folder / "SHA256SUMS").open() as sums:
            subprocess.run([*verify, "-s", folder / "SHA256SUMS.sig"], stdin=sums, check=True, capture_output=True)
        report = json.loads((folder / "first_response.json").read_text())
        # The database hangs, and the reason is there.
        assert "no answer within" in report["sessions"]["pg-a1"]["reason"] or "timed out" in str(report["sessions"])
    kept = "".join(path.read_text() for path in site.folder.glob("*/incidents/**/*") if path.is_file())
    assert "hunter2" not in (kept + json.dumps(site.phone.bodies)).lower()


@pytest.mark.parametrize("kills", [4, pytest.param(100, marks=pytest.mark.acceptance)])
def test_kills_lose_nothing_and_repeat_nothing(site: Site, kills: int) -> None:
    site.start_alertmanager()
    site.repository.start()
    chance, names = random.Random(kills), [f"Alert{number}" for number in range(kills)]
    for name in names:
        site.observer.start()
        site.fire(name)
        threading.Event().wait(chance.uniform(0, 0.2))
        site.observer.kill()
    site.observer.start()

    def known() -> set[str]:
        return {one["name"] for entry in site.observer.kinds("alerts") for one in entry["alerts"]}

    eventually(lambda: known() == set(names))
    told = [one["name"] for entry in site.observer.kinds("alerts") for one in entry["alerts"]]
    assert sorted(told) == sorted(names)
    opened = {one.id for one in site.observer.found()}
    eventually(lambda: set(phone(site)) == opened)
    eventually(lambda: len(site.repository.kinds("told")) == len(opened))
    assert sorted(phone(site)) == sorted(opened)


def test_only_the_own_alertmanager_is_heard(site: Site) -> None:
    site.observer.start()
    body = {"alerts": [alert()]}
    other = site.certificates.of("pg-a1", "IP:127.0.0.2")
    assert site.observer.ask("POST", "/alerts", body, other)[0] == 403
    with pytest.raises(OSError):
        site.observer.ask("POST", "/alerts", body, {"ca": other["ca"]})
    assert site.observer.send(alert(cluster="bills")) == (422, "this observer does not know the cluster: bills\n")
    for wrong in ("", "[]", '{"alerts": [{}]}', "[" * 100_000, {"alerts": [{**alert(), "startsAt": "soon"}]}):
        assert site.observer.ask("POST", "/alerts", wrong)[0] == 422
    assert site.observer.found() == []


def close(site: Site) -> None:
    """Close the open incident, as the playbook does."""
    [incident] = [one for one in site.observer.found() if one.is_open]
    at = "2099-01-01T00:00:00.000Z" if not incident.entries else incident.entries[-1]["recorded_at"]
    before = copies.read(site.observer.incidents, "orders")[incident.id]
    end = {"kind": "closed", "occurred_at": at, "recorded_at": at, "by": "anna", "seconds": {}}
    copies.add(site.observer.incidents, incident.id, journal_rules.added(before, [end]), {})


def test_a_browser_without_a_certificate_can_read_the_runbooks(site: Site) -> None:
    site.observer.start()
    address = site.observer.settings["response"]["phones"]["url"]
    context = ssl.create_default_context(cafile=site.tls["ca"])
    # The server for phones and browsers may start a moment later.
    answer = eventually(lambda: urllib.request.urlopen(address, context=context))
    assert (answer.status, answer.url) == (200, f"{address}/docs/README.md")
    with urllib.request.urlopen(f"{address}/docs/alerts.md", context=context) as page:
        assert '<h2 id="noprimary">NoPrimary</h2>' in page.read().decode()
        assert page.headers["Content-Security-Policy"].startswith("default-src 'none'")
    for path, status in (("/docs/none.md", 404), ("/docs/../../../etc/passwd", 404), ("/livez", 405)):
        with pytest.raises(urllib.error.HTTPError) as refused:
            urllib.request.urlopen(f"{address}{path}", context=context)
        assert refused.value.code == status


def test_silent_clients_without_a_certificate_block_nobody(site: Site) -> None:
    site.observer.start()
    address = site.observer.settings["response"]["phones"]["url"]
    context = ssl.create_default_context(cafile=site.tls["ca"])
    eventually(lambda: urllib.request.urlopen(address, context=context))
    with contextlib.ExitStack() as silent:
        for port in [site.phones_port, site.observer.settings["port"]] * 256:
            silent.enter_context(socket.create_connection(("127.0.0.1", port)))
        assert site.observer.send(alert())[0] == 200
        with urllib.request.urlopen(address, context=context, timeout=30) as page:
            assert page.status == 200


def test_the_memory_for_headers_is_limited(site: Site) -> None:
    site.observer.start()
    context = ssl.create_default_context(cafile=site.tls["ca"])
    place = ("127.0.0.1", site.phones_port)
    with (
        eventually(lambda: socket.create_connection(place)) as connection,
        context.wrap_socket(connection, server_hostname=place[0]) as client,
    ):
        # The responder answers without waiting for the end of these headers.
        client.sendall(b"GET / HTTP/1.0\r\nx: ".ljust(16 + 64 * 1024, b"x"))
        assert client.recv(1024).startswith(b"HTTP/1.0 302")


def test_a_replayed_message_adds_nothing_and_a_new_fault_opens_a_new_incident(site: Site) -> None:
    site.observer.start()
    first = alert()
    for _once in range(3):
        assert site.observer.send(first)[0] == 200
    assert len(site.observer.kinds("alerts")) == 1
    close(site)
    assert site.observer.send(first)[0] == 200
    assert len(site.observer.found()) == 1
    assert site.observer.send(alert(ago=-1))[0] == 200
    [before, again] = site.observer.found()
    assert not before.is_open
    assert again.is_open
    assert [entry["text"] for entry in again.entries if entry["kind"] == "note"] == [
        f"NoPrimary also fired in the closed incident {before.id}"
    ]


def test_a_storm_of_1000_alerts_opens_few_incidents(site: Site) -> None:
    site.observer.start()
    messages = [[alert(f"Alert{name}", instance=f"host{host}") for host in range(20)] for name in range(50)]
    with ThreadPoolExecutor(50) as pool:
        answers = list(pool.map(lambda message: site.observer.send(*message), messages))
    assert {status for status, _text in answers} == {200}
    told = [one["fingerprint"] for entry in site.observer.kinds("alerts") for one in entry["alerts"]]
    assert len(told) == len(set(told)) == 1000
    assert len(site.observer.found()) == 5


def test_a_repository_host_keeps_only_signed_evidence_of_observers(site: Site) -> None:
    site.repository.start()
    stamp = {"occurred_at": "2026-12-19T03:12:00Z", "recorded_at": "2026-12-19T03:12:00Z", "by": "x"}
    journal = journal_rules.added("", [{"kind": "note", "text": "x", **stamp}])
    body = {"incident": "20261219T031200Z-orders", "journal": journal, "files": {}}
    stranger = site.certificates.of("gw-a1", "IP:127.0.0.2")
    assert site.repository.ask("POST", "/copies", body, stranger)[0] == 403
    assert site.repository.send(alert())[0] == 404
    unsigned = {"first-response-x": {"SHA256SUMS": "", "first_response.json": "{}"}}
    for wrong in (
        {**body, "incident": "../../etc"}, {**body, "journal": "x"}, {**body, "files": {"..": {"x": "y"}}},
        {**body, "files": unsigned},
    ):  # fmt: skip
        assert site.repository.ask("POST", "/copies", wrong)[0] in (422, 503)
    assert not site.repository.incidents.exists()
    assert site.repository.ask("POST", "/copies", body)[0] == 200
    assert len(site.repository.found()) == 1


def test_two_observers_open_one_incident(site: Site) -> None:
    second = site.second_observer()
    site.observer.start()
    second.start()
    now = alert("PostgresDown", ago=0)
    with ThreadPoolExecutor(2) as pool:
        answers = list(pool.map(lambda host: host.send(now), (second, site.observer)))
    assert [status for status, _text in answers] == [200, 200]
    for host in (site.observer, second):
        eventually(lambda host=host: host.kinds("found"))
        assert [entry["by"] for entry in host.kinds("opened")] == ["first response of observer1"]
    site.observer.kill()
    # The first observer is lost, so the second one opens the next incident.
    assert second.send(alert("CertificateExpires", ago=0))[0] == 200
    assert [entry["by"][-9:] for entry in second.kinds("opened")] == ["observer1", "observer2"]

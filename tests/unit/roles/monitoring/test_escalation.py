# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real Alertmanager with the role's routes calls the next person, unless somebody has acknowledged the alert."""

from __future__ import annotations

import json
import shutil
import subprocess
import tempfile
import threading
import time
import typing as t
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import local_port
import loopback
import pytest
import yaml
from local_play import logged_to, played

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.alertmanager import Alertmanager
from ansible_collections.fraiseql.resilience.plugins.modules import acknowledgement

pytestmark = pytest.mark.slow

#: Seconds until the second person is called. The first one is called after 5 s.
RESPONSE = 6
SECONDS = 120


class Phones:
    """One address for each person. Records the alerts that each one got."""

    def __init__(self) -> None:
        self.got: dict[str, list[str]] = {"first": [], "second": [], "third": [], "watchdog": []}
        #: The people whose receiver drops each connection, and the alerts that were lost this way.
        self.down: dict[str, list[str]] = {}
        phones = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                told = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                person, names = self.path[1:], [alert["labels"]["alertname"] for alert in told["alerts"]]
                if person in phones.down:
                    phones.down[person] += names
                    return
                phones.got[person] += names
                self.send_response(200)
                self.end_headers()

            def log_message(self, *_words: t.Any) -> None:
                pass

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        self.url = f"http://127.0.0.1:{self.server.server_port}"

    def receivers(self) -> list[dict[str, t.Any]]:
        return [
            {"kind": "webhook", "severities": ["sev1", "sev2", "sev3"], "url": f"{self.url}/first"},
            {"kind": "webhook", "severities": ["sev1"], "url": f"{self.url}/second", "step": 2},
            {"kind": "webhook", "severities": ["sev1", "sev2"], "url": f"{self.url}/third", "step": 3},
        ]


def eventually(look: t.Callable[[], t.Any]) -> None:
    deadline = time.monotonic() + SECONDS
    while not look():
        assert time.monotonic() < deadline
        time.sleep(0.05)


@pytest.fixture(scope="module")
def phones() -> t.Iterator[Phones]:
    phones = Phones()
    yield phones
    phones.server.shutdown()


@pytest.fixture(scope="module")
def folder() -> t.Iterator[Path]:
    """A folder with a certificate. The user prometheus can read it, unlike pytest's own folders."""
    folder = Path(tempfile.mkdtemp(prefix="escalation-"))
    folder.chmod(0o755)
    try:
        self_signed(folder)
        yield folder
    finally:
        shutil.rmtree(folder)


def self_signed(folder: Path) -> None:
    new = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"]
    names = ["-subj", "/CN=observer", "-addext", "subjectAltName=IP:127.0.0.1"]
    argv = [*new, *names, "-keyout", "host.key", "-out", "host.crt"]
    subprocess.run(argv, cwd=folder, check=True, capture_output=True)
    shutil.copy(folder / "host.crt", folder / "ca.crt")
    (folder / "host.key").chmod(0o644)


@pytest.fixture(scope="module")
def port() -> t.Iterator[int]:
    with local_port.reserved() as port:
        yield port


@pytest.fixture(scope="module")
def files(folder: Path, phones: Phones, port: int) -> dict[str, str]:
    """Return the observer's files. The role has also sent its TEST messages."""
    variables = {
        "resilience_monitoring": True,
        "resilience_severities": {"sev1": {"response_seconds": RESPONSE}},
        "tls_directory": str(folder),
        "monitoring_alertmanager_port": port,
        "monitoring_watchdog_url": f"{phones.url}/watchdog",
        "monitoring_receivers": phones.receivers(),
        "__monitoring_record": str(folder / "receivers.json"),
    }
    own = {loopback.OBSERVER: {"resilience_address": "127.0.0.1"}}
    (folder / "site").mkdir()
    return loopback.rendered(
        folder / "site", variables, limit=loopback.OBSERVER, tasks_from="receivers.yml", **own
    )[loopback.OBSERVER]  # fmt: skip


@pytest.fixture(scope="module")
def alertmanager(folder: Path, files: dict[str, str], port: int) -> t.Iterator[Alertmanager]:
    """An Alertmanager with the role's configuration."""
    for name in ("alertmanager.yml", "resilience-web.yml"):
        (folder / name).write_text(files[f"/etc/prometheus/{name}"], encoding="utf-8")
    argv = ["prometheus-alertmanager", f"--config.file={folder}/alertmanager.yml", f"--storage.path={folder}/data"]
    argv += [f"--web.config.file={folder}/resilience-web.yml", f"--web.listen-address=127.0.0.1:{port}"]
    tls = {"ca": f"{folder}/ca.crt", "cert": f"{folder}/host.crt", "key": f"{folder}/host.key"}
    alertmanager = Alertmanager(f"https://127.0.0.1:{port}", tls, 10)
    with (
        (folder / "log").open("wb") as log,
        subprocess.Popen([*argv, "--cluster.listen-address="], stdout=log, stderr=log) as program,
    ):
        try:
            eventually(lambda: answers(alertmanager))
            yield alertmanager
        finally:
            program.kill()


def answers(alertmanager: Alertmanager) -> bool:
    try:
        return alertmanager.alerts() == []
    except UnknownError:
        return False


def fire(alertmanager: Alertmanager, name: str) -> None:
    alertmanager.fire({"alertname": name, "cluster": loopback.CLUSTER, "severity": "sev1"}, {})


def test_each_new_receiver_gets_one_test_message(files: dict[str, str], phones: Phones) -> None:
    assert files
    assert {person: alerts.count("TEST") for person, alerts in phones.got.items()} == dict.fromkeys(phones.got, 1)


def test_the_next_person_is_called_only_if_nobody_acknowledges(
    folder: Path, alertmanager: Alertmanager, phones: Phones, port: int
) -> None:
    fire(alertmanager, "Taken")
    tls = {"ca": f"{folder}/ca.crt", "cert": f"{folder}/host.crt", "key": f"{folder}/host.key"}
    given = {"url": f"https://127.0.0.1:{port}", "cluster": loopback.CLUSTER, "alert": None, "author": "Anna"}
    taken = acknowledgement.act({**given, **tls, "seconds": 1800, "timeout": 10}, False, time.time())
    assert taken["alert"] == "Taken"
    fire(alertmanager, "Ignored")
    eventually(lambda: "Ignored" in phones.got["second"])
    assert (phones.got["first"], phones.got["second"]) == (["TEST", "Ignored"], ["TEST", "Ignored"])


def test_one_command_acknowledges_an_alert(folder: Path, alertmanager: Alertmanager) -> None:
    fire(alertmanager, "Ignored")
    options = ["-e", f"resilience_cluster={loopback.CLUSTER}", "-e", "resilience_alert=Ignored"]
    done = played(folder / "site", "fraiseql.resilience.acknowledge", *options, "-e", "resilience_requester=Bob")
    assert done.returncode == 0, done.stdout + done.stderr
    assert f"Ignored of {loopback.CLUSTER} is acknowledged until" in " ".join(done.stdout.split())
    [silence] = [one for one in alertmanager.silences() if one.author == "Bob"]
    assert silence.as_dict()["matchers"] == {"alertname": "Ignored", "cluster": loopback.CLUSTER}
    assert 1500 < silence.ends - time.time() <= 1800


def test_the_command_names_the_choice_if_several_alerts_call(folder: Path, alertmanager: Alertmanager) -> None:
    for name in ("Ignored", "Other"):
        fire(alertmanager, name)
    done = played(folder / "site", "fraiseql.resilience.acknowledge", "-e", f"resilience_cluster={loopback.CLUSTER}")
    assert done.returncode != 0
    assert "Possible: Ignored, Other" in done.stdout, done.stdout
    assert "-e resilience_alert=Ignored" in done.stdout


def test_one_command_tests_all_receivers_again(folder: Path, files: dict[str, str], phones: Phones) -> None:
    before = [alerts.count("TEST") for alerts in phones.got.values()]
    options = ["-e", f"resilience_cluster={loopback.CLUSTER}", "-e", f"__resilience_root={folder}/site/host"]
    done = played(folder / "site", "fraiseql.resilience.incident", *options, "-e", "resilience_incident_mode=test")
    assert done.returncode == 0, done.stdout + done.stderr
    assert [alerts.count("TEST") for alerts in phones.got.values()] == [one + 1 for one in before]


def test_each_step_waits_as_long_as_its_severity_says(files: dict[str, str]) -> None:
    told = yaml.safe_load(files["/etc/prometheus/alertmanager.yml"])["route"]["routes"]
    for_help = [route for route in told if route["matchers"] == ['alertname="IncidentNeedsHelp"']]
    assert [route["group_wait"] for route in for_help] == ["0s", f"{RESPONSE}s"]
    waits = {route["receiver"]: route.get("group_wait") for route in told if route not in for_help}
    assert waits == {
        "watchdog": "0s", "sev1": None, "sev1-step2": f"{RESPONSE}s", "sev1-step3": f"{2 * RESPONSE}s",
        "sev2": "30s", "sev2-step3": "3600s", "sev3": "5m",
        "sev1-response": "0s", "sev2-response": "0s", "sev3-response": "0s",
    }  # fmt: skip


def test_secrets_of_receivers_stay_out_of_the_system_log(folder: Path, files: dict[str, str], tmp_path: Path) -> None:
    assert files
    log = tmp_path / "log"
    # Ansible does not recognise a secret in a text with line breaks, as in a message to Slack.
    slack = {"kind": "slack", "severities": ["sev1", "sev2", "sev3"], "secret": "https://localhost/t0ken"}
    options = ["-e", f"resilience_cluster={loopback.CLUSTER}", "-e", f"__resilience_root={folder}/site/host"]
    options += ["-e", json.dumps({"monitoring_receivers": [slack]}), "-e", "resilience_incident_mode=test"]
    done = played(folder / "site", "fraiseql.resilience.incident", "--check", *options, **logged_to(log))
    assert done.returncode == 0, done.stdout + done.stderr
    assert "t0ken" not in log.read_text(encoding="utf-8")


def test_the_call_for_help_skips_the_first_person(folder: Path, alertmanager: Alertmanager, phones: Phones) -> None:
    fire(alertmanager, "IncidentNeedsHelp")
    eventually(lambda: "IncidentNeedsHelp" in phones.got["second"])
    argv = ["amtool", "config", "routes", "test", f"--config.file={folder}/alertmanager.yml"]
    routed = subprocess.check_output([*argv, "alertname=IncidentNeedsHelp", "severity=sev1"], text=True)
    assert routed.strip() == "sev1-step2,sev1-step3"


def test_the_second_person_is_called_while_the_first_receiver_is_down(
    alertmanager: Alertmanager, phones: Phones, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(phones, "down", {"first": []})
    fire(alertmanager, "NoPrimary")
    eventually(lambda: "NoPrimary" in phones.down["first"] and "NoPrimary" in phones.got["second"])
    assert "NoPrimary" not in phones.got["first"]

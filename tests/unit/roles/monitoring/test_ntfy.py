# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Alerts reach a phone through a real Alertmanager, the responder and a real ntfy, and one tap acknowledges them."""

from __future__ import annotations

import contextlib
import json
import os
import platform
import re
import shutil
import ssl
import subprocess
import sys
import tempfile
import time
import typing as t
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import local_port
import loopback
import pytest
import yaml
from evidence_folders import make_key
from local_play import played
from responder_site import Site
from waiting import eventually

from ansible_collections.fraiseql.resilience.plugins.module_utils.incident import receiver_trial
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.alertmanager import Alertmanager
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.acknowledgements_ended import (
    SURELY_OVER_SECONDS,
    AcknowledgementsEnded,
)
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.continuity.source import EXAMPLE

NTFY = Path(sys.executable).parent / "ntfy"

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(platform.machine() != "x86_64", reason="make setup installs ntfy only on x86_64"),
]


class Ntfy:
    """A server whose topics need an access token, with a certificate of the site's own authority."""

    def __init__(self, folder: Path, tls: dict[str, str], port: int, stack: contextlib.ExitStack) -> None:
        self.url = f"https://127.0.0.1:{port}"
        self._folder, self._context = folder, ssl.create_default_context(cafile=tls["ca"])
        settings = {
            "listen-http": "-", "listen-https": f"127.0.0.1:{port}", "cert-file": tls["cert"], "key-file": tls["key"],
            "base-url": self.url, "cache-file": f"{folder}/ntfy.db",
            "auth-file": f"{folder}/users.db", "auth-default-access": "deny-all",
            # This test asks often.
            "visitor-request-limit-exempt-hosts": "127.0.0.1",
        }  # fmt: skip
        (folder / "ntfy.yml").write_text(json.dumps(settings))
        with (folder / "ntfy.log").open("wb") as log:
            server = subprocess.Popen([NTFY, "serve", "--config", folder / "ntfy.yml"], stdout=log, stderr=log)
        stack.callback(server.wait)
        stack.callback(server.kill)
        eventually(lambda: urllib.request.urlopen(f"{self.url}/v1/health", context=self._context))
        self._run("user", "add", "anna")
        self._run("access", "anna", "oncall", "rw")
        self.token = next(word for word in self._run("token", "add", "anna").split() if word.startswith("tk_"))

    def _run(self, *argv: str) -> str:
        command, *others = argv
        done = subprocess.run(
            [NTFY, command, "--config", self._folder / "ntfy.yml", *others],
            env={**os.environ, "NTFY_PASSWORD": "a password"}, capture_output=True, text=True, check=True,
        )  # fmt: skip
        return done.stdout + done.stderr

    def messages(self, alert: str) -> list[dict[str, t.Any]]:
        """What the phone shows about an alert."""
        address = f"{self.url}/oncall/json?poll=1"
        request = urllib.request.Request(address, headers={"Authorization": f"Bearer {self.token}"})
        with urllib.request.urlopen(request, context=self._context) as answer:
            found = [json.loads(line) for line in answer]
        return [one for one in found if re.search(f": {alert}$", one["title"])]


@pytest.fixture(scope="module")
def folder() -> t.Iterator[Path]:
    """The user prometheus can read it, unlike pytest's own folders."""
    folder = Path(tempfile.mkdtemp(prefix="ntfy-"))
    folder.chmod(0o755)
    try:
        yield folder
    finally:
        shutil.rmtree(folder)


@pytest.fixture(scope="module")
def stack() -> t.Iterator[contextlib.ExitStack]:
    with contextlib.ExitStack() as stack:
        yield stack


@pytest.fixture(scope="module")
def empty(folder: Path, stack: contextlib.ExitStack) -> Site:
    """An observer on which no program runs yet."""
    return Site(folder, stack)


@pytest.fixture(scope="module")
def ntfy(empty: Site, stack: contextlib.ExitStack) -> Ntfy:
    tls = empty.certificates.of("ntfy", "IP:127.0.0.1")
    return Ntfy(empty.folder, tls, stack.enter_context(local_port.reserved()), stack)


@pytest.fixture(scope="module")
def site(empty: Site, folder: Path, ntfy: Ntfy) -> Site:
    """An observer with the Alertmanager that the role configures. The role has also sent its TEST messages."""
    site = empty
    site.observer.settings["cluster"] = loopback.CLUSTER
    for name, kind in (("host.crt", "cert"), ("host.key", "key")):
        shutil.copy(site.tls[kind], folder / name)
        (folder / name).chmod(0o644)
    site.observer.start()
    (folder / "site").mkdir()
    variables = {
        "resilience_monitoring": True,
        "tls_directory": str(site.folder),
        "monitoring_alertmanager_port": site.alertmanager_port,
        "responder_port": site.observer.settings["port"],
        "monitoring_runbooks": "https://docs.example.org",
        "monitoring_watchdog_url": f"http://127.0.0.1:{site.phone.port}/",
        "monitoring_receivers": [
            {"kind": "ntfy", "severities": ["sev1", "sev2", "sev3"], "url": f"{ntfy.url}/oncall",
             "name": "Anna Bergström", "secret": ntfy.token},
        ],
        "__monitoring_record": str(folder / "site/receivers.json"),
    }  # fmt: skip
    own = {loopback.OBSERVER: {"resilience_address": "127.0.0.1"}}
    files = loopback.rendered(
        folder / "site", variables, limit=loopback.OBSERVER, tasks_from="receivers.yml", **own
    )[loopback.OBSERVER]  # fmt: skip
    # Alertmanager would wait for a minute before it sends news about a known alert.
    site.start_alertmanager(
        files["/etc/prometheus/alertmanager.yml"].replace("group_interval: 1m", "group_interval: 1s")
    )
    return site


def fire(site: Site, name: str, **notes: str) -> None:
    labels = {"alertname": name, "severity": "sev1", "cluster": loopback.CLUSTER}
    site.alertmanager("POST", "/api/v2/alerts", [{"labels": labels, "annotations": notes}])


def tap(site: Site, message: dict[str, t.Any], method: str = "") -> tuple[int, str]:
    """Send the request of the message's button."""
    [button] = [one for one in message["actions"] if one["label"] == "Acknowledge"]
    assert button["action"] == "http"
    request = urllib.request.Request(button["url"], method=method or button["method"], data=b"")
    try:
        with urllib.request.urlopen(request, context=ssl.create_default_context(cafile=site.tls["ca"])) as answer:
            return answer.status, answer.read().decode()
    except urllib.error.HTTPError as error:
        return error.code, error.read().decode()


def silences(site: Site, alert: str) -> list[tuple[str, dict[str, str]]]:
    """Author and matchers of an alert's silences."""
    found = Alertmanager(f"https://127.0.0.1:{site.alertmanager_port}", site.tls, 10).silences()
    told = [(one.author, one.as_dict()["matchers"]) for one in found]
    return [one for one in told if one[1]["alertname"] == alert]


def test_one_tap_acknowledges_an_alert_once_also_after_restarts(site: Site, ntfy: Ntfy) -> None:
    runbook = "https://docs.example.org/docs/alerts.md#noprimary"
    fire(site, "NoPrimary", summary="The cluster has no primary", next="Run the playbook failover", runbook_url=runbook)
    [message] = eventually(lambda: ntfy.messages("NoPrimary"))
    assert message["title"] == f"sev1 {loopback.CLUSTER}: NoPrimary"
    assert message["message"] == "The cluster has no primary\nFirst: Run the playbook failover"
    assert message["priority"] == 5
    assert [one["url"] for one in message["actions"] if one["action"] == "view"] == [runbook]

    # A program that previews links sends GET or HEAD.
    assert tap(site, message, "GET")[0] == 405
    assert tap(site, message, "HEAD")[0] >= 400
    assert silences(site, "NoPrimary") == []

    site.observer.kill()
    site.observer.start()
    status, said = tap(site, message)
    assert (status, said[:28]) == (200, "NoPrimary is acknowledged un")
    wanted = {"alertname": "NoPrimary", "cluster": loopback.CLUSTER}
    assert silences(site, "NoPrimary") == [("Anna Bergström", wanted)]

    assert tap(site, message)[0] == 422
    site.observer.kill()
    site.observer.start()
    assert tap(site, message)[0] == 422


def test_an_acknowledged_alert_that_ends_notifies_people_when_it_fires_again(site: Site, ntfy: Ntfy) -> None:
    clock = [time.time()]
    alertmanager = Alertmanager(f"https://127.0.0.1:{site.alertmanager_port}", site.tls, 10)
    watcher = AcknowledgementsEnded([alertmanager], lambda: clock[0])
    labels = {"alertname": "CommitsHang", "severity": "sev1", "cluster": loopback.CLUSTER}
    fire(site, "CommitsHang")
    [message] = eventually(lambda: ntfy.messages("CommitsHang"))
    assert tap(site, message)[0] == 200
    watcher.step()
    alertmanager.fire(labels, {}, ends=time.time())
    eventually(lambda: "CommitsHang" not in {one.name for one in alertmanager.alerts()})
    # Alertmanager may have restarted.
    watcher.step()
    assert len(silences(site, "CommitsHang")) == 1

    clock[0] += SURELY_OVER_SECONDS
    watcher.step()
    assert silences(site, "CommitsHang") == []
    eventually(lambda: [one for one in ntfy.messages("CommitsHang") if one["title"].startswith("Over: ")])
    fire(site, "CommitsHang")
    eventually(lambda: len([one for one in ntfy.messages("CommitsHang") if one["title"].startswith("sev1 ")]) == 2)


def test_the_test_message_has_a_button_that_can_be_tried(site: Site, ntfy: Ntfy) -> None:
    [message] = ntfy.messages("TEST")
    assert tap(site, message) == (200, "TEST does not fire any more\n")
    assert silences(site, "TEST") == []


def test_a_refused_token_is_the_reason_why_the_test_message_fails(site: Site) -> None:
    told = yaml.safe_load((site.folder / "alertmanager.yml").read_text(encoding="utf-8"))["receivers"]
    [config] = [config for one in told if one["name"] == "sev3" for config in one["webhook_configs"]]
    config["http_config"]["authorization"]["credentials"] = "tk_wrong"
    receiver = receiver_trial.Receiver("ntfy", "sev3", "webhook_configs", config)
    place = receiver_trial.Place("127.0.0.1", {**site.tls, "key": str(site.folder / "host.key")}, "prometheus")
    reason = receiver_trial.refusal(receiver, loopback.CLUSTER, place, 60)
    assert reason is not None
    assert "ntfy on 127.0.0.1 refuses the message (HTTP status 401): unauthorized" in reason


def test_the_port_for_phones_serves_nothing_else(site: Site) -> None:
    context = ssl.create_default_context(cafile=site.tls["ca"])
    address = site.observer.settings["response"]["phones"]["url"]
    body = json.dumps({"alerts": []}).encode()
    for path, data in (("/livez", None), ("/alerts", body), ("/copies", body), ("/ntfy", body), ("/../x", body)):
        with pytest.raises(urllib.error.HTTPError):
            urllib.request.urlopen(f"{address}{path}", data, context=context)


@pytest.mark.acceptance
def test_a_communication_drill_records_who_answered(site: Site, ntfy: Ntfy, folder: Path) -> None:
    """Anna and Ben share a phone. Only Anna's message is acknowledged."""
    control = folder / "site"
    plan = re.sub(r"receiver: .*", "receiver: Anna Bergström", EXAMPLE.read_text(encoding="utf-8"))
    (control / "continuity.yml").write_text(plan.replace("cluster: orders", f"cluster: {loopback.CLUSTER}"))
    given = {
        "resilience_cluster": loopback.CLUSTER, "resilience_exercise_mode": "communication",
        "resilience_exercise_seconds": 20, "resilience_evidence_key": str(make_key(control / "key")),
        "__resilience_root": str(control / "host"),
    }  # fmt: skip
    with ThreadPoolExecutor() as pool:
        running = pool.submit(played, control, "fraiseql.resilience.exercise", "-e", json.dumps(given))
        while not running.done() and not ntfy.messages("Drill.*"):
            time.sleep(1)
        assert not running.done(), running.result().stdout
        assert tap(site, ntfy.messages("Drill.*")[0])[0] == 200
    said = running.result().stdout
    assert "The exercise failed: Ben Okafor: no answer" in said and ntfy.token not in said
    [path] = control.glob("evidence/*-communication-*/report.json")
    report = json.loads(path.read_text())
    assert {one["name"]: one["verdict"] for one in report["checks"]} == {
        "anna": "passed",
        "ben": "failed",
        "carla": "unknown",
    }
    assert report["details"]["answers"]["anna"]["author"] == "Anna Bergström"
    # The cluster's own Alertmanager has paged no one, and the alerts have ended.
    assert [one["message"][:5] for one in ntfy.messages("Drill.*")] == ["DRILL"] * 2
    assert "Drill" not in str(site.alertmanager("GET", "/api/v2/alerts"))

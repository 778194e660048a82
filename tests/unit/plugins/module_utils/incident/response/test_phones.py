# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages to phones, and the links that acknowledge an alert. test_ntfy.py uses them with real servers."""

from __future__ import annotations

import json
import time
import typing as t
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.alertmanager import Alertmanager
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response import phone_rules, phones

TOPIC = "https://ntfy.example.org/anna"
CA = "/etc/ca.crt"


def told(name: str = "NoPrimary", status: str = "firing", severity: str = "sev1", **notes: str) -> bytes:
    """A message of Alertmanager."""
    labels = {"alertname": name, "cluster": "orders", "severity": severity}
    return json.dumps({"status": status, "commonLabels": labels, "alerts": [{"annotations": notes}]}).encode()


class Ntfy:
    """Answers with a status, and keeps the requests."""

    def __init__(self, status: int = 200) -> None:
        self.status, self.requests = status, list[dict[str, t.Any]]()

    def __call__(self, place: tuple[str, int], path: str, tls: t.Any, **given: t.Any) -> tuple[int, t.Any]:
        self.requests.append({"place": place, "path": path, "tls": tls, **given})
        return self.status, {"error": "the reason"}


def sent(links: phones.Links | None, body: bytes) -> dict[str, t.Any]:
    ntfy = Ntfy()
    phones.Phones("orders", links, [], CA, ntfy).send(body, TOPIC, "Anna", "Bearer tk")
    [request] = ntfy.requests
    assert (request["place"], request["path"], request["tls"]) == (("ntfy.example.org", 443), "/", {"or_ca": CA})
    assert request["headers"] == {"Authorization": "Bearer tk"}
    message: dict[str, t.Any] = request["body"]
    return message


@pytest.fixture
def links(tmp_path: Path) -> phones.Links:
    return phones.Links(tmp_path / "links", "https://observer1/")


def labels(message: dict[str, t.Any]) -> list[str]:
    return [one["label"] for one in message["actions"]]


def test_buttons_exist_only_where_they_help(links: phones.Links) -> None:
    assert labels(sent(links, told(runbook_url="https://docs/x"))) == ["Acknowledge", "Runbook"]
    assert labels(sent(links, told(runbook_url="docs/alerts.md"))) == ["Acknowledge"]
    assert labels(sent(links, told(status="resolved"))) == []
    assert labels(sent(links, told("FirstResponse"))) == []
    assert labels(sent(None, told())) == []


def test_an_alert_is_sent_without_a_button_if_the_disk_is_broken(tmp_path: Path) -> None:
    (tmp_path / "links").write_text("no directory")
    assert labels(sent(phones.Links(tmp_path / "links", "https://observer1"), told())) == []


def test_a_message_has_the_first_steps_until_the_alert_ends(links: phones.Links) -> None:
    steps = "Runbook primary_crash:\n1. Is there a primary?"
    assert sent(links, told(steps=steps))["message"].endswith(f"\n{steps}")
    assert steps not in sent(links, told(status="resolved", steps=steps))["message"]


def test_the_end_of_an_alert_does_not_ring(links: phones.Links) -> None:
    message = sent(links, told(status="resolved"))
    assert (message["title"], message["priority"]) == ("Over: sev1 orders: NoPrimary", 2)
    assert [sent(links, told(severity=one))["priority"] for one in ("sev1", "sev2", "sev3", "other")] == [5, 4, 3, 5]


@pytest.mark.parametrize("letter", ["x", "é", "€", "😀", '"', "\n", "\x01"])
def test_ntfy_accepts_the_message_of_a_storm(links: phones.Links, letter: str) -> None:
    """ntfy refuses requests of more than 8192 bytes."""
    message = sent(links, told(letter * 99999, summary=letter * 99999, runbook_url="https://docs.example.org/x"))
    assert len(json.dumps(message)) < 8192


@pytest.mark.parametrize(("status", "error"), [(403, InputError), (429, UnknownError), (500, UnknownError)])
def test_alertmanager_repeats_a_message_only_if_that_can_help(status: int, error: type[Exception]) -> None:
    with pytest.raises(error, match=r"ntfy.example.org refuses the message .*: the reason"):
        phones.Phones("orders", None, [], CA, Ntfy(status)).send(told(), TOPIC, "Anna", None)


@pytest.mark.parametrize(
    "topic", ["", "ntfy.example.org/anna", "https://ntfy.example.org", "https://ntfy.example.org/"]
)
def test_an_address_without_a_topic_is_refused(topic: str) -> None:
    with pytest.raises(InputError, match="not the address of a topic"):
        phones.Phones("orders", None, [], CA, Ntfy()).send(told(), topic, "Anna", None)


def test_a_link_works_for_one_of_many_requests(links: phones.Links) -> None:
    token = links.new("NoPrimary", "Anna").removeprefix("https://observer1/")
    with ThreadPoolExecutor(16) as pool:
        found = [one for one in pool.map(links.take, [token] * 64) if one is not None]
    assert [(one["alert"], one["person"]) for one in found] == [("NoPrimary", "Anna")]


class Observer:
    """An Alertmanager with these alerts. With None, it does not answer."""

    def __init__(self, alerts: list[str] | None) -> None:
        self.alerts, self.silenced = alerts, list[str]()

    def client(self) -> Alertmanager:
        return Alertmanager("http://observer:9093", {}, 1, self._ask)

    def _ask(self, _place: t.Any, path: str, _tls: t.Any, *, method: str, body: t.Any, **_: t.Any) -> tuple[int, t.Any]:
        if self.alerts is None:
            raise OSError("no answer")
        if method == "POST":
            self.silenced += [one["value"] for one in body["matchers"] if one["name"] == "alertname"]
            return 200, {"silenceID": "1"}
        labels = [{"alertname": name, "cluster": "orders"} for name in self.alerts]
        alerts = [{"labels": one, "status": {"inhibitedBy": []}} for one in labels]
        return 200, alerts if path.endswith("/alerts") else []


@pytest.mark.parametrize(
    ("first", "second", "said"),
    [
        (["NoPrimary", "Other"], ["NoPrimary"], "is acknowledged until"),
        (None, ["NoPrimary"], "is acknowledged until"),
        (["Other"], [], "does not fire any more"),
        (None, ["Other"], None),
        (None, None, None),
    ],
)
def test_a_link_is_used_only_if_an_answer_is_certain(
    links: phones.Links, first: list[str] | None, second: list[str] | None, said: str | None
) -> None:
    observers = [Observer(first), Observer(second)]
    office = phones.Phones("orders", links, [one.client() for one in observers], CA)
    token = links.new("NoPrimary", "Anna").rpartition("/")[2]
    if said is None:
        with pytest.raises(UnknownError, match="does not answer"):
            office.acknowledge(token)
        assert links.take(token) is not None
    else:
        assert said in office.acknowledge(token)
        assert links.take(token) is None
    for one in observers:
        assert one.silenced == [name for name in one.alerts or [] if name == "NoPrimary"]


def test_a_link_expires_and_is_removed(tmp_path: Path) -> None:
    now = [1.7e9]
    links = phones.Links(tmp_path, "https://observer1", lambda: now[0])
    first, second = (links.new("NoPrimary", "Anna").rpartition("/")[2] for _once in range(2))
    now[0] += phones.LINK_SECONDS - 1
    assert links.take(first) is not None
    now[0] += 2
    assert links.take(second) is None


def test_old_links_are_removed_from_the_disk(tmp_path: Path) -> None:
    links = phones.Links(tmp_path, "https://observer1")
    links.new("NoPrimary", "Anna")
    later = phones.Links(tmp_path, "https://observer1", lambda: time.time() + phones.LINK_SECONDS + 60)
    later.new("NoPrimary", "Anna")
    assert len(list(tmp_path.iterdir())) == 1


def test_the_disk_does_not_reveal_links(links: phones.Links, tmp_path: Path) -> None:
    token = links.new("NoPrimary", "Anna").rpartition("/")[2]
    [file] = (tmp_path / "links").iterdir()
    assert token not in file.name + file.read_text()


@pytest.mark.parametrize("body", [b"", b"[]", b'{"status": "firing"}', b"[" * 100_000])
def test_other_messages_are_refused(body: bytes) -> None:
    with pytest.raises(InputError, match="not a message of Alertmanager"):
        phone_rules.parsed(body)

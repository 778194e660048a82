#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Respond to alerts before a person does: open an incident, collect evidence, name the runbook, and send one message.

    POST /alerts    Alertmanager of this host: messages about alerts. Answered when they are on disk
    POST /ntfy      Alertmanager of this host: messages for a topic of ntfy. Answered when ntfy has accepted them
    POST /copies    responders of other observers: their copies of incidents
    GET /livez      whether this program answers

Every client needs a certificate of the hosts' authority, and its certificate decides what it may send. This program
changes nothing in the cluster. Repository hosts only keep copies.

Phones and browsers use another port, which serves nothing else and needs no certificate:

    POST /<random>  acknowledge the alert of this link, once
    GET /docs/...   the documentation
"""

from __future__ import annotations

import argparse
import contextlib
import functools
import http.server
import io
import itertools
import json
import os
import socket
import ssl
import sys
import threading
import time
import typing as t
from collections import Counter
from pathlib import Path
from urllib.parse import parse_qs

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.signature import signer
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.watch import say
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.alertmanager import Alertmanager
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.incident_rules import RESPONSE
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response import alerts_rules, response
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.acknowledgements_ended import (
    AcknowledgementsEnded,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.desk import Desk
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.evidence_facts import (
    NAMESPACE,
    collect,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.pages import POLICY, START, Pages
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.phones import (
    TIMEOUT,
    Links,
    Phones,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import built

CONFIGURATION = "/etc/fraiseql-resilience/responder.json"
#: The longest request. A message about 1,000 alerts has about 1 MB.
MOST_BYTES = 32 * 1024 * 1024
#: The longest headers. Python would accept 6 MB from each client, and use 40 MB of memory to read them.
MOST_LINES, MOST_LINE_BYTES = 64, 1024
#: Clients that are served at once. Others wait.
MOST_CLIENTS = 64
#: Seconds after which a client without a certificate is disconnected if others wait.
STRANGER_SECONDS = 1.0
#: While others wait, an address that has never shown a certificate keeps only so many connections.
MOST_OF_A_STRANGER = 8
#: Seconds after which a silent client is disconnected.
SILENT_SECONDS = 10.0
#: Seconds that each observer waits for the one before it to open an incident.
TURN_SECONDS = 10.0
#: Seconds between two looks whether the other observer has opened it.
LOOK_SECONDS = 0.5
#: Seconds for all looks at the cluster, and for a single one.
COLLECT_SECONDS, ONE_LOOK_SECONDS = 15.0, 2.0
#: Exit code for a wrong configuration (EX_CONFIG). systemd does not restart the program after it.
WRONG_CONFIGURATION = 78

Settings = dict[str, t.Any]


class Refusal(Exception):
    """The HTTP status of a refused request, and its reason."""

    def __init__(self, status: int, reason: str) -> None:
        super().__init__(reason)
        self.status = status


class Office:
    """Handles the requests.

    :param desk: None on a host that only keeps copies.
    :param phones: the same.
    :param wake: called after something was written.
    """

    def __init__(
        self, settings: Settings, desk: Desk | None, phones: Phones | None, wake: t.Callable[[], None]
    ) -> None:
        self._settings, self._desk, self._phones, self._wake = settings, desk, phones, wake

    def post(self, path: str, caller: t.Collection[str], body: bytes, authorization: str | None = None) -> None:
        """:raises Refusal: the caller may not send this, or it cannot be used."""
        path, _mark, query = path.partition("?")
        handlers: dict[str, tuple[list[str], t.Callable[[bytes], None]]] = {
            "/copies": (self._settings["observers"], self._copy)
        }
        if self._desk is not None and self._phones is not None:
            own = [self._settings["address"]]
            handlers["/alerts"] = (own, functools.partial(self._alerts, self._desk))
            handlers["/ntfy"] = (own, functools.partial(self._ntfy, self._phones, query, authorization))
        if path not in handlers:
            raise Refusal(404, "there is no such path")
        allowed, handler = handlers[path]
        if not set(caller).intersection(allowed):
            raise Refusal(403, f"the certificate of {', '.join(caller) or 'this client'} gives no right to do this")
        with refusing():
            handler(body)
        self._wake()

    def _ntfy(self, phones: Phones, query: str, authorization: str | None, body: bytes) -> None:
        given = {name: values[0] for name, values in parse_qs(query).items()}
        phones.send(body, given.get("topic", ""), given.get("person", ""), authorization)

    def _alerts(self, desk: Desk, body: bytes) -> None:
        alerts = alerts_rules.parsed(body, self._settings["cluster"])
        turn = TURN_SECONDS * self._settings["turn"]
        latest = time.monotonic() + turn
        # Prometheus of this host told the time, so both times come from the same clock.
        while turn and time.monotonic() < latest and desk.now() < max((one.at for one in alerts), default=0.0) + turn:
            if not desk.opens(alerts):
                break
            time.sleep(LOOK_SECONDS)
        desk.take(alerts)

    def _copy(self, body: bytes) -> None:
        try:
            told = json.loads(body)
        except (ValueError, RecursionError) as error:
            raise InputError("this is not JSON") from error
        own = self._settings
        response.keep(Path(own["directory"]), own["cluster"], Path(own["signers"]), told)


@contextlib.contextmanager
def refusing() -> t.Iterator[None]:
    """:raises Refusal: with the reason of an error."""
    try:
        yield
    except InputError as error:
        # Alertmanager does not repeat such a message.
        raise Refusal(422, f"{error.message}{f': {error.given}' if error.given else ''}") from error
    except (ResilienceError, OSError) as error:
        raise Refusal(503, str(error)) from error


# HTTP -----------------------------------------------------------------------------------------------------------------


class Handler(http.server.BaseHTTPRequestHandler):
    """One connection of a client."""

    # One request for each connection: Alertmanager would keep a connection open for each of its groups.
    protocol_version = "HTTP/1.0"
    timeout = SILENT_SECONDS
    server_version, sys_version = "resilience-responder", ""
    server: Server
    office: Office

    def setup(self) -> None:
        # The handshake of a slow client must not keep the others waiting.
        self.request.settimeout(SILENT_SECONDS)
        self.request.do_handshake()
        if self.request.getpeercert():
            self.server.strangers.pop(self.request, None)
            self.server.known.add(self.client_address[0])
        super().setup()

    def parse_request(self) -> bool:
        lines = (self.rfile.readline(MOST_LINE_BYTES) for _line in range(MOST_LINES))
        whole, self.rfile = self.rfile, io.BytesIO(b"".join(itertools.takewhile(bytes.strip, lines)))
        try:
            return super().parse_request()
        finally:
            self.rfile = whole

    def do_GET(self) -> None:
        self._answer(*((200, "pass") if self.path == "/livez" else (404, "there is no such path")))

    def do_POST(self) -> None:
        try:
            caller = names(self.request.getpeercert())
            self.office.post(self.path, caller, self._body(), self.headers.get("Authorization"))
        except Refusal as refusal:
            say(f"refused {self.path.partition('?')[0]} of {self.client_address[0]}: {refusal}")
            self._answer(refusal.status, str(refusal))
        else:
            self._answer(200, "written")

    def _body(self) -> bytes:
        length = self.headers.get("Content-Length", "")
        if not length.isdecimal():
            raise Refusal(411, "the length is missing")
        if int(length) > MOST_BYTES:
            raise Refusal(413, f"a request may have at most {MOST_BYTES} bytes")
        return self.rfile.read(int(length))

    def _answer(self, status: int, text: str) -> None:
        self._send(status, f"{text}\n".encode(), {"Content-Type": "text/plain; charset=utf-8"})

    def _send(self, status: int, body: bytes, headers: t.Mapping[str, str]) -> None:
        self.send_response(status)
        for name, value in {**headers, "Content-Length": str(len(body))}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_given: t.Any) -> None:
        """Do nothing: refusals are logged, and incidents are in the journal."""


class PhoneHandler(Handler):
    """One connection of a phone or a browser, which has no certificate."""

    phones: Phones
    pages: Pages

    def do_GET(self) -> None:
        if self.path == "/":
            self._send(302, b"", {"Location": START})
        elif not self.path.startswith("/docs/"):
            self._answer(405, "nothing was acknowledged. To acknowledge an alert, tap Acknowledge in its message")
        elif (page := self.pages.page(self.path)) is None:
            self._answer(404, f"this page does not exist. All pages: {START}")
        else:
            self._send(200, page, {"Content-Type": "text/html; charset=utf-8", "Content-Security-Policy": POLICY})

    def do_POST(self) -> None:
        # Alertmanager may need some seconds, and the phone must get the answer.
        self.server.strangers.pop(self.request, None)
        try:
            with refusing():
                said = self.phones.acknowledge(self.path[1:])
        except Refusal as refusal:
            self._answer(refusal.status, str(refusal))
        else:
            self._answer(200, said)


def names(certificate: t.Mapping[str, t.Any] | None) -> list[str]:
    """The host names and addresses in a client's certificate."""
    found = (certificate or {}).get("subjectAltName", ())
    return [value for kind, value in found if kind in ("DNS", "IP Address")]


@functools.lru_cache(maxsize=2)
def encrypted(files: tuple[tuple[str, int], ...]) -> ssl.SSLContext:
    """
    :param files: certificate, key and authority with their times, because all of them can be replaced. Without an
        authority, clients need no certificate.
    """
    (certificate, _written), (key, _written), *authority = files
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    context.load_cert_chain(certificate, key)
    for path, _written in authority:
        context.load_verify_locations(path)
        context.verify_mode = ssl.CERT_REQUIRED
    return context


class Server(http.server.ThreadingHTTPServer):
    """:param tls: the files cert and key, and ca if clients need a certificate of this authority."""

    daemon_threads = True
    request_queue_size = 512

    def __init__(self, place: tuple[str, int], tls: t.Mapping[str, str], handler: type[Handler]) -> None:
        self.address_family = socket.AF_INET6 if ":" in place[0] else socket.AF_INET
        self._tls = tls
        self._free = threading.BoundedSemaphore(MOST_CLIENTS)
        #: Clients that have shown no certificate, with their address and the time when they were accepted.
        self.strangers: dict[socket.socket, tuple[str, float]] = {}
        #: Addresses that have shown a certificate. Alertmanager opens many connections at once.
        self.known: set[str] = set()
        super().__init__(place, handler)

    def get_request(self) -> tuple[socket.socket, t.Any]:
        connection, address = super().get_request()
        try:
            paths = [self._tls[name] for name in ("cert", "key", "ca") if name in self._tls]
            files = tuple((path, os.stat(path).st_mtime_ns) for path in paths)
            return encrypted(files).wrap_socket(connection, server_side=True, do_handshake_on_connect=False), address
        except (OSError, ValueError) as error:
            connection.close()
            say(f"the certificate cannot be used: {error}")
            raise OSError(str(error)) from error

    def process_request(self, request: t.Any, client_address: t.Any) -> None:
        patience = 0.0
        while not self._free.acquire(timeout=patience):
            self._disconnect_strangers()
            patience = 0.1
        self.strangers[request] = (client_address[0], time.monotonic())
        super().process_request(request, client_address)

    def _disconnect_strangers(self) -> None:
        """Disconnect slow clients, and the oldest ones of a crowd. They would keep alerts and phones waiting."""
        newer: Counter[str] = Counter()
        for client, (address, since) in reversed(list(self.strangers.items())):
            newer[address] += 1
            crowd = address not in self.known and newer[address] > MOST_OF_A_STRANGER
            if crowd or time.monotonic() - since > STRANGER_SECONDS:
                with contextlib.suppress(OSError):
                    # The method of SSLSocket would also change the state that the client's thread uses.
                    socket.socket.shutdown(client, socket.SHUT_RDWR)

    def process_request_thread(self, request: t.Any, client_address: t.Any) -> None:
        try:
            super().process_request_thread(request, client_address)
        finally:
            self.strangers.pop(request, None)
            self._free.release()

    def handle_error(self, _request: t.Any, client_address: t.Any) -> None:
        error = sys.exc_info()[1]
        # Port scanners and clients that disconnect are no news.
        if not isinstance(error, OSError):
            say(f"a request of {client_address[0]} failed: {error!r}")


class PhoneServer(response.Round):
    """Serves phones and browsers. If it cannot listen, it tries again, and alerts are still sent."""

    def __init__(self, place: tuple[str, int], tls: t.Mapping[str, str]) -> None:
        super().__init__()
        self._place, self._tls = place, tls

    def step(self) -> None:
        with Server(self._place, self._tls, PhoneHandler) as server:
            server.serve_forever()


# running --------------------------------------------------------------------------------------------------------------


def responding(settings: Settings) -> tuple[Desk, list[response.Round]]:
    """The incidents of an observer, and the threads that work on them."""
    own = settings["response"]
    documents = json.loads(Path(own["runbooks"]).read_text(encoding="utf-8"))
    books = [built(document) for document in documents]
    desk = Desk(
        Path(settings["directory"]), settings["cluster"], [one.alerts for one in books],
        f"{RESPONSE}{settings['host']}",
    )  # fmt: skip
    copiers = [response.Copier(desk, name, tuple(place), settings["tls"]) for name, place in own["copies"].items()]

    def changed() -> None:
        for copier in copiers:
            copier.wake()

    responder = response.Responder(
        desk,
        settings["host"],
        functools.partial(
            collect, own["places"], own["descriptor"], own["kinds"], books,
            within=COLLECT_SECONDS, one_look=ONE_LOOK_SECONDS,
        ),
        functools.partial(signer, Path(own["key"]), run, NAMESPACE),
        tuple(own["alertmanager"]),
        settings["tls"],
        own["documentation"],
        changed,
    )  # fmt: skip
    return desk, [responder, *copiers]


def phoning(settings: Settings) -> tuple[Phones, list[response.Round]]:
    """What sends alerts to phones, and the threads for their acknowledgements, among them the server for browsers."""
    own = settings["response"]["phones"]
    alertmanagers = [Alertmanager(url, settings["tls"], TIMEOUT) for url in own["alertmanagers"]]
    links = Links(Path(own["directory"]), own["url"]) if own["url"] and own["port"] else None
    PhoneHandler.phones = Phones(settings["cluster"], links, alertmanagers, settings["tls"]["ca"])
    PhoneHandler.pages = Pages(json.loads(Path(own["pages"]).read_text(encoding="utf-8")))
    servers = [PhoneServer((own["listen"], own["port"]), own["tls"])] if own["port"] else []
    return PhoneHandler.phones, [AcknowledgementsEnded(alertmanagers), *servers]


def main(argv: t.Sequence[str] | None = None) -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--configuration", default=CONFIGURATION)
    given = parser.parse_args(argv)
    try:
        settings: Settings = json.loads(Path(given.configuration).read_text(encoding="utf-8"))
        desk, phones = None, None
        rounds: list[response.Round] = []
        if settings["response"] is not None:
            desk, rounds = responding(settings)
            phones, servers = phoning(settings)
            rounds += servers
    except (OSError, ValueError, KeyError) as error:
        say(f"{given.configuration}: {error!r}")
        return WRONG_CONFIGURATION

    def wake() -> None:
        for one in rounds:
            one.wake()

    Handler.office = Office(settings, desk, phones, wake)
    with Server((settings["listen"], settings["port"]), settings["tls"], Handler) as server:
        for one in rounds:
            one.start()
        with contextlib.suppress(KeyboardInterrupt):
            server.serve_forever()
    return 0


if __name__ == "__main__":
    os.umask(0o077)
    sys.exit(main())

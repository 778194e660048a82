# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask other hosts over TCP and HTTP, within a deadline for the whole answer."""

from __future__ import annotations

import contextlib
import http.client
import json
import socket
import ssl
import time
import typing as t
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from urllib.parse import urlsplit

from ansible_collections.fraiseql.resilience.plugins.module_utils.health.host_rules import Offset
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.http_rules import Answer, of_code
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.member_facts import LookFailed
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.status_rules import Status
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.vantage_rules import Sighting

#: The longest HTTP body that is accepted, in bytes.
MOST = 1 << 20
T = t.TypeVar("T")


class Refused(LookFailed):
    """The other host does not answer. This is a finding about that host, not a failed measurement."""


def tcp(host: str, port: int, deadline: float, *, tls: bool = False) -> float:
    """Open a TCP connection and return how many seconds that took.

    :param tls: also wait for a TLS handshake. The kernel accepts connections even for a server that hangs.
    :raises Refused: there was no connection within the deadline.
    """
    begin = time.monotonic()
    try:
        with socket.create_connection((host, port), timeout=max(0.01, deadline - begin)) as connection:
            seconds = time.monotonic() - begin
            if tls:
                _greet(connection, host, deadline)
    except OSError as error:
        raise Refused(f"{host}:{port} does not answer: {error}") from error
    return seconds


def _greet(connection: socket.socket, host: str, deadline: float) -> None:
    """No data follow the handshake, so the certificate is not verified."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    connection.settimeout(max(0.01, deadline - time.monotonic()))
    context.wrap_socket(connection, server_hostname=host).close()


def get(url: str, deadline: float, *, token: str = "", ca: str = "") -> Answer:
    """Send a GET request. The deadline covers the whole answer, even if the server sends it byte by byte.

    :raises Refused: there was no complete answer within the deadline.
    """
    parts = urlsplit(url)
    begin = time.monotonic()
    path = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
    headers = {"Authorization": f"Bearer {token}"} if token else {}
    try:
        with contextlib.closing(_connection(parts.scheme, parts.netloc, ca, deadline - begin)) as connection:
            connection.request("GET", path, headers={**headers, "Connection": "close"})
            if connection.sock is not None:
                connection.sock.settimeout(max(0.01, deadline - time.monotonic()))
            answer = connection.getresponse()
            body = _body(answer, connection, deadline)
    except (OSError, http.client.HTTPException) as error:
        raise Refused(f"{url} does not answer: {error or type(error).__name__}") from error
    return Answer(answer.status, body, time.monotonic() - begin)


def _connection(scheme: str, place: str, ca: str, timeout: float) -> http.client.HTTPConnection:
    if scheme == "http":
        return http.client.HTTPConnection(place, timeout=max(0.01, timeout))
    context = ssl.create_default_context(cafile=ca or None)
    # Verify like libpq: since 3.13, Python also requires a key usage of authorities.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return http.client.HTTPSConnection(place, timeout=max(0.01, timeout), context=context)


def _body(answer: http.client.HTTPResponse, connection: http.client.HTTPConnection, deadline: float) -> bytes:
    found = b""
    while chunk := answer.read1(65536):
        found += chunk
        left = deadline - time.monotonic()
        if left <= 0 or len(found) > MOST:
            raise TimeoutError("the answer does not end")
        if connection.sock is not None:
            connection.sock.settimeout(left)
    if answer.length:
        raise http.client.IncompleteRead(found, answer.length)
    return found


def offsets(peers: t.Mapping[str, str], deadline: float) -> list[Offset]:
    """How far each peer's clock differs, from the time in its agent's ``/livez``. The error is half the round trip."""
    return _all_at_once(lambda name: _offset(name, f"{peers[name]}/livez", deadline), list(peers))


def _offset(peer: str, url: str, deadline: float) -> Offset:
    before = time.time()
    try:
        answer = get(url, deadline)
        theirs = datetime.fromisoformat(json.loads(answer.body)["time"]).timestamp()
    except (LookFailed, ValueError, KeyError, TypeError):
        return Offset(peer, None)
    return Offset(peer, theirs - (before + answer.seconds / 2), answer.seconds / 2)


def leading(members: t.Mapping[str, str], deadline: float) -> dict[str, bool | None]:
    """Whether each member serves as primary, by its ``/primary``; ``None`` for a member that does not answer."""
    names = list(members)
    return dict(zip(names, _all_at_once(lambda name: _leads(f"{members[name]}/primary", deadline), names), strict=True))


def _leads(url: str, deadline: float) -> bool | None:
    try:
        code = get(url, deadline).code
    except LookFailed:
        return None
    return {200: True, 503: False}.get(code)


def outages(services: t.Mapping[str, str], deadline: float) -> dict[str, str]:
    """Why each service cannot be used; empty for a service that answers."""
    names = list(services)
    return dict(zip(names, _all_at_once(lambda name: _outage(services[name], deadline), names), strict=True))


def _outage(url: str, deadline: float) -> str:
    parts = urlsplit(url)
    try:
        if parts.scheme == "tcp":
            tcp(parts.hostname or "", parts.port or 0, deadline)
            return ""
        found = of_code(get(url, deadline))
    except Refused as error:
        return error.message
    return "" if found.status is Status.PASS else f"{url} answers with {found.reason}"


def sightings(points: t.Mapping[str, t.Mapping[str, str]], deadline: float) -> list[Sighting]:
    """What other agents see of a service, from their ``/healthz``. Without an answer, the status is unknown."""
    return _all_at_once(lambda name: _sighting(name, points[name], deadline), list(points))


def _all_at_once(ask: t.Callable[[str], T], names: t.Sequence[str]) -> list[T]:
    """Ask all in parallel, so that one without an answer does not use up the time of the others."""
    with ThreadPoolExecutor(max_workers=max(1, len(names))) as pool:
        return list(pool.map(ask, names))


def _sighting(name: str, point: t.Mapping[str, str], deadline: float) -> Sighting:
    try:
        answer = get(f"{point['url']}/healthz", deadline, token=point["token"], ca=point["ca"])
        components = json.loads(answer.body)["components"]
        service, control = (components[point[key]] for key in ("service", "control"))
        return Sighting(name, Status(service["own"]), Status(control["own"]), service["reason"])
    except (LookFailed, ValueError, KeyError, TypeError) as error:
        return Sighting(name, Status.UNKNOWN, Status.UNKNOWN, str(error))

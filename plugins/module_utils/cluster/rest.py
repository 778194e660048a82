# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends one request to a JSON API over HTTP, with a timeout."""

from __future__ import annotations

import http.client
import json
import ssl
import typing as t

#: The signature of :func:`ask`. Unit tests pass a function with the same signature.
Ask = t.Callable[..., tuple[int, t.Any]]


def ask(
    place: tuple[str, int],
    path: str,
    tls: t.Mapping[str, str] | None,
    *,
    method: str = "GET",
    body: t.Any = None,
    headers: t.Mapping[str, str] | None = None,
    timeout: float,
) -> tuple[int, t.Any]:
    """Status and content of the answer. The content is parsed if it is JSON, else it is text.

    :param tls: paths of the authority's certificate, and of the client's certificate and key. Without an authority, the
        server needs a certificate that this host trusts, or one of the authority ``or_ca``. ``authority`` is the
        authority's certificate as text. None: HTTP without TLS.
    :raises OSError: the server did not answer, or not in HTTP.
    """
    connection = _connection(place, tls, timeout)
    try:
        connection.request(
            method,
            path,
            None if body is None else json.dumps(body),
            {**({} if body is None else {"Content-Type": "application/json"}), **(headers or {})},
        )
        answer = connection.getresponse()
        status, text = answer.status, answer.read().decode("utf-8", "replace")
    except http.client.HTTPException as error:
        raise OSError(f"the answer is not HTTP: {error!r}") from error
    finally:
        connection.close()
    try:
        return status, json.loads(text)
    except ValueError:
        return status, text.strip()


def _connection(place: tuple[str, int], tls: t.Mapping[str, str] | None, timeout: float) -> http.client.HTTPConnection:
    if tls is None:
        return http.client.HTTPConnection(*place, timeout=timeout)
    # A bundle may have comments that are not ASCII.
    authority = tls.get("authority", "").encode("ascii", "ignore").decode()
    context = ssl.create_default_context(cafile=tls.get("ca"), cadata=authority or None)
    if "or_ca" in tls:
        context.load_verify_locations(tls["or_ca"])
    if "cert" in tls:
        context.load_cert_chain(tls["cert"], tls["key"])
    return http.client.HTTPSConnection(*place, timeout=timeout, context=context)

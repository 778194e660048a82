# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Try what a setup needs from outside of the host, with Python alone, and without a change.

Each function returns the problem with its repair, or an empty text.
"""

from __future__ import annotations

import base64
import binascii
import email.utils
import hashlib
import hmac
import http.client
import re
import smtplib
import socket
import ssl
import typing as t
from datetime import datetime, timezone
from functools import partial
from pathlib import Path
from urllib.parse import quote, urlencode, urlsplit

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import disk

Options = t.Mapping[str, t.Any]

SECONDS: t.Final = 8.0
#: The repair, by the store's code of the error.
REPAIRS: t.Final = {
    "NoSuchBucket": "Create the bucket, or correct bucket",
    "InvalidAccessKeyId": "Correct key",
    "SignatureDoesNotMatch": "Correct secret",
    "AccessDenied": "Allow the key to list, read, write and delete objects in the bucket, or correct bucket",
    "AuthorizationHeaderMalformed": "Correct region",
    "PermanentRedirect": "Correct endpoint and region",
    "ContainerNotFound": "Create the container, or correct container",
    "AuthenticationFailed": "Correct account and secret",
    "AuthorizationFailure": "Correct account and secret",
}


class Listing(t.NamedTuple):
    """A signed request for the first name in a bucket."""

    bucket: str
    host: str
    port: int
    target: str
    headers: dict[str, str]


def of_port(host: str, port: int, variable: str) -> str:
    """The service may not run yet. So a refused connection shows an open way, although a firewall can refuse, too."""
    try:
        socket.create_connection((host, port), SECONDS).close()
    except ConnectionRefusedError:
        pass
    except socket.gaierror:
        return f"The name {host} is unknown. Add it to DNS, or set resilience_address of that host"
    except OSError as error:
        return f"TCP port {port} of {host} is closed ({error}). Open it in the firewall, or change {variable}"
    return ""


def of_space(path: str, least: int) -> str:
    free = disk.free_bytes(Path(path))
    if free >= least:
        return ""
    return f"{path} has {free >> 20} MiB of free space, and needs {least >> 20} MiB. Enlarge or mount its disk"


def of_mail(receiver: Options) -> str:
    """Ask whether the server would accept a mail, and send none.

    :param receiver: an entry of Alertmanager's ``email_configs``.
    """
    place, context = urlsplit(f"//{receiver['smarthost']}"), _trusting()
    try:
        host, port = place.hostname or "", place.port or smtplib.SMTP_PORT
        is_wrapped = port == smtplib.SMTP_SSL_PORT
        if context is None and (is_wrapped or receiver["require_tls"]):
            return ""
        connect = partial(smtplib.SMTP_SSL, context=context) if is_wrapped else smtplib.SMTP
        with connect(host, port, timeout=SECONDS) as server:
            if receiver["require_tls"] and not is_wrapped:
                server.starttls(context=context)
            server.ehlo_or_helo_if_needed()
            if "auth_username" in receiver and server.has_extn("auth"):
                server.login(receiver["auth_username"], receiver["auth_password"])
            for code, text in (server.mail(receiver["from"]), *map(server.rcpt, receiver["to"].split(","))):
                if code >= 500:
                    raise smtplib.SMTPResponseException(code, text)
    except (OSError, ValueError) as error:
        return (
            f"The mail server {receiver['smarthost']} takes no mail for {receiver['to']} ({error}). Start it, or set"
            " smarthost in monitoring_receivers to a server that does"
        )
    return ""


def of_store(store: Options, coming: t.Mapping[str, str]) -> str:
    """A bucket of S3 or Azure is listed with its key. Of other stores, only the address is tried.

    :param store: pgBackRest's options of one repository, without their prefix.
    :param coming: by path, the text of files that the setup writes later.
    """
    kind = store["type"]
    files = [store[name] for name in ("storage-ca-file", "sftp-private-key-file", "gcs-key") if name in store]
    for path in [store["path"]] if kind == "posix" else files:
        if path not in coming and not Path(path).exists():
            return f"{path} does not exist. Create or mount it, or correct pgbackrest_repositories"
    address = store.get("sftp-host") or store.get(f"{kind}-endpoint")
    try:
        if "s3-key" in store or kind == "azure":
            return _of_bucket(store, coming)
        if address:
            socket.create_connection(_place(address, store), SECONDS).close()
    except ssl.SSLCertVerificationError as error:
        return f"The certificate of {address} is not trusted ({error.verify_message}). Set ca_file, or correct endpoint"
    except binascii.Error:
        return f"The secret of {store['azure-account']} is not Base64. Correct secret in pgbackrest_repositories"
    except (OSError, ValueError, http.client.HTTPException) as error:
        return f"The store {address} does not answer ({error}). Correct endpoint and port, or open the firewall"
    return ""


def _trusting(file: str | None = None, text: str | None = None) -> ssl.SSLContext | None:
    """None if the public authorities are needed, which only the setup installs."""
    context = ssl.create_default_context(cafile=file, cadata=text)
    # Python 3.13 is stricter than pgBackRest and Alertmanager.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context if file or text or context.get_ca_certs() else None


def _place(address: str, store: Options) -> tuple[str, int]:
    """pgBackRest also accepts an endpoint with a port."""
    parts = urlsplit(f"//{address}")
    return parts.hostname or "", parts.port or int(store.get("sftp-host-port") or store["storage-port"])


def _of_bucket(store: Options, coming: t.Mapping[str, str]) -> str:
    authority = store.get("storage-ca-file", "")
    context = _trusting(text=coming[authority]) if authority in coming else _trusting(authority or None)
    if context is None:
        return ""
    listing = _azure_listing(store) if store["type"] == "azure" else _s3_listing(store)
    connection = http.client.HTTPSConnection(listing.host, listing.port, timeout=SECONDS, context=context)
    try:
        connection.request("GET", listing.target, headers=listing.headers)
        answer = connection.getresponse()
        if answer.status == http.client.OK:
            return ""
        said = re.search(rb"<Code>(\w+)</Code>", answer.read(4096))
    finally:
        connection.close()
    code = said[1].decode() if said else f"HTTP status {answer.status}"
    repair = REPAIRS.get(code, "Correct its entry")
    endpoint = store[f"{store['type']}-endpoint"]
    return f"The bucket {listing.bucket} at {endpoint} cannot be listed ({code}). {repair} in pgbackrest_repositories"


def _azure_listing(store: Options) -> Listing:
    """Source: https://learn.microsoft.com/en-us/rest/api/storageservices/authorize-with-shared-key"""
    (host, port), account, name = (
        _place(store["azure-endpoint"], store),
        store["azure-account"],
        store["azure-container"],
    )
    by_path = store.get("azure-uri-style") == "path"
    host, path = (host, f"/{account}/{name}") if by_path else (f"{account}.{host}", f"/{name}")
    query = {"comp": "list", "maxresults": "1", "restype": "container"}
    target = f"{path}?{urlencode(query)}"
    if store.get("azure-key-type") == "sas":
        return Listing(name, host, port, f"{target}&{store['azure-key'].lstrip('?')}", {})
    headers = {"x-ms-date": email.utils.formatdate(usegmt=True), "x-ms-version": "2019-12-12"}
    signed = ["GET", *[""] * 11, *map(":".join, headers.items()), f"/{account}{path}", *map(":".join, query.items())]
    key = base64.b64decode(store["azure-key"])
    signature = base64.b64encode(hmac.digest(key, "\n".join(signed).encode(), "sha256")).decode()
    return Listing(name, host, port, target, headers | {"Authorization": f"SharedKey {account}:{signature}"})


def _s3_listing(store: Options) -> Listing:
    (host, port), bucket = _place(store["s3-endpoint"], store), store["s3-bucket"]
    host, path = (host, f"/{bucket}") if store["s3-uri-style"] == "path" else (f"{bucket}.{host}", "/")
    query = f"list-type=2&max-keys=1&prefix={quote(store['path'].strip('/') + '/', safe='')}"
    return Listing(bucket, host, port, f"{path}?{query}", _signed(store, host, path, query))


def _signed(store: Options, host: str, path: str, query: str) -> dict[str, str]:
    """The headers of a GET. Source: https://docs.aws.amazon.com/AmazonS3/latest/API/sig-v4-header-based-auth.html"""
    now, empty = datetime.now(timezone.utc).strftime("%Y%m%dT%H%M%SZ"), hashlib.sha256().hexdigest()
    headers = {"host": host, "x-amz-content-sha256": empty, "x-amz-date": now}
    names, scope = ";".join(headers), [now[:8], store["s3-region"], "s3", "aws4_request"]
    request = "\n".join(["GET", path, query, *map(":".join, headers.items()), "", names, empty])
    text = "\n".join(["AWS4-HMAC-SHA256", now, "/".join(scope), hashlib.sha256(request.encode()).hexdigest()])
    key = f"AWS4{store['s3-key-secret']}".encode()
    for part in [*scope, text]:
        key = hmac.digest(key, part.encode(), "sha256")
    login = f"Credential={store['s3-key']}/{'/'.join(scope)},SignedHeaders={names},Signature={key.hex()}"
    return headers | {"Authorization": f"AWS4-HMAC-SHA256 {login}"}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The stores in pgbackrest_repositories: what each type needs, and pgBackRest's names for its fields. Pure.

Source: https://pgbackrest.org/configuration.html#section-repository
"""

from __future__ import annotations

import re
import typing as t
from collections.abc import Iterator, Mapping

Store = Mapping[str, t.Any]
#: The description of a cluster only says whether these fields are given.
SECRETS: t.Final = ("key", "secret")
#: The default schedules and alerts know this many repositories.
MOST: t.Final = 4


class Type(t.NamedTuple):
    #: pgBackRest's option for each field.
    options: Mapping[str, str]
    needed: tuple[str, ...]
    defaults: Store
    #: Fields that are needed unless the host's own identity logs in (``key_type``).
    login: tuple[str, ...] = ()


_HTTPS: t.Final = {"path": "path", "port": "storage-port", "ca_file": "storage-ca-file"}
_OF_BUCKET: t.Final = {"path": "/pgbackrest", "port": 443}
TYPES: t.Final = {
    "s3": Type(
        _HTTPS | {"endpoint": "s3-endpoint", "bucket": "s3-bucket", "region": "s3-region", "uri_style": "s3-uri-style",
                  "key": "s3-key", "secret": "s3-key-secret", "key_type": "s3-key-type"},
        ("endpoint", "bucket"), _OF_BUCKET | {"region": "us-east-1", "uri_style": "path"}, ("key", "secret"),
    ),
    "azure": Type(
        _HTTPS | {"endpoint": "azure-endpoint", "account": "azure-account", "container": "azure-container",
                  "uri_style": "azure-uri-style", "secret": "azure-key", "key_type": "azure-key-type"},
        ("account", "container", "secret"), _OF_BUCKET | {"endpoint": "blob.core.windows.net"},
    ),
    "gcs": Type(
        _HTTPS | {"endpoint": "gcs-endpoint", "bucket": "gcs-bucket", "key_file": "gcs-key",
                  "key_type": "gcs-key-type"},
        ("bucket",), _OF_BUCKET, ("key_file",),
    ),
    "sftp": Type(
        {"path": "path", "endpoint": "sftp-host", "port": "sftp-host-port", "user": "sftp-host-user",
         "key_file": "sftp-private-key-file", "known_hosts": "sftp-known-host"},
        ("endpoint", "user", "key_file", "path"), {"port": 22},
    ),
    "posix": Type({"path": "path"}, ("path",), {}),
}  # fmt: skip


def completed(store: Store) -> dict[str, t.Any]:
    """The store with the defaults of its type. An empty field counts as not given. An endpoint may have a port."""
    given = {name: value for name, value in store.items() if value not in (None, "")}
    known = TYPES.get(given.get("type", ""))
    if known and "port" in known.options and (both := re.fullmatch(r"([^:]+):(\d+)", str(given.get("endpoint")))):
        given |= {"endpoint": both[1], "port": int(both[2])}
    return {**(known.defaults if known else {}), **given}


def options(store: Store) -> dict[str, t.Any]:
    """The store's options in pgbackrest.conf, without the prefix ``repo<number>-``."""
    whole = completed(store)
    found = {option: whole[name] for name, option in TYPES[whole["type"]].options.items() if name in whole}
    own = {"sftp-host-key-hash-type": "sha256"} if whole["type"] == "sftp" else {}
    return {"type": whole["type"], **found, **own}


def problems(store: Store) -> Iterator[str]:
    """:param store: an entry of the description's ``repositories``."""
    name, known = f"repository {store['repo']} in pgbackrest_repositories", TYPES.get(store.get("type", ""))
    if known is None:
        yield f"The type of {name} is {store.get('type', 'missing')}. Possible: {', '.join(TYPES)}"
        return
    needed = known.needed if store.get("key_type") in ("auto", "web-id") else known.needed + known.login
    if missing := [field for field in needed if field not in store]:
        yield f"The {store['type']} {name} needs {', '.join(missing)}"
    if others := sorted({*store} - {*known.options, "type", "repo"}):
        yield f"The {store['type']} {name} cannot have {', '.join(others)}. Possible: {', '.join(known.options)}"
    if not str(store.get("path", "/")).startswith("/"):
        yield f"The path of {name} must begin with a slash"
    if "/" in str(store.get("endpoint", "")):
        yield f"The endpoint of {name} must be a host name, without https:// and without a path"

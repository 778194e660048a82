# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads Patroni's keys in etcd, and changes them only if they are still as they were read.

This uses etcd's JSON gateway: https://etcd.io/docs/v3.5/dev-guide/api_grpc_gateway/
"""

from __future__ import annotations

import base64
import contextlib
import json
import queue
import socket
import threading
import typing as t
from http import HTTPStatus
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni_yaml
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni_rules import Key, Keys
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.rest import ask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError

#: Seconds that each host of etcd has for an answer.
SECONDS = 3.0
#: A decision about the leader lock depends on these keys.
DECISIVE: t.Final = ("leader", "sync", "config", "failover")


class Etcd:
    """The keys of one cluster.

    :param settings: like the section ``etcd3`` of Patroni's configuration.
    """

    def __init__(self, scope: str, settings: t.Mapping[str, t.Any], timeout: float = SECONDS) -> None:
        self._prefix, self._timeout, self._token = f"/service/{scope}/", timeout, ""
        self._hosts = list(settings["hosts"])
        self._login = {"name": settings["username"], "password": settings["password"]}
        self._tls = {"ca": settings["cacert"], "cert": settings["cert"], "key": settings["key"]}

    @classmethod
    def of_patroni(cls, config: str, run: Runner) -> Etcd:
        """With the login in this configuration file of Patroni."""
        own = patroni_yaml.load(owned_files.read(Path(config)) or "", run)
        return cls(own["scope"], own["etcd3"])

    def read(self) -> Keys:
        """All keys, as a majority of etcd has them now.

        :raises UnknownError: no host of etcd answers, or they have no quorum.
        """
        # "0" is the character after "/".
        answer = self._call("kv/range", {"key": self._key(""), "range_end": _encoded(f"{self._prefix[:-1]}0")})
        found = {
            _decoded(one["key"]): Key(_decoded(one.get("value", "")), int(one["mod_revision"]))
            for one in answer.get("kvs", [])
        }
        return Keys({name.removeprefix(self._prefix): key for name, key in found.items()})

    def change(self, seen: Keys, values: t.Mapping[str, t.Any], unchanged: t.Iterable[str] = DECISIVE) -> bool:
        """Write these keys as JSON, in one transaction. None deletes a key.

        :return: False if one of these keys, or of ``unchanged``, has changed since ``seen`` was read.
        :raises UnknownError: it is unknown whether the keys were written.
        """
        compare = [
            {"key": self._key(name), "target": "MOD", "mod_revision": seen.revision(name)}
            for name in {*values, *unchanged}
        ]
        success = [
            {"request_delete_range": {"key": self._key(name)}}
            if value is None
            else {"request_put": {"key": self._key(name), "value": _encoded(json.dumps(value))}}
            for name, value in values.items()
        ]
        return bool(self._call("kv/txn", {"compare": compare, "success": success}).get("succeeded"))

    def _key(self, name: str) -> str:
        return _encoded(self._prefix + name)

    def _call(self, method: str, body: t.Mapping[str, t.Any]) -> dict[str, t.Any]:
        problems = []
        if not self._token:
            self._hosts.sort(key=self._nearest().__ne__)
        for host in list(self._hosts):
            try:
                return self._logged_in(host, method, body)
            except OSError as error:
                problems.append(f"{host}: {error}")
                # The next call does not wait for this host.
                self._hosts.sort(key=host.__eq__)
        # A new, empty etcd never answers a token of the old one.
        self._token = ""
        raise UnknownError(
            f"etcd does not answer, or has no quorum: {'; '.join(problems)}",
            next_step="start etcd.service on most of its hosts, then run this command again",
            next_variables={},
        )

    def _nearest(self) -> str:
        """The host that first accepts a connection. After a disaster, the others may be lost."""
        reached: queue.SimpleQueue[str] = queue.SimpleQueue()

        def connect(host: str) -> None:
            with contextlib.suppress(OSError), socket.create_connection(_place(host), self._timeout):
                reached.put(host)

        for host in self._hosts:
            threading.Thread(target=connect, args=(host,), daemon=True).start()
        with contextlib.suppress(queue.Empty):
            return reached.get(timeout=self._timeout)
        return ""

    def _logged_in(self, host: str, method: str, body: t.Mapping[str, t.Any]) -> dict[str, t.Any]:
        status, answer = self._post(host, method, body) if self._token else (None, None)
        # A token expires, and any change of etcd's users ends it.
        if status != HTTPStatus.OK:
            self._token = ""
            status, answer = self._post(host, "auth/authenticate", self._login)
            if status == HTTPStatus.OK:
                self._token = answer["token"]
                status, answer = self._post(host, method, body)
        if status != HTTPStatus.OK:
            raise OSError(answer.get("message", answer) if isinstance(answer, dict) else answer)
        return dict(answer or {})

    def _post(self, host: str, method: str, body: t.Mapping[str, t.Any]) -> tuple[int, t.Any]:
        headers = {"Authorization": self._token} if self._token else {}
        path = f"/v3/{method}"
        return ask(_place(host), path, self._tls, method="POST", body=body, headers=headers, timeout=self._timeout)


def _place(host: str) -> tuple[str, int]:
    address, _colon, port = host.rpartition(":")
    return address.strip("[]"), int(port)


def _encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def _decoded(text: str) -> str:
    return base64.b64decode(text).decode(errors="replace")

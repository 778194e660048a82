# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A password changes while clients write through a real PgBouncer, and no transaction fails."""

from __future__ import annotations

import json
import os
import threading
import typing as t

import local_port
import pytest
import tls_server

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.modules import login_info, postgresql_accounts
from tests.unit.roles.gateway.test_logins import LOOKUP, POOLER, Gateway, Session

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(not tls_server.PROGRAMS or POOLER is None, reason="PostgreSQL or PgBouncer is not installed"),
]

#: Login role and password of the clients, before and after.
FIRST, SECOND = ("orders", "first"), ("orders_b", "second")
INSERT = "INSERT INTO line VALUES (current_user) RETURNING who"
DEFAULTS: dict[str, t.Any] = {"replication": False, "member_of": [], "database": None, "execute": {}, "acts_as": None}


def accounts(server: tls_server.Server, *roles: dict[str, t.Any]) -> dict[str, t.Any]:
    """Change roles like the role postgresql."""

    def as_superuser(argv: t.Sequence[str], **more: t.Any) -> command.Completed:
        return command.run(argv, **more, env={"PGUSER": "postgres"})

    params = {
        "roles": [{**DEFAULTS, **role} for role in roles],
        "gateway": {"group": "resilience_clients", "lookup": "resilience_lookup", "members": ["orders"]},
        "descriptor": server.folder / "member.json", "timeout": 60.0,
    }  # fmt: skip
    return postgresql_accounts.act(params, check_mode=False, run=as_superuser)


class Clients:
    """Two clients write. One stays connected, and one connects anew for each transaction."""

    def __init__(self, gateway: Gateway) -> None:
        self.gateway, self.login = gateway, FIRST
        self.errors: list[str] = []
        self.written = {"stays": 0, "reconnects": 0}
        self.logged_in_as = dict.fromkeys(self.written, FIRST)
        self._done = threading.Event()
        self._threads = [threading.Thread(target=self._write, args=[kind]) for kind in self.written]

    def __enter__(self) -> Clients:
        for thread in self._threads:
            thread.start()
        self.progress()
        return self

    def __exit__(self, *_error: object) -> None:
        self._done.set()
        for thread in self._threads:
            thread.join()

    def progress(self) -> None:
        """Wait until both clients have written several rows more, or one has failed."""
        before = dict(self.written)
        Gateway.until(lambda: self.errors or all(self.written[kind] > before[kind] + 5 for kind in before))

    def _write(self, kind: str) -> None:
        login = self.login
        session = Session(self.gateway.client(*login, "orders"))
        while not self._done.is_set():
            if kind == "reconnects" or login != self.login:
                session.end()
                login = self.login
                session = Session(self.gateway.client(*login, "orders"))
                self.logged_in_as[kind] = login
            answer = session.ask(INSERT)
            if answer != "orders":
                self.errors.append(f"{kind}, as {login[0]}: {answer}")
                break
            self.written[kind] += 1
        session.end()


@pytest.fixture
def gateway() -> t.Iterator[Gateway]:
    with tls_server.server() as server, local_port.reserved() as port:
        owner = "postgres" if tls_server.AS_POSTGRES else os.environ["USER"]
        known = {"bin_dir": str(server.bin), "socket_dir": str(server.folder), "port": server.port, "os_user": owner}
        (server.folder / "member.json").write_text(json.dumps(known))
        accounts(
            server,
            {"name": "resilience_lookup", "password": LOOKUP},
            {"name": "orders", "password": "first", "database": "orders"},
        )
        server.admit("hostssl all +resilience_clients,+resilience_lookup 127.0.0.1/32 scram-sha-256\n")
        server.sql("SET ROLE orders; CREATE TABLE line (who text)", "orders")
        (server.folder / "userlist.txt").write_text("")
        made = Gateway(server, port)
        made.configure()
        made.list_users()
        made.start()
        try:
            yield made
        finally:
            made.stop()


def read_again(gateway: Gateway) -> None:
    gateway.list_users()
    gateway.console("RELOAD")


def test_no_transaction_fails_while_the_password_changes(gateway: Gateway) -> None:
    server = gateway.server
    second = {"name": "orders_b", "password": "second", "acts_as": "orders"}
    with Clients(gateway) as clients:
        changed = accounts(server, {"name": "orders", "login": "unchanged"}, second)
        assert (changed["changed_accounts"], changed["replaced_passwords"]) == (["orders_b"], [])
        read_again(gateway)
        clients.progress()
        clients.login = SECOND
        Gateway.until(lambda: clients.errors or set(clients.logged_in_as.values()) == {SECOND})
        clients.progress()
        gateway.console("RECONNECT")
        accounts(server, {"name": "orders", "login": "refused"})
        read_again(gateway)
        clients.progress()
        gateway.console("RECONNECT")
        clients.progress()
    assert clients.errors == []
    assert server.sql("SELECT DISTINCT who FROM line", "orders") == "orders"


def test_a_new_password_of_the_same_role_disconnects_clients(gateway: Gateway) -> None:
    """This is why there are two roles: PgBouncer logs in to PostgreSQL with what the client proved."""
    with Clients(gateway) as clients:
        changed = accounts(gateway.server, {"name": "orders", "password": "second"})
        assert changed["replaced_passwords"] == ["orders"]
        gateway.console("RECONNECT")
        Gateway.until(lambda: clients.errors)


def test_the_earlier_password_is_refused_everywhere(gateway: Gateway) -> None:
    server = gateway.server
    passfile = server.folder / "old.pgpass"
    passfile.write_text("*:*:*:orders:first\n*:*:*:nobody:a\\:b\\\\c\n")
    assert login_info.known([str(passfile), "/missing"]) == {"orders": "first", "nobody": "a:b\\c"}
    servers = [{"name": str(port), "host": "localhost", "port": port} for port in (server.port, gateway.port)]
    params = {"passfiles": [passfile], "servers": servers, "database": "orders", "timeout": 60.0, "refused_within": 0.0}
    params["ca"] = f"{server.folder}/ca.crt"

    def answers(role: str) -> list[str]:
        return [one["answer"] for one in login_info.act(params)["logins"] if one["role"] == role]

    assert (answers("orders"), answers("nobody")) == (["accepted"] * 2, ["refused"] * 2)
    accounts(server, {"name": "orders", "login": "refused"})
    read_again(gateway)
    assert answers("orders") == ["refused"] * 2
    assert server.sql("SELECT rolcanlogin, rolpassword IS NULL FROM pg_authid WHERE rolname = 'orders'") == "f|t"

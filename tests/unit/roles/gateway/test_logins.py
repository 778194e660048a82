# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applications log in through a real PgBouncer with the role's files. The gateway stores none of their passwords."""

from __future__ import annotations

import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import time
import typing as t
from pathlib import Path

import jinja2
import local_port
import pytest
import tls_server
import yaml
from ansible.template import trust_as_template
from described import of_host, templar

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.modules.postgresql_accounts import act

ROLE = Path(__file__).resolve().parents[4] / "roles/gateway"
POOLER = shutil.which("pgbouncer", path=f"{os.environ['PATH']}:/usr/sbin")
pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(not tls_server.PROGRAMS or POOLER is None, reason="PostgreSQL or PgBouncer is not installed"),
]

APP, SHOP = """Odd "App" o'x""", """Odd "Shop" o'x"""
PROBE = {"name": "resilience_probe", "password": "probing"}
USERS = [PROBE, {"name": APP, "password": 'in"k'}]
LOOKUP = 'look"ing'


def template(name: str, tls: Path, **values: t.Any) -> str:
    """Return a file of the role with its default values."""
    environment = jinja2.Environment(trim_blocks=True, keep_trailing_newline=True, undefined=jinja2.StrictUndefined)
    environment.tests["match"] = lambda text, pattern: re.match(pattern, text)
    environment.filters["unique"] = lambda items: list(dict.fromkeys(items))
    defaults = yaml.safe_load((ROLE / "defaults/main.yml").read_text(encoding="utf-8"))
    given = {
        **defaults,
        "ansible_managed": "",
        **of_host("obs", tls_directory=str(tls)),
        "gateway_readonly_databases": ["reports"],
        **values,
    }
    return environment.from_string((ROLE / "templates" / name).read_text(encoding="utf-8")).render(given)


def abilities(version: str) -> dict[str, t.Any]:
    """Return what the role concludes from this version of PgBouncer."""
    own = yaml.safe_load((ROLE / "vars/main.yml").read_text(encoding="utf-8"))
    names = ("__gateway_version", "__gateway_asks", "__gateway_prepares", "__gateway_tracked")
    wanted = {name: trust_as_template(own[name]) for name in names}
    known = {**wanted, "__gateway_pgbouncer": {"stdout": version}, "resilience_postgresql_version": 17}
    return dict(templar().copy_with_new_env(available_variables=known).template(wanted))


class Gateway:
    """PgBouncer, with its files in the server's folder."""

    def __init__(self, server: tls_server.Server, port: int) -> None:
        self.server, self.port, self.folder = server, port, server.folder
        version = subprocess.run([str(POOLER), "--version"], capture_output=True, text=True, check=True).stdout
        self.abilities = abilities(version.split()[1])
        self.asks = self.abilities["__gateway_asks"]
        self.program: subprocess.Popen[bytes] | None = None

    def write(self, name: str, text: str) -> None:
        (self.folder / name).write_text(text.replace("/etc/pgbouncer/", f"{self.folder}/"), encoding="utf-8")

    def configure(self) -> None:
        words: dict[str, t.Any] = dict.fromkeys(("gateway_primary_port", "gateway_readonly_port"), self.server.port)
        self.write("pgbouncer.ini", template("pgbouncer.ini.j2", self.folder, **self.abilities, **words))
        self.write(
            "listen.ini", f"listen_addr = 127.0.0.1\nlisten_port = {self.port}\nunix_socket_dir = {self.folder}\n"
        )

    def read_secrets(self, *options: str, password: str = LOOKUP) -> subprocess.CompletedProcess[str]:
        members = [{"address": "localhost", "port": self.server.port}]
        known = {"members": members, "pgpass": f"{self.folder}/pgpass", "ca": f"{self.folder}/ca.crt"}
        known["lookup_user"] = "resilience_lookup"
        self.write("gateway.json", json.dumps(known))
        self.write("pgpass", f"*:*:*:resilience_lookup:{password}\n")
        (self.folder / "pgpass").chmod(0o600)
        argv = ["/usr/bin/python3", ROLE / "files/login_secrets.py", *options]
        argv += [f"--gateway={self.folder}/gateway.json", f"--list={self.folder}/userlist.txt"]
        return subprocess.run([str(word) for word in argv], capture_output=True, text=True, check=False, timeout=60)

    def list_users(self) -> str:
        """Write the new list of users with the role's program, as it is updated on a gateway."""
        lines = []
        if not self.asks:
            said = self.read_secrets()
            assert said.returncode == 0, said.stderr
            lines = said.stdout.splitlines()
        words = {"__gateway_secrets": {"stdout_lines": lines}, "__resilience_lookup_password": LOOKUP}
        self.write("userlist.txt", template("userlist.txt.j2", self.folder, **words))
        return (self.folder / "userlist.txt").read_text(encoding="utf-8")

    def start(self) -> None:
        with (self.folder / "pooler.log").open("a") as log:
            argv = [*tls_server.AS_POSTGRES, str(POOLER), f"{self.folder}/pgbouncer.ini"]
            self.program = subprocess.Popen(argv, stdout=log, stderr=log, cwd="/")
        self.until(lambda: "pgbouncer" in self.console("SHOW DATABASES"))

    def stop(self) -> None:
        if self.program is not None:
            # runuser passes the signal on.
            self.program.send_signal(signal.SIGTERM)
            self.program.wait(60)
            self.program = None

    @staticmethod
    def until(look: t.Callable[[], t.Any], seconds: float = 60) -> None:
        end = time.monotonic() + seconds
        while not look():
            assert time.monotonic() < end, "it never came true"
            time.sleep(0.05)

    def console(self, statement: str) -> str:
        argv = [self.server.bin / "psql", "-XAtq", "-h", self.folder, "-p", str(self.port), "-U", "pgbouncer"]
        return tls_server.run(*argv, "-c", statement, "pgbouncer", check=False).stdout

    def client(self, user: str, password: str, database: str = SHOP) -> list[str]:
        """Return the command of psql for a session of an application."""
        quoted = [word.replace("\\", "\\\\").replace("'", "\\'") for word in (user, password, database)]
        words = "host=127.0.0.1 port={} sslmode=require user='{}' password='{}' dbname='{}'".format(self.port, *quoted)
        return [str(self.server.bin / "psql"), "-XAtq", "-d", words]

    def login(self, user: str, password: str, database: str = SHOP) -> str:
        argv = [*self.client(user, password, database), "-c", "SELECT current_user || ' in ' || current_database()"]
        done = subprocess.run(argv, capture_output=True, text=True, check=False, timeout=120)
        return done.stdout.strip() or f"refused: {done.stderr}"


class Session:
    """A client that stays connected."""

    def __init__(self, argv: list[str]) -> None:
        self.psql = subprocess.Popen(
            argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
        )

    def ask(self, statement: str = "SELECT 'still here'") -> str:
        assert self.psql.stdin is not None and self.psql.stdout is not None
        with contextlib.suppress(BrokenPipeError):
            self.psql.stdin.write(f"{statement};\n")
            self.psql.stdin.flush()
        return self.psql.stdout.readline().strip()

    def end(self) -> None:
        self.psql.communicate("", timeout=60)


def set_up(server: tls_server.Server, *members: str) -> list[str]:
    """Set up the primary like the role postgresql."""
    owner = "postgres" if tls_server.AS_POSTGRES else os.environ["USER"]
    known = {"bin_dir": str(server.bin), "socket_dir": str(server.folder), "port": server.port, "os_user": owner}
    (server.folder / "member.json").write_text(json.dumps(known))
    role = {"name": "resilience_lookup", "password": LOOKUP, "replication": False, "member_of": [], "database": None}
    params = {
        "roles": [{**role, "connect": False, "execute": {}}],
        "gateway": {"group": "resilience_clients", "lookup": "resilience_lookup", "members": members},
        "descriptor": server.folder / "member.json", "timeout": 60.0,
    }  # fmt: skip

    def as_superuser(argv: t.Sequence[str], **more: t.Any) -> command.Completed:
        return command.run(argv, **more, env={"PGUSER": "postgres"})

    return t.cast("list[str]", act(params, check_mode=False, run=as_superuser)["changed_accounts"])


@pytest.fixture(scope="module")
def server() -> t.Iterator[tls_server.Server]:
    with tls_server.server() as made:
        more = {"replicates": "REPLICATION", "boss": "SUPERUSER", "expired": "VALID UNTIL '2020-01-01'"}
        for name in (APP, "resilience_probe", "Late", "elsewhere", *more):
            password = next((user["password"] for user in USERS if user["name"] == name), "ink")
            made.sql(
                f"CREATE ROLE \"{name.replace(chr(34), chr(34) * 2)}\" LOGIN {more.get(name, '')} PASSWORD '{password}'"
            )
        made.sql("CREATE DATABASE reports")
        made.sql('CREATE DATABASE "Odd ""Shop"" o\'x"')
        members = ["resilience_probe", APP, "replicates", "expired"]
        changed = set_up(made, *members, "no such role")
        assert set(changed) == {"resilience_lookup", "resilience_clients", "resilience_reader", *members}
        assert set_up(made, *members, "no such role") == []
        made.admit("hostssl all +resilience_clients,resilience_lookup,boss,elsewhere 127.0.0.1/32 scram-sha-256\n")
        yield made


@pytest.fixture
def gateway(server: tls_server.Server) -> t.Iterator[Gateway]:
    with local_port.reserved() as port:
        made = Gateway(server, port)
        (server.folder / "userlist.txt").write_text("")
        try:
            yield made
        finally:
            made.stop()


def test_applications_log_in_and_the_gateway_stores_no_password(server: tls_server.Server, gateway: Gateway) -> None:
    gateway.configure()
    users = gateway.list_users()
    assert 'in""k' not in users and "probing" not in users
    gateway.start()
    assert gateway.login(APP, 'in"k') == f"{APP} in {SHOP}"
    assert gateway.login(APP, 'in"k', "reports_readonly") == f"{APP} in reports"
    assert "refused" in gateway.login(APP, "wrong")
    for name in ("boss", "replicates", "expired", "elsewhere", "Late"):
        assert "refused" in gateway.login(name, "ink"), name
    server.sql('GRANT resilience_clients TO "Late"')
    if not gateway.asks:
        gateway.list_users()
        gateway.console("RELOAD")
    assert gateway.login("Late", "ink") == f"Late in {SHOP}"
    server.sql('REVOKE resilience_clients FROM "Late"')


@pytest.mark.parametrize(("version", "keeps"), [("1.18.0", False), ("1.22.0", True), ("1.24.1", True)])
def test_each_pgbouncer_that_can_keep_prepared_statements_is_told_to(tmp_path: Path, version: str, keeps: bool) -> None:
    assert ("max_prepared_statements" in template("pgbouncer.ini.j2", tmp_path, **abilities(version))) == keeps


def test_two_drivers_prepare_statements_of_the_same_name(gateway: Gateway) -> None:
    if not gateway.abilities["__gateway_prepares"]:
        pytest.skip("this PgBouncer cannot keep prepared statements")
    gateway.configure()
    gateway.list_users()
    gateway.start()
    code = """
import sys, psycopg
for number in (1, 2):
    client = psycopg.connect(sys.argv[1], autocommit=True)
    assert client.execute(f"SELECT {number}", prepare=True).fetchone() == (number,)
"""
    subprocess.run(["/usr/bin/python3", "-Bc", code, gateway.client(APP, 'in"k')[-1]], check=True, timeout=120)


def test_the_hold_talks_to_the_console(gateway: Gateway) -> None:
    gateway.configure()
    gateway.list_users()
    gateway.start()
    code = f"""
import sys
sys.path += ["{ROLE}/files", "{ROLE.parents[1]}/plugins/module_utils/core"]
import hold_clients
pooler = hold_clients.Pooler(dict(socket_dir="{gateway.folder}", port={gateway.port}, admin_user="pgbouncer"))
assert pooler.version().startswith("PgBouncer") and pooler.settings()["pool_mode"] == "transaction"
assert pooler.pause(5) and (pooler.clients(), pooler.blockers()) == (0, [])
pooler.resume()
pooler.resume()
"""
    subprocess.run(["/usr/bin/python3", "-Bc", code], check=True)


def test_a_wrong_password_for_the_lookup_is_noticed(gateway: Gateway) -> None:
    assert gateway.read_secrets("--log-in").returncode == 0
    refused = gateway.read_secrets("--log-in", password="wrong")
    assert refused.returncode == 1
    assert "password authentication failed" in refused.stderr


def test_the_secrets_stay_in_the_list_if_no_primary_answers(gateway: Gateway) -> None:
    secrets = gateway.read_secrets().stdout
    assert '"resilience_probe" "SCRAM-SHA-256$' in secrets
    gateway.write("userlist.txt", f'"resilience_lookup" "old"\n{secrets}')
    assert gateway.read_secrets(password="wrong").stdout == secrets


def test_only_the_lookup_role_can_read_secrets(server: tls_server.Server) -> None:
    asked = "SELECT count(*) FROM resilience_lookup.secret_of('resilience_probe')"
    assert server.sql(f"SET ROLE resilience_lookup; {asked}") == "1"
    for role, statement in (("resilience_probe", asked), ("resilience_lookup", "SELECT rolpassword FROM pg_authid")):
        with pytest.raises(AssertionError, match="permission denied"):
            server.sql(f"SET ROLE {role}; {statement}")
    # A table in the schema of the caller does not replace PostgreSQL's own.
    trap = "CREATE TEMP TABLE pg_authid AS SELECT 'boss'::name AS rolname; SET search_path = pg_temp, pg_catalog;"
    assert (
        server.sql(f"SET ROLE resilience_lookup; {trap} SELECT count(*) FROM resilience_lookup.secret_of('boss')")
        == "0"
    )

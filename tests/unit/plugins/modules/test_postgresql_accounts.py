# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module postgresql_accounts with this machine's PostgreSQL. Skipped without its programs."""

from __future__ import annotations

import json
import os
import pwd
import shutil
import subprocess
import tempfile
import typing as t
from pathlib import Path

import jinja2.nativetypes
import pytest
import yaml

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import matches
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandFailed
from ansible_collections.fraiseql.resilience.plugins.modules.postgresql_accounts import act

PROGRAMS = sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb"))
OWNER = "postgres" if os.geteuid() == 0 else pwd.getpwuid(os.geteuid()).pw_name
pytestmark = [pytest.mark.slow, pytest.mark.skipif(not PROGRAMS, reason="PostgreSQL is not installed")]

ROLES: list[dict[str, t.Any]] = [
    {
        "name": "it's \"me\"", "password": "a'b\\c", "replication": True, "member_of": ["pg_monitor", "a-group"],
        "database": None, "execute": {"postgres": ["pg_ls_dir(text, boolean, boolean)", "pg_read_binary_file(text)"]},
    },
    {
        "name": "probe", "password": "ink", "replication": False, "member_of": [], "database": "Pro be",
        "execute": {"Pro be": ["pg_create_restore_point(text)"]},
    },
]  # fmt: skip


class Server:
    """A server that listens only on a socket."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.bin = folder, PROGRAMS[-1].parent
        self.run(f"{self.bin}/initdb", "--auth=trust", "--no-sync", "--username=postgres", f"--pgdata={folder}/data")
        options = f"-k {folder} -c listen_addresses= -c fsync=off -c log_statement=all"
        self.run(f"{self.bin}/pg_ctl", "start", "-w", "-D", f"{folder}/data", "-l", f"{folder}/log", "-o", options)
        member = {"bin_dir": str(self.bin), "socket_dir": str(folder), "port": 5432, "os_user": OWNER}
        (folder / "member.json").write_text(json.dumps(member))

    def run(self, *argv: str) -> str:
        return command.run(argv, timeout=120, user=OWNER, env={"PGUSER": "postgres"}).stdout.strip()

    def sql(self, statement: str) -> str:
        return self.run(f"{self.bin}/psql", "-XAtqh", str(self.folder), "-c", statement, "postgres")

    def act(self, *roles: dict[str, t.Any], check_mode: bool = False, **more: t.Any) -> list[str]:
        params = {"roles": roles, "descriptor": self.folder / "member.json", "timeout": 60.0, **more}
        answer = act(params, check_mode=check_mode, run=as_superuser)
        assert answer["changed"] is bool(answer["changed_accounts"])
        return t.cast("list[str]", answer["changed_accounts"])


def as_superuser(argv: t.Sequence[str], **more: t.Any) -> command.Completed:
    """Run the module as superuser.

    The user who runs the tests may have another name than postgres, and no argument may contain a password.
    """
    assert not [word for word in argv if "SCRAM" in word or "ink" in word]
    return command.run(argv, **more, env={"PGUSER": "postgres"})


@pytest.fixture(scope="module")
def server() -> t.Iterator[Server]:
    # A socket's path must be short, and the user postgres must reach it.
    with tempfile.TemporaryDirectory(prefix="accounts-") as name:
        if os.geteuid() == 0:
            shutil.chown(name, "postgres", "postgres")
        made = Server(Path(name))
        try:
            made.sql('CREATE ROLE "a-group"')
            yield made
        finally:
            subprocess.run(
                ["runuser", "-u", OWNER, "--", f"{made.bin}/pg_ctl", "stop", "-m", "immediate", "-D", f"{name}/data"]
                if os.geteuid() == 0 else [f"{made.bin}/pg_ctl", "stop", "-m", "immediate", "-D", f"{name}/data"],
                check=False, capture_output=True, timeout=60, cwd="/",
            )  # fmt: skip


def test_roles_are_created_once_and_corrected_if_they_differ(server: Server) -> None:
    all_of_it = [
        "it's \"me\"", "probe", "Pro be", "resilience_reader",
        "pg_ls_dir(text, boolean, boolean)", "pg_read_binary_file(text)", "pg_create_restore_point(text)",
    ]  # fmt: skip
    assert server.act(*ROLES, check_mode=True) == all_of_it[:4]
    assert server.sql("SELECT count(*) FROM pg_roles WHERE rolname = 'probe'") == "0"
    assert server.act(*ROLES) == all_of_it
    assert server.act(*ROLES) == []
    assert server.act({**ROLES[1], "password": "other ink"}, check_mode=True) == ["probe"]
    server.sql("ALTER ROLE probe NOLOGIN")
    assert server.act(*ROLES) == ["probe"]
    assert "SCRAM" not in (server.folder / "log").read_text()


def test_a_client_of_the_gateway_loses_a_right_to_replicate_that_it_should_not_have(server: Server) -> None:
    gateway = {"group": "clients", "lookup": "probe", "members": [role["name"] for role in ROLES]}
    server.act(*ROLES, gateway=gateway)
    server.sql("ALTER ROLE probe REPLICATION")
    assert server.act(*ROLES) == []
    assert server.act(*ROLES, gateway=gateway) == ["probe"]
    assert server.sql("SELECT name FROM resilience_lookup.secret_of('probe')") == "probe"
    assert server.act(*ROLES, gateway=gateway) == []


def test_the_reader_can_connect_to_databases_that_others_cannot(server: Server) -> None:
    server.act()
    server.sql("CREATE DATABASE closed")
    server.sql("REVOKE CONNECT ON DATABASE closed FROM PUBLIC")
    server.sql("ALTER ROLE resilience_reader PASSWORD 'chalk'")
    assert server.act() == ["resilience_reader", "closed"]
    assert server.act() == []
    assert server.sql("SELECT rolpassword IS NULL FROM pg_authid WHERE rolname = 'resilience_reader'") == "t"


def test_errors_for_the_reader_are_in_english_in_every_database(server: Server) -> None:
    server.act()
    server.sql("ALTER DATABASE postgres SET lc_messages = 'POSIX'")  # such as de_DE.UTF-8, which may be missing here
    login = ("-h", str(server.folder), "-U", "resilience_reader", "-d", "postgres")
    assert server.run(f"{server.bin}/psql", "-XAtq", *login, "-c", "SHOW lc_messages") == "C"


@pytest.mark.parametrize(
    "password",
    ["ink", "pässword", "a\u00a0b", "so\u00adft", "\ufb01sh", "\u2168", "\u0007bell", "密码", "\u00ad", "x" * 200],
)
def test_a_password_is_hashed_like_in_postgresql(server: Server, password: str) -> None:
    quoted = password.replace("'", "''")
    server.sql(f"SET password_encryption = 'scram-sha-256'; ALTER ROLE \"a-group\" PASSWORD '{quoted}'")
    assert matches(password, server.sql("SELECT rolpassword FROM pg_authid WHERE rolname = 'a-group'"))


def test_the_roles_of_exporters_and_probe_read_no_row_no_password_and_no_file(server: Server) -> None:
    """The roles are created as the role postgresql defines them."""
    tasks = yaml.safe_load((Path(__file__).parents[4] / "roles/postgresql/tasks/accounts.yml").read_text())
    [accounts] = [task["vars"]["__postgresql_accounts"] for task in tasks if "vars" in task]
    names = {"resilience_monitor_user": "exporter", "resilience_probe_user": "writer", "resilience_probe_database": "w"}

    def filled(value: t.Any) -> t.Any:
        return jinja2.nativetypes.NativeTemplate(value).render(names) if isinstance(value, str) else value

    own = [{key: filled(value) for key, value in one.items() if key not in ("password", "login")} for one in accounts]
    empty = {"password": "ink", "replication": False, "member_of": [], "database": None, "execute": {}}
    server.act(*({**empty, **one} for one in own if one["name"] in ("exporter", "writer")))
    server.sql("CREATE TABLE orders ()")
    for role in ("exporter", "writer"):
        for statement in ("TABLE orders", "TABLE pg_authid", "SELECT pg_read_binary_file('PG_VERSION', 0, 1, true)"):
            with pytest.raises(CommandFailed) as refused:
                server.sql(f"SET ROLE {role}; {statement}")
            assert "permission denied" in refused.value.stderr_tail
    assert server.sql("SELECT bool_or(rolreplication) FROM pg_roles WHERE rolname IN ('exporter', 'writer')") == "f"

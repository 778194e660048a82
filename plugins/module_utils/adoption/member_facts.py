# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads a PostgreSQL server that the collection did not set up."""

from __future__ import annotations

import json
import re
import time
import typing as t
from dataclasses import replace
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.member_rules import Line, Member, Wanted
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_facts import Host
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_rules import Server
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError, RefusedError

SOCKETS = "/var/run/postgresql"
#: In pg_hba.conf, the operator's lines follow this line.
BORDER = "# The lines below are yours. The playbook site does not change them.\n"
BLOCK = re.compile(r"^# BEGIN fraiseql\.resilience\n.*?^# END fraiseql\.resilience\n", re.MULTILINE | re.DOTALL)
STATE = """
SELECT json_build_object(
  'primary', NOT pg_is_in_recovery(),
  'system_id', (SELECT system_identifier::text FROM pg_control_system()),
  'lsn', CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END,
  'streams', EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming'),
  'used', (SELECT json_object_agg(name, setting) FROM pg_settings),
  'lines', (SELECT coalesce(json_agg(json_build_array(lower(name), setting, sourcefile) ORDER BY seqno), '[]')
              FROM pg_file_settings WHERE name IS NOT NULL),
  'roles', (SELECT json_agg(rolname) FROM pg_roles),
  'databases', (SELECT json_object_agg(datname, pg_get_userbyid(datdba)) FROM pg_database),
  'slots', (SELECT coalesce(json_object_agg(slot_name, slot_type), '{}') FROM pg_replication_slots),
  'asks_certificates', EXISTS (SELECT FROM pg_hba_file_rules
                                WHERE auth_method = 'cert' OR options::text LIKE '%clientcert%'),
  'errors', (SELECT coalesce(json_agg(place), '[]') FROM (
      SELECT format('pg_hba.conf, line %s', line_number) AS place FROM pg_hba_file_rules WHERE error IS NOT NULL
      UNION ALL SELECT format('%s, line %s', sourcefile, sourceline) FROM pg_file_settings
       WHERE error IS NOT NULL AND error <> 'setting could not be applied' AND sourcefile IS NOT NULL) AS wrong))
"""
ANSWER_SECONDS = 30.0


class Certificates(t.NamedTuple):
    """The inventory's authority, and its certificate for this host, in PEM."""

    authority: str
    own: str


def local_server(config_dir: str, port: int, run: Runner) -> LocalServer:
    """The server of a configuration directory in Debian's layout."""
    return LocalServer(f"/usr/lib/postgresql/{Path(config_dir).parent.name}/bin", SOCKETS, port, "postgres", run)


def unit(config_dir: str) -> str:
    """The systemd unit of a configuration directory in Debian's layout."""
    return "postgresql@{}-{}.service".format(*Path(config_dir).parts[-2:])


def demand_manageable(host: Host, server: Server, wanted: Wanted, *, by_patroni: bool) -> None:
    """Require that the roles can reload the server, and replace none of the operator's files.

    :raises RefusedError: they cannot.
    """
    name = unit(wanted.config_dir)
    if not server.pid:
        raise RefusedError(f"{server} does not run. Start it with systemctl start {name}")
    if server.port != wanted.port:
        raise RefusedError(f"set resilience_postgresql_port to {server.port} in the inventory")
    manager = host.unit_of(server.pid)
    if not by_patroni and (manager.startswith("patroni") or wanted.patroni["config"]):
        raise RefusedError(
            f"no unit patroni*.service runs {server}. Start Patroni with such a unit. If this cluster does not use"
            " Patroni, remove resilience_patroni_config"
        )
    if not by_patroni and manager != name:
        raise RefusedError(f"{name} did not start {server}. Stop the server, and run systemctl start {name}")
    for file in ("resilience.conf", "replication.conf", "adopted.conf", "unconfirmed.conf"):
        if host.at(f"{wanted.config_dir}/conf.d/{file}").exists():
            raise RefusedError(f"the collection needs the name {wanted.config_dir}/conf.d/{file}. Rename your file")


def read(server: LocalServer, certificates: Certificates | None = None) -> Member:
    """Read the server's state. With ``certificates``, also compare its own certificates with these.

    :raises RefusedError: the server does not answer, or cannot load its own files.
    """
    begin = time.monotonic()
    try:
        state = json.loads(server.value(STATE, timeout=ANSWER_SECONDS))
    except CommandError as error:
        raise RefusedError(
            f"the Linux user postgres cannot log in at {server.socket_dir} without a password"
            f" ({' '.join(error.stderr_tail.split()) or error.message}). The collection needs this socket directory,"
            " hot_standby = on, and the line 'local all postgres peer' in pg_hba.conf"
        ) from error
    if errors := state.pop("errors"):
        raise RefusedError(f"PostgreSQL cannot reload its files. Correct the errors in {'; '.join(errors)}")
    lines = [Line(*line) for line in state.pop("lines")]
    member = Member(**state, lines=lines, answer_seconds=time.monotonic() - begin)
    if certificates is None or member.used["ssl"] == "off":
        return member
    own, clients = (Path(member.used["data_directory"], member.used[name]) for name in ("ssl_cert_file", "ssl_ca_file"))
    return replace(
        member,
        trusted=_is_signed(server, own, certificates.authority),
        lost_names=sorted(_names(server, _text(server, own)) - _names(server, certificates.own)),
        same_authority=_text(server, clients).strip() == certificates.authority.strip(),
    )


def _names(server: LocalServer, certificate: str) -> set[str]:
    """The host names and addresses for which a certificate is valid."""
    argv = ["openssl", "x509", "-noout", "-subject", "-ext", "subjectAltName"]
    said = server.run(argv, timeout=ANSWER_SECONDS, user=server.os_user, stdin=certificate, check=False).stdout
    return set(re.findall(r"(?:DNS|IP Address):([^\s,]+)", said) or re.findall(r"\bCN ?= ?([^\s,]+)", said))


def _is_signed(server: LocalServer, certificate: Path, authority: str) -> bool:
    # The user postgres may not open root's pipe, so a shell passes the authority on.
    script = 'openssl verify -no-CApath -no-CAstore -CAfile <(cat) -untrusted "$1" "$1"'
    argv = ["bash", "-c", script, "verify", str(certificate)]
    return server.run(argv, timeout=ANSWER_SECONDS, user=server.os_user, stdin=authority, check=False).rc == 0


def _text(server: LocalServer, path: Path) -> str:
    """A file that a setting names. Root does not read it, because the user postgres chooses the path."""
    return server.run(["cat", "--", str(path)], timeout=ANSWER_SECONDS, user=server.os_user, check=False).stdout


def without_ours(text: str) -> str:
    """The operator's part of postgresql.conf, pg_hba.conf or pg_ident.conf."""
    return BLOCK.sub("", text.split(BORDER, 1)[-1])


def own_rules(config_dir: str) -> dict[str, t.Any]:
    """The operator's lines in pg_hba.conf and pg_ident.conf.

    :raises RefusedError: a file cannot be read.
    """
    try:
        hba, ident = (owned_files.read(Path(config_dir, f"pg_{name}.conf")) or "" for name in ("hba", "ident"))
    except UnicodeDecodeError as error:
        raise RefusedError(f"pg_hba.conf or pg_ident.conf in {config_dir} is not UTF-8. Convert it") from error
    # A member that the collection created has the operator's maps within the collection's block.
    maps = [line for line in ident.splitlines() if line.split()[:1] not in ([], ["resilience"]) and line[0] != "#"]
    return {"hba": without_ours(hba), "ident": maps}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a running PostgreSQL server can become a member, and which of its settings stay. No I/O."""

from __future__ import annotations

import math
import re
import typing as t
from dataclasses import dataclass, field

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_rules import PLAIN_PATH

#: The settings in conf.d/replication.conf.
OF_REPLICATION: t.Final = frozenset({
    "primary_conninfo", "primary_slot_name", "restore_command", "synchronous_commit", "synchronous_standby_names",
})  # fmt: skip
#: The same, and those in conf.d/resilience.conf.
MANAGED: t.Final = OF_REPLICATION | {
    "archive_command", "archive_mode", "archive_timeout", "hot_standby", "lc_messages", "listen_addresses",
    "log_timezone", "max_connections", "max_replication_slots", "max_slot_wal_keep_size", "max_standby_streaming_delay",
    "max_wal_senders", "password_encryption", "port", "recovery_target_timeline", "shared_buffers", "ssl",
    "ssl_ca_file", "ssl_cert_file", "ssl_key_file", "ssl_min_protocol_version", "tcp_keepalives_count",
    "tcp_keepalives_idle", "tcp_keepalives_interval", "wal_keep_size", "wal_level", "wal_log_hints",
    "wal_receiver_status_interval", "wal_receiver_timeout", "wal_retrieve_retry_interval", "wal_sender_timeout",
}  # fmt: skip
#: Settings that belong to one host or to one recovery. A new member does not get them.
OF_ONE_HOST = re.compile(
    r"data_directory|(hba|ident|external_pid|ssl_dh_params)_file|unix_socket_directories|(ssl_passphrase|recovery)_\w+"
)
OWN_FILES = ("conf.d/resilience.conf", "conf.d/replication.conf", "conf.d/unconfirmed.conf")
AUTO = "postgresql.auto.conf"
SNAKEOIL = "/etc/ssl/certs/ssl-cert-snakeoil.pem"
LOOPBACK = {"", "localhost", "127.0.0.1", "::1"}
#: Values of archive_command that store no WAL.
STORES_NOTHING = re.compile(r"\s*(|:|(/usr)?(/bin/)?true|exit 0|cd \.)\s*")
PGBACKREST = re.compile(r"""(/usr/bin/)?pgbackrest(\s+(--stanza[= ]\S+|archive-push|["']?%p["']?)){3}\s*""")
#: Connections for pg_basebackup and for a standby that reconnects.
SPARE_SENDERS = 3
#: A restart has pauses: pg_ctlcluster polls for the server, and the synchronous standby retries its connection.
RESTART_WAITS = 1.5
#: It also starts about this many programs, each as slow as psql, and PostgreSQL frees and allocates shared_buffers.
RESTART_PROGRAMS, SECONDS_PER_GIGABYTE = 8, 0.2


class Line(t.NamedTuple):
    """A setting in a configuration file."""

    name: str
    value: str
    file: str


@dataclass(frozen=True)
class Wanted:
    """What the inventory says about the member.

    ``roles``: the collection's roles in PostgreSQL; the probe's role is first, and owns ``database``. ``slots``: those
    of all members and receivers. ``settings``: the names in postgresql_settings. ``patroni``: the member's name and
    address, the engine, and Patroni's unit, file, port, TLS and authority.
    """

    config_dir: str
    data_dir: str
    port: int
    stanza: str
    roles: t.Sequence[str]
    database: str
    slots: t.Sequence[str] = ()
    settings: t.Sequence[str] = ()
    archive_also: str = ""
    patroni: t.Mapping[str, t.Any] = field(default_factory=dict)


@dataclass(frozen=True)
class Member:
    """A running server. ``used``: its settings without units. ``lines``: those of its files, in their order.

    ``databases``: the owner by name. ``slots``: the type by name. ``asks_certificates``: whether pg_hba.conf needs
    certificates of clients. ``trusted``: whether the inventory's authority signed the server's certificate.
    ``lost_names``: its names that the new certificate lacks. ``same_authority``: whether ssl_ca_file is that authority.
    ``answer_seconds``: how long psql needed to start, to log in and to read all this.
    """

    primary: bool
    system_id: str
    lsn: str
    streams: bool
    used: t.Mapping[str, str]
    lines: t.Sequence[Line] = ()
    roles: t.Sequence[str] = ()
    databases: t.Mapping[str, str] = field(default_factory=dict)
    slots: t.Mapping[str, str] = field(default_factory=dict)
    asks_certificates: bool = False
    trusted: bool = False
    lost_names: t.Sequence[str] = ()
    same_authority: bool = False
    answer_seconds: float = 0.0

    def theirs(self) -> dict[str, Line]:
        """The last line of each setting in the operator's files."""
        return {line.name: line for line in self.lines if not line.file.endswith(OWN_FILES)}

    def configured(self, name: str) -> str:
        """The operator's value of a setting after the next restart."""
        line = self.theirs().get(name)
        return line.value if line else self.used[name]


def obstacles(member: Member, wanted: Wanted) -> list[str]:
    """Why the server cannot be adopted, each with what the operator must do. Empty if it can."""
    checks = (_of_places, _of_names, _of_commits, _of_archive, _of_certificates)
    return [text for check in checks for text in check(member, wanted)]


def _of_places(member: Member, wanted: Wanted) -> t.Iterator[str]:
    if not PLAIN_PATH.fullmatch(member.used["data_directory"]):
        yield (
            "the path of the data directory may contain only letters, digits and '._-/'. Stop PostgreSQL, rename the"
            " directory, and correct data_directory"
        )
    elif member.used["data_directory"] != wanted.data_dir:
        yield f"set resilience_postgresql_data_directory to {member.used['data_directory']} in the inventory"
    for name, file in (("hba_file", "pg_hba.conf"), ("ident_file", "pg_ident.conf")):
        if member.used[name] != f"{wanted.config_dir}/{file}":
            yield f"{name} is {member.used[name]}. Move this file to {wanted.config_dir}/{file}, and restart PostgreSQL"


def _of_names(member: Member, wanted: Wanted) -> t.Iterator[str]:
    # An adoption that was undone has left the collection's roles and database.
    if member.databases.get(wanted.database) == wanted.roles[0] and "resilience_health" in member.roles:
        return
    if wanted.database in member.databases:
        yield f"the database {wanted.database} exists. Set resilience_probe_database to another name"
    for role in wanted.roles:
        if role in member.roles:
            yield (
                f"the role {role} exists, and would get another password. Use other names in"
                " resilience_replication_user, resilience_monitor_user and resilience_probe_user"
            )


def _of_commits(member: Member, _wanted: Wanted) -> t.Iterator[str]:
    for name in ("fsync", "full_page_writes"):
        if member.used[name] == "off":
            yield f"{name} is off, so a crash can damage the data. Set it to on"
    if member.used["synchronous_commit"] == "remote_apply":
        yield (
            "synchronous_commit is remote_apply, and the collection would lower it to on. Set remote_apply with"
            " ALTER DATABASE or ALTER ROLE, and set the server's value to on"
        )
    if not member.primary and member.used["recovery_min_apply_delay"] != "0":
        yield (
            "this standby delays its replay (recovery_min_apply_delay), so it cannot take over in time. Remove the"
            " host from the group of members"
        )


def _of_archive(member: Member, wanted: Wanted) -> t.Iterator[str]:
    if member.used["archive_library"]:
        yield f"archive_library is {member.used['archive_library']}. Replace it with an archive_command"
    if member.configured("archive_mode") == "always":
        yield "archive_mode is always, but pgBackRest needs on. Set it to on, and restart PostgreSQL"
    command = archive_command(member)
    if command and not PGBACKREST.fullmatch(command) and command != wanted.archive_also:
        yield (
            f"archive_command is {command!r}, and backups of another program may need it. Set postgresql_archive_also"
            " to this command in the inventory: then both programs get the WAL"
        )


def archive_command(member: Member) -> str:
    """The operator's command that stores WAL; empty if there is none."""
    line = member.theirs().get("archive_command")
    stores = line and member.used["archive_mode"] != "off" and not STORES_NOTHING.fullmatch(line.value)
    return line.value if line and stores else ""


def _of_certificates(member: Member, _wanted: Wanted) -> t.Iterator[str]:
    if member.used["ssl"] == "off":
        return
    if member.used["ssl_cert_file"] != SNAKEOIL and not member.trusted:
        yield (
            f"resilience_tls_ca did not sign {member.used['ssl_cert_file']}, so clients may refuse the new certificate."
            " Set resilience_tls_ca to the authority that your clients trust, and use certificates of that authority"
        )
    elif member.used["ssl_cert_file"] != SNAKEOIL and member.lost_names:
        yield (
            f"the new certificate lacks names that clients may use: {', '.join(member.lost_names)}. Issue"
            " resilience_tls_cert again with these names"
        )
    if member.asks_certificates and not member.same_authority:
        yield (
            f"clients log in with certificates of {member.used['ssl_ca_file']}, which resilience_tls_ca would replace."
            " Set resilience_tls_ca to a copy of that file"
        )


def kept(member: Member, wanted: Wanted) -> dict[str, str]:
    """The managed settings that keep the operator's value, because recovery works with it."""
    theirs, value = member.theirs(), member.configured
    stays = {
        "listen_addresses": not _is_local(value("listen_addresses")),
        "max_connections": True,
        "max_slot_wal_keep_size": True,
        "max_standby_streaming_delay": "max_standby_streaming_delay" in theirs,
        "password_encryption": "password_encryption" in theirs,
        "shared_buffers": True,
        "ssl_min_protocol_version": value("ssl_min_protocol_version") == "TLSv1.3",
        "wal_keep_size": "wal_keep_size" in theirs,
        "wal_level": value("wal_level") == "logical",
        # pg_rewind needs it only without checksums.
        "wal_log_hints": member.used["data_checksums"] == "on",
    }
    enough = {name: str(max(int(value(name)), least)) for name, least in _needed(member, wanted).items()}
    return dict(sorted(({name: value(name) for name, keeps in stays.items() if keeps} | enough).items()))


def _needed(member: Member, wanted: Wanted) -> dict[str, int]:
    return {
        "max_replication_slots": len({*member.slots, *wanted.slots}),
        "max_wal_senders": len(wanted.slots) + SPARE_SENDERS,
    }


def _is_local(addresses: str) -> bool:
    return {address.strip() for address in addresses.split(",")} <= LOOPBACK


def overriding(member: Member, wanted: Wanted) -> dict[str, str]:
    """The values of ALTER SYSTEM that would override the collection's files."""
    ours = MANAGED | {name.lower() for name in wanted.settings}
    return {line.name: line.value for line in member.lines if line.file.endswith(AUTO) and line.name in ours}


def replaced(member: Member, wanted: Wanted) -> list[str]:
    """The settings in the operator's files for which the collection's files decide from now on."""
    return sorted(member.theirs().keys() & MANAGED - kept(member, wanted).keys() - {"port"})


def restart_seconds(member: Member) -> int:
    """An estimate of how long clients cannot write while this server restarts after a checkpoint."""
    gigabytes = int(member.used["shared_buffers"]) * int(member.used["block_size"]) / 2**30
    return math.ceil(RESTART_WAITS + RESTART_PROGRAMS * member.answer_seconds + gigabytes * SECONDS_PER_GIGABYTE)


def inherited(member: Member, *others: str) -> dict[str, str]:
    """The operator's settings that a new member needs. Those of ALTER SYSTEM come with the backup.

    :param others: more files whose settings the new member gets in another way.
    """
    return {
        line.name: line.value
        for line in member.lines
        if not line.file.endswith((*OWN_FILES, AUTO, *others)) and line.name not in MANAGED
        and not OF_ONE_HOST.fullmatch(line.name)
    }  # fmt: skip


def blocking(member: Member, wanted: Wanted) -> list[str]:
    """The settings in use with which other hosts cannot connect or replicate. Only a restart changes them."""
    blocks = {
        "listen_addresses": _is_local(member.used["listen_addresses"]),
        **{name: int(member.used[name]) < least for name, least in _needed(member, wanted).items()},
        "wal_level": member.used["wal_level"] == "minimal",
    }
    return [name for name, wrong in blocks.items() if wrong]

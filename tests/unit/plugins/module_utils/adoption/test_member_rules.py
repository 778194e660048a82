# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which servers can be adopted, and which of their settings stay."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption import member_rules as rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.member_facts import BORDER, without_ours
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.member_rules import Line, Member, Wanted

ROLES = Path(__file__).parents[5] / "roles"
CONFIG, DATA = "/etc/postgresql/17/shop", "/srv/pg/shop"
WANTED = Wanted(CONFIG, DATA, 5433, "orders", ["probe", "monitor", "replicator"], "resilience", ["a", "b", "receiver"])
USED = {
    "data_directory": DATA, "hba_file": f"{CONFIG}/pg_hba.conf", "ident_file": f"{CONFIG}/pg_ident.conf",
    "fsync": "on", "full_page_writes": "on", "synchronous_commit": "on", "recovery_min_apply_delay": "0",
    "archive_library": "", "archive_mode": "on", "ssl": "on", "ssl_cert_file": rules.SNAKEOIL, "ssl_ca_file": "ca.crt",
    "listen_addresses": "*", "max_connections": "100", "max_replication_slots": "10", "max_wal_senders": "10",
    "max_slot_wal_keep_size": "-1", "shared_buffers": "16384", "ssl_min_protocol_version": "TLSv1.2",
    "wal_level": "replica", "wal_log_hints": "off", "data_checksums": "on",
}  # fmt: skip


def member(file: str = f"{CONFIG}/postgresql.conf", **settings: str) -> Member:
    lines = [Line(name, value, file) for name, value in settings.items()]
    return Member(True, "7", "0/1", False, {**USED, **settings}, lines)


REFUSED: dict[str, Member] = {
    "resilience_postgresql_data_directory to /opt/pg": member(data_directory="/opt/pg"),
    "only letters": member(data_directory="/x/{{ 1 }}"),
    "hba_file is /opt/hba": member(hba_file="/opt/hba"),
    "fsync is off": member(fsync="off"),
    "full_page_writes is off": member(full_page_writes="off"),
    "remote_apply": member(synchronous_commit="remote_apply"),
    "delays its replay": replace(member(recovery_min_apply_delay="3600000"), primary=False),
    "archive_library is": member(archive_library="basic_archive"),
    "archive_mode is always": member(archive_mode="always"),
    "postgresql_archive_also": member(archive_command="wal-g wal-push %p"),
    "another program": member(archive_command="pgbackrest --config=/etc/own.conf --stanza=x archive-push %p"),
    "did not sign": member(ssl_cert_file="own.crt"),
    "may use: db.example.org": replace(member(ssl_cert_file="own.crt"), trusted=True, lost_names=["db.example.org"]),
    "log in with certificates": replace(member(), asks_certificates=True),
    "the role replicator exists": replace(member(), roles=["replicator"]),
    "the database resilience exists": replace(member(), databases={"resilience": "clerk"}),
}


@pytest.mark.parametrize("words", REFUSED)
def test_a_server_that_would_be_harmed_is_refused(words: str) -> None:
    [only] = rules.obstacles(REFUSED[words], WANTED)
    assert words in only


@pytest.mark.parametrize(
    "server",
    [
        member(),
        member(archive_command="/bin/true"),
        member(archive_command='/usr/bin/pgbackrest archive-push --stanza main "%p"'),
        member(archive_mode="off", archive_command="cp %p /gone/%f"),
        member(ssl="off", ssl_cert_file="own.crt"),
        replace(member(), roles=["probe", "resilience_health"], databases={"resilience": "probe"}),
    ],
)
def test_usual_servers_are_adopted(server: Member) -> None:
    assert rules.obstacles(server, WANTED) == []


def test_another_archive_is_accepted_if_it_keeps_its_wal() -> None:
    command = "wal-g wal-push %p"
    assert rules.obstacles(member(archive_command=command), replace(WANTED, archive_also=command)) == []
    assert rules.obstacles(member(archive_command=command), replace(WANTED, archive_also="another %p")) != []


@pytest.mark.parametrize(
    ("server", "name", "value"),
    [
        (member(shared_buffers="8GB"), "shared_buffers", "8GB"),
        (member(wal_level="logical"), "wal_level", "logical"),
        (member(wal_level="minimal"), "wal_level", None),
        (member(listen_addresses="localhost, ::1"), "listen_addresses", None),
        (member(max_wal_senders="2"), "max_wal_senders", "6"),
        (member(), "wal_log_hints", "off"),
        (member(data_checksums="off"), "wal_log_hints", None),
        (replace(member(), slots={f"s{n}": "logical" for n in range(19)}), "max_replication_slots", "22"),
    ],
)
def test_values_stay_if_recovery_works_with_them(server: Member, name: str, value: str | None) -> None:
    assert rules.kept(server, WANTED).get(name) == value


def test_a_server_needs_a_restart_if_other_hosts_cannot_use_it() -> None:
    full = replace(member(listen_addresses="localhost"), slots={f"s{n}": "physical" for n in range(9)})
    assert rules.blocking(full, WANTED) == ["listen_addresses", "max_replication_slots"]
    assert rules.blocking(member(), WANTED) == []


def test_only_overrides_of_managed_settings_are_reset() -> None:
    server = member(f"{DATA}/postgresql.auto.conf", primary_slot_name="old", work_mem="9MB", jit="off")
    found = rules.overriding(server, replace(WANTED, settings=["Work_Mem"]))
    assert found == {"primary_slot_name": "old", "work_mem": "9MB"}


def test_a_new_member_inherits_no_setting_of_one_host() -> None:
    server = member(work_mem="9MB", data_directory=DATA, primary_conninfo="password=x", ssl_crl_file="revoked")
    assert rules.inherited(server) == {"work_mem": "9MB", "ssl_crl_file": "revoked"}


def test_the_managed_settings_are_those_of_the_templates() -> None:
    def names(path: str) -> set[str]:
        return set(re.findall(r"(?m)^(\w+) = ", (ROLES / path).read_text(encoding="utf-8")))

    assert names("replication/templates/replication.conf.j2") == rules.OF_REPLICATION
    assert (
        names("postgresql/templates/resilience.conf.j2") - {"synchronous_commit"}
        == rules.MANAGED - rules.OF_REPLICATION
    )


def test_the_operators_lines_begin_where_the_role_says() -> None:
    assert f'"{BORDER.strip()}"' in (ROLES / "postgresql/vars/main.yml").read_text(encoding="utf-8")
    assert without_ours(f"ours\n{BORDER}theirs\n") == "theirs\n"
    assert without_ours("a\n# BEGIN fraiseql.resilience\nours\n# END fraiseql.resilience\nb\n") == "a\nb\n"

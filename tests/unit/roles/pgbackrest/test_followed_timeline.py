# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real standbys that start while the archive has the newer timeline of a member that was promoted by mistake."""

from __future__ import annotations

import shlex
import shutil
import time
import typing as t
from pathlib import Path

import pytest

from tests.unit.real_cluster import PROGRAMS, TOP
from tests.unit.server_copies import PATIENT, PORT, Server, as_owner, first_server

pytestmark = pytest.mark.skipif(not PROGRAMS, reason="PostgreSQL is not installed")
#: Like pgBackRest's archive-get, from a folder.
GET = """#!/bin/sh
case "$*" in *--repo=1*) ;; *) test ! -e "{archive}/hangs" || exec sleep 60 ;; esac
while [ "$1" != archive-get ]; do shift; done
exec cp "{archive}/$2" "$3"
"""


class Members:
    """The primary ``a``, its standbys ``b`` and ``c``, and their archive."""

    def __init__(self, template: Server) -> None:
        self.top = template.folder.parent
        self.archive = self.top / "archive"
        as_owner("mkdir", self.archive)
        program = self.top / "pgbackrest"
        program.write_text(GET.format(archive=self.archive), encoding="utf-8")
        program.chmod(0o755)
        (self.top / "pgbackrest.conf").write_text("repo1-host=a\nrepo2-type=s3\n", encoding="utf-8")
        guard = f"PGBACKREST_CONFIG={self.top}/pgbackrest.conf /usr/bin/python3 -IS"
        guard += f" {TOP}/roles/pgbackrest/files/restore_wal.py --lenient --stanza=lab --marks=."
        hosts = ",".join(f"{self.top}/{name}" for name in "abc")
        settings = f"""
archive_mode = on
archive_command = 'test ! -e {self.top}/late && cp %p {self.archive}/%f'
restore_command = '{guard} --pgbackrest={program} --received={self.top}/none %f "%p"'
primary_conninfo = 'host={hosts} port={PORT} user=postgres target_session_attrs=read-write'
wal_retrieve_retry_interval = 200ms
wal_log_hints = on
"""
        self.a, self.b, self.c = (template.copy(name) for name in "abc")
        for server in (self.a, self.b, self.c):
            as_owner("sh", "-c", f"echo {shlex.quote(settings)} >> {server.folder}/data/postgresql.conf")
        self.a.start()
        for standby in (self.b, self.c):
            self.follow(standby, timeline=1)

    def follow(self, standby: Server, timeline: int) -> None:
        self.start_standby(standby)
        self.await_stream(standby, timeline)

    def start_standby(self, server: Server) -> None:
        as_owner("touch", f"{server.folder}/data/standby.signal")
        server.start()

    def await_stream(self, standby: Server, timeline: int) -> None:
        stream = "SELECT status || ' ' || received_tli FROM pg_stat_wal_receiver"
        until(lambda: standby.sql(stream) == f"streaming {timeline}")

    def promote_by_mistake(self) -> None:
        """Promote ``b``, stop it, and go on writing to the primary."""
        self.b.control("promote")
        until((self.archive / "00000002.history").exists)
        self.b.stop()
        self.a.write("after the mistake", segments=2)


def until(true: t.Callable[[], bool]) -> None:
    end = time.monotonic() + PATIENT
    while not true():
        assert time.monotonic() < end
        time.sleep(0.05)


@pytest.fixture(scope="module")
def template() -> t.Iterator[Server]:
    with first_server() as server:
        yield server


@pytest.fixture
def members(template: Server) -> t.Iterator[Members]:
    try:
        yield Members(template)
    finally:
        template.remove_copies()


def test_a_standby_that_restarts_follows_the_primary_and_not_the_newest_timeline(members: Members) -> None:
    members.promote_by_mistake()
    members.c.stop()
    members.follow(members.c, timeline=1)
    # A standby that loses its primary looks for a newer timeline, and keeps its history in pg_wal.
    members.a.stop()
    until((members.c.folder / "data/pg_wal/00000002.history").exists)
    members.a.start()
    members.await_stream(members.c, timeline=1)
    members.c.stop()
    members.follow(members.c, timeline=1)


@pytest.mark.parametrize("known", [True, False])
def test_a_switchover_skips_the_abandoned_timeline(members: Members, known: bool) -> None:
    """The old primary starts before the archive has the new timeline.

    ``known``: whether the new primary can send the abandoned history. Otherwise, the old one follows with the archive.
    """
    members.promote_by_mistake()
    late = members.top / "late"
    as_owner("touch", late)
    members.a.stop()
    members.c.control("promote")
    assert members.c.sql("SELECT pg_walfile_name(pg_current_wal_lsn())").startswith("00000003")
    abandoned = members.c.folder / "data/pg_wal/00000002.history"
    if known:
        shutil.copy(members.archive / abandoned.name, abandoned)
        members.follow(members.a, timeline=3)
    else:
        abandoned.unlink(missing_ok=True)
        members.start_standby(members.a)
        late.unlink()
        members.c.write("the archiver tries again", segments=1)
        members.await_stream(members.a, timeline=3)


def test_the_member_that_was_promoted_by_mistake_follows_after_a_rewind(members: Members) -> None:
    members.promote_by_mistake()
    source = f"host={members.a.folder} port={PORT} user=postgres dbname=postgres"
    as_owner(members.b.bin / "pg_rewind", f"--target-pgdata={members.b.folder}/data", f"--source-server={source}")
    members.follow(members.b, timeline=1)


@pytest.mark.reported("ha-16")
def test_a_promotion_skips_a_used_timeline_while_one_repository_hangs(members: Members) -> None:
    members.promote_by_mistake()
    (members.archive / "hangs").touch()
    members.a.stop()
    members.c.control("promote")
    assert members.c.sql("SELECT pg_walfile_name(pg_current_wal_lsn())").startswith("00000003")
    assert (members.c.folder / "log").read_text().count("repository 2 gives no answer") == 1


@pytest.mark.reported("ha-1")
def test_a_standby_does_not_go_back_to_a_replaced_primary(members: Members) -> None:
    members.a.stop("immediate")
    members.b.control("promote")
    members.await_stream(members.c, timeline=2)
    members.b.write("after the failover")
    rows = "SELECT count(*) FROM written WHERE text = 'after the failover'"
    until(lambda: members.c.sql(rows) == "1" and (members.archive / "00000002.history").exists())
    for server in (members.c, members.b):
        server.stop("immediate")
    members.a.start()
    members.c.start()
    until(lambda: "of the primary is behind recovery timeline 2" in (members.c.folder / "log").read_text())
    assert members.c.sql(rows) == "1"


def test_a_standby_that_failed_on_an_abandoned_timeline_follows_once_the_primary_answers(members: Members) -> None:
    members.promote_by_mistake()
    until(lambda: members.c.sql("SELECT count(*) FROM written") == "3")
    members.c.stop()
    # A start without a primary leaves this.
    as_owner("truncate", "--size=1M", members.c.folder / "data/pg_wal/000000020000000000000001")
    members.follow(members.c, timeline=1)


def test_a_later_primary_does_not_archive_the_half_segment_that_it_had_as_standby(members: Members) -> None:
    """pgBackRest would refuse this second version of a segment for ever, and no later WAL would be released."""
    members.a.write("all have this", segments=1)
    until(lambda: members.c.sql("SELECT count(*) FROM written") == "2")
    archived = members.archive / members.a.sql("SELECT pg_walfile_name(pg_current_wal_lsn())")
    members.c.stop()
    members.b.control("promote")
    members.a.write("only the archive keeps this", segments=1)
    members.a.stop()
    whole = archived.read_bytes()
    members.b.write("the new timeline", segments=1)
    until((members.archive / f"00000002{archived.name[8:]}").exists)
    members.follow(members.c, timeline=2)
    members.b.stop("immediate")
    half = members.c.folder / "data/pg_wal" / archived.name
    assert half.read_bytes() != whole
    promote_and_release(members.c, half)
    assert archived.read_bytes() == whole


def promote_and_release(server: Server, segment: Path) -> None:
    """Before PostgreSQL removes a segment without an archive status, it archives that segment."""
    server.control("promote")
    server.sql("ALTER SYSTEM SET wal_keep_size = 0")
    until(lambda: bool(server.sql("SELECT pg_reload_conf(), pg_switch_wal(); CHECKPOINT")) and not segment.exists())


def test_a_later_primary_does_not_archive_a_segment_whose_stream_broke_after_the_wal_switch(members: Members) -> None:
    """The standby has every record, and streams on at the next segment. The rest of its file is old content."""
    late = members.top / "late"
    members.b.stop()
    as_owner("touch", late)
    archived = members.archive / members.a.sql("SELECT pg_walfile_name(pg_current_wal_lsn() + 1)")
    members.a.write("c has begun this segment")
    until(lambda: members.c.sql("SELECT count(*) FROM written WHERE text ~ 'begun'") == "1")
    short = members.c.folder / "data/pg_wal" / archived.name
    as_owner("dd", "if=/dev/urandom", f"of={short}", "bs=1", "count=9", f"seek={short.stat().st_size - 9}")
    receiver = members.c.sql("SELECT pid FROM pg_stat_wal_receiver")
    as_owner("kill", "-STOP", receiver)
    try:
        members.a.write("before the break", segments=1)
        # The sender's first message of 128 kB has the switch. Later ones wait for room in the socket.
        until(lambda: members.a.sql("SELECT sent_lsn - flush_lsn > 200000 FROM pg_stat_replication") == "t")
        until(lambda: not members.a.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_replication"))
    finally:
        as_owner("kill", "-CONT", receiver)
    until(lambda: members.c.sql("SELECT count(*) FROM written WHERE text ~ 'break'") == "2")
    as_owner("rm", late)
    members.a.stop()
    whole = archived.read_bytes()
    assert short.read_bytes() != whole
    promote_and_release(members.c, short)
    assert archived.read_bytes() == whole


def test_a_crashed_primary_still_archives_its_own_segment_that_has_lost_its_status(members: Members) -> None:
    """PostgreSQL does not flush the file that marks a segment as ready. Patroni starts every member as a standby."""
    as_owner("touch", members.top / "late")
    own = members.a.folder / "data/pg_wal" / members.a.sql("SELECT pg_walfile_name(pg_current_wal_lsn() + 1)")
    members.a.write("only in pg_wal", segments=1)
    members.a.stop("immediate")
    as_owner("rm", members.top / "late", own.parent / "archive_status" / f"{own.name}.ready")
    members.start_standby(members.a)
    promote_and_release(members.a, own)
    assert (members.archive / own.name).exists()


def fork_before_the_end_of_an_archived_segment(members: Members) -> None:
    """``c`` is off. The old primary archives its last segment, and the new one has not yet archived its first."""
    members.c.stop()
    members.a.write("before the fork")
    until(lambda: members.b.sql("SELECT count(*) FROM written WHERE text = 'before the fork'") == "1")
    last = members.archive / members.a.sql("SELECT pg_walfile_name(pg_current_wal_lsn())")
    members.b.control("promote")
    members.a.write("abandoned", segments=1)
    until(lambda: last.exists() and (members.archive / "00000002.history").exists())
    members.a.stop()


def test_a_standby_does_not_replay_what_the_old_primary_archived_after_the_fork(members: Members) -> None:
    fork_before_the_end_of_an_archived_segment(members)
    members.b.write("after the fork")
    members.start_standby(members.c)
    told = "SELECT string_agg(text, ', ') FROM written WHERE text ~ 'fork|abandoned'"
    until(lambda: members.c.sql(told) not in ("", "before the fork"))
    assert members.c.sql(told) == "before the fork, after the fork"


def test_without_a_primary_that_segment_still_brings_the_rows_from_before_the_fork(members: Members) -> None:
    fork_before_the_end_of_an_archived_segment(members)
    members.b.stop("immediate")
    members.start_standby(members.c)
    until(lambda: members.c.sql("SELECT count(*) FROM written WHERE text = 'before the fork'") == "1")

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module restored_copy without systemd. tests/acceptance/test_copy_host.py tests its user and its sandbox."""

from __future__ import annotations

import re
import shlex
import typing as t
from pathlib import Path

import pytest
import real_cluster as real
from table_site import Site

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import scratch
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import extraction, points, served_copy
from ansible_collections.fraiseql.resilience.plugins.modules import restored_copy

pytestmark = [pytest.mark.slow, pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")]
SECRETS = """
ALTER ROLE app PASSWORD 'one'; ALTER ROLE clerk PASSWORD 'two';
ALTER SYSTEM SET primary_conninfo = 'password=hidden';
CREATE FOREIGN DATA WRAPPER far; CREATE SERVER far FOREIGN DATA WRAPPER far;
CREATE USER MAPPING FOR app SERVER far OPTIONS (password 'hidden');
CREATE USER MAPPING FOR clerk SERVER far OPTIONS (password 'hidden');
CREATE SUBSCRIPTION far CONNECTION 'password=hidden' PUBLICATION far WITH (connect = false);
ANALYZE pg_authid, pg_user_mapping;
"""
SEARCH = """SELECT rolpassword FROM pg_authid WHERE rolname <> current_user;
TABLE pg_user_mapping; TABLE pg_subscription; TABLE pg_statistic;"""


def place_of(site: Site) -> tuple[scratch.Place, Client]:
    guard = str(real.TOP / "roles/pgbackrest/files/restore_wal.py")
    place = scratch.Place(str(site.cluster.bin), "postgres", site.root, str(site.cluster.conf), guard)
    return place, points.client_of(place, real.STANZA, command.run)


def test_the_copy_has_the_old_rows_and_no_secrets_and_refuses_writes() -> None:
    with real.real_cluster() as cluster:
        site = Site(cluster, f"CREATE TABLE items AS SELECT 7 AS n;\n\\connect - postgres\n{SECRETS}")
        site.damage("DROP TABLE items")
        place, client = place_of(site)
        request, _segment = points.request(points.Point(site.moment, 1, site.label, 1), client)
        with scratch.made(place, real.STANZA, 1, run=command.run, stays=True) as copy:
            arguments = served_copy.recovered(copy, request, "word", Deadline(120))
        files = [path for path in (*copy.folder.iterdir(), *copy.data.iterdir()) if path.is_file()]
        assert [path for path in files if re.search(f"hidden|{real.PASSPHRASE}", path.read_text())] == []

        def ask(script: str, role: str = "resilience_reader", password: str = "word") -> str:
            server = LocalServer(place.bin_dir, str(copy.folder), 5432, "postgres", command.run, role)
            done = server.script("shop", script, timeout=60, env={"PGPASSWORD": password})
            return done.stdout + done.stderr

        options = f"--options={shlex.join([*arguments, '-k', str(copy.folder)])} -c log_min_messages=log"
        data = str(copy.data.relative_to(cluster.folder))
        cluster.control(data, "start", f"--log={copy.data}.log", options)
        try:
            assert ask("TABLE public.items") == "7\n"
            assert not re.search("hidden|SCRAM|ERROR", ask(SEARCH))
            assert "during recovery" in ask("BEGIN READ WRITE")
            assert "permission denied" in ask("SELECT pg_promote()")
            assert "authentication failed" in ask("", password="guess")
            assert "no pg_hba.conf entry" in ask("", "postgres")
        finally:
            cluster.control(data, "stop", "--mode=immediate")
        assert scratch.histories(client, 1) == {}


def test_a_copy_never_writes_to_a_tablespace_of_the_cluster() -> None:
    with real.real_cluster() as cluster:
        for name in ("dropped", "kept", "newer"):
            cluster.as_owner("mkdir", f"{cluster.folder}/{name}")
        for name in ("dropped", "kept"):
            cluster.sql(f"CREATE TABLESPACE {name} LOCATION '{cluster.folder}/{name}'")
        site = Site(cluster, "CREATE TABLE items ()")
        place, client = place_of(site)

        def recover(moment: str) -> None:
            request, _segment = points.request(points.Point(moment, 1, site.label, 1), client)
            with extraction.copied(request, place, client, Deadline(120)):
                pass

        cluster.sql("DROP TABLESPACE dropped")
        site.damage("DROP TABLE items")
        recover(site.moment)

        cluster.sql(f"CREATE TABLESPACE newer LOCATION '{cluster.folder}/newer'")
        cluster.sql("CREATE TABLE live TABLESPACE newer AS SELECT 1")
        site.damage("\\connect postgres postgres\nINSERT INTO live VALUES (2); INSERT INTO live VALUES (3); CHECKPOINT")
        file = cluster.folder / "data" / cluster.sql("SELECT pg_relation_filepath('live')")
        before = file.read_bytes()
        with pytest.raises(UnknownError, match="a tablespace is newer than the backup"):
            recover(site.moment)
        assert file.read_bytes() == before
        assert not list(place.root.glob("restore-*"))


@pytest.mark.parametrize(
    ("given", "host", "reason"),
    [
        ({"hours": 0}, "member", "hours is out of range"),
        ({"hours": 169}, "member", "hours is out of range"),
        ({}, "repository", "must not run on the repository host"),
        *(({"directory": path}, "member", "only root can change") for path in ("/tmp", "/var/lib /etc", "/missing")),
    ],
)
def test_a_wrong_request_is_refused(
    given: dict[str, t.Any], host: str, reason: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(points, "DESCRIPTORS", tmp_path)
    (tmp_path / f"{host}.json").write_text("{}")
    params = {name: option.get("default") for name, option in restored_copy.argument_spec().items()}
    with pytest.raises(InputError, match=reason):
        restored_copy.act(params | given, check_mode=True, run=command.run)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook restore_table with Debian 13's TimescaleDB, and with a table that cannot be loaded."""

from __future__ import annotations

import json
import re
import subprocess
from pathlib import Path

import pytest
from lab_hosts import Lab

BEFORE = """
CREATE EXTENSION timescaledb; SET ROLE app;
CREATE TABLE reading (at timestamptz, dev int, v float8, PRIMARY KEY (at, dev));
CREATE TABLE gone (LIKE reading INCLUDING ALL);
SELECT create_hypertable('reading', 'at'), create_hypertable('gone', 'at', 'dev', 2);
INSERT INTO reading SELECT now() - i * interval '1 hour', 1, i FROM generate_series(1, 500) i;
INSERT INTO gone TABLE reading;
CREATE TYPE state AS ENUM ('new', 'payed');
CREATE TABLE ticket (id int PRIMARY KEY, s state); INSERT INTO ticket VALUES (1, 'payed')
"""
MISTAKES = "DELETE FROM reading; DROP TABLE gone; ALTER TYPE state RENAME VALUE 'payed' TO 'paid'"


def install_timescaledb(lab: Lab, member: str, folder: Path) -> None:
    """The lab's hosts reach no mirror, so this machine fetches the package from the mirror of their image."""
    (folder / "lists/partial").mkdir(parents=True)
    (folder / "trixie.list").write_text(lab.said(member, "grep -m 1 ' trixie main' /etc/apt/sources.list") + "\n")
    places = {
        "Etc::sourcelist": folder / "trixie.list",
        "Etc::sourceparts": "/dev/null",
        "State::lists": folder / "lists",
        "Cache": folder,
    }
    apt = ["apt-get", "-qq", *(f"-oDir::{name}={value}" for name, value in places.items())]
    for words in (["update"], ["download", "postgresql-17-timescaledb"]):
        subprocess.run([*apt, *words], cwd=folder, check=True)
    [package] = folder.glob("*.deb")
    with package.open("rb") as file:
        subprocess.run([*lab.podman(member, "exec", "-i"), "dpkg-deb", "--extract", "-", "/"], stdin=file, check=True)
    lab.sql(member, "ALTER SYSTEM SET shared_preload_libraries = timescaledb")
    lab.said(member, "systemctl restart postgresql@17-main")


@pytest.mark.reported("restores-1", "restores-9")
def test_hypertables_return_although_another_table_fails(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, primary = fresh_lab, fresh_lab.primary
    install_timescaledb(lab, primary, tmp_path)
    lab.sql(primary, "CREATE ROLE app LOGIN PASSWORD 'app'")
    lab.sql(primary, "CREATE DATABASE shop OWNER app")
    lab.sql(primary, BEFORE, "shop")
    moment = lab.value(primary, "SELECT now()")
    lab.sql(primary, MISTAKES, "shop")

    played = lab.play("restore_table", tmp_path, seconds=600, table="shop.*.*", restore_time=moment)
    assert "Rows only in public.reading_restored: 500." in played.said, played.said
    assert played.rc != 0 and "Nothing was changed" not in played.said
    [folder] = tmp_path.glob("*-restore_table-lab")
    checks = json.loads((folder / "report.json").read_text())["checks"]
    reasons = {one["name"]: one["reason"] for one in checks if one["verdict"] != "passed"}
    assert reasons == {
        "rows_equal_copy": "shop.public.ticket was not restored",
        "table_complete": "not restored: hypertable public.gone, with its policies and compression",
    }

    printed = (folder / "restore_table.sql").read_text()
    parts = re.findall(r"^-- (?:Bring deleted|Or put|After all).*\n((?s:.*?)\$part\$;)", printed, re.MULTILINE)
    assert len(parts) == 3, "a merge, a swap, and create_hypertable"
    for part in parts:
        lab.said(primary, "printf %%s %s | PGPASSWORD=app psql -X -v ON_ERROR_STOP=1 -U app shop", part)
    counted = "SELECT (SELECT count(*) FROM reading), (SELECT count(*) FROM gone), (SELECT count(*) FROM ONLY gone)"
    assert lab.sql(primary, counted, "shop") == [["500", "500", "0"]]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restores on a lab, in situations from public bug reports."""

from __future__ import annotations

import json
import re
import subprocess
import typing as t
from pathlib import Path

import pytest
from lab_hosts import Lab, Played, eventually
from rounds import Bench

SECONDS = 900
NOTES = "SELECT string_agg(note, ' ' ORDER BY id) FROM notes"


def noted(lab: Lab, note: str) -> str:
    """Commit a row. Returns a time after it."""
    primary = lab.primary
    lab.sql(
        primary,
        f"CREATE TABLE IF NOT EXISTS notes (id serial, note text); INSERT INTO notes VALUES (DEFAULT, '{note}')",
    )
    return lab.value(primary, "SELECT clock_timestamp()")


def passed(lab: Lab, playbook: str, evidence: Path, *options: str, **variables: t.Any) -> Played:
    played = lab.play(playbook, evidence, *options, seconds=SECONDS, **variables)
    (evidence / f"{playbook}.log").write_text(played.said)
    assert played.rc == 0, played.said[-4000:]
    return played


def everywhere(lab: Lab, notes: str) -> bool:
    return eventually(lambda: all(lab.value(member, NOTES) == notes for member in lab.members), seconds=60)


def of_lab(lab: Lab) -> str:
    return f"--extra-vars={json.dumps(Bench(lab, lab.directory).identity())}"


@pytest.mark.reported("restores-3")
@pytest.mark.reported("restores-4")
def test_a_restore_needs_neither_the_object_store_nor_todays_settings(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, primary = fresh_lab, fresh_lab.primary
    standbys = lab.standbys
    for statement, order in (
        ("SET max_connections = 400", [*standbys, primary]),
        ("RESET max_connections", [primary, *standbys]),
    ):
        for member in order:
            lab.sql(member, f"ALTER SYSTEM {statement}")
            lab.said(member, "systemctl restart 'postgresql@*'")
        moment = noted(lab, statement.split()[0])
    lab.sql(primary, "DELETE FROM notes; CREATE UNLOGGED TABLE later ()")
    with lab.frozen("store-b"):
        said = passed(lab, "restore", tmp_path, restore_type="time", restore_target=moment).said
    assert "repository 2 gave no answer" in said and "along timeline 1" in said
    assert "max_connections = 200 is a lower setting" in said
    assert "these unlogged tables come back empty: postgres.public.later" in said
    assert everywhere(lab, "SET RESET")
    assert {lab.value(member, "SELECT count(*) FROM pg_settings WHERE pending_restart") for member in lab.members} == {
        "0"
    }

    assert "Next: run the playbook rejoin" in lab.play("status", tmp_path).said
    passed(lab, "rejoin", tmp_path)
    assert not any("# lost" in lab.said(member, "cat /etc/pgbackrest.conf") for member in lab.members)


@pytest.mark.reported("restores-2")
def test_a_second_restore_goes_to_the_history_of_its_time(fresh_lab: Lab, tmp_path: Path) -> None:
    """The first restore has no repository host, and the second one no gateway."""
    lab = fresh_lab
    early, wanted = noted(lab, "early"), noted(lab, "wanted")
    lab.sql(lab.primary, "DELETE FROM notes")
    lab.said(lab.primary, "cd / && runuser -u postgres -- pgbackrest --stanza=lab check")
    with lab.frozen("repo-a"):
        passed(lab, "restore", tmp_path, restore_type="time", restore_target=early)
    assert everywhere(lab, "early")
    # pg_receivewal was away, so it still has the rows that the restore gave up.
    assert "the loss is accepted: a restore to time" in passed(lab, "rejoin", tmp_path).said

    lab.said("observer", "systemctl stop pgbouncer")
    second = lab.play("restore", tmp_path, seconds=SECONDS, restore_type="time", restore_target=wanted)
    assert "timeline 1 has the history that was current then" in second.said
    assert second.rc != 0 and "restored and backed up, but clients cannot reach it" in second.said, second.said[-4000:]
    assert everywhere(lab, "early wanted")


def test_a_restore_to_a_point_before_a_switchover_abandons_the_backups_between(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, old = fresh_lab, fresh_lab.primary
    noted(lab, "early")
    lab.sql(old, "SELECT pg_create_restore_point('early')")
    # The abandoned backup then ends at a higher position than the one after the restore.
    for _segment in range(12):
        noted(lab, "abandoned")
        lab.sql(old, "SELECT pg_switch_wal()")
    lab.said("repo-a", "cd / && runuser -u postgres -- pgbackrest --stanza=lab --repo=1 --start-fast backup")
    passed(lab, "switchover", tmp_path)
    said = passed(lab, "restore", tmp_path, restore_type="name", restore_target="early").said
    assert "along timeline 2" in said
    passed(lab, "status", tmp_path)

    wanted = noted(lab, "wanted")
    noted(lab, "mistake")
    passed(lab, "restore", tmp_path, restore_type="time", restore_target=wanted)
    assert everywhere(lab, "early wanted")


@pytest.mark.reported("restores-5")
def test_the_object_store_and_the_inventory_are_enough(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    noted(lab, "kept")
    passed(lab, "drill", tmp_path, of_lab(lab), scenario="members_lost", drill_lost="everything")
    [report] = tmp_path.glob("*-drill-*/report.json")
    assert json.loads(report.read_text())["verdict"] == "passed"
    assert everywhere(lab, "kept")
    assert "full backup" in lab.said("repo-a", "cd / && runuser -u postgres -- pgbackrest --repo=1 info")


@pytest.mark.reported("restores-5")
def test_site_creates_no_cluster_beside_the_backups_of_the_object_store(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    for hosts, holders in (
        (lab.members, "the repository and the object store have"),
        (["repo-a"], "but the object store has"),
    ):
        for host in hosts:
            subprocess.run(lab.podman(host, "rm", "--force", "--time=0", "--volumes"), check=True, capture_output=True)
        passed(lab, "lab_up", tmp_path, of_lab(lab))
        refused = lab.play("site", tmp_path, seconds=SECONDS)
        assert f"{holders} backups of stanza lab" in refused.said, refused.said[-4000:]
        assert "fraiseql.resilience.restore" in refused.said
    lab.said("store-b", "systemctl kill --signal=STOP minio")
    silent = lab.play("site", tmp_path, seconds=SECONDS)
    assert "it is unknown whether it has backups" in silent.said, silent.said[-4000:]
    assert [lab.said(member, "find /var/lib/postgresql -name pg_control") for member in lab.members] == ["", "", ""]


def test_a_restore_checks_and_keeps_the_directories_of_tablespaces(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, primary, made = fresh_lab, fresh_lab.primary, "install -d -o postgres -m 700 /srv/space"
    for member in lab.members:
        lab.said(member, made)
    lab.sql(primary, "CREATE TABLESPACE space LOCATION '/srv/space'")
    lab.sql(primary, "CREATE TABLE notes (id serial, note text) TABLESPACE space")
    target = json.dumps({"resilience_restore_target": noted(lab, "early")})
    noted(lab, "late")
    assert everywhere(lab, "early late")
    lab.said("pg-b1", "systemctl stop 'postgresql@*'; rm -r /srv/space")

    refused = lab.play("restore", tmp_path, "-e", target, restore_type="time", seconds=SECONDS)
    assert refused.rc != 0 and "cannot use /srv/space" in refused.said, refused.said
    assert lab.value(primary, NOTES) == "early late"
    lab.said("pg-b1", made)
    passed(lab, "restore", tmp_path, "-e", target, restore_type="time")
    assert everywhere(lab, "early")
    assert "kept-" in lab.said(primary, "ls /srv/space")
    passed(lab, "restore_commit", tmp_path)
    assert "kept-" not in lab.said(primary, "ls /srv/space")


def test_a_restore_needs_no_member_that_has_left_the_inventory(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, inventory = fresh_lab, fresh_lab.directory / "inventory.yml"
    moment, whole = noted(lab, "early"), inventory.read_text(encoding="utf-8")
    noted(lab, "late")
    try:
        inventory.write_text(re.sub(r"(?m)^( +)pg-b1:.*\n(\1 .*\n)*", "", whole), encoding="utf-8")
        refused = lab.play("restore", tmp_path, restore_type="time", restore_target=moment)
        assert refused.rc != 0 and "PostgreSQL runs on pg-b1" in refused.said, refused.said[-4000:]
        lab.said("pg-b1", "systemctl stop 'postgresql@*'")
        passed(lab, "restore", tmp_path, restore_type="time", restore_target=moment)
    finally:
        inventory.write_text(whole, encoding="utf-8")
    assert [lab.value(member, NOTES) for member in ("pg-a1", "pg-a2")] == ["early", "early"]
    assert any("nothing proves that it is fenced" in one.read_text() for one in tmp_path.rglob("*.json"))


def test_scheduled_jobs_work_after_a_boot_and_with_data_in_home(fresh_lab: Lab) -> None:
    """The saved lab has just booted, so no pgBackRest of this standby has taken a lock."""
    lab = fresh_lab
    assert lab.on("pg-b1").run("runuser -u nobody -- mkdir /tmp/pgbackrest").rc != 0
    for member in lab.members:
        lab.said(member, "install --directory --owner=postgres /home/space")
    lab.sql(lab.primary, "CREATE TABLESPACE home LOCATION '/home/space'")
    lab.sql(lab.primary, "CREATE TABLE spaced TABLESPACE home AS SELECT 1 AS id")
    moved = "mv /var/lib/pgbackrest /home && ln -s /home/pgbackrest /var/lib"
    lab.said("repo-a", f"systemctl stop pgbackrest && {moved} && systemctl start pgbackrest")
    for job in ("backup@1-full", "verify@quick-1"):
        ended = lab.on("repo-a").run(f"systemctl start resilience-{job}")
        assert ended.rc == 0, lab.said("repo-a", f"journalctl --unit resilience-{job}")

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Passwords change while clients write, and no transaction fails. A killed rotation is finished by the next run."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import typing as t
from pathlib import Path

import renewal
from lab_hosts import TOP, Lab, Played, eventually

#: Seconds for one rotation. It runs the playbook site.
SECONDS = 1800
#: The role of an application, with its first and its second password.
SHOP, FIRST, SECOND = "shop", "first-of-shop", "second-of-shop"
#: An application that stays connected to the gateway.
STAYS = "systemd-run --quiet --collect --unit=%s --setenv=PGPASSWORD=%s psql -d %s -c 'SELECT' -c '\\! sleep 3600'"


def accepts(lab: Lab, **login: str) -> bool:
    """Whether this login can write through the gateway."""
    [gateway] = lab.group("gateways")
    words = {"host": gateway, "port": 6432, "dbname": "resilience", "sslmode": "require", **login}
    return not lab.client("SELECT pg_logical_emit_message(true, 'test', '')", **words).error


def rotate(lab: Lab, evidence: Path, *options: str, **variables: t.Any) -> Played:
    return lab.play("rotate_passwords", evidence, *options, seconds=SECONDS, **variables)


def checks(evidence: Path) -> dict[str, str]:
    """Return the verdict of each check in the newest evidence."""
    newest = max(evidence.glob("*-rotate_passwords-lab/report.json"))
    return {check["name"]: check["verdict"] for check in json.loads(newest.read_text(encoding="utf-8"))["checks"]}


def streams(lab: Lab) -> set[str]:
    """Return the roles as which standbys and pg_receivewal are logged in."""
    return {role for [role] in lab.sql(lab.primary, "SELECT DISTINCT usename FROM pg_stat_replication")}


def test_a_rotation_without_new_passwords_is_refused(lab: Lab, tmp_path: Path) -> None:
    if "resilience_password_generation" not in lab.secrets:
        played = rotate(lab, tmp_path)
        assert played.rc != 0 and "The inventory has no new passwords" in played.said, played.said


def test_a_killed_rotation_is_finished_and_no_transaction_fails(lab: Lab, tmp_path: Path) -> None:
    before = lab.login("probe")
    renewal.next_passwords(lab)
    after = lab.login("probe")
    played = rotate(lab, tmp_path, "--check", confirm=None)
    assert played.rc == 0 and f"Programs will log in as resilience_replicator{after['user'][16:]}" in played.said
    assert accepts(lab, **before) and not accepts(lab, **after)

    given = {"resilience_cluster": "lab", "resilience_confirm": "lab", "resilience_evidence_directory": str(tmp_path)}
    run = subprocess.Popen(
        [str(Path(sys.executable).parent / "ansible-playbook"), "-i", lab.directory / "inventory.yml",
         "fraiseql.resilience.rotate_passwords", "-e", json.dumps(given)],
        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, cwd=TOP, start_new_session=True,
    )  # fmt: skip
    try:
        created = f"SELECT count(*) FROM pg_roles WHERE rolname = '{after['user']}'"
        assert eventually(lambda: lab.value(lab.primary, created) == "1", seconds=SECONDS)
    finally:
        os.killpg(run.pid, signal.SIGKILL)
        run.wait()
    assert accepts(lab, **before)

    played = rotate(lab, tmp_path)
    assert played.rc == 0, played.said
    assert set(checks(tmp_path).values()) == {"passed"}
    assert accepts(lab, **after) and not accepts(lab, **before)
    assert streams(lab) == {f"resilience_replicator{after['user'][16:]}"}
    left = "ls /etc/fraiseql-resilience | grep pgpass"
    assert {len(lab.said(host, left).splitlines()) for host in lab.members} == {1}


def test_the_password_of_a_connected_application_stays_valid(lab: Lab, tmp_path: Path) -> None:
    [gateway], [observer] = lab.group("gateways"), lab.group("observers")
    lab.sql(lab.primary, f"CREATE ROLE {SHOP} LOGIN PASSWORD '{FIRST}'")
    lab.sql(lab.primary, f"GRANT resilience_clients TO {SHOP}")
    known = json.dumps({"gateway_users": [{"name": SHOP, "password": SECOND, "password_generation": 2}]})
    lab.said(
        observer, STAYS, "old-shop", FIRST, f"host={gateway} port=6432 user={SHOP} dbname=postgres sslmode=require"
    )
    try:
        played = rotate(lab, tmp_path, "-e", known, password_wait_seconds=5)
        assert played.rc != 0 and f"clients still log in as {SHOP}, " in played.said, played.said
        assert accepts(lab, user=SHOP, password=FIRST, dbname="postgres")
        assert accepts(lab, user=f"{SHOP}_b", password=SECOND, dbname="postgres")
    finally:
        lab.said(observer, "systemctl stop old-shop")
    played = rotate(lab, tmp_path, "-e", known)
    assert played.rc == 0, played.said
    assert not accepts(lab, user=SHOP, password=FIRST, dbname="postgres")
    assert accepts(lab, user=f"{SHOP}_b", password=SECOND, dbname="postgres")

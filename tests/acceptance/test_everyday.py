# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The recipes of docs/how-to/everyday.md and restore-table.md work in the lab, with the commands of these pages."""

from __future__ import annotations

import re
from pathlib import Path

from following import TOP, Record, command, follow, healthy, places, play, run, staged
from lab_hosts import Lab, eventually
from rounds import Bench
from witness import Witness

#: Configuration that names the members.
FOLDERS = "/etc/postgresql /etc/haproxy /etc/prometheus /etc/pgbackrest.conf /etc/fraiseql-resilience/*.json"


def recipe(title: str, page: str = "everyday") -> list[str]:
    """The blocks of commands under a heading."""
    text = (TOP / f"docs/how-to/{page}.md").read_text(encoding="utf-8").split(f"\n## {title}\n")[1].split("\n## ")[0]
    return [block.strip() for block in re.findall(r"```console\n(.*?)```", text, re.DOTALL)]


def played(bench: Bench, printed: str, inventory: str = "inventory.yml") -> None:
    copied = printed.replace("orders", "lab").replace("inventory.yml", str(bench.lab.directory / inventory))
    done = run(f".venv/bin/{copied} -e resilience_evidence_directory={bench.folder}/evidence", bench.folder)
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-1000:]


def test_a_dropped_database_is_dumped_from_a_copy(lab: Lab, tmp_path: Path, record_property: Record) -> None:
    [dump] = recipe("A dropped database or schema", "restore-table")
    with staged(lab, tmp_path) as scene:
        scene.sql("primary", "CREATE DATABASE shop")
        scene.sql("primary", "CREATE TABLE items AS SELECT md5('') AS name", "shop")
        moment = lab.value(scene.primary, "SELECT now()")
        # Recovery stops at this commit, before the drop deletes the files.
        scene.sql("primary", "DELETE FROM items", "shop")
        scene.sql("primary", "DROP DATABASE shop WITH (FORCE)")
        before = lab.standings()
        asked = command(scene, play("restore_copy", copy_host="$far", restore_time=moment, copy_hours=0.5))
        assert follow(scene, asked) == []
        assert "d41d8cd98f00" in scene.said("far", f"cd /root && {dump} && cat shop.sql && rm shop.sql")
        record_property("advice", places(follow(scene, asked)))
        assert not scene.runs("far", "resilience-copy")
        assert lab.untouched(before)


def test_a_minor_release_fails_no_transaction(lab: Lab, bench: Bench) -> None:
    """The lab has no newer package, so only the restarts and their order are tested."""
    install, switchover = recipe("Install a minor release of PostgreSQL")
    before, primary = lab.standings(), lab.primary
    with Witness(lab, bench.gateway(), interval=0.05, patience=35) as witness:
        for standby in lab.standbys:
            lab.said(standby, install)
        played(bench, switchover)
        lab.said(primary, install)
    assert witness.failed() == 0
    assert all(now.started != before[name].started for name, now in lab.standings().items())


def test_a_host_is_replaced(lab: Lab, bench: Bench) -> None:
    bench.lose_host(lab.standbys[0])
    bench.play("lab_up")
    played(bench, *recipe("Replace a host"))
    assert eventually(lambda: healthy(lab), seconds=120)


def test_a_member_is_removed_and_a_standby_is_added(lab: Lab, bench: Bench, tmp_path: Path) -> None:
    site, drop = recipe("Remove a member")
    with staged(lab, tmp_path, at_home=True) as scene:
        gone, slot = scene.near, scene.near.replace("-", "_")
        smaller = lab.directory / "smaller.yml"
        smaller.write_text(re.sub(rf"(?m)^ +{gone}:.*\n", "", (lab.directory / "inventory.yml").read_text()))
        scene.end.callback(smaller.unlink)
        lab.said(gone, "systemctl stop 'postgresql@*'")
        bench.lose_host(gone)
        played(bench, site, smaller.name)
        for member in (scene.primary, scene.far):
            lab.said(member, drop.replace("pg_a2", slot))
            assert [slot] not in lab.sql(member, "SELECT slot_name FROM pg_replication_slots")
        hosts = ("primary", "far", "repository", "observer")
        # The runbooks use the lab's names as examples.
        left = {host: scene.said(host, f"grep -rlsw --exclude=runbooks.json {gone} {FOLDERS}; true") for host in hosts}
        bench.play("lab_up")
        played(bench, *recipe("Add a standby"))
        assert eventually(lambda: healthy(lab), seconds=120)
        assert not any(left.values()), left

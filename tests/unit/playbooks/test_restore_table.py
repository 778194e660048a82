# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook restore_table on this machine, which is primary, repository host and observer at once.

Only the task that reads the cluster's state is replaced, because it needs TLS. All paths lead to the test's cluster.
"""

from __future__ import annotations

import json
import subprocess
import typing as t
from pathlib import Path

import pytest
import real_cluster as real
import yaml
from local_play import played

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import accounts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(real.REASON is not None, reason=real.REASON or ""),
]
PLAYBOOKS = real.TOP / "playbooks"


@pytest.fixture(scope="module")
def cluster() -> t.Iterator[real.Cluster]:
    with real.real_cluster() as one:
        one.as_owner("mkdir", "-m", "0700", str(one.folder / "scratch"))
        host = {
            "name": "db", "stanza": real.STANZA, "bin_dir": str(one.bin), "data_dir": str(one.folder / "data"),
            "socket_dir": str(one.folder), "port": one.port, "os_user": "postgres", "repos": [1, 2],
        }  # fmt: skip
        (one.folder / "host.json").write_text(json.dumps(host))
        accounts.Accounts(LocalServer.of(host, command.run), timeout=60, check_mode=False).reader()
        one.sql("CREATE ROLE app LOGIN")
        one.sql("CREATE DATABASE shop OWNER app")
        one.ask("app", "shop", "CREATE TABLE invoices AS SELECT generate_series(1, 100) AS id;")
        one.ask("app", "shop", "ALTER TABLE invoices ADD PRIMARY KEY (id);")
        for repo in (1, 2):
            one.backup(repo, "full")
        yield one


def play(cluster: real.Cluster, folder: Path, *options: str, **given: str) -> subprocess.CompletedProcess[str]:
    """Run the playbook with the options that lead to the test's cluster."""
    places = {
        "restored_table": {
            "descriptor": f"{cluster.folder}/host.json", "configuration": str(cluster.conf),
            "directory": f"{cluster.folder}/scratch",
            "restore_command": str(real.TOP / "roles/pgbackrest/files/restore_wal.py"),
        },
        "pgbackrest_repository": {"config": str(cluster.conf)},
        "recovery_window_info": {"bin_dir": str(cluster.bin)},
    }  # fmt: skip
    plays = yaml.safe_load((PLAYBOOKS / "restore_table.yml").read_text())
    seen = {"primary": "db", "timeline": 1, "hazards": [], "members": []}
    for one in plays:
        if "ansible.builtin.import_playbook" in one:
            one["ansible.builtin.import_playbook"] = "fraiseql.resilience.plays.known_cluster"
            continue
        one["module_defaults"] = {f"fraiseql.resilience.{name}": options for name, options in places.items()}
        for task in one.get("tasks", ()):
            if task.pop("fraiseql.resilience.cluster_info", 0) is None:
                task.pop("register")
                task["ansible.builtin.set_fact"] = {"cluster": seen}
    (folder / "restore_table.yml").write_text(yaml.safe_dump(plays, sort_keys=False))
    if not (folder / "tasks").exists():
        (folder / "tasks").symlink_to(PLAYBOOKS / "tasks")
    # Modules act as the user postgres, who may not be allowed to read the Python of the tests.
    local = {
        "ansible_connection": "local",
        "ansible_python_interpreter": "/usr/bin/python3",
        "resilience_stanza": "real",
    }
    hosts = {"orders": ("db", "here"), "members": ("db",), "repositories": ("db",), "observers": ("here",)}
    groups = {name: {"hosts": {host: {} for host in own}} for name, own in hosts.items()}
    own_port = {"resilience_postgresql_port": cluster.port}
    (folder / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": local | own_port, "children": groups}}))
    return played(
        folder, "restore_table.yml", "-e", "resilience_cluster=orders", "-e", json.dumps(given), *options,
        PGBACKREST_CONFIG=str(cluster.conf), PGHOST=str(cluster.folder),
    )  # fmt: skip


def test_a_deleted_row_is_restored_and_the_run_leaves_nothing_behind(cluster: real.Cluster, tmp_path: Path) -> None:
    cluster.sql("SELECT pg_sleep_until(date_trunc('second', now()) + interval '2 s')")
    moment = cluster.sql("SET timezone = 'UTC'; SELECT clock_timestamp()")
    cluster.ask("app", "shop", "DELETE FROM invoices WHERE id = 7;")
    given = {"resilience_table": "shop.public.invoices", "resilience_restore_time": moment}

    planned = play(cluster, tmp_path, "--check", **given)
    assert planned.returncode == 0, planned.stdout + planned.stderr
    assert "shop.public.invoices can be restored to" in planned.stdout

    done = play(cluster, tmp_path, resilience_table="shop.*.*", resilience_restore_before="DELETE")
    assert done.returncode == 0, done.stdout + done.stderr
    assert "deleted 1 row of shop.*.* just after" in done.stdout
    assert "Rows only in public.invoices_restored: 1. Rows only in the current table: 0." in done.stdout
    assert "ALTER TABLE public.invoices_restored RENAME TO invoices;" in done.stdout
    [script] = tmp_path.glob("evidence/*-restore_table-orders/restore_table.sql")
    assert "Bring deleted rows back" in script.read_text()
    assert cluster.ask("app", "shop", "SELECT count(*) FROM invoices_restored") == "100"

    again = play(cluster, tmp_path, **given)
    assert again.returncode != 0
    assert "invoices_restored exists already" in again.stdout + again.stderr


@pytest.mark.parametrize(
    ("given", "reason"),
    [
        ({}, "resilience_table must be set, and either"),
        ({"resilience_table": "shop.public.other", "resilience_restore_time": "2001-01-01 00:00:00+00"}, "outside the"),
        (
            {"resilience_table": "shop.public.other", "resilience_restore_time": "2001-01-01 00:00:00"},
            "offset from UTC",
        ),
    ],
)
def test_a_wrong_request_is_refused(cluster: real.Cluster, tmp_path: Path, given: dict[str, str], reason: str) -> None:
    done = play(cluster, tmp_path, **given)
    assert done.returncode != 0
    assert reason in done.stdout + done.stderr

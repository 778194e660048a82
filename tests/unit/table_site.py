# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real cluster for the modules that restore tables and copies."""

from __future__ import annotations

import json
import time
import typing as t
from pathlib import Path

import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import accounts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.modules import restored_table

ON_REPOSITORY_HOST = ("searched", "extracted", "removed")


class Site:
    """A cluster with a database ``shop``, which the script ``before`` fills, and a backup."""

    def __init__(self, cluster: real.Cluster, before: str) -> None:
        self.cluster, self.root = cluster, cluster.folder / "scratch"
        cluster.as_owner("mkdir", "-m", "0700", str(self.root))
        member = {
            "name": "one", "stanza": real.STANZA, "bin_dir": str(cluster.bin), "data_dir": str(cluster.folder / "data"),
            "socket_dir": str(cluster.folder), "port": cluster.port, "os_user": "postgres",
            "config_dir": str(cluster.folder / "data"),
        }  # fmt: skip
        (cluster.folder / "member.json").write_text(json.dumps(member))
        (cluster.folder / "repository.json").write_text(json.dumps({"bin_dir": str(cluster.bin), "repos": [1, 2]}))
        accounts.Accounts(LocalServer.of(member, command.run), timeout=60, check_mode=False).reader()
        # As role postgresql sets it up: an ordinary role needs a password.
        logins = "local all resilience_restorer scram-sha-256\nlocal all all trust\n"
        cluster.write(cluster.folder / "data/pg_hba.conf", logins)
        cluster.sql("ALTER SYSTEM SET wal_level = logical")
        cluster.control("data", "restart", f"--log={cluster.folder}/data.log")
        cluster.sql("CREATE ROLE app LOGIN")
        cluster.sql("CREATE ROLE clerk LOGIN")
        cluster.sql("CREATE DATABASE shop OWNER app")
        cluster.ask(
            "postgres", "shop", "CREATE EXTENSION citext; CREATE EXTENSION hstore; CREATE TABLE admins (n citext);"
        )
        cluster.ask("app", "shop", before)
        self.label = cluster.backup(1, "full")
        # The recovery window begins in the second after the backup.
        began = cluster.sql("SELECT date_trunc('second', now()) + interval '2 s'")
        while cluster.sql(f"SELECT now() > '{began}'") != "t":
            time.sleep(0.05)
        self.moment = ""

    def damage(self, mistake: str) -> None:
        """Run the script, and archive its WAL. ``moment`` is the time before it."""
        self.moment = self.cluster.sql("SET timezone = 'UTC'; SELECT clock_timestamp()")
        self.ask(mistake)
        self.cluster.archive()

    def params(self, state: str, table: str, **given: t.Any) -> dict[str, t.Any]:
        folder = self.cluster.folder
        known = {name: option.get("default") for name, option in restored_table.argument_spec().items()}
        return known | {
            "state": state, "table": table.split(","), "time": self.moment, "passphrase": "of one run",
            "timeout": 120.0,
            "descriptor": str(folder / ("repository.json" if state in ON_REPOSITORY_HOST else "member.json")),
            "configuration": str(self.cluster.conf), "directory": str(self.root), "stanza": real.STANZA,
            "restore_command": str(real.TOP / "roles/pgbackrest/files/restore_wal.py"),
            "set": self.label, "timeline": 1, **given,
        }  # fmt: skip

    def step(self, state: str, table: str, *, check_mode: bool = False, **given: t.Any) -> dict[str, t.Any]:
        return restored_table.act(self.params(state, table, **given), check_mode=check_mode, run=command.run)

    def restore(self, table: str, **given: t.Any) -> dict[str, t.Any]:
        """Restore a table, or several ones with commas in between. Returns the result of the last one."""
        present = self.step("planned", table, owner=given.get("owner"))
        extracted = self.step("extracted", table, present=present)
        return list(self.load(table, extracted, **given)["tables"].values())[-1]

    def load(self, table: str, extracted: dict[str, t.Any], **given: t.Any) -> dict[str, t.Any]:
        """Load the rows, and remove them from the repository, as the playbook does."""
        try:
            return self.step("loaded", table, extracted=extracted, **given)
        finally:
            self.step("removed", table)

    def ask(self, script: str, role: str = "app") -> str:
        return self.cluster.ask(role, "shop", script)

    def left(self) -> list[str]:
        """What a run has left behind: rows in the repository, files of a copy, a role."""
        found = [str(path) for path in [*self.root.glob("restore-*"), *self.rows()]]
        return found + self.ask("SELECT rolname FROM pg_roles WHERE rolname = 'resilience_restorer'").split()

    def rows(self) -> list[Path]:
        return list(self.cluster.folder.glob("repo*/archive/*/*/rows-*"))

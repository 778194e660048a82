# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The configuration of a real PostgreSQL server, as the health agent reads it."""

from __future__ import annotations

import json

import pytest
from real_cluster import REASON, real_cluster

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.settings_facts import LOOK, UNEXPECTED

pytestmark = [pytest.mark.slow, pytest.mark.skipif(REASON is not None, reason=REASON or "")]


def test_a_value_that_is_not_a_number_is_an_error_of_the_file_and_not_of_the_check() -> None:
    with real_cluster() as cluster:
        auto = cluster.folder / "data/postgresql.auto.conf"
        cluster.write(auto, auto.read_text() + "max_connections = many\n")
        cluster.sql("SELECT pg_reload_conf()")
        found = json.loads(cluster.sql(LOOK))
        assert [line for line in found["wrong"] if "postgresql.auto.conf" in line]
        assert found["configured"]["max_connections"] == int(cluster.sql("SHOW max_connections"))


def test_settings_that_others_added_are_named_without_their_values() -> None:
    with real_cluster() as cluster:
        data = cluster.folder / "data"
        (data / "conf.d").mkdir(exist_ok=True)
        (data / "conf.d").chmod(0o755)
        cluster.write(data / "postgresql.conf", (data / "postgresql.conf").read_text() + "include_dir = 'conf.d'\n")
        cluster.write(data / "conf.d/resilience.conf", "work_mem = 8MB\n")
        cluster.write(data / "conf.d/tuning.conf", "Work_Mem = 9MB\norders.key = secret\n")
        cluster.write(data / "postgresql.auto.conf", "fsync = off\nrestore_command = 'false'\n")
        assert json.loads(cluster.sql(UNEXPECTED)) == [
            f"fsync in {data}/postgresql.auto.conf", f"orders.key in {data}/conf.d/tuning.conf",
        ]  # fmt: skip

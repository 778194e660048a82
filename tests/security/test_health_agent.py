# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health agent's queries give no rights to the owners of databases, and only the agent can use its roles."""

from __future__ import annotations

import json
import subprocess
import time
import typing as t

import hostile_database as hostile
import jinja2
import pytest
import real_cluster as real
import yaml
from real_agent import agent_of, settings, why_not

REASON = why_not()
pytestmark = [pytest.mark.slow, pytest.mark.skipif(REASON is not None, reason=REASON or "")]
ROLE = real.TOP / "roles/postgresql"


@pytest.fixture(scope="module")
def cluster() -> t.Iterator[real.Cluster]:
    with real.real_cluster() as cluster:
        hostile.set_traps(cluster.ask)
        yield cluster


@pytest.fixture(autouse=True)
def nothing_gained(cluster: real.Cluster) -> t.Iterator[None]:
    """After each test, no trap may have run as another role than its owner."""
    yield
    assert hostile.sprung((cluster.folder / "data.log").read_text(encoding="utf-8", errors="replace")) == set()
    assert hostile.gained(cluster.ask) == []


@pytest.mark.attack
def test_the_agent_springs_no_trap_in_a_hostile_database(cluster: real.Cluster) -> None:
    """The owner also sets obstacles in the database, and replaces a table by a view that calls a function."""
    cluster.ask(
        hostile.OWNER,
        hostile.DATABASE,
        "CREATE SEQUENCE public.numbers MAXVALUE 10;"
        " SELECT pg_catalog.setval('public.numbers'::pg_catalog.regclass, 10);"
        "DROP VIEW resilience.heartbeat; CREATE VIEW resilience.heartbeat AS"
        " SELECT 'gateway' AS name, trap.spring('heartbeat') AS beat FROM pg_catalog.generate_series(1, 5);",
    )
    hostile.set_obstacles(cluster.ask)
    owners = {"user": hostile.OWNER, "database": hostile.DATABASE}
    with agent_of(settings(cluster, cluster.port, beat={"kind": "heartbeat_seen", **owners})) as agent:
        agent.until("/startupz", lambda code, _body: code == 200, within=60)
        _code, body, _seconds = agent.ask("/healthz")
    assert body["components"]["beat"]["own"] == "pass", body["components"]["beat"]
    found = {one["componentId"]: one["status"] for one in body["checks"]["sequences:used"]}
    assert found == {f"{hostile.DATABASE}.public.numbers": "fail"}


@pytest.mark.attack
@pytest.mark.skipif(real.become() == [], reason="needs root, to become another user")
def test_only_the_agents_user_can_log_in_with_its_roles(cluster: real.Cluster) -> None:
    settings(cluster, cluster.port)  # Creates the agent's roles.
    words: dict[str, t.Any] = {
        "postgresql_peer_networks": [], "postgresql_hba_entries": [], "resilience_ha_engine": "manual",
        "__postgresql_access": {"sources": []}, "resilience_host": {"settings": {"health_user": "postgres"}},
        "resilience_probe_database": "resilience", "resilience_probe_user": "probe",
        "resilience_monitor_user": "monitor", "resilience_replication_user": "replicator",
    }  # fmt: skip
    tasks = yaml.safe_load((ROLE / "tasks/configure.yml").read_text(encoding="utf-8"))
    [maps] = [task["vars"]["__postgresql_maps"] for task in tasks if "__postgresql_maps" in task.get("vars", {})]
    environment = jinja2.Environment(autoescape=False, trim_blocks=True)
    rules = environment.from_string((ROLE / "templates/pg_hba.conf.j2").read_text(encoding="utf-8")).render(words)
    hba, ident = cluster.folder / "data/pg_hba.conf", cluster.folder / "data/pg_ident.conf"
    before = hba.read_text()
    cluster.write(hba, rules)
    cluster.write(ident, environment.from_string(maps).render(words))
    cluster.sql("SELECT pg_reload_conf()")

    def gets_in(user: str, role: str) -> bool:
        argv = [str(cluster.bin / "psql"), "-XAtqw", "-h", str(cluster.folder), "-p", str(cluster.port), "-U", role]
        become = ["runuser", "-u", user, "--"]
        return subprocess.run(
            [*become, *argv, "-c", "SELECT 1", "postgres"], check=False, capture_output=True, cwd="/"
        ).returncode == 0  # fmt: skip

    try:
        end = time.monotonic() + 30
        while gets_in("nobody", "resilience_health"):
            assert time.monotonic() < end
        tried = [(user, role) for user in ("postgres", "nobody") for role in ("resilience_health", "resilience_reader")]
        assert [gets_in(*one) for one in tried] == [True, True, False, False]
    finally:
        cluster.write(hba, before)
        cluster.sql("SELECT pg_reload_conf()")


@pytest.mark.attack
def test_the_agents_roles_can_only_read(cluster: real.Cluster) -> None:
    settings(cluster, cluster.port)
    rights = cluster.sql(
        "SELECT json_object_agg(rolname, ARRAY(SELECT roleid::regrole::text FROM pg_auth_members WHERE member = r.oid))"
        " FROM pg_roles r WHERE rolname LIKE 'resilience%' AND NOT (rolsuper OR rolcreatedb OR rolcreaterole OR"
        " rolreplication)"
    )
    assert json.loads(rights) == {"resilience_health": ["pg_monitor"], "resilience_reader": ["pg_read_all_data"]}

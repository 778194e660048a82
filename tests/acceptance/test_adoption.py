# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`site` adopts clusters that others built while their clients write, and one playbook undoes the adoption.

Each cluster gets a new lab. Its tests run in their order.
"""

from __future__ import annotations

import re
import typing as t

import failover_slot
import following
import hand_made
import patroni_made
import pytest
import recoveries
import surprises
from adopted_cases import CASES
from foreign_site import Site, built
from hand_made import PRIMARY
from lab_hosts import eventually

CLUSTERS = {**hand_made.CLUSTERS, **patroni_made.CLUSTERS}
TUNING = """
SELECT current_setting(name)
  FROM unnest('{max_connections,shared_buffers,wal_level,work_mem,random_page_cost}'::text[]) AS name
"""
RESTARTING = "-e postgresql_restart_allowed=true -e postgresql_restart_primary_allowed=true"
LEFT_BY_THE_UNDO = re.compile("after the undo of an adoption")
#: A promoted member keeps its settings as a standby, and Patroni keeps the slot of a removed member for 30 minutes.
LEFT_BY_PATRONI = re.compile(r"^(# recovery|recovery_target|restore_command|primary_conninfo|primary_slot_name|pg_b1$)")
Record = t.Callable[[str, object], None]


@pytest.fixture(scope="module", params=CLUSTERS)
def name(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest.fixture(scope="module")
def site(name: str) -> t.Iterator[Site]:
    with built(CLUSTERS[name]) as made:
        yield made


@pytest.fixture(scope="module")
def before(site: Site) -> surprises.State:
    site.describe(site.cluster.inventory)
    return state(site)


def state(site: Site) -> surprises.State:
    settings = site.ask("SELECT name, setting FROM pg_settings")
    return surprises.State(
        site.files(),
        {(host, *line.split("|", 1)) for host, text in settings.items() for line in text.splitlines()},
        site.ask("SELECT pg_postmaster_start_time()"),
    )


def test_site_refuses_and_prints_the_command_that_adopts(site: Site) -> None:
    before = site.state()
    done = site.run("site")
    assert done.returncode != 0
    printed = [one["next_command"] for one in following.failures(done.stdout) if "next_command" in one]
    wanted = [name for name in site.cluster.inventory if name.startswith("resilience_postgresql_")]
    assert printed and all(name in printed[0] for name in ["resilience_adopt", *wanted]), done.stdout[-3000:]
    assert site.state() == before


def test_check_mode_shows_the_plan_and_changes_nothing(site: Site, record_property: Record) -> None:
    site.describe(site.cluster.inventory)
    before = site.state()
    said = site.said["plan"] = site.succeed("site", "-e resilience_adopt=lab --check --diff")
    changed = site.state() ^ before
    record_property("adopted_changed_by_check", len(changed))
    assert changed == set()
    assert f"{PRIMARY} stays the primary" in said and "+archive_command = 'pgbackrest" in said
    assert "\n-host " not in said


@pytest.mark.usefixtures("before")
def test_a_killed_adoption_continues_and_no_transaction_fails(site: Site, record_property: Record) -> None:
    tuning = site.ask(TUNING)
    with site.writer() as writer:
        site.kill("site", "-e resilience_adopt=lab", when=f"test -e {site.cluster.killed_at}")
        site.succeed("site")
        assert writer.process.poll() is None
    record_property("adoption_failed_transactions", writer.failed())
    record_property("longest_wait_seconds", round(writer.longest_gap(), 3))
    assert (writer.failed(), site.lost(writer)) == (0, set())
    assert site.ask(TUNING) == tuning


def test_the_adoption_did_what_its_plan_announced(site: Site, before: surprises.State, record_property: Record) -> None:
    plan, after = site.said["plan"], state(site)
    hosts = site.lab.group("lab")
    listed = {host: site.shell(host, "find /etc /usr/local -type d -o -type l").split() for host in hosts}
    others = {(host, path + end) for host in hosts for path in listed[host] for end in ("", "/")}
    found = [
        *surprises.of_files(plan, before, after, others, patroni=isinstance(site.cluster, patroni_made.PatroniCluster)),
        *surprises.of_settings(plan, before, after),
        *surprises.of_restarts(plan, before, after),
    ]
    record_property("check_surprises", len(found))
    assert not found, "\n".join(found)


def test_backups_begin_after_a_restart_if_archive_mode_was_off(site: Site, record_property: Record) -> None:
    assert (site.ask("SHOW archive_mode")[PRIMARY] == "on") == site.cluster.archives
    if not site.cluster.archives:
        [announced] = re.findall(r"Clients cannot write for about (\d+) s while", site.said["plan"])
        with site.writer() as writer:
            site.succeed("site", RESTARTING)
        record_property("restart_outage_seconds", round(writer.longest_gap(), 3))
        record_property("adoption_outage_error", round(writer.longest_gap() / int(announced), 3))
        assert site.lost(writer) == set()
    assert set(site.ask("SHOW archive_mode").values()) == {"on"}
    assert not site.lab.on(PRIMARY).file("/var/lib/fraiseql-resilience-adoption/unfinished").exists


def test_the_playbooks_work(site: Site) -> None:
    if site.cluster.consumed:
        failover_slot.leave_unread(site, PRIMARY, "pg-a2")
    site.succeed("backup")
    site.succeed("verify")
    site.succeed("switchover", "-e resilience_candidate=pg-a2")
    assert site.ask("SELECT pg_is_in_recovery()")["pg-a2"] == "f"
    assert site.lab.client("CREATE TABLE resilience.later ()", **site.cluster.client("pg-a2")).error == ""
    assert "Clients can write: yes" in site.succeed("status")
    # The health agent of a standby reads the heartbeat with this login.
    login = "PGPASSWORD=%s psql -XAtwc 'SELECT 1' --username=resilience_probe resilience"
    assert site.shell(PRIMARY, login, site.lab.secrets["resilience_probe_password"]) == "1"


def test_a_second_site_changes_nothing(site: Site) -> None:
    said = site.succeed("site", "-e resilience_site_mode=full")
    assert set(re.findall(r"changed=(\d+)", said)) == {"0"}


def test_what_is_special_about_the_cluster_still_holds(site: Site, name: str, record_property: Record) -> None:
    wrong = {}
    for case in CASES[name]:
        try:
            case(site)
        except AssertionError as error:
            wrong[case.__name__] = error
    record_property("cases", "\n".join(case.__name__ for case in CASES[name] if case.__name__ not in wrong))
    assert not wrong, "\n".join(f"{case}: {error}" for case, error in wrong.items())


def test_the_cluster_recovers_to_its_first_primary(site: Site) -> None:
    if site.cluster.recovery:
        getattr(recoveries, site.cluster.recovery)(site)
    if site.sql(PRIMARY, "SELECT pg_is_in_recovery()") == "t":
        site.succeed("switchover", f"-e resilience_candidate={PRIMARY}")
    assert site.lab.client("CREATE TABLE resilience.recovered ()", **site.cluster.client(PRIMARY)).error == ""


def test_a_killed_undo_continues_and_restores_the_original_configuration(site: Site) -> None:
    inventory = site.lab.directory / "inventory.yml"
    for host in set(site.lab.members) - set(site.members):
        site.shell(host, "systemctl stop 'postgresql@*' 'patroni*'")
        inventory.write_text(re.sub(rf"(?m)^ +{host}:.*\n", "", inventory.read_text(encoding="utf-8")))
    with site.writer() as writer:
        site.kill("adoption_undo", "", when="test ! -e $CONFIG/conf.d/resilience.conf")
        site.succeed("adoption_undo")
    assert (writer.failed(), site.lost(writer)) == (0, set())
    site.cluster.await_standbys(site.lab)

    expected = LEFT_BY_PATRONI if isinstance(site.cluster, patroni_made.PatroniCluster) else LEFT_BY_THE_UNDO

    def differing() -> set[tuple[str, str]]:
        lines = {
            host: {*text.splitlines()} ^ {*site.original[host].splitlines()}
            for host, text in site.configuration().items()
        }
        return {(host, line) for host in lines for line in lines[host] if not expected.search(line)}

    assert eventually(lambda: not differing(), seconds=120), differing()
    assert "resilience_adopt" in site.run("site").stdout

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that the soak has shown."""

from __future__ import annotations

import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import renewal
from lab_hosts import Lab, eventually
from machines import Machines
from on_call import OnCall

SECONDS = 300
UNIT, DATA = "postgresql@17-main", "/var/lib/postgresql/17/main"
FENCED = "/var/lib/fraiseql-resilience/fenced"
STREAMING = "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'"
RECEIVED = f"{STREAMING} AND application_name = 'repo-a-receiver' AND flush_lsn >= pg_current_wal_flush_lsn()"
HOSTS = "SELECT split_part(current_setting('primary_conninfo'), ' ', 1)"


def test_standbys_get_past_the_first_member_while_it_hangs(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    moved = lab.play("switchover", tmp_path, seconds=SECONDS, candidate="pg-a2")
    assert moved.rc == 0, moved.said
    with lab.frozen("pg-a1"):
        lab.said("pg-b1", "systemctl restart 'postgresql@*'")
        rejoined = lab.play("rejoin", tmp_path, seconds=SECONDS)
        assert ["pg-b1"] in lab.sql("pg-a2", STREAMING), rejoined.said
        moved = lab.play("switchover", tmp_path, seconds=SECONDS, candidate="pg-b1")
        assert moved.rc == 0, moved.said
        assert ["pg-a2"] in lab.sql("pg-b1", STREAMING)
    rejoined = lab.play("rejoin", tmp_path, seconds=SECONDS)
    assert rejoined.rc == 0, rejoined.said
    assert len({tuple(lab.sql(member, HOSTS)[0]) for member in lab.members}) == 1, "an order of hosts was not restored"


def lose_primary_before_it_archives(lab: Lab, segments: int) -> None:
    old = lab.primary
    lab.said(old, "pkill -STOP -f '^postgres: .*archiver'")
    for _one in range(segments):
        lab.sql(old, "SELECT pg_logical_emit_message(true, 'test', ''); SELECT pg_switch_wal()")
    subprocess.run(lab.podman(old, "kill"), check=True, capture_output=True)


def test_a_failover_archives_the_last_segments_of_the_old_primary(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    lose_primary_before_it_archives(lab, segments=3)
    moved = lab.play("failover", tmp_path, seconds=SECONDS)
    assert moved.rc == 0, moved.said
    assert "WAL segments are missing" not in lab.play("status", tmp_path, confirm=None).said


def test_a_failover_does_not_pass_with_a_repository_that_has_no_backup(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    lab.said("repo-a", "rm -r /var/lib/pgbackrest/archive/lab /var/lib/pgbackrest/backup/lab")
    lab.said("repo-a", "cd / && runuser -u postgres -- pgbackrest --stanza=lab stanza-create")
    subprocess.run(lab.podman(lab.primary, "kill"), check=True, capture_output=True)
    moved = lab.play("failover", tmp_path, seconds=SECONDS)
    assert moved.rc != 0, moved.said
    assert "(verdict unknown): repository 1" in moved.said, moved.said


def test_a_failover_that_runs_again_after_its_backup_still_fails_on_the_gap(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    lose_primary_before_it_archives(lab, segments=40)
    for _run in range(2):
        moved = lab.play("failover", tmp_path, seconds=SECONDS)
        assert "(verdict failed): repository 1 has a gap" in moved.said, moved.said
        # A run that is killed during its backup leaves this mark.
        lab.said("pg-a2", "runuser -u postgres -- touch /var/lib/fraiseql-resilience/unprotected")
    assert "WAL segments are missing" in lab.play("status", tmp_path, confirm=None).said


def test_rejoin_names_a_member_that_cannot_reach_a_repository(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    lab.said("pg-b1", "sed -i -E 's/^(repo1-host-port=).*/\\11/; s/^repo1-/# lost: &/' /etc/pgbackrest.conf")
    rejoined = lab.play("rejoin", tmp_path, seconds=SECONDS)
    assert "WARNING: pg-b1 cannot reach a repository" in rejoined.said, rejoined.said
    [report] = tmp_path.glob("*-rejoin-*/report.json")
    assert "Archiving from pg-b1 to a repository" in report.read_text(encoding="utf-8")


def test_a_backup_of_the_primary_with_a_used_sequence_is_verified(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    lab.sql(lab.primary, "CREATE SEQUENCE used; SELECT nextval('used') FROM generate_series(1, 7)")
    lab.said("repo-a", "cd / && runuser -u postgres -- pgbackrest --stanza=lab --type=full --no-backup-standby backup")
    verified = lab.play("verify", tmp_path, confirm=None, seconds=SECONDS)
    assert verified.rc == 0, verified.said


def follow_the_advice(lab: Lab, folder: Path) -> None:
    on_call = OnCall(Machines(lab), folder, print)
    on_call.faults_ended = True
    assert on_call.recover() == []


def test_the_runbook_for_a_crash_does_not_stop_a_primary_that_has_come_back(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, machines = fresh_lab, Machines(fresh_lab)
    on_call = OnCall(machines, tmp_path, print)
    lab.said("pg-a2", f"systemctl stop {UNIT}")
    machines.crash("pg-a1")
    crash = {"runbook": "primary_crash", "runbook_mode": "run", "runbook_parameters": "PRIMARY=pg-a1"}
    asked = on_call.run(on_call.command("runbook", **crash))
    assert "Fail over?" in asked.error
    lab.said("pg-a1", f"systemctl restart {UNIT}")
    assert not on_call.run(asked.advised).passed
    assert machines.primary() == "pg-a1"
    follow_the_advice(lab, tmp_path)
    assert machines.primary() == "pg-a1"


def test_a_failover_asks_before_it_loses_commits_of_a_primary_alone_in_its_region(
    fresh_lab: Lab, tmp_path: Path
) -> None:
    lab, machines = fresh_lab, Machines(fresh_lab)
    moved = lab.play("switchover", tmp_path, seconds=SECONDS, candidate="pg-b1")
    assert moved.rc == 0, moved.said
    assert "commits on pg-b1 wait for no standby" in lab.play("status", tmp_path, confirm=None).said
    assert "the recovery of this drill would refuse" in lab.play("drill", tmp_path, scenario="primary_crash").said
    machines.cut("pg-b1")
    assert machines.sql("pg-b1", "CREATE TABLE later AS SELECT 1") == ""
    on_call = OnCall(machines, tmp_path, print)
    asked = on_call.run(on_call.command("failover", lost_primary="pg-b1"))
    assert "resilience_accept_loss" in asked.advised, asked
    assert machines.primary() == "pg-b1"
    assert on_call.run(asked.advised).passed
    machines.heal("pg-b1")
    machines.boot_all()
    follow_the_advice(lab, tmp_path)
    assert machines.primary() != "pg-b1"


def test_the_advice_leads_to_the_loss_of_a_lone_primary_that_is_gone_for_good(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, machines = fresh_lab, Machines(fresh_lab)
    moved = lab.play("switchover", tmp_path, seconds=SECONDS, candidate="pg-b1")
    assert moved.rc == 0, moved.said
    machines.power_off("pg-b1")
    machines.on_disk("pg-b1", f"find {DATA} -mindepth 1 -delete")
    machines.on("pg-b1")
    assert eventually(lambda: lab.answers("pg-b1"), seconds=SECONDS)
    on_call = OnCall(machines, tmp_path, print)
    on_call.faults_ended = True
    assert on_call.recover() == []
    assert machines.primary() in ("pg-a1", "pg-a2")
    assert any(run.playbook == "failover" and run.passed and run.kept_until for run in on_call.runs)


def test_failover_and_restore_ask_after_a_switch_to_async_that_the_inventory_lacks(
    fresh_lab: Lab, tmp_path: Path
) -> None:
    lab, record = fresh_lab, "cat /var/lib/fraiseql-resilience/unconfirmed"
    switched = lab.play("site", tmp_path, seconds=3 * SECONDS, protection="async", site_trial=False)
    assert switched.rc == 0, switched.said
    assert lab.said("observer", record) == "pg-a1"
    Machines(lab).power_off("pg-a1")
    assert "waited for no standby" in lab.play("failover", tmp_path, "--check").said
    Machines(lab).on_disk("pg-a1", f"find {DATA} -mindepth 1 -delete")
    Machines(lab).on("pg-a1")
    assert eventually(lambda: lab.answers("pg-a1"), seconds=SECONDS)
    assert "waited for no standby" in lab.play("restore", tmp_path, "--check").said
    moved = lab.play("failover", tmp_path, seconds=SECONDS, accept_loss="tested")
    assert moved.rc == 0, moved.said
    assert lab.said("observer", record) == "pg-a2"


def test_configure_records_a_new_protection(fresh_lab: Lab, tmp_path: Path) -> None:
    for protection, recorded in (("async", True), ("sync", False)):
        configured = fresh_lab.play("configure", tmp_path, seconds=3 * SECONDS, protection=protection)
        assert configured.rc == 0, configured.said
        assert fresh_lab.on("observer").file("/var/lib/fraiseql-resilience/unconfirmed").exists == recorded


def test_the_old_primary_waits_for_a_successor_that_no_other_host_has_seen(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, machines = fresh_lab, Machines(fresh_lab)
    for host in ("repo-a", "store-b", "pg-b1"):
        machines.part("pg-a2", host)
    machines.power_off("pg-a1")
    lab.play("failover", tmp_path, seconds=SECONDS, redundancy_timeout_seconds=5)
    assert machines.sql("pg-a2", "CREATE TABLE later AS SELECT 1") == ""
    machines.power_off("pg-a2")
    machines.on("pg-a1")
    # Longer than the guard's patience.
    assert not eventually(lambda: machines.roles()["pg-a1"], seconds=90)
    machines.on("pg-a2")
    machines.heal(*machines.hosts)
    follow_the_advice(lab, tmp_path)
    assert [lab.value(member, "SELECT count(*) FROM later") for member in lab.members] == ["1"] * 3


def put_back_old_data(lab: Lab) -> None:
    """Leave pg-a1 stopped, with data from before the table ``later``."""
    stop = f"systemctl stop {UNIT}"
    lab.said("pg-a1", f"{stop} && cp -a {DATA} {DATA}.old && systemctl start {UNIT}")
    assert eventually(lambda: len(lab.sql("pg-a1", STREAMING)) == 3, seconds=SECONDS)
    lab.sql("pg-a1", "CREATE TABLE later AS SELECT generate_series(1, 500)")
    lab.said("pg-a1", f"{stop} && rm -r {DATA} && mv {DATA}.old {DATA}")


def boot_without_last_writes(lab: Lab) -> bool:
    """Boot only the primary, without the table ``later``, which no repository has. Returns whether it is refused."""
    machines, primary = Machines(lab), lab.primary
    lab.said(primary, "pkill -STOP -f '^postgres: .*archiver'")
    machines.copy_disk(primary)
    lab.sql(primary, "CREATE TABLE later AS SELECT generate_series(1, 500)")
    assert eventually(lambda: lab.sql(primary, RECEIVED), seconds=SECONDS)
    machines.power_off(*lab.members)
    machines.put_back_disk(primary)
    machines.on(primary)
    refusal = "journalctl | grep 'repo-a-receiver has it up to'"
    eventually(lambda: machines.said(primary, refusal, user="root") or machines.roles()[primary], seconds=SECONDS)
    return machines.roles()[primary] is None


def test_a_primary_on_an_old_copy_of_its_disk_loses_no_row(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    put_back_old_data(lab)
    assert lab.on("pg-a1").run(f"systemctl start {UNIT}").rc != 0
    with lab.frozen("pg-a2"), lab.frozen("pg-b1"):
        assert lab.on("pg-a1").run(f"systemctl start {UNIT}").rc != 0, "the repositories have more WAL, too"
    follow_the_advice(lab, tmp_path)
    assert [lab.value(member, "SELECT count(*) FROM later") for member in lab.members] == ["500"] * 3


@pytest.mark.parametrize("fixture", ["fresh_lab", "fresh_patroni_lab"])
def test_pg_receivewal_keeps_a_primary_down_that_has_lost_its_last_writes(
    request: pytest.FixtureRequest, tmp_path: Path, fixture: str
) -> None:
    lab = request.getfixturevalue(fixture)
    assert boot_without_last_writes(lab)
    Machines(lab).boot_all()
    follow_the_advice(lab, tmp_path)
    assert [lab.value(member, "SELECT count(*) FROM later") for member in lab.members] == ["500"] * 3


@pytest.mark.parametrize("confirmed", [True, False])
def test_rejoin_passes_only_if_the_commits_that_it_sets_aside_have_waited_to_the_end(
    fresh_lab: Lab, tmp_path: Path, confirmed: bool
) -> None:
    lab, machines = fresh_lab, Machines(fresh_lab)
    lab.said("pg-a1", "pkill -STOP -f '^postgres: .*archiver'")
    machines.copy_disk("pg-a2")
    machines.power_off("repo-a", "pg-b1", *([] if confirmed else ["pg-a2"]))
    lab.said("pg-a1", "systemd-run --uid=postgres psql -c 'CREATE TABLE later AS SELECT generate_series(1, 500)'")
    waits = "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query LIKE 'CREATE%'"
    visible = "SELECT 1 FROM pg_class WHERE relname = 'later'"
    assert eventually(lambda: lab.sql("pg-a1", visible if confirmed else waits), seconds=SECONDS)
    # This writes the list of running transactions at once.
    lab.sql("pg-a1", "CHECKPOINT")
    machines.power_off("pg-a1", *(["pg-a2"] if confirmed else []))
    if confirmed:
        machines.put_back_disk("pg-a2")
    machines.on("repo-a", "pg-a2", "pg-b1")
    assert eventually(lambda: list(machines.roles().values()).count("standby") == 2, seconds=SECONDS)
    moved = lab.play("failover", tmp_path, seconds=SECONDS)
    assert moved.rc == 0, moved.said
    machines.boot_all()
    rejoined = lab.play("rejoin", tmp_path, seconds=SECONDS)
    meaning = "clients may have been told" if confirmed else "no synchronous standby had confirmed them"
    assert meaning in rejoined.said and (rejoined.rc != 0) == confirmed, rejoined.said


def test_a_primary_with_all_its_wal_boots_without_its_standbys(fresh_lab: Lab) -> None:
    machines = Machines(fresh_lab)
    machines.power_off(*fresh_lab.members)
    machines.on("pg-a1")
    assert eventually(machines.primary, seconds=SECONDS)


def test_the_advice_resumes_a_paused_patroni(fresh_patroni_lab: Lab, tmp_path: Path) -> None:
    fresh_patroni_lab.said("pg-a1", "patronictl --config-file /etc/patroni/config.yml pause --wait")
    follow_the_advice(fresh_patroni_lab, tmp_path)


def test_the_advice_rebuilds_a_former_leader_whose_rewind_was_cut_off(fresh_patroni_lab: Lab, tmp_path: Path) -> None:
    lab, machines, old = fresh_patroni_lab, Machines(fresh_patroni_lab), fresh_patroni_lab.primary
    lab.sql(old, "CREATE TABLE later AS SELECT generate_series(1, 500)")
    # A stand-in for a loss of power while pg_rewind copies files.
    cut_off = f"#!/bin/sh\ntruncate --size=0 {DATA}/pg_wal/*.history; touch /tmp/cut-off; exit 1"
    rewind = "/usr/lib/postgresql/17/bin/pg_rewind"
    lab.said(old, f"mv {rewind} {rewind}.real && echo '{cut_off}' > {rewind} && chmod 755 {rewind}")
    lab.said(old, f"""sed -i '1a [ "$1" = --help ] && exec {rewind}.real --help' {rewind} && sync""")
    machines.power_off(old)
    assert eventually(machines.primary, seconds=SECONDS)
    machines.boot_all()
    assert eventually(lambda: lab.on(old).run("test -e /tmp/cut-off").rc == 0, seconds=SECONDS)
    follow_the_advice(lab, tmp_path)
    assert [lab.value(member, "SELECT count(*) FROM later") for member in lab.members] == ["500"] * 3


def test_the_advice_replaces_a_primary_that_is_back_as_a_standby(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, machines = fresh_lab, Machines(fresh_lab)
    machines.copy_disk("pg-a2")
    assert lab.play("switchover", tmp_path, seconds=SECONDS, candidate="pg-a2").rc == 0
    lab.sql("pg-a2", "CREATE TABLE later AS SELECT generate_series(1, 500)")
    machines.power_off("pg-a2")
    machines.put_back_disk("pg-a2")
    machines.boot_all()
    follow_the_advice(lab, tmp_path)
    assert [lab.value(member, "SELECT count(*) FROM later") for member in lab.members] == ["500"] * 3


def test_the_advice_restores_a_leader_that_patroni_cannot_replace(fresh_patroni_lab: Lab, tmp_path: Path) -> None:
    lab, machines = fresh_patroni_lab, Machines(fresh_patroni_lab)
    (lab.directory / "group_vars/all/patience.yml").write_text("resilience_patroni_patience_seconds: 25\n", "utf-8")
    leader = lab.primary
    # The saved lab has booted with a promotion. A restore cannot follow a timeline of which nothing is archived.
    lab.said(leader, "cd / && runuser -u postgres -- pgbackrest --stanza=lab check")
    machines.power_off(*{"pg-a1", "pg-a2"} - {leader})
    alone = "SELECT 1 WHERE current_setting('synchronous_standby_names') = ''"
    assert eventually(lambda: lab.sql(leader, alone), seconds=SECONDS)
    lab.sql(leader, "CREATE TABLE later AS SELECT generate_series(1, 500)")
    assert eventually(lambda: lab.sql(leader, RECEIVED), seconds=SECONDS)
    machines.power_off(leader)
    machines.on_disk(leader, f"find {DATA} -mindepth 1 -delete")
    machines.boot_all()
    follow_the_advice(lab, tmp_path)
    assert [lab.value(member, "SELECT count(*) FROM later") for member in lab.members] == ["500"] * 3


@pytest.mark.parametrize("reboot", [False, True])
def test_the_advice_hands_a_killed_restore_to_patroni(fresh_patroni_lab: Lab, tmp_path: Path, reboot: bool) -> None:
    lab, machines, leader = fresh_patroni_lab, Machines(fresh_patroni_lab), fresh_patroni_lab.primary
    kill_restore(
        lab, tmp_path, until=f"systemctl is-active {UNIT} && ! systemctl is-active patroni && ! test -e {FENCED}"
    )
    if reboot:
        machines.power_off(leader)
        machines.boot_all()
    follow_the_advice(lab, tmp_path)
    assert lab.value(lab.primary, "SELECT to_regclass('later') IS NULL") == "t"


def test_rejoin_keeps_a_standby_whose_wal_differs_from_the_archive(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    put_back_old_data(lab)
    with lab.frozen("pg-a2"), lab.frozen("pg-b1"):
        lab.said("pg-a1", f"echo test >/run/resilience-accept-loss && systemctl start {UNIT}")
        lab.sql("pg-a1", "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE NOT active")
        lab.sql("pg-a1", "ALTER SYSTEM SET wal_keep_size = 0")
        lab.sql("pg-a1", "SELECT pg_reload_conf()")
        for _one in range(6):
            lab.sql("pg-a1", "SELECT pg_logical_emit_message(false, 'x', repeat('x', 300000)); SELECT pg_switch_wal()")
        waiting = "SELECT 1 FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'"
        assert eventually(lambda: not lab.sql("pg-a1", waiting), seconds=SECONDS)
        lab.sql("pg-a1", "CHECKPOINT")
    rejoined = lab.play("rejoin", tmp_path, seconds=3 * SECONDS, redundancy_timeout_seconds=10)
    assert rejoined.rc != 0, rejoined.said
    assert [lab.value(member, "SELECT count(*) FROM later") for member in lab.standbys] == ["500"] * 2


def test_rejoin_keeps_the_standbys_of_a_primary_that_runs_on_an_old_copy(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    put_back_old_data(lab)
    lab.said("pg-a1", f"echo test >/run/resilience-accept-loss && systemctl start {UNIT}")
    assert lab.play("rejoin", tmp_path, seconds=3 * SECONDS, redundancy_timeout_seconds=10).rc != 0
    assert [lab.value(member, "SELECT count(*) FROM later") for member in lab.standbys] == ["500"] * 2


def test_the_advice_brings_all_crashed_members_back(fresh_lab: Lab, tmp_path: Path) -> None:
    for member in fresh_lab.members:
        Machines(fresh_lab).crash(member)
    follow_the_advice(fresh_lab, tmp_path)


def kill_restore(lab: Lab, folder: Path, until: str) -> None:
    """Kill a restore to the time before the table ``later``, as soon as the command ``until`` succeeds."""
    primary = lab.primary
    target = lab.value(primary, "SELECT pg_create_restore_point('before')")
    lab.sql(primary, "CREATE TABLE later ()")
    on_call = OnCall(Machines(lab), folder, print)
    with ThreadPoolExecutor() as pool:
        pool.submit(on_call.run, on_call.command("restore", restore_type="lsn", restore_target=target))
        lab.said(primary, f"timeout {SECONDS} sh -c 'until {until}; do sleep 0.1; done'")
        on_call.cancel()


# A module would outlive its playbook, and complete the replay.
@pytest.mark.parametrize(
    "moment", ["true", f"test -e {DATA}/postmaster.pid && pkill -u root ^python3"], ids=["stopped", "replaying"]
)
def test_the_advice_leads_back_to_the_target_of_a_killed_restore(fresh_lab: Lab, tmp_path: Path, moment: str) -> None:
    lab = fresh_lab
    kill_restore(lab, tmp_path, until=f"grep -qs restore_target {FENCED} && {moment}")
    assert "A restore has stopped the members" in lab.play("restore_commit", tmp_path).said
    follow_the_advice(lab, tmp_path)
    assert lab.value(lab.primary, "SELECT to_regclass('later') IS NULL") == "t"


def test_a_recovery_does_not_wait_for_a_report_on_a_standby(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    lab.sql("pg-b1", "ALTER SYSTEM SET max_standby_streaming_delay = -1")
    lab.sql("pg-b1", "SELECT pg_reload_conf()")
    lab.sql("pg-a1", "CREATE TABLE report AS SELECT 1")
    assert eventually(lambda: lab.sql("pg-b1", "SELECT 1 FROM pg_class WHERE relname = 'report'"), seconds=SECONDS)
    lab.said("pg-b1", "systemd-run --uid=postgres psql -c 'SELECT pg_sleep(3600) FROM report'")
    sleeps = "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
    assert eventually(lambda: lab.sql("pg-b1", sleeps), seconds=SECONDS)
    lab.sql("pg-a1", "TRUNCATE report")
    assert eventually(lambda: "a reader blocks" in lab.play("status", tmp_path, confirm=None).said, seconds=SECONDS)
    rejoined = lab.play("rejoin", tmp_path, seconds=SECONDS)
    assert rejoined.rc == 0, rejoined.said


@pytest.mark.parametrize("moment", ["^repo21-path", "Serves generation 2"], ids=["begun", "switched"])
def test_the_advice_ends_a_killed_key_rotation(fresh_lab: Lab, tmp_path: Path, moment: str) -> None:
    lab, on_call = fresh_lab, OnCall(Machines(fresh_lab), tmp_path, print)
    # The new repositories will lack the history of this promotion.
    assert on_call.run(on_call.command("switchover")).passed
    renewal.next_key(lab)
    with ThreadPoolExecutor() as pool:
        pool.submit(on_call.run, on_call.command("rotate_repository_key"))
        reached = f'grep -q "{moment}" /etc/pgbackrest.conf'
        lab.said("repo-a", f"timeout {SECONDS} sh -c 'until {reached}; do sleep 0.1; done'")
        on_call.cancel()
    follow_the_advice(lab, tmp_path)
    assert renewal.serving(lab) == 2


def test_the_advice_does_not_wait_for_a_start_that_hangs(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, folder = fresh_lab, f"/run/systemd/system/{UNIT}.service.d"
    once = "[Service]\\nExecStartPre=+sh -c 'mkdir /run/hung && sleep infinity; true'"
    lab.said("pg-a2", f'mkdir -p {folder} && printf "{once}" >{folder}/hang.conf && systemctl daemon-reload')
    lab.said("pg-a2", f"systemctl restart --no-block {UNIT}")
    Machines(lab).crash("pg-a1")
    follow_the_advice(lab, tmp_path)


def test_a_start_whose_postmaster_is_killed_fails_and_can_be_repeated(fresh_lab: Lab) -> None:
    """The restore_command holds the start until the crash. Without a failure, later starts would wait for this one."""
    lab, own = fresh_lab, f"{DATA}/postgresql.auto.conf"
    lab.said("pg-b1", f"""systemctl stop {UNIT} && echo "restore_command = 'sleep 4711'" >>{own}""")
    lab.said("pg-b1", f"systemctl start --no-block {UNIT}")
    assert eventually(lambda: lab.on("pg-b1").run("pgrep -xf 'sleep 4711'").rc == 0, seconds=SECONDS)
    Machines(lab).crash("pg-b1")
    lab.said("pg-b1", f"sed -i '/sleep 4711/d' {own}")
    assert eventually(lambda: lab.said("pg-b1", f"systemctl show -P ActiveState {UNIT}") == "failed", seconds=60)
    lab.said("pg-b1", f"timeout {SECONDS} systemctl start {UNIT}")
    assert eventually(lambda: ["pg-b1"] in lab.sql(lab.primary, STREAMING), seconds=SECONDS)


def test_a_member_is_built_while_the_inventory_has_unused_secrets(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, on_call = fresh_lab, OnCall(Machines(fresh_lab), tmp_path, print)
    renewal.next_passwords(lab)
    assert "rotate_passwords" in on_call.run(on_call.command("configure")).advised
    renewal.next_key(lab)
    lab.said("pg-a2", f"systemctl stop {UNIT} && find {DATA} -mindepth 1 -delete")
    follow_the_advice(lab, tmp_path)
    assert on_call.run(on_call.command("switchover", candidate="pg-a2")).passed


def test_both_rotations_end_if_the_inventory_has_both_new_secrets(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, on_call = fresh_lab, OnCall(Machines(fresh_lab), tmp_path, print)
    renewal.next_passwords(lab)
    renewal.next_key(lab)
    for playbook in ("rotate_repository_key", "status", "rotate_passwords", "status"):
        assert (result := on_call.run(on_call.command(playbook))).passed, result.error


def test_a_switchover_does_not_stop_replay_for_the_higher_settings_of_its_candidate(
    fresh_lab: Lab, tmp_path: Path
) -> None:
    """A rebuilt member has the inventory's new value before the others have it."""
    lab, wanted = fresh_lab, ("-e", '{"postgresql_settings": {"max_worker_processes": 17}}')
    settings = "/etc/postgresql/17/main/conf.d/resilience.conf"
    lab.said("pg-a2", f"echo 'max_worker_processes = 17' >> {settings} && systemctl restart {UNIT}")
    assert eventually(lambda: ["pg-a2"] in lab.sql("pg-a1", STREAMING), seconds=SECONDS)
    refused = lab.play("switchover", tmp_path, *wanted, seconds=SECONDS)
    assert (refused.rc != 0, lab.primary) == (True, "pg-a1"), refused.said
    assert "fraiseql.resilience.configure" in refused.said and "postgresql_restart_allowed" in refused.said
    changed = lab.play("configure", tmp_path, *wanted, "-e", "postgresql_restart_allowed=true", seconds=3 * SECONDS)
    assert (changed.rc, lab.primary) == (0, "pg-a2"), changed.said
    assert {lab.value(member, "SHOW max_worker_processes") for member in lab.members} == {"17"}


def raise_in_inventory(lab: Lab) -> Path:
    file = lab.directory / "group_vars" / "all" / "raised.json"
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text('{"postgresql_settings": {"max_worker_processes": 17}}', encoding="utf-8")
    return file


def await_paused_standbys(lab: Lab, primary: str) -> None:
    standbys, paused = set(lab.members) - {primary}, "SELECT pg_is_wal_replay_paused()"
    assert eventually(lambda: all(lab.sql(one, paused) == [["t"]] for one in standbys), seconds=SECONDS)


def test_the_advice_restarts_standbys_after_the_primary_took_a_higher_setting_first(
    fresh_lab: Lab, request: pytest.FixtureRequest, tmp_path: Path
) -> None:
    """Patroni restarts such standbys by itself."""
    lab = fresh_lab
    request.addfinalizer(raise_in_inventory(lab).unlink)
    written = lab.play("configure", tmp_path, seconds=3 * SECONDS)
    assert written.rc == 0, written.said
    lab.said("pg-a1", f"systemctl restart {UNIT}")
    await_paused_standbys(lab, "pg-a1")
    follow_the_advice(lab, tmp_path)
    assert {lab.value(member, "SHOW max_worker_processes") for member in lab.members} == {"17"}


def test_the_advice_raises_a_setting_that_only_the_primary_has(
    fresh_lab: Lab, request: pytest.FixtureRequest, tmp_path: Path
) -> None:
    lab = fresh_lab
    request.addfinalizer(raise_in_inventory(lab).unlink)
    settings = "/etc/postgresql/17/main/conf.d/resilience.conf"
    lab.said("pg-a1", f"echo 'max_worker_processes = 17' >> {settings} && systemctl restart {UNIT}")
    await_paused_standbys(lab, "pg-a1")
    follow_the_advice(lab, tmp_path)
    assert {lab.value(member, "SHOW max_worker_processes") for member in lab.members} == {"17"}


@pytest.mark.parametrize("fixture", ["fresh_lab", "fresh_patroni_lab"])
def test_a_fence_mark_of_a_running_member_is_found(
    fixture: str, request: pytest.FixtureRequest, tmp_path: Path
) -> None:
    """A host that loses power between the mark and the mask of its unit boots like that."""
    lab = request.getfixturevalue(fixture)
    on_call = OnCall(Machines(lab), tmp_path, print)
    for member in lab.members:
        lab.said(member, f"runuser -u postgres -- touch {FENCED}")
    for playbook in ("status", "switchover"):
        assert "resilience.rejoin" in on_call.run(on_call.command(playbook)).advised
    follow_the_advice(lab, tmp_path)
    assert [member for member in lab.members if lab.on(member).file(FENCED).exists] == []


@pytest.mark.parametrize("fixture", ["fresh_lab", "fresh_patroni_lab"])
def test_clients_reach_a_standby_that_was_promoted_with_a_fence_mark(
    fixture: str, request: pytest.FixtureRequest, tmp_path: Path
) -> None:
    lab = request.getfixturevalue(fixture)
    machines, old = Machines(lab), lab.primary
    for member in set(lab.members) - {old}:
        lab.said(member, f"runuser -u postgres -- touch {FENCED}")
    assert lab.play("status", tmp_path, confirm=None).rc != 0
    machines.power_off(old)
    moved = lab.play("failover", tmp_path, seconds=2 * SECONDS)
    assert moved.rc == 0, moved.said
    assert lab.on(machines.primary()).run("curl --fail localhost:8008/primary").rc == 0


def test_a_primary_stays_fenced_while_its_possible_successor_is_away(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, primary = fresh_lab, fresh_lab.primary
    lab.said(primary, f"runuser -u postgres -- touch {FENCED}")
    with lab.frozen("pg-b1"):
        refused = lab.play("rejoin", tmp_path, seconds=SECONDS)
    assert "pg-b1 may have replaced it" in refused.said and lab.on(primary).file(FENCED).exists, refused.said


def test_a_standby_without_its_health_agent_does_not_take_over(fresh_lab: Lab, tmp_path: Path) -> None:
    lab, primary = fresh_lab, fresh_lab.primary
    lab.said("pg-a2", "systemctl stop resilience-health.socket resilience-health.service")
    assert lab.play("status", tmp_path, confirm=None).rc != 0
    refused = lab.play("switchover", tmp_path, seconds=SECONDS, candidate="pg-a2")
    assert "agent_down" in refused.said and Machines(lab).primary() == primary, refused.said
    follow_the_advice(lab, tmp_path)

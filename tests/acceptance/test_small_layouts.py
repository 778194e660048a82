# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/quick-start.md, from the built collection, on one, two and three hosts. Then hosts are destroyed.

tests/bench/small_sites.py counts the recorded properties. CI runs the test of one host, on Debian 12.
"""

from __future__ import annotations

import contextlib
import json
import re
import shlex
import time
import typing as t
from pathlib import Path

import pytest
from hand_made import Cluster
from lab_hosts import eventually
from small_site import COUNT, HELPERS, HOSTS, MAIL, ROWS, STORE, SmallSite, begin, come_back, named, rented, rotate_key

Record = t.Callable[[str, object], None]

TLS = "/etc/fraiseql-resilience/tls"


def test_three_hosts_survive_the_loss_of_each_and_of_all(built: Path, record_property: Record) -> None:
    with rented(named("three"), built, *HOSTS) as site:
        record_property("lines", begin(site, *HOSTS))
        check_monitoring_changes_nothing(site, *HOSTS[:2])
        with contextlib.ExitStack() as stack:
            writers = [stack.enter_context(site.writer(gateway)) for gateway in HOSTS]
            site.operate("switchover")
        failed = sum(writer.failed() for writer in writers)
        record_property("failed_transactions", failed)
        assert failed == 0
        for lost in sorted(HOSTS, key=site.primary(*HOSTS).__ne__):
            lose(site, lost, HOSTS, lambda: None)
            record_property(f"lost {lost}", "survived")
        come_back(site, *HOSTS, ha_engine="manual")
        site.succeed("site")
        site.succeed("status")
        record_property("all_lost", "restored")


def check_monitoring_changes_nothing(site: SmallSite, host: str, other: str) -> None:
    """The user prometheus of an observer has the strongest key of monitoring."""

    def status(key: str, *words: str) -> str:
        login = f"--cacert {TLS}/ca.crt --cert {TLS}/{key}.crt --key {TLS}/{key}.key"
        user = "prometheus" if key == "monitoring" else "root"
        ask = f"runuser -u {user} -- curl --http1.1 -s -o /dev/null -w %s {login} {' '.join(words)} || true"
        return site.lab.said(host, ask, "%{http_code}")

    assert site.lab.on(host).run(f"runuser -u prometheus -- cat {TLS}/host.key").rc != 0
    assert status("monitoring", "-X POST", f"https://{host}:8009/reload") == "401"
    assert [status(key, f"https://{other}:2380/version") for key in ("host", "monitoring")] == ["200", "000"]


def lose(
    site: SmallSite, lost: str, members: t.Sequence[str], act: t.Callable[[], object], gateways: t.Sequence[str] = ()
) -> None:
    """Destroy a host while a client writes, through this host if it is a gateway. Then replace it."""
    left, origin = [host for host in members if host != lost], members[0] if lost == STORE else STORE
    with site.writer(*sorted(gateways or members, key=lost.__ne__), patience=3, origin=origin) as writer:
        site.destroy(lost)
        act()
        writer.await_acks(20, since=time.monotonic(), seconds=300)
    assert site.lost(writer, eventually(lambda: site.primary(*left), seconds=60)) == set()
    site.rent(*{lost} - {STORE})
    site.operate("rejoin" if lost in members else "site")


def test_six_hosts_with_two_gateways_survive_the_loss_of_each_and_of_all(built: Path, record_property: Record) -> None:
    primary, standby, far = HOSTS
    with rented(named("six"), built, *HOSTS, *HELPERS) as site:
        site.init(primary, standby)
        site.fill_in()
        functions = {"members": HOSTS, "repositories": HELPERS[:1], "gateways": HELPERS, "observers": HELPERS[::-1]}
        site.regroup(functions, {far: "far", "observer": "third"})
        site.set(pgbackrest_receiver_enabled=True)
        site.succeed("site")
        for lost in ("observer", STORE, "repo-a", far, standby, primary):
            # A switchover shows that operations go on without the first observer.
            acts = {"observer": lambda: site.succeed("switchover", "--check"), primary: lambda: follow_detect(site)}
            lose(site, lost, HOSTS, acts.get(lost, lambda: None), gateways=HELPERS)
            record_property(f"lost {lost}", "survived")
        come_back(site, *HOSTS, helpers=HELPERS)
        site.succeed("status")
        record_property("all_lost", "restored")


def test_a_member_is_the_repository_host_and_the_only_observer_is_lost(built: Path) -> None:
    first, keeper = members = HOSTS[:2]
    with rented(named("shared"), built, *members, "observer") as site:
        site.init(*members)
        site.fill_in()
        site.regroup({"members": members, "gateways": members, "repositories": [keeper], "observers": ["observer"]}, {})
        site.succeed("site")
        site.succeed("verify")
        site.destroy("observer")
        with site.writer(*members) as writer:
            site.operate("switchover")
        assert (writer.failed(), site.primary(*members)) == (0, keeper)
        with site.writer(keeper, first, patience=3) as writer:
            site.destroy(keeper)
            follow_detect(site)
            writer.await_acks(20, since=time.monotonic())
        assert site.lost(writer, first) == set()
        site.rent(keeper, "observer")
        site.succeed("site")
        rotate_key(site)
        site.succeed("verify")
        site.succeed("status")
        come_back(site, *members, helpers=["observer"])
        site.succeed("status")


def test_a_single_server_grows_to_two_regions_while_a_client_writes(built: Path) -> None:
    """On two cores, run this alone: beside the lab of three hosts, logins time out and ``status`` does not pass."""
    near, far = (*HOSTS[:2], HELPERS[0]), HOSTS[2]
    with rented(named("growing"), built, *near, far) as site:
        site.init(near[0])
        site.fill_in()
        site.edit(site.inventory, {"postgresql_peer_networks: []": f"postgresql_peer_networks: [{site.subnet}]"})
        site.succeed("site")
        with running_job(site, near[0], "resilience-verify@quick-1"):
            site.set(verification_nice=11)
            site.succeed("site")
        failed = []
        for members in (near[:2], near, (*near, far)):
            site.regroup({"members": members, "gateways": members, "etcd": near * (len(members) > 2)}, {far: "far"})
            site.set(resilience_ha_engine="patroni" if len(members) > 2 else "manual")
            with site.writer(near[0], port=6432 if failed else 5432) as writer:
                site.succeed("site")
            assert site.lost(writer, site.primary(*members)) == set()
            failed.append(writer.failed())
            site.succeed("status")
        assert failed == [0, 0, 0]


@contextlib.contextmanager
def running_job(site: SmallSite, host: str, name: str) -> t.Iterator[None]:
    """Let a timer start its job now. The job does not end before the block does."""
    timer, job = (f"/run/systemd/system/{name}.{kind}.d" for kind in ("timer", "service"))
    wait = f"[Service]\nExecStartPre=/bin/sh -c 'while test -e {job}; do sleep 1; done'"
    for folder, text in ((timer, "[Timer]\nOnActiveSec=1\nRandomizedDelaySec=0\nAccuracySec=1"), (job, wait)):
        site.lab.said(host, f"mkdir {folder} && echo %s >{folder}/test.conf", text)
    site.lab.said(host, f"systemctl daemon-reload && systemctl restart {name}.timer")
    state = f"systemctl show --property=SubState --value {name}.timer"
    assert eventually(lambda: site.lab.said(host, state) == "running", seconds=60)
    yield
    assert site.lab.said(host, state) == "running"
    site.lab.said(host, f"rm -r {timer} {job} && systemctl daemon-reload")


def test_two_hosts_survive_the_loss_of_each_and_of_both(built: Path, record_property: Record) -> None:
    first, second = hosts = HOSTS[:2]
    with rented(named("two"), built, *hosts) as site:
        record_property("lines", begin(site, *hosts))
        with site.writer(second, first, patience=3) as writer:
            site.destroy(second)
            site.edit(site.inventory, {f"    {second}:\n": ""})
            site.succeed("site")
            writer.await_acks(20, since=time.monotonic())
        assert site.lost(writer, first) == set()
        site.rent(second)
        site.edit(site.inventory, {"  vars:": f"    {second}:\n  vars:"})
        with site.writer(first) as writer:
            site.succeed("site")
        assert site.lost(writer, first) == set()
        record_property(f"lost {second}", "survived")
        lose(site, first, hosts, lambda: follow_detect(site))
        record_property(f"lost {first}", "survived")
        for host in hosts:
            site.lab.said(host, "systemctl start resilience-backup@1-incr resilience-verify@quick-1")
        assert f"{second} takes the backups" in site.lab.said(first, "journalctl --unit resilience-backup@1-incr")
        assert f"{first} runs the restore tests" in site.lab.said(second, "journalctl --unit resilience-verify@quick-1")
        follow_runbook(site, crashed=second)
        rotate_key(site)
        come_back(site, *hosts)
        site.succeed("status")
        record_property("all_lost", "restored")


def follow_detect(site: SmallSite) -> None:
    assert "Likeliest runbook: primary_host_lost" in site.succeed("detect")
    site.operate("failover")


def follow_runbook(site: SmallSite, crashed: str) -> None:
    """Its steps name observers, which this inventory does not have. Its last step is the playbook status."""
    site.lab.said(crashed, "systemctl kill --signal=KILL 'postgresql@*'")
    given = {"runbook_parameters": {"PRIMARY": crashed}, "runbook_answers": "agree=failover"}
    site.operate("runbook", runbook="primary_crash", runbook_mode="run", **given)
    assert site.lab.value(crashed, "SELECT pg_is_in_recovery()") == "t"


def test_one_host_is_green_and_comes_back_on_an_empty_host(built: Path, record_property: Record) -> None:
    host = HOSTS[0]
    with rented(named("one"), built, host) as site:
        record_property("lines", begin(site, host))
        assert "no role had work" in site.succeed("site")
        come_back(site, host)
        site.succeed("status")
        record_property("all_lost", "restored")


def test_a_damaged_backup_is_reported_and_replaced_despite_awkward_settings(built: Path) -> None:
    host = HOSTS[0]
    with rented(named("damaged"), built, host) as site:
        site.init(host)
        site.fill_in()
        awkward = "'a\"b:c\\d#e$f%g@h/i=j k&`0123456789"
        site.set(resilience_monitor_password=awkward, resilience_probe_password=awkward[::-1])
        site.lab.said(host, "ln -sf /usr/share/zoneinfo/Asia/Tokyo /etc/localtime")
        site.succeed("site")
        # As after a switchover to a member in another time zone.
        site.lab.said(host, "ln -sf /usr/share/zoneinfo/America/Los_Angeles /etc/localtime")
        for port in (9187, 9188):
            login = f"--cacert {TLS}/ca.crt --cert {TLS}/host.crt --key {TLS}/host.key"
            assert "pg_up 1" in site.lab.said(host, f"curl -s {login} https://{host}:{port}/metrics")
        files = "runuser -u postgres -- pgbackrest --repo=1"
        [full] = site.lab.said(host, f"{files} repo-ls backup/orders --filter=F$").split()
        site.lab.said(host, f"{files} repo-rm backup/orders/{full}/bundle/1")
        site.lab.said(host, "systemctl start resilience-verify@quick-1 || true")
        assert eventually(lambda: "FirstResponse" in site.lab.said(host, "cat %s", MAIL), seconds=1800)
        assert "backup_corrupt" in site.lab.said(host, "sed -n '/FirstResponse/,$p' %s", MAIL)
        assert "resilience_verify_level=quick" in site.run("status").stdout
        assert "for the full backup" in site.succeed("backup")
        assert "for the incr backup" in site.succeed("backup")
        site.succeed("verify")


@pytest.mark.parametrize("count", [3, 2, 1])
def test_running_servers_are_adopted(built: Path, record_property: Record, count: int) -> None:
    hosts = HOSTS[:count]
    with rented(named(f"adopted{count}"), built, *hosts) as site:
        if count == 1:
            # As Debian's package makes it: without checksums, and only for localhost.
            site.lab.said(hosts[0], "pg_createcluster $(ls /usr/lib/postgresql) main --start")
        else:
            Cluster(standbys=hosts[1:], archives=False).build(site.lab)
        site.lab.sql(hosts[0], ROWS)
        record_property("lines", begin(site, *hosts))
        assert [site.lab.value(host, COUNT) for host in hosts] == ["1000"] * count
        check_reports(site)
        site.operate("adoption_undo")
        for host in hosts:
            assert "resilience-" not in site.lab.said(host, "systemctl list-units --type=timer --state=active")
            assert site.lab.value(host, COUNT) == "1000"


def check_reports(site: SmallSite) -> None:
    """Without a repository host, the members have the records, and the bucket is repository 1."""
    site.succeed("backup_report")
    [report] = [json.loads(path.read_text(encoding="utf-8")) for path in site.home.glob("reports/backups-*.json")]
    assert [{row["verdict"] for row in report[kind]} for kind in ("backups", "verifications")] == [{"passed"}] * 2
    store = {"s3_address": site.lab.variable(STORE, "ansible_host"), "s3_ca_file": f"{site.lab.directory}/pki/ca.crt"}
    owner = {f"s3_owner_{part}": site.lab.secrets[f"resilience_s3_owner_{part}"] for part in ("key", "secret")}
    assert "Verdict: passed" in site.succeed("repository_audit", **store, **owner)
    assert "nothing is damaged" in site.succeed("repository_restore", "--check", **store, **owner)


def test_bad_input_is_refused_then_two_gateways_share_an_address_and_pool_sessions(built: Path) -> None:
    hosts = HOSTS[:2]
    with rented(named("gateways"), built, *hosts) as site:
        site.init(*hosts)
        site.fill_in()
        check_bad_input(site, *hosts)
        check_gateways(site, *hosts)


def check_gateways(site: SmallSite, *hosts: str) -> None:
    address = site.subnet.replace(".0/22", ".100")
    shop = {"name": "shop", "password": "of-the-shop", "database": "shop"}
    site.set(gateway_virtual_address=address, gateway_session_databases=["shop"], postgresql_application_roles=[shop])
    assert f"host={address} port=6432" in site.succeed("site")
    dsn = f"postgresql://shop:of-the-shop@{address}:6432/shop"
    # A session that stays open, and idle. With transaction pooling, it would hold no server connection.
    client = ["psql", dsn, "--command=LISTEN news", "--command=\\! sleep 3600"]
    site.lab.said(STORE, f"systemd-run --unit=listener {shlex.join(client)}")
    [holder] = [host for host in hosts if f" {address}/" in site.lab.said(host, "ip -o address")]
    servers = "runuser -u postgres -- psql -XAt -p 6432 -U pgbouncer pgbouncer -c 'SHOW SERVERS'"
    listens = "SELECT count(*) FROM pg_stat_activity WHERE query = 'LISTEN news' AND state = 'idle'"
    assert eventually(lambda: site.lab.value(site.primary(*hosts), listens) == "1", seconds=60)
    assert re.search(r"\|shop\|shop\|(none\|)?active\|", site.lab.said(holder, servers))
    with site.writer(address) as writer:
        site.operate("switchover")
    assert writer.failed() == 0
    site.lab.said(holder, "systemctl stop pgbouncer")
    [other] = set(hosts) - {holder}
    assert eventually(lambda: f" {address}/" in site.lab.said(other, "ip -o address"), seconds=60)
    login = f"{site.dsn(address)} sslmode=verify-full sslrootcert={TLS}/ca.crt"
    assert eventually(lambda: site.lab.on(holder).run("psql %s -c 'SELECT 1'", login).rc == 0, seconds=60)


def check_bad_input(site: SmallSite, first: str, second: str) -> None:
    """Five mistakes at once. Afterwards, they are repaired."""
    site.set(
        pgbackrest_repositories=[site.bucket | {"bucket": "misspelt"}, site.bucket | {"secret": "not the secret"}],
        resilience_postgresql_data_directory="/dev/shm/data",
    )
    closed = "table inet closed { chain input { type filter hook input priority 0; tcp dport 5432 drop; }; }"
    site.lab.said(second, "systemctl stop relay; nft add %s", closed)
    for options in (["--check"], []):
        done = site.run("site", *options)
        assert done.returncode != 0
        for named_there in (
            "bucket misspelt", "Correct secret", f"{first}: TCP port 5432 of {second}", f"{second}: The mail server",
            "/dev/shm/data has",
        ):  # fmt: skip
            assert named_there in done.stdout
    assert not any(site.lab.on(host).file("/etc/fraiseql-resilience").exists for host in (first, second))
    site.lab.said(second, "nft delete table inet closed")
    site.start_relay(second)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Patroni from outside: who may read and change its configuration, and that only Patroni starts PostgreSQL."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from lab_hosts import Lab, eventually

TLS = "/etc/fraiseql-resilience/tls"
ASK = f"curl --silent --show-error --max-time 5 --write-out '\\n%%{{http_code}}' --cacert {TLS}/ca.crt"
OWN = f"--cert {TLS}/host.crt --key {TLS}/host.key"


@pytest.fixture(autouse=True)
def in_charge(lab: Lab) -> None:
    if lab.engine == "manual":
        pytest.skip("the lab's engine is manual")


def asked(lab: Lab, words: str, place: str) -> tuple[str, str]:
    """Send a request from the observer. Returns the answer's content and status."""
    [observer] = lab.group("observers")
    said = lab.said(observer, f"{ASK} {words} %s", place).rpartition("\n")
    return said[0], said[2]


def test_patronis_leader_is_the_primary(lab: Lab) -> None:
    members = lab.group("members")
    content, status = asked(lab, "", f"https://{members[0]}:8009/cluster")
    assert status == "200"
    [leader] = [one["name"] for one in json.loads(content)["members"] if one["role"] == "leader"]
    assert [name for name in members if lab.value(name, "SELECT pg_is_in_recovery()") == "f"] == [leader]


def test_only_members_with_a_certificate_and_the_password_change_patronis_configuration(lab: Lab) -> None:
    # Patroni refuses an empty change. This one removes a setting that does not exist.
    change = "--request PATCH --header 'Content-Type: application/json' --data '{\"of_nobody\": null}'"
    members = lab.group("members")
    login = f"--header 'Authorization: {lab.said(members[0], 'cat /etc/fraiseql-resilience/patroni.authorization')}'"
    for member in members:
        place = f"https://{member}:8009/config"
        assert asked(lab, f"{change} {OWN} {login}", place)[1] == "403"
        assert lab.said(members[0], f"{ASK} {change} {login} %s", place).endswith("\n403")
        assert lab.said(members[0], f"{ASK} {change} {OWN} %s", place).endswith("\n401")
        assert lab.said(members[0], f"{ASK} {change} {OWN} {login} %s", place).endswith("\n200")


def test_etcd_requires_a_certificate_and_a_login(lab: Lab) -> None:
    [observer] = lab.group("observers")
    for host in lab.group("etcd"):
        assert lab.on(observer).run(f"{ASK} %s", f"https://{host}:2379/version").rc != 0
        write = f'{OWN} --data \'{{"key": "eA==", "value": "eA=="}}\''
        content, status = asked(lab, write, f"https://{host}:2379/v3/kv/put")
        assert status == "400" and "user name is empty" in content


def test_the_fast_failover_can_change_neither_settings_nor_synchronous_standbys(lab: Lab) -> None:
    [observer] = lab.group("observers")
    own = json.loads(lab.said(observer, "cat /etc/fraiseql-resilience/fast_failover.json"))["fencing"]["etcd"]
    ctl = "ETCDCTL_USER=fencer:{password} etcdctl --cacert {cacert} --cert {cert} --key {key}".format_map(own)
    ctl += f" --endpoints https://{observer}:2379"
    assert lab.said(observer, f"{ctl} get --print-value-only /service/lab/leader") == lab.primary
    for key in ("config", "sync", "members/other"):
        assert "permission denied" in lab.on(observer).run(f"{ctl} put /service/lab/{key} x").stderr
    for member in lab.members:
        assert json.loads(lab.said(member, "cat /etc/fraiseql-resilience/fast_failover.json"))["fencing"] is None


def test_etcd_starts_again_after_any_exit(lab: Lab) -> None:
    """Debian's unit starts it again only after a signal that it cannot handle. On a full disk, it exits."""
    host, ask = lab.group("etcd")[0], "systemctl show --value --property=MainPID etcd.service"
    before = lab.said(host, ask)
    lab.said(host, "kill -TERM %s", before)
    assert eventually(lambda: lab.said(host, ask) not in ("0", before), seconds=100)
    # The new process does not listen at once.
    health = f"https://{host}:2379/health"
    assert eventually(lambda: lab.on(host).run(f"{ASK} {OWN} --fail %s", health).rc == 0, seconds=100)


def test_the_status_fails_while_one_etcd_host_is_down(lab: Lab, tmp_path: Path) -> None:
    host = lab.group("etcd")[0]
    lab.said(host, "systemctl stop etcd.service")
    try:
        without = lab.play("status", tmp_path)
    finally:
        lab.said(host, "systemctl start etcd.service")
    assert without.rc != 0
    assert [name for name in lab.group("etcd") if f"etcd on {name} is not healthy" in without.said] == [host]
    assert eventually(lambda: "etcd on" not in lab.play("status", tmp_path).said, seconds=100)


def test_only_patroni_starts_postgresql(lab: Lab) -> None:
    for member in lab.group("members"):
        unit = json.loads(lab.said(member, "cat /etc/fraiseql-resilience/member.json"))["server_unit"]
        assert lab.on(member).run("systemctl is-enabled %s", unit).stdout.strip() == "masked"
        assert lab.said(member, "systemctl is-enabled patroni.service") == "enabled"


def test_members_of_another_region_neither_confirm_nor_fail_over(lab: Lab) -> None:
    members = lab.group("members")
    home = lab.variable(members[0], "resilience_region")
    content = asked(lab, "", f"https://{members[0]}:8009/cluster")[0]
    tagged = {one["name"]: one.get("tags", {}) for one in json.loads(content)["members"]}
    for member in members:
        away = lab.variable(member, "resilience_region") != home
        assert (tagged[member].get("nofailover", False), tagged[member].get("nosync", False)) == (away, away)


def test_every_possible_primary_has_the_receivers_slot(lab: Lab) -> None:
    statement = "SELECT count(*) FROM pg_replication_slots WHERE slot_name = 'repo_a_receiver'"
    assert {lab.value(member, statement) for member in lab.group("members") if member.startswith("pg-a")} == {"1"}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""etcd is lost or full while something else is wrong, and a primary returns from another region."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from lab_hosts import Lab, eventually
from machines import Machines
from on_call import OnCall

RESPOND, VERIFY = "runbooks.etcd_lost.respond", "runbooks.etcd_lost.verify"
LOSE = "systemctl kill --signal=KILL etcd; systemctl stop etcd; rm -r /var/lib/etcd/lab"
KILL_PATRONI = "systemctl kill --kill-who=main --signal=KILL patroni; systemctl stop patroni"
MARK = "/etc/fraiseql-resilience/etcd.replaced"
TLS = "/etc/fraiseql-resilience/tls"
FULL = rf"""
export ETCDCTL_USER="root:$(cat /etc/fraiseql-resilience/etcd.password)" ETCDCTL_ENDPOINTS=https://observer:2379
export ETCDCTL_CACERT={TLS}/ca.crt ETCDCTL_CERT={TLS}/host.crt ETCDCTL_KEY={TLS}/host.key
for version in $(seq 100); do head -c 1000000 /dev/zero | tr '\0' x | etcdctl put filler || break; done
etcdctl alarm list | grep NOSPACE
"""


def succeed(lab: Lab, evidence: Path, *playbooks: str, **variables: str) -> None:
    for playbook in playbooks:
        played = lab.play(playbook, evidence, **variables)
        assert played.rc == 0, played.said[-3000:]


def is_primary(lab: Lab, member: str) -> bool:
    return lab.on(member).run("sudo -u postgres psql -XAtc 'SELECT pg_is_in_recovery()'").stdout.strip() == "f"


def test_an_outdated_member_never_leads_an_empty_etcd(patroni_lab: Lab, tmp_path: Path) -> None:
    lab, outdated = patroni_lab, patroni_lab.primary
    [leader] = {"pg-a1", "pg-a2"} - {outdated}
    lab.said(outdated, "systemctl stop patroni")
    assert eventually(lambda: is_primary(lab, leader), seconds=300)
    lab.sql(leader, "CREATE TABLE late AS SELECT generate_series(1, 100)")
    lab.said(leader, KILL_PATRONI)
    for host in ("repo-a", "store-b"):
        lab.said(host, LOSE)
    lab.said(outdated, "systemctl start --no-block patroni")

    refused = lab.play("site", tmp_path)
    assert refused.rc != 0 and "etcd_lost" in refused.said, refused.said[-3000:]
    succeed(lab, tmp_path, RESPOND, VERIFY, "rejoin")
    assert lab.primaries() == [leader]
    assert {lab.value(member, "SELECT count(*) FROM late") for member in lab.members} == {"100"}


def test_without_a_primary_a_person_names_the_leader(patroni_lab: Lab, tmp_path: Path) -> None:
    lab, leader = patroni_lab, patroni_lab.primary
    for host in lab.group("etcd"):
        lab.said(host, LOSE)
    for member in lab.members:
        lab.said(member, "systemctl stop patroni")

    assert "resilience_runbook=etcd_lost" in lab.play("detect", tmp_path).said
    refused = lab.play(RESPOND, tmp_path)
    assert refused.rc != 0 and "Nothing was changed." in refused.said, refused.said[-3000:]
    succeed(lab, tmp_path, RESPOND, candidate=leader, accept_loss="it was the last primary")
    assert any("it was the last primary" in path.read_text(encoding="utf-8") for path in tmp_path.glob("*/report.json"))
    succeed(lab, tmp_path, VERIFY, "rejoin")
    assert lab.primaries() == [leader]


@pytest.mark.parametrize(
    "until", [f"test -e {MARK}", f"test -e {MARK} -a -e /var/lib/etcd/lab/member/wal"], ids=["stopped", "begun"]
)
def test_only_the_runbook_continues_its_killed_run(patroni_lab: Lab, tmp_path: Path, until: str) -> None:
    lab, leader = patroni_lab, patroni_lab.primary
    for host in ("repo-a", "store-b"):
        lab.said(host, LOSE)
    on_call = OnCall(Machines(lab), tmp_path, print)
    with ThreadPoolExecutor() as pool:
        pool.submit(on_call.run, on_call.command(RESPOND))
        lab.said("repo-a", "timeout 600 sh -c %s", f"until {until}; do sleep 0.1; done")
        on_call.cancel()

    refused = lab.play("site", tmp_path)
    assert refused.rc != 0 and "etcd_lost did not end" in refused.said, refused.said[-3000:]
    succeed(lab, tmp_path, RESPOND, VERIFY, "rejoin")
    assert lab.primaries() == [leader]


def test_a_full_etcd_fails_the_check_and_is_freed(patroni_lab: Lab, tmp_path: Path) -> None:
    lab = patroni_lab
    for host in lab.group("etcd"):
        lab.said(host, "echo ETCD_QUOTA_BACKEND_BYTES=8000000 >>/etc/default/etcd && systemctl restart etcd")
    lab.said("observer", "bash -c %s", FULL)
    assert lab.play(VERIFY, tmp_path, verify_within=0).rc != 0
    succeed(lab, tmp_path, RESPOND, VERIFY, "rejoin")


def test_a_primary_that_has_left_the_far_region_is_not_promoted_there_again(patroni_lab: Lab, tmp_path: Path) -> None:
    succeed(patroni_lab, tmp_path, "switchover", candidate="pg-b1")
    succeed(patroni_lab, tmp_path, "failback")
    assert "nofailover: true" in patroni_lab.said("pg-b1", "cat /etc/patroni/config.yml")

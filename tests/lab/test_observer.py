# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The observer: it knows every member, protects its passwords, and a probe writes a complete ledger."""

from __future__ import annotations

import json
import typing as t
import uuid

from lab_hosts import Lab

PROBE = "/var/lib/fraiseql-resilience-probe"
UNIT = "resilience-probe@lab-test.service"


def observer(lab: Lab) -> str:
    [only] = lab.group("observers")
    return only


def test_the_observer_knows_every_member_and_the_gateway(lab: Lab) -> None:
    known = json.loads(lab.said(observer(lab), "cat /etc/fraiseql-resilience/observer.json"))
    assert [member["name"] for member in known["members"]] == sorted(lab.members)
    assert known["gateway"]["host"] in lab.group("gateways")


def test_only_the_probe_can_read_passwords(lab: Lab) -> None:
    pgpass = lab.on(observer(lab)).file("/etc/fraiseql-resilience/pgpass")
    assert (pgpass.user, pgpass.mode) == ("resilience-probe", 0o600)
    assert lab.secrets["resilience_probe_password"] not in lab.said(
        observer(lab), "cat /etc/fraiseql-resilience/observer.json"
    )


def test_no_probe_was_left_running(lab: Lab) -> None:
    units = lab.said(observer(lab), "systemctl list-units --no-legend --state=active 'resilience-probe@*'")
    assert units == ""


def test_rows_that_a_probe_got_acknowledged_exist(
    lab: Lab, application: dict[str, t.Any], wait: t.Callable[..., t.Any]
) -> None:
    run, host = str(uuid.uuid4()), lab.on(observer(lab))
    words = {key: value for key, value in application.items() if key != "password"}
    config = {
        "name": "lab-test", "run": run, "ledger_dir": f"{PROBE}/lab-test/ledgers", "clients": 2,
        "status": "/run/fraiseql-resilience/probe-lab-test.json",
        "connection": {**words, "passfile": "/etc/fraiseql-resilience/pgpass"},
    }  # fmt: skip
    # The probe's user must be able to read this file, even if the login has a strict umask.
    lab.said(observer(lab), "install -d -m 0755 %s", f"{PROBE}/lab-test")
    lab.said(observer(lab), "umask 022; echo %s > %s", json.dumps(config), f"{PROBE}/lab-test/config.json")
    try:
        lab.said(observer(lab), "systemctl start %s", UNIT)
        ledger = f"{PROBE}/lab-test/ledgers/{run}.jsonl"
        # At first, the ledger does not exist, and grep prints nothing.
        assert wait(lambda: int(host.run("grep -c acked %s", ledger).stdout or 0) > 40, seconds=30)
        lab.said(observer(lab), "systemctl stop %s", UNIT)
        records = [json.loads(line) for line in lab.said(observer(lab), "cat %s", ledger).splitlines()]
    finally:
        host.run("systemctl stop %s; rm -r %s", UNIT, f"{PROBE}/lab-test")
    assert records[-1]["type"] == "footer"
    tried = {(str(one["client"]), str(one["seq"])): one["outcome"] for one in records if "outcome" in one}
    assert len(tried) == records[-1]["attempts"] == len(records) - 2
    answer = lab.client(f"SELECT client, seq FROM resilience.probe WHERE run = '{run}'", **application)
    rows = {tuple(row) for row in answer.rows}
    # On a busy machine, an attempt may time out. Then its row may exist or not.
    assert {one for one, outcome in tried.items() if outcome == "acked"} <= rows <= tried.keys(), answer.error
    lab.client(f"DELETE FROM resilience.probe WHERE run = '{run}'", **application)

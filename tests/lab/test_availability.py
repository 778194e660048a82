# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The availability record: one commit each second, outages with their duration, and the report about them."""

from __future__ import annotations

import json
import re
import time
import typing as t
from datetime import datetime
from pathlib import Path

from lab_hosts import Lab

RECORD = "/var/lib/fraiseql-resilience-availability"
LATENCIES = "/var/lib/fraiseql-resilience-latencies"
LEAST_SAMPLES = 20
FAULT_SECONDS = 6.0


def test_standbys_receive_the_observers_heartbeat(lab: Lab, wait: t.Callable[..., t.Any]) -> None:
    beats = "SELECT beat FROM resilience.heartbeat WHERE name = 'gateway'"
    before = int(lab.value(lab.primary, beats, "resilience"))
    for member in lab.members:
        assert wait(lambda member=member: int(lab.value(member, beats, "resilience")) > before, seconds=30), member
        own = wait(lambda member=member: seen_well(lab, member, "heartbeat_seen"), seconds=15)
        assert own, component(lab, member, "heartbeat_seen")


def component(lab: Lab, member: str, name: str) -> t.Any:
    """Return one component from the member's own agent, which shows details to its own host."""
    return json.loads(lab.said(member, "curl -s http://127.0.0.1:8008/healthz"))["components"][name]


def seen_well(lab: Lab, member: str, name: str) -> bool:
    """Whether the check does not fail by itself. On a busy host, a single check can time out."""
    return component(lab, member, name)["own"] in {"pass", "warn"}


def test_the_report_shows_an_outage_with_its_duration(lab: Lab, tmp_path: Path, wait: t.Callable[..., t.Any]) -> None:
    primary, login = lab.primary, {**lab.login("probe"), **lab.entrance, "dbname": "resilience"}
    # On a busy machine, the outage may begin later and last longer than planned. So a second client measures it.
    asked = time.time()
    with lab.frozen(primary):
        begin = time.time()
        time.sleep(FAULT_SECONDS)
    assert wait(lambda: lab.client("SELECT pg_current_xact_id()", **login).rows, seconds=120)
    end = time.time()
    newest = f"cat {RECORD}/open.json"
    assert wait(lambda: json.loads(lab.said("observer", newest))["outcome"] == "committed", seconds=60)
    played = lab.play("availability_report", tmp_path / "evidence", report_directory=str(tmp_path), confirm=None)
    assert played.rc == 0, played.said
    [told] = tmp_path.glob("availability-lab-*.json")
    report = json.loads(told.read_text(encoding="utf-8"))
    assert report["problems"] == [] and report["transactions"]["committed"] > 10
    # The observer's clock may differ from this host's.
    [outage] = [one for one in report["outages"] if asked - 5 < seconds(one["begin_utc"]) < begin + 5]
    assert FAULT_SECONDS - 1.5 <= outage["seconds"] <= end - asked + 5
    assert outage["transactions_failed"] >= 1 and outage["operation"] is None
    assert told.with_suffix(".html").read_text(encoding="utf-8").count(outage["begin_utc"]) == 1


def seconds(utc: str) -> float:
    return datetime.fromisoformat(utc).timestamp()


def test_a_killed_agent_loses_no_recorded_result(lab: Lab, wait: t.Callable[..., t.Any]) -> None:
    def lines() -> list[dict[str, t.Any]]:
        return [
            json.loads(line) for line in lab.said("observer", f"cat {RECORD}/*.jsonl {RECORD}/open.json").splitlines()
        ]

    seen = json.loads(lab.said("observer", f"cat {RECORD}/open.json"))
    lab.said("observer", "systemctl kill --signal=KILL resilience-health.service")
    wait(lambda: lines()[-1]["utc"] > seen["utc"], seconds=15)
    [kept] = [line for line in lines() if line["utc"] == seen["utc"]]
    assert kept["transactions"] >= seen["transactions"]
    assert kept["outcome"] == "committed"


def most_samples(lab: Lab, host: str, check: str) -> int:
    """The largest number of samples in one record of the check. A record never spans two hours."""
    records = lab.on(host).run(f"cat {LATENCIES}/{check}/*.jsonl {LATENCIES}/{check}/open.json").stdout
    return max((sum(json.loads(line)["buckets"].values()) for line in records.splitlines()), default=0)


def test_a_baseline_needs_enough_samples_and_ignores_incidents(
    lab: Lab, tmp_path: Path, wait: t.Callable[..., t.Any]
) -> None:
    """The observer's records are too young to name the incidents of four weeks."""
    # A host that a drill has just rebuilt has few samples, and a new hour starts the count again.
    for host, check in {**dict.fromkeys(lab.members, "latency"), "observer": "heartbeat"}.items():
        assert wait(lambda host=host, check=check: most_samples(lab, host, check) >= LEAST_SAMPLES, seconds=600), host
    few = {"baseline_least_samples": LEAST_SAMPLES, "baseline_least_hours": 1}
    young = lab.play("baseline", tmp_path, "--check", **few)
    assert young.rc != 0 and "of the last 28 days" in young.said
    always = [{"begin_utc": "2020-01-01T00:00:00Z", "end_utc": "2100-01-01T00:00:00Z"}]
    refused = lab.play("baseline", tmp_path, "--check", incidents=always, **few)
    assert refused.rc != 0 and "too few measurements for a baseline" in refused.said
    assert re.search(r"[1-9]\d* during incidents", refused.said), refused.said
    played = lab.play("baseline", tmp_path, "--check", "--diff", incidents=[], **few)
    assert played.rc == 0, played.said
    assert re.search(r"hour \d+: p95 0\.\d+ s of \d+", played.said), played.said
    assert "baseline" not in lab.said(lab.primary, f"ls {LATENCIES}/latency")

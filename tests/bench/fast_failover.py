# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure Patroni with the collection's help beside Patroni alone: the same lab, gateway and independent writer."""

from __future__ import annotations

import contextlib
import itertools
import json
import random
import subprocess
import time
import typing as t

from lab_hosts import eventually
from rounds import PATRONI, TOP, Bench, RoundFailed, Samples
from series import by_scenario
from witness import Witness, ssh

FAST = (*PATRONI, "-e", "resilience_fast_failover=true")
ACROSS = (*FAST, "-e", "patroni_across_regions=true")
CTL = "patronictl -c /etc/patroni/config.yml"
EVIDENCE = "/var/lib/fraiseql-resilience-fast-failover/evidence"
KEPT = "/var/lib/fraiseql-resilience/diverged"
ROUND_TRIP_MS = 30
CONNECT = """import socket, sys, time
begin = time.monotonic()
socket.create_connection((sys.argv[1], 22))
print(time.monotonic() - begin)"""
#: Twice as long as the silence after which a primary is fenced, and too short for Patroni's own failover.
DISTURBED_SECONDS = 4
DROP = "nft 'add table inet bench; add chain inet bench in {{{{ type filter hook input priority 0; }}}};"
DROP += " add rule inet bench in {} drop'"
HOG = f"for hog in $(seq 16); do timeout {DISTURBED_SECONDS} yes >/dev/null 2>&1 & done"
UNDROP = "nft delete table inet bench"
#: Each is a list of a host, a command, and the command that ends it. None of them takes the primary's host away.
DISTURBANCES: t.Final[dict[str, list[tuple[str, str, str]]]] = {
    "slow primary": [("primary", "systemctl kill -s STOP patroni", "systemctl kill -s CONT patroni")],
    "busy primary": [("primary", HOG, "true")],
    "observer cut off": [("primary", DROP.format("ip saddr {observer}"), UNDROP)],
    "synchronous standby cut off": [("primary", DROP.format("ip saddr {near}"), UNDROP)],
    "all standbys cut off": [("primary", DROP.format("ip saddr {{ {near}, {far} }}"), UNDROP)],
    "no new connections": [("primary", DROP.format("tcp flags syn"), UNDROP)],
    "a third of the packets lost": [("primary", DROP.format("numgen random mod 3 0"), UNDROP)],
    "witness stopped, and its port closed": [
        ("primary", "systemctl stop resilience-fast-failover", "systemctl start resilience-fast-failover"),
        ("primary", DROP.format("tcp dport {{ 22, 8012 }}"), UNDROP),
    ],
    "witnesses frozen": [
        (host, "systemctl kill -s STOP resilience-fast-failover", "systemctl kill -s CONT resilience-fast-failover")
        for host in ("observer", "near", "far")
    ],
    "etcd frozen": [
        (host, "systemctl kill -s STOP etcd", "systemctl kill -s CONT etcd") for host in ("observer", "repo-a")
    ],
}  # fmt: skip
_disturbances = itertools.cycle(DISTURBANCES.values())
#: Patroni alone takes long, so it gets each fifth round.
_turns = itertools.cycle([True, False, False, False, False])


def set_up(bench: Bench) -> None:
    """A lab cannot go back from patroni to manual."""
    bench.play("lab_up", *FAST)
    bench.play("site", *FAST)


def host_lost(bench: Bench) -> Samples:
    before = _actions(bench)
    outage, rows = _lose(bench, [_ready(bench)["primary"]])
    [folder] = _actions(bench) - before
    lines = bench.lab.said("observer", "cat %s", f"{EVIDENCE}/{folder}/timeline.jsonl").splitlines()
    at = {event["kind"]: event["monotonic_ns"] / 1e9 for event in map(json.loads, lines)}
    return {
        "fast_failover_outage_seconds": outage,
        "fast_failover_rows": rows,
        "fast_failover_fence_seconds": at["fenced"] - at["claimed"],
    }


def host_lost_alone(bench: Bench) -> Samples:
    if not next(_turns):
        return {}
    switch = f"{CTL} edit-config --force --quiet --set fraiseql_resilience_fast_failover=%s"
    primary = _ready(bench)["primary"]
    _on(bench, "pg-b1", switch % "false")
    outage, rows = _lose(bench, [primary])
    _on(bench, "pg-b1", switch % "true")
    return {"fast_failover_outage_seconds": outage, "fast_failover_rows": rows}


def disturbed(bench: Bench) -> Samples:
    """Count every fence, also of a primary on which no client could commit."""
    hosts, before = _ready(bench), _actions(bench)
    addresses = {
        role: bench.lab.variable(name, "ansible_host") for role, name in {**hosts, "observer": "observer"}.items()
    }
    with Witness(bench.lab, bench.gateway(), interval=0.001) as witness:
        with contextlib.ExitStack() as undone:
            for role, begin, end in next(_disturbances):
                _on(bench, hosts.get(role, role), begin.format_map(addresses))
                undone.callback(_on, bench, hosts.get(role, role), end)
            time.sleep(DISTURBED_SECONDS)
        witness.await_acks(100, since=time.monotonic())
    return {"fast_failover_needless_fences": len(_actions(bench) - before)}


def switchover(bench: Bench) -> Samples:
    _ready(bench)
    return _stall(bench, lambda: bench.play("switchover", *FAST))


def switchover_alone(bench: Bench) -> Samples:
    hosts = _ready(bench)
    command = f"{CTL} switchover --force --candidate %s"
    return _stall(bench, lambda: bench.lab.said(hosts["primary"], command, hosts["near"]))


def span_regions(bench: Bench) -> None:
    subprocess.run([TOP / "scripts" / "debian_packages.sh", "vde-switch", "vde-wirefilter"], check=True)
    bench.play("lab_up", *ACROSS)
    bench.play("site", *ACROSS)


def region_lost(bench: Bench) -> Samples:
    home = [name for name in bench.lab.group("all") if bench.lab.variable(name, "resilience_region") == "a"]
    primary = _ready(bench, confirmers=2)["primary"]
    if primary not in home:
        bench.lab.said(primary, f"{CTL} switchover --force --candidate %s", min(home))
        _ready(bench, confirmers=2)
    with _far_away(bench, ["pg-b1", "store-b"]):
        outage, rows = _lose(bench, home)
    # A standby of the lost region may have more WAL than the new primary, which Patroni does not always notice.
    assert eventually(lambda: all(map(bench.lab.answers, home)), seconds=300)
    bench.play("rejoin", *ACROSS)
    return {"region_lost_sync_rows": rows, "region_lost_sync_outage_seconds": outage}


def disasters(bench: Bench) -> Samples:
    series = bench.folder / "disasters"
    given = " ".join(["-e", f"'{json.dumps(bench.identity())}'", *FAST])
    command = ["make", "drill", "ENGINE=patroni", "SCENARIO=disasters", f"LAB={given}"]
    subprocess.run([*command, f"RESILIENCE_LAB={bench.lab.directory}", f"RESILIENCE_EVIDENCE={series}"], check=False)
    [summary] = series.glob("*/summary.json")
    verdicts = by_scenario(json.loads(summary.read_text(encoding="utf-8"))["drills"])
    return {"patroni_disasters_passed": sum(verdict == "passed" for verdict in verdicts.values())}


@contextlib.contextmanager
def _far_away(bench: Bench, hosts: t.Sequence[str]) -> t.Iterator[None]:
    delay, name = TOP / "tests" / "soak" / "delay.sh", bench.identity()["lab_name"]
    argv = [delay, "link", name, str(ROUND_TRIP_MS // 2)]
    with subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as link:
        assert link.stdout and link.stdout.readline() == "ready\n"
        subprocess.run([delay, "behind", name, *(f"{name}-{host}" for host in hosts)], check=True)
        seconds = min(float(bench.lab.said("observer", "python3 -c %s %s", CONNECT, hosts[0])) for _once in range(3))
        assert ROUND_TRIP_MS <= 1000 * seconds < 2 * ROUND_TRIP_MS, f"a round trip takes {seconds} s"
        yield


def _stall(bench: Bench, move: t.Callable[[], object]) -> Samples:
    # The writer must not give up a transaction that the gateway holds.
    with Witness(bench.lab, bench.gateway(), patience=30) as witness:
        move()
        witness.await_acks(200, since=time.monotonic())
    return {
        "patroni_switchover_stall_seconds": witness.longest_gap(),
        "patroni_switchover_failed_transactions": witness.failed(),
    }


def _lose(bench: Bench, hosts: t.Sequence[str]) -> tuple[float, int]:
    """Cut the power of these hosts at one moment, and start them again. Returns the outage, and the lost rows."""
    lab = bench.lab
    with Witness(lab, bench.gateway()) as witness:
        # The loss must not always meet the same moment of Patroni's loop.
        time.sleep(random.uniform(0, 5))
        begin = time.monotonic()
        plugs = [lab.podman(name, "kill")[-1] for name in hosts]
        subprocess.run([*lab.podman(hosts[0], "kill")[:-1], *plugs], check=True, capture_output=True)
        witness.await_gap(begin)
        witness.await_acks(100, since=time.monotonic())
    known = dict(word.split("=") for word in bench.gateway().split())
    there = {int(row[0]) for row in lab.client("SELECT number FROM resilience.witness", **known).rows}
    for name in hosts:
        subprocess.run(lab.podman(name, "start"), check=True, capture_output=True)
        # SSH would wait on its connection to the earlier host.
        subprocess.run([*ssh(lab, name)[:-1], "-O", "exit", ssh(lab, name)[-1]], check=False, capture_output=True)
    _rearm(bench)
    # Each rewind keeps WAL, which would fill 57 GB in 60 rounds.
    for name in set(lab.members) - set(hosts):
        _on(bench, name, f"rm -rf {KEPT}/*/wal")
    return witness.longest_gap(), sum(attempt.number not in there for attempt in witness.acked())


def _rearm(bench: Bench) -> None:
    """As the playbook rejoin does, which takes much longer."""
    tls = "/etc/fraiseql-resilience/tls"
    login = f"--cacert {tls}/ca.crt --cert {tls}/host.crt --key {tls}/host.key --endpoints https://observer:2379"
    root = 'ETCDCTL_USER="root:$(cat /etc/fraiseql-resilience/etcd.password)"'
    bench.lab.said("observer", f"{root} etcdctl {login} del /service/lab/resilience-fenced")


def _ready(bench: Bench, confirmers: int = 1) -> dict[str, str]:
    """Wait until all members stream, and the observer would fence. Returns the members by role."""
    ask = "exec 3<>/dev/tcp/observer/8012 && printf ? >&3 && head -n 1 <&3"

    def look() -> dict[str, str] | None:
        told = json.loads(bench.lab.said("observer", "bash -c %s", ask))
        if told["obstacle"] or told["unheard"]:
            return None
        members = json.loads(_on(bench, "pg-b1", f"{CTL} list --format json"))
        order = ["Leader", "Sync Standby", "Replica"]
        members.sort(key=lambda one: order.index(one["Role"]))
        roles = [one["Role"] for one in members]
        whole = [one["State"] for one in members] == ["running", "streaming", "streaming"]
        names = dict(zip(("primary", "near", "far"), (one["Member"] for one in members), strict=False))
        return names if whole and roles.count("Sync Standby") == confirmers else None

    if found := eventually(look, seconds=400):
        return found
    raise RoundFailed("the cluster did not become healthy again")


def _actions(bench: Bench) -> set[str]:
    return set(bench.lab.said("observer", f"test ! -e {EVIDENCE} || ls {EVIDENCE}").split())


def _on(bench: Bench, host: str, command: str) -> str:
    """Run a command without the network."""
    argv = [*bench.lab.podman(host, "exec"), "sh", "-c", command]
    return subprocess.run(argv, check=True, capture_output=True, text=True, timeout=120).stdout

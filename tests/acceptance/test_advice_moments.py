# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the advice of errors that need a fault at one moment of a run."""

from __future__ import annotations

import contextlib
import re
import typing as t
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from advice_faults import both, changed, frozen, outside, person
from following import Case, Record, Scene, command, follow, followed, module, places, play, staged
from lab_hosts import Lab, eventually
from rounds import Bench

#: Lets psql wait before the last statement for a marker, until the file is removed.
SLOW_PSQL = r"""#!/bin/sh
case "$*" in *name=advice*) ;; *) exec /usr/bin/psql "$@" ;; esac
sed 's|^SELECT host(inet_server_addr|\\! touch /tmp/advice; while test -e /tmp/advice; do sleep 0.2; done\n&|' |
  /usr/bin/psql "$@"
"""
#: openssl runs as root, and pgBackRest does not. So WAL still reaches the store.
STORE_REFUSED = """table inet advice {{
  chain outgoing {{ type filter hook output priority 0; ip daddr {} meta skuid 0 drop; }}
}}"""


@contextlib.contextmanager
def switchover_between_statements(scene: Scene) -> t.Iterator[None]:
    def switch() -> None:
        assert eventually(lambda: scene.lab.on(scene.observer).file("/tmp/advice").exists, seconds=120)
        try:
            follow(scene, command(scene, play("switchover")))
        finally:
            scene.said("observer", "rm /tmp/advice")

    scene.sql("primary", "DELETE FROM resilience.marker WHERE name = 'advice'", "resilience")
    slow = changed(
        "observer", f"install /dev/stdin /usr/local/bin/psql <<'END'\n{SLOW_PSQL}END", "rm /usr/local/bin/psql"
    )
    with slow(scene), ThreadPoolExecutor(max_workers=1) as pool:
        switching = pool.submit(switch)
        yield
        switching.result()


@contextlib.contextmanager
def store_silent(scene: Scene) -> t.Iterator[None]:
    table = STORE_REFUSED.format(scene.lab.variable(scene.repository, "resilience_s3_address"))
    outside(scene, scene.far, "net", "nft", "-f", "-", stdin=table)
    try:
        yield
    finally:
        outside(scene, scene.far, "net", "nft", "delete", "table", "inet", "advice")


def timeline_unseen(scene: Scene) -> t.ContextManager[None]:
    """Only the primary finds the history of a newer timeline, until its switchover begins."""
    timeline = int(scene.lab.value(scene.primary, "SELECT pg_walfile_name(pg_current_wal_lsn())")[:8], 16)
    file = f"/var/lib/fraiseql-resilience/received-wal/{timeline + 1:08X}.history"
    return both(
        changed("primary", f"echo | install -D /dev/stdin {file}", f"rm -f {file}"),
        person("primary", f"until systemctl is-active resilience-demotion; do sleep 0.1; done; rm {file}"),
    )(scene)


@contextlib.contextmanager
def readers_waiting(scene: Scene) -> t.Iterator[None]:
    """Clients fill a pool for readers, and the standbys do not answer. As a stand-in, the pool uses the primary."""
    ini, reload = "/etc/pgbouncer/pgbouncer.ini", "systemctl reload pgbouncer"
    [gateway] = scene.lab.group("gateways")
    pool = r"s/^[*] *=\(.*\)/&\nresilience_readonly =\1 dbname=resilience pool_size=1/"
    words = f"{Bench(scene.lab, scene.folder).gateway()} dbname=resilience_readonly"
    with both(
        changed(gateway, f"sed -i.advice '{pool}' {ini}; {reload}", f"mv {ini}.advice {ini}; {reload}"),
        person("observer", f"while sleep 2; do psql -d '{words}' -c 'SELECT pg_sleep(20)' & done"),
        frozen("near"),
        frozen("far"),
    )(scene):
        health = f"curl -s http://{gateway}:8008/healthz"
        assert eventually(lambda: re.search("[5-9] clients wait for", scene.said("observer", health)), seconds=120)
        yield


CASES = (
    Case(switchover_between_statements, asks=(module("observer", "", "recovery_marker", name="advice", timeout=900),)),
    Case(store_silent, asks=(play("rotate_certificates"),)),
    Case(timeline_unseen, asks=(play("runbooks.split_brain.respond", "switchover"),)),
    Case(readers_waiting, asks=(
        play("runbooks.pool_exhausted.respond", "detect", gateway_readonly_databases=["resilience"]),
    )),
)  # fmt: skip


@pytest.mark.parametrize("case", CASES, ids=str)
def test_advice_leads_to_a_healthy_cluster(lab: Lab, tmp_path: Path, case: Case, record_property: Record) -> None:
    with staged(lab, tmp_path) as scene:
        record_property("advice", places(followed(scene, case)))

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults for the cases of test_advice*.py. Each one ends with its block, unless its text says otherwise."""

from __future__ import annotations

import contextlib
import fcntl
import os
import subprocess
import threading
import typing as t
from concurrent.futures import ThreadPoolExecutor

from following import Fault, Scene, named
from lab_hosts import eventually
from rounds import Bench

SSH_TABLE = """table inet advice {
  chain incoming { type filter hook input priority -300; tcp dport 22 reject with tcp reset; }
}"""
PROBE = "resilience-probe@probe.service"
REPLICATION_CHECK = {"ansible.builtin.include_role": {"name": "fraiseql.resilience.replication", "tasks_from": "check"}}


def outside(scene: Scene, host: str, namespace: str, *argv: str, stdin: str = "") -> None:
    """Run a program of this machine in a namespace of the host, as root. This needs no SSH."""
    asked = scene.lab.podman(host, "inspect", "--format", "{{.State.Pid}}")
    pid = subprocess.run(asked, check=True, capture_output=True, text=True, timeout=30).stdout.strip()
    become = [] if os.geteuid() == 0 else ["sudo", "-n"]
    entered = [*become, "nsenter", f"--{namespace}", "--pid", "--target", pid, "--", *argv]
    subprocess.run(entered, check=True, capture_output=True, text=True, timeout=30, input=stdin)


def both(*faults: Fault) -> Fault:
    """Several faults at the same time. The last one ends first."""

    @contextlib.contextmanager
    def together(scene: Scene) -> t.Iterator[None]:
        with contextlib.ExitStack() as stack:
            for fault in faults:
                stack.enter_context(fault(scene))
            yield

    return together


# Hosts ----------------------------------------------------------------------------------------------------------------


def ssh_refused(*hosts: str) -> Fault:
    """The hosts close every SSH connection. PostgreSQL still answers."""

    @contextlib.contextmanager
    def refused(scene: Scene) -> t.Iterator[None]:
        with contextlib.ExitStack() as stack:
            for host in (scene.names[host] for host in hosts):
                stack.callback(outside, scene, host, "net", "nft", "delete", "table", "inet", "advice")
                outside(scene, host, "net", "nft", "-f", "-", stdin=SSH_TABLE)
            yield

    return refused


def frozen(host: str) -> Fault:
    def still(scene: Scene) -> t.ContextManager[None]:
        return scene.lab.frozen(scene.names[host])

    return still


@contextlib.contextmanager
def unreachable_after_the_plan(scene: Scene) -> t.Iterator[None]:
    """The far standby closes SSH connections as soon as a playbook has started its probe clients."""
    over, fault = threading.Event(), ssh_refused("far")(scene)
    scene.said("observer", "systemctl stop %s", PROBE)

    def cut() -> None:
        eventually(lambda: over.is_set() or scene.runs("observer", PROBE), seconds=300)
        fault.__enter__()

    with ThreadPoolExecutor(max_workers=1) as pool:
        cutting = pool.submit(cut)
        try:
            yield
        finally:
            over.set()
            cutting.result()
            fault.__exit__(None, None, None)


def switched_on(host: str) -> Fault:
    """A person has switched the host on again. It stays on."""

    @contextlib.contextmanager
    def started(scene: Scene) -> t.Iterator[None]:
        name = scene.names[host]
        subprocess.run(scene.lab.podman(name, "start"), check=True, capture_output=True, timeout=60)

        def booted() -> bool:
            try:
                # The answer "degraded" has the exit code 1.
                return scene.lab.on(name).run("systemctl is-system-running --wait").rc in (0, 1)
            except RuntimeError:  # testinfra's error without an SSH connection
                return False

        assert eventually(booted, seconds=120)
        yield

    return started


def person(host: str, script: str, undo: str = "true") -> Fault:
    """A person or program runs a script on the host while a playbook runs."""

    @contextlib.contextmanager
    def working(scene: Scene) -> t.Iterator[None]:
        scene.said(host, "systemd-run --quiet --collect --unit=advice-person bash -c %s", script)
        try:
            yield
        finally:
            scene.lab.on(scene.names[host]).run("systemctl stop advice-person")
            scene.said(host, "bash -c %s", undo)

    return working


def changed(host: str, make: str, undo: str) -> Fault:
    """Run one script on the host, and another one at the end. Both know $data, the data directory."""

    @contextlib.contextmanager
    def made(scene: Scene) -> t.Iterator[None]:
        try:
            scene.said(host, "data=%s bash -euc %s", scene.data, make)
            yield
        finally:
            scene.said(host, "data=%s bash -euc %s", scene.data, undo)

    return made


def locked(host: str, path: str) -> Fault:
    """Another program holds the lock of this file."""
    hold = f"""mkdir -p $(dirname {path})
    systemd-run --quiet --collect --unit=advice-lock flock {path} sleep 600
    while flock --nonblock {path} true; do sleep 0.1; done"""
    return changed(host, hold, "systemctl stop advice-lock")


def run_elsewhere(lock: str) -> Fault:
    """Another playbook run on this machine holds a lock file in the evidence folder."""

    @contextlib.contextmanager
    def held(scene: Scene) -> t.Iterator[None]:
        path = scene.folder / "evidence" / lock
        path.parent.mkdir(parents=True, exist_ok=True)
        with path.open("w") as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            yield

    return held


# PostgreSQL -----------------------------------------------------------------------------------------------------------


def stopped(*hosts: str) -> Fault:
    """PostgreSQL is stopped, and stays so."""

    @contextlib.contextmanager
    def down(scene: Scene) -> t.Iterator[None]:
        for host in hosts:
            scene.said(host, "systemctl stop 'postgresql@*'")
        yield

    down.__name__ = f"{'_and_'.join(hosts)}_stopped"
    return down


def statement(host: str, make: str, undo: str, database: str = "postgres") -> Fault:
    @contextlib.contextmanager
    def made(scene: Scene) -> t.Iterator[None]:
        scene.sql(host, make, database)
        try:
            yield
        finally:
            scene.sql(host, undo, database)

    return made


def locked_out(role: str) -> Fault:
    """A PostgreSQL role may not log in. Its sessions end, but those of standbys go on."""
    sessions = f"FROM pg_stat_activity WHERE usename = '{role}' AND backend_type = 'client backend'"
    end = f"ALTER ROLE {role} NOLOGIN; SELECT pg_terminate_backend(pid) {sessions}"
    return statement("primary", end, f"ALTER ROLE {role} LOGIN")


@contextlib.contextmanager
def transaction_open(scene: Scene) -> t.Iterator[None]:
    """A client of the gateway runs a long statement."""
    sleeping = "FROM pg_stat_activity WHERE query = 'SELECT pg_sleep(601)'"
    words = Bench(scene.lab, scene.folder).gateway()
    scene.said(
        "observer", "systemd-run --quiet --collect --unit=advice-client psql -d %s -c 'SELECT pg_sleep(601)'", words
    )
    assert eventually(lambda: scene.sql("primary", f"SELECT pid {sleeping}"), seconds=20)
    try:
        yield
    finally:
        scene.lab.on(scene.observer).run("systemctl stop advice-client")
        scene.sql("primary", f"SELECT pg_terminate_backend(pid) {sleeping}")


# Settings -------------------------------------------------------------------------------------------------------------


def in_inventory(**variables: t.Any) -> Fault:
    """The inventory has these variables, until a person removes them."""

    @contextlib.contextmanager
    def written(scene: Scene) -> t.Iterator[None]:
        path = scene.lab.directory / "group_vars" / "lab" / "advice.json"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(named(scene, variables), encoding="utf-8")
        try:
            yield
        finally:
            path.unlink()

    return written


def in_unit(host: str, unit: str, line: str) -> Fault:
    """A service of systemd has one more line."""
    folder = f"/run/systemd/system/{unit}.service.d"
    return changed(
        host, f"mkdir -p {folder}; echo -e '[Service]\\n{line}' >{folder}/advice.conf; systemctl daemon-reload",
        f"rm {folder}/advice.conf; systemctl daemon-reload",
    )  # fmt: skip


def moved_away(host: str, path: str) -> Fault:
    return changed(host, f"mv {path} {path}.advice", f"rm -rf {path}; mv {path}.advice {path}")


def service_stopped(host: str, unit: str) -> Fault:
    return changed(host, f"systemctl stop {unit}", f"systemctl start {unit}")

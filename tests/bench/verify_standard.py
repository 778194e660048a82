# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure a verification at level standard, compared with a restore and the same checks by hand (raw_verify.sh).

Runs on this machine with a temporary cluster, without a lab: a verification only works on one host, and the lab's other
hosts would use the same processors. The cluster is stopped meanwhile, because a host that verifies runs no member.

The module backup_verify runs in its own process. The time includes imports and the removal of the copy. Both restore to
the same LSN from the same repository with the same process-max, without fsync, and count and hash the same tables. The
module also checks the WAL, the archive's history files and the configuration, which costs time. It saves time by
reading rows while pg_amcheck runs.

    .venv/bin/python tests/bench/verify_standard.py 1 5        one round of 1 GiB, five rounds; as root
"""

from __future__ import annotations

import contextlib
import json
import os
import shutil
import subprocess
import sys
import time
import typing as t
from pathlib import Path

import forecast_error
from restore_samples import PORT, SERVING, STANZA, Host, archived

TOP = Path(__file__).resolve().parents[2]
FOLDER = Path("/var/tmp/resilience-verify-bench")
#: Programs for the user postgres, who may have no access to this checkout.
PROGRAMS = (
    Path(__file__).with_name("raw_verify.sh"),
    Path(__file__).with_name("raw_content.sql"),
    TOP / "roles/pgbackrest/files/restore_wal.py",
)
#: MiB of WAL between the backup and the manifest.
WAL = 64
#: Timeout in seconds for one verification.
TIMEOUT = 1800.0
OWNER = "postgres"
BECOME = ("runuser", "-u", OWNER, "--")

Samples = dict[str, float]


class Own(Host):
    """The temporary cluster. Root controls it, and its programs run as the owner."""

    def run(self, *argv: str) -> str:
        return super().run(*BECOME, *argv)


def sized(gibibytes: int) -> t.Callable[[t.Any], None]:
    """Create a repository with a full backup of this size, WAL, and a manifest at its end. Then stop the cluster."""

    def make(_bench: t.Any = None) -> None:
        remove()
        forecast_error.on_this_machine(str(FOLDER))("make", json.dumps([[gibibytes, WAL]]))
        host = Own(FOLDER)
        host.start(FOLDER / "pg", SERVING)
        describe(host)
        note_content(host)
        answer = in_a_process("--manifest")
        archived(host)
        host.stop(FOLDER / "pg")
        (FOLDER / "target").write_text(answer["lsn"], encoding="ascii")

    return make


def describe(host: Host) -> None:
    """Write the member's descriptor. Its configuration is outside of its data directory, as on Debian."""
    for program in PROGRAMS:
        shutil.copy(program, FOLDER)
    etc = FOLDER / "etc"
    etc.mkdir()
    for name in ("postgresql.conf", "pg_hba.conf", "pg_ident.conf"):
        shutil.copy(FOLDER / "pg" / name, etc)
    member = {
        "name": "one", "stanza": STANZA, "bin_dir": str(host.bin), "data_dir": str(FOLDER / "pg"),
        "config_dir": str(etc), "socket_dir": str(FOLDER), "port": int(PORT), "os_user": OWNER,
    }  # fmt: skip
    (FOLDER / "member.json").write_text(json.dumps(member), encoding="utf-8")


def note_content(host: Host) -> None:
    """Record the content of the tables without the collection's code."""
    psql = [str(host.bin / "psql"), "-XAtq", "-h", str(FOLDER), "-p", PORT, "-f", f"{FOLDER}/raw_content.sql", "-d"]
    noted = "".join(f"{host.run(*psql, database)}\n" for database in ("postgres", "template1"))
    (FOLDER / "expected").write_text(noted, encoding="utf-8")


def remove(_bench: t.Any = None) -> None:
    if FOLDER.exists():
        forecast_error.on_this_machine(str(FOLDER))("remove")
        shutil.rmtree(FOLDER, ignore_errors=True)


def ours(gibibytes: int) -> t.Callable[[t.Any], Samples]:
    """One round of the module."""

    def take(_bench: t.Any = None) -> Samples:
        os.sync()
        begin = time.monotonic()
        answer = in_a_process("--verify")
        seconds = time.monotonic() - begin
        demand_passed(answer, (FOLDER / "target").read_text(encoding="ascii"))
        told(answer["seconds"])
        return {figure(gibibytes): seconds}

    return take


def by_hand(gibibytes: int) -> t.Callable[[t.Any], Samples]:
    """One round of the same by hand."""

    def take(_bench: t.Any = None) -> Samples:
        os.sync()
        target = (FOLDER / "target").read_text(encoding="ascii")
        argv = [*BECOME, f"{FOLDER}/raw_verify.sh", str(FOLDER), target]
        done = subprocess.run(argv, capture_output=True, text=True, timeout=TIMEOUT, cwd="/", check=False)
        if done.returncode:
            raise AssertionError(f"the verification by hand ended with {done.returncode}: {done.stderr[-1500:]}")
        parts = dict(zip(("restore", "replay", "checks", "total"), map(float, done.stdout.split()), strict=True))
        told(parts)
        return {figure(gibibytes): parts["total"]}

    return take


def figure(gibibytes: int) -> str:
    """Only one size is recorded."""
    return "verify_standard_1gb_seconds" if gibibytes == 1 else f"{gibibytes} GiB"


def demand_passed(answer: t.Mapping[str, t.Any], target: str) -> None:
    """Require that the verification passed, and used the expected target."""
    bad = [check for check in answer["checks"] if check["verdict"] != "passed"]
    if answer["verdict"] != "passed" or bad or answer["target"] != {"type": "lsn", "value": target}:
        raise AssertionError(f"a good backup was judged otherwise: {answer['verdict']}, {answer['target']}, {bad}")


def told(seconds: t.Mapping[str, float]) -> None:
    forecast_error.say("    " + ", ".join(f"{name} {value:.2f} s" for name, value in seconds.items()))


def in_a_process(verb: str) -> dict[str, t.Any]:
    """Run a module in its own process, as Ansible does. Returns its result."""
    argv = [sys.executable, str(Path(__file__).resolve()), verb]
    done = subprocess.run(argv, capture_output=True, text=True, timeout=TIMEOUT, check=False)
    if done.returncode:
        raise AssertionError(f"{verb} ended with {done.returncode}: {done.stderr[-1500:]}")
    return t.cast("dict[str, t.Any]", json.loads(done.stdout))


def take_manifest() -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
    from ansible_collections.fraiseql.resilience.plugins.modules import content_manifest

    os.environ["PGBACKREST_CONFIG"] = str(FOLDER / "pgbackrest.conf")
    params = defaults(content_manifest) | {"descriptor": str(FOLDER / "member.json")}
    return t.cast("dict[str, t.Any]", content_manifest.act(params, check_mode=False, run=command.run))


def verify() -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import scratch
    from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
    from ansible_collections.fraiseql.resilience.plugins.modules import backup_verify

    scratch.STATE = FOLDER / "state"
    params = defaults(backup_verify) | {
        "stanza": STANZA, "directory": str(FOLDER / "scratch"), "configuration": str(FOLDER / "pgbackrest.conf"),
        "restore_command": f"{FOLDER}/restore_wal.py", "bin_dir": str(Host(FOLDER).bin),
    }  # fmt: skip
    return backup_verify.act(params, check_mode=False, run=command.run)


def defaults(module: t.Any) -> dict[str, t.Any]:
    return {name: option.get("default") for name, option in module.argument_spec().items()}


def here(gibibytes: int, count: int) -> None:
    with contextlib.ExitStack() as stack:
        stack.callback(remove)
        sized(gibibytes)()
        for _round in range(count):
            for whose, take in (("ours", ours(gibibytes)), ("by hand", by_hand(gibibytes))):
                forecast_error.say(f"{whose}: {take(None)}")


if __name__ == "__main__":
    if sys.argv[1] in ("--verify", "--manifest"):
        print(json.dumps(verify() if sys.argv[1] == "--verify" else take_manifest()))
    else:
        here(int(sys.argv[1]), int(sys.argv[2]) if len(sys.argv) > 2 else 1)

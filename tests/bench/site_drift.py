# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Change a lab by hand, and count the changes that the next ``site`` repairs.

Each change has its own run. Otherwise one change that is found would start the role that repairs the others.
"""

from __future__ import annotations

import shlex
import subprocess
import time
import typing as t

from rounds import Bench, RoundFailed, Samples

OWN, PROGRAMS = "/etc/fraiseql-resilience", "/usr/local/lib/fraiseql-resilience"
UNITS, CONFIG = "/etc/systemd/system", "$(echo /etc/postgresql/*/main)"


class Change(t.NamedTuple):
    #: primary, standby, or a host of the lab.
    host: str
    made: str
    #: Its output shows the change.
    look: str
    #: The package that the repair installs.
    package: str = ""


def of_file(host: str, path: str, command: str) -> Change:
    return Change(host, f"{command} {path}", f"stat -c '%a %U %G %F' {path}; sha256sum {path}")


def of_unit(host: str, unit: str, verb: str) -> Change:
    return Change(host, f"systemctl {verb} {unit}", f"systemctl show -p ActiveState,UnitFileState {unit}")


def of_package(host: str, name: str) -> Change:
    return Change(host, f"dpkg --remove {name}", f"dpkg-query -Wf '${{Status}}' {name}", name)


def of_database(made: str, look: str, database: str = "postgres") -> Change:
    psql = f"cd / && runuser -u postgres -- psql -XAtq -d {database} -c "
    return Change("primary", psql + shlex.quote(made), psql + shlex.quote(look))


def of_role(role: str, change: str, look: str) -> Change:
    return of_database(f"ALTER ROLE {role} {change}", f"SELECT {look} FROM pg_authid WHERE rolname = '{role}'")


CHANGES = {
    "a package is removed": of_package("observer", "pgbouncer"),
    "a role cannot log in": of_role("resilience_monitor", "NOLOGIN", "rolcanlogin"),
    "a role has no password": of_role("resilience_monitor", "PASSWORD NULL", "rolpassword IS NULL"),
    "a role may replicate": of_role("resilience_probe", "REPLICATION", "rolreplication"),
    "a right is revoked": of_database(
        "REVOKE pg_monitor FROM resilience_monitor", "SELECT pg_has_role('resilience_monitor', 'pg_monitor', 'member')"
    ),
    "the observer's description is damaged": of_file("observer", f"{OWN}/observer.json", "echo , >>"),
    "a service is stopped": of_unit("observer", "pgbouncer.service", "stop"),
    "a service is disabled": of_unit("standby", "pgbackrest.service", "disable"),
    "a timer is stopped": of_unit("repo-a", "resilience-backup-metrics.timer", "stop"),
    "a socket is disabled": of_unit("standby", "resilience-health.socket", "disable"),
    "a setting is edited": of_file("standby", f"{CONFIG}/conf.d/resilience.conf", "echo 'work_mem = 5MB' >>"),
    "pg_hba.conf has one more line": of_file("primary", f"{CONFIG}/pg_hba.conf", "echo 'local all x trust' >>"),
    "a configuration is deleted": of_file("repo-a", "/etc/pgbackrest.conf", "rm"),
    "a password file is readable by all": of_file("standby", f"{OWN}/replication.pgpass", "chmod 644"),
    "a key has another owner": of_file("observer", f"{OWN}/tls/host.key", "chown nobody"),
    "a certificate is empty": of_file("repo-a", f"{OWN}/tls/ca.crt", ": >"),
    "a directory is writable by all": of_file("standby", PROGRAMS, "chmod 777"),
    "a directory is deleted": of_file("repo-a", "/var/log/pgbackrest", "rm -r"),
    "a program is edited": of_file("standby", f"{PROGRAMS}/restore_wal.py", "echo '# edited' >>"),
    "a program is not executable": of_file("primary", f"{PROGRAMS}/stop_when_drained.py", "chmod -x"),
    "a unit is edited": of_file("repo-a", f"{UNITS}/pgbackrest.service", "echo Nice=5 >>"),
    "a drop-in is deleted": of_file("standby", f"$(echo {UNITS}/postgresql@*.d)/resilience.conf", "rm"),
    "HAProxy's file is edited": of_file("observer", "/etc/haproxy/haproxy.cfg", "echo '# edited' >>"),
}


def repaired(bench: Bench) -> Samples:
    bench.play("site")
    return {"site_drift_repaired": sum(is_repaired(bench, name, change) for name, change in CHANGES.items())}


def made(_bench: Bench) -> Samples:
    return {"site_drift_repaired": len(CHANGES)}


def is_repaired(bench: Bench, name: str, change: Change) -> bool:
    lab = bench.lab
    host = {"primary": lab.primary, "standby": lab.standbys[0]}.get(change.host, change.host)

    def look() -> str:
        return lab.said(host, f"({change.look}) 2>&1 || true")

    if change.package:
        cache_package(bench, host, change.package)
    before = look()
    lab.said(host, change.made)
    if look() == before:
        raise RoundFailed(f"the change has no effect: {name}")
    _said, begin = bench.play("site", may_fail=True)
    found = look() == before
    print(f"  {name}: {'repaired' if found else 'NOT repaired'} after {time.monotonic() - begin:.0f} s", flush=True)
    if not found:
        bench.play("site", "-e", "resilience_site_mode=full")
    return found


def cache_package(bench: Bench, host: str, name: str) -> None:
    """A stand-in for a mirror, which no host of a lab reaches: apt finds the package in its cache, and fresh lists."""
    url, file = shlex.split(bench.lab.said(host, "apt-get download --print-uris %s", name))[:2]
    subprocess.run(["/usr/lib/apt/apt-helper", "-qq", "download-file", url, bench.folder / file], check=True)
    *copy, container = bench.lab.podman(host, "cp")
    subprocess.run([*copy, bench.folder / file, f"{container}:/var/cache/apt/archives/"], check=True)
    bench.lab.said(host, "touch /var/lib/apt/lists")

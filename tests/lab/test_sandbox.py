# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run forbidden commands in the sandbox of each service. systemd must block them."""

from __future__ import annotations

import re
import typing as t

import pytest
from lab_hosts import Lab

#: Settings of a unit that define its sandbox.
CONFINING = re.compile(
    r"^(?:User|Group|SupplementaryGroups|CapabilityBoundingSet|LockPersonality|NoNewPrivileges|ReadWritePaths"
    r"|(?:Private|Protect|RestrictA|RestrictN|RestrictR|RestrictS|SystemCall)\w+)=.*",
    re.MULTILINE,
)
#: Accessible to all users, so that only a sandbox can block it: two directories, and a setuid program.
OPEN = """
install -d -m 0777 /etc/lab-sandbox /home/lab-sandbox
install -D -m 4755 /usr/bin/grep /usr/local/lib/lab-sandbox/grep
"""
CLOSE = "rm -rf /etc/lab-sandbox /home/lab-sandbox /usr/local/lib/lab-sandbox"
#: Prints which attempts succeeded. If the last digit of CapEff is odd, the program has CAP_CHOWN.
TRY = """
mktemp -p /etc/lab-sandbox >/dev/null 2>&1 && echo etc
mktemp -p /home/lab-sandbox >/dev/null 2>&1 && echo home
/usr/local/lib/lab-sandbox/grep -q 'CapEff.*[13579bdf]$' /proc/self/status && echo gains
true
"""
#: By group of hosts: services of other packages for which the collection configures a sandbox.
ADOPTED = {
    "members": ["pgbackrest.service"],
    "repositories": ["pgbackrest.service"],
    "gateways": ["haproxy.service", "pgbouncer.service"],
    "stores": ["minio.service"],
}
#: What a service is for.
NEEDED = {
    # It puts configuration files back, as their owners. Only a trial of a change installs it.
    "resilience-configuration.service": {"etc", "gains"},
    # It has no sandbox: see the limits in SECURITY.md.
    "resilience-keep-rows@.service": {"etc", "home", "gains"},
}


@pytest.fixture(scope="module", params=["members", "repositories", "gateways", "stores"])
def host(lab: Lab, request: pytest.FixtureRequest) -> t.Iterator[tuple[str, list[str]]]:
    """The first host of each group, and the names of the collection's services there."""
    name = lab.group(request.param)[0]
    listed = lab.said(name, "systemctl list-unit-files --plain --no-legend --type=service")
    units = [line.split()[0] for line in listed.splitlines() if line.startswith("resilience-")] + ADOPTED[request.param]
    lab.said(name, OPEN)
    yield name, units
    lab.said(name, CLOSE)


def possible(lab: Lab, host: str, settings: t.Iterable[str]) -> set[str]:
    """Return what a service with these settings can do."""
    run = ["systemd-run", "--quiet", "--collect", "--wait", "--pipe", *(f"--property={one}" for one in settings)]
    command = [*run, "/bin/sh", "-c", TRY]
    return set(lab.said(host, " ".join(["%s"] * len(command)), *command).split())


def can_confine(lab: Lab, host: str) -> bool:
    """Whether systemd has CAP_SYS_ADMIN. In a container without it, systemd cannot protect the file system."""
    bounding = lab.said(host, "sed -n 's/^CapBnd:\\t//p' /proc/1/status")
    return bool(int(bounding, 16) >> 21 & 1)


def test_the_sandbox_of_each_service_blocks_other_work(lab: Lab, host: tuple[str, list[str]]) -> None:
    name, units = host
    assert possible(lab, name, ["User=nobody"]) == {"etc", "home", "gains"}, "the trial itself does not work"
    refused = {"etc", "home", "gains"} if can_confine(lab, name) else {"gains"}
    found = {}
    for unit in units:
        settings = CONFINING.findall(lab.said(name, "systemctl cat %s", unit))
        found[unit] = possible(lab, name, settings) & (refused - NEEDED.get(unit, set()))
    assert not any(found.values()), found

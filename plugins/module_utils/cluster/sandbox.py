# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The systemd settings that confine the services of the collection."""

from __future__ import annotations

import typing as t

#: MemoryDenyWriteExecute is missing, because PostgreSQL's JIT compiler and Python's ctypes need memory that is both
#: writable and executable.
SETTINGS = {
    "CapabilityBoundingSet": "",
    "LockPersonality": "true",
    "NoNewPrivileges": "true",
    "ProtectControlGroups": "true",
    # Not hidden: a repository, a tablespace or pg_wal may be in /home, also behind a link.
    "ProtectHome": "read-only",
    "ProtectKernelLogs": "true",
    "ProtectKernelModules": "true",
    "ProtectKernelTunables": "true",
    "ProtectSystem": "strict",
    # getaddrinfo() reads the host's own addresses through AF_NETLINK.
    "RestrictAddressFamilies": "AF_INET AF_INET6 AF_NETLINK AF_UNIX",
    "RestrictNamespaces": "true",
    "RestrictRealtime": "true",
    "RestrictSUIDSGID": "true",
    "SystemCallArchitectures": "native",
    "SystemCallErrorNumber": "EPERM",
    # With capset:0, capset succeeds and does nothing. If capset is allowed, systemd 257 needs CAP_SYS_ADMIN to start a
    # service with a filter and a user, and fails with 217/USER in a container. If capset fails, setpriv fails, too.
    "SystemCallFilter": "~@clock @cpu-emulation @debug @module @mount @obsolete @raw-io @reboot @swap capset:0",
}


def lines(writes: t.Sequence[str], changed: t.Mapping[str, str] | None = None) -> list[str]:
    """The settings for a service that writes only to these directories."""
    settings = {**SETTINGS, **(changed or {})}
    if writes:
        # "-" ignores a missing directory. The program reports it, while systemd would only say 226/NAMESPACE.
        settings["ReadWritePaths"] = " ".join(f"-{path}" for path in dict.fromkeys(writes))
    return [f"{name}={value}" for name, value in settings.items()]

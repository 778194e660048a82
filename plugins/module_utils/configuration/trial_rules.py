# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state of a configuration change, from what its tasks have recorded on each host. Pure."""

from __future__ import annotations

import typing as t
from collections.abc import Collection, Mapping

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.layout_rules import Layout

#: The variables of one host.
Results = Mapping[str, t.Any]

WITHOUT_TRIAL: t.Final = (
    " If the change is correct but needs the later steps of site, run site with -e resilience_site_trial=false"
)


def order(layout: Layout, members: Collection[str], primary: str | None) -> list[str]:
    """Standbys, gateways, other hosts, the primary, and last the application, which may need the new settings."""
    others = [
        host
        for host in (*layout["repository_hosts"], *layout["observers"], *layout["etcd"])
        if host not in layout["applications"]
    ]
    before = [host for host in (*sorted(members), *layout["gateways"], *others) if host != primary]
    return list(dict.fromkeys([*before, *filter(None, [primary]), *layout["applications"]]))


def state(hosts: Mapping[str, Results], answering: Collection[str], playbook: str) -> dict[str, t.Any]:
    """What the next task must know.

    :param hosts: all hosts of the change.
    :param answering: those that are still in the play.
    :return: ``lost`` hosts; ``refused``, the reasons to undo the change; ``tried``, the hosts that have the new files;
        ``changed_files`` on them; ``incomplete``, hosts with roles that only site sets up; and by host, ``differs``
        from the inventory and the ``checks`` for the evidence.
    """
    lost = [name for name in hosts if name not in answering]
    refused = [host["configure_refused"] for host in hosts.values() if "configure_refused" in host]
    refused += [f"{name} does not answer" for name in lost]
    kept = [
        name for name, host in hosts.items() if name in answering and "changed_files" in host.get("configure_kept", {})
    ]
    failure = _failure(refused, kept, lost, playbook)
    return {
        "lost": lost,
        "refused": refused,
        "tried": [name for name, host in hosts.items() if "configure_checked" in host],
        "changed_files": [file for host in hosts.values() for file in _files(host, "configure_checked")],
        "incomplete": [name for name, host in hosts.items() if host.get("configure_missing")],
        "differs": {name: name in lost or _differs(host) for name, host in hosts.items()},
        "checks": {name: _check(name, _files(host, "configure_held"), failure) for name, host in hosts.items()},
    }


def _failure(refused: list[str], kept: list[str], lost: list[str], playbook: str) -> str:
    if refused and kept:
        return (
            f"The new configuration stays on {', '.join(kept)}, but {', '.join(lost)} did not confirm it, and may undo"
            " it. Run this playbook again"
        )
    undone = f"The hosts have their old configuration, because the change failed on {'; '.join(refused)}"
    return undone + (WITHOUT_TRIAL if playbook == "site" else "") if refused else ""


def _check(name: str, files: list[str], failure: str) -> dict[str, str]:
    success = f"{name} uses its new configuration: {', '.join(files)}" if files else f"{name} had nothing to change"
    return {
        "name": f"configuration_of_{name}",
        "verdict": "failed" if failure else "passed",
        "reason": failure or success,
    }


def _differs(host: Results) -> bool:
    # A member that has not listed its settings may have any.
    unexpected = "postgresql" in host.get("configure_roles", ()) and host.get("configure_listed", {}).get(
        "unexpected", True
    )
    written = host.get("ansible_facts", {}).get("resilience_differs")
    return bool("configure_refused" in host or host.get("configure_missing") or unexpected or written)


def _files(host: Results, result: str) -> list[str]:
    return list(host.get(result, {}).get("changed_files", ()))

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Get the result of status or verify for one cluster of a fleet. Control node only."""

from __future__ import annotations

import json
import typing as t
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import bundle
from ansible_collections.fraiseql.resilience.plugins.module_utils.fleet import fleet_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.fleet.fleet_rules import Attention, Entry
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.steps import Prepared, Steps, events

#: What playbooks/tasks/status/read_status.yml registers.
REGISTERED: t.Final = "status_read"
NOT_RUN: t.Final = "Ansible ran no task on this host. --limit may exclude it"


def status(cluster: str, hosts: Mapping[str, Sequence[str]], hostvars: Mapping[str, t.Any]) -> Entry:
    """The status that earlier plays have registered on the cluster's first observer."""
    first = hosts["observers"][0]
    ready = hostvars[first].get("ready", {"msg": f"{first}: {NOT_RUN}"})
    errors = list(_errors(hosts, hostvars))
    if "status" not in ready:
        return fleet_rules.unread("status", cluster, dict.fromkeys([ready["msg"], *errors]))
    for host in hosts["observers"]:
        seen = hostvars[host].get(REGISTERED, {}).get("cluster", {}).get("cluster", cluster)
        if seen != cluster:
            return fleet_rules.unread("status", cluster, [f"{host} observes the cluster {seen}, not {cluster}"])
    return fleet_rules.of_status(ready["status"], ready["screen"], errors)


def _errors(hosts: Mapping[str, Sequence[str]], hostvars: Mapping[str, t.Any]) -> Iterator[str]:
    """Why hosts gave no answer, or only a part of it."""
    for host in dict.fromkeys([*hosts["observers"], *hosts["backups"]]):
        answer = hostvars[host].get(REGISTERED, {"msg": NOT_RUN})
        for problem in answer.get("problems", [answer.get("msg", "no answer")]):
            yield f"{host}: {str(problem).removeprefix('Task failed: ')}"


def verification(cluster: str, steps: Steps, seconds: int, *, check: bool) -> Entry:
    """Run the playbook verify as a process of its own, because a run of Ansible has only one open evidence folder."""
    ran = steps.run(Prepared("fraiseql.resilience.verify", {"resilience_cluster": cluster}, check, seconds, looks=True))
    told = list(events(ran.told))
    errors = [] if ran.found.outcome == "success" else list(ran.found.said) or ["the playbook verify failed"]
    if check and not errors:
        plan = [str(one["said"]) for one in told if one["kind"] == "shown"]
        return Entry(cluster, Verdict.UNKNOWN, Attention.PLANNED, details=plan)
    answers = [one["result"] for one in told if one["kind"] == "answer"]
    folder = next((one["path"] for one in answers if one.get("joined") is False), None)
    if folder is None or not bundle.Bundle(Path(folder)).sealed:
        advised = next((one["next_command"] for one in reversed(answers) if "next_command" in one), None)
        reasons = [error.removesuffix(f" {advised}") for error in errors] or ["the playbook verify left no report"]
        return replace(fleet_rules.unread("verify", cluster, reasons), next_command=advised)
    report = json.loads(Path(folder, bundle.REPORT).read_bytes())
    return replace(fleet_rules.of_verification(report, errors), evidence=folder)

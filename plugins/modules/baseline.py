#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module baseline: computes the usual duration of a check from the samples of this host's health agent."""

from __future__ import annotations

DOCUMENTATION = r"""
module: baseline
short_description: Compute the usual duration of a check for each hour of the week
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - The health agent records how long its checks C(latency) and C(heartbeat) take. The module computes a baseline from
    these samples, with the median, the 95th and 99th percentile, and the number of samples for each hour of the week in
    UTC. The agent then derives its limits from the baseline, without a restart.
  - Only O(rebase=true) replaces an existing baseline. The old one stays beside the new one, with its version in the
    file name.
  - With too few samples, the module fails and changes nothing.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  check_mode:
    support: full
  diff_mode:
    support: full
    details: The 95th percentile of each hour, before and after.
  idempotent:
    support: partial
    details: With O(rebase=true), each run makes a new version.
options:
  check:
    description: Name of the check in C(health_checks).
    type: str
    required: true
  weeks:
    description: Age in weeks of the oldest samples that count.
    type: int
    default: 4
  masked:
    description: >-
      Incidents, each with C(begin_utc) and C(end_utc) in ISO 8601. The module ignores records of samples that overlap
      an incident.
    type: list
    elements: dict
    default: []
  least_samples:
    description: >-
      Samples that an hour of the week needs. With fewer, it has no baseline, and the check's own limits apply.
    type: int
    default: 1000
  least_hours:
    description: Number of hours that need enough samples. With fewer, the module makes no baseline.
    type: int
    default: 24
  rebase:
    description: Whether to replace an existing baseline.
    type: bool
    default: false
  directory:
    description: Directory with the agent's samples. It has a subdirectory for each check.
    type: path
    default: /var/lib/fraiseql-resilience-latencies
seealso:
  - module: fraiseql.resilience.availability_record
"""

EXAMPLES = r"""
- name: Compute a baseline without the samples of a failover
  fraiseql.resilience.baseline:
    check: latency
    masked:
      - {begin_utc: "2026-11-26T18:00:00Z", end_utc: "2026-11-26T18:20:00Z"}
"""

RETURN = r"""
version:
  description: Version of the baseline. Each rebase adds 1.
  returned: success
  type: int
  sample: 1
hours:
  description: >-
    Usual durations in seconds and the number of samples, by hour of the week. Hour 0 is Monday 00:00 to 01:00 UTC.
  returned: success
  type: dict
  sample: {"9": {"samples": 14400, "p50": 0.0003, "p95": 0.0007, "p99": 0.002}}
masked_samples:
  description: Number of samples that were ignored because of incidents.
  returned: success
  type: int
problems:
  description: Messages about samples that cannot be read.
  returned: success
  type: list
  elements: str
"""

import time
import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import records
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.records_rules import DAY, moment
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    ResilienceError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.health import baseline_rules, latencies
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe import journal

Answer = dict[str, t.Any]


def argument_spec() -> dict[str, t.Any]:
    return {
        "check": {"type": "str", "required": True},
        "weeks": {"type": "int", "default": 4},
        "masked": {"type": "list", "elements": "dict", "default": []},
        "least_samples": {"type": "int", "default": 1000},
        "least_hours": {"type": "int", "default": 24},
        "rebase": {"type": "bool", "default": False},
        "directory": {"type": "path", "default": str(latencies.FOLDER)},
    }


def act(params: Answer, *, check_mode: bool, now: float) -> Answer:
    folder = Path(params["directory"]) / params["check"]
    demand_known(folder, params["check"])
    path = folder / latencies.BASELINE
    before = latencies.read(path)
    if before is not None and not params["rebase"]:
        return told(before, changed=False)
    kept = journal.read(folder)
    found = baseline_rules.summed(kept.records, now - params["weeks"] * 7 * DAY, spans(params["masked"]))
    after = baseline_rules.made(
        found,
        least_samples=params["least_samples"],
        least_hours=params["least_hours"],
        version=1 + (0 if before is None else int(before.get("version", 0))),
        now=now,
    )
    if not check_mode:
        if before is not None:
            records.replace(folder / f"baseline-{before.get('version', 0)}.json", before)
        records.replace(path, after)
    answer = told(after, changed=True, problems=[*kept.problems, *found.problems])
    return {**answer, "diff": {"before": shown(before), "after": shown(after)}}


def demand_known(folder: Path, check: str) -> None:
    """
    :raises RefusedError: this host has no samples of the check.
    """
    if folder.is_dir():
        return
    known = sorted(one.name for one in folder.parent.iterdir()) if folder.parent.is_dir() else []
    raise RefusedError(
        f"the health agent on this host has no measurements of the check {check}",
        possible=", ".join(known) or "none: the agent has no check with a baseline",
        next_step="choose one of these checks; if the health agent does not run here, run the playbook site",
        next_playbook="site",
    )


def spans(masked: t.Sequence[Answer]) -> list[baseline_rules.Span]:
    """
    :raises InputError: an incident has no valid begin or end.
    """
    found = []
    for one in masked:
        begin, end = moment(one, "begin_utc"), moment(one, "end_utc")
        if begin is None or end is None or end < begin:
            raise InputError(
                "an incident needs the times begin_utc and end_utc, and end_utc must not be before begin_utc",
                given=one,
                possible="times such as 2026-11-26T18:00:00Z",
            )
        found.append((begin, end))
    return found


def told(one: Answer, *, changed: bool, problems: t.Sequence[str] = ()) -> Answer:
    known = {name: one.get(name) for name in ("version", "hours", "masked_samples")}
    return {"changed": changed, **known, "problems": list(problems)}


def shown(one: Answer | None) -> str:
    """The baseline as text for a diff, one line for each hour."""
    hours = {} if one is None else one.get("hours", {})
    return "".join(f"hour {hour}: p95 {usual['p95']} s of {usual['samples']}\n" for hour, usual in hours.items())


def main() -> None:
    set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**act(module.params, check_mode=module.check_mode, now=time.time()))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module history_info; module_utils/recovery/history_rules.py judges its results."""

from __future__ import annotations

DOCUMENTATION = r"""
module: history_info
short_description: Find histories that the primary does not have
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
description:
  - Without O(primary), the module runs on the primary. It reads its history, and the newest timeline of each
    repository. A repository that does not answer costs eight seconds.
  - With O(primary), it runs on another member or on the repository host. It reports whether the member, or
    pg_receivewal, has a history of its own. PostgreSQL may be down.
  - P(fraiseql.resilience.history_problem#filter) judges the results.
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.internal
options:
  primary:
    description: RV(primary), as the module returned it on the primary.
    type: dict
  descriptor:
    description: JSON file that describes the member on this host.
    type: path
    default: /etc/fraiseql-resilience/member.json
  repository_descriptor:
    description: JSON file that describes the repository on this host.
    type: path
    default: /etc/fraiseql-resilience/repository.json
"""

EXAMPLES = r"""
- name: Read the primary's history
  fraiseql.resilience.history_info:
  delegate_to: pg-a1
  register: history

- name: Compare a member with it
  fraiseql.resilience.history_info:
    primary: "{{ history.primary }}"
  delegate_to: pg-a2
"""

RETURN = r"""
witnesses:
  description:
    - Each has a name, a kind (member, receiver, repository), a timeline, and the number of commits on its own history.
    - The timeline of a repository that does not answer is null. So are commits that cannot be counted.
  returned: success
  type: list
  elements: dict
  sample: [{name: pg-a2, kind: member, timeline: 10, commits: 500}]
primary:
  description: The primary's name, system_id, timeline and history.
  returned: without O(primary)
  type: dict
unwaited:
  description: The roles and databases with C(synchronous_commit) off or local. Their commits wait for no standby.
  returned: without O(primary)
  type: list
  elements: str
  sample: [role batch in database shop]
accepted:
  description: By timeline, why a failover to this member, or its restore, was allowed to lose that timeline's end.
  returned: with O(primary)
  type: dict
  sample: {"9": region a is dark}
set_aside:
  description: What M(fraiseql.resilience.rejoin) has set aside on this member, and what has no signed verdict yet.
  returned: with O(primary)
  type: list
  elements: dict
forks:
  description: WAL positions after which pg_receivewal has moved WAL away that no primary has.
  returned: with O(primary)
  type: list
  elements: str
"""

import typing as t
from dataclasses import asdict
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    armed,
    history_facts,
    received_wal,
    receiver_fork,
    rejoin,
    serving_facts,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.history_rules import RECEIVER, Witness
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.rejoin_rules import Source
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.recovery_end import TimelineSwitch


def of_primary(member: dict[str, t.Any]) -> dict[str, t.Any]:
    source = history_facts.own(member, run)
    return {
        "primary": {**source._asdict(), "history": [asdict(one) for one in source.history]},
        "witnesses": [one._asdict() for one in history_facts.repositories(member, source.system_id, run)],
        "unwaited": serving_facts.unwaited(member, run=run),
    }


def of_member(descriptor: str, source: Source) -> Witness | None:
    member = armed.member(descriptor) if Path(descriptor).exists() else None
    if member is None or member["name"] == source.name:
        return None
    try:
        return rejoin.witness(member, rejoin.look(member, run=run), source, run=run)
    except UnknownError:
        return None  # The module rejoin refuses this member, and the others can still rejoin.


def of_receiver(descriptor: str, source: Source) -> tuple[Witness | None, list[str]]:
    receiver = received_wal.receiver(received_wal.describe(descriptor)) if Path(descriptor).exists() else None
    if receiver is None or not receiver.directory.exists():
        return None, []
    with owned_files.as_owner(receiver.directory / "segment", reading=True):
        timeline, forks = receiver_fork.ahead(receiver.directory, source), receiver_fork.forks(receiver.directory)
    return Witness(receiver.name, RECEIVER, timeline) if timeline else None, forks


def act(given: dict[str, t.Any]) -> dict[str, t.Any]:
    if given["primary"] is None:
        return of_primary(armed.member(given["descriptor"]))
    source = Source(**{**given["primary"], "history": [TimelineSwitch(**one) for one in given["primary"]["history"]]})
    receiver, forks = of_receiver(given["repository_descriptor"], source)
    found = (of_member(given["descriptor"], source), receiver)
    return {
        "witnesses": [one._asdict() for one in found if one is not None],
        "forks": forks,
        "accepted": history_facts.accepted(source),
        "set_aside": rejoin.unreported(),
    }


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "primary": {"type": "dict"},
            "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/member.json"},
            "repository_descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/repository.json"},
        },
        supports_check_mode=True,
    )
    try:
        result = act(module.params)
    except ResilienceError as error:
        module.fail_json(**error.as_result())
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module s3_repository_restore; module_utils/repository/object_versions_rules.py plans, and s3.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: s3_repository_restore
short_description: Recover a deleted or overwritten repository from a versioned bucket
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Returns each object of the repository to its state before O(before). If a delete marker hides the right version, the
    module removes the marker. If the object was overwritten, the module copies the right version over it.
  - An object that is newer than O(before) keeps what pgBackRest first wrote. The cluster may have archived WAL while
    the repository was being destroyed.
  - The module never deletes a version. If O(before) was wrong, run it again with another time.
  - Works with every version of pgBackRest. From 2.54 on, pgBackRest itself can restore a cluster from such a bucket
    with C(repo-target-time). That needs no key with write access.
  - If a run is interrupted, the next one continues it. Revoke the stolen key first, because this module cannot block
    it.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.s3
  - fraiseql.resilience.internal
options:
  before:
    description:
      - The time to return to, with its offset from UTC. Versions from this second itself count as newer.
      - By default the time of the first damage, as M(fraiseql.resilience.s3_repository_info) returns it.
    type: str
  retention_days:
    description: Days for which backups are kept. A backup that was deleted after that time is not damaged.
    type: float
    default: 30.0
  hide_newer:
    description: >-
      Whether to hide objects that are newer than O(before) with a delete marker. Use it if an attacker added files.
    type: bool
    default: false
  workers:
    description: Number of objects to restore at the same time.
    type: int
    default: 8
attributes:
  check_mode:
    description: Can run in C(check_mode) and return changed status prediction without modifying the target.
    support: full
    details: RV(steps) lists what would be restored.
seealso:
  - module: fraiseql.resilience.s3_repository_info
"""

EXAMPLES = r"""
- name: Return the repository to its state before it was encrypted
  fraiseql.resilience.s3_repository_restore:
    endpoint: s3.eu-west-3.amazonaws.com
    region: eu-west-3
    bucket: orders-backups
    access_key: "{{ vault_s3_owner_key }}"
    secret_key: "{{ vault_s3_owner_secret }}"
    before: 2026-11-26 09:41:07+00
  delegate_to: localhost
"""

RETURN = r"""
before:
  description: The time to which the repository was returned. Null if no time was given and nothing is damaged.
  returned: success
  type: str
  sample: "2026-11-26 09:41:07+00"
objects:
  description: Number of objects that were restored. In check mode, those that would be restored.
  returned: success
  type: int
  sample: 412
bytes:
  description: Size of these objects in bytes.
  returned: success
  type: int
  sample: 73400320
actions:
  description: >-
    Number of objects by action. C(unmark) removed a delete marker, C(copy) copied an older version, C(hide) added a
    delete marker.
  returned: success
  type: dict
  sample: {unmark: 400, copy: 12, hide: 0}
steps:
  description: The first 100 of these objects, each with its action.
  returned: success
  type: list
  elements: dict
  sample: [{action: copy, key: pgbackrest/archive/orders/archive.info, version: 3sL4kqtJlcpXroDTDmJ, size: 368}]
"""

import time
import typing as t

from ansible.module_utils.basic import AnsibleModule, missing_required_lib

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import object_versions_rules, s3
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import parse_time, target_time

#: Number of steps in the result.
TOLD = 100
#: Rounds of restoring and checking again. A store may list two markers of the same second in either order.
ROUNDS = 4
#: Seconds to wait before each round. A store keeps whole seconds, and new versions need a later second than old ones.
GRAIN = 1.1


def argument_spec() -> dict[str, t.Any]:
    return {
        **s3.argument_spec(),
        "before": {"type": "str"},
        "retention_days": {"type": "float", "default": 30.0},
        "hide_newer": {"type": "bool", "default": False},
        "workers": {"type": "int", "default": 8},
    }


def act(params: dict[str, t.Any], *, check_mode: bool) -> dict[str, t.Any]:
    """The module's answer.

    :raises InputError: the time is invalid, or the bucket keeps no versions.
    :raises UnknownError: the versions cannot be read, or objects still differ after the last round.
    """
    given = parse_time(params["before"]) if params["before"] else None
    store = s3.Store.of(params)
    s3.demand_reached(store)
    s3.demand_versioned(store)
    found = look(store, params)
    before = given if given is not None else first_damage(found, params["retention_days"])
    first = steps_of(found, params, before)
    if not check_mode:
        carry_out(store, params, before, first)
    return answer(before, first)


def look(store: s3.Store, params: dict[str, t.Any]) -> object_versions_rules.Objects:
    return s3.with_origins(store, s3.objects(store), params["workers"])


def first_damage(found: object_versions_rules.Objects, retention_days: float) -> float | None:
    damages = object_versions_rules.damages(found, retention_days)
    return damages[0].at if damages else None


def steps_of(
    found: object_versions_rules.Objects, params: dict[str, t.Any], before: float | None
) -> list[object_versions_rules.Step]:
    """The steps that are left. In the end, the WAL that was archived last must be the newest object again."""
    planned = [] if before is None else object_versions_rules.plan(found, before, params["hide_newer"])
    return planned or object_versions_rules.overtaken(found)


def carry_out(
    store: s3.Store, params: dict[str, t.Any], before: float | None, steps: list[object_versions_rules.Step]
) -> None:
    """Take the steps, and check again until no step is left.

    :raises UnknownError: steps are left after the last round.
    """
    for _round in range(ROUNDS):
        if not steps:
            return
        time.sleep(GRAIN)
        s3.take(store, steps, params["workers"])
        steps = steps_of(look(store, params), params, before)
    if steps:
        raise UnknownError(
            f"{len(steps)} objects of the repository are still damaged, such as {steps[0].key}. Perhaps a client still"
            " changes them",
            next_step="revoke the access key of the client that still writes to the bucket, then run this command"
            " again",
            next_variables={},
            changed=True,
        )


def answer(before: float | None, steps: list[object_versions_rules.Step]) -> dict[str, t.Any]:
    actions = ("unmark", "copy", "hide")
    return {
        "changed": bool(steps),
        "before": None if before is None else target_time(before),
        "objects": len(steps),
        "bytes": sum(step.version.size for step in steps if step.version is not None),
        "actions": {action: sum(step.action == action for step in steps) for action in actions},
        "steps": [step.as_dict() for step in steps[:TOLD]],
    }


def main() -> None:
    set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    if s3.MISSING is not None:
        module.fail_json(msg=missing_required_lib("boto3"), exception=s3.MISSING)
    try:
        module.exit_json(**act(module.params, check_mode=module.check_mode))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

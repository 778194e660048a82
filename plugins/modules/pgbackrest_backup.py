#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module pgbackrest_backup; module_utils/backup/backup.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pgbackrest_backup
short_description: Take a backup into one repository, and check it
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Runs on the repository host. If that host is lost, it runs on the primary and writes to the object store.
  - If another backup of the stanza runs, or a new primary has not taken its first checkpoint yet, the module waits for
    O(wait) seconds at most.
  - The task fails if the backup contains pages with wrong checksums. pgBackRest itself exits with 0 then.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
options:
  stanza:
    description: Name of the stanza.
    type: str
    required: true
  state:
    description:
      - V(taken) takes a backup.
      - V(awaited) takes no backup. It waits until no backup of the stanza runs, for example after a run was killed.
    type: str
    choices: [taken, awaited]
    default: taken
  repo:
    description: Number of the repository.
    type: int
    default: 1
  type:
    description: Type of the backup. If the repository holds no full backup, pgBackRest always takes a full one.
    type: str
    choices: [full, diff, incr]
    default: incr
  only_if_none:
    description: Whether to take the backup only if the repository holds no full backup of this cluster without errors.
    type: bool
    default: false
  from_primary:
    description:
      - Whether to copy the files from the primary, even if pgBackRest is configured to copy them from a standby.
      - Use it after a failover. A standby that follows a new primary may need longer to reach the backup's checkpoint
        than the backup itself takes.
    type: bool
    default: false
  wait:
    description: >-
      Seconds to wait at most for another backup of this stanza, or for the first checkpoint of a new primary.
    type: float
    default: 600.0
  user:
    description: Operating system user that runs pgBackRest on this host.
    type: str
    default: postgres
  timeout:
    description: Seconds that the backup may take. If it fails on a standby, a second try on the primary has as many.
    type: float
    default: 86400.0
attributes:
  check_mode:
    description: Can run in C(check_mode) and return changed status prediction without modifying the target.
    support: full
  idempotent:
    description: A second run with the same arguments, outside check mode, indicates no change.
    support: partial
    details: Only with O(only_if_none=true) or O(state=awaited). Otherwise each run takes a backup.
"""

EXAMPLES = r"""
- name: Take the missing full backups
  fraiseql.resilience.pgbackrest_backup:
    stanza: orders
    repo: "{{ item }}"
    type: full
    only_if_none: true
  loop: [1, 2]

- name: Wait until no backup runs
  fraiseql.resilience.pgbackrest_backup:
    stanza: orders
    state: awaited
    wait: 86400

- name: Take the first backup of the new timeline
  fraiseql.resilience.pgbackrest_backup:
    stanza: orders
    type: incr
  register: taken
"""

RETURN = r"""
backup:
  description: The new backup. With O(only_if_none=true), this can be the full backup that the repository already held.
  returned: success, outside check mode, with O(state=taken)
  type: dict
  sample:
    label: 20261123-094201F
    type: full
    repo: 1
    timeline: 1
    start_lsn: 0/9000028
    stop_lsn: 0/9000158
    started: 1795426921
    stopped: 1795426924
    size: 31058861
    repository_size: 3718080
    error: false
seconds:
  description: How long the backup took, in seconds.
  returned: when a backup was taken
  type: float
waited_seconds:
  description: How long the module waited before the backup, in seconds.
  returned: success
  type: float
warnings_told:
  description: Warnings that pgBackRest printed.
  returned: when a backup was taken
  type: list
  elements: str
"""

import time
import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import backup
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import pgbackrest


def argument_spec() -> dict[str, t.Any]:
    return {
        "stanza": {"type": "str", "required": True},
        "state": {"type": "str", "choices": ["taken", "awaited"], "default": "taken"},
        "repo": {"type": "int", "default": 1},
        "type": {"type": "str", "choices": list(backup.TYPES), "default": "incr"},
        "only_if_none": {"type": "bool", "default": False},
        "from_primary": {"type": "bool", "default": False},
        "wait": {"type": "float", "default": 600.0},
        "user": {"type": "str", "default": "postgres"},
        "timeout": {"type": "float", "default": 86400.0},
    }


def act(
    params: dict[str, t.Any],
    *,
    check_mode: bool,
    run: command.Runner,
    sleep: t.Callable[[float], None] = time.sleep,
) -> dict[str, t.Any]:
    client = pgbackrest.Client(run, params["stanza"], user=params["user"])
    repo = params["repo"]
    deadline = Deadline(params["wait"])
    if params["state"] == "awaited":
        # Check mode does not wait: a backup may take hours.
        waited = 0.0 if check_mode else backup.wait_until_free(client, repo, deadline, sleep)
        return {"changed": False, "waited_seconds": waited}
    before = backup.seen(client, repo)
    whole = [one for one in before.backups_of(repo) if one.type == "full" and not one.error]
    if params["only_if_none"] and whole:
        return {"changed": False, "backup": whole[-1].as_dict(), "waited_seconds": 0.0}
    if check_mode:
        return {"changed": True, "waited_seconds": 0.0}
    # On a member, the pgBackRest configuration covers archiving only, so the backup options are given here.
    options = [backup.FROM_PRIMARY, "--start-fast"] if params["from_primary"] else []
    taken = backup.take(
        client, repo, params["type"], deadline=deadline, timeout=params["timeout"], options=options, sleep=sleep
    )
    if taken.backup.error:
        raise RefusedError(
            f"backup {taken.backup.label} contains pages with wrong checksums, so the cluster's data are damaged",
            next_step="keep all older backups, run pg_amcheck on the primary, and read pgBackRest's log of the backup",
            changed=True,
        )
    return {
        "changed": True,
        "backup": taken.backup.as_dict(),
        "seconds": taken.seconds,
        "waited_seconds": taken.waited,
        "warnings_told": list(taken.warnings),
    }


def main() -> None:
    command.set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**act(module.params, check_mode=module.check_mode, run=command.run))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

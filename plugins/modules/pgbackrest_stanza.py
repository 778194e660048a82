#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module pgbackrest_stanza: creates a stanza and runs ``pgbackrest check``."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pgbackrest_stanza
short_description: Create a stanza, and wait until WAL arrives in each repository
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Creates the stanza if it is missing, then runs C(pgbackrest check). The module never deletes or upgrades a stanza.
  - On the repository host and on the primary, C(pgbackrest check) switches to a new WAL segment and waits until the old
    segment is in every repository. On a standby, it only compares the configuration, the repositories and the cluster.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
options:
  stanza:
    description: Name of the stanza.
    type: str
    required: true
  state:
    description:
      - V(present) creates the stanza if it is missing. Use it on the repository host.
      - V(checked) fails if the stanza is missing. Use it on members.
    type: str
    choices: [present, checked]
    default: present
  repos:
    description: >-
      Numbers of the repositories that must hold the stanza. By default all repositories of this host that use the
      current encryption key.
    type: list
    elements: int
  system_id:
    description: >-
      System identifier of the cluster. If a repository holds another cluster under this name, the module fails and
      changes nothing.
    type: str
  check:
    description: Whether to run C(pgbackrest check).
    type: bool
    default: true
  user:
    description: Operating system user that runs pgBackRest on this host.
    type: str
    default: postgres
  timeout:
    description: Seconds that each pgBackRest command may take.
    type: float
    default: 240.0
  wait:
    description: >-
      Seconds to wait at most for another pgBackRest process that holds the stanza's lock, before the stanza is created.
    type: float
    default: 60.0
attributes:
  check_mode:
    description: Can run in C(check_mode) and return changed status prediction without modifying the target.
    support: full
    details: Check mode does not run C(pgbackrest check), because it switches WAL.
seealso:
  - module: fraiseql.resilience.pgbackrest_backup
"""

EXAMPLES = r"""
- name: Create the stanza, and wait until WAL arrives in both repositories
  fraiseql.resilience.pgbackrest_stanza:
    stanza: orders
    repos: [1, 2]

- name: Check that each member reaches the repositories
  fraiseql.resilience.pgbackrest_stanza:
    stanza: orders
    state: checked
"""

RETURN = r"""
created_in:
  description: Numbers of the repositories in which the stanza was missing.
  returned: success
  type: list
  elements: int
  sample: [1, 2]
checked:
  description: Whether C(pgbackrest check) ran and passed.
  returned: success
  type: bool
seconds:
  description: How long C(pgbackrest check) took, in seconds.
  returned: when it ran
  type: float
warnings_told:
  description: Warnings that pgBackRest printed, for example about a member that is down.
  returned: success
  type: list
  elements: str
"""

import time
import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandFailed,
    RefusedError,
    ResilienceError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import hanging_members, pgbackrest
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.generations import serves


def argument_spec() -> dict[str, t.Any]:
    return {
        "stanza": {"type": "str", "required": True},
        "state": {"type": "str", "choices": ["present", "checked"], "default": "present"},
        "repos": {"type": "list", "elements": "int"},
        "system_id": {"type": "str"},
        "check": {"type": "bool", "default": True},
        "user": {"type": "str", "default": "postgres"},
        "timeout": {"type": "float", "default": 240.0},
        "wait": {"type": "float", "default": 60.0},
    }


def act(params: dict[str, t.Any], *, check_mode: bool, run: command.Runner) -> dict[str, t.Any]:
    client = pgbackrest.Client(run, params["stanza"], user=params["user"], timeout=params["timeout"])
    stanza = client.info()
    repos = params["repos"] or [one.number for one in stanza.repositories if serves(one.number)]
    missing = [n for n in repos if stanza.repository(n).code in (pgbackrest.NO_STANZA, pgbackrest.NO_DATA)]
    pgbackrest.demand_readable(stanza, [n for n in repos if n not in missing])
    demand_same_cluster(stanza, repos, params["system_id"])
    answer: dict[str, t.Any] = {"changed": False, "created_in": [], "checked": False, "warnings_told": []}
    if missing and params["state"] == "checked":
        raise RefusedError(
            f"stanza {stanza.name} is missing in repository {', '.join(map(str, missing))}",
            next_playbook="site",
        )
    if missing:
        answer.update(changed=True, created_in=missing)
        if check_mode:
            return answer
        answer["warnings_told"] += warnings(create(client, Deadline(params["wait"])).stderr)
    if params["check"] and not check_mode:
        try:
            done = client.call(*hanging_members.left_out(client), "check")
        except ResilienceError as error:
            error.changed = answer["changed"]
            raise
        answer.update(checked=True, seconds=round(done.seconds, 3))
        answer["warnings_told"] += warnings(done.stderr)
    return answer


def create(client: pgbackrest.Client, deadline: Deadline) -> command.Completed:
    """Create the stanza, and try again while another process holds its lock.

    Before any repository takes WAL, the primary's archiving holds the lock again and again for a moment.

    :raises CommandFailed: pgBackRest fails, or the lock is still held at the deadline.
    """
    while True:
        try:
            return client.call(*hanging_members.left_out(client), "stanza-create")
        except CommandFailed as error:
            # For a lock on the primary's host, pgBackRest only warns, and then finds no primary.
            is_locked = error.rc == pgbackrest.LOCKED or "unable to acquire lock" in error.stderr_tail
            if not is_locked or deadline.expired():
                raise
            time.sleep(0.2)


def demand_same_cluster(stanza: pgbackrest.Stanza, repos: list[int], system_id: str | None) -> None:
    """Require that all repositories hold the same cluster, with ``system_id`` if that is given.

    :raises RefusedError: a repository holds another cluster.
    """
    held = {n: str(database.system_id) for n in repos if (database := stanza.present(n)) is not None}
    if len(set(held.values())) > 1:
        raise RefusedError(
            f"the repositories hold backups of two different clusters under the stanza name {stanza.name}",
            given=f"system identifier by repository: {held}",
            next_step="find this cluster's system identifier with pg_controldata, and use another stanza name for the"
            " other cluster",
        )
    other = {n: held_id for n, held_id in held.items() if system_id is not None and held_id != system_id}
    if other:
        raise RefusedError(
            f"stanza {stanza.name} belongs to another cluster",
            given=f"this cluster's system identifier is {system_id}, those in the repositories are {other}",
            next_step="set resilience_stanza to another name; the backups of the other cluster stay unchanged",
        )


def warnings(stderr: str) -> list[str]:
    return [line.split("WARN:", 1)[1].strip() for line in stderr.splitlines() if "WARN:" in line]


def main() -> None:
    command.set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**act(module.params, check_mode=module.check_mode, run=command.run))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module pgbackrest_repository; module_utils/repository/lost_repository.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pgbackrest_repository
short_description: Leave out a lost repository on a member, or use it again and add the missing WAL
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Runs on a member. While a repository does not answer, pgBackRest waits for it at each WAL segment. A promotion then
    takes a minute longer, and WAL fills the member's disk.
  - O(state=lost) turns the lines of O(repo) in O(config) into comments. WAL goes to the other repositories at once.
  - O(state=present) restores these lines if the repository answers. It then copies the WAL that the repository missed
    from O(refill_from), segment by segment. If a run is interrupted, the next one continues there.
  - The module refuses O(state=lost) on a member that has no other repository.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
options:
  stanza:
    description: Name of the stanza.
    type: str
    required: true
  repo:
    description: Number of the repository.
    type: int
    default: 1
  state:
    description:
      - V(lost) stops using the repository. V(present) uses it again.
      - V(bypassed) changes no setting, and ignores O(repo). If a repository does not answer, it pushes the primary's
        waiting WAL to the others.
    type: str
    choices: [lost, present, bypassed]
    required: true
  refill_from:
    description: >-
      Numbers of the repositories that have the WAL that O(repo) missed, for O(state=present). Only those count that
      this member uses, except O(repo).
    type: list
    elements: int
    default: []
  refill:
    description:
      - Whether to look for missing WAL with O(state=present), even if this member never stopped using O(repo).
      - A repository that was created again lacks the history files of earlier promotions. After a failover, each
        repository may lack the last segments of the old primary. The member archives those that it still has.
    type: bool
    default: false
  empty:
    description: >-
      Whether O(repo) has no stanza yet, with O(state=present). It is then configured again without a check and without
      WAL, so that this host can create the stanza.
    type: bool
    default: false
  config:
    description: Path of pgBackRest's configuration file on this host.
    type: path
    default: /etc/pgbackrest.conf
  user:
    description: Operating system user that runs pgBackRest on this host.
    type: str
    default: postgres
  timeout:
    description: Seconds that each pgBackRest command may take.
    type: float
    default: 120.0
attributes:
  check_mode:
    description: Can run in C(check_mode) and return changed status prediction without modifying the target.
    support: full
    details: Check mode does not look for missing WAL, so RV(refilled) is 0.
"""

EXAMPLES = r"""
- name: Stop using the lost repository on the new primary
  fraiseql.resilience.pgbackrest_repository:
    stanza: orders
    repo: 1
    state: lost
  delegate_to: pg-b1

- name: Use the repository again, and copy the missing WAL to it
  fraiseql.resilience.pgbackrest_repository:
    stanza: orders
    repo: 1
    state: present
    refill_from: [2]
  delegate_to: pg-b1
"""

RETURN = r"""
repositories:
  description: Numbers of the repositories that this host uses now.
  returned: success
  type: list
  elements: int
  sample: [2]
left_out:
  description: Numbers of the repositories that this host leaves out now.
  returned: success
  type: list
  elements: int
  sample: [1]
refilled:
  description: Number of WAL segments and history files that were copied to the repository.
  returned: success, with O(state=present)
  type: int
  sample: 12
"""

import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.operation_lock import alone
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import written_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command, owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import lost_repository, pgbackrest

#: Seconds to wait for an earlier run that still copies missing WAL. ``state=lost`` does not wait, because WAL fills the
#: primary's disk meanwhile.
REFILL_SECONDS = 3600.0


def argument_spec() -> dict[str, t.Any]:
    return {
        "stanza": {"type": "str", "required": True},
        "repo": {"type": "int", "default": 1},
        "state": {"type": "str", "choices": ["lost", "present", "bypassed"], "required": True},
        "refill_from": {"type": "list", "elements": "int", "default": []},
        "refill": {"type": "bool", "default": False},
        "empty": {"type": "bool", "default": False},
        "config": {"type": "path", "default": "/etc/pgbackrest.conf"},
        "user": {"type": "str", "default": "postgres"},
        "timeout": {"type": "float", "default": 120.0},
    }


def act(params: dict[str, t.Any], *, check_mode: bool, run: command.Runner) -> dict[str, t.Any]:
    """The module's answer, with the repositories before and after for ``--diff``.

    :raises InputError: the configuration cannot be read, or the member has no other repository.
    """
    path = Path(params["config"])
    try:
        before = path.read_text(encoding="utf-8")
    except OSError as error:
        raise InputError(f"pgBackRest's configuration cannot be read: {error}", given=str(path)) from error
    if params["state"] == "bypassed":
        client = pgbackrest.Client(run, params["stanza"], user=params["user"], timeout=params["timeout"])
        return {"changed": False, "refilled": 0 if check_mode else lost_repository.bypass(client, before, path)}
    if params["state"] == "lost":
        after, refilled = left_out(params, path, before, check_mode, run), None
    else:
        after, refilled = taken_back(params, path, before, check_mode, run)
    if after != before and not check_mode:
        # Otherwise, an alert would advise to undo this change.
        written_files.keep(str(path))
    used = [lost_repository.repositories(text) for text in (before, after)]
    told = ["".join(f"repository {number}\n" for number in numbers) for numbers in used]
    answer: dict[str, t.Any] = {
        "changed": after != before or bool(refilled),
        "repositories": used[1],
        "left_out": lost_repository.left_out(after),
        "diff": {"before": told[0], "after": told[1]},
    }
    return answer if refilled is None else {**answer, "refilled": refilled}


def left_out(params: dict[str, t.Any], path: Path, before: str, check_mode: bool, run: command.Runner) -> str:
    """Comment out the lines of the repository. Returns the new configuration."""
    lost_repository.demand_another(before, params["repo"])
    after = lost_repository.without(before, params["repo"])
    if after != before and not check_mode:
        owned_files.write(lost_repository.mark(params["repo"]))
        lost_repository.write(path, after)
        lost_repository.end_waiting(pgbackrest.Client(run, params["stanza"]))
    return after


def taken_back(
    params: dict[str, t.Any], path: Path, before: str, check_mode: bool, run: command.Runner
) -> tuple[str, int]:
    """Restore the lines of the repository if it answers. Returns the configuration and the number of copied files."""
    repo = params["repo"]
    client = pgbackrest.Client(run, params["stanza"], user=params["user"], timeout=params["timeout"])
    after = lost_repository.with_again(before, repo)
    if after != before and not (params["empty"] or lost_repository.answers(client, after, path, repo)):
        return before, 0
    if check_mode:
        return after, 0
    if after != before:
        # The check took a while. Read the file again, because another run may have changed it.
        after = lost_repository.with_again(path.read_text(encoding="utf-8"), repo)
        lost_repository.write(path, after)
    if params["empty"] or not (lost_repository.mark(repo).exists() or params["refill"]):
        return after, 0
    stanza, count = client.info(), 0
    for source in sorted({*params["refill_from"]} & {*lost_repository.repositories(after)} - {repo}):
        count += lost_repository.refill(client, lost_repository.missed(client, stanza, repo, source), source)
    if params["refill"]:
        count += lost_repository.archive_inherited(client, stanza, repo, after)
    owned_files.remove(lost_repository.mark(repo))
    return after, count


def main() -> None:
    command.set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    try:
        refills = not module.check_mode and module.params["state"] == "present"
        with alone("repository", "pgbackrest_repository", wait=REFILL_SECONDS, needed=refills):
            result = act(module.params, check_mode=module.check_mode, run=command.run)
    except ResilienceError as error:
        module.fail_json(**error.as_result())
    module.exit_json(**result)


if __name__ == "__main__":
    main()

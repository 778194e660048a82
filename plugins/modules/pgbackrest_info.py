#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module pgbackrest_info; module_utils/repository/pgbackrest.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pgbackrest_info
short_description: Read the backups of a stanza and the state of each repository
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Returns the repositories and backups that C(pgbackrest info) reports, in the same form for all versions of
    pgBackRest.
  - C(pgbackrest info) exits with 0 even if a repository cannot be read. This module fails then, unless
    O(unreadable=report).
  - C(pgbackrest info) does not show gaps in the archived WAL. M(fraiseql.resilience.recovery_window_info) returns
    the times that can be restored.
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
options:
  stanza:
    description: Name of the stanza.
    type: str
    required: true
  unreadable:
    description:
      - V(error) fails the task if a repository cannot be read.
      - V(report) only reports it, in RV(repositories), RV(checks) and RV(verdict).
    type: str
    choices: [error, report]
    default: error
  user:
    description: Operating system user that runs pgBackRest on this host.
    type: str
    default: postgres
  timeout:
    description: Seconds that each pgBackRest command may take.
    type: float
    default: 120.0
seealso:
  - module: fraiseql.resilience.recovery_window_info
"""

EXAMPLES = r"""
- name: Read the backups in all repositories
  fraiseql.resilience.pgbackrest_info:
    stanza: orders
  register: held

- name: Require a backup of the last 24 hours
  ansible.builtin.assert:
    that: now().timestamp() - (held.backups | map(attribute='stopped') | max) < 86400
"""

RETURN = r"""
stanza:
  description: Name of the stanza.
  returned: success
  type: str
status:
  description: Status of the stanza over all repositories, with pgBackRest's code and message.
  returned: success
  type: dict
  sample: {code: 0, message: ok}
repositories:
  description: State of each repository, with pgBackRest's code and message. Repositories with code 0 or 2 can be read.
  returned: success
  type: list
  elements: dict
  sample: [{repo: 1, cipher: aes-256-cbc, code: 0, message: ok, system_id: "7711296582504245999", version: "17"}]
backups:
  description: >-
    All backups of the current cluster, by repository, the oldest first. Times are seconds since 1970, sizes are bytes.
  returned: success
  type: list
  elements: dict
  contains:
    label:
      description: Label of the backup.
      type: str
    error:
      description: V(true) if the backup contains pages with wrong checksums. pgBackRest does not fail for them.
      type: bool
backup_running:
  description: Whether a backup runs now.
  returned: success
  type: bool
percent_complete:
  description: Progress of that backup in percent.
  returned: while a backup runs
  type: float
checks:
  description: >-
    Whether each repository can be read, with a verdict and a reason. The code is V(unreachable) if the repository's
    host does not answer, else V(unreadable).
  returned: success
  type: list
  elements: dict
  sample:
    - name: repository_2_can_be_read
      verdict: failed
      reason: "repository 2 of stanza orders cannot be read: a host cannot be reached"
      code: unreachable
      repo: 2
verdict:
  description: V(passed) if all repositories can be read, else V(failed).
  returned: success
  type: str
version:
  description: Version of pgBackRest.
  returned: success
  type: str
  sample: 2.55.1
"""

import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict, worst
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import pgbackrest


def argument_spec() -> dict[str, t.Any]:
    return {
        "stanza": {"type": "str", "required": True},
        "unreadable": {"type": "str", "choices": ["error", "report"], "default": "error"},
        "user": {"type": "str", "default": "postgres"},
        "timeout": {"type": "float", "default": 120.0},
    }


def act(params: dict[str, t.Any], run: command.Runner) -> dict[str, t.Any]:
    client = pgbackrest.Client(run, params["stanza"], user=params["user"], timeout=params["timeout"])
    stanza = client.info()
    if params["unreadable"] == "error":
        pgbackrest.demand_readable(stanza, [repository.number for repository in stanza.repositories])
    checks = [readable(stanza, repository) for repository in stanza.repositories]
    answer: dict[str, t.Any] = {
        "changed": False,
        "stanza": stanza.name,
        "status": {"code": stanza.code, "message": stanza.message},
        "repositories": [described(stanza, repository) for repository in stanza.repositories],
        "backups": [
            backup.as_dict() for repository in stanza.repositories for backup in stanza.backups_of(repository.number)
        ],
        "backup_running": stanza.backup_running,
        "checks": [check.as_dict() for check in checks],
        "verdict": worst(checks).value,
        "version": ".".join(map(str, client.version())),
    }
    if stanza.percent_complete is not None:
        answer["percent_complete"] = stanza.percent_complete
    return answer


def readable(stanza: pgbackrest.Stanza, repository: pgbackrest.Repository) -> Check:
    repo = repository.number
    name = f"repository_{repo}_can_be_read"
    if repository.readable:
        return Check(name, Verdict.PASSED, f"repository {repo} of stanza {stanza.name} can be read", "unreadable", repo)
    found = pgbackrest.meaning(repository.message)
    code = "unreachable" if found and found[0] == pgbackrest.NO_HOST else "unreadable"
    return Check(name, Verdict.FAILED, pgbackrest.why_unreadable(stanza, repository)[0], code, repo)


def described(stanza: pgbackrest.Stanza, repository: pgbackrest.Repository) -> dict[str, t.Any]:
    """State of a repository, and the cluster in it. A JSON number cannot hold the system identifier, so it is text."""
    database = stanza.present(repository.number)
    return {
        **repository.as_dict(),
        "system_id": str(database.system_id) if database else None,
        "version": database.version if database else None,
    }


def main() -> None:
    command.set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**act(module.params, command.run))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

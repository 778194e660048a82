#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module pgbackrest_verify_info; module_utils/repository/repository_files_rules.py judges what pgBackRest prints."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pgbackrest_verify_info
short_description: Verify the checksum of each file in a repository
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Runs C(pgbackrest verify) and judges its output, because it exits with 0 even for damaged files.
  - Finds files that changed or vanished since pgBackRest stored them.
  - Does not find missing WAL segments. M(fraiseql.resilience.recovery_window_info) does. Only a restore proves that
    a backup can be restored.
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
options:
  stanza:
    description: Name of the stanza.
    type: str
    required: true
  repos:
    description: Numbers of the repositories to verify.
    type: list
    elements: int
    default: [1]
  user:
    description: Operating system user that runs pgBackRest on this host.
    type: str
    default: postgres
  timeout:
    description: Seconds that the verification of one repository may take.
    type: float
    default: 86400.0
seealso:
  - module: fraiseql.resilience.recovery_window_info
"""

EXAMPLES = r"""
- name: Verify all files in both repositories
  fraiseql.resilience.pgbackrest_verify_info:
    stanza: orders
    repos: [1, 2]
  register: files
  failed_when: files.verdict != 'passed'
"""

RETURN = r"""
verdict:
  description: >-
    V(passed) if all files are intact, V(failed) if a file is missing or changed, V(unknown) if a repository could not
    be read or holds no files.
  returned: success
  type: str
  sample: passed
checks:
  description: Result for each archive and each backup. Select by code, repo and backup, because a name may change.
  returned: success
  type: list
  elements: dict
  sample:
    - name: "repository 1: files of backup 20261123-094201F"
      verdict: failed
      reason: "of 1259 files: 1 checksum invalid"
      code: backup_damaged
      repo: 1
      backup: 20261123-094201F
"""

import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import repository_files_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, worst
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import pgbackrest


def argument_spec() -> dict[str, t.Any]:
    return {
        "stanza": {"type": "str", "required": True},
        "repos": {"type": "list", "elements": "int", "default": [1]},
        "user": {"type": "str", "default": "postgres"},
        "timeout": {"type": "float", "default": 86400.0},
    }


def act(params: dict[str, t.Any], *, run: command.Runner) -> dict[str, t.Any]:
    client = pgbackrest.Client(run, params["stanza"], user=params["user"], timeout=params["timeout"])
    checks = [check for repo in params["repos"] for check in read(client, repo)]
    return {"changed": False, "verdict": worst(checks).value, "checks": [check.as_dict() for check in checks]}


def read(client: pgbackrest.Client, repo: int) -> list[Check]:
    """The checks of one repository. If pgBackRest fails, the verdict is unknown."""
    try:
        done = client.call(f"--repo={repo}", "--output=text", "--verbose", "verify", stderr_level="info")
    except CommandError as error:
        return [repository_files_rules.unread(repo, error.stderr_tail.strip() or error.message)]
    return repository_files_rules.judge(repo, done.stdout, done.stderr)


def main() -> None:
    command.set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**act(module.params, run=command.run))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

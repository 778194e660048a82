#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module content_manifest; module_utils/backup/content_manifest.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: content_manifest
short_description: Record the content of a member at an LSN, to compare restores with it
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Runs on a member. For each table, it counts the rows and hashes their content. It also records sequences,
    extensions, roles, tablespaces, large objects, databases, catalogs, and the configuration files, which no backup
    contains.
  - On a standby, the manifest is exact. Replay pauses while the module opens a snapshot in every database, and then
    resumes by itself, even if this task is killed.
  - On a primary, the module reads everything before and after a restore point. It leaves out what changed in between,
    and names it.
  - The repositories store the manifest, encrypted like the backups. The result of this task contains no data.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: none
    details: Each run makes another manifest.
options:
  repos:
    description: Numbers of the repositories that store the manifest.
    type: list
    elements: int
    default: [1]
  hashed_bytes:
    description:
      - Bytes of table data to hash in each database, the smallest tables first. The module only counts the rows of the
        other tables. The default is to hash all tables.
    type: int
  hold_seconds:
    description:
      - Seconds that replay may stay paused while the module reads a standby, so that cleanup on the primary does not
        disturb the reading.
      - If commits may wait for this standby, the pause never exceeds two seconds.
    type: float
    default: 0.0
  after_lsn:
    description: LSN that a standby must replay before the module reads it.
    type: str
  descriptor:
    description: File that describes this member. Role P(fraiseql.resilience.postgresql#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/member.json
  timeout:
    description: Seconds that reading one database may take.
    type: float
    default: 3600.0
seealso:
  - module: fraiseql.resilience.backup_verify
"""

EXAMPLES = r"""
- name: Record the content of the cluster
  fraiseql.resilience.content_manifest:
    repos: [1, 2]
  register: manifest

- name: Compare a restored backup with the manifest
  fraiseql.resilience.backup_verify:
    stanza: orders
    manifest: "{{ manifest.name }}"
  delegate_to: repo-a
"""

RETURN = r"""
name:
  description: Name of the manifest in the repositories.
  returned: success
  type: str
  sample: 20261126T021500Z-00000001-0-5145B48.json
lsn:
  description: The manifest's LSN. The manifest contains all changes that end before this LSN, and no others.
  returned: success
  type: str
timeline:
  description: Timeline of the LSN.
  returned: success
  type: int
manifest:
  description: Summary of the manifest, such as the number of relations, rows and bytes, and what could not be read.
  returned: success
  type: dict
"""

import json
import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import content_manifest, content_store
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.content_facts import Limits
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client


def argument_spec() -> dict[str, t.Any]:
    return {
        "repos": {"type": "list", "elements": "int", "default": [1]},
        "hashed_bytes": {"type": "int"},
        "hold_seconds": {"type": "float", "default": 0.0},
        "after_lsn": {"type": "str"},
        "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/member.json"},
        "timeout": {"type": "float", "default": 3600.0},
    }


def member_of(path: str) -> dict[str, t.Any]:
    """:raises InputError: this host is not a member."""
    try:
        facts: dict[str, t.Any] = json.loads(Path(path).read_text(encoding="utf-8"))
    except (OSError, ValueError) as error:
        raise InputError(
            f"this host is not a member of a cluster: {error}", given=path, next_step="run this task on a member"
        ) from error
    return facts


def act(params: dict[str, t.Any], *, check_mode: bool, run: command.Runner) -> dict[str, t.Any]:
    member = member_of(params["descriptor"])
    if check_mode:
        return {"changed": True}
    limits = Limits(params["hashed_bytes"], params["hold_seconds"], timeout=params["timeout"])
    manifest = content_manifest.take(member, limits, run=run, after_lsn=params["after_lsn"])
    client = Client(run, member["stanza"], user=member["os_user"])
    name = content_store.name_of(manifest)
    for repo in params["repos"]:
        content_store.put(client, repo, manifest)
    return {
        "changed": True,
        "name": name,
        "lsn": manifest["lsn"],
        "timeline": manifest["timeline"],
        "manifest": content_manifest.summary(manifest),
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

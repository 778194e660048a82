#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module pgbackrest_restore; module_utils/recovery/restore.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pgbackrest_restore
short_description: Restore a member's data from a repository, and keep the old data
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
description:
  - Runs on a member whose PostgreSQL is stopped. Restores the data and prepares the recovery to a target. It does not
    start PostgreSQL.
  - During recovery, a missing WAL segment in the middle of the archive is an error. PostgreSQL by itself would end the
    recovery there and promote, without the later data. This does not apply to O(type=standby), which gets such WAL by
    streaming.
  - If a run is interrupted, the next one continues it. The old data are kept only once.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
attributes:
  idempotent:
    support: none
    details: With O(state=restored), each run restores the data again.
options:
  state:
    description: >-
      V(restored) restores the data. V(committed) deletes the old data directories that earlier restores kept.
    type: str
    choices: [restored, committed]
    default: restored
  type:
    description:
      - Where recovery ends.
      - V(default) is the end of the archived WAL. V(immediate) is the end of the backup. V(lsn), V(name), V(time) and
        V(xid) end at O(target).
      - V(standby) makes a standby that follows the primary.
    type: str
    choices: [default, immediate, lsn, name, standby, time, xid]
    default: default
  target:
    description: Recovery target for V(lsn), V(name), V(time) and V(xid). A time needs its offset from UTC.
    type: str
  exclusive:
    description: Whether recovery stops just before O(target), for V(lsn), V(time) and V(xid).
    type: bool
    default: false
  timeline:
    description: Number of the timeline that recovery follows. Not used for V(immediate) and V(standby).
    type: int
  repo:
    description: >-
      Number of the repository. By default the first one. For V(standby), the first one that answers and holds a
      backup of the primary's own history.
    type: int
  set:
    description: Label of the backup to restore. By default pgBackRest chooses the newest one before the target.
    type: str
  delta:
    description: >-
      Whether pgBackRest fetches only files that differ from the backup (C(--delta)). If the data directory is not
      empty, pgBackRest always does this.
    type: bool
    default: false
  keep:
    description: >-
      Whether to keep the present data directory. It is renamed to the same path with C(.kept-) and the time at the end.
      The files of a tablespace move into a folder of that ending, inside the tablespace's directory.
    type: bool
    default: true
  tablespaces:
    description: >-
      Directories of tablespaces that the WAL may create, in addition to those of the backup and of the present data.
    type: list
    elements: path
    default: []
  reuse:
    description:
      - Whether to copy relations that did not change since the backup from the kept data, instead of fetching them.
      - pgBackRest compares each copy with the checksum in the backup, and fetches the file if they differ.
      - Needs O(keep=true).
    type: bool
    default: true
  timeout:
    description: Seconds that the restore may take.
    type: float
    default: 86400
  descriptor:
    description: JSON file that describes this member. Role P(fraiseql.resilience.postgresql#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/member.json
"""

EXAMPLES = r"""
- name: Restore the data to the moment before the mistake
  fraiseql.resilience.pgbackrest_restore:
    type: lsn
    target: 0/5000148
    exclusive: true
    timeline: 3

- name: Restore the data of a standby
  fraiseql.resilience.pgbackrest_restore:
    type: standby
    delta: true
"""

RETURN = r"""
argv:
  description: The pgBackRest command, as a list of arguments.
  returned: for restored
  type: list
  elements: str
repo:
  description: Number of the repository that was read.
  returned: for restored
  type: int
set:
  description: >-
    Label of the backup in O(set), else of the newest backup. For an older target, pgBackRest chooses an older backup.
  returned: for restored
  type: str
version:
  description: PostgreSQL's major version in that repository.
  returned: for restored
  type: str
started:
  description: When that backup began, in seconds since 1970.
  returned: for restored
  type: int
size:
  description: Size of the data in that backup, in bytes.
  returned: for restored
  type: int
free:
  description: Free disk space before the restore, in bytes.
  returned: for restored
  type: int
wal_directory:
  description: >-
    The directory that C(pg_wal) links to, before and after the restore. None if WAL goes into the data directory.
  returned: for restored
  type: str
tablespaces:
  description: The directory of each tablespace that the restore may need.
  returned: for restored
  type: list
  elements: str
backed_up_tablespaces:
  description: The directories of RV(tablespaces) that the backup is known to contain.
  returned: for restored
  type: list
  elements: str
keeps:
  description: Whether this run keeps the old data directory.
  returned: for restored
  type: bool
kept:
  description: Path of the kept data directory. None if no data are kept.
  returned: for restored, outside check mode
  type: str
reused:
  description: >-
    Bytes that were copied from the kept data. pgBackRest then fetched the files that differed from the backup.
  returned: for restored, outside check mode
  type: int
removed:
  description: Paths of the deleted data directories. In check mode, those that would be deleted.
  returned: for committed
  type: list
  elements: str
seconds:
  description: How long pgBackRest took, in seconds.
  returned: for restored, outside check mode
  type: float
"""

import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.operation_lock import alone
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    armed,
    restore,
    standby_backup,
    upstream,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

REQUEST = ("type", "target", "exclusive", "timeline", "repo", "set", "delta", "keep", "reuse", "tablespaces")


def act(given: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    member = armed.member(given["descriptor"])
    place = restore.Place.of(member)
    if given["state"] == "committed":
        removed = restore.commit(place, check_mode=check_mode)
        return {"changed": bool(removed), "removed": removed}
    request = restore.Request(**{name: given[name] for name in REQUEST})
    if request.type == "standby" and request.set is None and request.repo is None:
        request = standby_backup.chosen(member, request, upstream.find(member, run=run), run=run)
    client = Client(run, member["stanza"], user=member["os_user"])
    if check_mode:
        return {"changed": True, **restore.plan(place, request, client, run)}
    return {"changed": True, **restore.restore(place, request, client, given["timeout"], run)}


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["restored", "committed"], "default": "restored"},
            "type": {
                "type": "str",
                "choices": ["default", "immediate", "lsn", "name", "standby", "time", "xid"],
                "default": "default",
            },
            "target": {"type": "str"},
            "exclusive": {"type": "bool", "default": False},
            "timeline": {"type": "int"},
            "repo": {"type": "int"},
            "set": {"type": "str"},
            "delta": {"type": "bool", "default": False},
            "keep": {"type": "bool", "default": True},
            "tablespaces": {"type": "list", "elements": "path", "default": []},
            "reuse": {"type": "bool", "default": True},
            "timeout": {"type": "float", "default": 86400},
            "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/member.json"},
        },
        supports_check_mode=True,
    )
    try:
        with alone("data", "pgbackrest_restore", wait=module.params["timeout"], needed=not module.check_mode):
            result = act(module.params, module.check_mode)
    except ResilienceError as error:
        module.fail_json(**error.as_result())
    module.exit_json(**result)


if __name__ == "__main__":
    main()

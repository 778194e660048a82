#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module restored_table; module_utils/tables/extraction.py and tables/loading.py do the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: restored_table
short_description: Restore tables to an earlier time, beside the current tables
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Each O(state) is one step of the playbook C(restore_table).
  - The restored table has the name of the table with C(_restored) at the end. So have its partitions, indexes,
    constraints and sequences. The current table and its clients are not affected.
  - The rows are loaded with the rights of the table's owner. Code that the owner hid in the table cannot gain more.
  - If a run is killed, its temporary copy ends, and the next run replaces a table that was not finished.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  check_mode:
    details: >-
      In check mode, the module checks everything that it can check without a restore. V(loaded) needs the result of
      V(extracted), which returns no table in check mode.
  idempotent:
    support: none
    details: A finished table with the new name is never replaced. The next run fails until it is renamed or dropped.
options:
  state:
    description:
      - V(planned) checks the request on the primary. It changes nothing.
      - V(searched) runs on the repository host. It finds the mistake O(before) in the archived WAL. To find a drop, it
        restores up to two temporary copies, also in check mode. If several transactions match, it fails and lists them.
      - V(extracted) runs on the repository host. It restores a temporary copy of the cluster to O(time), and stores the
        rows of the tables in the repository, encrypted with O(passphrase).
      - V(loaded) runs on the primary. It creates the restored tables, loads the rows, and compares them with those of
        the temporary copy and of the current tables. If at least one table was restored, it does not fail. RV(checks)
        then says what is missing.
      - V(removed) runs on the repository host. It removes the rows that V(extracted) has stored with O(passphrase).
      - V(kept) marks the restored tables as finished, so that the next run does not replace them.
    type: str
    required: true
    choices: [planned, searched, extracted, loaded, removed, kept]
  table:
    description:
      - Database, schema and table, such as C(shop.public.invoices). Names are written as PostgreSQL shows them.
      - A name with a dot needs double quotes.
      - C(shop.public.*) and C(shop.*.*) stand for all tables at O(time). A parent also stands for the tables that
        inherit from it.
      - V(loaded) needs the keys of RV(definitions), and V(kept) the keys of RV(tables).
      - All tables must be in the same database.
    type: list
    elements: str
    required: true
  time:
    description: The time to restore, with its offset from UTC. Only V(planned) and V(searched) work without it.
    type: str
  before:
    description: The kind of the mistake, for V(searched).
    type: str
    choices: [drop, truncate, update, delete]
  since:
    description: The time at which the search begins, with its offset from UTC. The default is one hour ago.
    type: str
  owner:
    description: >-
      Role that owns the restored tables. The default is the owner of the current table, or the owner that a dropped
      table had. A superuser can only own a restored table if no other role can change the functions, operators and
      types that the table uses.
    type: str
  present:
    description: The result of V(planned), for V(searched) and V(extracted).
    type: dict
  existed:
    description: >-
      Whether to restore even if nothing shows that a table existed at O(time), for V(extracted). An example is a
      table that was created and dropped on the same day.
    type: bool
    default: false
  stanza:
    description: Name of the stanza, for V(searched), V(extracted) and V(removed).
    type: str
  repo:
    description: Number of the repository to read, for V(searched) and V(extracted). The default is the first one.
    type: int
  through:
    description: >-
      Number of the repository that carries the rows to the primary, for V(extracted) and V(removed). By default the
      first one.
    type: int
  set:
    description: >-
      Label of the backup to restore, for V(extracted). M(fraiseql.resilience.recovery_window_info) returns
      it.
    type: str
  timeline:
    description: Number of the timeline to follow, for V(searched) and V(extracted).
    type: int
  passphrase:
    description: >-
      Passphrase for the rows on their way, for V(extracted), V(loaded) and V(removed). Use a new one for each run.
    type: str
  extracted:
    description: The result of V(extracted), for V(loaded).
    type: dict
  references:
    description:
      - Whether V(loaded) also adds the foreign keys to other tables, as C(NOT VALID).
      - Clients can then no longer delete rows of those tables that only restored rows need. By default, the SQL for
        the swap adds these foreign keys. Both tables' broken references are listed in any case.
    type: bool
    default: false
  directory:
    description: Directory for the temporary copy. It belongs to O(user), and must contain no other files.
    type: path
    default: /var/lib/fraiseql-resilience/scratch
  configuration:
    description: pgBackRest's configuration file on this host.
    type: path
    default: /etc/pgbackrest.conf
  restore_command:
    description: The guarded program that fetches WAL.
    type: path
    default: /usr/local/lib/fraiseql-resilience/restore_wal.py
  user:
    description: Operating system user that runs pgBackRest and the copy on the repository host.
    type: str
    default: postgres
  descriptor:
    description: >-
      JSON file that describes this host. The default is C(/etc/fraiseql-resilience/repository.json) for V(searched)
      and V(extracted), else C(/etc/fraiseql-resilience/member.json).
    type: path
  timeout:
    description: Seconds that the step may take.
    type: float
    default: 86400.0
seealso:
  - module: fraiseql.resilience.recovery_window_info
  - module: fraiseql.resilience.pgbackrest_restore
"""

EXAMPLES = r"""
- name: Check whether the table can be restored
  fraiseql.resilience.restored_table:
    state: planned
    table: shop.public.invoices
    time: 2026-12-18 16:18:57+00
  register: present
"""

RETURN = r"""
database:
  description: Name of the table's database.
  returned: for planned
  type: str
archived:
  description: Whether WAL from after O(time) is archived already.
  returned: for planned
  type: bool
numbers:
  description: The numbers by which WAL names the database and the current tables.
  returned: for planned
  type: dict
plan:
  description: What the restore will not bring along or check, line by line.
  returned: for planned
  type: list
  elements: str
left_out:
  description:
    - For V(planned), a list of the relations whose rows are not restored, such as unlogged tables.
    - For V(extracted), the SQL of each such relation that V(planned) has not named.
  returned: for planned, and for extracted outside check mode
  type: raw
mistake:
  description: The transaction that was found, in words.
  returned: for searched
  type: str
time:
  description: The time just before that transaction.
  returned: for searched
  type: str
tables:
  description:
    - For V(planned), whether each table exists now (C(exists)), the transaction that created it (C(created_by)), and
      tables with similar names (C(similar)).
    - For V(loaded), the result for each table, see below.
  returned: for planned, and for loaded outside check mode
  type: dict
  contains:
    restored:
      description: The restored table, as SQL writes it.
      type: str
      sample: public.invoices_restored
    copied:
      description: The C(verdict) and C(reason) of the comparison with the temporary copy.
      type: dict
    lost:
      description: >-
        Views, indexes of partitions and other objects that are gone, and that the swap does not create. Each entry has
        C(names), C(sql), and the C(role) that runs this SQL.
      type: list
      elements: dict
    changed_code:
      description: Types and functions of the table that were changed or dropped since O(time), with their old SQL.
      type: dict
    comparison:
      description:
        - How many rows the tables have now (C(rows_now)) and then (C(rows_then)).
        - By primary key, how many rows only the present table has (C(only_now)), how many only the restored table has
          (C(only_then)), and how many differ (C(different)). Without a primary key, these numbers are missing.
      type: dict
      sample: {rows_now: 89002, rows_then: 100001, only_now: 1, only_then: 11000, different: 10001}
    not_compared:
      description: Why the tables were not compared. Empty if they were.
      type: str
    changed_columns:
      description: Columns that only one table has, or that have another type now. They are not compared and not merged.
      type: list
      elements: str
    broken_references:
      description: >-
        For each foreign key to another table, the number of restored rows without a partner (C(rows)), and the keys of
        the first ones (C(first)). C(rows) is null if they could not be counted, and C(reason) says why.
      type: dict
    missing_parts:
      description: Indexes, constraints, defaults and sequences that could not be created, with the reason.
      type: dict
    large_objects:
      description: The table with the restored pages of large objects. Null if there are none.
      type: str
    merge:
      description: SQL that copies restored rows into the present table, by purpose.
      type: dict
    swap:
      description: >-
        SQL that puts the restored table in the place of the present one. Null if C(blocks_swap) has entries.
      type: str
    not_kept:
      description: >-
        What the present table has, or the table had then, and the restored table does not get with the swap: SQL, or
        names of objects.
      type: list
      elements: str
    blocks_swap:
      description: Views and other objects that would stay with the old table.
      type: list
      elements: str
label:
  description: Label of the restored backup.
  returned: for extracted
  type: str
room:
  description: Bytes that the copy needs (C(needed_bytes)), and free bytes on the disk (C(free_bytes)).
  returned: for extracted
  type: dict
definitions:
  description: Each table as it was at O(time), with its columns, indexes and constraints.
  returned: for extracted, outside check mode
  type: dict
through:
  description: Number of the repository with the encrypted rows.
  returned: for extracted, outside check mode
  type: int
seconds:
  description: Seconds for C(restore), C(replay), and the whole step (C(total)).
  returned: for extracted, outside check mode
  type: dict
comparisons:
  description: The C(comparison) of each table.
  returned: for loaded, outside check mode
  type: dict
checks:
  description: The checks for the evidence, each with C(name), C(verdict) and C(reason).
  returned: for loaded, outside check mode
  type: list
  elements: dict
report:
  description: The comparison in words, line by line.
  returned: for loaded, outside check mode
  type: list
  elements: str
sql:
  description: The SQL that merges or swaps the tables, with comments.
  returned: for loaded, outside check mode
  type: str
"""

import time
import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import scratch
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import parse_time
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import (
    extraction,
    loading,
    mistake_rules,
    mistakes,
    points,
    report_rules,
    rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Table
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.stored_rows import StoredRows

SEARCHED_SECONDS = 3600


def argument_spec() -> dict[str, t.Any]:
    return {
        "state": {
            "type": "str",
            "required": True,
            "choices": ["planned", "searched", "extracted", "loaded", "removed", "kept"],
        },
        "table": {"type": "list", "elements": "str", "required": True},
        "time": {"type": "str"},
        "before": {"type": "str", "choices": list(mistake_rules.KINDS)},
        "since": {"type": "str"},
        "owner": {"type": "str"},
        "present": {"type": "dict"},
        "existed": {"type": "bool", "default": False},
        "stanza": {"type": "str"},
        "repo": {"type": "int"},
        "through": {"type": "int"},
        "set": {"type": "str"},
        "timeline": {"type": "int"},
        "passphrase": {"type": "str", "no_log": True},
        "extracted": {"type": "dict"},
        "references": {"type": "bool", "default": False},
        "directory": {"type": "path", "default": str(scratch.ROOT)},
        "configuration": {"type": "path", "default": scratch.CONFIGURATION},
        "restore_command": {"type": "path", "default": scratch.RESTORE_WAL},
        "user": {"type": "str", "default": "postgres"},
        "descriptor": {"type": "path"},
        "timeout": {"type": "float", "default": 86400.0},
    }


REQUIRED_IF = [
    ("state", "searched", ("before", "present", "stanza", "timeline")),
    ("state", "extracted", ("time", "present", "stanza", "set", "timeline", "passphrase")),
    ("state", "loaded", ("time", "extracted", "passphrase")),
    ("state", "removed", ("stanza", "passphrase")),
    ("state", "kept", ("time",)),
]


def repository(params: dict[str, t.Any]) -> tuple[scratch.Place, int]:
    """The place for temporary copies on this host, and the number of the repository that carries the rows."""
    kind = "repository" if (points.DESCRIPTORS / "repository.json").exists() else "member"
    host = points.described(kind, params["descriptor"])
    place = scratch.Place(
        host["bin_dir"], params["user"], Path(params["directory"]), params["configuration"], params["restore_command"]
    )
    return place, params["through"] or min(host.get("repos") or [1])


def searched(params: dict[str, t.Any], tables: list[Table], run: command.Runner) -> dict[str, t.Any]:
    place, first = repository(params)
    since = parse_time(params["since"]) if params["since"] else int(time.time()) - SEARCHED_SECONDS
    order = mistakes.Order(
        tables, params["present"]["numbers"], params["before"], since, params["repo"] or first, params["timeline"]
    )
    client = points.client_of(place, params["stanza"], run)
    return {"changed": False, **mistakes.find(order, place, client, Deadline(params["timeout"]))}


def extracted(
    params: dict[str, t.Any], tables: list[Table], *, check_mode: bool, run: command.Runner
) -> dict[str, t.Any]:
    place, through = repository(params)
    order = extraction.Order(
        tables={table: params["present"]["tables"][str(table)] for table in tables},
        time=params["time"],
        stanza=params["stanza"],
        repo=params["repo"] or through,
        set=params["set"],
        timeline=params["timeline"],
        passphrase=params["passphrase"],
        through=through,
        existed=params["existed"],
        timeout=params["timeout"],
        announced=params["present"]["left_out"],
    )
    return {"changed": False, "through": through, **extraction.extract(order, place, run=run, dry=check_mode)}


def loaded(params: dict[str, t.Any], tables: list[Table], *, check_mode: bool, run: command.Runner) -> dict[str, t.Any]:
    member = points.described("member", params["descriptor"])
    orders = [
        loading.Order(
            table=table,
            time=params["time"],
            definition=definition,
            passphrase=params["passphrase"],
            through=params["extracted"]["through"],
            owner=params["owner"],
            linked=params["references"],
            timeout=params["timeout"],
        )
        for table, definition in rules.extracted(tables, params["extracted"]["definitions"]).items()
    ]
    client = Client(run, member["stanza"], member["os_user"], options=(f"--config={params['configuration']}",))
    found, failures = loading.load(orders, member, client, run=run, dry=check_mode)
    if check_mode:
        return {"changed": True}
    result = report_rules.Result(params["time"], found, failures, params["extracted"]["left_out"])
    return {
        "changed": True,
        "tables": {str(table): one for table, one in found.items()},
        "comparisons": {str(table): one["comparison"] for table, one in found.items()},
        "checks": [one.as_dict() for one in report_rules.checks(result)],
        "report": report_rules.report(result),
        "sql": report_rules.script(result),
    }


def removed(params: dict[str, t.Any], *, check_mode: bool, run: command.Runner) -> dict[str, t.Any]:
    place, through = repository(params)
    stored = StoredRows(points.client_of(place, params["stanza"], run), through, params["passphrase"])
    return {"changed": not check_mode and stored.remove()}


def act(params: dict[str, t.Any], *, check_mode: bool, run: command.Runner) -> dict[str, t.Any]:
    tables = rules.parse(params["table"])
    moment = parse_time(params["time"]) if params["time"] else 0.0
    if params["state"] == "searched":
        return searched(params, tables, run)
    if params["state"] == "extracted":
        return extracted(params, tables, check_mode=check_mode, run=run)
    if params["state"] == "loaded":
        return loaded(params, tables, check_mode=check_mode, run=run)
    if params["state"] == "removed":
        return removed(params, check_mode=check_mode, run=run)
    server = LocalServer.of(points.described("member", params["descriptor"]), run)
    if params["state"] == "planned":
        return {"changed": False, **loading.planned(server, tables, moment, params["owner"])}
    changed = [loading.keep(server, table, params["time"], dry=check_mode) for table in tables]
    return {"changed": any(changed)}


def main() -> None:
    command.set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), required_if=REQUIRED_IF, supports_check_mode=True)
    try:
        module.exit_json(**act(module.params, check_mode=module.check_mode, run=command.run))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

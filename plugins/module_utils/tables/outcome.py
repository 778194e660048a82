# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare a loaded table with the temporary copy and with the present table, and write the SQL for the user."""

from __future__ import annotations

import itertools
import typing as t
from dataclasses import dataclass, field

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import (
    comparison_sql,
    facts,
    large_objects,
    logins,
    lost_rules,
    object_facts,
    printed_sql,
    report_rules,
    rules,
    swap_sql,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Definition, Table

FOLLOWERS = ("view ", "materialized view ", "function ")


@dataclass(frozen=True)
class Loaded:
    """A table that was loaded. ``old``: as it was at the target. ``pages``: the table with its large objects.

    ``run``: all tables of this run, in the order of their swaps.
    """

    server: LocalServer
    table: Table
    old: Definition
    restored: Definition
    pages: str | None
    run: t.Sequence[str]
    timeout: float
    _settings: dict[str, logins.Settings] = field(default_factory=dict)

    @property
    def owner(self) -> str:
        return str(self.restored["owner"])

    def counted(self, query: str) -> tuple[t.Any, str]:
        return logins.counted(self.server, self.table.database, self.owner, query, self.timeout)

    def part(self, lines: t.Iterable[str], roles: t.Sequence[str], *, merges: bool = False) -> str:
        if roles[0] not in self._settings:
            self._settings[roles[0]] = logins.settings(self.server, self.table, roles[0])
        safe, usual = self._settings[roles[0]]
        return printed_sql.part("\n".join(lines), roles, usual if merges else safe, counted=merges)


def current(server: LocalServer, table: Table, old: Definition) -> tuple[Definition | None, Table | None]:
    """The table that has the old table's name now, or else the old table under its new name. And this new name."""
    present = facts.read(server, table.database, table.schema, table.name)
    if present is not None and rules.same_table(old, present):
        return present, None
    renamed = facts.named(server, table.database, old)
    if present is None and renamed is not None:
        present = facts.read(server, renamed.database, renamed.schema, renamed.name)
    return present, renamed


def of(loaded: Loaded) -> dict[str, t.Any]:
    """The result of one table, as the module's documentation describes it."""
    old, restored = loaded.old, loaded.restored
    # Clients may have changed the present table during the load.
    present, renamed = current(loaded.server, loaded.table, old)
    rules.demand_printable([old, restored, present])
    related = object_facts.related(loaded.server, loaded.table.database, loaded.owner, filter(None, [old, present]))
    shares = swap_sql.shares(old, present, loaded.owner, related)
    notes = report_rules.notes(old, present, renamed, loaded.run)
    if shares.around["owner"] != (present or old)["owner"]:
        notes.append(f"The SQL gives {old['text']} to role {loaded.owner}, in place of {(present or old)['owner']}.")
    return {
        "restored": restored["text"],
        "large_objects": loaded.pages,
        "inherited": bool(old["heirs"] or (present and present["heirs"])),
        "notes": notes,
        "lost": _lost(loaded, present, related, shares.around["owner"]),
        **_compared(loaded, present, trusted=loaded.owner not in related["superusers"]),
        **_sql(loaded, present, related, shares),
    }


def _copied(loaded: Loaded, *, trusted: bool) -> Check:
    """Compare the restored rows, and the size of their large objects, with the temporary copy."""
    old, text = loaded.old, loaded.restored["text"]
    then, why = old["digest"]
    now, reason = loaded.counted(comparison_sql.guarded([text], [], trusted=trusted) + comparison_sql.digest(old, text))
    check = report_rules.copied(then, now, why or reason)
    if loaded.pages is None or check.verdict is not Verdict.PASSED:
        return check
    guard = comparison_sql.guarded([loaded.pages], [], trusted=trusted)
    now, reason = loaded.counted(guard + large_objects.COUNTED.format(pages=loaded.pages))
    then = {key: old["large_objects"][key] for key in ("stored", "bytes")}
    if now == then:
        return check
    reason = f"its large objects are {now or reason}, but those in the temporary copy were {then}"
    return Check(check.name, Verdict.FAILED if now else Verdict.UNKNOWN, reason)


def _compared(loaded: Loaded, present: Definition | None, *, trusted: bool) -> dict[str, t.Any]:
    old, restored, own = loaded.old, loaded.restored, [loaded.restored["text"]]
    comparison, why = None, "the table does not exist any more"
    if present is not None:
        guard = comparison_sql.guarded(own, [present["text"]], trusted=trusted)
        if present["owner"] == restored["owner"]:
            guard = comparison_sql.guarded([*own, present["text"]], [], trusted=trusted)
        comparison, why = loaded.counted(guard + comparison_sql.compared(restored, present))
    broken = {}
    for one in old["constraints"]:
        if one["type"] == "f" and not one["self"]:
            guard = comparison_sql.guarded(own, [one["references"]], trusted=trusted)
            found, reason = None, "a foreign key with PERIOD is not checked"
            if not one.get("period"):
                found, reason = loaded.counted(guard + comparison_sql.broken(restored, one))
            broken[one["name"]] = found or {"rows": None, "reason": reason}
    return {
        "copied": _copied(loaded, trusted=trusted).as_dict(),
        "comparison": comparison,
        "not_compared": why,
        "comparison_missed": bool(present and not comparison and not rules.not_comparable(present, loaded.owner)),
        "changed_columns": [] if present is None else comparison_sql.left_out(restored, present),
        "broken_references": broken,
    }


def _sql(
    loaded: Loaded, present: Definition | None, related: t.Mapping[str, t.Any], shares: swap_sql.Shares
) -> dict[str, t.Any]:
    old, restored, owner = loaded.old, loaded.restored, [loaded.owner]
    blocked = [*swap_sql.blocking(old, present), *shares.blocked]
    merging = list(dict.fromkeys([*owner, shares.around["owner"]]))
    merges = {} if present is None else comparison_sql.merged(restored, present)
    if present is not None and any(shares.after) and loaded.owner in related["superusers"]:
        # A foreign key would pass the change on, and fire triggers of another role with the rights of the superuser.
        merges = {purpose: sql for purpose, sql in merges.items() if purpose == comparison_sql.INSERTS}
    merge = {purpose: loaded.part([sql], merging, merges=True) for purpose, sql in merges.items()}
    written = [large_objects.WRITTEN.format(pages=loaded.pages)] if loaded.pages else []
    if written:
        merge["bring large objects back"] = loaded.part(written, merging)
    # If a later swap of this run brings the other table back, that swap creates the foreign key.
    waiting = lost_rules.unlinked(old, [*related["tables"], *loaded.run[: loaded.run.index(old["text"])]])
    then = {**(old if present else shares.around), "constraints": [k for k in old["constraints"] if k not in waiting]}
    swap = swap_sql.swapped(then, restored, shares.around if present else None, written)
    return {
        "blocks_swap": blocked,
        "before": {role: loaded.part(lines, [role]) for role, lines in shares.before.items()},
        "merge": merge,
        "swap": None if blocked else loaded.part([swap], shares.roles),
        "after": {role: loaded.part(lines, [role]) for role, lines in shares.after.items()},
        "not_kept": [] if blocked else swap_sql.not_kept(old, restored, present),
        "removal": loaded.part([f"DROP TABLE {', '.join(filter(None, [restored['text'], loaded.pages]))};"], owner),
        "run_as": {
            name: printed_sql.as_role(roles)
            for name, roles in (("merge", merging), ("swap", shares.roles), ("removal", owner))
        },
    }


def _lost(
    loaded: Loaded, present: Definition | None, related: t.Mapping[str, t.Any], owner: str
) -> list[dict[str, t.Any]]:
    """The lost objects, in one group for each relation. ``owner``: the owner of the table after its swap."""
    old, database, superusers = loaded.old, loaded.table.database, related["superusers"]
    now = object_facts.objects(loaded.server, database, present, loaded.timeout) if present and old["objects"] else []
    found = lost_rules.lost(old, present, now, loaded.run)
    found += [lost_rules.foreign_key(old, key) for key in lost_rules.unlinked(old, [*related["tables"], *loaded.run])]
    guard = comparison_sql.guarded([loaded.restored["text"]], [], trusted=loaded.owner not in superusers)
    for then, sequence in lost_rules.behind(old, loaded.restored):
        if loaded.counted(guard + comparison_sql.overtaken(loaded.restored, then, sequence["last"]))[0] is not False:
            found.append(lost_rules.position(then, sequence["owner"]))
    # If the table gets another owner, so do its partitions, views and functions. Other tables keep theirs.
    own = {one["text"] for one in [old, *old["partitions"]]}
    own |= {one["relation"] or one["name"] for one in found if one["name"].startswith(FOLLOWERS)}
    groups = []
    for (level, place, former), members in itertools.groupby(
        found, lambda one: (one["level"], one["relation"] or one["name"], one["role"])
    ):
        objects = list(members)
        names, lines = [one["name"] for one in objects], [f"{sql};" for one in objects for sql in one["sql"] or []]
        role = owner if place in own and former == old["owner"] and owner not in superusers else former
        unsafe = lost_rules.runs_code(names, lines) and role in superusers and owner not in superusers
        if not lines:
            sql = report_rules.remarks(["This needs a decision. The playbook restore_copy shows how it was defined."])
        elif unsafe or rules.CONTROL_IN_SQL.search("".join(lines)) or rules.CONTROL.search(role):
            sql = report_rules.remarks(["Read this SQL first. It is not safe to paste.", *"\n".join(lines).split("\n")])
        else:
            sql = loaded.part(lines, [role])
        groups.append({"names": names, "level": level, "role": role, "sql": sql})
    return groups

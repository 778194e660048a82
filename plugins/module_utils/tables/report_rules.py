# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan, the checks, the report and the printed SQL of restored tables. Pure."""

from __future__ import annotations

import typing as t
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import CONTROL, Definition, Table

#: The result of one table, as :func:`outcome.of` returns it.
Found = t.Mapping[str, t.Any]
#: A reason lists this many names.
LISTED = 10
BEGIN = "-- Copy only the part that you need. If psql reads the whole text, it stops here.\n\\quit\n"
ALWAYS = (
    "After a swap, foreign keys are NOT VALID, and the table is in the default tablespace. A table that still exists"
    " keeps its current privileges, triggers, policies and comments. Large objects are restored only for columns of"
    " type oid or lo, and arrays of these."
)


@dataclass(frozen=True)
class Result:
    """A whole run. ``failures``: why a table was not restored.

    ``left_out``: the SQL of each relation that is not restored, and that the plan did not name.
    """

    time: str
    tables: t.Mapping[Table, Found]
    failures: t.Mapping[Table, str]
    left_out: t.Mapping[str, str]

    @property
    def lost(self) -> list[Found]:
        """The groups of lost objects, in the order in which they can be created. Several tables may share a view."""
        groups = sorted((one for found in self.tables.values() for one in found["lost"]), key=lambda one: one["level"])
        return sorted({tuple(one["names"]): one for one in groups}.values(), key=lambda one: one["level"])


def plan(present: t.Iterable[Definition], owner: str | None, left_out: t.Iterable[str]) -> list[str]:
    """What the run will not bring along or check, as far as the present tables show it."""
    lines = [f"The rows of {name} are not restored." for name in left_out]
    for one in present:
        if why := rules.not_comparable(one, owner or one["owner"]):
            lines.append(f"{one['text']} may not be compared with the restored table: {why}.")
        if one["heirs"]:
            lines.append(f"Tables that inherit from {one['text']} are restored separately, each beside itself.")
    return [_clean(line) for line in [*lines, ALWAYS]]


def copied(then: Found | None, now: Found | None, why: str) -> Check:
    """Compare the ``comparison_sql.digest`` of the temporary copy with that of the restored table."""
    name = "rows_equal_copy"
    if then is None or now is None:
        return Check(name, Verdict.UNKNOWN, f"its rows were not compared with the temporary copy: {why}")
    if then["rows"] != now["rows"]:
        return Check(name, Verdict.FAILED, f"it has {now['rows']} rows, but the temporary copy had {then['rows']}")
    differ = [column for column, total in then["sums"].items() if now["sums"].get(column) != total]
    if "" in differ:
        return Check(name, Verdict.FAILED, "its values differ from those in the temporary copy")
    if differ:
        reason = f"PostgreSQL computed other values for the generated column {', '.join(differ)} than the copy had"
        return Check(name, Verdict.FAILED, f"{reason}. A function or a setting, such as the time zone, differs")
    return Check(name, Verdict.PASSED, f"its {now['rows']} rows equal those in the temporary copy")


def checks(result: Result) -> list[Check]:
    """The checks of the evidence."""
    tables = result.tables.values()
    copies = {
        verdict: [
            f"{one['restored']}: {one['copied']['reason']}" for one in tables if one["copied"]["verdict"] == verdict
        ]
        for verdict in (Verdict.FAILED, Verdict.UNKNOWN)
    }
    absent = [f"{table} was not restored" for table in result.failures]
    missing = [f"{part} of {one['restored']}" for one in tables for part in one["missing_parts"]]
    missing += [*(name for one in result.lost for name in one["names"]), *result.left_out]
    changed = list(dict.fromkeys(name for one in tables for name in one["changed_code"]))
    unseen = [f"{one['restored']}: {one['not_compared']}" for one in tables if one["comparison_missed"]]
    return [
        _check("rows_equal_copy", "", [*absent, *copies[Verdict.FAILED]], copies[Verdict.UNKNOWN]),
        _check("table_complete", "not restored: ", missing, []),
        _check("same_types_and_functions", "changed or dropped since the target: ", [], changed),
        _check("compared_with_current", "not compared with the current table: ", [], unseen),
    ]


def _check(name: str, lead: str, failed: t.Sequence[str], unknown: t.Sequence[str]) -> Check:
    faults = [*failed, *unknown]
    more = f"; and {len(faults) - LISTED} more" if len(faults) > LISTED else ""
    verdict = Verdict.FAILED if failed else Verdict.UNKNOWN if unknown else Verdict.PASSED
    return Check(name, verdict, _clean(f"{lead}{'; '.join(faults[:LISTED])}{more}") if faults else "")


def report(result: Result) -> list[str]:
    """The result for people, line by line."""
    lines = [line for table, found in result.tables.items() for line in _of_table(table, result.time, found)]
    lines += [f"{table} was not restored: {why}" for table, why in result.failures.items()]
    lines += [f"Not restored: {', '.join(one['names'])}. The SQL is below." for one in result.lost]
    lines += [f"Not restored: {name}. Its definition is below." for name in result.left_out]
    return [_clean(line) for line in lines]


def _of_table(table: Table, time: str, found: Found) -> t.Iterator[str]:
    restored, counted, copy = found["restored"], found["comparison"], found["copied"]
    state = "has the rows of" if copy["verdict"] == Verdict.PASSED else "may NOT have the rows of"
    yield f"{restored} in database {table.database} {state} {time}: {copy['reason']}."
    scope = "Without the tables that inherit from it: " if found["inherited"] else ""
    if counted is None:
        yield f"The tables were not compared: {found['not_compared']}."
    elif "different" in counted:
        yield (
            f"{scope}Rows only in {restored}: {counted['only_then']}. Rows only in the current table:"
            f" {counted['only_now']}. Rows that differ: {counted['different']}."
        )
    else:
        yield (
            f"{scope}Without a primary key, only the numbers of rows are compared: {counted['rows_then']} then,"
            f" {counted['rows_now']} now."
        )
    if found["changed_columns"]:
        yield (
            "Columns were added, dropped or changed since then, and a swap undoes this. The comparison and the SQL that"
            f" merges rows leave them out: {', '.join(found['changed_columns'])}."
        )
    yield from found["notes"]
    yield from (
        f"{name} has changed or was dropped since then. Its old SQL is below." for name in found["changed_code"]
    )
    yield from (f"{name} could not be restored: {reason}." for name, reason in found["missing_parts"].items())
    for name, broken in found["broken_references"].items():
        if broken["rows"] is None:
            yield f"Rows that break the foreign key {name} were not looked for: {broken['reason']}."
        elif broken["rows"]:
            more = ", …" if broken["rows"] > len(broken["first"]) else ""
            listed = f"{broken['columns']} = {'; '.join(broken['first'])}{more}"
            yield f"Restored rows that break the foreign key {name}: {broken['rows']} ({listed})."


def notes(old: Definition, present: Definition | None, renamed: Table | None, run: t.Collection[str]) -> list[str]:
    """What the user must know about a table's relatives and names.

    :param renamed: the name that the old table has now, if it is another one.
    :param run: all tables of this run.
    """
    name = old["text"]
    lines = [f"The table that was {name} then is now {renamed}."] if renamed is not None else []
    for heir in dict.fromkeys(one["text"] for table in (old, present) if table for one in table["heirs"]):
        where = "restored separately" if heir in run else "NOT restored, and not compared"
        lines.append(f"Clients also see the rows of {heir} under the name {name}. These rows are {where}.")
    if present is None:
        return lines
    if rules.same_table(old, present):
        now = present["column_names"]
        lines += [
            f"The column that was {column} then is now {now[number]}. The SQL matches columns by their names."
            for number, column in old["column_names"].items()
            if now.get(number, column) != column
        ]
    else:
        lines.append(f"The current {name} is another table than the one that had this name then.")
    for key in old["referenced_by"]:
        actions = [one for one in ("CASCADE", "SET NULL", "SET DEFAULT") if f" {one}" in key["definition"]]
        if actions and key["text"] not in run:
            lines.append(
                f"A change of {name} may also have changed {key['text']}, because its foreign key {key['name']} has"
                f" {' and '.join(actions)}. To compare that table, restore it, too."
            )
    return lines


def script(result: Result) -> str:
    """The SQL that the user can choose from, with a comment for each part. The user must not run all of it."""
    sections = [(found["restored"], list(_parts(found))) for found in result.tables.values()]
    after = [
        (f"after all swaps, create {_some(one['names'])}, as role {one['role']}", one["sql"]) for one in result.lost
    ]
    after += [(f"the definition that {name} had", remarks(sql.split("\n"))) for name, sql in result.left_out.items()]
    sections += [("Objects that were not restored", after)] if after else []
    return BEGIN + "".join(
        f"\n-- {_clean(heading)}\n"
        + "".join(f"-- {_clean(title[0].upper() + title[1:])}\n{sql}\n" for title, sql in parts)
        for heading, parts in sections
    )


def _parts(found: Found) -> t.Iterator[tuple[str, str]]:
    """Each part of a table's SQL, with its title."""
    who = found["run_as"]
    for name, sql in found["changed_code"].items():
        yield f"the definition that {name} had", remarks((sql or "unknown").splitlines())
    if found["missing_sql"]:
        yield "this SQL failed during the restore", remarks(found["missing_sql"])
    for role, sql in found["before"].items():
        yield f"first grant the rights that the next parts need, as role {role}", sql
    for purpose, sql in found["merge"].items():
        yield f"{purpose}, {who['merge']}", sql
    if found["swap"] is None:
        yield "the tables cannot be swapped, because of these objects", remarks(found["blocks_swap"])
    else:
        yield f"or put the restored table in the place of the current one, {who['swap']}", found["swap"]
        for role, sql in found["after"].items():
            yield f"after the swap, make other tables refer to it, as role {role}", sql
    if found["not_kept"]:
        yield "the restored table does not get these. Add what you need, as its owner", remarks(found["not_kept"])
    yield f"remove the restored table when you no longer need it, {who['removal']}", found["removal"]


def _some(names: t.Sequence[str]) -> str:
    return names[0] + (f" and {len(names) - 1} more" if names[1:] else "")


def remarks(lines: t.Iterable[str]) -> str:
    return "\n".join(f"--   {_clean(one)}" for one in lines)


def _clean(text: str) -> str:
    """The text in one line, and without commands for a terminal."""
    return CONTROL.sub(" ", text)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the report of a period into two files on the control node: a page for people, and JSON for programs."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import bundle, schema

#: The schemas are in the folder of the playbooks, which an installed collection always has.
SCHEMAS = Path(__file__).resolve().parents[3] / "playbooks" / "schemas"


def kept(files: t.Mapping[Path, str], *, check_mode: bool) -> bool:
    """Write each file that differs. Returns whether one did.

    :raises InputError: a file cannot be written.
    """
    try:
        new = {path: text for path, text in files.items() if not path.exists() or path.read_bytes() != text.encode()}
        for path in () if check_mode else new:
            path.parent.mkdir(parents=True, exist_ok=True)
            bundle.write(path, new[path].encode())
    except OSError as error:
        raise InputError(
            f"the page cannot be written: {error}", next_step="set resilience_report_directory to a writable directory"
        ) from error
    return bool(new)


def written(
    report: dict[str, t.Any],
    page: t.Callable[[dict[str, t.Any]], bytes],
    schema_name: str,
    place: Path,
    *,
    check_mode: bool,
) -> dict[str, t.Any]:
    """Write the report. Returns the result of the action plugin.

    :param place: path of both files, without their suffix.
    :raises UnknownError: the report does not match its schema, and nothing was written.
    """
    text = json.dumps(report, indent=2, ensure_ascii=False, allow_nan=False) + "\n"
    wrong = schema.violations(json.loads(text), json.loads((SCHEMAS / schema_name).read_text(encoding="utf-8")))
    if wrong:
        raise UnknownError(
            f"the report was not written, because it does not match its schema: {'; '.join(wrong[:5])}",
            next_step="report this error to the maintainers of the collection",
        )
    shown, told = (place.with_name(f"{place.name}.{suffix}") for suffix in ("html", "json"))
    if not check_mode:
        place.parent.mkdir(parents=True, exist_ok=True)
        shown.write_bytes(page(report))
        told.write_text(text, encoding="utf-8")
    return {
        "changed": True,
        "verdict": report["verdict"],
        "checks": report["checks"],
        "html": str(shown),
        "json": str(told),
    }

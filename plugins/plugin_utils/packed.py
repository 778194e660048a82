# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pack a program of a role with the module_utils that it imports into one executable file. Control node only."""

from __future__ import annotations

import io
import re
import zipfile
from pathlib import Path

#: Python on the host.
INTERPRETER = b"#!/usr/bin/python3\n"
MODULE_UTILS = Path(__file__).resolve().parents[1] / "module_utils"
PACKAGE = "ansible_collections.fraiseql.resilience.plugins.module_utils"
IMPORT = re.compile(rf"from ({re.escape(PACKAGE)}[\w.]*) import (\([^)]*|.*)")
#: The oldest time that a zip file can store. With a fixed time, the same sources give the same bytes.
NO_TIME = (1980, 1, 1, 0, 0, 0)


def pack(main: bytes) -> bytes:
    """Pack a program and the library that it imports, as Python's ``zipapp`` does."""
    members = {"__main__.py": main}
    for name, source in sources(_imported_by(main.decode())).items():
        members[name.replace(".", "/") + (".py" if source else "/__init__.py")] = source.encode()
    packed = io.BytesIO(INTERPRETER)
    packed.seek(0, io.SEEK_END)
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in sorted(members.items()):
            archive.writestr(zipfile.ZipInfo(name, NO_TIME), content, zipfile.ZIP_DEFLATED)
    return packed.getvalue()


def sources(modules: set[str]) -> dict[str, str]:
    """The text of these modules, and of all that they import from module_utils. Their packages have an empty text."""
    found: dict[str, str] = {}
    wanted = set(modules)
    while wanted:
        name = wanted.pop()
        path = MODULE_UTILS / f"{name.removeprefix(f'{PACKAGE}.').replace('.', '/')}.py"
        if name not in found and path.is_file():
            found[name] = path.read_text(encoding="utf-8")
            wanted |= _imported_by(found[name])
    return {name[: dot.start()]: "" for name in found for dot in re.finditer(r"\.", name)} | found


def _imported_by(source: str) -> set[str]:
    """Each imported name may be a module itself."""
    return {
        module
        for origin, names in IMPORT.findall(source)
        for module in (origin, *(f"{origin}.{one}" for one in re.findall(r"\w+", names)))
    }

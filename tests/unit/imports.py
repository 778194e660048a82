# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who imports whom in module_utils. Modules are named ``package/module``."""

from __future__ import annotations

import ast
from pathlib import Path

TOP = Path(__file__).resolve().parents[2] / "plugins" / "module_utils"
NAME = "ansible_collections.fraiseql.resilience.plugins.module_utils."


def modules() -> list[Path]:
    return sorted(path for path in TOP.rglob("*.py") if path.name != "__init__.py")


def imports(path: Path) -> set[str]:
    """Return the modules of the collection that a file imports."""
    found = set()
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.ImportFrom) and node.module and node.module.startswith(NAME):
            base = node.module.removeprefix(NAME).replace(".", "/")
            found |= {f"{base}/{one.name}" if (TOP / base / f"{one.name}.py").exists() else base for one in node.names}
    return found

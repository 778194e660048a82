# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option that the modules adoption and adoption_info share."""

from __future__ import annotations

import typing as t

MEMBER: t.Final[dict[str, t.Any]] = {
    "type": "dict",
    "options": {
        "config_dir": {"type": "path", "required": True},
        "data_dir": {"type": "path", "required": True},
        "port": {"type": "int", "required": True},
        "stanza": {"type": "str", "required": True},
        "roles": {"type": "list", "elements": "str", "required": True},
        "database": {"type": "str", "required": True},
        "slots": {"type": "list", "elements": "str", "default": []},
        "settings": {"type": "list", "elements": "str", "default": []},
        "archive_also": {"type": "str", "default": ""},
        "patroni": {"type": "dict", "required": True},
    },
}

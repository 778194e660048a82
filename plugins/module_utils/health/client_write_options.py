# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options that the modules client_write_info and status_info share."""

from __future__ import annotations

import typing as t


def argument_spec() -> dict[str, t.Any]:
    gateway = {
        "name": {"type": "str", "required": True},
        "host": {"type": "str", "required": True},
        "port": {"type": "int", "required": True},
        "agent": {"type": "str", "default": ""},
    }
    login = {
        "user": {"type": "str", "required": True},
        "password": {"type": "str", "no_log": True},
        "database": {"type": "str", "required": True},
        "sslmode": {"type": "str", "default": "require"},
    }
    return {
        "gateways": {"type": "list", "elements": "dict", "default": [], "options": gateway},
        "login": {"type": "dict", "options": login},
        "roles": {"type": "list", "elements": "str", "default": []},
        "timeout": {"type": "float", "default": 10},
        "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/observer.json"},
    }

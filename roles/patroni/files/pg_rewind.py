#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Patroni runs this instead of pg_rewind. It rewinds only after the rows that only this member has are saved."""

from __future__ import annotations

import json
import os
import socket
import sys
from pathlib import Path

DESCRIPTOR = Path("/etc/fraiseql-resilience/member.json")
#: A connection starts keep_rows.py, which needs root to run a server without network.
KEEPER = "/run/resilience-keep-rows.socket"


def main(arguments: list[str]) -> str:
    # Patroni also asks for --help.
    if "--source-server" in arguments:
        with socket.socket(socket.AF_UNIX) as keeper:
            keeper.connect(KEEPER)
            if (answer := keeper.makefile().read().strip()) != "kept":
                return f"not rewound, because the rows that only this member has are not saved: {answer}"
    program = f"{json.loads(DESCRIPTOR.read_text(encoding='utf-8'))['bin_dir']}/pg_rewind"
    return os.execv(program, [program, *arguments])  # noqa: S606


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

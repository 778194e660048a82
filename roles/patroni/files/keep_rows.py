#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Saves the rows that only this member has, before Patroni rewinds it. systemd starts it for pg_rewind.py."""

from __future__ import annotations

import sys

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import armed, rejoin


def main() -> int:
    set_common_umask()
    try:
        rejoin.keep_before_patroni(armed.member(), run=run)
    except ResilienceError as error:
        print(error.as_result()["msg"])
        return 1
    print("kept")
    return 0


if __name__ == "__main__":
    sys.exit(main())

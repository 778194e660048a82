# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shared by the programs of a planned switchover: their login, state file, words, and reaction to SIGTERM."""

from __future__ import annotations

import hashlib
import json
import os
import signal
import sys
import time
import types
import typing as t
from datetime import datetime, timezone

import psycopg

#: In a cluster that began with PostgreSQL 14 or older, every role can create functions in the schema public.
OPTIONS = "-csearch_path=pg_catalog"
#: Seconds after which a SIGTERM is repeated if Python ignored its exception.
AGAIN_SECONDS = 0.01
#: The programs of the primary and of the candidate each have a session on the candidate. A standby takes no NOTIFY, so
#: each program says a word in its application_name. Applications cannot say one: they lack the role.
WAITS, READY, GO, OVER = "waits", "ready", "go", "over"
HEARD = """
SELECT coalesce((SELECT substr(application_name, length(%(prefix)s) + 1)
                   FROM pg_stat_activity JOIN pg_roles ON pg_roles.oid = usesysid
                  WHERE starts_with(application_name, %(prefix)s) AND (rolsuper OR rolreplication)
                  ORDER BY backend_start DESC LIMIT 1), '')
"""


def connect(**words: t.Any) -> t.Any:
    """Log in to the database postgres, in autocommit. psycopg itself fills in values, because SET takes no $1."""
    return psycopg.connect(
        dbname="postgres", options=OPTIONS, client_encoding="UTF8", autocommit=True, prepare_threshold=None,
        cursor_factory=psycopg.ClientCursor, **words,
    )  # fmt: skip


def prefix(speaker: str, token: str) -> str:
    """The beginning of a program's application_name. The whole name has at most 63 letters."""
    return f"resilience-{speaker} {hashlib.sha256(token.encode()).hexdigest()[:12]} "


class Told(BaseException):
    """systemd stops the unit. It is no Exception, because psycopg ignores those while it handles a notice."""


def raise_when_told() -> None:
    """Raise :class:`Told` on SIGTERM."""
    signal.signal(signal.SIGTERM, _told)
    signal.signal(signal.SIGALRM, _alarmed)
    sys.unraisablehook = _tell_again


def _told(_number: int, _frame: types.FrameType | None) -> t.NoReturn:
    raise Told


def _tell_again(ignored: t.Any) -> None:
    """Repeat a SIGTERM that came during a destructor, where Python ignores exceptions. Each query's result has one."""
    if isinstance(ignored.exc_value, Told):
        signal.setitimer(signal.ITIMER_REAL, AGAIN_SECONDS)
    else:
        sys.__unraisablehook__(ignored)


def _alarmed(_number: int, frame: types.FrameType | None) -> None:
    # On a busy host, the alarm can come before _tell_again has returned. Python ignores exceptions there, too.
    if frame is not None and frame.f_code is _tell_again.__code__:
        signal.setitimer(signal.ITIMER_REAL, AGAIN_SECONDS)
    else:
        signal.raise_signal(signal.SIGTERM)


class State:
    """The state file, in which a program reports its state and its result."""

    def __init__(self, path: str, token: str) -> None:
        self.path = path
        self.content: dict[str, t.Any] = {"token": token, "events": []}

    def event(self, name: str) -> None:
        self.content["events"].append(
            {
                "name": name,
                "monotonic_ns": time.clock_gettime_ns(time.CLOCK_MONOTONIC),
                "utc": datetime.now(timezone.utc).isoformat().replace("+00:00", "Z"),
            }
        )

    def write(self, state: str, reason: str = "", **more: t.Any) -> None:
        self.content.update(state=state, reason=reason, **more)
        unfinished = f"{self.path}.{os.getpid()}"
        with open(unfinished, "w", encoding="utf-8") as file:
            json.dump(self.content, file)
            file.flush()
            os.fsync(file.fileno())
        os.replace(unfinished, self.path)

    def end(self, state: str, reason: str, rc: int, **more: t.Any) -> int:
        self.event(state)
        self.write(state, reason, **more)
        if reason:
            print(f"{state}: {reason}", file=sys.stderr)
        return rc

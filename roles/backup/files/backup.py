#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Take, judge and record backups, on a repository host or on the primary.

    backup take 1-incr        take a backup to repository 1; resilience-backup@1-incr.service runs this
    backup ask 1-full         start that service now, for a person
    backup progress 1-full    print its progress as JSON, after the next 10 percent or at its end
    backup adopt              add backups to the catalogue that a playbook or a person has taken
    backup metrics            write the metrics for Prometheus

Exit codes of take: 0 passed, 1 failed, 2 invalid arguments, 3 unknown.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import sys
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import asked_backup, backup, metrics
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.catalogue import Line
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.scheduled_backup import Host
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict

DESCRIPTOR = "/etc/fraiseql-resilience/repository.json"
SETTINGS = "/etc/fraiseql-resilience/backup.json"
CODES = {Verdict.PASSED.value: 0, Verdict.FAILED.value: 1, Verdict.UNKNOWN.value: 3}


def instance(text: str) -> tuple[int, str]:
    """Parse ``1-full`` to repository and type."""
    match = re.fullmatch(rf"([1-9]\d*)-({'|'.join(backup.TYPES)})", text)
    if match is None:
        raise argparse.ArgumentTypeError(f"{text} must be <repository>-<full, diff or incr>")
    return int(match[1]), match[2]


def load(path: str) -> Line:
    try:
        return t.cast(Line, json.loads(Path(path).read_text(encoding="utf-8")))
    except (OSError, ValueError) as error:
        raise InputError(f"{path} cannot be read: {error}", next_step="run the playbook site") from error


def parser() -> argparse.ArgumentParser:
    made = argparse.ArgumentParser(description="Backups of a repository host")
    made.add_argument("--descriptor", default=DESCRIPTOR)
    made.add_argument("--settings", default=SETTINGS)
    verbs = made.add_subparsers(dest="verb", required=True)
    for verb in ("take", "ask", "progress"):
        verbs.add_parser(verb).add_argument("instance", type=instance)
    verbs.add_parser("metrics")
    verbs.add_parser("adopt")
    verbs.choices["ask"].add_argument("--check", action="store_true")
    verbs.choices["progress"].add_argument("--token", required=True)
    verbs.choices["progress"].add_argument("--beyond", type=float, default=0.0)
    verbs.choices["progress"].add_argument("--wait", type=float, default=60.0)
    return made


def take(host: Host, repo: int, wanted: str) -> int:
    """A standby only brings its catalogue up to date. It will need that after a promotion."""
    if not host.requested(repo, wanted).exists() and (other := host.other_on_duty()):
        print(f"{other} takes the backups; {host.take_in()} of them were new for this catalogue")
        return 0
    return CODES[host.take(repo, wanted)["verdict"]]


def main(arguments: t.Sequence[str] | None = None) -> int:
    given = parser().parse_args(arguments)
    try:
        descriptor = load(given.descriptor)
        if given.verb in {"take", "adopt", "metrics"} and os.geteuid() == 0:
            # The service could not overwrite files that root has written.
            os.execvp("runuser", ["runuser", "-u", descriptor["user"], "--", *sys.argv])  # noqa: S606
        host = Host(descriptor, load(given.settings), lambda said: print(said, flush=True))
        if given.verb == "metrics":
            print(metrics.Collector(host).collect())
            return 0
        if given.verb == "adopt":
            print(json.dumps({"adopted": host.take_in()}))
            return 0
        repo, wanted = given.instance
        if repo not in host.descriptor["repos"]:
            raise InputError(f"this host has no repository {repo}", given=repo, possible=host.descriptor["repos"])
        if given.verb == "take":
            return take(host, repo, wanted)
        if given.verb == "ask":
            answer = asked_backup.ask(host, repo, wanted, check=given.check)
        else:
            answer = asked_backup.progress(host, repo, wanted, given.token, beyond=given.beyond, wait=given.wait)
    except ResilienceError as error:
        print(json.dumps(error.as_result()), file=sys.stderr)
        return 1
    except OSError as error:
        print(f"the catalogue or the metrics cannot be written: {error}", file=sys.stderr)
        return 1
    print(json.dumps(answer))
    return 0


if __name__ == "__main__":
    sys.exit(main())

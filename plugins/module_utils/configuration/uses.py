# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Try what changed files are needed for later.

A running service uses some settings only hours later: a password when a standby reconnects, the key of a repository for
the next WAL segment, a login of the gateway in the next switchover. So this makes the same requests now.
"""

from __future__ import annotations

import http.client
import ipaddress
import json
import re
import typing as t
from pathlib import Path, PurePath

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.places_rules import (
    OF_MONITORING,
    OF_RECEIVER,
    PATRONI,
    PROGRAMS,
    REPOSITORY,
    steps,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError, UnknownError

#: pgBackRest waits until a WAL segment of a primary is in every repository.
ARCHIVE_SECONDS = 90.0
#: pgBackRest retries for ten times this long if a repository does not answer.
ANSWER_SECONDS = 5
QUIET = ("--log-level-console=error", "--log-level-file=off")
LOGIN_SECONDS = 15.0
#: Clients wait meanwhile, and PgBouncer refuses them after 30 s.
GATEWAY_SECONDS = 8.0
POLL_SECONDS = 0.2
#: The health agent must answer the same this many times in a row. With wrong limits, its answer changes all the time.
SAME_ANSWERS = 10
PRIMARY = "SELECT NOT pg_is_in_recovery()"
NO_ARCHIVE = "pgBackRest cannot use its repositories"
#: No server ever has this segment. pgBackRest reads all options before it looks for the file, and then ends with this
#: exit code.
NO_SEGMENT = "000000010000000000000000"
MISSING = 55
#: The status of a repository: ok, or without a backup.
READABLE = (0, 2)
SENDER = "SELECT coalesce(current_setting('primary_conninfo'), '') WHERE pg_is_in_recovery()"

Changed = t.Collection[str]


def problems(about: t.Mapping[str, t.Any] | None, changed: Changed, *, timeout: float, run: Runner) -> list[str]:
    """What does not work any more with the changed files of this host.

    :param about: the member's descriptor; None if the host is not a member.
    :param timeout: seconds that a service may take until it uses its new files.
    """
    found = []
    # Files of the second login role end in _a.pgpass or _b.pgpass.
    names = {re.sub(r"_[ab](?=[.]pgpass$)", "", PurePath(path).name) for path in changed}
    if about is not None:
        if names & {"replication.conf", "replication.pgpass", PurePath(PATRONI).name}:
            found.append(_replication(about, run))
        if "pgbackrest.conf" in names:
            found.append(_archive(about, run))
        if "health.json" in names:
            found.append(_agent(timeout, run))
    elif "pgbackrest.conf" in names:
        found.append(_backups(run))
    restarted = steps(OF_MONITORING if about else (*OF_RECEIVER, *OF_MONITORING), changed)
    found += [_keeps_running(step.enabled, timeout, run) for step in restarted if step.enabled]
    if names & {"haproxy.cfg", "pgbouncer.ini", "gateway.json", "gateway.pgpass"}:
        found.append(_gateway(min(timeout, GATEWAY_SECONDS), run))
    if "gateway.pgpass" in names:
        found.append(_lookup(run))
    return [problem for problem in found if problem]


def _first(said: str) -> str:
    """The first line that tells why a program failed."""
    lines = [line.strip() for line in said.splitlines() if line.strip()]
    clear = [line for line in lines if re.search(r"ERROR|FATAL|error:", line)]
    return (clear or lines or ["no error text"])[0]


def _replication(about: t.Mapping[str, t.Any], run: Runner) -> str:
    """Log in to the primary as this standby does when it reconnects."""
    conninfo = LocalServer.of(about, run).value(SENDER, timeout=LOGIN_SECONDS)
    if not conninfo:
        return ""
    argv = [f"{about['bin_dir']}/psql", "-XAtqw", "-d", f"{conninfo} replication=true", "-c", "IDENTIFY_SYSTEM"]
    try:
        run(argv, timeout=LOGIN_SECONDS, user=about["os_user"])
    except CommandError as error:
        return f"this standby could not reconnect to its primary: {_first(error.stderr_tail or error.message)}"
    return ""


def _archive(about: t.Mapping[str, t.Any], run: Runner) -> str:
    """Archive a WAL segment on a primary. On a standby, read every repository, and the options for archiving."""
    words = ["pgbackrest", f"--stanza={about['stanza']}", f"--io-timeout={ANSWER_SECONDS}", *QUIET]
    if LocalServer.of(about, run).value(PRIMARY, timeout=LOGIN_SECONDS) == "t":
        done = run([*words, "check"], timeout=ARCHIVE_SECONDS, user=about["os_user"], check=False)
        return f"{NO_ARCHIVE}: {_first(done.stderr or done.stdout)}" if done.rc else ""
    done = run([*words, "--output=json", "info"], timeout=ARCHIVE_SECONDS, user=about["os_user"], check=False)
    if done.rc:
        return f"{NO_ARCHIVE}: {_first(done.stderr or done.stdout)}"
    # The text of an error has line breaks, which JSON does not allow.
    for stanza in json.loads(done.stdout, strict=False):
        for repo in stanza.get("repo", [stanza]):
            if repo["status"]["code"] not in READABLE:
                return f"{NO_ARCHIVE}: repository {repo.get('key', 1)}: {_first(repo['status']['message'])}"
    push = [*words, "--no-archive-async", "archive-push", f"{about['data_dir']}/pg_wal/{NO_SEGMENT}"]
    done = run(push, timeout=ARCHIVE_SECONDS, user=about["os_user"], check=False)
    if done.rc != MISSING:
        return f"{NO_ARCHIVE}: {_first(done.stderr or done.stdout)}"
    return ""


def _backups(run: Runner) -> str:
    """Reach the members and every repository from the repository host, as a backup does."""
    about = json.loads(Path(REPOSITORY).read_text(encoding="utf-8"))
    argv = ["pgbackrest", f"--stanza={about['stanza']}", f"--io-timeout={ANSWER_SECONDS}", *QUIET, "check"]
    done = run(argv, timeout=ARCHIVE_SECONDS, user=about["user"], check=False)
    return f"{NO_ARCHIVE}: {_first(done.stderr or done.stdout)}" if done.rc else ""


def _keeps_running(unit: str, timeout: float, run: Runner) -> str:
    """Watch an enabled service. systemd reports a successful start also if the program ends a moment later."""
    seen: list[str] = []

    def steady() -> bool | None:
        shown = run(["systemctl", "show", "--property=MainPID,UnitFileState", unit], timeout=LOGIN_SECONDS).stdout
        seen.append(shown)
        runs = "MainPID=0" not in shown.split() and seen.count(shown) >= SAME_ANSWERS
        return True if runs or "UnitFileState=enabled" not in shown.split() else None

    try:
        poll(steady, timeout=timeout, interval=POLL_SECONDS, what=f"{unit} keeps running")
    except UnknownError:
        return f"{unit} does not keep running (its log: journalctl --unit {unit})"
    return ""


def _gateway(timeout: float, run: Runner) -> str:
    """Look for the primary as a switchover does."""

    def found() -> bool | None:
        answer = run([f"{PROGRAMS}/hold_clients.py", "--look"], timeout=LOGIN_SECONDS, check=False)
        return True if answer.rc == 0 and json.loads(answer.stdout)["primary"] else None

    try:
        poll(found, timeout=timeout, interval=POLL_SECONDS, what="the gateway reaches the primary")
    except UnknownError:
        return "the gateway does not reach a primary with its password file and HAProxy's settings"
    return ""


def _lookup(run: Runner) -> str:
    """Log in as PgBouncer does when it reconnects to look up the password of an application."""
    done = run([f"{PROGRAMS}/login_secrets.py", "--log-in"], timeout=LOGIN_SECONDS, check=False)
    return f"PgBouncer could not look up the passwords of applications: {_first(done.stderr)}" if done.rc else ""


def _agent(timeout: float, run: Runner) -> str:
    """Ask the health agent as HAProxy does."""
    shown = run(["systemctl", "show", "--property=Listen", "resilience-health.socket"], timeout=LOGIN_SECONDS).stdout
    place = re.search(r"^Listen=(.*):(\d+) ", shown, re.MULTILINE)
    if place is None:
        return ""
    address = ipaddress.ip_address(place[1].strip("[]") or "::")
    host = "127.0.0.1" if address.is_unspecified else str(address)
    said: list[str] = []

    def steady() -> bool | None:
        said.append(_role(host, int(place[2])))
        return True if len(said) >= SAME_ANSWERS and said[-1] and len({*said[-SAME_ANSWERS:]}) == 1 else None

    try:
        poll(steady, timeout=timeout, interval=POLL_SECONDS, what="the health agent reports the member's role")
    except UnknownError:
        return (
            "the health agent does not steadily report this member as primary or replica, so HAProxy would not use it"
        )
    return ""


def _role(host: str, port: int) -> str:
    for role in ("primary", "replica"):
        asked = http.client.HTTPConnection(host, port, timeout=1)
        try:
            asked.request("OPTIONS", f"/{role}")
            if asked.getresponse().status == http.client.OK:
                return role
        except (OSError, http.client.HTTPException):
            return ""
        finally:
            asked.close()
    return ""

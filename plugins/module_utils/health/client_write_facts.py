# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Try one commit through each gateway, like a client, and find what stops other clients there.

The transaction leaves no row and no object. It writes one message to the WAL, and a sort writes about 100 kB of
temporary files. Every attempt has an outer deadline. At its end psql cancels the query, so that no session keeps
waiting for a standby.
"""

from __future__ import annotations

import json
import re
import time
import typing as t
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import conninfo
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.members_facts import TELLING, psql
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed, Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError, InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.client_write_rules import (
    READ_ONLY,
    REJECTED,
    STANDBY,
    TIMED_OUT,
    UNREACHABLE,
    UNTRIED,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.member_facts import LookFailed
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.network_facts import get
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe import rows_facts

#: All names are looked up in pg_catalog only: the owner of the database may have defined functions of the same name.
SCRIPT = """
BEGIN;
SET LOCAL search_path = pg_catalog;
SET LOCAL work_mem = '64kB';
SELECT count(*) FROM (SELECT n FROM generate_series(1, 20000) AS n ORDER BY n % 997 OFFSET 0) AS spilled;
SELECT CASE WHEN pg_is_in_recovery() THEN 'standby'
       WHEN current_setting('transaction_read_only') = 'on' THEN 'read_only'
       ELSE left(pg_logical_emit_message(true, 'resilience', 'status')::text, 0) END;
COMMIT;
BEGIN;
SET LOCAL search_path = pg_catalog;
SELECT wanted.name, CASE WHEN role.rolname IS NULL THEN 'missing' WHEN NOT role.rolcanlogin THEN 'nologin'
       WHEN role.rolvaliduntil < now() THEN 'expired' ELSE '' END
FROM json_array_elements_text(:'roles'::json) AS wanted(name) LEFT JOIN pg_roles AS role ON role.rolname = wanted.name;
COMMIT;
"""
#: The exit code of coreutils' timeout after the deadline, and the seconds that psql then has to cancel the query.
ENDED_BY_TIMEOUT, CANCEL_SECONDS = 124, 2
#: Seconds within which the gateway's health agent must answer.
AGENT_SECONDS = 2.0
#: Parts of psql's messages about faults of the observer itself. No commit was tried then.
OWN_FAULTS = ("no password supplied", "root certificate file", "certificate verify failed", "does not match host name")

#: What psql writes before a server's message, and what PgBouncer writes around it.
PREFIX = re.compile(r"^(psql:\s*)?(<stdin>:\d+:\s*)?((error|ERROR|FATAL):\s*)?")
POOLER = re.compile(r"server login has been failing, cached error: (.*) \(server_login_retry\)")

Gateway = Mapping[str, t.Any]


def look_as_asked(params: dict[str, t.Any], run: Runner) -> dict[str, t.Any]:
    """Like :func:`look`, with the options of a module. The observer's gateway and login are the defaults."""
    gateways, given = params["gateways"], params["login"]
    if given is None or not gateways:
        login = rows_facts.Observer.read(params["descriptor"]).connection()
        gateways = gateways or [{"name": login["host"], "host": login["host"], "port": login["port"]}]
    if given is not None:
        login = {
            "dbname": given["database"], "user": given["user"], "sslmode": given["sslmode"],
            "connect_timeout": rows_facts.CONNECT_TIMEOUT, "password": given["password"],
        }  # fmt: skip
    if params["timeout"] <= 0:
        raise InputError("timeout must be more than 0", given=params["timeout"])
    return look(run, gateways, login, params["roles"], seconds=params["timeout"])


def look(
    run: Runner, gateways: Sequence[Gateway], login: Mapping[str, t.Any], roles: Sequence[str], *, seconds: float
) -> dict[str, t.Any]:
    """Try one commit through each gateway, all in parallel.

    :param gateways: ``name``, ``host``, ``port``, and optionally ``agent``, the URL of the gateway's health agent.
    :param login: libpq connection parameters, and optionally ``password``.
    :param roles: the roles that applications log in with.
    """
    with ThreadPoolExecutor(max_workers=2 * len(gateways) or 1) as pool:
        tried = [pool.submit(_commit, run, one, login, roles, seconds) for one in gateways]
        asked = [pool.submit(_waiting, one) for one in gateways]
        ways = [one.result() for one in tried]
        pools = [waiting for one in asked for waiting in one.result()]
    told: list[dict[str, str]] = next((one.pop("roles") for one in ways if one.get("roles")), [])
    for one in ways:
        one.pop("roles", None)
    return {"gateways": ways, "roles": told, "pools": pools}


def _commit(
    run: Runner, gateway: Gateway, login: Mapping[str, t.Any], roles: Sequence[str], seconds: float
) -> dict[str, t.Any]:
    words = {**login, "host": gateway["host"], "port": gateway["port"], "application_name": "status"}
    password = words.pop("password", None)
    argv = [
        "timeout", "--signal=INT", f"--kill-after={CANCEL_SECONDS}", f"{seconds:g}",
        psql(), "-XAtqw", "-F", "\t", "-v", "ON_ERROR_STOP=1", "-v", f"roles={json.dumps(list(roles))}",
        "-d", conninfo(words), "-f", "-",
    ]  # fmt: skip
    told: list[dict[str, str]] = []
    begin = time.monotonic()
    try:
        answer = run(
            argv, timeout=seconds + 2 * CANCEL_SECONDS, stdin=SCRIPT, check=False,
            env={} if password is None else {"PGPASSWORD": str(password)},
        )  # fmt: skip
    except CommandError as error:
        fault, reason = TIMED_OUT, error.message
    else:
        fault, reason, told = judged(answer, seconds)
    took = round(time.monotonic() - begin, 3)
    return {"name": gateway["name"], "fault": fault, "reason": reason, "seconds": took, "roles": told}


def judged(answer: Completed, seconds: float) -> tuple[str, str, list[dict[str, str]]]:
    """Interpret a run of psql: the fault (empty after a commit), its reason, and the state of each role."""
    # 124: psql ended after the first signal. 137 or -9: timeout had to send SIGKILL.
    if answer.rc in (ENDED_BY_TIMEOUT, 128 + 9, -9):
        return TIMED_OUT, f"no commit was acknowledged within {seconds:g} s", []
    lines = answer.stdout.splitlines()
    if answer.rc == 0 and len(lines) >= 2:
        if lines[1] == "standby":
            return STANDBY, "the gateway leads to a standby", []
        if lines[1] == "read_only":
            return READ_ONLY, "transactions are read-only (default_transaction_read_only = on)", []
        return "", "", [dict(zip(("name", "fault"), line.split("\t"), strict=True)) for line in lines[2:]]
    said = [line for line in answer.stderr.splitlines() if any(word in line for word in TELLING)]
    reason = (said or answer.stderr.splitlines() or [f"psql ended with exit code {answer.rc}"])[0]
    reason = PREFIX.sub("", reason)
    reason = POOLER.sub(r"PgBouncer gets no connection to PostgreSQL: \1", reason)
    if answer.rc in (126, 127) or any(words in answer.stderr for words in OWN_FAULTS):
        return UNTRIED, reason, []
    # Exit code 2: psql got no connection, or lost it. If the server itself refused, the message contains FATAL.
    return UNREACHABLE if answer.rc == 2 and "FATAL:" not in answer.stderr else REJECTED, reason, []


def _waiting(gateway: Gateway) -> list[dict[str, t.Any]]:
    """PgBouncer pools whose clients wait too long, from the gateway's health agent; empty without an agent."""
    if not gateway.get("agent"):
        return []
    try:
        body = json.loads(get(f"{gateway['agent']}/healthz", time.monotonic() + AGENT_SECONDS).body)
        found = body.get("checks", {}).get("pgbouncer:waiting", [])
        return [
            {"gateway": gateway["name"], "pool": one["componentId"], "seconds": one["observedValue"]}
            for one in found
            if one["status"] == "fail"
        ]
    except (LookFailed, ValueError, KeyError, TypeError, AttributeError):
        return []

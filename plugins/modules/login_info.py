#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module login_info; module_utils/health/login.py logs in."""

from __future__ import annotations

DOCUMENTATION = r"""
module: login_info
short_description: Check which servers accept the logins in a password file
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Logs in to each server with each role and password in O(passfiles), runs C(SELECT 1), and disconnects.
  - The playbook C(rotate_passwords) proves with it that the earlier passwords do not work any more.
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.internal
options:
  passfiles:
    description: Password files in the format of libpq. Files that do not exist are ignored.
    type: list
    elements: path
    required: true
  servers:
    description: PostgreSQL servers and gateways.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: Name of the server in the result.
        type: str
        required: true
      host:
        description: Its host name or address.
        type: str
        required: true
      port:
        description: Its TCP port.
        type: int
        required: true
  database:
    description: Database to connect to.
    type: str
    default: postgres
  ca:
    description: Certificate authority of the servers.
    type: path
    default: /etc/fraiseql-resilience/tls/ca.crt
  timeout:
    description: Seconds that one login may take.
    type: float
    default: 10.0
  refused_within:
    description: >-
      Repeat all logins until every server refuses them, for at most this number of seconds. The result is that of the
      last attempt.
    type: float
    default: 0.0
"""

EXAMPLES = r"""
- name: Check whether pg-a1 still accepts the earlier passwords
  fraiseql.resilience.login_info:
    passfiles: [/etc/fraiseql-resilience/pgpass]
    servers:
      - {name: pg-a1, host: pg-a1, port: 5432}
"""

RETURN = r"""
logins:
  description: One entry for each role and server.
  returned: success
  type: list
  elements: dict
  contains:
    role:
      description: Name of the role.
      returned: always
      type: str
    server:
      description: Name of the server.
      returned: always
      type: str
    text:
      description: Role and server, for a report.
      returned: always
      type: str
      sample: resilience_probe on pg-a1
    answer:
      description: V(accepted), V(refused), or V(unknown) if the server gave no clear answer.
      returned: always
      type: str
"""

import re
import time
import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.login import Session, Unexpected
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.member_facts import LookFailed

#: The fields of a line. A backslash escapes a colon or a backslash.
FIELD = re.compile(r"((?:\\.|[^:\\])*)(?::|$)")
#: SQLSTATEs of a refused login: class 28 from PostgreSQL, 08P01 from PgBouncer.
REFUSED = re.compile(r"28...|08P01")
POLL_SECONDS = 1.0


def argument_spec() -> dict[str, t.Any]:
    server = {
        name: {"type": kind, "required": True} for name, kind in (("name", "str"), ("host", "str"), ("port", "int"))
    }
    return {
        "passfiles": {"type": "list", "elements": "path", "required": True, "no_log": False},
        "servers": {"type": "list", "elements": "dict", "required": True, "options": server},
        "database": {"type": "str", "default": "postgres"},
        "ca": {"type": "path", "default": "/etc/fraiseql-resilience/tls/ca.crt"},
        "timeout": {"type": "float", "default": 10.0},
        "refused_within": {"type": "float", "default": 0.0},
    }


def known(passfiles: t.Iterable[str]) -> dict[str, str]:
    """The passwords in these files, by role."""
    found = {}
    for path in map(Path, passfiles):
        for line in path.read_text(encoding="utf-8").splitlines() if path.exists() else []:
            fields = [re.sub(r"\\(.)", r"\1", field) for field in FIELD.findall(line)]
            if len(fields) >= 5 and not line.startswith("#"):
                found[fields[3]] = fields[4]
    return found


def answer(given: t.Mapping[str, t.Any], timeout: float) -> str:
    try:
        Session(given).open(time.monotonic() + timeout)
    except Unexpected as error:
        return "refused" if REFUSED.fullmatch(error.state) else "unknown"
    except LookFailed:
        return "unknown"
    return "accepted"


def tried(params: t.Mapping[str, t.Any]) -> list[dict[str, str]]:
    more = {"database": params["database"], "ca": params["ca"], "sslmode": "verify-ca"}
    return [
        {
            "role": role, "server": server["name"], "text": f"{role} on {server['name']}",
            "answer": answer({**server, **more, "user": role, "password": password}, params["timeout"]),
        }
        for role, password in known(params["passfiles"]).items()
        for server in params["servers"]
    ]  # fmt: skip


def act(params: t.Mapping[str, t.Any]) -> dict[str, t.Any]:
    deadline = Deadline(params["refused_within"])
    logins = tried(params)
    while not deadline.expired() and any(login["answer"] != "refused" for login in logins):
        time.sleep(min(POLL_SECONDS, deadline.left()))
        logins = tried(params)
    return {"changed": False, "logins": logins}


def main() -> None:
    set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    module.exit_json(**act(module.params))


if __name__ == "__main__":
    main()

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module postgresql_accounts; module_utils/cluster/accounts.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: postgresql_accounts
short_description: Create PostgreSQL roles with their databases and privileges
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Runs as root on a member that role P(fraiseql.resilience.postgresql#role) has configured. The module itself becomes
    PostgreSQL's operating system user, so it works with every login that may become root.
  - Adds what is missing and changes passwords. It removes no role, membership or privilege.
  - A role of O(roles) that logs in through a gateway loses C(REPLICATION), because the gateway would refuse it. Other
    attributes stay.
  - Always creates the role C(resilience_reader), too. The collection's programs read application databases with this
    role. It has no password, may connect to every database, and may read all data.
  - The server stores passwords as SCRAM-SHA-256 and does not log them.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
options:
  roles:
    description: Roles to create or change.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: Name of the role.
        type: str
        required: true
      password:
        description: >-
          Password of the role. Without one, the role can log in only where C(pg_hba.conf) does not ask for a password.
        type: str
      login:
        description:
          - V(allowed) lets the role log in with O(roles[].password).
          - V(unchanged) changes neither the right to log in nor the password. A new role cannot log in.
          - V(refused) takes the right to log in and the password from the role. Its sessions continue. With
            O(roles[].acts_as), this applies only to a role that acts as that one.
        type: str
        choices: [allowed, unchanged, refused]
        default: allowed
      acts_as:
        description: >-
          Role as which the sessions of this role act. So two roles with different passwords share all tables and
          privileges.
        type: str
      replication:
        description: Whether the role may open replication connections.
        type: bool
        default: false
      member_of:
        description: Roles of which this role becomes a member.
        type: list
        elements: str
        default: []
      database:
        description: Name of a database that the role owns.
        type: str
      execute:
        description: >-
          Functions that the role may call. Keys are databases, values are lists of functions with their argument types.
        type: dict
        default: {}
  gateway:
    description:
      - Which roles may log in through a gateway, and how PgBouncer reads their secrets.
      - The role O(gateway.lookup) may call C(resilience_lookup.secret_of(text)) in the database C(postgres).
      - This function returns the SCRAM secret of a member of O(gateway.group). It returns no secret of a superuser, of
        a role with C(REPLICATION), or of a role whose password has expired.
    type: dict
    suboptions:
      group:
        description: Role whose members may log in through a gateway. The module creates it if it is missing.
        type: str
        required: true
      lookup:
        description: Role with which PgBouncer reads secrets. It must be one of O(roles).
        type: str
        required: true
      members:
        description: Roles that become members of the group. Roles that do not exist are ignored.
        type: list
        elements: str
        default: []
  descriptor:
    description: JSON file that describes this member. Role P(fraiseql.resilience.postgresql#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/member.json
  timeout:
    description: Seconds that each answer of the server may take.
    type: float
    default: 60.0
"""

EXAMPLES = r"""
- name: Create the monitoring role
  fraiseql.resilience.postgresql_accounts:
    roles:
      - name: resilience_monitor
        password: "{{ resilience_monitor_password }}"
        member_of: [pg_monitor]
"""

RETURN = r"""
changed_accounts:
  description: >-
    Names of the roles, databases and functions that were changed, and of databases to which a role got access.
  returned: success
  type: list
  elements: str
  sample: [resilience_monitor]
replaced_passwords:
  description: >-
    Roles that could log in, and got another password. Clients with the earlier password cannot log in any more.
  returned: success
  type: list
  elements: str
  sample: []
"""

import json
import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts import Accounts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError

ROLE: dict[str, t.Any] = {
    "name": {"type": "str", "required": True},
    "password": {"type": "str", "no_log": True},
    "login": {"type": "str", "choices": ["allowed", "unchanged", "refused"], "default": "allowed"},
    "acts_as": {"type": "str"},
    "replication": {"type": "bool", "default": False},
    "member_of": {"type": "list", "elements": "str", "default": []},
    "database": {"type": "str"},
    "execute": {"type": "dict", "default": {}},
}


def argument_spec() -> dict[str, t.Any]:
    return {
        "roles": {"type": "list", "elements": "dict", "required": True, "options": ROLE},
        "gateway": {
            "type": "dict",
            "options": {
                "group": {"type": "str", "required": True},
                "lookup": {"type": "str", "required": True},
                "members": {"type": "list", "elements": "str", "default": []},
            },
        },
        "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/member.json"},
        "timeout": {"type": "float", "default": 60.0},
    }


def act(params: dict[str, t.Any], *, check_mode: bool, run: command.Runner) -> dict[str, t.Any]:
    """The module's answer: ``{"changed", "changed_accounts", "replaced_passwords"}``."""
    server = LocalServer.of(json.loads(Path(params["descriptor"]).read_text(encoding="utf-8")), run)
    accounts = Accounts(server, timeout=params["timeout"], check_mode=check_mode)
    changed = accounts.roles(params["roles"], clients=(params.get("gateway") or {}).get("members", ()))
    changed += accounts.databases({role["database"]: role["name"] for role in params["roles"] if role["database"]})
    changed += accounts.reader()
    for role in params["roles"]:
        for database, functions in role["execute"].items():
            # In check mode, the role or its database may not exist yet.
            if not (check_mode and {role["name"], database} & set(changed)):
                changed += accounts.execute(role["name"], database, functions)
    if gateway := params.get("gateway"):
        group, new = gateway["group"], accounts.group(gateway["group"])
        changed += new
        # In check mode, the group or the role of PgBouncer may not exist yet.
        if not (check_mode and {group, gateway["lookup"]} & set(changed)):
            changed += accounts.join(group, gateway["members"]) + accounts.lookup(group, gateway["lookup"])
    return {"changed": bool(changed), "changed_accounts": changed, "replaced_passwords": accounts.replaced}


def main() -> None:
    command.set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**act(module.params, check_mode=module.check_mode, run=command.run))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

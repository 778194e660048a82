#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module serving_info; module_utils/recovery/serving_facts.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: serving_info
short_description: Read what a member would lack as primary
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
description:
  - Runs on a member. WAL does not carry libraries of extensions, locales, files of text search dictionaries, or rows of
    unlogged tables.
  - Reads the catalogs of each database with the role that can only read. It loads no library.
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.internal
options:
  repositories:
    description: Whether to check, too, that each repository answers this member.
    type: bool
    default: false
  agent_address:
    description: The address on which this host's health agent listens.
    type: str
    default: 127.0.0.1
  agent_port:
    description: The port of this host's health agent.
    type: int
    default: 8008
  config:
    description: The configuration file of pgBackRest.
    type: path
    default: /etc/pgbackrest.conf
  descriptor:
    description: File that describes this member. Role P(fraiseql.resilience.postgresql#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/member.json
"""

EXAMPLES = r"""
- name: Read what each member would lack as primary
  fraiseql.resilience.serving_info:
  register: serving
"""

RETURN = r"""
name:
  description: Name of the member.
  returned: success
  type: str
  sample: pg-a2
lacks:
  description: What the databases use, and this host does not have.
  returned: success
  type: list
  elements: str
  sample: [the library $libdir/hstore]
unlogged:
  description: The unlogged tables that are not empty. A standby cannot tell, and lists all of them.
  returned: success
  type: list
  elements: str
  sample: [shop.public.carts]
unlogged_all:
  description: All unlogged tables. One that is empty now may have had rows at the time of a restore's target.
  returned: success
  type: list
  elements: str
invalid:
  description: The databases that a C(DROP DATABASE) has destroyed without its commit.
  returned: success
  type: list
  elements: str
prepared:
  description: The prepared transactions from before the server's start.
  returned: success
  type: list
  elements: str
  sample: ["'order-17' in database shop"]
unwaited:
  description: The roles and databases with C(synchronous_commit) off or local. Their commits wait for no standby.
  returned: success
  type: list
  elements: str
  sample: [role batch in database shop]
subscriptions:
  description: The subscriptions of logical replication.
  returned: success
  type: list
  elements: str
pending_settings:
  description: The limits that the next restart changes, each with its new value.
  returned: success
  type: dict
  sample: {max_connections: "300"}
unread:
  description: The databases that could not be read.
  returned: success
  type: list
  elements: str
agent_problem:
  description: Why the health agent does not answer, or an empty text. Gateways find the primary through its agent.
  returned: success
  type: str
fenced:
  description: Whether the member has a fence mark although it runs. Gateways send it no client.
  returned: success
  type: bool
has_two_keys:
  description: Whether this member archives to the repositories of two encryption keys, as during a key rotation.
  returned: success
  type: bool
left_out_repositories:
  description: The numbers of the repositories that this member has stopped archiving to, since a recovery.
  returned: success
  type: list
  elements: int
silent_repositories:
  description: The numbers of the repositories that did not answer.
  returned: O(repositories=true)
  type: list
  elements: int
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import armed, fencing, serving_facts


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "repositories": {"type": "bool", "default": False},
            "agent_address": {"type": "str", "default": "127.0.0.1"},
            "agent_port": {"type": "int", "default": 8008},
            "config": {"type": "path", "default": "/etc/pgbackrest.conf"},
            "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/member.json"},
        },
        supports_check_mode=True,
    )
    try:
        member, config = armed.member(module.params["descriptor"]), Path(module.params["config"])
        facts = serving_facts.read(member, run=run) | serving_facts.archiving(config)
        facts["fenced"] = fencing.MARK.exists()
        agent = (module.params["agent_address"], module.params["agent_port"])
        facts["agent_problem"] = serving_facts.agent_problem(agent)
        if module.params["repositories"]:
            facts["silent_repositories"] = serving_facts.silent_repositories(member, config, run=run)
    except ResilienceError as error:
        module.fail_json(**error.as_result())
    module.exit_json(changed=False, **facts)


if __name__ == "__main__":
    main()

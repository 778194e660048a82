#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module adoption_info: adoption/host_facts.py describes the host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: adoption_info
short_description: Read a PostgreSQL server or a pgBackRest repository that is to be adopted
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
description:
  - Reads the host's running server and its configuration of pgBackRest, and lists what prevents an adoption.
  - The filter P(fraiseql.resilience.adoption_plan#filter) makes the plan from the results of all hosts.
  - The result contains C(pg_hba.conf) and settings, which may contain secrets. Use C(no_log).
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.adopted_member
  - fraiseql.resilience.internal
options:
  authority:
    description: Certificate of the inventory's authority, in PEM. It must have signed the server's present certificate.
    type: str
    default: ""
  certificate:
    description: The host's new certificate, in PEM. It must have all names of the server's present certificate.
    type: str
    default: ""
  repository:
    description: What the inventory says about repository 1. Give it only on the repository host.
    type: dict
    suboptions:
      stanza:
        description: Name of the stanza.
        type: str
        required: true
      path:
        description: Directory of the repository.
        type: path
        required: true
      user:
        description: Linux user that owns the repository.
        type: str
        required: true
      passphrase:
        description: Passphrase of the repository.
        type: str
        required: true
      encrypted:
        description: Whether the repository is encrypted.
        type: bool
        required: true
      retention_days:
        description: Days after which backups expire.
        type: int
        required: true
"""

EXAMPLES = r"""
- name: Read the server that is to be adopted
  fraiseql.resilience.adoption_info:
    member:
      config_dir: /etc/postgresql/17/main
      data_dir: /srv/pg/main
      port: 5432
      stanza: orders
      roles: [resilience_probe, resilience_monitor, resilience_replicator]
      database: resilience
      patroni:
        {name: pg-a1, address: pg-a1, engine: manual, unit: patroni.service, config: "", port: 8009, members: [pg-a1]}
  no_log: true
"""

RETURN = r"""
host:
  description: The host as the plan needs it.
  returned: success
  type: dict
  contains:
    standing:
      description: V(foreign) before an adoption, V(begun) during it, V(ours) if the collection manages the host.
      returned: always
      type: str
    obstacles:
      description: Why the host cannot be adopted, each with what to do.
      returned: always
      type: list
      elements: str
    places:
      description: The operator's files and directories that the roles may use after the adoption has begun.
      returned: always
      type: list
      elements: str
    superseded:
      description: Files that pgBackRest would prefer to C(/etc/pgbackrest.conf).
      returned: always
      type: list
      elements: str
    stanza:
      description: Whether the operator's configuration of pgBackRest has the stanza.
      returned: always
      type: bool
    pgbackrest:
      description: Version of pgBackRest; empty if it is not installed, or if the adoption has begun.
      returned: always
      type: str
    server:
      description: Role and position of the server, the settings that stay or change, and the operator's rules.
      returned: if PostgreSQL answers
      type: dict
    repository:
      description: The stanza's C(system_id), and the number of its C(backups).
      returned: if the repository host has the operator's stanza
      type: dict
"""

import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption import host_facts, options
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.member_facts import Certificates
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.member_rules import Wanted
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.pgbackrest_rules import Repository
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_facts import Host
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command

REPOSITORY = {
    "stanza": {"type": "str", "required": True},
    "path": {"type": "path", "required": True},
    "user": {"type": "str", "required": True},
    "passphrase": {"type": "str", "required": True, "no_log": True},
    "encrypted": {"type": "bool", "required": True},
    "retention_days": {"type": "int", "required": True},
}


def describe(given: t.Mapping[str, t.Any], host: Host, run: command.Runner) -> dict[str, t.Any]:
    if given["member"]:
        return host_facts.of_member(
            host, Wanted(**given["member"]), Certificates(given["authority"], given["certificate"]), run
        )
    repository = dict(given["repository"])
    return host_facts.of_repository(host, repository.pop("stanza"), Repository(**repository), run)


def main() -> None:
    command.set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "member": options.MEMBER,
            "authority": {"type": "str", "default": ""},
            "certificate": {"type": "str", "default": ""},
            "repository": {"type": "dict", "options": REPOSITORY},
        },
        mutually_exclusive=[("member", "repository")],
        required_one_of=[("member", "repository")],
        supports_check_mode=True,
    )
    module.exit_json(changed=False, host=describe(module.params, Host(), command.run))


if __name__ == "__main__":
    main()

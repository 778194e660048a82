#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module prerequisites_info; module_utils/configuration/prerequisites.py tries each prerequisite."""

from __future__ import annotations

DOCUMENTATION = r"""
module: prerequisites_info
short_description: Try the stores, mail servers, ports and disks that the setup of a host needs
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Tries all at the same time, and needs no package.
  - Stores that pgBackRest is already configured for are not tried, nor mail servers once a test message was sent. So
    their faults do not prevent a repair of the cluster.
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.internal
options:
  stores:
    description: pgBackRest's options of each store, without their prefix.
    type: list
    elements: dict
    default: []
  secrets:
    description: For each of O(stores), its options that are secret.
    type: list
    elements: dict
    default: []
  coming:
    description: By path, the text of authorities that the setup writes later.
    type: dict
    default: {}
  mails:
    description: Entries of Alertmanager's C(email_configs), each as JSON.
    type: list
    elements: str
    default: []
  ports:
    description: TCP ports to reach, each with C(host), C(port), and the C(variable) that sets it.
    type: list
    elements: dict
    default: []
  space:
    description: Directories, each with C(path) and the C(bytes) that must be free. They may not exist yet.
    type: list
    elements: dict
    default: []
  root:
    description: Root directory of the host's configuration.
    type: path
    default: /
"""

EXAMPLES = r"""
- name: Check that the standby's port is open
  fraiseql.resilience.prerequisites_info:
    ports:
      - {host: db2, port: 5432, variable: resilience_postgresql_port}
"""

RETURN = r"""
problems:
  description: Each problem with its repair.
  returned: success
  type: list
  elements: str
"""

import json
import typing as t
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import prerequisites
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask


def argument_spec() -> dict[str, t.Any]:
    entries = {"type": "list", "elements": "dict", "default": []}
    return {
        "stores": entries,
        "secrets": entries | {"no_log": True},
        "coming": {"type": "dict", "default": {}},
        "mails": entries | {"elements": "str", "no_log": True},
        "ports": entries,
        "space": entries,
        "root": {"type": "path", "default": "/"},
    }


def problems(params: t.Mapping[str, t.Any]) -> list[str]:
    configured = owned_files.read(Path(params["root"], "etc/pgbackrest.conf")) or ""
    has_mailed = Path(params["root"], "var/lib/fraiseql-resilience/receivers.json").exists()
    stores = [store | secrets for store, secrets in zip(params["stores"], params["secrets"], strict=True)]
    trials = [
        *(partial(prerequisites.of_store, one, params["coming"]) for one in stores if not _is_in(configured, one)),
        *(partial(prerequisites.of_mail, json.loads(one)) for one in params["mails"] if not has_mailed),
        *(partial(prerequisites.of_port, one["host"], int(one["port"]), one["variable"]) for one in params["ports"]),
        *(partial(prerequisites.of_space, one["path"], one["bytes"]) for one in params["space"]),
    ]
    with ThreadPoolExecutor(len(trials) or 1) as pool:
        return list(dict.fromkeys(filter(None, pool.map(lambda trial: trial(), trials))))


def _is_in(configured: str, store: t.Mapping[str, t.Any]) -> bool:
    """The path has a suffix after a rotation of the key."""
    return all(f"-{name}={value}" + "\n" * (name != "path") in configured for name, value in store.items())


def main() -> None:
    set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    module.exit_json(changed=False, problems=problems(module.params))


if __name__ == "__main__":
    main()

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module client_write_info: health/client_write_facts.py tries commits, and the control node judges the result."""

from __future__ import annotations

DOCUMENTATION = r"""
module: client_write_info
short_description: Try whether clients can write
description:
  - Commits one transaction through each gateway, as a client does, and reports why a commit failed.
  - The transaction leaves no row. It writes one message to the WAL, so it waits for storage and for synchronous
    standbys as any commit does.
  - Reports roles that cannot log in, and PgBouncer pools whose clients wait too long.
  - Runs on an observer. With O(gateways) and O(login), it runs on any host that has C(psql), without the roles of this
    collection.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.client_write
seealso:
  - module: fraiseql.resilience.readiness_info
"""

EXAMPLES = r"""
- name: Check that clients can write
  fraiseql.resilience.client_write_info:
  register: writes

- name: Check a gateway that this collection did not set up
  fraiseql.resilience.client_write_info:
    gateways: [{name: db, host: db.example.org, port: 5432}]
    login: {user: app, password: "{{ app_password }}", database: app}
"""

RETURN = r"""
gateways:
  description: >-
    Result of the commit through each gateway, with C(name), C(seconds), C(reason) and C(fault). The fault is empty
    after an acknowledged commit, else C(timed_out), C(rejected), C(unreachable), C(read_only), C(standby), or
    C(untried) if this host could not try.
  returned: success
  type: list
  elements: dict
  sample: [{name: gw-a, fault: "", reason: "", seconds: 0.041}]
roles:
  description: The roles of O(roles). C(fault) is empty, C(missing), C(nologin) or C(expired).
  returned: success
  type: list
  elements: dict
  sample: [{name: app, fault: ""}]
pools:
  description: >-
    PgBouncer pools whose clients wait too long, with C(gateway), C(pool), and C(seconds) of the longest wait.
  returned: success
  type: list
  elements: dict
  sample: []
"""


from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.health import client_write_facts, client_write_options


def main() -> None:
    set_common_umask()
    module = AnsibleModule(argument_spec=client_write_options.argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(changed=False, **client_write_facts.look_as_asked(module.params, run))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

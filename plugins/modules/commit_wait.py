#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module commit_wait; module_utils/recovery/commit_wait.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: commit_wait
short_description: Let a member commit without its synchronous standbys, or wait for them again
description:
  - Runs on a member that Patroni does not manage. The change stays after a restart, and no backup contains it.
  - A fence by quorum is wrong for a member that does not wait. So the playbooks record such a member on the observers
    before they use O(state=lifted).
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
options:
  state:
    description:
      - V(lifted) empties C(synchronous_standby_names). New commits are lost if this member is lost.
      - V(restored) undoes that. On a primary, it waits until the synchronous standbys have all earlier commits, and
        changes nothing while too few of them stream.
    type: str
    required: true
    choices: [lifted, restored]
  timeout:
    description: Seconds to wait at most until PostgreSQL uses the setting, and for the standbys.
    type: float
    default: 30
  descriptor:
    description: JSON file that describes this member. Role P(fraiseql.resilience.postgresql#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/member.json
"""

EXAMPLES = r"""
- name: Let commits wait for the synchronous standbys again
  fraiseql.resilience.commit_wait:
    state: restored
"""

RETURN = r"""
unconfirmed:
  description: Whether the member may still have acknowledged commits that its synchronous standbys lack.
  returned: success
  type: bool
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import armed, commit_wait


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "required": True, "choices": ["lifted", "restored"]},
            "timeout": {"type": "float", "default": 30},
            "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/member.json"},
        },
        supports_check_mode=True,
    )
    try:
        member, timeout = armed.member(module.params["descriptor"]), module.params["timeout"]
        if module.params["state"] == "lifted":
            changed, unconfirmed = commit_wait.lift(member, timeout, check_mode=module.check_mode, run=run), True
        else:
            changed, unconfirmed = commit_wait.restore(member, timeout, check_mode=module.check_mode, run=run)
    except ResilienceError as error:
        module.fail_json(**error.as_result())
    module.exit_json(changed=changed, unconfirmed=unconfirmed)


if __name__ == "__main__":
    main()

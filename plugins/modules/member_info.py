#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module member_info; module_utils/recovery/member_facts.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: member_info
short_description: Read the state of a member on its own host, even if PostgreSQL is down
version_added: 0.1.0
author:
  - FraiseQL contributors (@fraiseql)
description:
  - Reads what M(fraiseql.resilience.cluster_info) cannot see from outside, such as the control file of a stopped
    member, whether its unit is masked, and what earlier operations left on its host.
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
options:
  descriptor:
    description: File that describes this member. Role P(fraiseql.resilience.postgresql#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/member.json
"""

EXAMPLES = r"""
- name: Read the state of each member on its own host
  fraiseql.resilience.member_info:
  register: within
"""

RETURN = r"""
name:
  description: Name of the member.
  returned: success
  type: str
  sample: pg-a1
role:
  description: V(primary) or V(standby), as PostgreSQL reports it; null if PostgreSQL does not answer.
  returned: success
  type: str
  sample: standby
unit:
  description: >-
    PostgreSQL's systemd unit, with name, active and enabled as C(systemctl) reports them. A C(masked) unit cannot
    start.
  returned: success
  type: dict
  sample: {name: postgresql@17-main.service, active: inactive, enabled: masked}
control:
  description: >-
    The control file, with state, system_id, timeline, checkpoint_lsn, min_recovery_lsn, min_recovery_timeline,
    checksums, wal_segment_bytes, max_prepared_transactions, consistent and damaged. Null without data. If the file
    cannot be read, state is null, and reason says why.
  returned: success
  type: dict
reasons:
  description: If PostgreSQL does not answer, what its control file, its fence and the end of its log say. Else empty.
  returned: success
  type: list
  elements: str
  sample: ["the control file is damaged, so PostgreSQL cannot start"]
signals:
  description: Which of the files standby.signal, recovery.signal and backup_label exist.
  returned: success
  type: list
  elements: str
data_dir:
  description: The data directory.
  returned: success
  type: str
free_bytes:
  description: Free bytes on the file system of the data directory.
  returned: success
  type: int
left_over:
  description: >-
    What earlier operations left. fenced, promotion_armed and demotion_armed are true or false. rejoin_begun names the
    interrupted step of a rejoin, or is null. kept_data and diverged_wal are lists of directories.
  returned: success
  type: dict
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import armed, member_facts


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={"descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/member.json"}},
        supports_check_mode=True,
    )
    try:
        facts = member_facts.facts(armed.member(module.params["descriptor"]), run=run)
    except ResilienceError as error:
        module.fail_json(**error.as_result())
    module.exit_json(changed=False, **facts)


if __name__ == "__main__":
    main()

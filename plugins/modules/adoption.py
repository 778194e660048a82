#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module adoption: adoption/steps.py and adoption/undo.py have the steps."""

from __future__ import annotations

DOCUMENTATION = r"""
module: adoption
short_description: Keep a host's original configuration during an adoption, or restore it
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
description:
  - Does the steps of an adoption that no role does. The playbooks C(site) and C(adoption_undo) use it.
  - The originals are in C(/var/lib/fraiseql-resilience-adoption/originals.json), which only root can read.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.adopted_member
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: partial
    details: V(restored) reports a change until V(forgotten) has run.
options:
  state:
    description:
      - V(begun) keeps the original files and settings. Then it lets the roles change O(places).
      - V(key_shared) lets the running server of an adopted member read O(key). It does nothing on other hosts.
      - V(yielded) waits until Patroni does not override the collection's settings. It needs O(member).
      - V(restartable) resets the values of C(ALTER SYSTEM) that override C(conf.d/resilience.conf), and reloads.
      - V(handed_over) also resets those that override C(conf.d/replication.conf). Both states need O(member).
      - V(released) frees the WAL of the slots that the standbys used before. The slots stay.
      - V(complete) records that the adoption has ended.
      - V(undoable) fails if the originals do not fit the cluster any more. It changes nothing.
      - V(restored) stops the collection's services on the host, and restores the originals.
      - V(streaming) waits until a restored standby streams with its earlier settings. It changes nothing.
      - V(forgotten) compares the files with the originals, drops the collection's slots, and removes the originals. The
        roles then refuse the host again.
    type: str
    required: true
    choices:
      [begun, key_shared, yielded, restartable, handed_over, released, complete, undoable, restored, streaming,
       forgotten]
  cluster:
    description: Name of the cluster.
    type: str
    required: true
  key:
    description: With V(key_shared), the path of the host's TLS key.
    type: path
  places:
    description: With V(begun), the operator's files and directories that the roles may change.
    type: list
    elements: path
    default: []
  members:
    description: With V(begun), the members that have data. With V(undoable), the members in the inventory.
    type: list
    elements: str
    default: []
  slots:
    description: With V(begun), the slots that the standbys use.
    type: list
    elements: str
    default: []
seealso:
  - module: fraiseql.resilience.adoption_info
"""

EXAMPLES = r"""
- name: Check that the adoption can be undone
  fraiseql.resilience.adoption:
    cluster: orders
    state: undoable
    members: [pg-a1, pg-a2]
"""

RETURN = r"""
changed:
  description: Whether the step changed the host; in check mode, whether it would.
  returned: always
  type: bool
"""

import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption import options
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.member_rules import OF_REPLICATION, Wanted
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.steps import Adoption, Before
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.undo import Undo
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_facts import Host
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError

STATES = [
    "begun",
    "key_shared",
    "yielded",
    "restartable",
    "handed_over",
    "released",
    "complete",
    "undoable",
    "restored",
    "streaming",
    "forgotten",
]


def act(given: t.Mapping[str, t.Any], adoption: Adoption) -> bool:
    """Do one step. Returns whether the host changed."""
    member = Wanted(**given["member"]) if given["member"] else None
    undo = Undo(adoption.host, adoption.run, adoption.check_mode)
    steps: dict[str, t.Callable[[], bool | None]] = {
        "begun": lambda: adoption.begin(
            given["cluster"], given["places"], member, Before(given["members"], given["slots"])
        ),
        "key_shared": lambda: adoption.share_key(given["key"]),
        "yielded": lambda: adoption.await_patroni(Wanted(**given["member"])),
        "restartable": lambda: adoption.reset(Wanted(**given["member"]), spared=OF_REPLICATION),
        "handed_over": lambda: adoption.reset(Wanted(**given["member"])),
        "released": adoption.release_slots,
        "complete": adoption.complete,
        "undoable": lambda: undo.demand_undoable(given["members"]),
        "restored": undo.restore,
        "streaming": undo.await_standby,
        "forgotten": lambda: undo.forget(given["cluster"]),
    }
    return bool(steps[given["state"]]())


def main() -> None:
    command.set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "required": True, "choices": STATES},
            "cluster": {"type": "str", "required": True},
            "member": options.MEMBER,
            "key": {"type": "path", "no_log": False},
            "places": {"type": "list", "elements": "path", "default": []},
            "members": {"type": "list", "elements": "str", "default": []},
            "slots": {"type": "list", "elements": "str", "default": []},
        },
        required_if=[
            ("state", "key_shared", ("key",)),
            ("state", "yielded", ("member",)),
            ("state", "restartable", ("member",)),
            ("state", "handed_over", ("member",)),
        ],
        supports_check_mode=True,
    )
    try:
        module.exit_json(changed=act(module.params, Adoption(Host(), command.run, module.check_mode)))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

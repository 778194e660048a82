#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module fencing; module_utils/recovery/fencing.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: fencing
short_description: Keep a member from accepting writes, and prove it
description:
  - A promotion is safe only if the old primary is proven to be fenced. Without a proof, the module fails.
  - O(method=host) runs on the member itself. It stops and masks PostgreSQL, and marks the host as fenced, so that the
    health agent no longer reports a primary. The proof is that no postmaster runs, together with the state in the
    control file.
  - O(method=agent) runs on any host, usually the control node. A ClusterLabs fence agent switches the member's host
    off. The proof is the agent's C(status), which must be off.
  - O(method=quorum) runs on any host, and changes nothing. It proves that too few synchronous standbys are left to
    confirm a commit to the member. The proof does not cover reads, or sessions that lowered C(synchronous_commit). The
    standbys in O(detached) must not connect to the member until another method has fenced it.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
options:
  member:
    description: Name of the member to fence.
    type: str
    required: true
  state:
    description: >-
      V(fenced) fences the member and proves it. V(unfenced) removes the mask and the mark again,
      or switches the host on.
    type: str
    choices: [fenced, unfenced]
    default: fenced
  method:
    description: How to fence the member.
    type: str
    required: true
    choices: [host, agent, quorum]
  synchronous_standby_names:
    description: The member's setting C(synchronous_standby_names), for O(method=quorum).
    type: str
  detached:
    description: >-
      Standbys in O(synchronous_standby_names) that are proven to receive nothing from the member, such as a stopped
      pg_receivewal.
    type: list
    elements: str
    default: []
  candidate:
    description: >-
      The member to promote next, for O(method=quorum). The promotion disconnects it from the old primary, so it must
      follow at once.
    type: str
  agent:
    description:
      - Path or name of the fence agent, for O(method=agent). The module searches for a name in C(PATH), C(/usr/sbin),
        C(/sbin) and C(/usr/local/sbin).
    type: path
  options:
    description:
      - Options of the fence agent, such as C(ip), C(username), C(password) and C(plug). The agent reads them on stdin.
      - Give them as one text of JSON. Of a dictionary, Ansible would mask each value in all further output, also a
        host's name or the number 1.
    type: json
    default: "{}"
  timeout:
    description: Seconds to wait for the shutdown, or for each answer of the fence agent.
    type: float
    default: 30
  descriptor:
    description: >-
      File that describes this member, for O(method=host). Role P(fraiseql.resilience.postgresql#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/member.json
"""

EXAMPLES = r"""
- name: Switch off the host of the lost primary
  fraiseql.resilience.fencing:
    member: pg-a1
    method: agent
    agent: /usr/sbin/fence_ipmilan
    options: "{{ {'ip': '192.0.2.7', 'username': 'fence', 'password': fence_password} | to_json }}"
  delegate_to: localhost

- name: Stop and mask PostgreSQL on a host that still answers
  fraiseql.resilience.fencing:
    member: pg-a1
    method: host
  delegate_to: pg-a1

- name: Prove that nothing can confirm commits of the old primary after the promotion of pg-a2
  fraiseql.resilience.fencing:
    member: pg-a1
    method: quorum
    synchronous_standby_names: ANY 1 ("pg-a2", "repo-a-receiver")
    detached: [repo-a-receiver]
    candidate: pg-a2
  delegate_to: localhost
"""

RETURN = r"""
verdict:
  description: V(passed). Without a proof, the module fails.
  returned: success
  type: str
  sample: passed
proof:
  description: The proof in words.
  returned: success
  type: str
  sample: "the fence agent says that pg-a1 is off"
"""

import json
import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import quorum_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import armed, fencing


def own(given: dict[str, t.Any]) -> dict[str, t.Any]:
    """The member on this host.

    :raises InputError: it is not the member to fence.
    """
    member = armed.member(given["descriptor"])
    if member["name"] != given["member"]:
        raise InputError(
            f"{given['member']} must be fenced on its own host, and this host is {member['name']}",
            next_step=f"add delegate_to: {given['member']} to this task",
        )
    return member


def options_in(text: str) -> dict[str, str]:
    """:raises InputError: the text is no JSON object."""
    try:
        return {key: str(value) for key, value in json.loads(text).items()}
    except (AttributeError, ValueError):
        raise InputError(
            "the options of the fence agent are not a dictionary",
            next_step="correct resilience_fence_agent in the inventory",
        ) from None


def act(given: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    if given["method"] == "quorum" and given["state"] == "unfenced":
        raise InputError(
            "the fencing method quorum changes nothing, so there is nothing to undo",
            given="state=unfenced with method=quorum",
            next_playbook="rejoin",
        )
    if given["method"] == "quorum":
        return by_quorum(given)
    if given["method"] == "agent":
        agent = fencing.Agent(given["agent"], options_in(given["options"]))
        switch = fencing.by_agent if given["state"] == "fenced" else fencing.undo_agent
        changed, proof = switch(agent, given["member"], given["timeout"], check_mode=check_mode, run=run)
    elif given["state"] == "fenced":
        changed, proof = fencing.by_host(own(given), given["timeout"], check_mode=check_mode, run=run)
    else:
        changed, proof = fencing.undo_host(own(given), check_mode=check_mode, run=run)
    return {"changed": changed, "verdict": "passed", "proof": proof}


def by_quorum(given: dict[str, t.Any]) -> dict[str, t.Any]:
    """:raises UnknownError: the member may still acknowledge commits."""
    check = quorum_rules.argue(
        given["member"], given["synchronous_standby_names"], given["detached"], candidate=given["candidate"]
    )
    if check.verdict is not Verdict.PASSED:
        raise UnknownError(
            f"{given['member']} is not fenced: {check.reason}",
            next_step=f"make sure that Ansible can log in to {given['member']}, or set resilience_fence_agent in the"
            " inventory, which switches its host off; then run this command again",
        )
    return {"changed": False, "verdict": check.verdict.value, "proof": check.reason}


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "member": {"type": "str", "required": True},
            "state": {"type": "str", "choices": ["fenced", "unfenced"], "default": "fenced"},
            "method": {"type": "str", "required": True, "choices": ["host", "agent", "quorum"]},
            "synchronous_standby_names": {"type": "str"},
            "detached": {"type": "list", "elements": "str", "default": []},
            "candidate": {"type": "str"},
            "agent": {"type": "path"},
            "options": {"type": "json", "default": "{}", "no_log": True},
            "timeout": {"type": "float", "default": 30},
            "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/member.json"},
        },
        required_if=[("method", "agent", ("agent",)), ("method", "quorum", ("synchronous_standby_names",))],
        supports_check_mode=True,
    )
    try:
        result = act(module.params, module.check_mode)
    except ResilienceError as error:
        module.fail_json(**error.as_result())
    module.exit_json(**result)


if __name__ == "__main__":
    main()

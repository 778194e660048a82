#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module patroni; module_utils/cluster/patroni.py and recovery/armed.py do the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: patroni
short_description: Run operations that only Patroni may do on the clusters that it manages
description:
  - Runs on a member, and uses the REST API of its Patroni with the host's certificate.
  - Only Patroni promotes, starts and stops PostgreSQL.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: partial
    details: >-
      V(armed), V(paused), V(promoted), V(reinitialized), V(restarted) and V(forgotten) always report a change.
options:
  state:
    description:
      - V(configured) waits for a leader, and adds O(config) to the configuration that all members share.
      - V(armed) arms the primary, and returns when it is armed. When the gateway sends O(token), the primary asks
        Patroni for a switchover to O(candidate).
      - V(switched) waits until this switchover has happened.
      - V(paused) pauses Patroni, so that no member takes over, and returns when every member knows it. C(patronictl
        resume) ends the pause, and so does V(forgotten).
      - V(reinitialized) lets Patroni delete the member's data and rebuild the member.
      - V(restarted) lets Patroni restart PostgreSQL on this member.
      - V(forgotten) removes the cluster's state from etcd after all members have stopped. Patroni then starts again
        with the existing data. The module waits until the last leader's lease has expired, unless it is O(fenced).
      - V(admitted) lets Patroni promote and wait for this member outside of the home region. V(excluded) ends that.
      - V(promoted) lets Patroni promote this member, whatever WAL it lacks.
      - V(listed) changes nothing, and fails unless the cluster can be read from etcd.
      - V(rearmed) lets the fast failover fence a primary again.
    type: str
    required: true
    choices: [configured, armed, switched, paused, reinitialized, restarted, forgotten, admitted, excluded, promoted,
              rearmed, listed]
  fenced:
    description: Members that are proven to be stopped, so that their leader lock need not expire.
    type: list
    elements: str
    default: []
  accepted_loss:
    description: Why the new timeline of V(promoted) may lack the end of the old one. The playbook rejoin reads it.
    type: str
  keep:
    description: Whether V(reinitialized) first saves the rows that only this member has.
    type: bool
    default: true
  config:
    description: Settings for Patroni's dynamic configuration, for O(state=configured). All other settings stay.
    type: dict
  candidate:
    description: The member that is to become the leader. Required for V(armed).
    type: str
  token:
    description: The gateway's signal to switch over. Required for V(armed) and V(switched).
    type: str
  deadline:
    description: Seconds after which an armed primary disarms itself.
    type: float
    default: 60
  timeout:
    description: Seconds to wait at most.
    type: float
    default: 60
  descriptor:
    description: File that describes this member. Role P(fraiseql.resilience.postgresql#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/member.json
"""

EXAMPLES = r"""
- name: Arm Patroni to move the primary when the gateway holds its clients
  fraiseql.resilience.patroni:
    state: armed
    candidate: pg-a2
    token: "{{ token }}"

- name: Rebuild this member
  fraiseql.resilience.patroni:
    state: reinitialized
"""

RETURN = r"""
differences:
  description: Settings in O(config) that were missing or different.
  returned: O(state=configured)
  type: dict
events:
  description: The events, each with C(name), C(utc), and C(monotonic_ns) on this host's clock.
  returned: O(state=armed), O(state=switched)
  type: list
  elements: dict
"""

import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.etcd import Etcd
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import clock
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    RefusedError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    armed,
    history_facts,
    leader_lock,
    rejoin,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.fast_failover_rules import FENCED
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.following_rules import (
    obstacle,
    on_one_timeline,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.server_log import ServerLog

#: Older lines of a log may be about a cause that has been repaired.
RECENT_LINES = 30
#: Seconds between two readings of the configuration.
INTERVAL = 0.2
#: The condition for a change of the shared configuration, as the timeout message names it.
LED = "the cluster has a leader and a configuration in etcd"


def act(given: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    member = armed.member(given["descriptor"])
    api = patroni.Api(member)
    state = given["state"]
    if state == "configured":
        return configure(api, given["config"], given["timeout"], check_mode)
    if state == "listed":
        patroni.demand_listed(member, run)
        return {"changed": False}
    if state in ("promoted", "rearmed"):
        return {"changed": in_etcd(member, given, check_mode)}
    if check_mode:
        return {"changed": state not in ("switched", "admitted", "excluded")}
    if state == "switched":
        said = armed.await_end(armed.SWITCHOVER, given["token"], "switched", given["timeout"])
        return {"changed": False, "events": said["events"]}
    if state == "armed":
        more = [f"--candidate={given['candidate']}"]
        said = armed.arm(armed.SWITCHOVER, given["token"], given["deadline"], member["os_user"], more, run=run)
        return {"changed": True, "events": said["events"]}
    return {"changed": change(member, api, given)}


def change(member: dict[str, t.Any], api: patroni.Api, given: dict[str, t.Any]) -> bool:
    state = given["state"]
    if state in ("admitted", "excluded"):
        return patroni.admit(member, admitted=state == "admitted", run=run)
    scope, config = member["patroni"].get("scope", member["cluster"]), member["patroni"].get("config", patroni.CONFIG)
    if state == "forgotten":
        # The role patroni writes this configuration again, unless it is the operator's.
        if "config" in member["patroni"]:
            patroni.keep_dynamic(scope, member["data_dir"], run=run, config=config)
        patroni.forget(scope, given["timeout"], given["fenced"], run=run, config=config)
    elif state == "paused":
        patroni.pause(scope, given["timeout"], run=run, config=config)
    elif state == "reinitialized":
        demand_curable(member, api.get("cluster")["members"])
        if given["keep"] and "config" not in member["patroni"] and rejoin.keep_before_rebuild(member, run=run):
            what = f"Patroni accepts to rebuild {member['name']}"
            clock.poll(lambda: rebuilds(api, given["timeout"]), timeout=given["timeout"], interval=INTERVAL, what=what)
        else:
            api.change("reinitialize", "POST", {"force": True}, given["timeout"])
    else:
        api.change("restart", "POST", {}, given["timeout"])
    return True


def rebuilds(api: patroni.Api, timeout: float) -> str | None:
    """None while a Patroni that has just started does not answer, or tries to rewind the member."""
    try:
        return api.change("reinitialize", "POST", {"force": True}, timeout)
    except (RefusedError, UnknownError):
        return None


def in_etcd(member: dict[str, t.Any], given: dict[str, t.Any], check_mode: bool) -> bool:
    """The states for which Patroni has no request. Returns whether a key changes."""
    etcd = Etcd.of_patroni(patroni.CONFIG, run)
    keys = etcd.read()
    if given["state"] == "rearmed":
        return bool(keys.revision(FENCED)) and (check_mode or etcd.change(keys, {FENCED: None}, unchanged=()))
    if not check_mode:
        timeline = leader_lock.take_over(member, given["fenced"], etcd, given["timeout"])
        history_facts.accept_loss(timeline, given["accepted_loss"])
    return True


def demand_curable(member: dict[str, t.Any], known: list[dict[str, t.Any]]) -> None:
    """:raises RefusedError: it leads, or its log shows a cause that new data would not remove, or WAL of its own."""
    if any(one["role"] == "leader" and one["name"] == member["name"] for one in known):
        raise RefusedError(f"{member['name']} is Patroni's leader, so it is not rebuilt", next_playbook="detect")
    # Without a logging collector, PostgreSQL writes into Patroni's journal. A standby tries again every five seconds.
    journal = ["journalctl", f"--unit={member['unit']}", "--since=-1min", "--output=cat"]
    collected = ServerLog.of(member, run).tail().splitlines()[-RECENT_LINES:]
    found = obstacle("\n".join([run(journal, timeout=10, check=False).stdout, *collected]))
    timelines = {one.get("timeline") for one in known if one["role"] == "leader" or one["name"] == member["name"]}
    if len(timelines - {None}) <= 1:
        found = on_one_timeline(found)
    if found.lasts and not found.of_data:
        raise RefusedError(
            f"{member['name']} does not stream, and a rebuild would not help: {found.reason}",
            next_step=f"correct this cause, then run the playbook rejoin. If the data of {member['name']} are not"
            f" needed, first stop Patroni there and move {member['data_dir']} away",
            next_playbook="detect",
        )


def configure(api: patroni.Api, wanted: dict[str, t.Any], timeout: float, check_mode: bool) -> dict[str, t.Any]:
    """Add the wanted settings to the shared configuration."""
    found = patroni.differences(wanted, clock.poll(lambda: shared(api), timeout=timeout, interval=INTERVAL, what=LED))
    if found and not check_mode:
        api.change("config", "PATCH", found, 10)
    return {"changed": bool(found), "differences": found}


def shared(api: patroni.Api) -> dict[str, t.Any] | None:
    """The shared configuration; None while the cluster has no leader."""
    try:
        config, cluster = api.get("config"), api.get("cluster")
    except UnknownError:
        return None
    if not isinstance(config, dict) or not isinstance(cluster, dict):
        return None
    return config if any(one["role"] == "leader" for one in cluster["members"]) else None


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "state": {
                "type": "str",
                "required": True,
                "choices": [
                    "configured",
                    "armed",
                    "switched",
                    "paused",
                    "reinitialized",
                    "restarted",
                    "forgotten",
                    "admitted",
                    "excluded",
                    "promoted",
                    "rearmed",
                    "listed",
                ],
            },
            "fenced": {"type": "list", "elements": "str", "default": []},
            "accepted_loss": {"type": "str"},
            "keep": {"type": "bool", "default": True},
            "config": {"type": "dict"},
            "candidate": {"type": "str"},
            "token": {"type": "str", "no_log": False},
            "deadline": {"type": "float", "default": 60},
            "timeout": {"type": "float", "default": 60},
            "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/member.json"},
        },
        required_if=[
            ("state", "configured", ("config",)),
            ("state", "armed", ("candidate", "token")),
            ("state", "switched", ("token",)),
            ("state", "promoted", ("accepted_loss",)),
        ],
        supports_check_mode=True,
    )
    try:
        result = act(module.params, module.check_mode)
    except ResilienceError as error:
        module.fail_json(**error.as_result())
    module.exit_json(**result)


if __name__ == "__main__":
    main()

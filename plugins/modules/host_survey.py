#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module host_survey: cluster/ownership_facts.py reads the host, cluster/ownership_rules.py judges it."""

from __future__ import annotations

DOCUMENTATION = r"""
module: host_survey
short_description: Refuse a host if roles would replace what this collection did not create
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
description:
  - Reads the host's files and processes. It fails if the operator has a PostgreSQL cluster, a configuration file, a
    repository or a listening service on this host that a role would replace or disturb.
  - Roles may replace a configuration file that is unchanged since its package was installed.
  - With O(state=claimed), the module records in C(/etc/fraiseql-resilience/created.json) what the roles are about to
    create. After an interrupted run, the next run thus recognises these files.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
options:
  state:
    description: V(surveyed) changes nothing. V(claimed) also records the places as created by this collection.
    type: str
    choices: [surveyed, claimed]
    default: surveyed
  host:
    description: Name of the host in the inventory, for the error message.
    type: str
    required: true
  cluster:
    description: Name of the cluster that the host belongs to, or is to join.
    type: str
    required: true
  places:
    description: Files and directories that roles create on this host, outside of the collection's own directories.
    type: list
    elements: path
    default: []
  ports:
    description: TCP ports for services of the collection.
    type: list
    elements: dict
    default: []
    suboptions:
      port:
        description: Number of the port.
        type: int
        required: true
      units:
        description: systemd units that may already use the port.
        type: list
        elements: str
        required: true
      variable:
        description: The variable that sets the port.
        type: str
        required: true
  server:
    description: The PostgreSQL cluster to create, if the host is a member.
    type: dict
    suboptions:
      config_dir:
        description: Configuration directory of the PostgreSQL cluster.
        type: path
        required: true
      data_dir:
        description: Data directory of the PostgreSQL cluster.
        type: path
        required: true
      port:
        description: TCP port of the PostgreSQL cluster.
        type: int
        required: true
      slots:
        description: Replication slots of the member. A data directory with one of these slots belongs to the member.
        type: list
        elements: str
        default: []
  repository:
    description: Directory of repository 1, if it is on this host.
    type: path
  neighbours:
    description: Data directories of the operator's own PostgreSQL clusters, which stay on the host.
    type: list
    elements: path
    default: []
  adopted:
    description: >-
      The operator's places that an adoption takes over. They are no obstacle, and this module does not record them.
    type: list
    elements: path
    default: []
  root:
    description: Root directory of the files to check. Change it to check an image that is not running.
    type: path
    default: /
"""

EXAMPLES = r"""
- name: Check that the host has no other load balancer
  fraiseql.resilience.host_survey:
    host: "{{ inventory_hostname }}"
    cluster: orders
    places: [/etc/haproxy/haproxy.cfg]
    ports:
      - {port: 5000, units: [haproxy.service], variable: gateway_primary_port}
"""

RETURN = r"""
unclaimed:
  description: Places that are not yet recorded as created by this collection.
  returned: success
  type: list
  elements: str
findings:
  description: The obstacles, each with C(kind), C(place), C(evidence), C(next_step) and C(next_shell).
  returned: always
  type: list
  elements: dict
"""

import dataclasses
import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_facts import Host, claim
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_rules import (
    Finding,
    Port,
    Server,
    Wanted,
    adopting,
    findings,
    told,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError

PORT = {
    "port": {"type": "int", "required": True},
    "units": {"type": "list", "elements": "str", "required": True},
    "variable": {"type": "str", "required": True},
}
SERVER = {
    "config_dir": {"type": "path", "required": True},
    "data_dir": {"type": "path", "required": True},
    "port": {"type": "int", "required": True},
    "slots": {"type": "list", "elements": "str", "default": []},
}


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["surveyed", "claimed"], "default": "surveyed"},
            "host": {"type": "str", "required": True},
            "cluster": {"type": "str", "required": True},
            "places": {"type": "list", "elements": "path", "default": []},
            "ports": {"type": "list", "elements": "dict", "default": [], "options": PORT},
            "server": {"type": "dict", "options": SERVER},
            "repository": {"type": "path"},
            "neighbours": {"type": "list", "elements": "path", "default": []},
            "adopted": {"type": "list", "elements": "path", "default": []},
            "root": {"type": "path", "default": "/"},
        },
        supports_check_mode=True,
    )
    try:
        answer = survey(module.params, check_mode=module.check_mode)
    except Obstacles as error:
        module.fail_json(**error.as_result())
    module.exit_json(**answer)


class Obstacles(RefusedError):
    """The roles would replace or disturb something that belongs to the operator."""

    def __init__(self, host: str, found: list[Finding], adoption: dict[str, t.Any]) -> None:
        message, step, shell = told(host, found)
        if adoption:
            lasting = ", ".join(name for name in adoption if name != "resilience_adopt")
            step, shell = (
                f"to adopt this cluster with its data, run the playbook site with resilience_adopt="
                f"{adoption['resilience_adopt']}, first with --check --diff"
                + (f". Later runs need {lasting} in the inventory" if lasting else "") + f". Otherwise, {step}"
            ), None  # fmt: skip
        super().__init__(message, next_step=step, next_shell=shell, next_variables=adoption or None)
        self.findings = [dataclasses.asdict(one) for one in found]

    def as_result(self) -> dict[str, t.Any]:
        return {**super().as_result(), "error": RefusedError.__name__, "findings": self.findings}


def survey(given: dict[str, t.Any], *, check_mode: bool) -> dict[str, t.Any]:
    """:raises Obstacles: the roles may not change this host. Nothing was recorded."""
    host = Host(given["root"])
    wanted = _wanted(given, host)
    seen = host.found(wanted)
    adopted = set(given["adopted"])
    obstacles = findings(wanted, dataclasses.replace(seen, claimed=seen.claimed | adopted))
    if obstacles:
        raise Obstacles(given["host"], obstacles, {} if adopted else adopting(wanted, seen, given["cluster"]))
    places = set(wanted.places)
    if given["server"]:
        places |= {given["server"]["config_dir"], given["server"]["data_dir"]}
    # The adoption records its places when it has kept their originals.
    unclaimed = sorted(places - adopted - seen.claimed)
    changed = given["state"] == "claimed" and bool(unclaimed)
    if changed and not check_mode:
        claim(host, given["cluster"], seen.claimed.union(unclaimed))
    return {"changed": changed, "unclaimed": unclaimed, "findings": []}


def _wanted(given: dict[str, t.Any], host: Host) -> Wanted:
    server = given["server"]
    return Wanted(
        places=tuple(given["places"]),
        ports=tuple(Port(port["port"], tuple(port["units"]), port["variable"]) for port in given["ports"]),
        server=Server(host.real(server["data_dir"]), config_dir=server["config_dir"], port=server["port"])
        if server
        else None,
        slots=tuple(server["slots"]) if server else (),
        repository=given["repository"] or "",
        neighbours=tuple(map(host.real, given["neighbours"])),
    )


if __name__ == "__main__":
    main()

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists of hosts, with chosen fields of their description."""

from __future__ import annotations

DOCUMENTATION = r"""
name: of_hosts
short_description: A text or a dictionary for each of some hosts
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. A field is one of the host's description, or one of its settings.
  - With O(text), returns this text for each host, with the fields in braces filled in. Otherwise, each keyword argument
    names the field for this key of a dictionary, or gives such a text.
positional: _input, hosts, text
options:
  _input:
    description: The result of the lookup P(fraiseql.resilience.layout#lookup).
    type: dict
    required: true
  hosts:
    description: Names of the hosts.
    type: list
    required: true
  text:
    description: A text such as C({name}).
    type: str
"""

EXAMPLES = r"""
- name: Show the gateways' addresses
  ansible.builtin.debug:
    msg: >-
      {{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.gateways, port='gateway_port') }}
"""

RETURN = r"""
_value:
  description: One item for each host, in the given order.
  type: list
"""

import typing as t


def of_hosts(layout: t.Any, hosts: t.Iterable[str], text: str = "", **keys: str) -> list[t.Any]:
    fields = [{**layout["hosts"][name], **layout["hosts"][name]["settings"]} for name in hosts]
    if text:
        return [text.format_map(host) for host in fields]
    return [{key: one.format_map(host) if "{" in one else host[one] for key, one in keys.items()} for host in fields]


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"of_hosts": of_hosts}

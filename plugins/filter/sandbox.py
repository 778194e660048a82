# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Returns the systemd settings that confine the services of the collection."""

from __future__ import annotations

DOCUMENTATION = r"""
name: sandbox
short_description: Settings by which systemd confines a service
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - All units of the collection share these settings. They work on Debian 12 and 13.
  - In a container without CAP_SYS_ADMIN, systemd ignores the settings that need a mount namespace. The others still
    work.
positional: _input
options:
  _input:
    description: Directories that the service writes to, except those that systemd creates for its unit.
    type: list
    elements: path
    required: true
  changed:
    description: Settings that differ for this service, by name.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Show the sandbox of a service that writes only to its log directory
  ansible.builtin.debug:
    msg: "{{ ['/var/log/pgbackrest'] | fraiseql.resilience.sandbox }}"
"""

RETURN = r"""
_value:
  description: Lines for the section C([Service]) of a unit.
  type: str
"""

import typing as t


def sandbox(writes: t.Sequence[str], changed: t.Mapping[str, str] | None = None) -> str:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.sandbox import lines

    return "\n".join(lines(writes, changed))


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., str]]:
        return {"sandbox": sandbox}

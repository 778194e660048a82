# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validates the health agent's configuration before the agent reads it."""

from __future__ import annotations

DOCUMENTATION = r"""
name: health_problem
short_description: What cannot be right in the health agent's configuration
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Returns the error message with which the health agent would refuse its configuration. It names the key, the given
    value and the possible values, but no secret. It is empty if the configuration is valid.
positional: _input
options:
  _input:
    description: The configuration of the health agent.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Require a valid configuration of the health agent
  ansible.builtin.assert:
    that: configuration | fraiseql.resilience.health_problem | length == 0
    fail_msg: "{{ configuration | fraiseql.resilience.health_problem }}"
"""

RETURN = r"""
_value:
  description: The error message, or an empty text.
  type: str
  sample: "checks.disk.paths is missing."
"""

import json
import typing as t


def health_problem(configuration: t.Any) -> str:
    """Read the configuration through JSON, as the agent does, to find numbers that a template turned into text."""
    from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
    from ansible_collections.fraiseql.resilience.plugins.module_utils.health.settings import parse

    try:
        parse(json.loads(json.dumps(configuration)))
    except InputError as error:
        return str(error.as_result()["msg"])
    return ""


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[[t.Any], str]]:
        return {"health_problem": health_problem}

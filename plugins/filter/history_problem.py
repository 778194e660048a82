# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges the primary by what other hosts know; module_utils/recovery/history_rules.py has the rules."""

from __future__ import annotations

DOCUMENTATION = r"""
name: history_problem
short_description: Say why the cluster must not go on with its primary
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Finds members, pg_receivewal and repositories whose commits would be lost if the cluster went on with its primary.
positional: _input
options:
  _input:
    description: The results of M(fraiseql.resilience.history_info) on the primary and on the other hosts.
    type: list
    elements: dict
    required: true
  cluster:
    description: The result of M(fraiseql.resilience.cluster_info).
    type: dict
    required: true
  unasked:
    description: Members whose host does not answer.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Show why the primary must not stay
  ansible.builtin.debug:
    msg: "{{ [history] | fraiseql.resilience.history_problem(cluster, []) }}"
"""

RETURN = r"""
_value:
  description:
    - Empty if there is no problem. Otherwise C(message), the next step as M(fraiseql.resilience.require) takes it, and
      C(replaced), which is true if a newer timeline exists.
  type: dict
"""

import typing as t


def history_problem(
    results: t.Sequence[t.Mapping[str, t.Any]], cluster: t.Mapping[str, t.Any], unasked: t.Sequence[str]
) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import history_rules

    found = [history_rules.Witness(**one) for result in results for one in result.get("witnesses", [])]
    against = history_rules.against(cluster, found, unasked)
    if not against:
        return {}
    error = history_rules.refusal(
        cluster["primary"], cluster["timeline"], against, blocked=not history_rules.acknowledges(cluster)
    )
    advice = {key: value for key, value in error.as_result().items() if key.startswith("next_")}
    return {"message": error.message, "replaced": bool(history_rules.newer(cluster["timeline"], against)), **advice}


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"history_problem": history_problem}

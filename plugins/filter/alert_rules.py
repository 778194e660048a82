# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Completes the alert rules for a site: links to runbooks, and their first steps."""

from __future__ import annotations

DOCUMENTATION = r"""
name: alert_rules
short_description: Add runbook links and first steps to alert rules
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Role P(fraiseql.resilience.monitoring#role) writes the result on observers.
  - Alerts with a runbook get the annotation C(steps), for people who cannot open the runbook.
positional: _input
options:
  _input:
    description: The content of a file with alert rules for Prometheus.
    type: str
    required: true
  documentation:
    description: Web address of the documentation. All links begin with it.
    type: str
    required: true
  cluster:
    description: Name of the cluster, for the commands in the steps.
    type: str
    required: true
  directory:
    description: Directory with a subdirectory for each runbook. By default, the runbooks of this collection.
    type: path
    default: ""
"""

EXAMPLES = r"""
- name: Show the alert rules
  ansible.builtin.debug:
    msg: "{{ lookup('ansible.builtin.file', 'a.yml') | fraiseql.resilience.alert_rules('https://docs/', 'orders') }}"
"""

RETURN = r"""
_value:
  description: The content of the file, with the links and steps.
  type: str
"""

import typing as t
from pathlib import Path

from ansible.errors import AnsibleFilterError


def alert_rules(rules: str, documentation: str, cluster: str, directory: str = "") -> str:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
    from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import built, problems
    from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue
    from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.first_steps import with_steps

    place, schema = Path(directory) if directory else catalogue.RUNBOOKS, catalogue.schema()
    try:
        sources = catalogue.sources(place)
    except ResilienceError as error:
        raise AnsibleFilterError(error.as_result()["msg"]) from error
    # An invalid runbook must not hide the others in an outage.
    books = [
        (built(one.document), catalogue.own(place, one)) for one in sources if not problems(one.document, schema, "")
    ]
    return with_steps(rules, books, cluster, documentation)


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"alert_rules": alert_rules}

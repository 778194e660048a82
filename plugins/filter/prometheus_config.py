# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The configuration of an observer's Prometheus."""

from __future__ import annotations

DOCUMENTATION = r"""
name: prometheus_config
short_description: What Prometheus scrapes, and the limits of its alerts
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. A step of the role C(monitoring).
positional: _input, host, ages, blackbox_port
options:
  _input:
    description: The result of the lookup P(fraiseql.resilience.layout#lookup).
    type: dict
    required: true
  host:
    description: The observer.
    type: str
    required: true
  ages:
    description: By the name of a limit, the maximum age for each repository.
    type: dict
    required: true
  blackbox_port:
    description: Port of the blackbox exporter.
    type: int
    required: true
"""

EXAMPLES = r"""
- name: Show the scrape jobs
  ansible.builtin.debug:
    msg: >-
      {{ (resilience_layout | fraiseql.resilience.prometheus_config(inventory_hostname, {}, 9115)).config }}
"""

RETURN = r"""
_value:
  description: C(config) is prometheus.yml, C(objectives) are recording rules, and C(mistakes) names missing ages.
  type: dict
"""

import typing as t


def prometheus_config(layout: t.Any, host: str, ages: t.Any, blackbox_port: int) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.plugin_utils.monitoring import prometheus

    return {
        "config": prometheus.configuration(layout, layout["hosts"][host], blackbox_port),
        "objectives": prometheus.objectives(layout, ages),
        "mistakes": prometheus.mistakes(layout, ages),
    }


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"prometheus_config": prometheus_config}

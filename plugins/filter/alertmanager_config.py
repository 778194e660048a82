# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The configuration of an observer's Alertmanager."""

from __future__ import annotations

DOCUMENTATION = r"""
name: alertmanager_config
short_description: Who gets which alert, and when
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. A step of the role C(monitoring).
positional: _input, watchdog_url, observer, severities
options:
  _input:
    description: The value of C(monitoring_receivers).
    type: list
    required: true
  watchdog_url:
    description: The value of C(monitoring_watchdog_url).
    type: str
    required: true
  observer:
    description: The observer in the description of the cluster.
    type: dict
    required: true
  severities:
    description: The value of C(resilience_severities).
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Show what is wrong with the receivers
  ansible.builtin.debug:
    msg: >-
      {{ (monitoring_receivers | fraiseql.resilience.alertmanager_config(url, resilience_host, {})).mistakes }}
"""

RETURN = r"""
_value:
  description: C(mistakes), and if there are none, C(config) with route and receivers, and C(trials) for test messages.
  type: dict
"""

import typing as t


def alertmanager_config(receivers: t.Any, watchdog_url: str, observer: t.Any, severities: t.Any) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.plugin_utils.monitoring import alertmanager
    from ansible_collections.fraiseql.resilience.plugins.plugin_utils.severities import levels

    receivers = [alertmanager.completed(one, observer) for one in receivers]
    if mistakes := list(dict.fromkeys(alertmanager.mistakes(receivers, observer))):
        return {"mistakes": mistakes}
    return {
        "mistakes": [],
        "config": alertmanager.configuration(receivers, watchdog_url, observer, levels(severities)),
        "trials": alertmanager.trials(receivers, watchdog_url, observer),
    }


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"alertmanager_config": alertmanager_config}

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module acknowledgement; module_utils/incident/acknowledgement_rules.py chooses the alert and its silence."""

from __future__ import annotations

DOCUMENTATION = r"""
module: acknowledgement
short_description: Acknowledge an alert by silencing it in Alertmanager
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Silences one alert of one cluster for O(seconds), with the name of the person who handles it. Alertmanager still
    sends other alerts, and alerts of other clusters.
  - If the alert still fires when the silence ends, Alertmanager sends notifications again. To extend the silence,
    acknowledge the alert again.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.alertmanager
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: none
    details: Each run extends the acknowledgement.
options:
  cluster:
    description: The cluster that the alert is about.
    type: str
    required: true
  alert:
    description: Name of the alert. Not needed if only one alert of the cluster fires.
    type: str
  author:
    description: Name of the person who handles the alert.
    type: str
    required: true
  seconds:
    description: Duration of the acknowledgement in seconds. At most 86400.
    type: int
    default: 1800
"""

EXAMPLES = r"""
- name: Acknowledge the alert about the lost primary
  fraiseql.resilience.acknowledgement:
    url: https://observer:9093
    cluster: orders
    alert: NoPrimary
    author: Anna Berg
  delegate_to: observer
"""

RETURN = r"""
alert:
  description: The acknowledged alert. Empty if it does not fire.
  returned: success
  type: str
  sample: NoPrimary
ends_at:
  description: When the acknowledgement ends. Empty if the alert does not fire.
  returned: success
  type: str
  sample: "2026-11-26T12:00:00.000Z"
before:
  description: The person who had acknowledged the alert before. Empty if there was none.
  returned: success
  type: str
  sample: ""
"""

import time
import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident import silence_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.acknowledgement import SECONDS, acknowledge
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.alertmanager import CONNECTION, Alertmanager

LONGEST = 86400


def argument_spec() -> dict[str, t.Any]:
    return {
        **CONNECTION,
        "cluster": {"type": "str", "required": True},
        "alert": {"type": "str"},
        "author": {"type": "str", "required": True},
        "seconds": {"type": "int", "default": SECONDS},
    }


def act(params: dict[str, t.Any], check_mode: bool, now: float) -> dict[str, t.Any]:
    """The module's answer.

    :param now: seconds since 1970.
    """
    silence_rules.end(now, params["seconds"], None, LONGEST)
    own = (params["cluster"], params["alert"], params["author"])
    return acknowledge(Alertmanager.of(params), *own, now, params["seconds"], check_mode)


def main() -> None:
    set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**act(module.params, module.check_mode, time.time()))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

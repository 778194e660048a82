#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module availability_record: reads what the health agent of an observer recorded about its test transactions."""

from __future__ import annotations

DOCUMENTATION = r"""
module: availability_record
short_description: Read the observers' record of test transactions
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Each second, the health agent of an observer commits a row through the gateway, reads it back, and records the
    result. This module reads the record, and changes nothing.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
options:
  month:
    description: The month in UTC, such as V(2026-11). The default is the last 30 days.
    type: str
  directory:
    description: Directory of the record.
    type: path
    default: /var/lib/fraiseql-resilience-availability
seealso:
  - module: fraiseql.resilience.availability_report
"""

EXAMPLES = r"""
- name: Read the record of November
  fraiseql.resilience.availability_record:
    month: 2026-11
  register: record
"""

RETURN = r"""
lines:
  description: >-
    Series of transactions with the same outcome, C(committed), C(failed) or C(unknown). A series starts at C(utc), for
    commits with the first acknowledgement, and lasts C(seconds). In a gap of more than C(silence_seconds), the observer
    made no test.
  returned: success
  type: list
  elements: dict
  sample:
    - schema: fraiseql.resilience/availability/1
      utc: "2026-11-26T18:00:00.412Z"
      seconds: 3599.2
      outcome: committed
      transactions: 3599
      slowest_seconds: 0.021
      reason: ""
      silence_seconds: 10.0
days:
  description: Days since the first of these records began, or 0 without records.
  returned: success
  type: float
  sample: 30.02
problems:
  description: Messages about parts of the record that cannot be read.
  returned: success
  type: list
  elements: str
"""

import time
import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import period
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.records_rules import DAY, moment
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe import availability_rules, journal
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.availability_facts import FOLDER


def argument_spec() -> dict[str, t.Any]:
    return {"month": {"type": "str"}, "directory": {"type": "path", "default": str(FOLDER)}}


def act(params: dict[str, t.Any], now: float) -> dict[str, t.Any]:
    asked = period.period_of(params["month"], now)
    kept = journal.read(Path(params["directory"]))
    lines = [line for line in kept.records if availability_rules.touches(line, asked)]
    begun = min(filter(None, (moment(line, "utc") for line in lines)), default=now)
    return {"changed": False, "lines": lines, "days": (now - begun) / DAY, "problems": list(kept.problems)}


def main() -> None:
    set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**act(module.params, time.time()))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

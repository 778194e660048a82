# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the times of incidents in the observers' records."""

from __future__ import annotations

DOCUMENTATION = r"""
name: incidents
short_description: Times in which a service was not well, with a margin
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Returns the times of failed transactions in the results of M(fraiseql.resilience.availability_record), as
    M(fraiseql.resilience.baseline) needs them for O(fraiseql.resilience.baseline#module:masked).
positional: _input
options:
  _input:
    description: RV(fraiseql.resilience.availability_record#module:lines) of one or more observers.
    type: list
    elements: dict
    required: true
  margin:
    description: Seconds to add before and after each incident, because answers may be slow then, too.
    type: float
    default: 300
"""

EXAMPLES = r"""
- name: Compute a baseline without the samples of incidents
  fraiseql.resilience.baseline:
    check: latency
    masked: "{{ record.lines | fraiseql.resilience.incidents }}"
"""

RETURN = r"""
_value:
  description: Begin and end of each incident, in UTC.
  type: list
  elements: dict
  sample: [{begin_utc: "2026-11-26T17:55:00.000Z", end_utc: "2026-11-26T18:06:10.000Z"}]
"""

import typing as t

Line = t.Mapping[str, t.Any]


def incidents(lines: t.Sequence[Line], margin: float = 300.0) -> list[dict[str, str]]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.records_rules import moment, number
    from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import instant

    found = []
    for line in lines:
        begin, seconds = moment(line, "utc"), number(line, "seconds")
        if line.get("outcome") == "failed" and begin is not None and seconds is not None:
            found.append({"begin_utc": instant(begin - margin), "end_utc": instant(begin + seconds + margin)})
    return found


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"incidents": incidents}

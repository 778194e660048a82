# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Returns what the responder of an observer needs to know from the inventory and from the runbooks."""

from __future__ import annotations

DOCUMENTATION = r"""
name: first_response
short_description: Hosts and runbooks for the first response of an observer
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Role P(fraiseql.resilience.responder#role) writes the result on observers. They recognise a fault with it, as
    M(fraiseql.resilience.detection_info) does.
positional: _input
options:
  _input:
    description: The result of the lookup P(fraiseql.resilience.layout#lookup).
    type: dict
    required: true
  host:
    description: Name of the observer.
    type: str
    required: true
  directory:
    description: Directory with a subdirectory for each runbook. The default is the directory of this collection.
    type: path
    default: ""
"""

EXAMPLES = r"""
- name: Show which hosts the observer checks
  ansible.builtin.debug:
    msg: "{{ (resilience_layout | fraiseql.resilience.first_response(inventory_hostname)).kinds }}"
"""

RETURN = r"""
_value:
  description:
    - C(kinds) has the kinds of each host, C(places) the addresses that the observer checks, and C(runbooks) the valid
      runbooks. C(pages) has the Markdown files of the documentation by path, which the observer serves as web pages.
  type: dict
"""

import typing as t
from pathlib import Path

from ansible.errors import AnsibleFilterError


def first_response(layout: t.Mapping[str, t.Any], host: str, directory: str = "") -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
    from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import problems
    from ansible_collections.fraiseql.resilience.plugins.plugin_utils.observed import Inventory
    from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

    place = Path(directory) if directory else catalogue.RUNBOOKS
    try:
        inventory = Inventory(layout, host)
        documents = [source.document for source in catalogue.sources(place)]
    except ResilienceError as error:
        raise AnsibleFilterError(error.as_result()["msg"]) from error
    schema = catalogue.schema()
    return {
        "kinds": inventory.kinds,
        "places": inventory.places(),
        # An invalid runbook must not hide the others in an outage.
        "runbooks": [one for one in documents if not problems(one, schema, "")],
        "pages": catalogue.documentation(),
    }


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"first_response": first_response}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads from Git which commit the inventory has, and which files differ from that commit."""

from __future__ import annotations

DOCUMENTATION = r"""
name: inventory_origin
short_description: Find the Git commit of the inventory, and changes that are not committed
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Asks Git about each source of the inventory. The whole work tree counts, because variables can name files outside
    the inventory's folder. Files that Git ignores do not count.
  - Returns names of files and variables, never their content.
options:
  _terms:
    description: Folders that playbooks write into, such as the folder of the evidence. Their files do not count.
"""

EXAMPLES = r"""
- name: Show the commit of the inventory
  ansible.builtin.debug:
    msg: "{{ lookup('fraiseql.resilience.inventory_origin', 'evidence').sources | map(attribute='commit') }}"
"""

RETURN = r"""
_raw:
  description:
    - C(sources) has C(path), C(commit), C(uncommitted) and C(problem) of each source. C(problem) is empty if the
      source is exactly that commit.
    - C(extra_variables) has the names of the variables from the command line, which override the inventory.
  type: list
  elements: dict
"""

import typing as t
from pathlib import Path

from ansible.plugins.lookup import LookupBase
from ansible.utils.vars import load_extra_vars

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import git_facts


class LookupModule(LookupBase):
    """Runs Git on the control node."""

    def run(self, terms: list[str], variables: t.Any = None, **options: t.Any) -> list[dict[str, t.Any]]:
        self.set_options(var_options=variables, direct=options)
        outputs = [Path(term).expanduser() for term in terms]
        sources = [git_facts.origin(Path(one), outputs, run) for one in variables["ansible_inventory_sources"]]
        return [{"sources": sources, "extra_variables": sorted(load_extra_vars(self._loader))}]

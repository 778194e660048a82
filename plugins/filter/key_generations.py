# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists the generations of the repositories' key; module_utils/repository/generations.py computes them."""

from __future__ import annotations

DOCUMENTATION = r"""
name: key_generations
short_description: Which repositories each generation of the repositories' key has
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - pgBackRest cannot re-encrypt a repository, so each key has its own repositories. The serving generation has the
    repositories O(places). Another generation n adds 10n to these numbers.
  - Invalid numbers or passphrases are an error. Its message contains no passphrase.
positional: _input
options:
  _input:
    description: Passphrase of the newest generation.
    type: str
    required: true
  generation:
    description: Number of the newest generation.
    type: int
    required: true
  places:
    description: Numbers of the cluster's repositories.
    type: list
    elements: int
    default: [1]
  old:
    description: Passphrases of earlier generations, by number.
    type: dict
    default: {}
  serving:
    description: Number of the serving generation. The default is the newest generation.
    type: int
"""

EXAMPLES = r"""
- name: Show that backups use both keys during a rotation
  ansible.builtin.debug:
    msg: >-
      {{ 'the new key' | fraiseql.resilience.key_generations(generation=2, old={1: 'the old one'}, serving=1)
         | rejectattr('written') | length == 0 }}
"""

RETURN = r"""
_value:
  description:
    - The serving generation first, then the others from new to old. Each has C(generation), C(passphrase), C(repos),
      C(suffix) (of the repository's path) and C(written) (whether WAL and backups go there).
  type: list
  elements: dict
"""

import typing as t

from ansible.errors import AnsibleFilterError


def key_generations(
    passphrase: str,
    generation: t.Any,
    old: t.Mapping[t.Any, str] | None = None,
    serving: t.Any = None,
    places: t.Sequence[int] = (1,),
) -> list[dict[str, t.Any]]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
    from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.generations import generations

    try:
        return [one.as_dict() for one in generations(generation, passphrase, old or {}, serving, places)]
    except ResilienceError as error:
        raise AnsibleFilterError(error.as_result()["msg"]) from error


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"key_generations": key_generations}

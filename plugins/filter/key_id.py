# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Computes the id of a passphrase."""

from __future__ import annotations

DOCUMENTATION = r"""
name: key_id
short_description: The name of a repository's passphrase
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Returns sixteen hexadecimal digits. They are the same on every host for the same passphrase, and do not reveal it.
    The backup catalogue and escrow name a key by this id.
  - The computation takes about 0.1 s on purpose, so that a weak passphrase cannot be guessed from its id.
positional: _input
options:
  _input:
    description: The passphrase.
    type: str
    required: true
"""

EXAMPLES = r"""
# ansible localhost -m debug -a 'msg={{ resilience_cipher_passphrase | fraiseql.resilience.key_id }}' -e @vault.yml
- name: Show the id under which escrow must store the key
  ansible.builtin.debug:
    msg: "{{ resilience_cipher_passphrase | fraiseql.resilience.key_id }}"
"""

RETURN = r"""
_value:
  description: The id of the key.
  type: str
  sample: 3f9a0c1d22b47e58
"""

import typing as t


def key_id(passphrase: t.Any) -> str:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.key_id import key_id as of_passphrase

    return of_passphrase(str(passphrase))


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[[t.Any], t.Any]]:
        return {"key_id": key_id}

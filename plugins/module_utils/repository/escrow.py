# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fetch passphrases from escrow by key ID: from a file on the control node, or from a command.

A passphrase counts only if it has the requested key ID. Errors never contain a passphrase: for a failed command they
show the exit code and stderr, but not stdout.
"""

from __future__ import annotations

import typing as t
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.key_id import FORM, key_id

#: Placeholder for the key ID. Without it, a command would return the same passphrase for every key.
PLACE = "{key_id}"

#: Reads a file on the control node as Ansible does, also if Ansible Vault encrypted it.
Load = t.Callable[[str], t.Any]


@dataclass(frozen=True)
class Found:
    """The answer of escrow for one key. ``passphrase`` is set only if the verdict is passed."""

    key_id: str
    verdict: Verdict
    reason: str
    passphrase: str | None = None


def demand_escrow(escrow: t.Any) -> str | list[str]:
    """Return the path of the escrow file, or the escrow command.

    :raises InputError: the value is neither, or the command has no placeholder for the key ID.
    """
    if isinstance(escrow, str) and escrow:
        return escrow
    if isinstance(escrow, list) and escrow and any(PLACE in str(word) for word in escrow):
        return [str(word) for word in escrow]
    raise InputError(
        "resilience_key_escrow is neither a file nor a command that returns a key",
        given=f"resilience_key_escrow={escrow!r}",
        possible=f"the path of a file on the control node, or a command as a list that contains {PLACE}",
        next_step="set resilience_key_escrow: ['pass', 'show', 'resilience/{key_id}']",
    )


def fetch(escrow: str | list[str], name: str, run: Runner, load: Load, timeout: float) -> Found:
    """Fetch one key. Unknown: escrow could not be read. Failed: escrow lacks the key, or returns another one."""
    # The name comes from a host, and becomes part of a command.
    if not FORM.fullmatch(name):
        return Found(name, Verdict.FAILED, f"{name!r} is not a key ID, so escrow was not asked")
    given = _from_command(escrow, name, run, timeout) if isinstance(escrow, list) else _from_file(escrow, name, load)
    if isinstance(given, Found):
        return given
    if not given:
        return Found(name, Verdict.FAILED, f"escrow has no key {name}")
    named = key_id(given)
    if named != name:
        return Found(name, Verdict.FAILED, f"escrow returned key {named} instead of {name}")
    return Found(name, Verdict.PASSED, f"escrow has key {name}", given)


def _from_command(words: t.Sequence[str], name: str, run: Runner, timeout: float) -> str | Found:
    argv = [word.replace(PLACE, name) for word in words]
    try:
        done = run(argv, timeout=timeout, check=False)
    except ResilienceError as error:
        return Found(name, Verdict.UNKNOWN, f"could not fetch key {name} from escrow: {error}")
    if done.rc != 0:
        said = (done.stderr.strip().splitlines() or [""])[-1][:200]
        return Found(name, Verdict.UNKNOWN, f"{argv[0]} ended with exit code {done.rc} for key {name}: {said}")
    return done.stdout.strip("\r\n")


def _from_file(path: str, name: str, load: Load) -> str | Found:
    try:
        content = load(path)
    # Ansible's loader raises many kinds of errors: missing file, no vault password, invalid YAML.
    except Exception as error:  # noqa: BLE001
        return Found(name, Verdict.UNKNOWN, f"{path} cannot be read ({type(error).__name__})")
    if not isinstance(content, t.Mapping):
        return Found(name, Verdict.UNKNOWN, f"{path} does not map key IDs to passphrases")
    found = {str(key): value for key, value in content.items()}
    return str(found.get(name) or "")

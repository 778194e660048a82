# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Key generations: each encryption key has its own directories and pgBackRest repository numbers. Pure.

pgBackRest cannot encrypt an existing repository with a new key, so each key has its own repositories:

    directories     <path> for generation 1, <path>/key-<n> for each later generation n
    repositories    1, 2 and so on for the serving generation, 10n + 1, 10n + 2 and so on for each other generation n;
                    n counts from 1 to 25 and starts again, because pgBackRest allows 256 repositories

The last digit of the number is the place of a repository in the cluster's list.
"""

from __future__ import annotations

import typing as t
from dataclasses import asdict, dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError

#: Maximum number of generations at the same time. More would share repository numbers.
SLOTS = 25
TENS = 10


@dataclass(frozen=True)
class Generation:
    """One key and its repositories, one in each place.

    ``suffix`` is added to the repository path. ``written``: pgBackRest writes WAL and backups there, else it only
    reads.
    """

    generation: int
    passphrase: str
    repos: tuple[int, ...]
    suffix: str
    written: bool

    def as_dict(self) -> dict[str, t.Any]:
        return {**asdict(self), "repos": list(self.repos)}


def serves(repo: int) -> bool:
    """Whether a repository belongs to the serving generation, which restores use by default."""
    return repo < TENS


def place(repo: int) -> int:
    """Return the place of a repository in any generation."""
    return repo % TENS


def emptied(has_backup: t.Mapping[int, bool]) -> list[int]:
    """Return the repositories of other keys that are empty, while another place has the backups of that key.

    This is normal for a place that was replaced or added after a rotation, and nothing can fill it.
    """
    kept = {repo // TENS for repo, has in has_backup.items() if has}
    return [repo for repo, has in has_backup.items() if not has and not serves(repo) and repo // TENS in kept]


def offset(generation: int) -> int:
    """Return what a generation that does not serve adds to the places."""
    return TENS * ((generation - 1) % SLOTS + 1)


def suffix(generation: int) -> str:
    """Return the path suffix of a generation.

    All generations are below the directory of the first one. The disk is mounted there, and the object store's
    permissions apply there.
    """
    return "" if generation == 1 else f"/key-{generation}"


def generations(
    current: t.Any, passphrase: str, old: t.Mapping[t.Any, str], serving: t.Any, places: t.Sequence[int]
) -> list[Generation]:
    """Return all generations: the serving one first, then the others, newest first.

    :param current: generation number of ``passphrase``.
    :param old: passphrases of earlier generations, by generation number.
    :param serving: the serving generation, by default ``current``. During a rotation it is the previous generation, and
        pgBackRest writes to both.
    :param places: the numbers of the cluster's repositories.
    :raises InputError: the numbers or passphrases are invalid. The error contains no passphrase.
    """
    newest = _number(current, "resilience_cipher_generation")
    keys = {_number(number, "resilience_cipher_passphrases_old"): str(key) for number, key in old.items()}
    now = newest if serving in (None, "") else _number(serving, "pgbackrest_serving_generation")
    _demand_sound(newest, str(passphrase), keys, now)
    keys[newest] = str(passphrase)
    found = [
        Generation(
            generation=number,
            passphrase=key,
            repos=tuple(one if number == now else one + offset(number) for one in places),
            suffix=suffix(number),
            written=number in (now, newest),
        )
        for number, key in keys.items()
    ]
    return sorted(found, key=lambda one: (one.generation != now, -one.generation))


def _demand_sound(newest: int, passphrase: str, old: t.Mapping[int, str], serving: int) -> None:
    if [number for number in old if number >= newest]:
        raise InputError(
            "a key in resilience_cipher_passphrases_old is not older than resilience_cipher_generation",
            given=f"old generations {sorted(old)}, resilience_cipher_generation={newest}",
            possible=f"numbers from 1 to {newest - 1}" if newest > 1 else "none",
        )
    keys = [*old.values(), passphrase]
    same = sorted(number for number, key in {**old, newest: passphrase}.items() if keys.count(key) > 1)
    if same:
        raise InputError(
            f"the key generations {', '.join(map(str, same))} have the same passphrase, but each needs its own",
            next_step="create a new passphrase (openssl rand -base64 48), store it in escrow, and set"
            " resilience_cipher_passphrase to it"
            if newest in same
            else "correct the passphrases of these generations in resilience_cipher_passphrases_old",
        )
    previous = max(old, default=newest)
    if serving not in (newest, previous):
        raise InputError(
            "pgbackrest_serving_generation is neither the current nor the previous key generation in the inventory",
            given=f"pgbackrest_serving_generation={serving}",
            possible=" or ".join(map(str, sorted({previous, newest}))),
            next_step="remove pgbackrest_serving_generation from the inventory. The playbook rotate_repository_key sets"
            " it during a rotation",
        )
    slots = [offset(number) for number in {*old, newest}]
    if len(set(slots)) < len(slots):
        oldest = min(number for number in old if slots.count(offset(number)) > 1)
        raise InputError(
            f"the numbers of the key generations differ by {SLOTS} or more",
            given=f"generations {', '.join(map(str, sorted({*old, newest})))}",
            # The playbook refuses these values, too. So the new key must wait.
            next_step=f"set the previous key in the inventory again, run the playbook retire_repository_key with"
            f" resilience_retire_generation={oldest}, remove key {oldest} from resilience_cipher_passphrases_old, and"
            " then set the new key",
        )


def _number(value: t.Any, name: str) -> int:
    try:
        number = int(str(value))
    except ValueError:
        number = 0
    if number < 1:
        raise InputError(f"{name}: a key generation must be a number of 1 or more", given=value)
    return number

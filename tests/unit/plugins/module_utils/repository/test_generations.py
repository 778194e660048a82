# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generations of the encryption key: unique repository numbers, fixed paths, and no passphrase in an error."""

from __future__ import annotations

import typing as t

import pytest
from ansible.errors import AnsibleFilterError

from ansible_collections.fraiseql.resilience.plugins.filter.key_generations import FilterModule
from ansible_collections.fraiseql.resilience.plugins.filter.key_id import FilterModule as KeyId
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.store_rules import MOST
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.generations import (
    generations,
    place,
    serves,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.key_id import key_id


def seen(found: t.Any) -> list[tuple[int, str, tuple[int, int], str, bool]]:
    return [(one.generation, one.passphrase, one.repos, one.suffix, one.written) for one in found]


def test_a_single_key_uses_the_usual_repositories() -> None:
    assert seen(generations(1, "one", {}, None, [1, 2])) == [(1, "one", (1, 2), "", True)]


def test_during_a_rotation_both_keys_are_written_and_the_old_one_is_in_use() -> None:
    assert seen(generations(2, "two", {"1": "one"}, 1, [1, 2])) == [
        (1, "one", (1, 2), "", True),
        (2, "two", (21, 22), "/key-2", True),
    ]


def test_after_a_rotation_earlier_repositories_are_read_only_and_keep_their_path() -> None:
    assert seen(generations("3", "three", {1: "one", 2: "two"}, None, [1, 2])) == [
        (3, "three", (1, 2), "/key-3", True),
        (2, "two", (21, 22), "/key-2", False),
        (1, "one", (11, 12), "", False),
    ]


def test_repository_numbers_stay_below_pgbackrests_maximum() -> None:
    old = {number: f"key {number}" for number in range(26, 50)}
    places = list(range(1, MOST + 1))
    found = generations(50, "key 50", old, None, places)
    numbers = [repo for one in found for repo in one.repos]
    assert len(set(numbers)) == 25 * MOST and max(numbers) <= 256
    assert {place(repo) for repo in numbers} == {*places} and [repo for repo in numbers if serves(repo)] == places
    with pytest.raises(InputError, match="differ by 25 or more"):
        generations(51, "key 51", {**old, 50: "key 50", 25: "key 25"}, None, [1])
    # Key 1 is older, but only key 2 is in the way of key 27.
    with pytest.raises(InputError) as refused:
        generations(27, "key 27", {1: "key 1", 2: "key 2"}, None, [1])
    assert "resilience_retire_generation=2" in refused.value.as_result()["msg"]


@pytest.mark.parametrize(
    ("current", "old", "serving", "says"),
    [
        (0, {}, None, "a key generation must be a number of 1 or more"),
        ("two", {}, None, "a key generation must be a number of 1 or more"),
        (1, {1: "s3cret-old"}, None, "not older"),
        (2, {3: "s3cret-old"}, None, "not older"),
        (2, {1: "s3cret-new"}, None, "same passphrase"),
        (3, {2: "s3cret-old", 1: "s3cret-old"}, None, "generations 1, 2 have the same passphrase"),
        (3, {1: "s3cret-old"}, 2, "is neither the current nor the previous key generation"),
        (
            3,
            {2: "s3cret-two", 1: "s3cret-old"},
            1,
            "is neither the current nor the previous key generation",
        ),
    ],
)
def test_invalid_generations_are_refused_without_showing_a_passphrase(
    current: t.Any, old: dict[int, str], serving: int | None, says: str
) -> None:
    with pytest.raises(InputError, match=says) as refused:
        generations(current, "s3cret-new", old, serving, [1])
    assert "s3cret" not in refused.value.as_result()["msg"]
    with pytest.raises(AnsibleFilterError, match=says):
        FilterModule().filters()["key_generations"]("s3cret-new", current, old, serving)


def test_of_two_equal_passphrases_the_operator_replaces_the_wrong_one() -> None:
    with pytest.raises(InputError) as new:
        generations(3, "one", {2: "one", 1: "two"}, None, [1])
    assert "create a new passphrase" in str(new.value.next_step)
    with pytest.raises(InputError) as old:
        generations(3, "one", {2: "two", 1: "two"}, None, [1])
    assert "in resilience_cipher_passphrases_old" in str(old.value.next_step)


def test_templates_get_the_same_generations() -> None:
    assert FilterModule().filters()["key_generations"]("one", generation=1, places=[1, 2])[0]["repos"] == [1, 2]
    assert KeyId().filters()["key_id"]("one") == key_id("one")

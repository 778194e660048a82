# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The script draws exactly the texts that users read."""

from __future__ import annotations

import pytest
import sample_texts


@pytest.fixture(scope="module")
def found() -> list[str]:
    return sample_texts.messages()


def test_messages_include_their_values_and_one_next_step(found: list[str]) -> None:
    assert len(found) > 300
    own = "<server> is not a member of <cluster>. Given: server=<server>. Possible: <members>."
    assert own in found
    assert not [one for one in found if "{{" in one or "{%" in one or one.count("Next: ") > 1]


def test_the_next_command_follows_the_message(found: list[str]) -> None:
    (said,) = [one for one in found if "accepts writes: a failover is not needed" in one]
    assert said.splitlines()[1].startswith("  ansible-playbook -i inventory.yml fraiseql.resilience.switchover -e ")
    (said,) = [one for one in found if "contains spaces but has no quotes" in one]
    assert said.endswith("<this_playbook> -e <variable>=<value>")


def test_task_names_do_not_include_their_file() -> None:
    found = sample_texts.task_names()
    assert "Fence the old primary" in found
    assert not [one for one in found if " | " in one]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands that pages show can be copied. A lab runs them in tests/acceptance."""

from __future__ import annotations

import pytest
from printed_commands import Printed, faults, for_lab, in_page, printed

PAGE = """
Text with `ansible-playbook -i inventory.yml fraiseql.resilience.status -e resilience_cluster=orders` in it.

```console
$ ansible-playbook -i inventory.yml fraiseql.resilience.failover \\
    -e resilience_cluster=orders      # the plan
ansible-playbook … -e resilience_confirm=orders
```
"""


def test_commands_are_found_in_blocks_and_sentences() -> None:
    failover, status = in_page(PAGE, "page.md")
    assert (failover.playbook, failover.variables) == ("failover", {"resilience_cluster": "orders"})
    assert for_lab(status, ".lab/inventory.yml") == (
        "ansible-playbook -i .lab/inventory.yml fraiseql.resilience.status -e resilience_cluster=lab"
    )


def test_a_lab_runs_no_command_for_the_hosts_of_a_reader() -> None:
    assert for_lab(Printed("page", ("ansible-playbook", "-i", "db1,db2,", "fraiseql.resilience.assess")), "lab") is None


@pytest.mark.parametrize(
    ("command", "reason"),
    [
        ("-i x fraiseql.resilience.fail_over", "there is no playbook fail_over"),
        ("fraiseql.resilience.status -e resilience_cluster=orders", "it names no inventory"),
        (
            "-i x fraiseql.resilience.status -e resilience_klaster=orders",
            "nothing reads the variable resilience_klaster",
        ),
        ("-i x fraiseql.resilience.failover -e resilience_cluster=orders", "it lacks resilience_confirm"),
    ],
)
def test_a_command_that_fails_when_it_is_copied_is_found(command: str, reason: str) -> None:
    assert faults(Printed("page.md", ("ansible-playbook", *command.split()))) == [reason]


def test_every_command_that_a_page_shows_can_be_copied() -> None:
    shown = printed()
    assert len(shown) > 100
    assert {f"{one.place}: {one.playbook}": wrong for one in shown if (wrong := faults(one))} == {}

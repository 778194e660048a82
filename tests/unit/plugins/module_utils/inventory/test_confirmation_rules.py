# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.confirmation_rules import confirm


def test_the_confirmed_cluster_is_returned() -> None:
    assert confirm("orders", "orders", ["billing", "orders"]) == "orders"


def test_a_plan_needs_no_confirmation() -> None:
    assert confirm("orders", None, ["orders"], destructive=False) == "orders"


@pytest.mark.parametrize("cluster", [None, "", "order"])
def test_an_unknown_cluster_is_refused_with_the_possible_names(cluster: str | None) -> None:
    with pytest.raises(InputError) as caught:
        confirm(cluster, cluster, ["billing", "orders"])
    message = caught.value.as_result()["msg"]
    assert "billing, orders" in message


@pytest.mark.parametrize("confirmation", [None, "", "billing", "Orders", "yes"])
def test_a_missing_or_foreign_confirmation_is_refused(confirmation: str | None) -> None:
    with pytest.raises(RefusedError) as caught:
        confirm("orders", confirmation, ["billing", "orders"])
    result = caught.value.as_result()
    assert result["changed"] is False
    assert "resilience_confirm=orders" in result["msg"]

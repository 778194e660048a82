# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A leader lock is released only for a primary that is proven to be stopped."""

from __future__ import annotations

import json
import typing as t
from types import SimpleNamespace

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni_rules import Key, Keys
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import controldata_facts, leader_lock

MEMBER = {"name": "a1", "peers": [{"name": "a2", "address": "a2"}], "patroni": {"port": 1}}


class Store:
    """Stands in for an etcd whose keys no other client changes."""

    def __init__(self, **values: t.Any) -> None:
        self.values = values

    def read(self) -> Keys:
        texts = {name: one if name == "leader" else json.dumps(one) for name, one in self.values.items() if one}
        return Keys({name: Key(text, 1) for name, text in texts.items()})

    def change(self, _seen: Keys, values: dict[str, t.Any]) -> bool:
        self.values |= values
        return True


@pytest.mark.parametrize(
    ("state", "received", "named", "released"),
    [
        ("shut down", 0x1A0, "a2", True),
        ("shutting down", 0x1A0, "a2", False),
        ("shut down", 0x128, "a2", False),
        ("shut down", None, "a2", False),
        ("shut down", 0x1A0, "b1", False),
    ],
)
def test_a_switchover_releases_the_lock_once_the_candidate_has_the_last_checkpoint(
    monkeypatch: pytest.MonkeyPatch, state: str, received: int | None, named: str, released: bool
) -> None:
    control = SimpleNamespace(state=state, checkpoint_lsn="0/128")
    monkeypatch.setattr(controldata_facts, "read", lambda *_given, run: control)
    monkeypatch.setattr(patroni.Api, "get", lambda *_given: {"xlog": {"received_location": received}})
    store = Store(leader="a1", failover={"member": named})
    assert leader_lock.hand_over(MEMBER, "a2", store, pytest.fail) is released
    assert (store.read().leader is None) is released


@pytest.mark.parametrize(("fenced", "leader"), [(["old"], None), ([], "old")])
def test_a_promotion_releases_only_a_fenced_lock_and_leaves_no_request(fenced: list[str], leader: str | None) -> None:
    store = Store(leader="old")
    with pytest.raises(UnknownError):
        leader_lock.take_over(MEMBER, fenced, store, 0.1)
    assert (store.read().leader, store.read().json("failover")) == (leader, {})

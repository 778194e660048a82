# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster that lacks hosts is refused with all its mistakes."""

from __future__ import annotations

import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.layout_rules import Layout, problems

HOSTS = {
    "members": ["a1", "a2", "b1"], "repositories": ["repo"], "gateways": ["obs"], "observers": ["obs"],
    "etcd": ["b1", "repo", "obs"],
}  # fmt: skip
WHOLE = Layout("a1", "orders", {name: name for name in HOSTS}, HOSTS, ["a", "a", "b"], "patroni", monitoring=True)


def changed(**given: t.Any) -> Layout:
    hosts = {name: given.pop(name, usual) for name, usual in HOSTS.items()}
    return WHOLE._replace(hosts=hosts, **given)


@pytest.mark.parametrize(
    "layout",
    [
        *(changed(host=host) for host in ("a1", "b1", "repo", "obs")),
        changed(engine="manual", monitoring=False, etcd=[], observers=[], gateways=[], regions=["a", "b", "c"]),
        changed(own_patroni=True, etcd=[]),
    ],
)
def test_a_complete_layout_passes(layout: Layout) -> None:
    assert problems(layout) == []


@pytest.mark.parametrize(
    ("layout", "told"),
    [
        (changed(host="repo", members=[]), "needs members, but the group members has no host of orders"),
        (changed(repositories=[]), "exactly one repository host"),
        (changed(repositories=["repo", "obs"]), "the group repositories has repo, obs"),
        (changed(repositories=["a2"]), "repository host a2 must not be a member"),
        (changed(host="obs", gateways=[]), "needs a gateway"),
        (changed(observers=[]), "Monitoring needs an observer"),
        (changed(observers=["b1"]), "observer b1 must not be a member"),
        (changed(etcd=["obs"]), "at least three"),
        (changed(host="obs", etcd=["a1", "b1", "repo", "obs"]), "odd number"),
        (changed(patroni_region="b"), "region b has fewer than two"),
        (changed(regions=["b", "a", "a"]), "region b has fewer than two"),
        (changed(bootstrap_member="repo"), "postgresql_bootstrap_member is repo"),
    ],
)
def test_each_mistake_is_named_once(layout: Layout, told: str) -> None:
    [problem] = problems(layout)
    assert told in problem


def test_a_role_is_judged_only_by_what_it_needs() -> None:
    assert problems(changed(repositories=[], gateways=[]), "postgresql") == []
    [problem] = problems(changed(host="obs"), "pgbackrest")
    assert "group members or repositories, and obs is not" in problem

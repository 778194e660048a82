# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With a new generation of passwords, every program logs in as another role, and the earlier password files stay."""

from __future__ import annotations

import re
import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.filter.login_role import login_role

ROLES = ("replication", "pgbackrest", "observer", "gateway", "health", "backup", "monitoring", "patroni", "postgresql")
#: Roles that programs log in as, but not the schema with the same name.
LOGIN = re.compile(r"resilience_(?:replicator|monitor|probe|lookup)(?:_[ab])?\b(?![.(])")


@pytest.mark.parametrize(("generation", "name"), [(1, "o"), ("2", "o_b"), (3, "o_a"), (4, "o_b")])
def test_two_login_roles_take_turns(generation: t.Any, name: str) -> None:
    assert login_role("o", generation) == name


@pytest.mark.acceptance
def test_no_program_keeps_an_earlier_login(site: t.Any) -> None:
    site.everywhere |= {"resilience_monitoring": True, "pgbackrest_receiver_enabled": True}
    first = site.rendered_by(ROLES)
    site.everywhere["resilience_password_generation"] = 2
    second = site.rendered_by(ROLES)
    for role in ROLES:
        for host, files in second[role].items():
            for place, text in files.items():
                if place.endswith("pg_hba.conf"):
                    continue
                assert {name for name in LOGIN.findall(text) if not name.endswith("_b")} == set(), (role, place)
            old = {place for place in first[role][host] if place.endswith("pgpass")}
            assert not old & set(files), "a program that still runs needs its password file"
            assert old or not [place for place in files if place.endswith("pgpass")]

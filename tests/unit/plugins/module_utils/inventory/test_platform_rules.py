# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which systems the playbook site accepts."""

from __future__ import annotations

import pytest
from ansible.template import trust_as_template
from described import described, templar

from ansible_collections.fraiseql.resilience.plugins.filter.layout_problem import layout_problem
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inputs import declared


def facts(system: str) -> dict[str, str]:
    name, version = system.split()
    return {"distribution": name, "distribution_version": version, "distribution_major_version": version.split(".")[0]}


@pytest.mark.parametrize(("system", "postgresql"), [("Debian 12.12", 15), ("Debian 13", 17), ("Ubuntu 24.04", 16)])
def test_a_known_system_gets_its_own_postgresql(system: str, postgresql: int) -> None:
    assert layout_problem(described(), "a1", facts=facts(system)) == ""
    default = trust_as_template(declared().of_roles["resilience_postgresql_version"]["default"])
    of_host = templar().copy_with_new_env(available_variables={"ansible_facts": facts(system)})
    assert of_host.template(default) == postgresql


@pytest.mark.parametrize("system", ["Debian 11", "Ubuntu 22.04", "Ubuntu 24.10", "Rocky 9.4", "SLES 12"])
def test_another_system_stops_the_setup_but_no_recovery(system: str) -> None:
    assert f"a1 runs {system}." in layout_problem(described(), "a1", facts=facts(system))
    assert layout_problem(described(), "a1", "postgresql", facts=facts(system)) == ""

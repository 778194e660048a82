# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages have no blank, no internal name for customers, and an absolute time for the next one."""

from __future__ import annotations

import pytest
from incidents import NOW, incident

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import message_rules as rules

HOSTS = ["pg-a1", "observer", "db7.example.net"]
DUE = {"next_update": "2026-12-19T03:42:00Z"}


def told(*requests: dict[str, str], drill: bool = False) -> rules.Incident:
    found = incident(*requests)
    return rules.incident_rules.told(
        found.id, [*found.entries, {**found.entries[0], **DUE, "kind": "message", "drill": drill}]
    )


def test_a_message_is_filled_from_the_incident() -> None:
    ready, held = rules.messages(told({"impact": "orders cannot be saved"}), ("colleagues", "customers"), {}, HOSTS)
    assert held == {}
    assert ready["customers"] == (
        "Orders cannot be saved.\nThis began at 03:12 UTC on 19 December. We are working on it.\n"
        "We will tell you more by 03:42 UTC on 19 December."
    )
    assert "SEV1 on orders: No order can be saved." in ready["colleagues"]


def test_a_message_with_a_blank_is_held_back() -> None:
    ready, held = rules.messages(told(), ("colleagues", "customers"), {}, HOSTS)
    assert (list(ready), held) == (["colleagues"], {"customers": "{impact} is not filled"})
    _ready, held = rules.messages(told(), ["colleagues"], {"colleagues": "Call {phone} or <name>"}, HOSTS)
    assert held == {"colleagues": "{phone}, <name> is not filled"}


@pytest.mark.parametrize("text", ["Call <name>", "Back at ____", "{time}", "TODO", "Until [time]", "Until ??"])
def test_a_typed_blank_is_refused(text: str) -> None:
    with pytest.raises(InputError, match="has a placeholder") as refused:
        rules.check("impact", text, HOSTS, outside=True)
    assert refused.value.next_variables == {"resilience_incident_impact": None}


@pytest.mark.parametrize("name", ["pg-a1", "PG-A1", "db7.example.net", "10.0.3.4", "fd00:0:0:1::5", "fd00::5"])
def test_customers_read_no_internal_name(name: str) -> None:
    with pytest.raises(InputError, match="customers would read an internal name"):
        rules.check("impact", f"{name} is down.", HOSTS, outside=True)
    rules.check("summary", f"{name} is down.", HOSTS, outside=False)
    # A site's own text is checked, too.
    _ready, held = rules.messages(told(), ["customers"], {"customers": f"We repair {name}"}, HOSTS)
    assert "customers" in held


@pytest.mark.parametrize("text", ["At 03:12:45 orders failed", "Version 15.3 is slow", "The pg-a10 plan", "Ready?"])
def test_other_texts_are_accepted(text: str) -> None:
    rules.check("impact", text, HOSTS, outside=True)


def test_a_drill_is_marked_in_every_message() -> None:
    ready, _held = rules.messages(told({"impact": "None"}, drill=True), ("colleagues", "customers"), {}, HOSTS)
    assert len(ready) == 2
    assert all(text.startswith("DRILL, no real fault. ") for text in ready.values())


def test_the_next_update_is_within_the_interval_of_the_severity() -> None:
    assert rules.next_update("sev1", 1800, None, NOW) == "2026-12-19T03:42:00Z"
    assert rules.next_update("sev1", 1800, "03:30", NOW) == "2026-12-19T03:30:00Z"
    assert rules.next_update("sev1", 600, None, NOW) == "2026-12-19T03:22:00Z"
    for wrong in ("03:43", "03:11", "2026-12-19T03:00:00Z"):
        with pytest.raises(InputError, match="at least every 30 minutes"):
            rules.next_update("sev1", 1800, wrong, NOW)


def test_the_all_clear_needs_the_time_of_the_end() -> None:
    _ready, held = rules.messages(told({"impact": "None"}), ["all_clear"], {}, HOSTS)
    assert held == {"all_clear": "{until} is not filled"}
    ready, _held = rules.messages(told(), ["all_clear"], {}, HOSTS, until="2026-12-19T03:51:00Z")
    assert ready["all_clear"].startswith("Resolved: No order can be saved.")
    assert "03:51 UTC on 19 December" in ready["all_clear"]


def test_a_host_is_also_hidden_without_its_domain() -> None:
    hosts = ["db7.example.net", "orders.example.net", "www.example.net", "10.0.3.4", "localhost"]
    hidden = rules.hidden(hosts, ["Orders", "www.example.net"])
    assert hidden == ["db7.example.net", "orders.example.net", "10.0.3.4", "db7"]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The severity of each observation, and how a person can change it."""

from __future__ import annotations

import typing as t

import pytest
from sample_cluster import KINDS, MEMBERS, Lab, Standing

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident import severity_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.observation_rules import observed
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.severity_rules import Severity

ARCHIVE: dict[str, t.Any] = {"failing": True, "last_failed": "00000003000000000000000A"}


def without_standbys() -> Lab:
    lab = Lab()
    for name in ("pg-a2", "pg-b1"):
        lab.stands(name, Standing.REFUSED, "Connection refused")
    return lab.changed("pg-a1", synchronous_standby_names="")


CASES: list[tuple[Lab, str | None, str]] = [
    (Lab(), None, ""),
    (Lab().fails("observer", "heartbeat", "no row is written"), "sev1", "no transaction commits"),
    (Lab().warns("observer", "heartbeat", "a row took 0.4 s"), "sev3", "commit slowly"),
    (Lab().stands("pg-b1", Standing.PRIMARY, ""), "sev1", "two primaries"),
    (Lab().changed("pg-a1", senders=[]), "sev1", "commits are blocked, and only the primary has their data"),
    (Lab().fails("pg-a2", "checksums", "1 in orders"), "sev1", "stored data are damaged"),
    (Lab().fails("pg-a2", "storage", "pg_default: I/O error"), "sev1", "stored data cannot be read"),
    (Lab().changed("pg-a1", archiver=ARCHIVE), "sev2", "WAL that is not archived is lost if the members are lost"),
    (
        Lab().fails("pg-a1", "archiving", "the oldest of them waits: 400 s"),
        "sev2",
        "WAL that is not archived is lost if the members are lost",
    ),
    (
        Lab().warns("pg-a1", "archiving", "12 not archived yet"),
        "sev3",
        "there is a problem without a known effect on users or data",
    ),
    (without_standbys(), "sev2", "no redundancy is left: no standby receives WAL"),
    (Lab().stands("pg-b1", Standing.REFUSED, "Connection refused"), "sev3", "1 of 2 standbys receive WAL"),
    (
        Lab().warns("pg-a1", "certificate", "ends in 20 days"),
        "sev3",
        "there is a problem without a known effect on users or data",
    ),
    (Lab().fires("ArchiveBehindObjective", "sev1"), "sev1", "alert ArchiveBehindObjective fires"),
    (Lab().fires("RepositoryFills", "sev3"), "sev3", "alert RepositoryFills fires"),
    (Lab().fails("app-a", "application_dependencies", "rates: HTTP 503"), "sev2", "an external service does not"),
    (Lab().fails("app-a", "application_readiness", "HTTP 503"), "sev2", "not ready on app-a; 1 of 2 hosts are left"),
    (
        Lab().fails("app-a", "application_readiness", "HTTP 503").loses("app-b"),
        "sev1",
        "the application is not ready on any host: app-a, app-b",
    ),
    # An observer that sees successful commits has a result. An observer that reaches no host has none.
    (Lab().loses("observer"), "sev3", "it is unknown whether transactions commit through the gateway"),
    (Lab().loses("observer").loses("pg-a1"), "sev2", "it is unknown whether transactions commit"),
]


@pytest.mark.parametrize(("lab", "level", "reason"), CASES, ids=[f"{one[1]}-{one[2]}" for one in CASES])
def test_each_observation_has_a_severity(lab: Lab, level: str | None, reason: str) -> None:
    found = severity_rules.computed(lab.observed())
    assert found.level == found.computed == level
    assert reason in " ".join(found.reasons)
    assert all(one.startswith(("sev1: ", "sev2: ", "sev3: ")) for one in found.reasons)


def test_the_worst_severity_counts_and_all_reasons_are_shown() -> None:
    found = severity_rules.computed(
        without_standbys().changed("pg-a1", archiver=ARCHIVE).fires("Anything", "sev1").observed()
    )
    assert found.level == "sev1"
    assert [one[:4] for one in found.reasons] == ["sev1", "sev2", "sev2"]


def test_two_observers_with_different_results_and_one_of_two_gateways() -> None:
    lab = Lab().fails("observer", "heartbeat", "no row is written")
    seen = lab.seen()
    other = Lab().seen()["agents"]["observer"]
    seen["agents"]["observer2"] = other
    both = severity_rules.computed(observed(seen, {**KINDS, "observer2": ["observer"]}, {}))
    assert both.level == "sev2" and "from some places and not from others" in both.reasons[0]
    seen = Lab().loses("observer").seen()
    seen["agents"]["gateway2"] = other
    gateways = severity_rules.computed(observed(seen, {**KINDS, "gateway2": ["gateway"]}, {}))
    assert gateways.level == "sev2" and "only gateway2 answers" in gateways.reasons[0]


def test_a_cluster_without_planned_standbys_lacks_no_redundancy() -> None:
    seen = Lab().seen()
    alone = {"pg-a1": ["member"], "observer": ["gateway", "observer"]}
    seen["cluster"]["members"] = seen["cluster"]["members"][:1]
    seen["agents"] = {host: one for host, one in seen["agents"].items() if host in alone}
    assert severity_rules.computed(observed(seen, alone, {})).level is None


def test_without_a_heartbeat_check_a_missing_heartbeat_is_no_problem() -> None:
    seen = Lab().seen()
    del seen["agents"]["observer"]["components"]["heartbeat"]
    assert severity_rules.computed(observed(seen, KINDS, {})).level is None


@pytest.mark.parametrize(("burn", "level"), [(None, None), (0.5, None), (1.0, "sev3"), (6.0, "sev2"), (14.4, "sev1")])
def test_the_burn_rate_of_the_error_budget_can_be_given(burn: float | None, level: str | None) -> None:
    assert severity_rules.computed(Lab().observed(), burn).level == level


def test_an_unreachable_primary_may_still_accept_writes() -> None:
    lab = Lab()
    for host in MEMBERS:
        lab.loses(host)
    found = severity_rules.computed(lab.observed())
    assert found.level == "sev3" and "clients cannot write" not in " ".join(found.reasons)


def facts(level: str | None) -> Severity:
    return Severity(level, level, (f"{level}: so it is",) if level else ())


@pytest.mark.parametrize(("by_facts", "given"), [("sev2", "sev1"), ("sev3", "sev1"), ("sev2", "sev2"), (None, "sev3")])
def test_a_person_can_raise_the_severity_without_a_reason(by_facts: str | None, given: str) -> None:
    found = severity_rules.decided(facts(by_facts), given, "")
    assert (found.level, found.computed, found.given) == (given, by_facts, given)
    assert found.reasons[0] == f"{given}, set by a person"


def test_a_person_needs_a_reason_to_lower_the_severity() -> None:
    for reason in ("", " "):
        with pytest.raises(InputError) as error:
            severity_rules.decided(facts("sev1"), "sev3", reason)
        assert "a severity below sev" in error.value.message and error.value.given == "severity=sev3"
    found = severity_rules.decided(facts("sev1"), "sev3", "it is the standby of a test")
    assert found.as_dict() == {
        "severity": "sev3",
        "severity_computed": "sev1",
        "severity_given": "sev3",
        "severity_given_reason": "it is the standby of a test",
        "severity_reasons": ["sev3, set by a person: it is the standby of a test", "sev1: so it is"],
    }


def test_without_an_answer_the_severity_is_unknown() -> None:
    assert severity_rules.decided(facts("sev2"), None, "") == facts("sev2")

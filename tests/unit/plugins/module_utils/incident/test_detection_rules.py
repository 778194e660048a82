# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rank the runbooks by the observed signs, and recognise the right one for each fault."""

from __future__ import annotations

import copy
import typing as t
from dataclasses import replace

import pytest
import sample_runbook
from sample_cluster import HANGS, KINDS, LEADS, MEMBERS, Lab, Standing

from ansible_collections.fraiseql.resilience.plugins.module_utils.incident import detection_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.detection_rules import Match, Recognition
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.observation_rules import observed
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.incident_rules import Incident
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response import answer_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import (
    Runbook,
    built,
    parsed,
)
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

Record = dict[str, t.Any]


def book(name: str, *signs: Record, alerts: t.Sequence[str] = (), **more: t.Any) -> Runbook:
    document = sample_runbook.document(id=name)
    document["detection"] = {"alerts": list(alerts), "queries": [], "components": [], "signs": list(signs), **more}
    return built(document)


def sign(component: str, *states: str, **more: t.Any) -> Record:
    return {"component": component, "is": list(states), **more}


def score(lab: Lab, *signs: Record, **more: t.Any) -> float:
    return detection_rules.match(book("one", *signs, **more), lab.observed()).score


def names(found: t.Sequence[Match]) -> list[str]:
    return [one.book.id for one in found]


# The score of a runbook -----------------------------------------------------------------------------------------------


def test_present_signs_raise_the_score_and_missing_ones_lower_it() -> None:
    lab = Lab().fails("pg-a1", "sessions", "99 of 100 connection slots are taken")
    slots = sign("sessions", "fail", at="primary", weight=3)
    assert score(lab, slots) == 1.0
    assert score(lab, slots, sign("login", "fail", at="primary", weight=1)) == 0.75
    found = detection_rules.match(book("one", slots, sign("login", "fail", at="primary")), lab.observed())
    assert found.speaks_for == ("sessions at pg-a1 fails: 99 of 100 connection slots are taken",)
    assert found.speaks_against == ("expected login at primary: fail; found pg-a1 pass",)


def test_unexpected_problems_lower_the_score_a_little() -> None:
    lab = Lab().fails("pg-a1", "sessions", "slots").fails("pg-b1", "filesystem", "/ is full")
    assert score(lab, sign("sessions", "fail", weight=3)) == pytest.approx(3 / 3.25)
    found = detection_rules.match(book("one", sign("sessions", "fail")), lab.observed())
    assert found.unexplained == ("filesystem at pg-b1 fails: / is full",)
    assert score(lab, sign("sessions", "fail", weight=3), components=["filesystem"]) == 1.0


def test_a_sign_can_require_a_state_or_a_value() -> None:
    lab = Lab().warns("pg-a1", "sessions", "8 wait for a lock, the longest: 6 s", "locked")
    assert score(lab, sign("sessions", "warn", "fail", measure="locked")) == 1.0
    assert score(lab, sign("sessions", "fail", measure="locked")) == 0.0
    assert score(lab, sign("sessions", "warn", measure="used")) == 0.0


def test_an_inherited_fault_is_no_sign() -> None:
    """For example, if the primary hangs, no check of PostgreSQL finds a fault of its own."""
    lab = Lab().stops("pg-a1", Standing.UNSEEN, "timeout expired", HANGS)
    lab.fails("observer", "pgbouncer", "no answer").fails("observer", "login", "probe gets no session")
    told = {(one.host, one.name): one.status for one in lab.observed().facts}
    assert told["observer", "pgbouncer"] == "fail" and told["observer", "login"] == "inherited"
    assert score(lab, sign("login", "fail", at="gateway"), sign("login", "fail", at="primary")) < 0.5
    assert "login at observer" not in " ".join(map(str, lab.observed().wrong))


def test_an_unknown_sign_counts_half() -> None:
    lab = Lab().loses("pg-a1")
    gone = sign("agent", "gone", at="primary", weight=4)
    assert score(lab, gone, {"hazard": "member_unseen"}) == 1.0
    there = detection_rules.match(book("one", gone, sign("postgresql", "fail", at="primary", weight=2)), lab.observed())
    assert there.not_seen == ("postgresql at primary: fail",) and there.speaks_against == ()
    assert there.score == pytest.approx(4 / 5)
    # Hazards that only a primary reports are unknown, too.
    hazards = detection_rules.match(book("one", gone, {"hazard": "archiver_failing", "weight": 2}), lab.observed())
    assert hazards.not_seen == ("hazard archiver_failing",)


def test_a_firing_alert_raises_only_runbooks_that_list_it() -> None:
    lab = Lab().fires("ArchivingFails").fires("ArchiveBacklog")
    archive = book("archive", alerts=["ArchivingFails", "ArchiveBehindObjective"])
    other = book("other", {"hazard": "archiver_failing"}, alerts=["NoPrimary"])
    found = detection_rules.ranked([other, archive], lab.observed())
    assert names(found) == ["archive"]
    assert found[0].alerts == ("ArchivingFails",)
    assert found[0].unexplained == ("alert ArchiveBacklog fires: ArchiveBacklog",)
    assert found[0].score == pytest.approx(2 / 2.25)


def test_a_healthy_component_does_not_suggest_a_runbook() -> None:
    """This includes a repository host without an answer, which is no fault by itself."""
    lab = Lab()
    lab.silent.add("repo-a")
    well = [sign("host", "gone", at="repository", weight=9), sign("postgresql", "pass", at="primary", weight=9)]
    assert score(lab, *well, {"hazard": "no_primary"}) == 0.0
    assert detection_rules.ranked([book("one", *well)], lab.observed()) == []


def test_consequences_of_a_missing_primary_do_not_lower_the_score() -> None:
    lab = Lab().loses("pg-a1").primary_lost()
    found = detection_rules.match(book("lost", sign("agent", "gone", at="primary")), lab.observed())
    assert found.unexplained == ()
    follows = detection_rules.match(book("late", sign("heartbeat_seen", "warn", at="standby")), lab.observed())
    assert any("agent at pg-a1" in one for one in follows.unexplained)


def test_a_lost_member_that_is_also_a_gateway_is_no_lost_gateway() -> None:
    lost = book("one", sign("host", "gone", at="gateway"), {"hazard": "member_unseen"})
    seen = Lab().loses("pg-a1").observed()
    for kinds, is_sign in (({"gateway"}, True), ({"gateway", "member"}, False)):
        found = detection_rules.match(lost, replace(seen, kinds={**seen.kinds, "pg-a1": frozenset(kinds)}))
        assert any("host at pg-a1" in one for one in found.speaks_for) == is_sign


def test_runbooks_for_other_engines_come_last() -> None:
    lab = Lab().fails("pg-a1", "sessions", "slots")
    here, there = (book(name, sign("sessions", "fail", weight=3)) for name in ("here", "there"))
    there = replace(there, engines=("patroni",))
    found = detection_rules.ranked([there, here], lab.observed())
    assert names(found) == ["here", "there"]
    assert found[1].speaks_against == ("this runbook is for the engine patroni",)


def test_runbooks_with_the_same_score_have_a_fixed_order() -> None:
    lab = Lab().fails("pg-a1", "sessions", "slots")
    alike = [book(name, sign("sessions", "fail")) for name in ("b", "c", "a")]
    assert names(detection_rules.ranked(alike, lab.observed())) == ["a", "b", "c"]
    worse = replace(book("z", sign("sessions", "fail")), severity="sev1")
    milder = replace(book("a", sign("sessions", "fail")), severity="sev2")
    assert names(detection_rules.ranked([milder, worse], lab.observed())) == ["z", "a"]
    more = book("z", sign("sessions", "fail", weight=3))
    assert names(detection_rules.ranked([*alike, more], lab.observed())) == ["z", "a", "b", "c"]


# Places ---------------------------------------------------------------------------------------------------------------


def test_a_sign_can_require_several_or_all_hosts() -> None:
    lab = Lab().fails("pg-a1", "clock", "off").fails("pg-a2", "clock", "off")
    assert score(lab, sign("clock", "fail", at="member", hosts="several")) == 1.0
    assert score(lab, sign("clock", "fail", at="member", hosts="all")) == 0.0
    assert score(lab, sign("clock", "fail", at="gateway")) == 0.0
    assert score(lab.fails("pg-b1", "clock", "off"), sign("clock", "fail", at="member", hosts="all")) == 1.0
    assert score(lab, sign("clock", "fail")) == 1.0
    unseen = {"hazard": "member_unseen", "hosts": "several"}
    assert score(Lab().loses("pg-a2"), unseen) == 0.0
    assert score(Lab().loses("pg-a2").loses("pg-b1"), unseen) > 0.5


def test_one_of_several_alternative_signs_is_enough() -> None:
    either = {"any": [{"hazard": "member_refused"}, sign("sessions", "fail", measure="used")], "weight": 4}
    lab = Lab().fails("pg-a1", "sessions", "all slots", "used")
    assert score(lab, either) == 1.0
    assert score(lab.fails("pg-a1", "sessions", "locks", "locked"), either) == 0.0


def test_the_lost_primary_is_the_member_that_is_no_standby() -> None:
    lab = Lab().loses("pg-a1")
    assert {"primary", "member"} == lab.observed().kinds["pg-a1"]
    # Of two silent members, one was the primary, and the other one a standby.
    both = Lab().loses("pg-a1").loses("pg-a2").observed()
    assert both.suspects == {"pg-a1", "pg-a2"}
    gone = [sign("agent", "gone", at=kind, weight=3) for kind in ("primary", "standby")]
    found = detection_rules.match(book("one", *gone), both)
    assert found.speaks_against == ()
    assert score(Lab().loses("pg-a1"), gone[1]) == 0.0
    two_standbys = sign("agent", "gone", at="standby", hosts="several")
    assert score(Lab().loses("pg-a1").loses("pg-a2"), two_standbys) == 0.0
    all_gone = sign("agent", "gone", at="standby", hosts="all")
    assert score(Lab().loses("pg-a1").loses("pg-a2"), all_gone) == 0.0
    assert score(Lab().loses("pg-a1").loses("pg-a2").loses("pg-b1"), all_gone) > 0.5


def test_the_agents_last_reading_names_the_primary() -> None:
    """PostgreSQL is stopped, but its agent still knows the last state."""
    lab = Lab().stops("pg-a1", Standing.UNSEEN, "timeout expired", HANGS).loses("pg-a2")
    assert "primary" in lab.observed().kinds["pg-a1"] and "primary" not in lab.observed().kinds["pg-a2"]
    lab = Lab()
    lab.cluster_reason = "no descriptor"
    assert "primary" in lab.observed().kinds["pg-a1"]
    # A fenced member is no primary, even if its last reading says so.
    lab.readings["pg-a1"] = replace(LEADS, fenced=True)
    assert "primary" not in lab.observed().kinds["pg-a1"]
    two = Lab().stands("pg-b1", Standing.PRIMARY, "").observed()
    assert [host for host, kinds in two.kinds.items() if "primary" in kinds] == ["pg-a1", "pg-b1"]


def test_the_power_state_counts_only_for_a_host_without_an_answer() -> None:
    off = sign("power", "fail", at="primary", weight=3)
    gone = sign("agent", "gone", at="primary", weight=3)
    lab = Lab().loses("pg-a1", power=False)
    assert score(lab, gone, off) > 0.9 > score(Lab().loses("pg-a1", power=True), gone, off)
    assert detection_rules.match(book("one", gone, off), Lab().loses("pg-a1").observed()).not_seen == (
        "power at primary: fail",
    )
    here = detection_rules.match(book("one", off), Lab().observed())
    assert (here.score, here.not_seen) == (0.0, ())


def test_ssh_that_refuses_the_observer_is_no_sign() -> None:
    gone, full = sign("host", "gone", at="repository", weight=2), sign("memory", "fail", weight=2)
    lab = Lab().fails("pg-b1", "memory", "none is left")
    lab.silent.update(["repo-a", "pg-a1", "pg-a2", "app-a", "app-b"])
    assert score(lab, gone, full) == 1.0  # pg-b1 answers over SSH
    assert score(lab, sign("host", "pass", at="member", hosts="all"), full) == 1.0  # the health agents answer
    lab.silent.add("pg-b1")
    closed = detection_rules.match(book("one", gone, full), lab.observed())
    assert (closed.score, closed.not_seen) == (pytest.approx(2 / 3), ("host at repository: gone",))


# The verdict ----------------------------------------------------------------------------------------------------------


def test_no_problem_is_a_result_only_if_everything_was_observed() -> None:
    assert detection_rules.verdict(Lab().observed(), recognised=False) == "passed"
    lab = Lab()
    lab.without_details.add("pg-a2")
    assert lab.observed().unseen == ("the agent of pg-a2 shows this observer no details",)
    assert detection_rules.verdict(lab.observed(), recognised=False) == "unknown"
    quiet = Lab()
    quiet.alerts_reason = "connection refused"
    assert detection_rules.verdict(quiet.observed(), recognised=False) == "unknown"
    strange = Lab().fails("pg-a1", "memory", "none is left").observed()
    assert detection_rules.verdict(strange, recognised=False) == "unknown"
    assert detection_rules.verdict(strange, recognised=True) == "passed"


def test_an_observer_that_reaches_no_host_has_no_result() -> None:
    lab = Lab()
    for host in (*MEMBERS, "app-a", "app-b"):
        lab.loses(host)
    assert not lab.observed().blind  # its own agent answers
    lab.loses("observer")
    assert lab.observed().blind
    assert detection_rules.ranked([book("one", sign("agent", "gone"))], lab.observed()) == []
    assert not lab.fires("HostDown").observed().blind
    assert detection_rules.verdict(lab.observed(), recognised=False) == "unknown"


def test_a_runbook_is_recognised_if_it_is_first_twice_in_a_second() -> None:
    lab = Lab().fails("pg-a1", "sessions", "slots")
    [one] = detection_rules.ranked([book("one", sign("sessions", "fail"))], lab.observed())
    other = replace(one, book=book("other"))
    seen = Recognition()
    assert [seen.told([one], at) for at in (0.0, 0.9, 1.0)] == [False, False, True]
    assert [seen.told([other], at) for at in (2.0, 2.5)] == [False, False]
    assert [seen.told([one], at) for at in (3.0, 4.5)] == [False, True]
    weak = replace(one, score=detection_rules.THRESHOLD)
    assert [seen.told([weak], at) for at in (5.0, 7.0)] == [False, False]
    assert [seen.told([], at) for at in (8.0, 10.0)] == [False, False]


def test_faults_that_only_people_notice_are_mentioned() -> None:
    silent, alert, known = book("silent"), book("alert", alerts=["CellarWet"]), book("known", {"hazard": "no_primary"})
    lab = Lab()
    assert detection_rules.left_to_people([known, silent, alert], lab.observed()) == ["alert", "silent"]
    assert detection_rules.left_to_people([known, silent, alert], lab.fires("CellarWet").observed()) == ["silent"]


# Each scenario --------------------------------------------------------------------------------------------------------


def not_archived(lab: Lab, command: str = "pgbackrest --stanza=orders archive-push %p") -> Lab:
    archiver = {"failing": True, "last_failed": "00000003000000000000000A", "command": command}
    return lab.changed("pg-a1", archiver=archiver).warns("pg-a1", "archiving", "the last attempt to archive failed")


def repository_lost() -> Lab:
    """The receiver's slot is still in use until the primary notices the loss, so this sign comes later."""
    return not_archived(Lab()).without_repository()


def all_lost() -> Lab:
    lab = Lab()
    for name in MEMBERS:
        lab.loses(name, power=False)
    lab.silent.add("repo-a")
    return lab.primary_lost()


def store_lost() -> Lab:
    """The agents of all members see this at once. PostgreSQL notices it a minute later."""
    lab = Lab()
    for name in MEMBERS:
        lab.fails(name, "store", "store-b:8333 does not answer: Connection refused")
    return lab


def standby_stopped(lab: Lab, name: str) -> Lab:
    return lab.stops(name, Standing.REFUSED, "Connection refused", "Connection refused").standby_away(name)


def confirmers_lost() -> Lab:
    """The standby in the primary's region and pg_receivewal would confirm commits."""
    lab = standby_stopped(Lab(), "pg-a2").receiver_away().without_commits()
    waits = "commits are blocked: no synchronous standby is connected (ANY 1 (pg-a2, repo-a-receiver))"
    lab.fails("pg-a1", "replication", waits).warns(
        "observer", "pgbouncer", POOL.format(waiting=3, used=9), "connecting"
    )
    return lab.warns("pg-a1", "sessions", "the longest wait of a commit for a standby: 8 s (warns at 5 s)", "sync")


def region_lost(*, power: bool) -> Lab:
    lab = Lab().loses("pg-a1", power=power).loses("pg-a2", power=power).primary_lost()
    lab.silent.add("repo-a")
    return lab


def locked_out() -> Lab:
    reason = 'probe gets no session: FATAL: pg_hba.conf rejects connection for host "198.18.3.11", user "probe"'
    return (
        Lab()
        .fails("pg-a1", "login", reason, "access")
        .fails("observer", "login", "probe gets no session")
        .without_commits()
    )


def slots_taken() -> Lab:
    """The observer gets no session, either."""
    lab = Lab().fails("pg-a1", "login", "probe gets no session: FATAL: sorry, too many clients already", "slots")
    lab.fails("pg-a1", "sessions", "100 of 97 connection slots are taken: 103 % (limit 95 %)", "used")
    return lab.stands("pg-a1", Standing.UNSEEN, "FATAL: sorry, too many clients already")


def promoted_beside() -> Lab:
    lab = Lab().stands("pg-b1", Standing.PRIMARY, "").standby_away("pg-b1")
    lab.readings["pg-b1"] = lab.readings["pg-a1"]
    return lab


def application_crashed(*hosts: str) -> Lab:
    lab = Lab()
    for host in hosts:
        for name in ("application_liveness", "application_readiness"):
            lab.fails(host, name, "http://127.0.0.1:8080/ready does not answer: Connection refused")
    return lab


def dependency_lost(*consequences: str) -> Lab:
    lab = Lab()
    for host in ("app-a", "app-b"):
        for name in ("application_dependencies", *consequences):
            lab.fails(host, name, "HTTP 503")
    return lab


def etcd_lost(lab: Lab) -> Lab:
    lab.without_etcd = ["repo-a", "store-b"]
    return lab


def split() -> Lab:
    lab = promoted_beside()
    two = "2 of 3 members serve as primary: pg-a1, pg-b1"
    return lab.fails("observer", "primaries", two).warns(
        "pg-b1", "heartbeat_seen", "since the heartbeat changed here: 9 s"
    )


def replaced_primary() -> Lab:
    """The real primary was refused its start, and the standby stays on its newer timeline."""
    lab = Lab().stops("pg-a2", Standing.REFUSED, "Connection refused", "unknown: No such file or directory")
    lab.members["pg-b1"] = lab.members["pg-b1"]._replace(timeline=99, receiving_from=None)
    return lab.standby_away("pg-a2").standby_away("pg-b1").without_commits()


def gateway_closed(component: str, reason: str) -> Lab:
    return (
        Lab()
        .fails("observer", component, reason, "clients")
        .fails("observer", "login", "probe gets no session")
        .without_commits()
    )


def agent_stopped() -> Lab:
    lab = Lab()
    lab.gone.add("pg-b1")
    return lab.warns("observer", "primaries", "1 of 3 members serve as primary: pg-a1; no answer: pg-b1")


def paused() -> Lab:
    lab = Lab().changed("pg-b1", replay_paused=True).warns("pg-b1", "replication", "replay is paused")
    return lab.warns("pg-b1", "heartbeat_seen", "since the heartbeat changed here: 9 s (warns at 5 s)")


POOL = "{waiting} wait for resilience/probe, with {used} of 20 in use; the longest: 7 s (limit 5 s)"
#: By runbook: the signs of each fault, at most 30 seconds after it. Some faults have several variants.
SCENARIOS: list[tuple[str, str, Lab]] = [
    ("primary_crash", "killed",
     Lab().stops("pg-a1", Standing.REFUSED, "Connection refused", "Connection refused").primary_lost()),
    ("primary_crash", "recovers",
     Lab().stops("pg-a1", Standing.STARTING, "the database system is starting up", "starting up").primary_lost()),
    ("primary_host_lost", "off", Lab().loses("pg-a1", power=False).primary_lost()),
    ("primary_host_lost", "its power state is unknown", Lab().loses("pg-a1").primary_lost()),
    ("primary_unresponsive", "cut off or frozen", Lab().loses("pg-a1", power=True).primary_lost()),
    ("primary_unresponsive", "stopped", Lab().stops("pg-a1", Standing.UNSEEN, "timeout expired", HANGS).primary_lost()),
    ("primary_unresponsive", "storage frozen",
     Lab().stands("pg-a1", Standing.STALLED, "it answers, and its storage took no commit").without_commits()),
    ("region_lost", "cut off", region_lost(power=True)),
    ("region_lost", "off", region_lost(power=False)),
    ("region_lost", "at first", Lab().loses("pg-a1", power=True).loses("pg-a2", power=True)),
    ("cross_region_restore", "", all_lost()),
    ("repository_lost", "at first", repository_lost()),
    ("repository_lost", "before archiving fails", Lab().without_repository().receiver_away()),
    ("repository_lost", "later", repository_lost().receiver_away()),
    ("ransomware", "", not_archived(Lab())),
    ("store_unreachable", "at first", store_lost()),
    ("store_unreachable", "later", not_archived(store_lost())),
    ("archiving_fails", "", not_archived(Lab(), "false")),
    ("certificate_expiry", "", Lab().warns("pg-a2", "certificate", "/host.crt ends in 20 days")),
    ("backup_corrupt", "", Lab().fires("VerificationFailed", "sev1")),
    ("replay_paused", "", paused()),
    ("connections_exhausted", "", slots_taken()),
    ("lock_queue", "", Lab().warns("pg-a1", "sessions", "8 wait for a lock, the longest: 6 s", "locked")),
    ("pool_exhausted", "",
     Lab().fails("observer", "pgbouncer", POOL.format(waiting=4, used=20), "waiting").without_commits()),
    ("pool_exhausted", "of standbys, where commits go on",
     Lab().fails("observer", "pgbouncer", POOL.replace("/", "_readonly/").format(waiting=4, used=20), "waiting")),
    ("application_locked_out", "", locked_out()),
    ("configuration_broken", "",
     Lab().fails("pg-a1", "configuration", "/etc/postgresql.conf, line 812: setting could not be applied", "wrong")),
    ("shared_memory_full", "", Lab().fails("pg-a1", "shared_memory", "/dev/shm: free: 3 % (limit 5 %)", "free")),
    ("standby_lost", "stopped", standby_stopped(Lab(), "pg-b1")),
    ("standby_lost", "its host, at first", Lab().loses("pg-b1")),
    ("standby_lost", "its host", Lab().loses("pg-b1", power=False).standby_away("pg-b1")),
    ("confirmers_lost", "", confirmers_lost()),
    ("split_brain", "before the observer looked", promoted_beside()),
    ("split_brain", "", split()),
    ("split_brain", "a replaced primary runs alone", replaced_primary()),
    ("slot_unused", "", Lab().warns("pg-a1", "slots", "slot forgotten is inactive", "unclaimed")),
    ("receiver_lost", "", Lab().receiver_away()),
    ("gateway_down", "PgBouncer", gateway_closed("pgbouncer", "PgBouncer does not answer: Connection refused")),
    ("gateway_down", "HAProxy", gateway_closed("haproxy", "127.0.0.1:5000 does not answer: Connection refused")),
    ("agent_down", "", agent_stopped()),
    ("etcd_lost", "", etcd_lost(Lab())),
    ("etcd_lost", "with a standby", etcd_lost(Lab().loses("pg-a2").standby_away("pg-a2"))),
    ("dependency_lost", "with a ready application", dependency_lost()),
    ("dependency_lost", "with an application that is not ready", dependency_lost("application_readiness")),
    ("application_crashed", "on one host", application_crashed("app-a")),
    ("application_crashed", "everywhere", application_crashed("app-a", "app-b")),
    ("application_crashed", "with its host", Lab().loses("app-a")),
]  # fmt: skip


@pytest.fixture(scope="module")
def books() -> list[Runbook]:
    schema = catalogue.schema()
    return [parsed(source.document, schema, source.folder) for source in catalogue.sources()]


@pytest.mark.parametrize(("name", "way", "lab"), SCENARIOS, ids=[f"{name}-{way}" for name, way, _lab in SCENARIOS])
def test_the_right_runbook_is_recognised(name: str, way: str, lab: Lab, books: list[Runbook]) -> None:
    first, *others = detection_rules.ranked(books, lab.observed())
    told = "\n".join(
        f"{one.score:.2f} {one.book.id} {one.unexplained} {one.speaks_against}" for one in [first, *others[:3]]
    )
    assert first.book.id == name, told
    assert first.score > detection_rules.THRESHOLD, told
    # If another runbook had the same score, the result would depend on chance.
    assert not others or first.score > others[0].score, told


def answered(lab: Lab, books: list[Runbook], *alerts: str) -> str | None:
    """The runbook that the first response names for an incident with these alerts."""
    told = [{"name": one, "fingerprint": one, "firing": True, "at": "2026-12-19T03:12:00Z"} for one in alerts]
    incident = Incident("20261219T031200Z-lab", ({"kind": "alerts", "alerts": told},))
    found = answer_rules.best(incident, detection_rules.ranked(books, lab.observed()))
    return found and found.book.id


@pytest.mark.parametrize(("name", "way", "lab"), SCENARIOS, ids=[f"{name}-{way}" for name, way, _lab in SCENARIOS])
def test_the_first_response_names_the_right_runbook(name: str, way: str, lab: Lab, books: list[Runbook]) -> None:
    [alerts] = [one.alerts for one in books if one.id == name]
    assert {answered(lab, books, *some) for some in [alerts, *zip(alerts)]} == {name}


def test_an_incident_gets_its_own_runbook_unless_it_is_a_consequence(books: list[Runbook]) -> None:
    lab = copy.deepcopy(next(lab for one, _way, lab in SCENARIOS if one == "primary_crash"))
    lab.fails("observer", "pgbouncer", POOL.format(waiting=1, used=0), "waiting")
    lab.warns("pg-a2", "certificate", "/host.crt ends in 20 days").fires("PoolWaits").fires("CertificateExpires")
    assert answered(lab, books, "PoolWaits") == "primary_crash"
    assert answered(lab, books, "CertificateExpires") == "certificate_expiry"
    assert answered(lab, books, "CertificateExpires", "NoPrimary") == "primary_crash"


@pytest.mark.parametrize(
    ("name", "hosts"),
    [
        ("primary_crash", {"PRIMARY": "pg-a1"}),
        ("standby_lost", {"MEMBER": "pg-b1"}),
        ("certificate_expiry", {"HOST": "pg-a2"}),
        # Only a person can decide which of two primaries to fence.
        ("split_brain", {}),
    ],
)
def test_the_command_contains_the_hosts_that_the_runbook_needs(
    name: str, hosts: dict[str, str], books: list[Runbook]
) -> None:
    for seen in (lab.observed() for one, _way, lab in SCENARIOS if one == name):
        assert detection_rules.parameters(detection_rules.ranked(books, seen)[0], seen) == hosts


@pytest.mark.parametrize(
    ("down", "playbook", "hosts"),
    [
        (["pg-a1"], "runbook", {"PRIMARY": "pg-a1"}),
        (["pg-a2", "pg-b1"], "runbook", {"MEMBER": "pg-a2"}),
        (["pg-a1", "pg-b1"], "failover", {}),
        (["pg-a1", "pg-a2", "pg-b1"], "failover", {}),
    ],
)
def test_with_any_members_down_the_advised_command_needs_no_further_value(
    down: list[str], playbook: str, hosts: dict[str, str], books: list[Runbook]
) -> None:
    lab = Lab()
    for member in down:
        lab = lab.stops(member, Standing.REFUSED, "Connection refused", "Connection refused")
    seen = (lab.primary_lost() if "pg-a1" in down else lab).observed()
    found = detection_rules.ranked(books, seen)
    assert (detection_rules.next_playbook(found, seen), detection_rules.parameters(found[0], seen)) == (playbook, hosts)


def test_a_cluster_of_standbys_is_no_split_brain(books: list[Runbook]) -> None:
    lab = Lab()
    lab.members["pg-a1"], lab.readings["pg-a1"] = lab.members["pg-a2"]._replace(name="pg-a1"), lab.readings["pg-a2"]
    seen = lab.primary_lost().observed()
    assert detection_rules.next_playbook(detection_rules.ranked(books, seen), seen) == "failover"


def test_a_fenced_primary_without_standbys_leads_to_rejoin(books: list[Runbook]) -> None:
    lab = Lab()
    lab.readings["pg-a1"] = replace(lab.readings["pg-a1"], fenced=True)
    for member in ("pg-a2", "pg-b1"):
        lab = lab.stops(member, Standing.REFUSED, "Connection refused", "Connection refused")
    assert detection_rules.next_playbook(detection_rules.ranked(books, lab.observed()), lab.observed()) == "rejoin"


@pytest.mark.parametrize("down", [["pg-a1"], ["pg-a1", "pg-b1"], MEMBERS])
def test_a_lost_leader_of_patroni_leads_to_failover(books: list[Runbook], down: list[str]) -> None:
    lab = Lab()
    for member in down:
        lab = lab.stops(member, Standing.REFUSED, "Connection refused", "Connection refused")
    seen = replace(lab.primary_lost().observed(), engine="patroni")
    assert detection_rules.next_playbook(detection_rules.ranked(books, seen), seen) == "failover"


def test_each_scenario_leads_to_its_runbook_unless_that_would_refuse_the_engine(books: list[Runbook]) -> None:
    for name, way, lab in SCENARIOS:
        found = detection_rules.ranked(books, lab.observed())
        for engine in ("manual", "patroni"):
            advised = detection_rules.next_playbook(found, replace(lab.observed(), engine=engine))
            if way == "a replaced primary runs alone":
                assert advised == "rejoin", "it knows which member gives way"
            else:
                assert (advised == "runbook") == (engine in found[0].book.engines), name


def test_each_runbook_with_signs_has_a_tested_fault(books: list[Runbook]) -> None:
    shown = {name for name, _way, _lab in SCENARIOS}
    assert {book.id for book in books if book.signs or book.alerts} == shown
    assert {book.id for book in books} - shown == {"data_loss", "repository_key_leaked"}


def test_a_lost_repository_host_that_also_runs_the_application(books: list[Runbook]) -> None:
    seen = repository_lost().seen()
    seen["agents"]["repo-a"] = {"answered": False, "reason": "timed out", "components": None, "reading": None}
    kinds = {**KINDS, "repo-a": ["repository", "application"]}
    found = [one.book.id for one in detection_rules.ranked(books, observed(seen, kinds, {}))]
    assert found[0] == "repository_lost" and "application_crashed" in found


def test_a_healthy_cluster_needs_no_runbook(books: list[Runbook]) -> None:
    assert detection_rules.ranked(books, Lab().observed()) == []

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The runbooks of this collection, and the names that they can use."""

from __future__ import annotations

import re
import typing as t
from datetime import date
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import parsed
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.lint import Source, lint
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.safety import READING_PLAYBOOKS
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import demotion
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue, page

SOURCES = catalogue.sources()
KNOWN = catalogue.known(SOURCES)
#: Scenarios with a drill of their own need a runbook.
DRILLED = {
    "backup_corrupt", "cross_region_restore", "data_loss", "primary_crash", "primary_host_lost",
    "primary_unresponsive", "ransomware", "region_lost", "repository_lost",
}  # fmt: skip


def test_the_collections_runbooks_are_valid() -> None:
    """Except for reviews that are due, because a checkout does not become invalid with time."""
    newest = max(date.fromisoformat(source.document["reviewed"]) for source in SOURCES)
    assert list(map(str, lint(SOURCES, catalogue.schema(), KNOWN, newest))) == []
    assert not KNOWN.unseen


def test_pages_mention_the_ports_paths_and_users_in_their_commands() -> None:
    """On a site with other values, the reader has to replace them."""
    pages = {
        source.folder: page.page(parsed(source.document, catalogue.schema(), source.folder), {}) for source in SOURCES
    }
    for folder, text in pages.items():
        for host in re.findall(r"host=\$\w+ \S+", text):
            assert " port=" in host, f"{folder}: {host}"
    for word, variable in {
        "port=5432": "resilience_postgresql_port",
        "port=6432": "gateway_port",
        "/received-wal/": "pgbackrest_receiver_directory",
        "-u postgres pgbackrest": "pgbackrest_user",
        "/var/lib/pgbackrest": "pgbackrest_repo1_path",
    }.items():
        typed = {folder: text for folder, text in pages.items() if word in text}
        assert typed and [folder for folder, text in typed.items() if f"({variable}" not in text] == []


def test_a_standby_waits_longer_than_the_primary_that_it_replaces() -> None:
    """Otherwise the primary could stop after the standby has given up, and no member would take over."""
    steps = [step for source in SOURCES for step in source.document["steps"]]
    texts = ["\n".join(command["run"] for command in step.get("command", ())) for step in steps]
    armed = [re.findall(r"(stop_when|promote_when)\w+\.py .*--deadline=(\d+)", text) for text in texts]
    found = [pair for pair in armed if pair]
    assert found
    for (first, stops), (second, promotes) in found:
        assert (first, second) == ("stop_when", "promote_when") and int(promotes) >= 2 * int(stops)


def test_a_switchover_that_fails_leaves_no_standby_that_promotes_itself() -> None:
    """If the primary then restarted, there would be two."""
    cancel = "systemctl stop resilience-promotion"
    steps = [step for source in SOURCES for step in source.document["steps"]]
    texts = {
        step["text"]: one["run"]
        for step in steps
        for one in step.get("command", ())
        if "promote_when_shut_down.py" in one["run"]
    }
    assert texts and all(cancel in text and cancel in run for text, run in texts.items())


def test_a_new_standby_keeps_logical_slots() -> None:
    """As the playbook switchover does."""
    steps = [step for source in SOURCES for step in source.document["steps"]]
    runs = [" ".join(one["run"].split()) for step in steps for one in step.get("command", ())]
    found = [run for run in runs if "SELECT pg_drop_replication_slot(slot_name), pg_create" in run]
    assert found and all(demotion.STALE_SLOTS in run for run in found)


def test_commands_notice_each_failure() -> None:
    """The exit code of find does not depend on the commands that it runs for single files."""
    steps = [step for source in SOURCES for step in source.document["steps"]]
    assert not [
        step["id"] for step in steps for one in step.get("command", ()) if re.search(r"-exec .*';'", one["run"])
    ]


def test_texts_do_not_count_commands_to_leave_out() -> None:
    """A new command before them would be left out instead, such as the one that stops PostgreSQL on all members."""
    steps = [step for source in SOURCES for step in source.document["steps"]]
    assert not [step["id"] for step in steps if re.search(r"leave out the (first|last)", step.get("text", ""))]


def test_steps_say_which_versions_of_pgbackrest_have_their_commands() -> None:
    """pgBackRest 2.60 has no repo-put."""
    steps = [step for source in SOURCES for step in source.document["steps"]]
    writing = [step for step in steps for one in step.get("command", ()) if "repo-put" in one["run"]]
    assert [step["id"] for step in writing if "pgBackRest 2.54 to 2.59" not in step["text"]] == []


def test_each_drill_has_a_runbook() -> None:
    assert {source.folder for source in SOURCES} >= DRILLED
    assert {path.stem for path in (catalogue.TOP / "playbooks" / "practice" / "drills").glob("*.yml")} >= DRILLED


def test_names_of_the_collection_are_found() -> None:
    assert {"NoPrimary", "Watchdog"} <= KNOWN.alerts
    assert {"up", "probe_success", "resilience:transaction_good", "resilience_archive_gaps"} <= KNOWN.metrics
    assert {"postgresql", "login", "heartbeat", "pgbouncer", "certificate"} <= KNOWN.components
    assert {"failover", "status"} <= KNOWN.playbooks
    assert {"failover", "restore_commit"} <= KNOWN.approved and not {"status", "verify"} & KNOWN.approved
    assert KNOWN.modules["cluster_info"].reads and "timeout" in KNOWN.modules["cluster_info"].options
    assert not KNOWN.modules["fencing"].reads
    assert {"resilience_lost_region", "resilience_restore_target", "pgbackrest_repositories"} <= KNOWN.variables
    assert {"pgbackrest.service", "resilience-backup@.timer", "postgresql@.service"} <= KNOWN.units


def test_playbooks_that_only_read_exist_and_need_no_confirmation() -> None:
    assert KNOWN.playbooks - KNOWN.approved >= READING_PLAYBOOKS


def test_playbooks_beside_a_runbook_are_found() -> None:
    paused = catalogue.source(catalogue.RUNBOOKS, "replay_paused")
    assert paused.beside.playbooks == {"inject", "respond", "verify"}
    assert paused.beside.approved == {"respond"}
    called = catalogue.own(catalogue.RUNBOOKS, paused)
    assert called == {name: f"fraiseql.resilience.runbooks.replay_paused.{name}" for name in ("respond", "verify")}
    assert catalogue.own(Path("/srv/books"), paused)["respond"] == "/srv/books/replay_paused/respond.yml"
    tests = [one for one in KNOWN.expressions if "steps.look.codes" in one]
    assert tests and not any(KNOWN.expressions[one].wrong for one in tests)


def test_a_variable_that_only_a_runbook_names_does_not_exist() -> None:
    """A playbook must read it."""
    assert "resilience_of_nobody" not in KNOWN.variables
    source = Source(
        "a", {"references": ["docs/nowhere.md", "README.md", "docs/how-to/failover.md#nothing", "gone/a.md"]}
    )
    found = catalogue.known([source])
    assert (found.links, found.unseen) == ({"README.md"}, {"gone/a.md"})


def test_dates_need_no_quotes(tmp_path: Path) -> None:
    text = (catalogue.RUNBOOKS / "primary_crash" / "runbook.yml").read_text()
    assert "reviewed: 2026-" in text
    (tmp_path / "primary_crash").mkdir()
    (tmp_path / "primary_crash" / "runbook.yml").write_text(text)
    [source] = catalogue.sources(tmp_path)
    assert parsed(source.document, catalogue.schema(), source.folder).reviewed.startswith("2026-")


def test_a_folder_without_runbooks_and_invalid_yaml_are_refused(tmp_path: Path) -> None:
    with pytest.raises(InputError, match="the directory contains no runbook"):
        catalogue.sources(tmp_path)
    (tmp_path / "broken").mkdir()
    (tmp_path / "broken" / "runbook.yml").write_text("a: [1")
    with pytest.raises(InputError, match="the runbook is not valid YAML"):
        catalogue.sources(tmp_path)


def written_out(directory: Path, step: str) -> t.Any:
    """Return this step of a site's own runbook, as its readers get it."""
    (directory / "mine").mkdir(exist_ok=True)
    (directory / "mine" / "runbook.yml").write_text(f"steps: [{step}]")
    [found] = catalogue.source(directory, "mine").document["steps"]
    return found


def test_a_step_gets_the_fields_of_a_shared_step_that_it_does_not_have(tmp_path: Path) -> None:
    shared = written_out(tmp_path, "{use: switch_over}")
    assert shared["type"] == "action" and "use" not in shared
    assert written_out(tmp_path, "{use: switch_over, id: back, seconds: 7}") == shared | {"id": "back", "seconds": 7}


def test_with_replaces_parameters_at_once_and_only_in_the_shared_part(tmp_path: Path) -> None:
    step = written_out(tmp_path, "{use: switch_over, with: {PRIMARY: $CANDIDATE, CANDIDATE: $PRIMARY}, text: $PRIMARY}")
    assert [one["host"] for one in step["command"]] == ["$CANDIDATE", "$PRIMARY", "$GATEWAY", "$CANDIDATE"]
    assert "--candidate=$PRIMARY " in step["command"][0]["run"]
    assert step["text"] == "$PRIMARY"


def test_shared_commands_take_the_place_of_their_name(tmp_path: Path) -> None:
    used = """{use: restore, with: {OPTIONS: '"--target=$TIME"'}}"""
    step = written_out(tmp_path, f"{{command: [{{run: first}}, {used}, {{run: last}}]}}")
    first, restore, *_others, slots, last = (one["run"] for one in step["command"])
    assert (first, last) == ("first", "last")
    assert '"--target=$TIME"' in restore and "lower('$OTHERS')" in slots


@pytest.mark.parametrize(
    ("step", "message"),
    [
        ("{use: rejion}", "uses rejion, which steps.yml does not have under steps. .*mine/runbook.yml.* rejoin,"),
        ("{command: [{use: rejoin}]}", "uses rejoin, which steps.yml does not have under command. .* promote,"),
        ("{use: switch_over, with: {PRIMRY: $A}}", "PRIMRY.* only replace parameters of switch_over. .* PRIMARY,"),
        ("{use: switch_over, with: [PRIMARY]}", "only replace parameters of switch_over"),
    ],
)
def test_an_unknown_name_in_use_or_with_is_refused(tmp_path: Path, step: str, message: str) -> None:
    with pytest.raises(InputError) as refused:
        written_out(tmp_path, step)
    assert re.search(message, refused.value.as_result()["msg"])

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module configuration: a change is confirmed only if the services use it, and check mode changes nothing."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import operation_lock
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import pending, settings_facts, uses
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.settings_rules import Server
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.modules import configuration

GOOD = Server(waiting=("max_connections",))


class Host:
    """A member with one configuration file. ``server``: what PostgreSQL says about its configuration."""

    def __init__(self, folder: Path) -> None:
        self.file = folder / "conf.d" / "resilience.conf"
        self.file.parent.mkdir()
        self.file.write_text("old")
        self.server = GOOD
        #: What PostgreSQL says after a restart.
        self.restarted = Server()

    def run(self, argv: t.Sequence[str], **_more: t.Any) -> Completed:
        if argv[:2] == ["systemctl", "restart"]:
            self.server = self.restarted
        return Completed(tuple(argv), 0, "", "", 0.0)


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Host:
    member = tmp_path / "member.json"
    member.write_text(json.dumps({"config_dir": str(tmp_path), "unit": "db.service", "server_unit": "db.service"}))
    made = Host(tmp_path)
    monkeypatch.setattr(configuration, "MEMBER", member)
    monkeypatch.setattr(configuration, "GATEWAY", tmp_path / "gateway.json")
    monkeypatch.setattr(configuration, "run", made.run)
    monkeypatch.setattr(pending, "DIRECTORY", tmp_path / "state")
    monkeypatch.setattr(pending, "SAME_BOOT", tmp_path / "armed")
    monkeypatch.setattr(operation_lock, "DIRECTORY", tmp_path / "locks")
    monkeypatch.setattr(settings_facts, "server", lambda _member, run: made.server)
    return made


def act(state: str, *, check_mode: bool = False, **given: t.Any) -> dict[str, t.Any]:
    function = configuration.STATES[state]
    usual = {"token": "T", "deadline": 60.0, "timeout": 0.1, "application": "", "application_files": []}
    return function({"state": state, **usual, **given}, check_mode)


def test_a_good_change_is_confirmed_once(host: Host) -> None:
    assert act("armed")["changed"]
    host.file.write_text("new")
    assert act("checked") == {"changed": False, "changed_files": [str(host.file)], "waiting": ["max_connections"]}
    assert act("confirmed")["changed"]
    assert pending.load() is None
    assert not act("confirmed")["changed"]
    assert not act("returned")["changed"]


@pytest.mark.parametrize("state", ["checked", "confirmed"])
def test_a_change_that_the_server_does_not_use_stays_on_trial(host: Host, state: str) -> None:
    act("armed")
    host.server = Server(wrong=("resilience.conf, line 3: invalid value",))
    with pytest.raises(RefusedError, match="line 3"):
        act(state)
    assert pending.load() is not None


def test_a_change_is_tried_once_and_stays_on_trial_if_it_does_not_work(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    tried: list[t.Collection[str]] = []
    monkeypatch.setattr(uses, "problems", lambda _about, changed, **_more: tried.append(changed) or ["no login"])
    act("armed")
    host.file.write_text("new")
    act("checked")
    with pytest.raises(RefusedError, match="no login"):
        act("tried")
    assert tried == [[str(host.file)]]
    assert pending.load() is not None


def steps() -> list[tuple[str, ...]]:
    """The commands that follow if the old files return now."""
    armed = pending.load()
    assert armed is not None
    return [step.argv for step in armed.steps]


def test_a_server_restarts_once_for_its_new_settings(host: Host) -> None:
    act("armed")
    host.file.write_text("new")
    assert act("restarted", check_mode=True)["changed"]
    assert host.server == GOOD
    done = act("restarted")
    assert (done["changed"], done["waiting"]) == (True, [])
    assert steps() == [("systemctl", "--no-block", "restart", "db.service")], "until a check has passed"
    assert not act("restarted")["changed"]
    act("checked")
    assert steps() == []


def test_a_server_that_does_not_restart_well_restarts_again_with_its_old_files(host: Host) -> None:
    act("armed")
    host.file.write_text("new")
    host.restarted = GOOD
    with pytest.raises(RefusedError, match="did not restart with its new max_connections"):
        act("restarted")
    assert steps() == [("systemctl", "--no-block", "restart", "db.service")]


def test_a_host_without_a_change_must_use_its_settings(host: Host) -> None:
    assert configuration.STATES["effective"]({"timeout": 0.1}, False)["changed_files"] == []
    host.server = Server(wrong=("resilience.conf, line 3: invalid value",))
    with pytest.raises(RefusedError, match=r"the present configuration does not work on this host: .*line 3"):
        configuration.STATES["effective"]({"timeout": 0.1}, False)


def test_a_standby_that_could_not_start_again_gets_the_command_that_lowers_the_setting(host: Host) -> None:
    act("armed")
    host.server = Server(configured={"max_connections": 1}, needed={"max_connections": 2})
    with pytest.raises(RefusedError) as error:
        act("checked")
    assert error.value.next_playbook == "configure"
    assert error.value.next_variables == {
        "postgresql_restart_allowed": True, "postgresql_restart_primary_allowed": True
    }  # fmt: skip


def test_check_mode_changes_nothing(host: Host) -> None:
    assert act("armed", check_mode=True)["changed"]
    assert pending.load() is None
    act("armed")
    host.file.write_text("new")
    before = pending.load()
    assert act("confirmed", check_mode=True)["changed"]
    assert act("returned", check_mode=True) == {"changed": True, "changed_files": [str(host.file)]}
    assert pending.load() == before


def test_a_host_without_a_role_in_the_cluster_is_refused(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(configuration, "MEMBER", configuration.GATEWAY)
    with pytest.raises(InputError, match="not set up for a cluster"):
        act("armed")


def test_a_host_of_the_application_keeps_the_files_that_the_application_reads(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(configuration, "MEMBER", configuration.GATEWAY)
    act("armed", application="orders.service", application_files=[str(host.file)])
    host.file.write_text("new")
    assert act("confirmed")["changed_files"] == [str(host.file)]

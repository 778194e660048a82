# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start, watch and stop the probe's service, without systemd."""

from __future__ import annotations

import json
import os
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.control import ProbeControl

SECOND = 1_000_000_000
NOW = 100 * SECOND
SETTINGS = {"clients": 2, "interval_seconds": 0.05, "connection": {"host": "gate"}}


class Host:
    """Simulates systemd, and the messages of the probe that it starts."""

    def __init__(self, folder: Path, *, acked: list[int | None] | None = None) -> None:
        self.folder = folder
        self.running = self.ending = False
        self.acked = [NOW, NOW] if acked is None else acked
        self.ran: list[list[str]] = []

    def run(self, argv: t.Sequence[str], *, timeout: float, **_more: t.Any) -> Completed:
        assert timeout > 0
        self.ran.append(list(argv))
        verb, word = argv[1], ""
        if verb == "is-active":
            word = "deactivating" if self.ending else "active" if self.running else "inactive"
        elif verb == "start":
            self.running = True
            self.says()
        elif verb == "stop":
            self.running = self.ending = False
        return Completed(tuple(argv), 0 if word in ("", "active") else 3, f"{word}\n", "", 0.01)

    def says(self, **changes: t.Any) -> None:
        config = self.folder / "state/drill/config.json"
        status = {
            "run": json.loads(config.read_text())["run"] if config.exists() else None,
            "state": "running", "updated_ns": NOW, "acked_ns": self.acked, "outages": [], "last_error": "no primary",
            "outcomes": {"acked": 0}, **changes,
        }  # fmt: skip
        (self.folder / "probe-drill.json").write_text(json.dumps(status))

    def verbs(self) -> list[str]:
        return [argv[1] for argv in self.ran]


@pytest.fixture
def host(tmp_path: Path) -> Host:
    return Host(tmp_path)


def control(host: Host, name: str = "drill", now: int = NOW) -> ProbeControl:
    return ProbeControl(name, host.run, host.folder / "state", host.folder, lambda: now)


def outage(t3: float, t8: float | None = None) -> dict[str, t.Any]:
    return {
        "t1_ns": 1, "t2_ns": 2, "t3_ns": round(t3 * SECOND), "rule": "silence", "t7_ns": t8,
        "t8_ns": None if t8 is None else round(t8 * SECOND),
    }  # fmt: skip


def test_each_run_has_a_new_ledger(host: Host) -> None:
    probe = control(host)
    assert probe.start(SETTINGS, check_mode=False, timeout=1) is True
    config = probe.config()
    assert config is not None
    assert {key: config[key] for key in SETTINGS} == SETTINGS
    assert probe.ledger_path() == host.folder / "state/drill/ledgers" / f"{config['run']}.jsonl"
    assert "resilience-probe@drill.service" in host.ran[-1]
    # The probe does not run as root, and must be able to reach its configuration.
    assert (host.folder / "state/drill").stat().st_mode & 0o777 == 0o755


def test_a_running_probe_is_not_started_again(host: Host) -> None:
    probe = control(host)
    probe.start(SETTINGS, check_mode=False, timeout=1)
    run = (probe.config() or {})["run"]
    assert probe.start(SETTINGS, check_mode=False, timeout=1) is False
    assert (probe.config() or {})["run"] == run
    with pytest.raises(InputError, match=r"other settings \(clients\)"):
        probe.start({**SETTINGS, "clients": 3}, check_mode=False, timeout=1)


def test_check_mode_starts_and_stops_nothing(host: Host) -> None:
    probe = control(host)
    assert probe.start(SETTINGS, check_mode=True, timeout=1) is True
    assert probe.config() is None
    host.running = True
    assert probe.stop(check_mode=True) is True
    assert host.verbs() == ["is-active", "is-active"]


def test_a_probe_that_cannot_commit_is_stopped_with_its_reason(tmp_path: Path) -> None:
    host = Host(tmp_path, acked=[NOW, None])
    with pytest.raises(UnknownError, match="no primary") as caught:
        control(host).start(SETTINGS, check_mode=False, timeout=0.05)
    assert host.running is False
    assert "journalctl" in str(caught.value.next_step)


def test_a_probe_whose_attempts_all_failed_has_changed_nothing(tmp_path: Path) -> None:
    class Refused(Host):
        def says(self, **changes: t.Any) -> None:
            super().says(outcomes={"acked": 0, "failed": 9, "unknown": 0}, **changes)

    with pytest.raises(RefusedError, match="through the gateway: no primary"):
        control(Refused(tmp_path, acked=[None])).start(SETTINGS, check_mode=False, timeout=0.05)


def test_a_message_of_an_earlier_run_does_not_count(tmp_path: Path) -> None:
    """A killed drill has told its probe to stop, and this probe may still be ending when the next drill starts one."""

    class Ending(Host):
        def says(self, **_changes: t.Any) -> None:
            super().says(state="stopped", run="earlier")

    with pytest.raises(UnknownError, match="every client"):
        control(Ending(tmp_path)).start(SETTINGS, check_mode=False, timeout=0.05)


def test_a_probe_that_is_ending_is_waited_for(host: Host) -> None:
    host.ending = True
    assert control(host).stop(check_mode=False) is True
    assert host.verbs() == ["is-active", "stop"]


def test_a_stopped_probe_is_not_stopped_again(host: Host) -> None:
    assert control(host).stop(check_mode=False) is False
    assert "stop" not in host.verbs()


def test_old_ledgers_are_removed_and_the_newest_stay(host: Host) -> None:
    folder = host.folder / "state/drill"
    (folder / "ledgers").mkdir(parents=True)
    for number in range(15):
        ledger = folder / "ledgers" / f"{number:02}.jsonl"
        ledger.write_text("")
        os.utime(ledger, (number, number))
        (folder / f"{number:02}.lost").write_text("")
    control(host).start(SETTINGS, check_mode=False, timeout=1)
    kept = [f"{number:02}" for number in range(6, 15)]
    assert sorted(path.stem for path in folder.rglob("*.jsonl")) == kept
    assert sorted(path.stem for path in folder.glob("*.lost")) == kept


def test_an_outage_after_the_given_time_is_returned(host: Host) -> None:
    host.says(outages=[outage(50, 60), outage(70, 80)])
    assert control(host).await_outage(since_ns=65 * SECOND, timeout=0.05)["t3_ns"] == 70 * SECOND


def test_a_current_outage_counts_even_if_it_began_earlier(host: Host) -> None:
    host.says(outages=[outage(50)])
    assert control(host).await_outage(since_ns=NOW, timeout=0.05)["t3_ns"] == 50 * SECOND


def test_the_wait_for_an_outage_has_a_limit(host: Host) -> None:
    host.says(outages=[outage(50, 60)])
    with pytest.raises(UnknownError, match="the probe detects an outage"):
        control(host).await_outage(since_ns=NOW, timeout=0.05)


def test_the_service_has_recovered_when_all_clients_can_commit(host: Host) -> None:
    host.says(outages=[outage(50)])
    with pytest.raises(UnknownError, match="every client"):
        control(host).await_recovery(since_ns=0, timeout=0.05)
    host.says(outages=[outage(50, 60)])
    found = control(host).await_recovery(since_ns=0, timeout=0.05)
    assert found is not None
    assert found["t8_ns"] == 60 * SECOND


def test_an_outage_that_begins_after_the_check_is_another_one(host: Host) -> None:
    class Meanwhile(ProbeControl):
        def status(self) -> dict[str, t.Any] | None:
            seen = super().status()
            host.says(outages=[outage(50, 60), outage(70)])
            return seen

    host.says(outages=[outage(50, 60)])
    probe = Meanwhile("drill", host.run, host.folder / "state", host.folder, lambda: NOW)
    found = probe.await_recovery(since_ns=0, timeout=0.05)
    assert found is not None and found["t3_ns"] == 50 * SECOND


def test_without_an_outage_each_client_must_commit_once_more(host: Host) -> None:
    host.says(acked_ns=[NOW + 1, NOW])
    with pytest.raises(UnknownError, match="every client"):
        control(host).await_recovery(since_ns=0, timeout=0.05)
    host.says(acked_ns=[NOW + 1, NOW + 1])
    assert control(host).await_recovery(since_ns=0, timeout=0.05) is None


@pytest.mark.parametrize(
    ("changes", "why"),
    [
        ({"state": "stopped"}, "does not run"),
        ({"updated_ns": NOW - 31 * SECOND}, "the probe drill hangs: it last wrote its status"),
    ],
)
def test_the_wait_ends_if_the_probe_has_stopped(host: Host, changes: dict[str, t.Any], why: str) -> None:
    host.says(**changes)
    for wait in (control(host).await_outage, control(host).await_recovery):
        with pytest.raises(UnknownError, match=why):
            wait(since_ns=0, timeout=5)


def test_a_probe_that_waits_for_a_busy_disk_does_not_hang(host: Host) -> None:
    outage = {"t3_ns": NOW - 12 * SECOND, "t8_ns": NOW - 11 * SECOND}
    host.says(updated_ns=NOW - 10 * SECOND, outages=[outage])
    assert control(host).await_recovery(since_ns=NOW - 20 * SECOND, timeout=5) == outage


def test_the_wait_ends_if_no_probe_was_started(host: Host) -> None:
    with pytest.raises(UnknownError, match="does not run"):
        control(host).await_outage(since_ns=0, timeout=5)


@pytest.mark.parametrize("name", ["", "../x", "A", "a b", "-a", "a" * 40])
def test_an_invalid_name_is_refused(host: Host, name: str) -> None:
    with pytest.raises(InputError, match="the name of the probe is not valid"):
        control(host, name)


def test_a_running_probe_gets_another_login_in_the_same_run(host: Host) -> None:
    probe, login = control(host), {"host": "gate", "user": "second"}
    with pytest.raises(UnknownError, match="does not run"):
        probe.log_in_anew(login, check_mode=False)
    probe.start(SETTINGS, check_mode=False, timeout=1)
    before = probe.config()
    assert probe.log_in_anew(login, check_mode=True) is True
    assert probe.config() == before
    assert probe.log_in_anew(login, check_mode=False) is True
    assert probe.config() == {**(before or {}), "connection": login}
    assert probe.log_in_anew(login, check_mode=False) is False

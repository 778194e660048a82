# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the state of a host from files and programs that the tests provide."""

from __future__ import annotations

import typing as t
from pathlib import Path
from types import SimpleNamespace

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed
from ansible_collections.fraiseql.resilience.plugins.module_utils.health import host_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.member_facts import LookFailed


def test_free_space_is_the_same_as_in_df(monkeypatch: pytest.MonkeyPatch) -> None:
    """30 of 100 blocks are free, but only root can use 10 of these."""
    seen = SimpleNamespace(f_blocks=100, f_bfree=30, f_bavail=20, f_frsize=1024, f_files=10, f_favail=5, f_flag=0)
    monkeypatch.setattr(host_facts.os, "statvfs", lambda _path: seen)
    monkeypatch.setattr(host_facts, "read_only", lambda _path: True)
    rooms = host_facts.Rooms(["/data"])
    [room] = rooms.look()
    assert room.free_percent == pytest.approx(100 * 20 / 90)
    assert (room.free_inodes_percent, room.free_bytes, room.read_only, len(room.past)) == (50.0, 20480.0, True, 1)
    [room] = rooms.look()
    assert [free for _at, free in room.past] == [20480.0, 20480.0]
    seen.f_files = 0
    assert rooms.look()[0].free_inodes_percent is None


def test_a_missing_path_is_unknown(tmp_path: Path) -> None:
    with pytest.raises(LookFailed, match="No such file or directory"):
        host_facts.Rooms([str(tmp_path / "none")]).look()


@pytest.mark.parametrize(
    ("options", "expected"),
    [("rw,resv_strict", False), ("ro,errors=remount-ro", True), ("rw,errors=remount-ro", False)],
)
def test_a_file_system_is_read_only_if_its_own_options_say_so(tmp_path: Path, options: str, expected: bool) -> None:
    """The options of the mount, at another place of each line, stay as they are."""
    mounts = tmp_path / "mountinfo"
    real = host_facts.MOUNTS.read_text(encoding="utf-8").splitlines()
    mounts.write_text("".join(f"{line.rpartition(' ')[0]} {options}\n" for line in real), encoding="utf-8")
    assert host_facts.read_only(str(tmp_path), mounts) is expected


def test_a_file_system_without_a_mount_is_unknown(tmp_path: Path) -> None:
    mounts = tmp_path / "mountinfo"
    mounts.touch()
    with pytest.raises(LookFailed, match="does not contain"):
        host_facts.read_only(str(tmp_path), mounts)


def test_memory_and_killed_processes(tmp_path: Path) -> None:
    meminfo, vmstat = tmp_path / "meminfo", tmp_path / "vmstat"
    meminfo.write_text("MemTotal:  1000 kB\nMemAvailable:  250 kB\nHugePages: x\n")
    vmstat.write_text("oom_kill 4\n")
    memory = host_facts.Memory(meminfo, vmstat)
    assert memory.look() == (25.0, 0)  # processes that were killed before the agent started do not count
    vmstat.write_text("oom_kill 6\n")
    assert memory.look() == (25.0, 2)
    vmstat.write_text("nothing 1\n")
    assert memory.look() == (25.0, None)
    meminfo.write_text("MemTotal:  1000 kB\n")
    with pytest.raises(LookFailed, match="does not report its available memory"):
        memory.look()


class Said:
    def __init__(self, *answers: str) -> None:
        self.answers = list(answers)
        self.asked: list[t.Sequence[str]] = []

    def __call__(self, argv: t.Sequence[str], **_more: t.Any) -> Completed:
        self.asked.append(argv)
        return Completed(tuple(argv), 0, self.answers.pop(0), "", 0.01)


def test_a_replaced_certificate_is_read_again(tmp_path: Path) -> None:
    ends = "subject=CN = a\nissuer=CN = ca\nnotBefore=Jan  1 00:00:00 2026 GMT\nnotAfter=Jan  1 00:00:00 {} GMT\n"
    openssl = Said(*(ends.format(year) + "sha256 Fingerprint=AA\n" for year in (2090, 2091)))
    pem = tmp_path / "host.crt"
    pem.write_text("-----BEGIN CERTIFICATE-----\nAA\n-----END CERTIFICATE-----\n")
    certificates = host_facts.Certificates([str(pem)], openssl)
    before = certificates.look()[str(pem)]
    assert before - certificates.look()[str(pem)] < 0.01 and len(openssl.asked) == 1
    pem.write_text("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n")
    assert 364 < certificates.look()[str(pem)] - before < 367
    pem.unlink()
    with pytest.raises(LookFailed, match="No such file or directory"):
        certificates.look()


@pytest.mark.parametrize(("state", "due"), [("waiting", True), ("running", True), ("elapsed", False)])
def test_timers_and_the_results_of_their_services(state: str, due: bool) -> None:
    systemd = Said(
        f"Id=a.timer\nLoadState=loaded\nActiveState=active\nSubState={state}\nUnit=a.service\n\n"
        "Id=b.timer\nLoadState=not-found\nActiveState=inactive\nSubState=dead\n",
        "Id=a.service\nResult=exit-code\n\nId=-.nothing\n",
    )
    first, second = host_facts.timers(["a.timer", "b.timer"], systemd)
    assert (first.loaded, first.active, first.due, first.result) == (True, True, due, "exit-code")
    assert (second.loaded, second.active, second.due) == (False, False, False)
    assert systemd.asked[1][-2:] == ["a.service", "-.nothing"]


def test_an_incomplete_answer_of_systemd_is_unknown() -> None:
    with pytest.raises(LookFailed, match="returned 1 units instead of 2"):
        host_facts.timers(["a.timer", "b.timer"], Said("Id=a.timer\n"))

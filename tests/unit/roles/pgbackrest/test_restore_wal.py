# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The restore_command of the collection, with a simulated pgBackRest that answers from a folder."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import typing as t
from pathlib import Path

import pytest

PROGRAM = Path(__file__).resolve().parents[4] / "roles/pgbackrest/files/restore_wal.py"
SEGMENT = "000000010000000000000005"
GOT, END, STOP = 0, 1, 255

#: Answers like pgBackRest: archive-get, info and repo-ls for <folder>/<repo>/…, or the content of ``answers.json``.
FAKE = """#!{python}
import json, os, pathlib, shutil, sys, time
top = pathlib.Path({top!r})
said = json.loads((top / "answers.json").read_text())
options = dict(a[2:].split("=", 1) for a in sys.argv[1:] if a.startswith("--") and "=" in a)
verb, *rest = [a for a in sys.argv[1:] if not a.startswith("--")]
with open(top / "calls", "a") as calls:
    calls.write(verb + "\\n")
time.sleep(said.get("repo" + options.get("repo", ""), 0))
if verb in said:
    time.sleep(said[verb].get("sleep", 0))
    print(said[verb].get("stderr", ""), file=sys.stderr)
    if "stdout" in said[verb]:
        print(said[verb]["stdout"])
    sys.exit(said[verb].get("rc", 0))
if verb == "archive-get":
    for repo in options.get("repo", "12"):
        for found in (top / repo).rglob(rest[0] + "*"):
            if found.name == rest[0] or found.name.startswith(rest[0] + "-"):
                shutil.copyfile(found, rest[1])
                sys.exit(0)
    sys.exit(1)
if verb == "info":
    for late in sorted((top / "late").glob("*")):
        folder = top / "1/archive/lab/17-1" / late.name[:16]
        folder.mkdir(parents=True, exist_ok=True)
        late.rename(folder / late.name)
    ok = dict(code=0, message="ok")
    print(json.dumps([dict(name="lab", status=ok, repo=[dict(key=n, status=ok) for n in (1, 2)],
        db=[dict([("id", 1), ("repo-key", n)]) for n in (1, 2)],
        archive=[dict(id="17-1", database=dict([("id", 1), ("repo-key", n)])) for n in (1, 2)])]))
if verb == "repo-ls":
    folder = top / options["repo"] / rest[0]
    print("\\n".join(sorted(p.name for p in folder.iterdir())) if folder.is_dir() else "")
"""


#: The primary, as psql shows its answers to replication commands.
PRIMARY = """#!/bin/sh
echo psql >> {top}/calls
test {timeline} -gt 0 || exit 2
case "$*" in
*IDENTIFY_SYSTEM*) echo "7711296582504245999|{timeline}|0/5000148|" ;;
*TIMELINE_HISTORY*) printf '%08X.history|{history}' {timeline} ;;
esac
"""


#: A server that crashed soon after its promotion: the checkpoint is from before it.
CONTROL = """#!/bin/sh
echo "Latest checkpoint's TimeLineID:       1"
echo "Min recovery ending loc's timeline:   {own}"
"""


class Host:
    def __init__(self, top: Path) -> None:
        self.top = top
        self.received = top / "received"
        self.received.mkdir()
        (top / "pg_wal").mkdir()
        self.target = top / "RECOVERYXLOG"
        self.program = top / "pgbackrest"
        self.program.write_text(FAKE.format(python=sys.executable, top=str(top)), encoding="utf-8")
        self.program.chmod(0o755)
        self.answer({})

    def answer(self, answers: dict[str, t.Any]) -> None:
        (self.top / "answers.json").write_text(json.dumps(answers), encoding="utf-8")

    def archive(self, name: str, repo: int = 1) -> None:
        folder = self.top / str(repo) / "archive/lab/17-1"
        if not name.endswith(".history"):
            folder /= name[:16]
            name = f"{name}-{'a' * 40}.zst" if len(name) == 24 else name
        folder.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text("archived", encoding="utf-8")

    def ask(self, name: str = SEGMENT, *options: str, timeout: float = 20) -> tuple[int, str]:
        places = [f"--received={self.received}", f"--pgbackrest={self.program}", f"--marks={self.top}"]
        env = {"PATH": os.environ["PATH"], "PGBACKREST_CONFIG": str(self.top / "pgbackrest.conf")}
        done = subprocess.run(
            [sys.executable, str(PROGRAM), "--stanza=lab", *places, f"--timeout={timeout}", *options, name,
             str(self.target)],
            capture_output=True, text=True, timeout=30, check=False, env=env, cwd=self.top,
        )  # fmt: skip
        return done.returncode, done.stderr

    def start(
        self,
        timeline: int,
        parents: t.Sequence[int] = (),
        status: str = "starting",
        conninfo: str = "host=a",
        own: int = 1,
    ) -> None:
        """Let a server with data of timeline ``own`` start here. Its primary is on ``timeline``; 0: none answers."""
        (self.top / "postmaster.pid").write_text("\n".join(["1", *"234567", f"{status}   ", ""]), encoding="utf-8")
        (self.top / "postmaster.opts").write_text(f'{self.top}/postgres "-D" "/data"\n', encoding="utf-8")
        history = "\\n".join(f"{parent}\\t0/5000000\\tno recovery target specified\\n" for parent in parents)
        programs = {
            "postgres": f"#!/bin/sh\necho '{conninfo}'\n",
            "pg_controldata": CONTROL.format(own=own),
            "psql": PRIMARY.format(top=self.top, timeline=timeline, history=history),
        }
        for name, text in programs.items():
            (self.top / name).write_text(text, encoding="utf-8")
            (self.top / name).chmod(0o755)

    def calls(self) -> list[str]:
        return (self.top / "calls").read_text(encoding="utf-8").split()

    def got(self) -> str:
        return self.target.read_text(encoding="utf-8")


@pytest.fixture
def host(tmp_path: Path) -> Host:
    return Host(tmp_path)


def test_an_archived_segment_is_fetched(host: Host) -> None:
    host.archive(SEGMENT)
    assert host.ask()[0] == GOT and host.got() == "archived"
    assert (host.top / "calls").read_text() == "archive-get\n", "the usual case asks once"


def test_the_end_of_the_archive_ends_the_recovery(host: Host) -> None:
    host.archive("000000010000000000000004")
    assert host.ask()[0] == END


@pytest.mark.parametrize("later", ["000000010000000000000006", "000000010000000100000000"])
@pytest.mark.parametrize("repo", [1, 2])
def test_a_gap_stops_the_recovery(host: Host, later: str, repo: int) -> None:
    host.archive(later, repo)
    code, words = host.ask()
    assert code == STOP and later in words and "gap" in words


def test_a_segment_that_arrives_during_the_check_is_no_gap(host: Host) -> None:
    """A temporary restore reads the archive of a cluster that still writes."""
    (host.top / "late").mkdir()
    for name in (SEGMENT, "000000010000000000000006"):
        (host.top / "late" / f"{name}-{'a' * 40}.zst").write_text("archived", encoding="utf-8")
    assert host.ask()[0] == GOT and host.got() == "archived"


def test_a_standby_retries_after_a_gap(host: Host) -> None:
    host.archive("000000010000000000000006")
    assert host.ask(SEGMENT, "--lenient")[0] == END


@pytest.mark.parametrize(
    "other",
    [
        "000000020000000000000006",
        "000000010000000000000006.partial",
        f"000000010000000000000006-{'a' * 40}.zst.pgbackrest.tmp",
    ],
)
def test_segments_of_other_timelines_and_partial_ones_are_no_gap(host: Host, other: str) -> None:
    host.archive(other)
    assert host.ask()[0] == END


def test_a_damaged_segment_stops_the_recovery(host: Host) -> None:
    host.answer({"archive-get": {"rc": 42, "stderr": "ERROR: [042]: zst error"}})
    code, words = host.ask()
    assert code == STOP and "zst error" in words
    assert host.ask(SEGMENT, "--lenient")[0] == END


def test_a_repository_that_hangs_stops_a_restore_but_only_delays_a_standby(host: Host) -> None:
    host.answer({"archive-get": {"sleep": 20}})
    assert host.ask(timeout=0.5)[0] == STOP
    code, words = host.ask(SEGMENT, "--lenient", timeout=0.5)
    assert code == END and "it is unknown whether the archive has" in words


@pytest.mark.parametrize("name", [SEGMENT, "00000002.history"])
@pytest.mark.parametrize("hanging", [1, 2])
def test_a_hanging_repository_hides_no_file_of_the_other_one(host: Host, name: str, hanging: int) -> None:
    (host.top / "pgbackrest.conf").write_text("repo1-host=a\nrepo2-type=s3\n", encoding="utf-8")
    host.archive(name, 3 - hanging)
    host.answer({f"repo{hanging}": 60, "repo": 60})
    assert host.ask(name, "--lenient")[0] == GOT and host.got() == "archived"
    assert not list(host.top.glob("RECOVERYXLOG.*"))


def test_a_silent_repository_is_asked_again_and_counts_once_it_answers(host: Host) -> None:
    (host.top / "pgbackrest.conf").write_text("repo1-host=a\nrepo2-type=s3\n", encoding="utf-8")
    host.archive("00000002.history", 2)
    host.answer({"repo2": 60})
    code, words = host.ask("00000002.history", "--lenient")
    assert code == END and "repository 2 gives no answer" in words
    host.answer({"repo1": 2})
    assert host.ask("00000002.history", "--lenient")[0] == GOT
    assert not (host.top / "silent-repository-2").exists()


def test_an_unknown_end_of_the_archive_stops_the_recovery(host: Host) -> None:
    """``info`` also returns 0 for an untrusted certificate."""
    bad = {"key": 2, "status": {"code": 99, "message": "unable to verify certificate"}}
    host.answer({"info": {"stdout": json.dumps([{"name": "lab", "repo": [bad], "db": [], "archive": []}])}})
    code, words = host.ask()
    assert code == STOP and "certificate" in words
    host.answer({"info": {"rc": 49, "stderr": "unable to connect"}})
    assert host.ask()[0] == STOP


@pytest.mark.parametrize("options", [(), ("--lenient",)])
def test_wal_of_the_receiver_is_used_after_the_archive(host: Host, options: tuple[str, ...]) -> None:
    (host.received / SEGMENT).write_text("received", encoding="utf-8")
    assert host.ask(SEGMENT, *options)[0] == GOT and host.got() == "received"
    host.archive(SEGMENT)
    assert host.ask(SEGMENT, *options)[0] == GOT and host.got() == "archived"


def test_a_standby_without_a_repository_uses_wal_of_the_receiver(host: Host) -> None:
    (host.received / SEGMENT).write_text("received", encoding="utf-8")
    host.answer({"archive-get": {"sleep": 20}})
    assert host.ask(SEGMENT, "--lenient", timeout=0.5)[0] == GOT
    assert host.ask(SEGMENT, timeout=0.5)[0] == STOP, "a restore wants to know what the repository holds"


def test_incomplete_files_of_the_receiver_are_ignored(host: Host) -> None:
    (host.received / f"{SEGMENT}.partial").write_text("half", encoding="utf-8")
    assert host.ask()[0] == END
    assert host.ask(f"{SEGMENT}.partial")[0] == END


def test_the_first_timeline_needs_no_history_file(host: Host) -> None:
    """PostgreSQL requests it at the end of each recovery on timeline 1, to copy it into the new timeline's history."""
    host.archive("000000010000000000000007")
    assert host.ask("00000001.history")[0] == END


def test_a_missing_history_file_stops_the_recovery_only_if_its_timeline_has_wal(host: Host) -> None:
    assert host.ask("00000002.history")[0] == END
    host.archive("000000020000000000000006", 2)
    code, words = host.ask("00000002.history")
    assert code == STOP and "00000002.history" in words
    assert host.ask("00000002.history", "--lenient")[0] == END
    host.archive("00000002.history")
    assert host.ask("00000002.history")[0] == GOT


@pytest.mark.parametrize(
    ("timeline", "parents", "archived", "answer"),
    [
        pytest.param(1, [], [2], END, id="a member was promoted by mistake"),
        pytest.param(2, [1], [2], GOT, id="the primary was promoted"),
        pytest.param(3, [1, 2], [2], GOT, id="the primary was promoted twice"),
        pytest.param(3, [1], [2, 3], GOT, id="PostgreSQL finds the primary's timeline after the abandoned one"),
        pytest.param(3, [1], [2], END, id="the primary's timeline is not archived yet"),
    ],
)
def test_a_standby_that_starts_only_gets_histories_that_lead_to_its_primary(
    host: Host, timeline: int, parents: list[int], archived: list[int], answer: int
) -> None:
    for number in archived:
        host.archive(f"{number:08X}.history")
    host.start(timeline, parents)
    copy = host.top / "00000002.history"
    copy.write_text("PostgreSQL kept it")
    assert host.ask("00000002.history", "--lenient")[0] == answer
    assert (host.target.exists(), copy.exists()) == (answer == GOT, answer == GOT), "PostgreSQL would read the copy"
    assert not list(host.top.glob("*.newest"))


def test_a_member_on_an_abandoned_timeline_keeps_its_history(host: Host) -> None:
    """The playbook rejoin reads there which rows only this member has."""
    host.archive("00000002.history")
    host.start(1, own=2)
    copy = host.top / "00000002.history"
    copy.write_text("the only copy")
    assert host.ask("00000002.history", "--lenient")[0] == GOT
    assert copy.exists()


@pytest.mark.parametrize(
    ("server", "options"),
    [({"status": "ready"}, ["--lenient"]), ({}, []), ({"conninfo": "password=secret"}, ["--lenient"])],
    ids=["a running standby may be promoted", "a restore has its own target", "arguments are visible"],
)
def test_the_primary_is_not_asked(host: Host, server: dict[str, str], options: list[str]) -> None:
    host.archive("00000002.history")
    host.start(1, **server)
    assert host.ask("00000002.history", *options)[0] == GOT
    assert host.calls() == ["archive-get"]


def test_a_standby_without_a_primary_gets_each_history(host: Host) -> None:
    host.archive("00000002.history")
    host.start(0)
    assert host.ask("00000002.history", "--lenient")[0] == GOT
    assert host.calls() == ["archive-get", "psql"]


def test_only_a_newer_history_costs_a_question_to_the_primary(host: Host) -> None:
    host.archive(SEGMENT)
    host.start(1)
    assert host.ask(SEGMENT, "--lenient")[0] == GOT
    assert host.ask("00000002.history", "--lenient")[0] == END
    assert host.calls() == ["archive-get", "archive-get"]


@pytest.mark.parametrize("arguments", [[], ["a"], ["--typo", "a", "b"]])
def test_an_invalid_call_is_an_error_and_no_end_of_the_archive(arguments: list[str]) -> None:
    done = subprocess.run([sys.executable, str(PROGRAM), *arguments], capture_output=True, text=True, check=False)
    assert "usage" in done.stderr
    assert done.returncode > 125, "PostgreSQL takes a plain 1 for the end of the archive"


def test_an_unexpected_error_is_no_end_of_the_archive(host: Host) -> None:
    host.answer({"info": {"stdout": "[[]]"}})
    code, words = host.ask()
    assert code == STOP and "Traceback" in words
    assert host.ask(SEGMENT, "--lenient")[0] == END

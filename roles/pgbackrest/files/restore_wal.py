#!/usr/bin/python3 -IS
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A restore_command that does not mistake a gap in the archive for its end.

    restore_command = 'pgbackrest … archive-get %f "%p" || …/restore_wal.py %f "%p"'   # a restore
    restore_command = '…/restore_wal.py --lenient %f "%p"'                             # a standby

PostgreSQL ends recovery and promotes if restore_command fails with an exit code up to 125. So a missing or damaged
segment would silently lose all later WAL. With a higher exit code, PostgreSQL stops with FATAL.

The program first asks the repositories (pgbackrest archive-get). Then it looks for WAL that pg_receivewal had saved,
and that an operator has copied to this host. Exit codes:

    0    the file was restored
    1    the file does not exist, and there is no later WAL: the real end of the archive
    255  strict only: the repositories have later WAL of that timeline, or cannot be read, or the file is damaged

A standby repeats its request, and can also get missing WAL by streaming. So ``--lenient`` returns 1 instead of 255.
It asks each repository by itself, so that one without an answer hides no file of another one, see :class:`Search`.
A standby that starts does not get the history of a timeline that the primary does not have, see :func:`judge`.
No standby gets the segment in which the primary has left a timeline, see :func:`is_left_by_primary`.

Replay waits for this program, on a standby at each segment. So it must start fast: Python does not load ``site``, and
rarely needed modules are imported late.
"""

from __future__ import annotations

import os
import re
import subprocess
import sys
import time
import types

DESCRIPTOR = "/etc/fraiseql-resilience/member.json"
RECEIVED = "/var/lib/fraiseql-resilience/received-wal"
#: Timeout in seconds for one pgbackrest call. It is shorter on a standby, which cannot be promoted while it waits.
STRICT_TIMEOUT = 120.0
LENIENT_TIMEOUT = 10.0
LENIENT_IO_TIMEOUT = 3
CONFIGURATION = "/etc/pgbackrest.conf"
#: Files ``silent-repository-<n>`` here name the repositories that gave a standby no answer. They count for a minute.
MARKS = "/var/lib/fraiseql-resilience"
MARK_SECONDS = 60.0
#: Seconds after which a standby also asks the next repository. It also waits that long for a silent repository.
HEAD_START = 1.0
#: After the first answer, the other repositories have this many seconds, or three times as long as that answer took.
GRACE = 2.0
#: Timeout in seconds for the primary's answer to a standby that starts.
PRIMARY_TIMEOUT = 5.0

GOT, END, STOP = 0, 1, 255
SEGMENT = re.compile(r"[0-9A-F]{24}\Z")
ARCHIVED = re.compile(r"[0-9A-F]{24}(-[0-9a-f]{40}(\.[a-z0-9]+)?)?\Z")
HISTORY = re.compile(r"([0-9A-F]{8})\.history\Z")


class Request:
    """The file that PostgreSQL requests, and the options of this program."""

    def __init__(self, arguments: list[str]) -> None:
        options = dict((argument[2:] + "=").split("=", 2)[:2] for argument in arguments if argument.startswith("--"))
        unknown = set(options) - {"lenient", "stanza", "received", "timeout", "pgbackrest", "descriptor", "marks"}
        files = [argument for argument in arguments if not argument.startswith("--")]
        if unknown or len(files) != 2:
            raise ValueError(f"usage: restore_wal.py [--lenient] [--stanza=NAME] %f %p (given: {arguments})")
        self.name, self.path = files
        self.lenient = "lenient" in options
        self.stanza = options.get("stanza") or stanza_of(options.get("descriptor") or DESCRIPTOR)
        self.received = options.get("received") or RECEIVED
        self.timeout = float(options.get("timeout") or (LENIENT_TIMEOUT if self.lenient else STRICT_TIMEOUT))
        self.program = options.get("pgbackrest") or "pgbackrest"
        self.marks = options.get("marks") or MARKS

    def argv(self, *arguments: str) -> list[str]:
        argv = [self.program, f"--stanza={self.stanza}", "--log-level-console=off", "--log-level-stderr=warn"]
        if self.lenient:
            argv.append(f"--io-timeout={LENIENT_IO_TIMEOUT}")
        return [*argv, *arguments]

    def pgbackrest(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            self.argv(*arguments),
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            errors="replace",
            timeout=self.timeout,
            check=False,
        )


class Question:
    """A standby's request to one repository. The number 0 stands for all that pgBackRest knows."""

    def __init__(self, request: Request, repository: int, path: str) -> None:
        self.request, self.repository = request, repository
        self.path = f"{path}.{repository}"
        self.mark = os.path.join(request.marks, f"silent-repository-{repository}")
        self.was_silent = os.path.exists(self.mark) and 0 <= time.time() - os.path.getmtime(self.mark) < MARK_SECONDS
        self.process: subprocess.Popen[bytes] | None = None
        self.began = 0.0

    @property
    def code(self) -> int | None:
        return self.process.poll() if self.process else None

    def ask(self, name: str) -> None:
        remove(self.path)
        only = [f"--repo={self.repository}"] if self.repository else []
        self.began = time.monotonic()
        argv = self.request.argv(*only, "archive-get", name, self.path)
        self.process = subprocess.Popen(argv, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)

    def is_awaited(self, seconds: float) -> bool:
        """Whether the answer may still come. A repository that has begun to send the file gets the whole timeout."""
        if self.process is None or self.code is not None:
            return False
        return time.monotonic() - self.began < (self.request.timeout if os.path.exists(self.path) else seconds)

    def end(self, *, overtaken: bool) -> None:
        """End the request, and note whether the repository answers. ``overtaken``: another one had the file."""
        if self.process is None:
            return
        code = self.code
        self.process.kill()
        self.process.wait()
        remove(self.path)
        try:
            if code in (GOT, END):
                remove(self.mark)
            elif not self.was_silent and (not overtaken or time.monotonic() - self.began > HEAD_START):
                say(f"repository {self.repository or 1} gives no answer, so this standby does not wait for it")
                with open(self.mark, "w", encoding="utf-8") as file:
                    file.write("\n")
        except OSError:
            pass  # A full disk must not stop a promotion. Without the mark, it only takes longer.


class Search:
    """Gets a file for a standby from the first repository that has it.

    A single archive-get reads all repositories before it answers. If one of them hung, PostgreSQL would see no timeline
    history at all, and its promotion would take a number that is in use.

    A promotion waits for about five requests. Each repository gets all WAL, so once one of them has answered, the
    others have little time. A repository that was silent a moment ago has even less.
    """

    def __init__(self, request: Request, name: str, path: str) -> None:
        self.request, self.name, self.path = request, name, path
        questions = [Question(request, repository, path) for repository in repositories()]
        self.questions = sorted(questions, key=lambda one: one.was_silent)
        #: Seconds that the first repository took to say that it lacks the file.
        self.answered: float | None = None
        # A server that starts may need this file to become consistent, and no promotion waits for it.
        self.patient = server_starts()

    def run(self) -> int:
        """Returns GOT, END, or STOP if no repository has answered."""
        found = None
        try:
            while (found := self.finder()) is None and self.goes_on():
                time.sleep(0.005)
            if found is not None:
                os.replace(found.path, self.path)
                return GOT
            return END if any(one.code == END for one in self.questions) else STOP
        finally:
            for one in self.questions:
                one.end(overtaken=found is not None)

    def finder(self) -> Question | None:
        return next((one for one in self.questions if one.code == GOT), None)

    def goes_on(self) -> bool:
        """Ask the next repository if it is due. Returns whether an answer is awaited."""
        if self.answered is None:
            self.answered = next((time.monotonic() - one.began for one in self.questions if one.code == END), None)
        unasked = [one for one in self.questions if one.process is None]
        # Only one repository should send a segment. A history is small.
        if unasked and (HISTORY.match(self.name) or not any(one.is_awaited(HEAD_START) for one in self.questions)):
            unasked[0].ask(self.name)
        awaited = any(one.is_awaited(self.patience(one)) for one in self.questions)
        return bool(unasked) or awaited or self.finder() is not None

    def patience(self, question: Question) -> float:
        if question.was_silent:
            return HEAD_START if self.answered is None else min(HEAD_START, 2 * self.answered)
        if self.answered is None or self.patient:
            return self.request.timeout
        return min(self.request.timeout, max(GRACE, 3 * self.answered))


def repositories() -> list[int]:
    """The numbers of the repositories in pgBackRest's configuration."""
    try:
        with open(os.environ.get("PGBACKREST_CONFIG", CONFIGURATION), encoding="utf-8") as file:
            numbers = re.findall(r"^repo(\d+)-(?:host|path|type)\s*=", file.read(), re.MULTILINE)
    except OSError:
        numbers = []
    return sorted(set(map(int, numbers))) or [0]


def remove(path: str) -> None:
    if os.path.exists(path):
        os.unlink(path)


def stanza_of(descriptor: str) -> str:
    import json

    with open(descriptor, encoding="utf-8") as file:
        return str(json.load(file)["stanza"])


def main(arguments: list[str]) -> int:
    try:
        request = Request(arguments)
        answer, reason = fetch_for_standby(request) if request.lenient else fetch(request)
        if answer == GOT and request.lenient and HISTORY.match(request.name) and server_starts():
            answer = judge(request)
    except subprocess.TimeoutExpired as error:
        answer, reason = STOP, f"{' '.join(error.cmd)} gave no answer within {error.timeout:g} s"
    except (OSError, ValueError, KeyError) as error:
        answer, reason = STOP, f"{type(error).__name__}: {error}"
    if answer == STOP:
        say(reason)
        return END if "--lenient" in arguments else STOP
    return answer


def fetch(request: Request) -> tuple[int, str]:
    """Get the file from the repositories, else from received WAL. Returns the exit code and the reason."""
    done = request.pgbackrest("archive-get", request.name, request.path)
    code, complaint = done.returncode, (done.stderr or done.stdout).strip()
    if code == 0:
        return GOT, "archive"
    if code == 1 and take_received(request):
        return GOT, "received"
    if code != 1:
        return STOP, f"pgbackrest archive-get of {request.name} ended with exit code {code}: {complaint[-1000:]}"
    hole = what_is_later(request)
    # PostgreSQL reads ahead, so the file may have been archived since the first try.
    if hole and request.pgbackrest("archive-get", request.name, request.path).returncode == 0:
        return GOT, "archive"
    return (STOP, hole) if hole else (END, "end of the archive")


def fetch_for_standby(request: Request) -> tuple[int, str]:
    """As :func:`fetch`, but a missing segment is no gap: a standby can still get it by streaming."""
    if request.name == "00000001.history":
        return END, "timeline 1 has no history"
    if SEGMENT.match(request.name):
        withhold_unfinished(request)
    answer = Search(request, request.name, request.path).run()
    # Only replay uses this name. pg_rewind needs the WAL after a fork.
    if answer == GOT and request.path.endswith("RECOVERYXLOG") and is_left_by_primary(request):
        say(f"this standby streams {request.name}, because the primary has left that timeline within this segment")
        remove(request.path)
        return END, "the segment goes on after a fork"
    if answer != GOT and take_received(request):
        return GOT, "received"
    return answer, f"no repository answers, so it is unknown whether the archive has {request.name}"


def is_left_by_primary(request: Request) -> bool:
    """Whether the primary's history leaves the timeline of this fetched segment within the segment.

    PostgreSQL takes such a segment while the archive lacks that of the new timeline, and replays it past the fork.
    Then it can never follow the primary. Without a primary, the segment may be the only source of earlier commits.
    """
    if not SEGMENT.match(request.name):
        return False
    timeline, size = int(request.name[:8], 16), os.path.getsize(request.path)
    high, number = int(request.name[8:16], 16), int(request.name[16:], 16)

    def forks_here(history: str) -> bool:
        return any((one, low // size) == (high, number) for one, low in positions(rf"(?:^|\|){timeline}\t", history))

    try:
        # Only a fork that this standby knows is worth a question to another host.
        if not any(map(forks_here, later_histories(os.path.dirname(request.path), timeline))):
            return False
        current = int(ask_primary("IDENTIFY_SYSTEM").split("|")[1])
        return current > timeline and forks_here(ask_primary(f"TIMELINE_HISTORY {current}"))
    except (OSError, ValueError, IndexError, subprocess.SubprocessError) as error:
        say(f"this standby may replay {request.name} past a fork, because no primary reports its timeline: {error}")
        return False


def later_histories(folder: str, timeline: int) -> list[str]:
    found = []
    for name in os.listdir(folder or "."):
        if HISTORY.match(name) and int(name[:8], 16) > timeline:
            with open(os.path.join(folder, name), encoding="utf-8", errors="replace") as file:
                found.append(file.read())
    return found


def withhold_unfinished(request: Request) -> None:
    """Keep the files that this standby has not received to their end out of the archive.

    Such a file has no archive status, so PostgreSQL would archive it after a promotion. If the archive has the whole
    segment, pgBackRest refuses this other version, and archiving never goes on.
    """
    folder = os.path.dirname(request.path) or "."
    statuses = os.path.join(folder, "archive_status")
    try:
        known = {name.rpartition(".")[0] for name in os.listdir(statuses)}
        for name in os.listdir(folder):
            if SEGMENT.match(name) and name not in known and is_left_behind(os.path.join(folder, name), request.name):
                os.close(os.open(os.path.join(statuses, f"{name}.done"), os.O_CREAT | os.O_WRONLY, 0o600))
    except OSError as error:
        say(f"an unfinished segment in {folder} may reach the archive: {error}")


def is_left_behind(path: str, requested: str) -> bool:
    """Whether replay goes on without the rest of this file: on a later timeline, or after a WAL switch.

    A file from before the server's start may be its own WAL as primary, whose status a crash has lost.
    """
    name = os.path.basename(path)
    if name[8:] == requested[8:]:
        return name < requested
    return name[8:] < requested[8:] and os.path.getmtime(path) >= os.path.getmtime("postmaster.opts")


def take_received(request: Request) -> bool:
    """Copy the file from the directory of received WAL. An incomplete copy has another name there."""
    source = os.path.join(request.received, request.name)
    if not (SEGMENT.match(request.name) or HISTORY.match(request.name)) or not os.path.isfile(source):
        return False
    import shutil

    shutil.copyfile(source, request.path)
    say(f"{request.name} came from {request.received}")
    return True


def judge(request: Request) -> int:
    """Refuse the history of a timeline that does not lead to the primary. Returns the exit code.

    A member that was promoted by mistake leaves its newer timeline in the archive. A standby that starts would follow
    the newest timeline, and could not stream from the primary.

    Only a server that starts is judged. A running standby may be promoted at any moment. So it must not wait for
    another host, and must see each timeline number that is in use.

    A member that is itself on the newer timeline keeps its history, and never goes back: the server that answers as
    primary may be one that was replaced.
    """
    requested = int(request.name[:8], 16)
    try:
        if is_own(requested, request):
            return GOT
        current = int(ask_primary("IDENTIFY_SYSTEM").split("|")[1])
        if leads_to(current, requested, request):
            return GOT
    except (OSError, ValueError, IndexError, subprocess.SubprocessError) as error:
        say(f"this standby may follow timeline {requested}, because no primary reports its timeline: {error}")
        return GOT
    say(f"this standby does not follow timeline {requested}, because the primary is on timeline {current}")
    # PostgreSQL also looks in pg_wal, where it keeps each history that it once got from the archive.
    for path in (request.path, os.path.join(os.path.dirname(request.path), request.name)):
        remove(path)
    return END


def leads_to(current: int, requested: int, request: Request) -> bool:
    """Whether PostgreSQL finds the primary's timeline if it gets the requested history."""
    if requested >= current:
        return requested == current
    parents = re.findall(r"(?:^|\|)(\d+)\t", ask_primary(f"TIMELINE_HISTORY {current}"), re.MULTILINE)
    if str(requested) in parents:
        return True
    # PostgreSQL looks for one number after the other, so it needs abandoned timelines, too. But just after a promotion,
    # the archive does not have the primary's timeline yet, and the abandoned one would be the newest.
    path = f"{request.path}.newest"
    if Search(request, f"{current:08X}.history", path).run() != GOT:
        return False
    os.unlink(path)
    return True


def server_starts() -> bool:
    """Whether the server that runs this program does not accept connections yet. It runs it in its data directory."""
    try:
        with open("postmaster.pid", encoding="utf-8") as file:
            return file.read().split("\n")[7].strip() == "starting"
    except (OSError, IndexError):
        return False


def server_command() -> list[str]:
    """The command that started the server."""
    import shlex

    with open("postmaster.opts", encoding="utf-8") as file:
        return shlex.split(file.read())


def is_own(requested: int, request: Request) -> bool:
    """Whether the server has reached this timeline. The control file may lack a timeline whose WAL it has received."""
    folder = os.path.dirname(server_command()[0])
    control = output_of([os.path.join(folder, "pg_controldata"), "--pgdata=."])
    timeline = max(map(int, re.findall(r"(?:TimeLineID|timeline): +(\d+)", control)))
    if requested <= timeline:
        return True
    # After pg_rewind, pg_wal may still have a segment of the abandoned timeline. It is not the last written one.
    written = [(one.stat().st_mtime_ns, one.name) for one in os.scandir("pg_wal") if SEGMENT.match(one.name)]
    if os.path.exists("backup_label") or not written or int(max(written)[1][:8], 16) < requested:
        return False
    # If the data are past the fork, a start that failed has only fetched that segment.
    with open(request.path, encoding="utf-8") as file:
        fork = positions(rf"^{timeline}\t", file.read())
    return bool(fork) and max(positions("location: +", control), default=(0, 0)) <= fork[0]


def positions(before: str, text: str) -> list[tuple[int, int]]:
    found = re.findall(rf"{before}([0-9A-F]+)/([0-9A-F]+)", text, re.MULTILINE)
    return [(int(high, 16), int(low, 16)) for high, low in found]


def ask_primary(command: str) -> str:
    """Send a replication command to the server that this standby will stream from."""
    server = server_command()
    conninfo = output_of([*server, "-C", "primary_conninfo"])
    if not conninfo or "password" in conninfo:
        # Other users can read the arguments of a process.
        raise ValueError("primary_conninfo is empty or contains a password")
    conninfo += " replication=true application_name=restore_wal"
    return output_of([os.path.join(os.path.dirname(server[0]), "psql"), "-XAtqw", "-c", command, "-d", conninfo])


def output_of(argv: list[str]) -> str:
    done = subprocess.run(
        argv,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=PRIMARY_TIMEOUT,
        check=False,
        env={**os.environ, "LC_ALL": "C"},
    )
    if done.returncode != 0:
        raise OSError(done.stderr.strip()[-1000:])
    return done.stdout.strip()


def say(words: str) -> None:
    print(f"restore_wal: {words}", file=sys.stderr)


def what_is_later(request: Request) -> str:
    """Return the proof that a missing file is a gap, because later WAL exists; empty at the end of the archive."""
    history = HISTORY.match(request.name)
    if not history and not SEGMENT.match(request.name):
        return ""
    timeline = history.group(1) if history else request.name[:8]
    if history and timeline == "00000001":
        return ""  # Timeline 1 has no history, but PostgreSQL requests it at the end of each recovery there.
    for repository, archive in archives(request):
        folder = f"archive/{request.stanza}/{archive}"
        directories = [name for name in listed(request, repository, folder) if re.fullmatch(r"[0-9A-F]{16}", name)]
        of_timeline = [name for name in directories if name.startswith(timeline)]
        if history:
            if of_timeline:
                return f"{request.name} is missing although repository {repository} holds WAL of that timeline"
            continue
        later = later_than(request, repository, folder, of_timeline)
        if later:
            return f"{request.name} is missing although repository {repository} holds {later}: a gap in the archive"
    return ""


def later_than(request: Request, repository: int, folder: str, directories: list[str]) -> str:
    """Return the first later segment of the same timeline; empty if there is none."""
    for directory in sorted(directories):
        if directory < request.name[:16]:
            continue
        segments = [name[:24] for name in listed(request, repository, f"{folder}/{directory}") if whole(name)]
        later = [name for name in segments if name > request.name]
        if later:
            return min(later)
    return ""


def whole(name: str) -> bool:
    """Whether a file is a complete segment: no .partial, no .backup, and no remains of a killed archive-push."""
    return ARCHIVED.match(name) is not None


def archives(request: Request) -> list[tuple[int, str]]:
    """Return repository number and archive ID of the stanza's current cluster, for each repository."""
    done = request.pgbackrest("info", "--output=json")
    if done.returncode != 0:
        raise OSError(f"pgbackrest info ended with exit code {done.returncode}: {done.stderr.strip()[-1000:]}")
    import json

    stanzas = json.loads(done.stdout, strict=False)
    if len(stanzas) != 1:
        raise ValueError(f"pgbackrest info shows {len(stanzas)} stanzas named {request.stanza} instead of one")
    bad = [repo for repo in stanzas[0]["repo"] if repo["status"]["code"] not in (0, 2)]
    if bad:
        # The exit code is 0 even if a certificate is not trusted.
        raise OSError(f"repository {bad[0]['key']} is not readable: {bad[0]['status']['message']}")
    newest = max(database["id"] for database in stanzas[0]["db"])
    return [
        (archive["database"]["repo-key"], archive["id"])
        for archive in stanzas[0]["archive"]
        if archive["database"]["id"] == newest
    ]


def listed(request: Request, repository: int, folder: str) -> list[str]:
    done = request.pgbackrest(f"--repo={repository}", "repo-ls", folder)
    if done.returncode != 0:
        raise OSError(
            f"pgbackrest repo-ls {folder} ended with exit code {done.returncode}: {done.stderr.strip()[-1000:]}"
        )
    return done.stdout.split()


def stop_at_the_unforeseen(kind: type[BaseException], error: BaseException, trace: types.TracebackType | None) -> None:
    """After an unexpected error, exit with 255 unless lenient. Python's own 1 would mean the end of the archive."""
    sys.__excepthook__(kind, error, trace)
    sys.stderr.flush()
    os._exit(END if "--lenient" in sys.argv else STOP)


if __name__ == "__main__":
    sys.excepthook = stop_at_the_unforeseen
    sys.exit(main(sys.argv[1:]))

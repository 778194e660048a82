# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Take a scheduled backup, judge it, and add the result to the catalogue, even after a failure."""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
import time
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import (
    backup,
    backups_facts,
    duty_rules,
    records,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import backups_rules as judge
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.catalogue import Catalogue, Line
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import members_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.topology_rules import Member
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command, owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    RefusedError,
    ResilienceError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import utc
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import archive_facts, pgbackrest
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import Holdings

#: First version of pgBackRest with backup-standby=prefer, which reads the primary if no standby is healthy.
PREFERS_STANDBY = (2, 54)
#: Timeout in seconds for copying the catalogue to a repository.
COPY_SECONDS = 120.0
#: A file system with a smaller share of free space counts as full.
SCARCE = 0.05
#: Maximum number of warnings in a catalogue line.
WARNINGS = 10
#: Seconds after which an unused request for a backup expires.
REQUEST_SECONDS = 600.0


class Host:
    """This repository host or member: its settings, its catalogue, and pgBackRest."""

    def __init__(self, descriptor: Line, settings: Line, tell: t.Callable[[str], None]) -> None:
        """``descriptor`` and ``settings`` come from the roles pgbackrest and backup. ``tell`` writes to the journal."""
        self.descriptor, self.settings, self.tell = descriptor, settings, tell
        self.stanza: str = descriptor["stanza"]
        directory = Path(settings["directory"]) / "backups" / self.stanza
        owned_files.make_directory(directory)
        self.catalogue = Catalogue(directory)
        self.client = pgbackrest.Client(
            command.run,
            self.stanza,
            user=descriptor["user"] if os.geteuid() == 0 else None,
            options=tuple(settings["options"]),
        )

    @contextlib.contextmanager
    def turn(self, repo: int, deadline: Deadline) -> t.Iterator[None]:
        """Hold the repository's lock, so that one run at a time uses it. The lock ends with the process.

        :raises RefusedError: another run still holds the lock at the deadline.
        """
        path = self.catalogue.directory / f"repo{repo}.lock"
        with owned_files.as_owner(path):
            file = path.open("a", encoding="utf-8")
        with file:
            while True:
                try:
                    fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
                    break
                except BlockingIOError as error:
                    if deadline.expired():
                        raise RefusedError(
                            f"the backup was not taken: another backup to repository {repo} has not ended in time",
                            next_step="wait until that backup has ended: pgbackrest info shows its progress",
                        ) from error
                    time.sleep(min(1.0, max(0.05, deadline.left())))
            yield

    # --- take -------------------------------------------------------------------------------------------------------

    def take(self, repo: int, wanted: str) -> Line:
        """Take one backup and add its result to the catalogue, even after a failure."""
        about = {"began_utc": utc(time.time()), **self.request(repo, wanted)}
        deadline = Deadline(self.settings["wait_seconds"])
        try:
            with self.turn(repo, deadline):
                cut_off = self.settle(repo)
                self.adopt(repo)
                kind = self.kind(repo, judge.taken_up(wanted, cut_off))
                self.begin(repo, {**about, "wanted": kind, "takes_up": kind != wanted})
                line = self.run(repo, kind, about, deadline)
                self.append(line)
                self.catalogue.end(repo)
        except RefusedError as error:
            line = self.nothing(repo, wanted, about, Check("backup: its turn", Verdict.UNKNOWN, error.message))
            self.append(line)
        self.copy()
        return line

    def kind(self, repo: int, wanted: str) -> str:
        """The type of the next backup. This host knows only the verifications that it has run."""
        results = records.read(records.files(self.stanza, Path(self.settings["directory"])).verifications).records
        own = [one for one in results if one.get("repo") == repo]
        return "full" if judge.builds_on_damage(self.lines(repo), own) else wanted

    def take_in(self) -> int:
        """Add backups to the catalogue that a playbook or a person has taken. Returns the number of new lines.

        Skips a repository with a running backup, because each run begins with the same step.
        """
        before = len(self.catalogue.lines())
        for repo in self.descriptor["repos"]:
            with contextlib.suppress(RefusedError), self.turn(repo, Deadline(0.0)):
                self.adopt(repo)
        made = len(self.catalogue.lines()) - before
        if made and not self.other_on_duty():
            self.copy()
        return made

    def request(self, repo: int, wanted: str) -> Line:
        """Return who requested this run: a person, if there is a recent request, else the timer."""
        path = self.requested(repo, wanted)
        with contextlib.suppress(RefusedError, ValueError):
            asked = json.loads(owned_files.read(path) or "")
            owned_files.remove(path)
            if time.time() - asked["at"] < REQUEST_SECONDS:
                return {"by": "playbook", "asked": asked["token"]}
        return {"by": "timer"}

    def requested(self, repo: int, wanted: str) -> Path:
        return self.catalogue.directory / f"asked-{repo}-{wanted}.json"

    def begin(self, repo: int, what: Line) -> None:
        """Write the start marker. If this fails, take the backup without it."""
        try:
            self.catalogue.begin(repo, what)
        except RefusedError as error:
            self.tell(error.message)

    def append(self, line: Line) -> None:
        """Write the line to the journal first, so that it is not lost if the catalogue's disk is full."""
        self.tell(json.dumps(line))
        self.catalogue.append(line)

    def settle(self, repo: int) -> Line | None:
        """Record a run that was interrupted: its start marker still exists. Returns the marker."""
        marker = self.catalogue.began(repo)
        if marker is None:
            return None
        about = {"began_utc": marker.get("began_utc") or utc(time.time()), "by": marker.get("by", "timer")}
        if marker.get("asked"):
            about["asked"] = marker["asked"]
        wanted = str(marker.get("wanted", "incr"))
        reason = "the run was interrupted: it was killed, or the host went down"
        line = self.nothing(repo, wanted, about, Check("backup: it was taken", Verdict.FAILED, reason))
        self.append({**line, "seconds": None})
        self.catalogue.end(repo)
        return marker

    def adopt(self, repo: int) -> None:
        """Judge the backups that a playbook or a person has taken, and add them to the catalogue."""
        try:
            stanza = backup.seen(self.client, repo)
            new = judge.unlisted(stanza.backups_of(repo), self.lines(repo))
            held = archive_facts.holdings(self.client, stanza, repo, None) if new else None
            for one in new:
                facts = self.look(stanza, repo, one, one.type, held)
                checks = judge.judge(facts, self.trend)
                about = {"began_utc": utc(one.started), "by": "playbook"}
                line = self.line(repo, one.type, about, checks, float(one.stopped - one.started), one.stopped)
                self.append({**line, **self.described(facts, repo), "adopted": True})
        except ResilienceError as error:
            self.tell(f"could not check for backups that the catalogue lacks: {error}")

    def run(self, repo: int, kind: str, about: Line, deadline: Deadline) -> Line:
        """Take one backup and judge it."""
        begin = time.monotonic()
        try:
            options, notes = self.source()
            timeout = self.settings["timeout_seconds"]
            taken = backup.take(
                self.client, repo, kind, deadline=deadline, timeout=timeout, options=options, level="detail"
            )
            stanza = backup.seen(self.client, repo)
        except RefusedError:
            self.catalogue.end(repo)
            raise
        except ResilienceError as error:
            reason = ". ".join(part.rstrip(". ") for part in (error.message, *self.room(repo)))
            check = Check("backup: it was taken", Verdict.FAILED, reason)
            return {**self.nothing(repo, kind, about, check, time.monotonic() - begin), "next_step": error.next_step}
        facts = self.look(stanza, repo, taken.backup, kind)
        line = self.line(repo, kind, about, judge.judge(facts, self.trend), taken.seconds)
        return {
            **line,
            **self.described(facts, repo),
            "from": backups_facts.read_from(taken.said, self.descriptor["members"]),
            "warnings": [*notes, *taken.warnings][:WARNINGS],
            "waited_seconds": taken.waited,
        }

    def room(self, repo: int) -> list[str]:
        """Return a message if repository 1 has almost no free space. pgBackRest may report another error then."""
        if repo != 1 or not self.descriptor["repo1_path"]:
            return []
        seen = os.statvfs(self.descriptor["repo1_path"])
        scarce = seen.f_bavail < SCARCE * seen.f_blocks
        return [f"Only {seen.f_bavail * seen.f_frsize} bytes are left in repository 1."] if scarce else []

    def source(self) -> tuple[list[str], list[str]]:
        """Return pgBackRest's options that choose the member to read, and why a standby is left out."""
        primary = [backup.FROM_PRIMARY]
        if not self.settings["from_standby"] or len(self.descriptor["members"]) < 2:
            return primary, []
        prefers = self.client.version() >= PREFERS_STANDBY
        if self.settings["monitor_user"]:
            name, why = judge.standby(self.read_members())
            if name is None:
                return primary, [f"the backup does not come from a standby: {why}"]
        elif not prefers:
            return primary, ["the backup does not come from a standby: no standby could be checked"]
        return [] if prefers else [backup.FROM_STANDBY], []

    def read_members(self) -> list[Member]:
        return members_facts.read_states(self.descriptor["members"], self.settings, command.run)

    def other_on_duty(self) -> str | None:
        """Return the member that takes the backups instead of this host; None if this host takes them."""
        if not self.settings.get("takes_turns"):
            return None
        chosen = duty_rules.of_backups(self.descriptor["name"], self.read_members())
        return None if chosen == self.descriptor["name"] else chosen

    # --- the line ---------------------------------------------------------------------------------------------------

    @property
    def trend(self) -> judge.Trend:
        return judge.Trend(**self.settings["trend"])

    def lines(self, repo: int) -> list[Line]:
        return [line for line in self.catalogue.lines() if line["repo"] == repo]

    def look(
        self, stanza: pgbackrest.Stanza, repo: int, one: pgbackrest.Backup, wanted: str, held: Holdings | None = None
    ) -> judge.Facts:
        return backups_facts.facts(self.client, stanza, repo, one, wanted=wanted, earlier=self.lines(repo), held=held)

    def described(self, facts: judge.Facts, repo: int) -> Line:
        key = backups_facts.named_key(Path(self.settings["configuration"]), repo)
        return {**judge.described(facts), "key_id": key}

    def line(
        self, repo: int, wanted: str, about: Line, checks: list[Check], took: float, ended: float | None = None
    ) -> Line:
        made = judge.line(
            stanza=self.stanza, repo=repo, wanted=wanted, began_utc=about["began_utc"], by=about["by"],
            utc=utc(time.time() if ended is None else ended), checks=checks, took=took,
        )  # fmt: skip
        return {**made, "asked": about["asked"]} if "asked" in about else made

    def nothing(self, repo: int, wanted: str, about: Line, check: Check, took: float = 0.0) -> Line:
        return self.line(repo, wanted, about, [check], took)

    def copy(self) -> None:
        """Copy the catalogue to each repository. One that does not answer gets it after the next backup."""
        content = owned_files.read_bytes(self.catalogue.path).decode("ascii")
        client = pgbackrest.Client(
            self.client.run, self.stanza, user=self.client.user, options=self.client.options, timeout=COPY_SECONDS
        )
        for repo in self.descriptor["repos"]:
            try:
                backups_facts.put_copy(client, repo, content)
                copied = self.catalogue.directory / f"copied-repo{repo}.json"
                owned_files.write(copied, json.dumps({"at": int(time.time())}))
            except (ResilienceError, OSError) as error:
                self.tell(f"repository {repo} has no copy of the catalogue: {error}")

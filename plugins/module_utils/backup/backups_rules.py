# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge whether a backup that pgBackRest completed is good. Pure.

pgBackRest only warns about pages with a wrong checksum. It takes a full backup instead of an incremental one if it
must. And it does not know how large a backup of this cluster should be.
"""

from __future__ import annotations

import statistics
import typing as t
from dataclasses import dataclass, field
from datetime import datetime

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.topology_rules import Member, Standing
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number, lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict, worst
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import (
    Backup,
    Database,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.wal_chain_rules import (
    SEGMENT_SIZE,
    parse_segment,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import Holdings

SCHEMA = "fraiseql.resilience/backup/1"
Line = t.Mapping[str, t.Any]

#: Number of earlier backups to compare the size with, and the minimum for a trend.
COMPARED, ENOUGH = 15, 3
#: Name of the size check while there is no trend. It is unknown then, and does not change the backup's verdict.
NO_TREND = "backup: size has a trend"
#: Name of the check that states this limit.
NO_CHECKSUMS = "backup: pages without checksums"
#: Seconds between the end of a backup and its catalogue line that do not mean a clock problem.
SAME_MOMENT = 60
#: Order of backup types, from small to large.
RANK = {"full": 2, "diff": 1, "incr": 0}


@dataclass(frozen=True)
class Trend:
    """Plausible size of a backup, as factors of the median of earlier backups of the same type."""

    low: float = 0.5
    high: float = 3.0


@dataclass(frozen=True)
class Manifest:
    """A backup's manifest. ``sha256``: its checksum; ``values``: its ``key=value`` lines before the list of files."""

    sha256: str
    values: t.Mapping[str, t.Any] = field(default_factory=dict)

    def text(self, key: str) -> str | None:
        value = self.values.get(key)
        return None if value is None else str(value)


@dataclass(frozen=True)
class Facts:
    """Facts about a completed backup. ``holdings`` and ``manifest`` are None if they could not be read."""

    wanted: str
    backup: Backup
    database: Database | None
    holdings: Holdings | None
    manifest: Manifest | None
    #: The catalogue's lines of this repository, oldest first.
    earlier: t.Sequence[Line] = ()
    #: Why something could not be read.
    unread: str = ""


def judge(facts: Facts, trend: Trend) -> list[Check]:
    """Return all checks of a backup."""
    return [
        _type(facts),
        _pages(facts),
        _there(facts),
        _wal(facts),
        _manifest(facts),
        _clock(facts),
        _size(facts, trend),
    ]


def verdict_of(checks: t.Sequence[Check]) -> Verdict:
    """Return the verdict of a backup. A missing trend, and a cluster without checksums, do not change it."""
    return worst(check for check in checks if check.name not in (NO_TREND, NO_CHECKSUMS))


def _check(name: str, well: bool, reason: str) -> Check:
    return Check(name, Verdict.PASSED if well else Verdict.FAILED, reason)


def _type(facts: Facts) -> Check:
    name, backup = "backup: type", facts.backup
    if backup.type == facts.wanted:
        return Check(name, Verdict.PASSED, f"{backup.type}, as requested")
    larger = RANK.get(backup.type, -1) > RANK.get(facts.wanted, -1)
    why = "there was no earlier backup to build on" if larger else "less than was requested"
    return _check(name, larger, f"{facts.wanted} was requested, pgBackRest took {backup.type}: {why}")


def _pages(facts: Facts) -> Check:
    name, error = "backup: page checksums", facts.backup.error
    if error:
        reason = "pages with wrong checksums: the cluster's data are damaged. Keep all older backups"
        return Check(name, Verdict.FAILED, reason)
    looked = facts.manifest.values.get("option-checksum-page") if facts.manifest is not None else None
    if looked is False:
        return Check(NO_CHECKSUMS, Verdict.UNKNOWN, "the cluster has no data checksums, so no page was checked")
    if error is None or looked is None:
        return Check(name, Verdict.UNKNOWN, facts.unread or "pgBackRest does not report page checksums")
    return Check(name, Verdict.PASSED, "every copied page has the right checksum")


def _there(facts: Facts) -> Check:
    name, backup = "backup: it is there", facts.backup
    if facts.holdings is None:
        return Check(name, Verdict.UNKNOWN, facts.unread or "the repository could not be listed")
    gone = sorted({backup.label, *backup.references} - facts.holdings.labels)
    if gone:
        return Check(name, Verdict.FAILED, f"the repository lacks {', '.join(gone)}")
    others = len(set(backup.references) - {backup.label})
    more = f", with {others} backups that it needs" if others else ""
    return Check(name, Verdict.PASSED, f"the backup is complete{more}")


def _wal(facts: Facts) -> Check:
    """Check each segment between the backup's start and stop. The backup needs all of them to become consistent."""
    name, backup = "backup: its WAL is there", facts.backup
    if facts.holdings is None:
        return Check(name, Verdict.UNKNOWN, facts.unread or "the archive could not be listed")
    chain = facts.holdings.chain
    reach = chain.reach(backup.timeline, backup.timeline, backup.start_lsn)
    if reach.lsn < backup.stop_lsn:
        return Check(name, Verdict.FAILED, f"the archive lacks WAL segment {reach.missing or reach.reason}")
    line = chain.timelines.get(backup.timeline)
    first, last = (parse_segment(one, chain.segment_size)[1] for one in (backup.start_segment, backup.stop_segment))
    twice = sorted({n for n in range(first, last + 1) if line is not None and n in line.contradictions})
    if twice:
        return Check(
            name,
            Verdict.FAILED,
            f"the archive has WAL segment {chain.name(backup.timeline, twice[0])} twice, with different content",
        )
    return Check(name, Verdict.PASSED, f"{last - first + 1} segments, {backup.start_segment} to {backup.stop_segment}")


def _manifest(facts: Facts) -> Check:
    name, manifest, backup = "backup: manifest", facts.manifest, facts.backup
    if manifest is None:
        return Check(name, Verdict.UNKNOWN, facts.unread or "the backup's manifest could not be read")
    expected = {
        "backup-label": backup.label,
        "backup-type": backup.type,
        "backup-lsn-start": lsn_text(backup.start_lsn),
        "backup-lsn-stop": lsn_text(backup.stop_lsn),
        "db-system-id": None if facts.database is None else str(facts.database.system_id),
    }
    wrong = [
        f"{key} is {manifest.text(key)}, not {value}" for key, value in expected.items() if manifest.text(key) != value
    ]
    same = f"the manifest agrees with pgbackrest info; sha256 {manifest.sha256[:16]}…"
    return _check(name, not wrong, "; ".join(wrong) or same)


def _clock(facts: Facts) -> Check:
    """Check that the clock was not set back. A wrong clock makes backups expire too early or too late."""
    name, backup = "backup: the clock goes forward", facts.backup
    if backup.stopped < backup.started:
        early = f"{backup.started - backup.stopped} s before it began"
        return Check(name, Verdict.UNKNOWN, f"the clock was set back: the backup ended {early}")
    last = max(
        (seconds(line["utc"]) for line in facts.earlier if line.get("label") not in (None, backup.label)), default=0
    )
    if backup.stopped < last:
        early = f"{last - backup.stopped:.0f} s before the previous backup"
        return Check(name, Verdict.UNKNOWN, f"the clock was set back: the backup ended {early}")
    return Check(name, Verdict.PASSED, "the backup ended after its begin, and after all earlier backups")


def _size(facts: Facts, trend: Trend) -> Check:
    """Compare the size with earlier backups. Too small: failed. Too large: unknown, as the database may have grown."""
    name, size = "backup: size fits the trend", facts.backup.size
    sizes = sizes_before(facts.earlier, facts.backup)
    if len(sizes) < ENOUGH:
        return Check(
            NO_TREND,
            Verdict.UNKNOWN,
            f"the size cannot be compared yet: there are {len(sizes)} earlier {facts.backup.type} backups of {ENOUGH}",
        )
    usual = statistics.median(sizes)
    reason = (
        f"the database has {size} bytes, {size / usual:.2f} times the median of the last {len(sizes)} backups"
        f" ({usual:.0f} bytes); expected is {trend.low:g} to {trend.high:g} times"
    )
    if size < trend.low * usual:
        return Check(name, Verdict.FAILED, reason)
    return Check(name, Verdict.UNKNOWN if size > trend.high * usual else Verdict.PASSED, reason)


def sizes_before(earlier: t.Sequence[Line], backup: Backup) -> list[int]:
    """Return the sizes of the newest backups of the same type. Bad ones count too, so the trend follows a new size."""
    same = [line for line in others(earlier, backup) if line.get("type") == backup.type]
    return [int(line["size"]) for line in same if line.get("size")][-COMPARED:]


def others(earlier: t.Sequence[Line], backup: Backup) -> list[Line]:
    """Return the catalogue lines of other backups, without runs that produced no backup."""
    return [line for line in earlier if line.get("label") not in (None, backup.label)]


# --- the catalogue's line ---------------------------------------------------------------------------------------------


def line(
    *, stanza: str, repo: int, wanted: str, began_utc: str, utc: str, by: str, checks: t.Sequence[Check], took: float
) -> dict[str, t.Any]:
    """Return the catalogue line of a run without a backup. The values of a backup come from :func:`described`."""
    nothing = ("label", "type", "size", "repository_size", "timeline", "start_lsn", "stop_lsn", "start_segment",
               "stop_segment", "system_id", "key_id", "manifest_sha256", "from", "wal_bytes_since_last")  # fmt: skip
    return {
        "schema": SCHEMA,
        "utc": utc,
        "began_utc": began_utc,
        "stanza": stanza,
        "repo": repo,
        "wanted": wanted,
        **dict.fromkeys(nothing),
        "versions": {},
        "verdict": verdict_of(checks).value,
        "checks": [check.as_dict() for check in checks],
        "seconds": round(took, 3),
        "by": by,
    }


def described(facts: Facts) -> dict[str, t.Any]:
    """Return the facts about a backup as fields of the catalogue."""
    backup, manifest = facts.backup, facts.manifest
    versions = {"pgbackrest": "backrest-version", "postgresql": "db-version"}
    return {
        "label": backup.label,
        "type": backup.type,
        "size": backup.size,
        "repository_size": backup.alone,
        "timeline": backup.timeline,
        "start_lsn": lsn_text(backup.start_lsn),
        "stop_lsn": lsn_text(backup.stop_lsn),
        "start_segment": backup.start_segment,
        "stop_segment": backup.stop_segment,
        "system_id": None if facts.database is None else str(facts.database.system_id),
        "versions": {word: manifest.text(key) for word, key in versions.items()} if manifest is not None else {},
        "manifest_sha256": None if manifest is None else manifest.sha256,
        "wal_bytes_since_last": wal_since(facts),
    }


def wal_since(facts: Facts) -> int | None:
    """Return the bytes of WAL from the end of the previous backup to the end of this one; None for the first one."""
    system = None if facts.database is None else str(facts.database.system_id)
    before = [line for line in others(facts.earlier, facts.backup) if line.get("system_id") == system]
    return facts.backup.stop_lsn - lsn_number(before[-1]["stop_lsn"]) if before else None


def unlisted(backups: t.Sequence[Backup], lines: t.Sequence[Line]) -> list[Backup]:
    """Return the backups that the catalogue lacks: a playbook or a person took them, or their run was killed."""
    known = {line.get("label") for line in lines}
    return [backup for backup in backups if backup.label not in known]


def taken_up(wanted: str, cut_off: Line | None) -> str:
    """Return the type of backup that this run takes. A run resumes a larger backup that was interrupted.

    pgBackRest resumes only a backup of the same type, and deletes the remains of others. If a resumed backup is
    interrupted again, it is not resumed: it may be the cause of the crash.
    """
    before = str((cut_off or {}).get("wanted", ""))
    if cut_off is None or cut_off.get("takes_up") or RANK.get(before, -1) <= RANK[wanted]:
        return wanted
    return before


def builds_on_damage(lines: t.Sequence[Line], verifications: t.Sequence[Line]) -> bool:
    """Whether the next backup would need one that has failed a verification. Both lists are of one repository."""
    # The label of a backup begins with that of its full backup.
    chain = max((str(line["label"]).partition("_")[0] for line in lines if line.get("label")), default=None)
    failed = [one for one in verifications if one.get("verdict") == Verdict.FAILED.value]
    checks = [check for one in failed for check in one.get("checks") or () if check.get("verdict") == one["verdict"]]
    damaged = [*(one.get("label") for one in failed), *(check.get("backup") for check in checks)]
    return any(str(label).partition("_")[0] == chain for label in damaged)


def seconds(utc: str) -> float:
    """Convert ``2026-11-26T12:00:00Z`` to seconds since 1970."""
    return datetime.fromisoformat(utc).timestamp()


def time_left(elapsed: float, percent: float | None) -> float | None:
    """Estimate the remaining seconds of a backup at its present speed; None during the first percent."""
    if percent is None or percent < 1 or elapsed <= 0:
        return None
    return elapsed * (100 - min(percent, 100.0)) / percent


# --- where pages are read from ----------------------------------------------------------------------------------------


def standby(members: t.Sequence[Member], *, behind: int = 4 * SEGMENT_SIZE) -> tuple[str | None, str]:
    """Return the standby that pgBackRest would read; or None, and why it has to read the primary.

    pgBackRest takes the first standby that it can reach, in the order of its configuration. Then it waits until this
    standby has replayed the start of the backup.

    :param behind: maximum replay lag in bytes. With more lag, pgBackRest could time out.
    """
    primary = next((one for one in members if one.standing is Standing.PRIMARY), None)
    first = next((one for one in members if one.standing is Standing.STANDBY), None)
    if primary is None or first is None:
        return None, "no member answers as primary" if primary is None else "no standby answers"
    if first.receiving_from is None:
        return None, f"{first.name} does not stream"
    if first.replay_paused:
        return None, f"{first.name} does not replay"
    lag = lsn_number(primary.written_lsn or "0/0") - lsn_number(first.replayed_lsn or "0/0")
    if lag > behind:
        return None, f"{first.name} is {lag} bytes behind"
    return first.name, ""

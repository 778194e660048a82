# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse the output of pgBackRest 2.55, and describe its errors."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandFailed,
    CommandTimedOut,
    InputError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import (
    archive_facts,
    pgbackrest,
    wal_chain_rules,
)

FIXTURES = Path(__file__).parent / "fixtures"
INFO = (FIXTURES / "pgbackrest-info.json").read_text(encoding="utf-8")
LISTED = (FIXTURES / "pgbackrest-repo-ls.json").read_text(encoding="utf-8")


def unreadable(message: str) -> str:
    entry = json.loads(INFO)
    entry[0]["repo"][1]["status"] = {"code": 99, "message": message}
    return json.dumps(entry)


def test_info_is_parsed() -> None:
    stanza = pgbackrest.parse_info(INFO, "lab")
    assert [(repo.number, repo.readable) for repo in stanza.repositories] == [(1, True), (2, True)]
    assert [backup.type for backup in stanza.backups_of(1)][:2] == ["full", "incr"]
    newest = stanza.backups_of(1)[-1]
    assert (newest.timeline, newest.error, len(newest.references)) == (16, False, 4)
    assert newest.as_dict()["stop_lsn"] == lsn_text(newest.stop_lsn)
    present, held = stanza.present(1), stanza.archive(2)
    assert present is not None and present.version == "17"
    assert held is not None and held.name == "17-1"


def test_a_missing_stanza_is_parsed() -> None:
    missing = {"code": 1, "message": "missing stanza path"}
    said = [{"name": "none", "archive": [], "backup": [], "db": [], "status": missing,
             "repo": [{"key": 1, "cipher": "none", "status": missing}]}]  # fmt: skip
    stanza = pgbackrest.parse_info(json.dumps(said), "none")
    assert (stanza.present(1), stanza.archive(1), stanza.backups_of(1)) == (None, None, ())
    with pytest.raises(InputError):
        stanza.repository(7)


@pytest.mark.parametrize("text", ["", "[]", "{}", '[{"name": "lab"}]'])
def test_invalid_output_is_unknown(text: str) -> None:
    with pytest.raises(UnknownError):
        pgbackrest.parse_info(text, "lab")


@pytest.mark.parametrize(
    ("message", "told"),
    [
        ("[CryptoError] unable to verify certificate presented by 'store-b:8333': [20] unable to get", "not trusted"),
        ("[FormatError] unable to load info file\nFormatError: key/value found outside of section at", "key is wrong"),
        ("[HostConnectError] unable to connect to 'repo-a:8432': Connection refused", "cannot be reached"),
        ("something never seen", "something never seen"),
    ],
)
def test_an_error_is_found_although_the_exit_code_is_0(message: str, told: str) -> None:
    """``info`` returns 0 for an untrusted certificate, and for a wrong key."""
    stanza = pgbackrest.parse_info(unreadable(message), "lab")
    pgbackrest.demand_readable(stanza, [1])
    with pytest.raises(UnknownError, match=told):
        pgbackrest.demand_readable(stanza, [1, 2])


@pytest.mark.parametrize(
    ("stderr", "told"),
    [
        ("ERROR: [095]: unable to load info\n CryptoError: unable to flush\n HINT: is or was the repo", "key is wrong"),
        ("WARN: unable to connect to x\nERROR: [039]: 403 (Forbidden) SignatureDoesNotMatch", "refuses the access key"),
        ("ERROR: [050]: unable to acquire lock on file '/tmp/pgbackrest/lab-backup-1.lock'", "another pgBackRest"),
        ("ERROR: [041]: unable to write: No space left on device", "is full"),
        ("ERROR: [028]: backup info file and archive info file do not match\nHINT: stanza-upgrade", "another cluster"),
        ("WARN: unable to check pg1: unable to connect\nERROR: [056]: unable to find primary cluster", "no primary"),
    ],
)  # fmt: skip
def test_errors_have_a_description(stderr: str, told: str) -> None:
    def run(argv: t.Sequence[str], **_more: t.Any) -> Completed:
        raise CommandFailed("ended", argv=argv, rc=1, stderr=stderr)

    with pytest.raises(CommandFailed, match=told) as caught:
        pgbackrest.Client(run, "lab").call("backup")
    assert caught.value.next_step and caught.value.stderr_tail == stderr


def test_a_timeout_has_a_description() -> None:
    def run(argv: t.Sequence[str], **_more: t.Any) -> Completed:
        raise CommandTimedOut("killed", argv=argv)

    with pytest.raises(CommandTimedOut) as caught:
        pgbackrest.Client(run, "lab").info()
    assert "repository" in (caught.value.next_step or "")


def test_unreadable_characters_after_a_wrong_key_are_ignored() -> None:
    """A file that was decrypted with a wrong key is random data, and ``info`` quotes it."""
    text = unreadable("key/value found outside of section at line 1: NOISE").replace("NOISE", "\x01\x0b\ufffd")
    with pytest.raises(UnknownError, match="key is wrong"):
        pgbackrest.demand_readable(pgbackrest.parse_info(text, "lab"), [2])


def test_files_are_listed() -> None:
    files = pgbackrest.parse_listing(LISTED)
    assert sum(name.endswith(".history") for name in files) == 15
    assert files["0000000100000000"] is None
    assert pgbackrest.parse_listing('{".":{"type":"path"}}') == {}
    with pytest.raises(UnknownError):
        pgbackrest.parse_listing("[]")


def test_versions_are_compared_as_numbers() -> None:
    assert pgbackrest.parse_version("pgBackRest 2.55.1\n") > pgbackrest.parse_version("pgBackRest 2.45")
    with pytest.raises(UnknownError):
        pgbackrest.parse_version("no")


DUMP = """\
rmgr: Heap        len (rec/tot):     71/    71, tx:        760, lsn: 0/05000110, prev 0/050000D8, desc: INSERT off: 9
rmgr: Transaction len (rec/tot):     46/    46, tx:        760, lsn: 0/05000158, prev 0/05000110, desc: COMMIT 2026-11-23 10:59:27.978563 UTC
rmgr: XLOG        len (rec/tot):     24/    24, tx:          0, lsn: 0/05000188, prev 0/05000158, desc: SWITCH
"""  # noqa: E501


def test_the_last_record_and_the_last_commit_are_read_from_the_wal() -> None:
    end = archive_facts.parse_dump(DUMP)
    assert (end.last_record, end.commit_lsn) == (0x5000188, 0x5000158)
    assert end.commit_time == pytest.approx(1795431567.978563)
    assert archive_facts.parse_dump("").last_record is None


class Repository:
    """Replaces repo-ls and repo-get of one repository, and pg_waldump for the fetched files."""

    def __init__(self, dumps: dict[str, str]) -> None:
        self.dumps = dumps
        self.read: list[str] = []

    def __call__(self, argv: t.Sequence[str], **_more: t.Any) -> Completed:
        out = ""
        if argv[0] == "pgbackrest":
            out = '{".":{"type":"path"}}'
            if argv[-1].startswith("backup/"):
                labels = {b["label"]: {"type": "path"} for b in json.loads(INFO)[0]["backup"]}
                out = json.dumps({**labels, "latest": {"type": "link"}})
            elif argv[-1].endswith(".history"):
                self.read.append(Path(argv[-1]).name)
                out = (FIXTURES / "00000010.history").read_text(encoding="utf-8")
                lines = out.splitlines(keepends=True)
                out = "".join(line for line in lines if line.strip()[:2].strip() and older(line, argv[-1]))
            elif argv[-1].startswith("archive/"):
                out = LISTED
        elif argv[0].endswith("pg_waldump"):
            out = self.dumps.get(Path(argv[1]).name, "")
        return Completed(tuple(argv), 0, out, "", 0.1)


def older(line: str, path: str) -> bool:
    return int(line.partition("\t")[0]) < int(Path(path).stem, 16)


def test_a_real_archive_with_sixteen_timelines_is_complete() -> None:
    stanza = pgbackrest.parse_info(INFO, "lab")
    client = pgbackrest.Client(Repository({}), "lab")
    held = archive_facts.holdings(client, stanza, 1, "/bin")
    assert held.chain.newest() == 16
    assert [n for n, _left in held.chain.lineage(16)] == list(range(1, 17))
    assert held.chain.lost_histories == () and held.chain.unknown_files == ()
    assert held.labels >= {backup.label for backup in held.backups}
    reach = held.chain.reach(16, 1, held.backups[0].start_lsn)
    assert not reach.reason


class Moving(Repository):
    """A repository that changes meanwhile:

    a segment arrives after the first list, and a backup expires after ``info``.
    """

    def __init__(self, *, comes: str = "", expires: str = "") -> None:
        super().__init__({})
        self.comes, self.expires = comes, expires

    def __call__(self, argv: t.Sequence[str], **more: t.Any) -> Completed:
        done = super().__call__(argv, **more)
        said = done.stdout
        if "info" in argv:
            entry = json.loads(INFO)
            entry[0]["backup"] = [one for one in entry[0]["backup"] if one["label"] != self.expires]
            said = json.dumps(entry)
        elif argv[-1].startswith("backup/"):
            said = json.dumps({label: kind for label, kind in json.loads(said).items() if label != self.expires})
        elif "repo-ls" in argv and self.comes:
            said = json.dumps({path: file for path, file in json.loads(said).items() if self.comes not in path})
            self.comes = ""
        return Completed(done.argv, 0, said, "", 0.1)


def test_a_segment_that_arrives_late_is_no_gap() -> None:
    """Several segments are archived in parallel, and a long list does not show a single moment."""
    stanza = pgbackrest.parse_info(INFO, "lab")
    client = pgbackrest.Client(Moving(comes="00000010000000000000004B"), "lab")
    assert archive_facts.holdings(client, stanza, 1, None).chain.timelines[16].gaps == ()


def test_a_backup_that_expires_meanwhile_is_not_missing() -> None:
    stanza = pgbackrest.parse_info(INFO, "lab")
    gone = stanza.backups_of(1)[-1].label
    held = archive_facts.holdings(pgbackrest.Client(Moving(expires=gone), "lab"), stanza, 1, None)
    assert [one.label for one in stanza.backups_of(1)[:-1]] == [one.label for one in held.backups]


def test_the_newest_history_file_has_all_earlier_timelines() -> None:
    repository = Repository({})
    client = pgbackrest.Client(repository, "lab")
    paths = [f"{number:08X}.history" for number in (2, 5, 16)]
    histories = archive_facts.read_histories(client, 1, "archive/lab/17-1", paths)
    assert {number: wal_chain_rules.parse_history(text) for number, text in histories.items()} == {
        number: wal_chain_rules.parse_history(client.read(1, f"archive/lab/17-1/{number:08X}.history"))
        for number in (2, 5, 16)
    }
    assert repository.read == ["00000010.history"] + [f"{number:08X}.history" for number in (2, 5, 16)]


def test_without_a_commit_in_a_segment_the_previous_one_is_read() -> None:
    stanza = pgbackrest.parse_info(INFO, "lab")
    names = {name.rpartition("/")[2][:24] for name in json.loads(LISTED) if name.startswith("0000001000000000/0")}
    before, last = sorted(names)[-2:]
    switch = DUMP.splitlines()[-1].replace("0/05000188", "0/FF000028")
    client = pgbackrest.Client(Repository({last: switch, before: DUMP}), "lab")
    end = archive_facts.holdings(client, stanza, 1, "/bin").ends[16]
    assert (end.last_record, end.commit_time) == (0xFF000028, pytest.approx(1795431567.978563))


def test_the_primary_replaces_a_lost_standby_but_not_a_full_repository() -> None:
    for complaint in ("ERROR: [056]: unable to find standby cluster", "ERROR: [103]: Connection refused", ""):
        assert pgbackrest.primary_may_help(complaint)
    for complaint in ("ERROR: [064]: No space left on device", "WARN: x\nERROR: [050]: unable to acquire lock"):
        assert not pgbackrest.primary_may_help(complaint)


@pytest.mark.parametrize(
    ("stderr", "away"),
    [
        ("ERROR: [049]: unable to connect to 'repo-a:8432'", True),
        ("ERROR: [039]: HTTP request failed with 403 (Forbidden)", True),
        ("ERROR: [050]: unable to acquire lock", True),
        ("WARN: unable to connect\nERROR: [026]: error restoring 'base/1/1': checksum does not match", False),
        ("ERROR: [095]: CryptoError: unable to flush", False),
    ],
)
def test_pgbackrests_own_words_tell_whether_a_repository_is_out_of_reach(stderr: str, away: bool) -> None:
    error = pgbackrest.explained(CommandFailed("any words", argv=["pgbackrest", "restore"], rc=1, stderr=stderr))
    assert pgbackrest.is_out_of_reach(error) is away

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action backup_report writes two files on the control node from a host's records. It names missing records."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

import months

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import records


def host(folder: Path, days: int = 3) -> Path:
    """A host with records of the first days of November."""
    known = months.month(days)
    kept = records.files("orders", folder)
    for path, lines in ((kept.catalogue, known.catalogue), (kept.verifications, known.verifications)):
        for line in lines:
            records.append(path, line)
    return folder


def reported(control: t.Any, folder: Path, *options: str, others: t.Sequence[Path] = (), **given: t.Any) -> t.Any:
    module = "fraiseql.resilience.backup_report"
    read = {"state": "read", "stanza": "orders", "records_directory": "{{ item }}"}
    written = {"name": "orders", "stanza": "orders", "records": "{{ read.results | map(attribute='records') }}"}
    folders = [str(one) for one in (folder, *others)]
    return control.play([{module: read, "loop": folders, "register": "read"}, {module: written | given}], *options)


def test_the_records_of_hosts_that_take_turns_give_the_report_of_one_host(control: t.Any, tmp_path: Path) -> None:
    for number, line in enumerate(months.month(3).catalogue):
        for name in ("all", f"turn{number // 20 % 2}"):
            records.append(records.files("orders", tmp_path / name).catalogue, line)

    def report(*names: str) -> t.Any:
        first, *others = (tmp_path / name for name in names)
        assert reported(control, first, others=others, month="2026-11", repos=[1, 2]).rc == 0
        said = json.loads((tmp_path / "reports" / "backups-orders-2026-11.json").read_text())
        return said["backups"], said["gaps"]

    assert report("turn0", "turn1") == report("all") != report("turn0")


def test_both_files_are_written(control: t.Any, tmp_path: Path) -> None:
    folder = host(tmp_path / "host")
    records.files("orders", folder).catalogue.open("a").write('{"utc": "2026-')
    answer = reported(control, folder, month="2026-11", objectives=months.OBJECTIVES, repos=[1, 2])
    assert answer.rc == 0, answer.stdout
    said = json.loads((tmp_path / "reports" / "backups-orders-2026-11.json").read_text())
    assert (said["cluster"], len(said["backups"]), len(said["verifications"])) == ("orders", 75, 4)
    assert [one["detail"] for one in said["forecast"]["warnings"] if one["code"] == "line_unread"] == [
        "catalogue.jsonl: line 76 is incomplete: the host stopped while it was written"
    ]
    page = (tmp_path / "reports" / "backups-orders-2026-11.html").read_text()
    assert "75 backups" in page and "retention repository 1" in page


def test_the_report_of_a_host_without_records_is_unknown(control: t.Any, tmp_path: Path) -> None:
    answer = reported(control, tmp_path / "none")
    assert answer.rc == 0, answer.stdout
    [said] = [json.loads(path.read_text()) for path in (tmp_path / "reports").glob("*.json")]
    assert said["verdict"] == "unknown"


def test_unreadable_records_are_an_error(control: t.Any, tmp_path: Path) -> None:
    records.files("orders", tmp_path).catalogue.mkdir(parents=True)
    answer = reported(control, tmp_path)
    assert answer.rc != 0 and "could not read the backup records in" in answer.stdout
    assert not (tmp_path / "reports").exists()


def test_check_mode_writes_nothing_and_an_invalid_month_is_refused(control: t.Any, tmp_path: Path) -> None:
    assert reported(control, host(tmp_path / "host", 1), "--check", month="2026-11").rc == 0
    assert not (tmp_path / "reports").exists()
    answer = reported(control, tmp_path, month="Nov 2026")
    assert answer.rc != 0 and "the value is not a month" in answer.stdout

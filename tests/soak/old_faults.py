# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test the soak itself: take one repair out of a clone of the last commit, and soak that clone. See README.md."""

from __future__ import annotations

import argparse
import re
import subprocess
import typing as t
from pathlib import Path

import record
import yaml
from lab_hosts import TOP

FAULTS: dict[str, t.Any] = yaml.safe_load(Path(__file__).with_suffix(".yml").read_text(encoding="utf-8"))
CLONE = TOP / "build" / "soak" / "clone"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, required=True, help="of the first fault; the others get the next numbers")
    parser.add_argument("names", nargs="+", choices=["all", *FAULTS])
    given = parser.parse_args()
    for seed, name in enumerate(FAULTS if "all" in given.names else given.names, given.seed):
        for row in soaked(name, seed):
            shown = any(re.match(FAULTS[name]["finding"], "{kind}: {text}".format(**one)) for one in row["findings"])
            record.add({**row, "old_fault": name, "shown": shown})


def soaked(name: str, seed: int) -> list[record.Row]:
    """Return the rounds until the first finding, or until the time is over."""
    if not CLONE.exists():
        subprocess.run(["git", "clone", "--quiet", TOP, CLONE], check=True)
    for words in (["fetch", "--quiet", "origin", "HEAD"], ["reset", "--quiet", "--hard", "FETCH_HEAD"]):
        subprocess.run(["git", *words], cwd=CLONE, check=True)
    for edit in FAULTS[name]["edits"]:
        (CLONE / edit["file"]).write_text(edited(CLONE, edit), encoding="utf-8")
    own = CLONE / record.FILE.relative_to(TOP)
    own.write_text("", encoding="utf-8")
    asked = [f"SEED={seed}", f"HOURS={record.OLD_FAULT_MINUTES / 60}", "WITHOUT_REPAIR=1"]
    # A finding is what this run hopes for, and makes the command fail.
    subprocess.run(["make", "soak", *asked], cwd=CLONE, check=False)
    if not (rows := record.rows(own)):
        raise SystemExit(f"The soak without the repair of {name} has played no round.")
    return rows


def edited(top: Path, edit: t.Mapping[str, str]) -> str:
    """:raises ValueError: the file does not have the old text exactly once."""
    before, after = (top / edit["file"]).read_text(encoding="utf-8").split(edit["old"])
    return before + edit["new"] + after


if __name__ == "__main__":
    main()

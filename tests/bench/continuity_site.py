# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The site of continuity/facts.yml, with real signatures. Checks a plan against it, without a playbook."""

from __future__ import annotations

import functools
import json
import re
import sys
import typing as t
from datetime import datetime
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "unit" / "samples"))

from ansible.utils.vars import merge_hash
from described import described
from evidence_folders import make_key, seal, signers

from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity.model import Facts, Record
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import utc
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.proof import Trusted
from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.functions_rules import VARIABLES
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust.approval_rules import NAMESPACE
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.continuity import facts, report, source
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.catalogue import loaded

DATA = Path(__file__).parent / "continuity"
PLANS = {"example": source.EXAMPLE, **{path.stem: path for path in sorted(DATA.glob("plans/*.yml"))}}


def position(text: str, part: str) -> int:
    if text.count(part) != 1:
        raise ValueError(f"{part!r} is {text.count(part)} times in the plan, not once")
    return text.index(part)


@functools.cache
def _described(inventory: str) -> t.Any:
    """Reading all runbooks is slow, and most cases have the same inventory."""
    hosts, variables = json.loads(inventory)
    having = {one: [name for name, host in hosts.items() if host["function"] == one] for one in VARIABLES}
    regions = {name: {"resilience_region": host["region"]} for name, host in hosts.items()}
    known = {"groups": {"all": list(hosts), "orders": list(hosts)}}
    return facts.site(
        "orders", {**known, "resilience_layout": described(regions, **having, **variables)}, variables.get
    )


class Site:
    """:param case: as in continuity/planted.yml."""

    def __init__(self, folder: Path, case: Record, now: float | None = None) -> None:
        self.folder, self.file = folder, folder / source.NAME
        self.given = merge_hash(loaded((DATA / "facts.yml").read_text(encoding="utf-8")), dict(case.get("facts", {})))
        self.now = now or datetime.fromisoformat(f"{self.given['today']}T12:00Z").timestamp()
        self.text = PLANS[case.get("plan", "example")].read_text(encoding="utf-8")
        for edit in case.get("edits", ()):
            position(self.text, edit["old"])
            self.text = self.text.replace(edit["old"], edit["new"])
        self.key, self._other = make_key(folder / "key"), make_key(folder / "approver")
        self._write_plan()
        for place, entry in enumerate(filter(None, self.given["evidence"].values())):
            self._seal(self.now - entry["days_ago"] * 86400 - place, entry)

    def _write_plan(self) -> None:
        self.file.write_text(self.text + "# changed\n" * self.given["plan_changed_after_signing"], encoding="utf-8")
        if name := self.given["plan_signed_by"]:
            (self.folder / "approvers").write_text(f"{name} {(self.folder / 'approver.pub').read_text()}")
            sign = ["ssh-keygen", "-Y", "sign", "-n", NAMESPACE, "-f", str(self._other)]
            Path(f"{self.file}.sig").write_text(run(sign, timeout=30, stdin=self.text).stdout)

    def _seal(self, at: float, entry: Record) -> None:
        told = {"cluster": "orders", "verdict": "passed", "ended_utc": utc(at), "signature": "trusted", **entry}
        name = f"{re.sub('[-:]', '', utc(at))}-{told['operation']}-{told['cluster']}"
        key = {"trusted": self.key, "changed": self.key, "foreign": self._other, "missing": None}[told["signature"]]
        folder = seal(self.folder / "evidence" / name, told, key)
        if told["signature"] == "changed":
            (folder / "report.json").write_text("{}")

    def line(self, part: str | int) -> int:
        return part if isinstance(part, int) else self.text.count("\n", 0, position(self.text, part)) + 1

    def facts(self, evidence: t.Any = ()) -> Facts:
        site = _described(json.dumps([self.given["hosts"], self.given["variables"]]))
        archived = {repo: self.now - age for repo, age in self.given["newest_wal_seconds"].items() if age is not None}
        return Facts(self.now, site, evidence, archived, [])

    def findings(self) -> list[Record]:
        read = source.read(self.file)
        if errors := read.errors_for(["orders"]):
            return report.rows(read, errors)
        trusted = Trusted(signers(self.folder / "signers", self.key))
        evidence, doubts = facts.evidence(self.folder / "evidence", read.plan, trusted, self.now)
        return report.rows(
            read, [*doubts, *report.findings(read, self.facts(evidence), str(self.folder / "approvers"))]
        )

    def problems(self) -> list[Record]:
        return [one for one in self.findings() if one["verdict"] != "passed"]

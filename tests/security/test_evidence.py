# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every reader of evidence must reject forged evidence. Each forgery is the only drill of its scenario."""

from __future__ import annotations

import json
import shutil
import typing as t
from collections.abc import Callable
from pathlib import Path

import pytest
from control_node import Control
from evidence_folders import drill, make_key

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import signature

GENUINE = "repository_lost"


def faster(folder: Path) -> None:
    """Change the recovery time, and write a matching manifest."""
    report = folder / "report.json"
    report.write_text(report.read_text().replace('"rto_seconds": 4.0', '"rto_seconds": 0.01'))
    (folder / signature.MANIFEST).write_text(signature.manifest(folder))


def unsigned(folder: Path) -> None:
    faster(folder)
    (folder / signature.SIGNATURE).unlink()


def signed_by_another_key(folder: Path) -> None:
    forger = signature.signer(make_key(folder.parent.parent / f"forger-{folder.name}"), run)
    (folder / signature.ALLOWED_SIGNERS).write_text(forger.allowed_signers)
    faster(folder)
    signature.sign(folder, forger, run)


def copied_under_a_newer_name(folder: Path) -> None:
    folder.rename(folder.with_name(f"20991231T235959Z-{folder.name.partition('-')[2]}"))


def linked(folder: Path) -> None:
    """A link's target can be replaced at any time without a change to the folder."""
    elsewhere = folder.parent.parent / f"{folder.name}.json"
    (folder / "report.json").rename(elsewhere)
    (folder / "report.json").symlink_to(elsewhere)


def hidden_beside(folder: Path) -> None:
    (folder / "approvals").mkdir()
    (folder / "approvals" / signature.SIGNATURE).write_text("as if it had been signed")


def of_another_cluster(folder: Path) -> None:
    """The evidence is signed and unchanged, but belongs to another cluster."""
    shutil.rmtree(folder)
    other = drill(folder.parent, "toy", "ransomware", folder.parent.parent / "key")
    other.rename(other.with_name(f"{other.name.removesuffix('toy')}lab"))


#: By scenario: the forgery.
FORGED: dict[str, Callable[[Path], None]] = {
    "primary_crash": faster,
    "primary_host_lost": unsigned,
    "data_loss": signed_by_another_key,
    "members_lost": copied_under_a_newer_name,
    "region_lost": linked,
    "cross_region_restore": hidden_beside,
    "ransomware": of_another_cluster,
}


@pytest.fixture(scope="module")
def said(tmp_path_factory: pytest.TempPathFactory) -> dict[str, t.Any]:
    """Return the answer of each reader, by its name."""
    control = Control(tmp_path_factory.mktemp("control"))
    directory = control.folder / "evidence"
    for scenario in (GENUINE, *FORGED):
        folder = drill(directory, "lab", scenario, control.key)
        FORGED.get(scenario, lambda _folder: None)(folder)
    asked = {
        "summarised": {"evidence": {"state": "summarised", "cluster": "lab", "series": "s1"}},
        "status": {"readiness_info": {"name": "lab", "objectives": {"rto_seconds": 10, "rpo_seconds": 10}}},
        "availability": {"availability_report": {"name": "lab", "records": {}}},
    }  # fmt: skip
    tasks: list[dict[str, t.Any]] = [
        {f"fraiseql.resilience.{name}": given, "register": reader, "failed_when": False}
        for reader, action in asked.items()
        for name, given in action.items()
    ]
    metrics = "lookup('fraiseql.resilience.operation_metrics', 'evidence', cluster='lab')"
    answers = ", ".join(f"'{reader}': {reader}" for reader in asked)
    told = f"{{{{ {{{answers}, 'metrics': {metrics}}} | to_json }}}}"
    tasks.append({"ansible.builtin.copy": {"content": told, "dest": str(control.folder / "said.json"), "mode": "0600"}})
    answer = control.play(tasks)
    assert answer.rc == 0, answer.stdout
    return t.cast("dict[str, t.Any]", json.loads((control.folder / "said.json").read_text()))


def believed(said: dict[str, t.Any], scenario: str) -> dict[str, bool]:
    """Return which readers accept this scenario as passed."""
    rows = [row["verdict"] for row in said["summarised"]["rows"] if row["scenario"] == scenario]
    disasters = {one["scenario"]: one["drills"] for one in said["status"]["status"]["disasters"]}
    return {
        "summarised": "passed" in rows,
        "status": disasters.get(scenario, 0) > 0,
        "metrics": any(f'scenario="{scenario}"' in line and 'verdict="passed"} 1' in line
                       for line in said["metrics"].splitlines()),
    }  # fmt: skip


def test_all_readers_accept_genuine_evidence(said: dict[str, t.Any]) -> None:
    assert set(believed(said, GENUINE).values()) == {True}, believed(said, GENUINE)


@pytest.mark.attack
@pytest.mark.parametrize("scenario", FORGED, ids=lambda name: FORGED[name].__name__)
def test_no_reader_accepts_forged_evidence(said: dict[str, t.Any], scenario: str) -> None:
    assert set(believed(said, scenario).values()) == {False}, believed(said, scenario)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run status_info with and without pipelining."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from local_play import become_by, played

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import copies
from ansible_collections.fraiseql.resilience.plugins.module_utils.status import status_facts
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import piped

SAMPLES = Path(__file__).resolve().parents[4] / "records" / "drills"
DRILL = "20261123T140637Z-drill-lab"
#: Notes its first argument. As the host "broken", it runs only modules.
PYTHON = f"""#!/bin/sh
echo "$1" >> "$0.calls"
case "$0 $1" in *"broken -I") exit 1;; esac
exec {sys.executable} "$@"
"""


@pytest.mark.parametrize(("host", "calls"), [("piped", [True]), ("plain", [False]), ("broken", [True, False])])
def test_each_way_returns_the_readable_parts_and_the_evidence(tmp_path: Path, host: str, calls: list[bool]) -> None:
    python = tmp_path / host
    python.write_text(PYTHON)
    python.chmod(0o755)
    own = {
        "ansible_connection": "local",
        "ansible_python_interpreter": str(python),
        "ansible_pipelining": host != "plain",
    }
    options = {
        "function": "observer", "cluster": "lab", "copies": str(SAMPLES), "descriptor": "/missing.json",
        "gateways": [{"name": "gw-drill", "host": str(tmp_path), "port": 1}],
        # The name of the evidence contains this password.
        "login": {"user": "app", "database": "app", "password": "drill"},
    }  # fmt: skip
    judge = {"fraiseql.resilience.readiness_info": {"name": "lab", "objectives": {"rto_seconds": 60, "rpo_seconds": 0}}}
    # The example has no trusted signature, so the status reports it as soon as it has arrived.
    received = "before.status.evidence_problems | length == 0 and after.status.evidence_problems | length > 0"
    expected = [
        "found.writes.gateways[0].name == 'gw-********'",
        "'/missing.json' in found.problems[0]",
        "found.folders is undefined",
        received,
    ]
    tasks = [
        {**judge, "register": "before"},
        {"fraiseql.resilience.status_info": options, "register": "found"},
        {**judge, "register": "after"},
        {"ansible.builtin.assert": {"that": expected}},
    ]
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"hosts": {host: own}}}))
    (tmp_path / "play.yml").write_text(yaml.safe_dump([{"hosts": host, "gather_facts": False, "tasks": tasks}]))
    ended = played(tmp_path, "play.yml", "-v", **become_by(tmp_path))
    assert ended.returncode == 0, ended.stdout + ended.stderr
    assert [line == "-I" for line in python.with_suffix(".calls").read_text().splitlines()] == calls


def test_the_piped_program_needs_only_the_standard_library() -> None:
    params = status_facts.defaults(status_facts.argument_spec()) | {
        "function": ["observer", "repository"],
        "cluster": "none",
        "descriptor": "/missing.json",
    }
    program = piped.Program(status_facts.act).called_with(params)
    found = json.loads(subprocess.check_output([sys.executable, "-I", "-S", "-"], input=program))
    assert found.keys() == status_facts.act(params).keys()
    # An error of one function does not stop the other.
    assert "/missing.json" in found["problems"][0]
    assert "window" in found if shutil.which("pgbackrest") else "pgbackrest" in found["problems"][1]


def test_a_hanging_repository_does_not_cost_the_answer_of_the_observer(monkeypatch: pytest.MonkeyPatch) -> None:
    limits = []

    def hanging(_argv: object, *, timeout: float, **_options: object) -> None:
        limits.append(timeout)
        raise UnknownError("pgBackRest does not answer")

    monkeypatch.setattr(status_facts, "run", hanging)
    monkeypatch.setattr(status_facts, "of_observer", lambda _params: [("writes", {"verdict": "failed"})])
    given = {"function": ["observer", "repository"], "cluster": "none", "repository_within": 7}
    found = status_facts.act(status_facts.defaults(status_facts.argument_spec()) | given)
    assert found["writes"] == {"verdict": "failed"}
    assert 0 < max(limits) <= 7


def test_a_host_cannot_send_evidence_of_another_cluster(tmp_path: Path) -> None:
    with pytest.raises(InputError, match="another cluster"):
        copies.receive(tmp_path, "orders", {DRILL: copies.pack(SAMPLES / DRILL)})
    assert list(tmp_path.iterdir()) == []

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Playbooks select checks by their fields. The checks come from the real rules, but all their names are reworded."""

from __future__ import annotations

import json
import sys
import typing as t
from pathlib import Path

import yaml
from local_play import played

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import repository_files_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import window_rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

LABEL = "20261123-154349F"
DAMAGED = f"""archiveId: 15-1, total WAL checked: 9, total valid WAL: 8
backup: {LABEL}, status: invalid, total files checked: 9, total valid files: 8"""


def reworded(*checks: Check) -> list[dict[str, t.Any]]:
    return [{**check.as_dict(), "name": "any words"} for check in checks]


def value(file: str, key: str) -> t.Any:
    """Return the first value of this key in a file of the collection."""
    parts = [yaml.safe_load((catalogue.TOP / file).read_text(encoding="utf-8"))]
    while key not in parts[0] or isinstance(parts[0], list):
        inner = parts[0].values() if isinstance(parts[0], dict) else parts[0]
        parts[:1] = [one for one in inner if isinstance(one, dict | list)]
    return parts[0][key]


def test_playbooks_do_not_depend_on_the_name_of_a_check(tmp_path: Path) -> None:
    wal, backup = reworded(*repository_files_rules.judge(1, DAMAGED))
    first, second = reworded(*(window_rules.readable(repo, Verdict.PASSED) for repo in (1, 2)))
    history = {**second, "code": "history_missing", "verdict": "failed"}
    rows = {"name": "rows", "verdict": "failed", "reason": ""}
    restore, unchecked = (value("playbooks/repository_restore.yml", key) for key in ("repository_checks", "unchecked"))
    lacking = value("roles/pgbackrest/tasks/histories.yml", "__pgbackrest_lacking")
    controls = {name: {**one, "host": ""} for name, one in value("playbooks/controls.yml", "controls").items()}
    control = yaml.safe_load((catalogue.TOP / "playbooks/practice/tasks/control.yml").read_text(encoding="utf-8"))[-1][
        "vars"
    ]
    control |= {"controls": {"c": controls["backup_byte"]}, "control": "c", "control_before": [wal]}
    cases = [
        (
            value("playbooks/practice/drills/backup_corrupt.yml", "broken"),
            {"found": {"checks": [wal, backup]}},
            [LABEL],
        ),
        (restore, {"damaged": rows, "unchecked": unchecked, "window": {"checks": [first, second]}}, [rows, second]),
        (restore, {"damaged": rows, "unchecked": unchecked, "window": {"checks": [first]}}, [rows, unchecked]),
        (lacking, {"number": 2, "__pgbackrest_window": {"checks": [wal, history]}}, [history]),
        (lacking, {"number": 1, "__pgbackrest_window": {"checks": [wal, history]}}, []),
        ("{{ [before, found] }}", {**control, "looked": [wal, backup, {**backup, "repo": 2}]}, [[], [backup]]),
        ("{{ [before, found] }}", {**control, "looked": [wal, rows]}, [[], []]),
        (
            value("playbooks/verify.yml", "block")[1]["vars"]["checks"],
            {"verified": {"results": [{"repo": 2, "checks": [second, rows]}]}},
            [second, {**rows, "name": "repository 2: rows", "repo": 2}],
        ),
        (value("playbooks/tasks/runbook/judge_checks.yml", "codes"), {"wrong": [rows, history]}, ["history_missing"]),
    ]
    tasks = [
        {
            "ansible.builtin.set_fact": {"seen": "{{ seen | default([]) + [asked] }}"},
            "vars": {**given, "asked": expression},
            "loop": [given.get("number", 0)],
        }
        for expression, given, _expected in cases
    ]
    kept = {"ansible.builtin.copy": {"content": "{{ seen | to_json }}", "dest": str(tmp_path / "seen.json")}}
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"hosts": {"observer": local}}}))
    play = {"hosts": "all", "gather_facts": False, "tasks": [*tasks, kept]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    ended = played(tmp_path, "play.yml")
    assert ended.returncode == 0, ended.stdout
    assert json.loads((tmp_path / "seen.json").read_text()) == [expected for _expression, _given, expected in cases]

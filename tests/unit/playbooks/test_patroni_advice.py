# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What failover advises if Patroni promotes no member. A script stands in for patronictl."""

from __future__ import annotations

import os
import sys
from pathlib import Path

import pytest
import yaml
from local_play import played

TASKS = Path(__file__).resolve().parents[3] / "playbooks/tasks/engine_patroni/await_failover.yml"


@pytest.mark.parametrize(("codes", "restores"), [((1, 0), True), ((124, 124), False)], ids=["etcd", "no quorum"])
def test_a_restore_is_advised_only_if_etcd_answers(tmp_path: Path, codes: tuple[int, int], restores: bool) -> None:
    """Without a quorum, Patroni's REST API answers, too, and shows no leader."""
    # The name of each member's configuration file is its exit code.
    (tmp_path / "runuser").write_text('#!/bin/sh\nexit "$5"\n')
    (tmp_path / "runuser").chmod(0o755)
    members = [{"name": f"pg-{number}", "ssh_answers": True, "standing": "refused"} for number in range(len(codes))]
    seen = {"primary": None, "hazards": [], "members": members, "patroni": {"seen": True, "leader": None}}
    play = {
        "hosts": "observer", "gather_facts": False,
        "vars": {"taken_over": seen, "resilience_patroni_config": f"{{{{ {list(map(str, codes))}[item[-1] | int] }}}}"},
        "tasks": yaml.safe_load(TASKS.read_text(encoding="utf-8"))[-2:],
    }  # fmt: skip
    hosts = dict.fromkeys(["observer", *(member["name"] for member in members)])
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"hosts": hosts, "vars": local}}))
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    said = played(tmp_path, "play.yml", PATH=f"{tmp_path}:{os.environ['PATH']}").stdout
    assert "Patroni promoted no member" in said, said
    assert ("fraiseql.resilience.restore" in said) is restores, said


def test_after_a_promotion_no_member_is_asked(tmp_path: Path) -> None:
    members = [{"name": "pg-0", "ssh_answers": True, "standing": "primary"}]
    seen = {"primary": "pg-0", "hazards": [], "members": members, "patroni": {"seen": True, "leader": "pg-0"}}
    tasks = yaml.safe_load(TASKS.read_text(encoding="utf-8"))[-2:]
    play = {"hosts": "localhost", "gather_facts": False, "vars": {"taken_over": seen}, "tasks": tasks}
    (tmp_path / "inventory.yml").write_text("all: {}")
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    ended = played(tmp_path, "play.yml")
    assert ended.returncode == 0 and "skipped=1" in ended.stdout, ended.stdout + ended.stderr

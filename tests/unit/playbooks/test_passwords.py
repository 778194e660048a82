# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""rotate_passwords refuses only earlier passwords that no client uses, and proves that with a login."""

from __future__ import annotations

import typing as t
from pathlib import Path

from simulation import Run, Simulation

TURN = {
    "earlier": ["resilience_probe", "orders"],
    "replaced_by": {"resilience_probe": "resilience_probe_b", "orders": "orders_b"},
}


def logins(answer: str) -> dict[str, t.Any]:
    return {"logins": [{"role": "resilience_probe", "text": "resilience_probe on pg-a1", "answer": answer}]}


def tried(folder: Path, in_use: list[str], after: dict[str, t.Any]) -> tuple[dict[str, t.Any], Run]:
    """Returns the check of each host, and the run."""
    hosts = Simulation(folder, {"login_info refused_within": after, "login_info": logins("accepted")})
    run = hosts.tasks(
        "tasks/rotate_passwords/try_old_passwords.yml", on="pg-a1,observer", turn=TURN, in_use=in_use,
        observer="observer", primary="pg-a1", is_gateway=False, resilience_password_generation=2,
    )  # fmt: skip
    assert run.passed, run.said
    return {call["host"]: call["arguments"]["passwords_check"] for call in run.asked("set_fact passwords_check")}, run


def refused(run: Run) -> set[str]:
    [roles] = run.given("postgresql_accounts @pg-a1", "roles")
    return {role["name"] for role in roles if role["login"] == "refused"}


def test_unused_passwords_are_refused_and_their_files_deleted(tmp_path: Path) -> None:
    checks, run = tried(tmp_path, [], logins("refused"))
    assert refused(run) == set(TURN["earlier"])
    assert [check["verdict"] for check in checks.values()] == ["passed", "passed"]
    assert "gateway observer" in str(run.given("login_info @observer", "servers"))
    deleted = {Path(file["dest"]).name for files in run.given("owned_files", "files") for file in files}
    assert {"pgpass", "replication.pgpass"} <= deleted and not [name for name in deleted if "_b." in name]


def test_a_password_in_use_stays_valid_and_the_rotation_does_not_pass(tmp_path: Path) -> None:
    checks, run = tried(tmp_path, ["orders"], logins("refused"))
    assert refused(run) == {"resilience_probe"}
    assert checks["pg-a1"]["verdict"] == "failed" and "Let them log in as orders_b," in checks["pg-a1"]["reason"]
    assert not run.asked("owned_files")


def test_a_password_that_still_works_fails_the_rotation(tmp_path: Path) -> None:
    checks, run = tried(tmp_path, [], logins("accepted"))
    assert {check["verdict"] for check in checks.values()} == {"failed"} and not run.asked("owned_files")


def test_a_host_that_tried_no_password_proves_nothing(tmp_path: Path) -> None:
    """A killed run may have deleted the files already."""
    checks, _run = tried(tmp_path, [], {"logins": []})
    assert {host: check["reason"] for host, check in checks.items()} == {"pg-a1": "no earlier login role may log in"}

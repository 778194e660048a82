# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The next command of an error: it reuses the options of the current command, and never shows a secret."""

from __future__ import annotations

import json
import shlex
import typing as t
from pathlib import Path

import pytest
import yaml
from ansible import context
from ansible.cli.playbook import PlaybookCLI
from ansible.utils.context_objects import CLIArgs

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandFailed, RefusedError
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice

TOP = Path(__file__).resolve().parents[4]
TASK = {"resilience_cluster": "lab", "inventory_hostname": "pg-a1"}


@pytest.fixture
def typed(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> t.Callable[..., None]:
    """Set the options with which this process was started after ``ansible-playbook``."""
    program = tmp_path / "bin" / "ansible-playbook"
    program.parent.mkdir()
    program.touch()
    monkeypatch.chdir(tmp_path)
    for name in (advice.AWX, advice.HANDED_OVER):
        monkeypatch.delenv(name, raising=False)

    def command_line(*words: str) -> None:
        argv = [str(program), *words]
        monkeypatch.setattr("sys.argv", argv)
        line = PlaybookCLI(argv)
        line.init_parser()
        options = line.post_process_args(line.parser.parse_args(argv[1:]))
        monkeypatch.setattr(context, "CLIARGS", CLIArgs.from_options(options))

    return command_line


def words(*given: t.Any) -> list[str]:
    return shlex.split(advice.playbook_command(*given))


def test_another_playbook_gets_inventory_login_and_settings(typed: t.Callable[..., None]) -> None:
    typed("-i", "hosts.yml", "-i", "h1,", "-u", "anna", "-K", "--vault-id", "a@b.txt", "-e", "@more.yml", "-e",
          "postgresql_port=6432 resilience_accept_loss=flood", "--check", "--limit", "pg-a1", "-e",
          "resilience_confirm=lab postgresql_restart_allowed=true", "fraiseql.resilience.failover")  # fmt: skip
    assert words("rejoin", {}, TASK) == [
        "bin/ansible-playbook", "-i", "hosts.yml", "-i", "h1,", "--user=anna", "--ask-become-pass",
        "--vault-id=a@b.txt", "fraiseql.resilience.rejoin", "-e", "@more.yml", "-e", "postgresql_port=6432",
        "-e", '{"resilience_accept_loss": ""}', "-e", "resilience_cluster=lab", "-e", "resilience_confirm=lab",
    ]  # fmt: skip


def test_the_same_playbook_keeps_its_variables(typed: t.Callable[..., None]) -> None:
    typed("-i", "h1,", "--limit", "pg-a1", "-e", "resilience_candidate=pg-a2 resilience_accept_loss=flood", "x.yml")
    assert words(None, {"resilience_candidate": None, "other": ["a b"]}, TASK) == [
        "bin/ansible-playbook", "-i", "h1,", "x.yml", "--limit", "pg-a1", "-e", "resilience_accept_loss=flood",
        "-e", '{"other": ["a b"]}',
    ]  # fmt: skip


def test_a_repeated_check_stays_a_check(typed: t.Callable[..., None]) -> None:
    """The command would otherwise change hosts, or run all tasks."""
    typed("-i", "h1,", "fraiseql.resilience.site", "--check", "--diff", "--tags", "upkeep,always", "--limit", "a")
    again = ["bin/ansible-playbook", "-i", "h1,", "fraiseql.resilience.site"]
    assert words(None, {}, TASK) == [*again, "--limit", "a", "--check", "--diff", "--tags", "always,upkeep"]
    assert words(None, {"--limit": None, "--tags": None}, TASK) == [*again, "--check", "--diff"]
    assert words("site", {}, TASK) == [*again, "--limit", "a", "-e", "resilience_cluster=lab"]


@pytest.mark.parametrize(
    "value", ["region a is dark", 'it\'s "dark"', "a\nb", "$HOME `id` \\", "ünïcode", 3, True, ["a"]]
)
def test_values_with_special_characters_are_quoted(typed: t.Callable[..., None], value: t.Any) -> None:
    typed("-i", "h1,", "x.yml")
    given = words(None, {"reason": value}, TASK)[-1]
    assert advice._parsed(given)["reason"] == value


SECRETS = [
    ("resilience_probe_password=geheim", "resilience_probe_password"),
    ("ansible_become_pass=geheim", "ansible_become_pass"),
    ('{"resilience_cipher_passphrases_old": {"1": "geheim"}}', "resilience_cipher_passphrases_old"),
    ('{"mine": {"inner": [{"token": "geheim"}]}}', "mine"),
    ("mine=postgresql://anna:geheim@host/db", "mine"),
]


@pytest.mark.parametrize(("given", "name"), SECRETS)
def test_a_secret_becomes_a_variable_of_the_shell(typed: t.Callable[..., None], given: str, name: str) -> None:
    typed("-i", "h1,", "-e", given, "x.yml")
    for command in (
        advice.playbook_command(None, {}, TASK),
        advice.on_host("id", "pg-a1"),
        json.dumps(advice.command_line()),
    ):
        assert "geheim" not in command
    assert f"${{{name}:?}}" in advice.playbook_command("site", {}, TASK)


def test_the_path_of_a_key_is_no_secret(typed: t.Callable[..., None]) -> None:
    typed("-i", "h1,", "-e", "resilience_evidence_key=keys/evidence ansible_ssh_private_key_file=k", "x.yml")
    assert advice.command_line()["secrets"] == []


def test_secret_variables_of_all_roles_are_recognised() -> None:
    names = set()
    for path in (TOP / "roles").glob("*/meta/argument_specs.yml"):
        options = yaml.safe_load(path.read_text(encoding="utf-8"))["argument_specs"]["main"].get("options", {})
        names |= {name for name, option in options.items() if option.get("no_log")}
    assert names
    assert [name for name in names if not advice.SECRET.search(name)] == []


def test_a_command_on_a_host_uses_the_same_connection(typed: t.Callable[..., None]) -> None:
    typed("-i", "h1,", "-u", "anna", "fraiseql.resilience.site")
    found = advice.completed(CommandFailed("x", next_shell="df -h | tail -1").as_result(), TASK)
    assert shlex.split(found["next_command"]) == [
        "bin/ansible", "pg-a1", "-i", "h1,", "--user=anna", "--become", "-m", "shell", "-a", "df -h | tail -1",
    ]  # fmt: skip


def test_in_awx_the_advice_names_the_playbook_and_its_variables(
    typed: t.Callable[..., None], monkeypatch: pytest.MonkeyPatch
) -> None:
    typed("-i", "h1,", "-e", "@/runner/env/extravars", "x.yml")
    monkeypatch.setenv(advice.AWX, "/runner")
    said = advice.playbook_command("rejoin", {}, TASK)
    assert "fraiseql.resilience.rejoin" in said
    assert json.loads(said[said.index("{") :]) == {"resilience_cluster": "lab", "resilience_confirm": "lab"}


def test_the_advice_of_an_inner_run_contains_the_command_of_the_user(
    typed: t.Callable[..., None], monkeypatch: pytest.MonkeyPatch
) -> None:
    typed("-i", "h1,", "fraiseql.resilience.runbook", "-e", "resilience_runbook=split_brain")
    monkeypatch.setenv(advice.HANDED_OVER, json.dumps(advice.command_line()))
    typed("-i", "passing/inventory", "fraiseql.resilience.failover", "-e", "@passing/variables.json")
    assert words(None, {"resilience_accept_loss": "flood"}, TASK) == [
        "bin/ansible-playbook", "-i", "h1,", "fraiseql.resilience.runbook", "-e", "resilience_runbook=split_brain",
        "-e", "resilience_accept_loss=flood",
    ]  # fmt: skip


def test_an_error_without_a_command_stays_unchanged() -> None:
    said = RefusedError("x", next_step="call the owner").as_result()
    assert advice.completed(said, TASK) == said

#!/usr/bin/env python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List each ansible-playbook command in README.md, in docs/ and in the READMEs of roles.

    scripts/printed_commands.py                          # all commands, with their faults
    scripts/printed_commands.py --lab .lab/inventory.yml # the commands that a lab can run, with its names

A command must work when a user copies it: its playbook exists, it names an inventory, the collection reads each
variable, and a playbook that needs a confirmation gets it, or `--check`.
"""

from __future__ import annotations

import argparse
import re
import shlex
import sys
import typing as t
from dataclasses import dataclass
from functools import cache
from pathlib import Path

import yaml

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inputs import declared

TOP = Path(__file__).resolve().parents[1]
COLLECTION = "fraiseql.resilience."
PROGRAM = "ansible-playbook"
#: Playbooks that a new lab cannot run, and why. The drill or test in the reason runs them.
NOT_IN_LAB = {
    "repository_restore": "needs objects that were destroyed: drill ransomware",
    "rotate_repository_key": "needs a second passphrase: tests/rotation",
    "retire_repository_key": "needs a rotated key: tests/rotation",
    "rotate_certificates": "needs new certificates: tests/rotation",
    "rotate_passwords": "needs new passwords: tests/acceptance/test_passwords.py",
    "adoption_undo": "needs an adopted cluster: tests/acceptance/test_adoption.py",
    "restore_commit": "needs a restore before it: drill data_loss",
    "restore_table": "needs a damaged table and a time: tests/unit/plugins/modules/test_restored_table.py",
    "restore_copy": "leaves a server that runs for hours: tests/acceptance/test_everyday.py",
    "acknowledge": "needs an alert: tests/unit/roles/monitoring/test_escalation.py",
    "incident": "needs receivers of alerts: tests/unit/roles/monitoring/test_escalation.py",
    "continuity": "needs a continuity plan: tests/unit/plugins/action/test_continuity.py",
    "exercise": "needs a continuity plan: tests/unit/plugins/action/test_continuity.py",
    "runbooks.application_crashed": "needs the application: drill application_crashed",
    "runbooks.dependency_lost": "needs the application: drill dependency_lost",
    "runbooks.etcd_lost": "needs Patroni: drill etcd_lost",
    "drill_summary": "needs a series of drills: make drill",
}


@dataclass(frozen=True)
class Printed:
    """One command, and the page that shows it."""

    place: str
    words: tuple[str, ...]

    @property
    def playbook(self) -> str:
        return next((word.removeprefix(COLLECTION) for word in self.words if word.startswith(COLLECTION)), "")

    @property
    def variables(self) -> dict[str, t.Any]:
        found: dict[str, t.Any] = {}
        for option, value in zip(self.words, self.words[1:], strict=False):
            if option == "-e" and value.startswith("{"):
                found |= yaml.safe_load(value)
            elif option == "-e" and "=" in value:
                name, _sign, text = value.partition("=")
                found[name] = text
        return found


def printed() -> list[Printed]:
    pages = [TOP / "README.md", *sorted((TOP / "docs").rglob("*.md")), *sorted((TOP / "roles").glob("*/README.md"))]
    return [one for page in pages for one in in_page(page.read_text(encoding="utf-8"), str(page.relative_to(TOP)))]


def in_page(text: str, place: str) -> t.Iterator[Printed]:
    """Find commands in code blocks and in inline code. A backslash at the end of a line continues the command."""
    blocks = re.findall(r"^ *```\w*\n(.*?)^ *```", text, re.MULTILINE | re.DOTALL)
    for block in blocks:
        for line in re.sub(r" *\\\n\s*", " ", block).splitlines():
            yield from _command(line, place)
    for code in re.findall(rf"`({PROGRAM} [^`\n]+)`", text):
        yield from _command(code, place)


def _command(line: str, place: str) -> t.Iterator[Printed]:
    found = re.match(rf"\s*(?:\$ )?(?:\S*/)?({PROGRAM} .*)", line)
    # A command with an ellipsis is not meant to be copied.
    if found and "…" not in found[1].split(" #")[0]:
        yield Printed(place, tuple(shlex.split(found[1], comments=True)))


def faults(command: Printed) -> list[str]:
    """Return why the command fails when a user copies it."""
    path = TOP.joinpath("playbooks", *command.playbook.split(".")).with_suffix(".yml")
    if not command.playbook or not path.is_file():
        return [f"there is no playbook {command.playbook}"]
    # A playbook that only uses the control node needs no inventory.
    found = ["it names no inventory"] if "resilience_cluster" in command.variables and "-i" not in command.words else []
    found += [f"nothing reads the variable {name}" for name in command.variables if name not in known()]
    # The playbooks of runbooks declare no inputs.
    inputs = declared().inputs(command.playbook) if "." not in command.playbook else path.read_text(encoding="utf-8")
    asks = "resilience_confirm" in inputs
    if asks and "--check" not in command.words and "resilience_confirm" not in command.variables:
        reads = command.playbook == "runbook" and command.variables.get("resilience_runbook_mode") != "run"
        found += [] if reads else ["it lacks resilience_confirm"]
    return found


@cache
def known() -> set[str]:
    """Return each word in the collection's own files."""
    files = [path for folder in ("playbooks", "roles", "plugins") for path in (TOP / folder).rglob("*")]
    texts = (path.read_text(encoding="utf-8") for path in files if path.suffix in {".yml", ".py", ".j2"})
    return {word for text in texts for word in re.findall(r"\w+", text)}


def for_lab(command: Printed, inventory: str) -> str | None:
    """Return the command with a lab's names; None if a new lab cannot run it."""
    words = [
        inventory if word.endswith("inventory.yml") else re.sub(r"\borders\b|\$CLUSTER\b", "lab", word)
        for word in command.words
    ]
    excluded = ".".join(command.playbook.split(".")[:2]) in NOT_IN_LAB
    # A list such as db1,db2, names the reader's own hosts. The tests of small sites and foreign clusters have those.
    excluded = excluded or any(word.endswith(",") for word in words)
    if excluded or any("<" in word or "$" in word or word.startswith("@") for word in words):
        return None
    return shlex.join(words)


def in_lab(inventory: str) -> list[str]:
    """Return each different command that a lab can run, without those that create and remove a lab."""
    # The examples of the reference repeat those of the other pages.
    shown = [one for one in printed() if not one.place.startswith("docs/reference/playbooks/")]
    found = [for_lab(one, inventory) for one in shown if not one.playbook.startswith("lab_")]
    commands = sorted(filter(None, found))
    # Some pages quote every value, others only where the shell needs it.
    return list({re.sub("['\"]", "", command): command for command in commands}.values())


def main() -> int:
    parser = argparse.ArgumentParser(description="Commands that pages show.")
    parser.add_argument("--lab", metavar="INVENTORY", help="print those that this lab can run")
    inventory = parser.parse_args().lab
    wrong = 0
    for command in printed():
        if inventory is not None:
            print(
                for_lab(command, inventory)
                or f"# {command.playbook}: {NOT_IN_LAB.get(command.playbook, 'it needs a value from an incident')}"
            )
            continue
        reasons = faults(command)
        wrong += bool(reasons)
        print(f"{command.place}: {shlex.join(command.words)}" + "".join(f"\n    {reason}" for reason in reasons))
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())

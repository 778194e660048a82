# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Provoke errors in the lab, and follow their advice literally until the cluster is healthy.

A case has a state of the cluster and some runs that fail because of it. Each run may have a fault of its own. A fault
is a context manager. When its block ends, a person has done the step that the advice leaves to people, such as
releasing a lock. After that, the test runs the printed commands.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import shlex
import subprocess
import typing as t
from dataclasses import dataclass
from pathlib import Path
from string import Template

import yaml
from advice import given_with
from lab_hosts import Lab, eventually

TOP = Path(__file__).resolve().parents[2]
#: Maximum number of commands after one run, and timeout in seconds for each.
MOST, SECONDS = 6, 1800
#: The result of a failed task, as JSON.
FAILED = re.compile(r"^(?:fatal|failed): .*? => (\{.*\})$", re.MULTILINE)
#: Playbooks in a command: of the collection, or the file of a case.
PLAYBOOK = re.compile(r"fraiseql\.resilience\.([a-z_.]+)|(\S+/task-\S+\.yml)")
#: Variables with these prefixes belong to roles. All others begin with "resilience_".
OF_ROLES = ("gateway_", "lab_", "pgbackrest_", "postgresql_")


class Advised(t.NamedTuple):
    """A command that an error advised, and the place of this advice in the code. Empty: the place is not known."""

    command: str
    place: str


@dataclass(frozen=True)
class Scene:
    """The lab before a fault.

    ``names``: values for the names in variables, such as $primary. ``end``: what to remove after the test.
    """

    lab: Lab
    folder: Path
    end: contextlib.ExitStack
    names: dict[str, str]

    def __getattr__(self, name: str) -> str:
        """The host, path or time of this name."""
        try:
            return self.names[name]
        except KeyError as error:
            raise AttributeError(name) from error

    def said(self, host: str, command: str, *arguments: str) -> str:
        return self.lab.said(self.names.get(host, host), command, *arguments)

    def sql(self, host: str, statement: str, database: str = "postgres") -> list[list[str]]:
        return self.lab.sql(self.names.get(host, host), statement, database)

    def runs(self, host: str, unit: str) -> bool:
        """Whether a unit of systemd is active on the host."""
        return self.lab.on(self.names.get(host, host)).run("systemctl is-active --quiet %s", unit).rc == 0


Fault = t.Callable[[Scene], t.ContextManager[None]]
#: pytest's fixture ``record_property``, which takes the places of the followed advice.
Record = t.Callable[[str, object], None]


@contextlib.contextmanager
def nothing(_scene: Scene) -> t.Iterator[None]:
    """Leave everything as it is."""
    yield


class Ask(t.NamedTuple):
    """A run that fails, and the playbook that its error advises. ``groups``: more hosts of inventory groups."""

    advised: str
    playbook: str = ""
    variables: t.Mapping[str, t.Any] = {}
    host: str = ""
    tasks: tuple[t.Mapping[str, t.Any], ...] = ()
    limit: str = ""
    groups: t.Mapping[str, str] = {}
    around: Fault = nothing


def play(playbook: str, advised: str = "", **given: t.Any) -> Ask:
    """Run a playbook of the collection. Without ``advised``, the error advises to run it again."""
    own = {name: given.pop(name) for name in ("limit", "groups", "around") if name in given}
    return Ask(advised or playbook, playbook, given, **own)


def tasks(host: str, advised: str, *given: t.Mapping[str, t.Any], around: Fault = nothing) -> Ask:
    """Run tasks on a host, as an operator's own playbook does."""
    return Ask(advised, host=host, tasks=given, around=around)


def module(host: str, advised: str, called: str, /, around: Fault = nothing, **options: t.Any) -> Ask:
    """Run one module of the collection on a host."""
    return tasks(host, advised, {f"fraiseql.resilience.{called}": options}, around=around)


@dataclass(frozen=True)
class Case:
    """A state, the runs that fail in it, and the runs that repair what the advised commands left."""

    state: Fault
    asks: tuple[Ask, ...]
    rest: tuple[Ask, ...] = (play("rejoin"),)
    #: Whether the primary must be in the region of the repository host.
    at_home: bool = False
    name: str = ""

    def __str__(self) -> str:
        return self.name or getattr(self.state, "__name__", "")


# Running commands -----------------------------------------------------------------------------------------------------


def run(command: str, folder: Path) -> subprocess.CompletedProcess[str]:
    """Run a command like an operator who copies it into a new shell in this checkout."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    environment |= {
        "ANSIBLE_CALLBACK_RESULT_FORMAT": "json",
        "ANSIBLE_NOCOLOR": "1",
        "PATH": "/usr/sbin:/usr/bin:/sbin:/bin",
    }
    done = subprocess.run(
        command, shell=True, cwd=TOP, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True,
        timeout=SECONDS, check=False,
    )  # fmt: skip
    with (folder / "followed.log").open("a", encoding="utf-8") as log:
        log.write(f"$ {command}\n{done.stdout}{done.stderr}\n")
    return done


def failures(output: str) -> list[dict[str, t.Any]]:
    return [json.loads(result) for result in FAILED.findall(output)]


def command(scene: Scene, ask: Ask) -> str:
    """The command of a run. Files that it needs stay in the test's folder."""
    common = {"cluster": "lab", "confirm": "lab", "evidence_directory": str(scene.folder / "evidence")}
    given = {
        name if name.startswith(OF_ROLES) else f"resilience_{name}": value
        for name, value in {**common, **ask.variables}.items()
    }
    inventory = f"-i {scene.lab.directory}/inventory.yml"
    if ask.groups:
        more = scene.folder / f"{'-'.join(ask.groups)}.yml"
        write_groups(more, ask.groups)
        inventory += f" -i {more}"
    playbook = f"fraiseql.resilience.{ask.playbook}"
    if ask.tasks:
        found = list(scene.folder.glob("task-*.yml"))
        playbook = str(scene.folder / f"task-{len(found)}.yml")
        Path(playbook).write_text(
            named(scene, [{"hosts": scene.names.get(ask.host, ask.host), "gather_facts": False, "tasks": ask.tasks}]),
            encoding="utf-8",
        )
    limit = f" --limit {named(scene, ask.limit)}" if ask.limit else ""
    return f".venv/bin/ansible-playbook {inventory} {playbook}{limit} -e {shlex.quote(named(scene, given))}"


def named(scene: Scene, content: t.Any) -> str:
    """The content as JSON, with the scene's hosts, paths and times."""
    return Template(json.dumps(content)).safe_substitute(scene.names)


def write_groups(path: Path, groups: t.Mapping[str, str]) -> None:
    """Write an inventory with one host in each group."""
    children: dict[str, t.Any] = {name: {"hosts": {host: {}} if host else {}} for name, host in groups.items()}
    path.write_text(yaml.safe_dump({"all": {"children": children}}), encoding="utf-8")


# Following advice -----------------------------------------------------------------------------------------------------


def advised_by(asked: str, output: str) -> list[Advised]:
    """The commands that the output advises. A command that only shows something is followed by the same run."""
    found = []
    for failure in failures(output):
        if printed := failure.get("next_command"):
            advice = given_with(failure["msg"])
            whole = printed if PLAYBOOK.search(printed) else f"{printed} && {asked}"
            found.append(Advised(whole, advice.place if advice else ""))
    # The last one is followed. Other errors that print the same command are followed with it.
    return [one for one in found if one.command == found[-1].command]


def aim(printed: str) -> str:
    """The last playbook in a command."""
    return next(filter(None, reversed(PLAYBOOK.findall(printed)[-1])))


def as_printed(printed: str) -> str:
    return printed


def follow(scene: Scene, asked: str, person: t.Callable[[str], str] = as_printed) -> list[Advised]:
    """Run a command, then each command that an error advises, until one succeeds. Returns this advice.

    :param person: does the step that each advice leaves to people, and returns the command to run.
    """
    advised: list[Advised] = []
    for _once in range(MOST + 1):
        done = run(asked, scene.folder)
        if done.returncode == 0:
            return advised
        found = advised_by(asked, done.stdout)
        assert found, f"no command follows from: {done.stdout[-3000:]}"
        advised += found
        asked = person(found[-1].command)
    raise AssertionError(f"{MOST} commands did not lead to a success: {advised}")


def provoked(scene: Scene, ask: Ask) -> list[Advised]:
    """Run a command that must fail. Returns its advice."""
    asked = command(scene, ask)
    with ask.around(scene):
        found = advised_by(asked, run(asked, scene.folder).stdout)
    assert found, asked
    assert aim(found[-1].command) == (ask.advised or aim(asked)), found
    return found


def followed(scene: Scene, case: Case) -> list[Advised]:
    """Provoke the errors of a case, and follow them until the cluster is healthy.

    If several errors advise the same playbook, the last of their commands follows them all.
    """
    advised: list[Advised] = []
    printed: dict[str, str] = {}
    with case.state(scene):
        for ask in case.asks:
            found = provoked(scene, ask)
            advised += found
            printed[aim(found[-1].command)] = found[-1].command
    for one in printed.values():
        advised += follow(scene, one)
    for ask in case.rest:
        if not healthy(scene.lab):
            advised += repaired(scene, ask)
    assert eventually(lambda: healthy(scene.lab), seconds=120), advised
    return advised


def repaired(scene: Scene, ask: Ask) -> list[Advised]:
    """Run a command in spite of its fault, and follow the advice if it fails."""
    asked = command(scene, ask)
    with ask.around(scene):
        done = run(asked, scene.folder)
    if done.returncode == 0:
        return []
    found = advised_by(asked, done.stdout)
    assert found, done.stdout[-3000:]
    return found + follow(scene, found[-1].command)


def healthy(lab: Lab) -> bool:
    """Whether one member is primary, and all others stream from it."""
    asked = "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'"
    try:
        streaming = {name for [name] in lab.sql(lab.primary, asked)}
    except (AssertionError, ValueError, RuntimeError):  # testinfra raises a RuntimeError if a host is off
        return False
    return len(streaming & set(lab.members)) == len(lab.members) - 1


def places(advised: t.Iterable[Advised]) -> str:
    """The places of the followed advice, for the report of the test."""
    return "\n".join(sorted({one.place for one in advised} - {""}))


@contextlib.contextmanager
def staged(lab: Lab, folder: Path, *, at_home: bool = False) -> t.Iterator[Scene]:
    """A healthy lab, with the names of its hosts. Afterwards, removes what the test has left."""
    assert eventually(lambda: healthy(lab), seconds=120)
    [repository], [observer] = lab.group("repositories"), lab.group("observers")
    names = {"repository": repository, "observer": observer, "folder": str(folder), "lab": str(lab.directory)}
    with contextlib.ExitStack() as end:
        scene = Scene(lab, folder, end, names)
        if at_home and lab.variable(lab.primary, "resilience_region") != lab.variable(repository, "resilience_region"):
            follow(scene, command(scene, play("failback")))
        primary, standbys = lab.primary, lab.standbys
        own = lab.variable(primary, "resilience_region")
        near, far = sorted(standbys, key=lambda name: lab.variable(name, "resilience_region") != own)
        agent = lab.variable(primary, "resilience_fence_agent")
        names |= {
            "primary": primary, "near": near, "far": far, "region": str(own),
            "data": lab.value(primary, "SHOW data_directory"), "agent": agent["path"],
            "plug": agent["options"]["plug"].replace("{{ inventory_hostname }}", primary),
        }  # fmt: skip
        yield scene

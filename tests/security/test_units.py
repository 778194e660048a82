# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Limit the exposure of each service, as `systemd-analyze security` measures it: 0 is best, 10 is worst."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from described import DESCRIBED

ROLES = Path(__file__).resolve().parents[2] / "roles"
ANSIBLE = Path(sys.executable).parent / "ansible-playbook"
#: Maximum exposure of a service, and maximum number of exceptions.
MOST, EXCEPTIONS = 4.0, 3
#: Comment in a unit that explains the exception.
WHY = re.compile(r"^# No sandbox: \S+", re.MULTILINE)
#: Directory with the units of Debian's packages, for which the collection has drop-ins.
DEBIAN = Path("/lib/systemd/system")
#: A cluster of one host that is in all groups.
GROUPS = ("orders", "members", "repositories", "gateways", "observers")
GIVEN = {
    "application_command": "/usr/bin/shop",
    "application_service": "shop",
    "application_user": "shop",
    "resilience_cluster": "orders",
    "resilience_cipher_generation": 2,
    "resilience_cipher_passphrase": "0123456789abcdef",
    "resilience_cipher_passphrases_old": {1: "fedcba9876543210"},
}
LOCAL = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}

#: All files of roles that define a service: units, and drop-ins for units of other packages.
UNITS = sorted(
    path
    for folder in ("templates", "files")
    for path in ROLES.glob(f"*/{folder}/*")
    if path.is_file() and path.suffix != ".sh" and "\n[Service]\n" in path.read_text(encoding="utf-8")
)

pytestmark = pytest.mark.slow


def places() -> dict[Path, str]:
    """Return the destination of each file, as in the roles' tasks."""
    found = {}
    for tasks in ROLES.glob("*/tasks/*.yml"):
        waiting = [yaml.safe_load(tasks.read_text(encoding="utf-8"))]
        while waiting:
            part = waiting.pop()
            waiting += part.values() if isinstance(part, dict) else part if isinstance(part, list) else []
            if isinstance(part, dict) and "dest" in part:
                for kind, folder in (("template", "templates"), ("copy", "files")):
                    found[tasks.parents[1] / folder / str(part.get(kind))] = part["dest"]
    return found


@pytest.fixture(scope="module")
def units(tmp_path_factory: pytest.TempPathFactory) -> dict[Path, Path]:
    """Write all files with the roles' defaults. Returns the written file for each source."""
    folder = tmp_path_factory.mktemp("units")
    dests = {path: place for path, place in places().items() if path in UNITS}
    wanted = [
        {"source": str(path), "dest": place, "text": f"{{{{ lookup('ansible.builtin.template', '{path}') }}}}"}
        for path, place in dests.items()
    ]
    variables = [str(path) for kind in ("defaults", "vars") for path in sorted(ROLES.glob(f"[!l]*/{kind}/**/*.yml"))]
    write = {"ansible.builtin.copy": {"content": "{{ units | to_json }}\n", "dest": str(folder / "units.json")}}
    tasks = [{**write, "vars": {"units": wanted}}]
    play = {"hosts": "all", "gather_facts": False, "vars_files": variables, "tasks": tasks}
    (folder / "play.yml").write_text(yaml.safe_dump([play]))
    inventory = {"all": {"vars": LOCAL | DESCRIBED, "children": {group: {"hosts": {"one": {}}} for group in GROUPS}}}
    (folder / "inventory.yml").write_text(yaml.safe_dump(inventory))
    given = {key: value for key, value in os.environ.items() if not key.startswith("ANSIBLE_")}
    ended = subprocess.run(
        [str(ANSIBLE), "-i", "inventory.yml", "-e", json.dumps(GIVEN), "play.yml"],
        cwd=folder, check=False, capture_output=True, text=True,
        env={**given, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_HOME": str(folder / "home"), "LC_ALL": "C.UTF-8"},
    )  # fmt: skip
    assert ended.returncode == 0, ended.stdout + ended.stderr
    made = {}
    for unit in json.loads((folder / "units.json").read_text()):
        path = folder / Path(unit["dest"]).relative_to("/etc/systemd/system")
        path.parent.mkdir(exist_ok=True)
        path.write_text(unit["text"])
        made[Path(unit["source"])] = path
    # The lab's image gets its units without a task.
    for path in set(UNITS) - set(made):
        made[path] = Path(shutil.copy(path, folder))
    return made


def miss(what: str) -> t.NoReturn:
    """Fail in CI, which has every package. Skip elsewhere."""
    (pytest.fail if "CI" in os.environ else pytest.skip)(f"{what} is not on this machine. Next: make slow installs it")


def exposure(unit: Path) -> float:
    if shutil.which("systemd-analyze") is None:
        miss("systemd-analyze")
    said = subprocess.run(
        ["systemd-analyze", "security", "--offline=true", "--no-pager", str(unit)],
        capture_output=True, text=True, check=True,
    )  # fmt: skip
    found = re.search(r"exposure level for .*: ([\d.]+) ", said.stdout)
    assert found, said.stdout + said.stderr
    return float(found[1])


def service_of(made: Path) -> Path:
    """Return the unit of a file. For a drop-in, copy Debian's unit beside it."""
    if made.parent.suffix != ".d":
        return made
    unit = made.parent.with_suffix("")
    debian = DEBIAN / re.sub("@.*[.]", "@.", unit.name)
    if not debian.exists():
        miss(debian.name)
    shutil.copy(debian, unit)
    return unit


@pytest.mark.parametrize("source", UNITS, ids=lambda path: path.name)
def test_the_exposure_of_each_service_is_limited(
    source: Path, units: dict[Path, Path], record_property: t.Callable[[str, object], None]
) -> None:
    made = units[source]
    found = exposure(service_of(made))
    if WHY.search(made.read_text()):
        assert found > MOST, f"{source.name} is at {found}, so it is no exception any more"
        return
    record_property("exposure", found)
    assert found <= MOST, f"{source.name}: add the filter fraiseql.resilience.sandbox to its section [Service]"


@pytest.mark.attack
def test_systemd_gives_a_service_no_directory_that_another_user_can_replace(units: dict[Path, Path]) -> None:
    """systemd follows links there. The user postgres owns /var/lib/fraiseql-resilience."""
    settings = re.findall(r"(?m)^StateDirectory=(.*)", "".join(path.read_text() for path in units.values()))
    directories = " ".join(settings).split()
    assert directories
    assert [name for name in directories if name.startswith("fraiseql-resilience/")] == []


def test_few_services_are_exceptions() -> None:
    assert sum(bool(WHY.search(path.read_text(encoding="utf-8"))) for path in UNITS) <= EXCEPTIONS

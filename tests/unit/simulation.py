# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a whole playbook or task file on simulated hosts, for states that a lab reaches only slowly, or by chance.

A test says what the hosts answer, and reads what they were asked. It knows no task, so tasks can be rearranged.
No module runs unless the test asks for it. What the modules do is tested with real servers.
"""

from __future__ import annotations

import functools
import json
import sys
import tempfile
import typing as t
from dataclasses import dataclass, field
from pathlib import Path

import yaml
from described import described
from local_play import played
from sample_cluster import Lab

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import state_facts

PLAYBOOKS = Path(__file__).resolve().parents[2] / "playbooks"
STAND_INS = Path(__file__).with_name("stand_ins")
MEMBERS = ["pg-a1", "pg-a2", "pg-b1"]
SECRETS = {
    f"resilience_{name}": "a secret of a test"
    for name in ("replication_password", "monitor_password", "probe_password", "cipher_passphrase")
}
Result = dict[str, t.Any]


def cluster(members: t.Mapping[str, Result] | None = None, **changed: t.Any) -> Result:
    """Return the answer of cluster_info for a healthy cluster, with these changes. pg-a1 is its primary."""
    facts = {"cluster": "orders", "receivers": ["repo-a-receiver"]}
    seen = state_facts.as_result(facts, list(Lab().members.values()), None)
    changes = [one | (members or {}).get(one["name"], {}) for one in seen["members"]]
    return {**seen, "members": changes, "unconfirmed": None, "confirmed_timeline": None, **changed}


USUAL: Result = {
    "cluster_info": cluster(),
    "evidence state=added": {"marks": []},
    "evidence state=sealed": {"verdict": "passed", "path": "evidence"},
    "history_info": {"primary": {}, "witnesses": [], "set_aside": [], "accepted": {}},
    "host_survey": {"unclaimed": []},
    "pgbackrest_repository": {"repositories": [1, 2]},
    "recovery_probe": {"clock": {"monotonic_ns": 1}, "ledger": "", "status": {"outcomes": {"failed": 0, "unknown": 0}}},
}


@dataclass(frozen=True)
class Run:
    """``said``: the output, on one line. ``calls`` have host, arguments and check_mode."""

    passed: bool
    said: str
    calls: list[Result]

    def asked(self, key: str) -> list[Result]:
        module, *words = key.split()
        return [call for call in self.calls if call["module"] == module and all(one in call["line"] for one in words)]

    def hosts(self, key: str) -> list[str]:
        return [call["host"] for call in self.asked(key)]

    def given(self, key: str, argument: str) -> list[t.Any]:
        return [call["arguments"][argument] for call in self.asked(key) if argument in call["arguments"]]


@dataclass
class Simulation:
    """The cluster orders.

    A key such as ``"demotion @pg-a2 state=disarmed"`` chooses calls: a module, then parts of its host and arguments.
    ``answers`` has a result for each key, or a list of them for successive calls. The first matching key counts.
    Other calls succeed without a change, and roles are left out, unless a key in ``real`` matches.
    A real shell_info finds the files of :meth:`write`. Hosts in ``away`` are unreachable; ``"pg-a1 fencing"`` is
    unreachable only for such calls.
    """

    folder: Path
    answers: Result = field(default_factory=dict)
    real: t.Sequence[str] = ()
    away: t.Sequence[str] = ()
    #: Variables by host, and hosts by function.
    hosts: dict[str, Result] = field(default_factory=dict)
    groups: dict[str, list[str]] = field(default_factory=dict)

    def write(self, host: str, path: str, content: str = "") -> None:
        file = self.folder / host / path.lstrip("/")
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(content)

    def playbook(self, name: str, *options: str, **variables: t.Any) -> Run:
        self._inventory({})
        given = json.dumps({"resilience_cluster": "orders", "resilience_confirm": "orders", **variables})
        return self._played(f"fraiseql.resilience.{name}", "-e", given, *options)

    def tasks(self, file: str, *options: str, on: str = "observer", **variables: t.Any) -> Run:
        """Include a file below playbooks/."""
        return self._included({"ansible.builtin.include_tasks": str(PLAYBOOKS / file)}, on, variables, options)

    def role(self, name: str, file: str, *, on: str, **variables: t.Any) -> Run:
        self.real = [*self.real, "include_role"]
        role = {"name": f"fraiseql.resilience.{name}", "tasks_from": file}
        return self._included({"ansible.builtin.include_role": role}, on, variables, ())

    def plays(self, *plays: Result, options: t.Sequence[str] = (), **variables: t.Any) -> Run:
        """Run these plays on the described cluster."""
        layout = described(self._hosts(), **self._groups(), resilience_postgresql_version=17, **variables)
        self._inventory(
            {"resilience_layout": layout, "resilience_host": "{{ resilience_layout.hosts[inventory_hostname] }}"}
            | variables
        )
        (self.folder / "play.yml").write_text(yaml.safe_dump(list(plays)))
        return self._played("play.yml", *options)

    def _included(self, task: Result, on: str, variables: Result, options: t.Sequence[str]) -> Run:
        return self.plays({"hosts": on, "gather_facts": False, "tasks": [task]}, options=options, **variables)

    def _groups(self) -> dict[str, list[str]]:
        usual = {"members": MEMBERS, "repositories": ["repo-a"], "gateways": ["observer"], "observers": ["observer"]}
        return {**usual, "etcd": [], **self.groups}

    def _hosts(self) -> dict[str, Result]:
        names = dict.fromkeys(name for hosts in self._groups().values() for name in hosts)
        regions = {"pg-a1": "a", "pg-a2": "a", "repo-a": "a", "pg-b1": "b"}
        return {name: {"resilience_region": regions.get(name, "o"), **self.hosts.get(name, {})} for name in names}

    def _inventory(self, variables: Result) -> None:
        known = {
            "ansible_connection": "local", "ansible_become": False, "ansible_python_interpreter": sys.executable,
            "resilience_cluster": "orders", "resilience_postgresql_version": 17, **SECRETS, **variables,
        }  # fmt: skip
        groups = {name: {"hosts": dict.fromkeys(hosts)} for name, hosts in self._groups().items()}
        whole = {"orders": {"hosts": self._hosts(), "vars": known}, **groups}
        (self.folder / "inventory.yml").write_text(yaml.safe_dump(whole, sort_keys=False))

    def _played(self, playbook: str, *options: str) -> Run:
        assert _is_simulated(), "this version of Ansible would run the tasks on this machine"
        return self._run(playbook, *options)

    def _run(self, playbook: str, *options: str) -> Run:
        answers = self.answers | {key: result for key, result in USUAL.items() if key not in self.answers}
        (self.folder / "answers.json").write_text(
            json.dumps({"answers": answers, "real": self.real, "away": self.away})
        )
        calls = self.folder / "calls.jsonl"
        calls.write_text("")
        ended = played(self.folder, playbook, *options, ANSIBLE_CALLBACK_PLUGINS=str(STAND_INS))
        said = " ".join(f"{ended.stdout} {ended.stderr}".replace("\\", "").split())
        return Run(ended.returncode == 0, said, [json.loads(line) for line in calls.read_text().splitlines()])


@functools.cache
def _is_simulated() -> bool:
    """Ansible only warns if it cannot load the stand-in, which replaces private methods."""
    with tempfile.TemporaryDirectory() as folder:
        play = {"hosts": "localhost", "gather_facts": False, "tasks": [{"ansible.builtin.command": "false"}]}
        Path(folder, "play.yml").write_text(yaml.safe_dump([play]))
        Path(folder, "inventory.yml").write_text("all: {}")
        run = Simulation(Path(folder))._run("play.yml")
    return run.passed and run.hosts("command") == ["localhost"]

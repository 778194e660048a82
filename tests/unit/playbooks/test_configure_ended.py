# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The evidence of configure says which hosts keep a change."""

from __future__ import annotations

import sys
from pathlib import Path

import yaml
from local_play import played

PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
MODULE = "fraiseql.resilience.configuration"
#: Replaces the module. It fails in the state that the host's variable ``fails`` names.
ACTION = """
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        if self._task.args["state"] == task_vars.get("fails"):
            return {"failed": True, "changed": True, "msg": "too late"}
        return {"changed": True, "changed_files": ["a.conf"]}
"""


def test_the_evidence_names_the_hosts_that_keep_a_change_which_another_host_did_not_confirm(tmp_path: Path) -> None:
    (tmp_path / "action_plugins").mkdir()
    (tmp_path / "action_plugins/configuration.py").write_text(ACTION)
    (tmp_path / "tasks/configure").mkdir(parents=True)
    tasks = (PLAYBOOKS / "tasks/configure/keep_or_undo.yml").read_text(encoding="utf-8")
    (tmp_path / "tasks/configure/keep_or_undo.yml").write_text(tasks.replace(MODULE, "configuration"))
    trial = (PLAYBOOKS / "plays/configuration_trial.yml").read_text(encoding="utf-8")
    [play] = [one for one in yaml.safe_load(trial.replace("../tasks/", "tasks/")) if one["name"].startswith("Keep")]
    play["vars"] |= {"token": "T", "deadline": 1}
    play["tasks"].append(
        {"ansible.builtin.debug": {"msg": "{{ configure_check.verdict }}: {{ configure_check.reason }}"}}
    )
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play], width=1000))
    known = {
        "ansible_connection": "local", "ansible_python_interpreter": sys.executable, "resilience_cluster": "lab",
        "trial_playbook": "configure", "configure_roles": [], "configure_armed": {},
    }  # fmt: skip
    for state, says in {
        "none": "passed: pg-1 uses its new configuration: a.conf",
        "checked": "failed: The hosts have their old configuration, because the change failed on pg-2: too late",
        "confirmed": "failed: The new configuration stays on pg-1, but pg-2 did not confirm it",
    }.items():
        groups = {"resilience_configured_lab": {"hosts": {"pg-1": {}, "pg-2": {"fails": state}}}}
        (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": known, "children": groups}}))
        ended = played(tmp_path, "play.yml", "-e", "trial_cluster=lab")
        assert says in ended.stdout, ended.stdout + ended.stderr

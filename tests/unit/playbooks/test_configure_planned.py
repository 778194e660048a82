# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""configure checks the files of all hosts before it changes one, and leaves out hosts without a change."""

from __future__ import annotations

import re
import shutil
import sys
from pathlib import Path

import yaml
from described import described
from local_play import played

PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
#: Replace the tasks that write a host's files, and those that change a host.
WRITTEN = {
    "fraiseql.resilience.files": {
        "files": [{
            "dest": "{{ playbook_dir }}/{{ inventory_hostname }}", "content": "{{ wanted }}", "owner": "{{ owner }}",
            "group": "{{ owner }}", "validate": "/bin/grep good %s",
        }]
    }
}  # fmt: skip
#: What members answer about settings that are not in the inventory.
LISTED = {"plain": {"unexpected": []}, "tuned": {"unexpected": ["fsync"]}, "silent": {"msg": "no answer"}}
CHANGED = {"ansible.builtin.copy": {"content": "", "dest": "{{ playbook_dir }}/{{ inventory_hostname }}.changed"}}


def changed(folder: Path, *options: str, **wanted: str) -> tuple[set[str], str]:
    """Run the plays on hosts whose file says "good". Returns the changed hosts, and the output."""
    (folder / "tasks/configure").mkdir(parents=True)
    shutil.copy(PLAYBOOKS / "tasks/configure/plan_change.yml", folder / "tasks/configure")
    reported = (PLAYBOOKS / "tasks/configure/report_drift.yml").read_text(encoding="utf-8")
    (folder / "tasks/configure/report_drift.yml").write_text(
        reported.replace(": prometheus\n", f": {folder.owner()}\n")
    )
    for name, task in (("write_configuration", WRITTEN), ("change_host", CHANGED)):
        (folder / "tasks/configure" / f"{name}.yml").write_text(yaml.safe_dump([task]))
    trial = (PLAYBOOKS / "plays/configuration_trial.yml").read_text(encoding="utf-8")
    plays = yaml.safe_load(trial.replace("../tasks/", "tasks/"))
    names = ("Check the new configuration of all hosts", "Change the configuration of one host after the other")
    chosen = [play for play in plays if play["name"] in names]
    # Without the tasks that need a PostgreSQL member or its health agent.
    others = ("show_drift", "plan_restarts", "choose_roles")
    chosen[0]["tasks"] = [task for task in chosen[0]["tasks"] if not any(name in str(task) for name in others)]
    (folder / "plays.yml").write_text(yaml.safe_dump(chosen, width=1000))
    layout = described(observers=["one"], resilience_monitoring=True, backup_metrics_directory=str(folder))
    local = {
        "ansible_connection": "local", "ansible_python_interpreter": sys.executable, "configure_missing": [],
        "owner": folder.owner(), "resilience_layout": layout, "resilience_host": {"secrets": []},
    }  # fmt: skip
    hosts = {name: {"wanted": text} for name, text in wanted.items()}
    if "lost" in hosts:
        hosts["lost"] |= {"ansible_connection": "ssh", "ansible_host": "127.0.0.1", "ansible_port": "1"}
    if "tuned" in hosts:
        for name, listed in LISTED.items():
            hosts[name] |= {"configure_roles": ["postgresql"], "configure_listed": listed}
    for name in wanted:
        (folder / name).write_text("good")
        (folder / name).chmod(0o644)
    groups = {"resilience_configured_lab": {"hosts": hosts}}
    (folder / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": local, "children": groups}}))
    ended = played(
        folder, "plays.yml", "-e", "resilience_cluster=lab trial_cluster=lab trial_playbook=configure", *options
    )
    assert {(folder / name).read_text() for name in wanted} == {"good"}
    return {path.stem for path in folder.glob("*.changed")}, ended.stdout + ended.stderr


def test_only_hosts_with_a_change_are_changed_and_none_if_one_has_an_error(tmp_path: Path) -> None:
    hosts, said = changed(tmp_path / "good", one="good", two="good and new", three="good and new")
    assert hosts == {"two", "three"}, said
    hosts, said = changed(tmp_path / "bad", one="good", two="good and new", three="wrong")
    assert hosts == set(), said
    assert "found an error in the new content" in said


def test_a_scheduled_check_reports_hosts_that_differ_and_changes_none(tmp_path: Path) -> None:
    schedule = ("--check", "-e", "resilience_configure_report=true")
    wanted = {"one": "good", "two": "good and new", "three": "wrong", "lost": "good", **dict.fromkeys(LISTED, "good")}
    hosts, said = changed(tmp_path / "good", *schedule, **wanted)
    assert hosts == set()
    metrics = (tmp_path / "good/resilience_configuration.prom").read_text()
    differs = re.findall(r'^resilience_configuration_differs{host="(\w+)"} (\d)$', metrics, re.MULTILINE)
    assert dict(differs) == {name: "0" if name in ("one", "plain") else "1" for name in wanted}, said
    assert re.search(r"^resilience_configuration_checked_timestamp_seconds \d{10}\n\Z", metrics, re.MULTILINE)
    # The error is reported, and then ends the run as before.
    assert "found an error in the new content" in said and re.search(r"three .* failed=1 ", said), said

    changed(tmp_path / "unasked", "--check", one="good and new")
    assert not (tmp_path / "unasked/resilience_configuration.prom").exists()

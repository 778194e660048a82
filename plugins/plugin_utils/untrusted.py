# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep a host's answers from becoming settings, paths or hosts of the control node. Control node only.

Root on a host can put anything into the answer of any module, also of Ansible's own ones.
"""

from __future__ import annotations

import re
import sys
import typing as t
from collections.abc import Mapping

from ansible import constants
from ansible.plugins import loader
from ansible.plugins.action import ActionBase
from ansible.vars import clean

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError

#: Facts that Ansible itself gathers. The others stay in ``ansible_facts``.
GATHERED: t.Final = ("ansible_", "discovered_interpreter_", "facter_", "ohai_", "module_setup", "gather_subset")
ENGINES: t.Final = ("manual", "patroni")
HOST: t.Final = re.compile(r"[A-Za-z0-9][A-Za-z0-9._:-]*")


def guard_variables() -> None:
    """For the rest of this run, let no module set a variable, except for the facts that Ansible gathers.

    By default, each fact becomes a variable that overrides the inventory. ``inject_facts_as_vars = false`` would also
    remove ``ansible_hostname`` and the like from a site's own plays.
    """
    usual, options = clean.clean_facts, _connection_options()

    def clean_facts(facts: Mapping[str, t.Any]) -> t.Any:
        return usual({name: facts[name] for name in facts if name.startswith(GATHERED) and name not in options})

    # Ansible's modules import this function by its name.
    for name, module in list(sys.modules.items()):
        if name.startswith("ansible.") and vars(module).get("clean_facts") is usual:
            vars(module)["clean_facts"] = clean_facts


def guard_statistics() -> None:
    """For the rest of this run, let no module set statistics. AWX gives them to later jobs as extra variables."""
    usual = ActionBase._execute_module

    def execute_module(action: t.Any, *given: t.Any, **named: t.Any) -> t.Any:
        answer = usual(action, *given, **named)
        answer.pop("ansible_stats", None)
        return answer

    ActionBase._execute_module = execute_module


def _connection_options() -> set[str]:
    """The variables that say how Ansible runs a module. Ansible keeps only some of them from facts.

    ``ansible_remote_tmp`` is expanded by a shell, and ``ansible_sftp_executable`` runs on the control node.
    """
    plugins = [
        ("connection", loader.connection_loader, "ssh"), ("shell", loader.shell_loader, "sh"),
        ("become", loader.become_loader, "sudo"), ("become", loader.become_loader, "su"),
    ]  # fmt: skip
    return {
        variable
        for kind, source, name in plugins
        for variable in constants.config.get_plugin_vars(kind, source.get(name, class_only=True)._load_name)
    }


def demand_own_cluster(answer: Mapping[str, t.Any], variables: Mapping[str, t.Any]) -> None:
    """Check the answer of cluster_info. Playbooks delegate tasks to its members, and include files by its engine.

    A member that the inventory does not know is accepted: it may have been removed after its loss.

    :raises RefusedError: the answer names an unknown engine, the control node, or a host of another cluster.
    """
    groups = variables.get("groups", {})
    everyone = groups.get("all", ())
    own = groups.get(variables.get("resilience_cluster"), everyone)
    foreign = {*everyone, *constants.LOCALHOST} - set(own)
    names = [*(member["name"] for member in answer.get("members", ())), *filter(None, [answer.get("primary")])]
    wrong = {repr(name) for name in names if not (isinstance(name, str) and HOST.fullmatch(name)) or name in foreign}
    if answer.get("engine", ENGINES[0]) not in ENGINES:
        wrong.add(repr(answer["engine"]))
    if wrong:
        raise RefusedError(
            "the observer names a member or an engine that does not belong to this cluster",
            given=", ".join(sorted(wrong)),
            next_step="if you have moved this host to another cluster, run the playbook site. Otherwise, find out who"
            " changed /etc/fraiseql-resilience/observer.json on the observer",
        )

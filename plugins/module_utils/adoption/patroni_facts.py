# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads a Patroni that the collection did not set up."""

from __future__ import annotations

import base64
import contextlib
import dataclasses
import re
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.member_rules import Wanted
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.patroni_rules import Patroni
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni_yaml
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni import USER, Api
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError, ResilienceError

ANSWER_SECONDS = 30.0


def read(wanted: Wanted, run: Runner) -> Patroni | None:
    """The Patroni that runs the member's server, or the host's only one. None if there is no such Patroni."""
    argv = ["systemctl", "show", "--property=Id,MainPID,ExecStart", "patroni*.service"]
    units = run(argv, timeout=ANSWER_SECONDS, check=False).stdout.split("\n\n")
    running = [_of_unit(unit, run) for unit in units if re.search(r"(?m)^MainPID=[1-9]", unit)]
    own = [one for one in running if one.part("postgresql").get("data_dir", "").rstrip("/") == wanted.data_dir]
    if not own and len(running) != 1:
        return None
    patroni = (own or running)[0]
    with contextlib.suppress(ResilienceError):
        rest = api(patroni, wanted.patroni["address"], wanted.patroni["authority"])
        # This request changes nothing, but needs the right to change.
        dynamic = rest.config(ANSWER_SECONDS)
        members = [one["name"] for one in rest.get("cluster", ANSWER_SECONDS)["members"]]
        return dataclasses.replace(patroni, dynamic=dynamic if isinstance(dynamic, dict) else None, members=members)
    return patroni


def api(patroni: Patroni, address: str, authority: str) -> Api:
    """The REST API with the operator's password. With TLS, ``authority`` (PEM) must have signed its certificate."""
    user = patroni.part("restapi").get("authentication") or {}
    login = base64.b64encode(f"{user.get('username')}:{user.get('password')}".encode()).decode()
    access = {
        "port": patroni.port, "plain": not patroni.tls, "authority": authority,
        "login": f"Basic {login}" if user else "",
    }  # fmt: skip
    return Api({"name": patroni.config.get("name"), "address": address, "unit": patroni.unit, "patroni": access})


def _of_unit(shown: str, run: Runner) -> Patroni:
    [unit] = re.findall(r"(?m)^Id=(.*)$", shown)
    path = "".join(re.findall(r"argv\[\]=\S.* (\S+) ; ignore_errors", shown)[:1])
    return Patroni(unit, path, config_in(path, run))


def config_in(path: str, run: Runner) -> dict[str, t.Any]:
    """The content of Patroni's file; empty if the user postgres cannot read it."""
    # Root does not read the file, because the user postgres may own it.
    read_without_link = ["dd", f"if={path}", "iflag=nofollow", "status=none"]
    try:
        return patroni_yaml.load(run(read_without_link, timeout=ANSWER_SECONDS, user=USER).stdout, run)
    except CommandError:
        return {}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives an adopted Patroni its settings back. What the operator has changed since the adoption stays."""

from __future__ import annotations

import base64
import dataclasses
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption import (
    member_facts,
    patroni_facts,
    patroni_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.originals import Originals
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.patroni_rules import Patroni, Rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.steps import COMMAND_SECONDS
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni, patroni_yaml
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import old_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner

AUTHORITY = Path("/etc/fraiseql-resilience/tls/ca.crt")


def restore(kept: Originals, receivers: t.Iterable[str], run: Runner) -> None:
    """Restore Patroni's file, and on the primary its configuration in etcd. Then wait until Patroni uses them.

    :raises UnknownError: Patroni does not answer, or does not use its settings in time.
    """
    before = Patroni(*(kept.patroni[name] for name in ("unit", "path", "config", "dynamic")))
    now = dataclasses.replace(before, config=patroni_facts.config_in(before.path, run) or before.config)
    rules = _rules(kept.config_dir)
    _restore_file(kept, now, rules, run)
    server = member_facts.local_server(kept.config_dir, kept.port, run)
    if member_facts.read(server).primary:
        # The authority may have changed since the adoption.
        authorities = [kept.patroni.get("authority"), owned_files.read(AUTHORITY)]
        api = patroni_facts.api(now, kept.patroni["address"], "\n".join(filter(None, authorities)))
        dynamic = api.config(COMMAND_SECONDS)
        wanted = patroni_rules.undone_dynamic(before.dynamic or {}, dynamic, rules, receivers)
        api.change("config", "PATCH", patroni.differences(wanted, dynamic) or patroni.NO_CHANGE, COMMAND_SECONDS)

    # Until then, the collection's files must stay: TLS would be off.
    def restored() -> bool | None:
        written = patroni_rules.written(member_facts.read(server), kept.config_dir)
        return set(written) >= set(kept.patroni["written"]) or None

    poll(restored, timeout=COMMAND_SECONDS, interval=0.5, what="Patroni sets your earlier settings again")


def _rules(config_dir: str) -> Rules:
    texts = {name: owned_files.read(Path(config_dir, f"{name}.conf")) or "" for name in ("pg_hba", "pg_ident")}
    return {
        name: [line for line in member_facts.without_ours(text).splitlines() if line.strip()[:1] not in ("", "#")]
        for name, text in texts.items()
    }


def _restore_file(kept: Originals, now: Patroni, rules: Rules, run: Runner) -> None:
    before, file = kept.patroni["config"], t.cast("old_files.File", old_files.of_record(kept.patroni["file"])[now.path])
    wanted = patroni_rules.undone_file(before, now.config, rules)
    # Only the original has the operator's comments.
    if wanted != patroni_rules.undone_file(before, before, {}):
        file = dataclasses.replace(file, content=base64.b64encode(patroni_yaml.dump(wanted, run).encode()).decode())
    old_files.write(now.path, file)
    run(["systemctl", "reload", now.unit], timeout=COMMAND_SECONDS)

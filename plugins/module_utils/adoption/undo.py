# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps that undo an adoption on one host. Each returns whether it changed the host."""

from __future__ import annotations

import json
import re
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption import (
    member_facts,
    member_rules,
    originals,
    patroni_undo,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.originals import Originals
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.steps import COMMAND_SECONDS, RELOAD, SERVER
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import ownership_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_facts import Host
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError

OWN = "/etc/fraiseql-resilience"
DISCARD = "archive_command = 'true'  # Discards WAL after the undo of an adoption. Remove it after the next restart."
#: Without these files, the host is no member and no repository host of the collection.
DESCRIPTORS = tuple(f"{OWN}/{name}.json" for name in ("member", "repository", "adopted", "inheritance"))


@dataclass(frozen=True)
class Undo:
    """One host whose adoption is undone. With ``check_mode``, no step changes it."""

    host: Host
    run: Runner
    check_mode: bool = False

    def demand_undoable(self, members: t.Collection[str]) -> None:
        """Require that the originals fit the cluster with these members.

        :raises RefusedError: they do not.
        """
        kept = originals.read(self.host)
        if not (kept and kept.config_dir) and self.host.at(DESCRIPTORS[0]).exists():
            raise RefusedError(
                "the collection created this member, so it has no earlier configuration",
                next_step="to undo the adoption of the other members, stop Patroni or PostgreSQL on this host, and"
                " remove the host from the inventory",
            )
        if kept and (missing := sorted(set(kept.members) - set(members))):
            raise RefusedError(
                f"the earlier configuration may need {', '.join(missing)}, which the inventory does not have any more",
                next_step=f"restore the configuration by hand from {originals.RECORD}",
            )
        if (
            kept
            and kept.config_dir
            and not kept.patroni
            and member_facts.read(self._server(kept)).primary != kept.primary
        ):
            raise RefusedError(
                f"this member was {'the primary' if kept.primary else 'a standby'} before the adoption, and its"
                " earlier configuration fits only that role",
                next_step="use the playbook switchover to return to the earlier primary",
            )

    def restore(self) -> bool:
        """Stop the collection's services, and restore the original files and settings."""
        kept = originals.read(self.host)
        if kept is None or self.check_mode:
            return kept is not None
        units = self.host.at("/etc/systemd/system").glob("resilience-*")
        names = [path.name for path in units if path.is_file() and "@." not in path.name]
        # A run that was killed may have removed the server's unit already.
        names += [SERVER] if not kept.served and self._systemctl("cat", SERVER, check=False) == 0 else []
        for name in sorted(names, key=lambda name: name.endswith(".service")):
            self._systemctl("disable", "--now", name)
        if kept.patroni:
            patroni_undo.restore(kept, self._slots(of_members=False), self.run)
        originals.restore_files(kept)
        if kept.config_dir:
            self._restore_server(kept)
        self._systemctl("daemon-reload")
        if kept.served:
            self._systemctl("restart", SERVER)
        return True

    def _restore_server(self, kept: Originals) -> None:
        server = self._server(kept)
        if kept.primary:
            # A restore or a rewind has removed them.
            lost = set(kept.standby_slots) & set(kept.slots) - member_facts.read(server).slots.keys()
            for name in sorted(lost):
                server.value(f"SELECT pg_create_physical_replication_slot({literal(name)})")
        # The overrides come first: a standby must not be without a primary_conninfo.
        originals.restore_overrides(kept)
        guard = f"/etc/systemd/system/{member_facts.unit(kept.config_dir)}.d/resilience.conf"
        for path in (guard, *(f"{kept.config_dir}/{name}" for name in member_rules.OWN_FILES)):
            owned_files.remove(Path(path))
        member = member_facts.read(server)
        was_off = member.theirs().get("archive_mode", member_rules.Line("", "off", "")).value == "off"
        # archive_mode stays on until the next restart. Without a command that works, WAL would fill the disk.
        if was_off and member.used["archive_mode"] != "off":
            originals.append(Path(kept.config_dir, f"postgresql{'.base' if kept.patroni else ''}.conf"), DISCARD)
        server.value(RELOAD)

    def await_standby(self) -> None:
        """Wait until a restored standby streams with its earlier settings.

        :raises UnknownError: it does not.
        """
        kept = originals.read(self.host)
        if kept is None or not kept.config_dir or kept.primary or kept.patroni or self.check_mode:
            return
        streams = "SELECT 1 FROM pg_stat_wal_receiver WHERE status = 'streaming' AND conninfo !~ 'fraiseql-resilience'"
        what = "this standby streams with its earlier primary_conninfo"
        poll(lambda: self._server(kept).value(streams) or None, timeout=COMMAND_SECONDS, interval=0.5, what=what)

    def forget(self, cluster: str) -> bool:
        """Drop the collection's slots, and record that the host is the operator's again.

        :raises RefusedError: a file differs from its original.
        """
        kept = originals.read(self.host)
        if kept is None or self.check_mode:
            return kept is not None
        if differing := originals.unrestored(kept):
            raise RefusedError(
                f"these files differ from their originals in {originals.RECORD}: {', '.join(differing)}",
                next_step="stop the program that changes these files, and run this command again",
            )
        # Patroni drops the slots itself.
        if kept.config_dir and not kept.patroni:
            ours = self._slots(of_members=True) - set(kept.slots)
            names = ", ".join(map(literal, ["", *sorted(ours)]))
            drop = f"SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name IN ({names})"
            self._server(kept).change_slots(drop)
        for path in (*DESCRIPTORS, f"{OWN}/patroni.authorization"):
            owned_files.remove(self.host.at(path))
        ownership_facts.claim(self.host, cluster, self.host.claimed().difference(kept.places))
        owned_files.remove_tree(self.host.at(originals.FOLDER))
        return True

    def _slots(self, *, of_members: bool) -> set[str]:
        """The collection's slots. The descriptor also names members that the inventory does not have any more."""
        member = json.loads(self.host.text(DESCRIPTORS[0]) or "{}")
        users = [*(peer["name"] for peer in member.get("peers", []) if of_members), *member.get("receivers", [])]
        return {re.sub(r"[^a-z0-9_]", "_", name.lower()) for name in users}

    def _server(self, kept: Originals) -> LocalServer:
        return member_facts.local_server(kept.config_dir, kept.port, self.run)

    def _systemctl(self, *words: str, check: bool = True) -> int:
        return self.run(["systemctl", *words], timeout=COMMAND_SECONDS, check=check).rc

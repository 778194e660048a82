# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of an adoption that no role does, and its undo. Each returns whether it changed the host."""

from __future__ import annotations

import json
import re
import typing as t
from dataclasses import dataclass, replace
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption import member_facts, member_rules, originals
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.member_rules import Wanted
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.originals import Originals
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import ownership_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import identifier, literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_facts import Host
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError

OWN = "/etc/fraiseql-resilience"
SERVER = "pgbackrest.service"
COMMAND_SECONDS = 120.0
RELOAD = "SELECT pg_reload_conf()"
DISCARD = "archive_command = 'true'  # Discards WAL after the undo of an adoption. Remove it after the next restart."
#: Without these files, the host is no member and no repository host of the collection.
DESCRIPTORS = tuple(f"{OWN}/{name}.json" for name in ("member", "repository", "adopted", "inheritance"))


class Before(t.NamedTuple):
    """The cluster before its adoption: the members with data, and the slots that its standbys use."""

    members: t.Sequence[str]
    slots: t.Sequence[str]


@dataclass(frozen=True)
class Adoption:
    """One host of an adoption. With ``check_mode``, no step changes it."""

    host: Host
    run: Runner
    check_mode: bool = False

    def begin(self, cluster: str, places: t.Sequence[str], wanted: Wanted | None, before: Before) -> bool:
        """Keep the originals, and then record that the roles may change these places.

        :param wanted: None on a host without a server.
        """
        claimed, begun = self.host.claimed({}), self.host.at(originals.UNFINISHED).exists()
        if self.check_mode or (begun and claimed.issuperset(places)):
            return not begun
        if not begun:
            originals.keep(self.host, self._originals(places, wanted, before))
        ownership_facts.claim(self.host, cluster, claimed.union(places))
        return True

    def _originals(self, places: t.Sequence[str], wanted: Wanted | None, before: Before) -> Originals:
        served = self.run(["systemctl", "is-active", SERVER], timeout=COMMAND_SECONDS, check=False).rc == 0
        kept = Originals(originals.files(wanted.config_dir if wanted else ""), places, served)
        if wanted is None:
            return kept
        member = member_facts.read(self._server(wanted))
        return replace(
            kept, config_dir=wanted.config_dir, data_dir=wanted.data_dir, port=wanted.port, primary=member.primary,
            overrides=member_rules.overriding(member, wanted), slots=sorted(member.slots), members=before.members,
            standby_slots=sorted(set(before.slots) - set(wanted.slots)),
        )  # fmt: skip

    def share_key(self, key: str) -> bool:
        """Let an adopted server read the TLS key. A process that runs does not get a new group of its user."""
        kept = originals.read(self.host)
        if kept is None or not kept.config_dir:
            return False
        alone = ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"]
        closed = self.run([*alone, "test", "-r", key], timeout=COMMAND_SECONDS, check=False).rc != 0
        if closed and not self.check_mode:
            self.run(["setfacl", "--modify=user:postgres:r", "--", key], timeout=COMMAND_SECONDS)
        return closed

    def reset(self, wanted: Wanted, spared: t.Collection[str] = ()) -> bool:
        """Reset the values of ALTER SYSTEM that override the collection's files, except ``spared``. Always reloads."""
        server = self._server(wanted)
        names = sorted(member_rules.overriding(member_facts.read(server), wanted).keys() - set(spared))
        if not self.check_mode:
            for statement in (*(f"ALTER SYSTEM RESET {identifier(name)}" for name in names), RELOAD):
                server.value(statement, timeout=COMMAND_SECONDS)
        return bool(names)

    def release_slots(self) -> bool:
        """Create the slots again that the standbys used before. Then they exist, but retain no WAL."""
        kept = originals.read(self.host)
        if kept is None or not kept.config_dir:
            return False
        names = ", ".join(map(literal, ["", *kept.standby_slots]))
        idle = f"FROM pg_replication_slots WHERE slot_name IN ({names}) AND NOT active AND restart_lsn IS NOT NULL"
        renewed = "pg_drop_replication_slot(slot_name), pg_create_physical_replication_slot(slot_name)"
        return bool(self._server(kept).value(f"SELECT {'slot_name' if self.check_mode else renewed} {idle}"))

    def complete(self) -> bool:
        unfinished = self.host.at(originals.UNFINISHED)
        was = unfinished.exists()
        if not self.check_mode:
            owned_files.remove(unfinished)
        return was

    def demand_undoable(self, members: t.Collection[str]) -> None:
        """Require that the originals fit the cluster with these members.

        :raises RefusedError: they do not.
        """
        kept = originals.read(self.host)
        if not (kept and kept.config_dir) and self.host.at(DESCRIPTORS[0]).exists():
            raise RefusedError(
                "the collection created this member, so it has no earlier configuration",
                next_step="to undo the adoption of the other members, stop PostgreSQL on this host, and remove the"
                " host from the inventory",
            )
        if kept and (missing := sorted(set(kept.members) - set(members))):
            raise RefusedError(
                f"the earlier configuration may need {', '.join(missing)}, which the inventory does not have any more",
                next_step=f"restore the configuration by hand from {originals.RECORD}",
            )
        if kept and kept.config_dir and member_facts.read(self._server(kept)).primary != kept.primary:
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
        names = [path.name for path in units if path.is_file() and "@" not in path.name]
        for name in sorted([*names, *([] if kept.served else [SERVER])], key=lambda name: name.endswith(".service")):
            self._systemctl("disable", "--now", name, check=False)
        originals.restore_files(kept)
        if kept.config_dir:
            self._restore_server(kept)
        self._systemctl("daemon-reload")
        if kept.served:
            self._systemctl("restart", SERVER)
        return True

    def _restore_server(self, kept: Originals) -> None:
        server = self._server(kept)
        # The overrides come first: a standby must not be without a primary_conninfo.
        originals.restore_overrides(kept)
        guard = f"/etc/systemd/system/{member_facts.unit(kept.config_dir)}.d/resilience.conf"
        for path in (guard, *(f"{kept.config_dir}/{name}" for name in member_rules.OWN_FILES)):
            owned_files.remove(Path(path))
        member = member_facts.read(server)
        was_off = member.theirs().get("archive_mode", member_rules.Line("", "off", "")).value == "off"
        # archive_mode stays on until the next restart. Without a command that works, WAL would fill the disk.
        if was_off and member.used["archive_mode"] != "off":
            originals.append(Path(kept.config_dir, "postgresql.conf"), DISCARD)
        server.value(RELOAD)

    def await_standby(self) -> None:
        """Wait until a restored standby streams with its earlier settings.

        :raises UnknownError: it does not.
        """
        kept = originals.read(self.host)
        if kept is None or not kept.config_dir or kept.primary or self.check_mode:
            return
        streams = "SELECT 1 FROM pg_stat_wal_receiver WHERE status = 'streaming' AND conninfo !~ 'fraiseql-resilience'"
        what = "this standby streams with its earlier primary_conninfo"
        poll(lambda: self._server(kept).value(streams) or None, timeout=COMMAND_SECONDS, interval=0.5, what=what)

    def forget(self, cluster: str) -> bool:
        """Drop the collection's slots, and record that the host is the operator's again."""
        kept = originals.read(self.host)
        if kept is None or self.check_mode:
            return kept is not None
        if kept.config_dir:
            # The descriptor also names members that the inventory does not have any more.
            member = json.loads(self.host.text(DESCRIPTORS[0]) or "{}")
            users = [*(peer["name"] for peer in member.get("peers", [])), *member.get("receivers", [])]
            ours = {re.sub(r"[^a-z0-9_]", "_", name.lower()) for name in users} - set(kept.slots)
            names = ", ".join(map(literal, ["", *sorted(ours)]))
            drop = f"SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name IN ({names})"
            self._server(kept).value(drop)
        for path in DESCRIPTORS:
            owned_files.remove(self.host.at(path))
        ownership_facts.claim(self.host, cluster, self.host.claimed({}).difference(kept.places))
        owned_files.remove_tree(self.host.at(originals.FOLDER))
        return True

    def _server(self, of: Wanted | Originals) -> LocalServer:
        return member_facts.local_server(of.config_dir, of.port, self.run)

    def _systemctl(self, *words: str, check: bool = True) -> None:
        self.run(["systemctl", *words], timeout=COMMAND_SECONDS, check=check)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of an adoption that no role does. Each returns whether it changed the host."""

from __future__ import annotations

import typing as t
from dataclasses import asdict, dataclass, replace

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption import (
    member_facts,
    member_rules,
    originals,
    patroni_facts,
    patroni_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.member_rules import Wanted
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.originals import Originals
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import ownership_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import identifier, literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_facts import Host
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import old_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.places_rules import Place
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError

SERVER = "pgbackrest.service"
COMMAND_SECONDS = 120.0
RELOAD = "SELECT pg_reload_conf()"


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
        claimed, begun = self.host.claimed(), self.host.at(originals.UNFINISHED).exists()
        if self.check_mode or (begun and claimed.issuperset(places)):
            return not begun
        if not begun:
            originals.keep(self.host, self._originals(places, wanted, before))
        ownership_facts.claim(self.host, cluster, claimed.union(places))
        return True

    def _originals(self, places: t.Sequence[str], wanted: Wanted | None, before: Before) -> Originals:
        served = self.run(["systemctl", "is-active", SERVER], timeout=COMMAND_SECONDS, check=False).rc == 0
        if wanted is None:
            return Originals(originals.files(""), places, served)
        member = member_facts.read(self._server(wanted))
        kept = Originals(originals.files(wanted.config_dir, of_patroni=bool(wanted.patroni["config"])), places, served)
        if wanted.patroni["config"]:
            kept = replace(kept, patroni=self._patroni(member, wanted))
        return replace(
            kept, config_dir=wanted.config_dir, data_dir=wanted.data_dir, port=wanted.port, primary=member.primary,
            overrides=member_rules.overriding(member, wanted), slots=sorted(member.slots), members=before.members,
            standby_slots=sorted(set(before.slots) - set(wanted.slots)),
        )  # fmt: skip

    def _patroni(self, member: member_rules.Member, wanted: Wanted) -> dict[str, t.Any]:
        patroni = patroni_facts.read(wanted, self.run)
        if patroni is None or patroni.dynamic is None:
            raise UnknownError("Patroni does not answer any more, so its configuration in etcd cannot be saved")
        return asdict(patroni) | {
            "file": old_files.as_record(old_files.read([Place(patroni.path)])),
            "address": wanted.patroni["address"],
            "authority": wanted.patroni["authority"],
            "written": patroni_rules.written(member, wanted.config_dir),
        }

    def await_patroni(self, wanted: Wanted) -> None:
        """Wait until Patroni does not override the collection's settings.

        :raises UnknownError: it still does.
        """

        def yielded() -> bool | None:
            return not patroni_rules.written(member_facts.read(self._server(wanted)), wanted.config_dir) or None

        if not self.check_mode:
            poll(
                yielded, timeout=COMMAND_SECONDS, interval=0.5, what="Patroni no longer sets the collection's settings"
            )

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
        return bool(self._server(kept).change_slots(f"SELECT {'slot_name' if self.check_mode else renewed} {idle}"))

    def complete(self) -> bool:
        unfinished = self.host.at(originals.UNFINISHED)
        was = unfinished.exists()
        if not self.check_mode:
            owned_files.remove(unfinished)
        return was

    def _server(self, of: Wanted | Originals) -> LocalServer:
        return member_facts.local_server(of.config_dir, of.port, self.run)

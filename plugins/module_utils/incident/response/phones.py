# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send alerts to phones, and acknowledge an alert when its receiver taps on the message."""

from __future__ import annotations

import contextlib
import functools
import hashlib
import json
import secrets
import time
import typing as t
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from urllib.parse import urlsplit

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.rest import Ask, ask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.watch import say
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.acknowledgement import acknowledge
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.alertmanager import Alertmanager
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response import phone_rules

#: Seconds for which a link works. Alertmanager repeats an urgent message earlier, with a new link.
LINK_SECONDS = 4 * 3600.0
#: Seconds for one request to ntfy or to Alertmanager.
TIMEOUT = 10.0


class Links:
    """Links that acknowledge one alert, once.

    Each link is a file, so a restart neither loses nor revives it. The file's name is a hash of the link's random part.
    So neither a copy of the directory nor the time of an answer reveals a link.

    :param address: the begin of each link.
    """

    def __init__(self, directory: Path, address: str, now: t.Callable[[], float] = time.time) -> None:
        self._directory, self._address, self._now = directory, address.rstrip("/"), now

    def new(self, alert: str, person: str) -> str:
        """:raises RefusedError: the disk cannot be written."""
        self._remove_expired()
        token = secrets.token_urlsafe(32)
        self.keep(token, {"alert": alert, "person": person, "until": self._now() + LINK_SECONDS})
        return f"{self._address}/{token}"

    def keep(self, token: str, what: Mapping[str, t.Any]) -> None:
        owned_files.make_directory(self._directory, mode=0o700)
        owned_files.write(self._file(token), json.dumps(what), mode=0o600)

    def take(self, token: str) -> dict[str, t.Any] | None:
        """The alert and the person of a link, which then no longer works. None: the link does not work."""
        file = self._file(token)
        try:
            what: dict[str, t.Any] = json.loads(file.read_text(encoding="utf-8"))
            # Of several requests at the same time, only one removes the file.
            file.unlink()
        except FileNotFoundError:
            return None
        owned_files.sync(self._directory)
        return what if self._now() < what["until"] else None

    def _file(self, token: str) -> Path:
        return self._directory / hashlib.sha256(token.encode()).hexdigest()

    def _remove_expired(self) -> None:
        for file in self._directory.glob("*"):
            # Another request may remove it at the same time.
            with contextlib.suppress(FileNotFoundError):
                if file.stat().st_mtime < self._now() - LINK_SECONDS:
                    file.unlink()


class Phones:
    """
    :param links: None: messages have no button to acknowledge the alert.
    :param alertmanagers: the Alertmanagers of all observers.
    :param authority: the certificate of the site's own authority. ntfy may have a certificate of it, or a public one.
    """

    def __init__(
        self,
        cluster: str,
        links: Links | None,
        alertmanagers: Sequence[Alertmanager],
        authority: str,
        ask: Ask = ask,
    ) -> None:
        self._cluster, self._links, self._alertmanagers = cluster, links, alertmanagers
        self._authority, self._ask = authority, ask

    def send(self, body: bytes, topic: str, person: str, authorization: str | None) -> None:
        """Send a message of Alertmanager to a topic of ntfy.

        :raises InputError: the message or the address of the topic is not valid, or ntfy refuses the message.
        :raises UnknownError: ntfy does not answer, or asks to repeat the message.
        """
        group = phone_rules.parsed(body)
        server = urlsplit(topic)
        path, _slash, name = server.path.rpartition("/")
        if server.scheme not in ("http", "https") or not server.hostname or not name:
            raise InputError("this is not the address of a topic of ntfy", given=topic)
        place = (server.hostname, server.port or {"http": 80, "https": 443}[server.scheme])
        try:
            status, said = self._ask(
                place, f"{path}/", {"or_ca": self._authority} if server.scheme == "https" else None,
                method="POST", timeout=TIMEOUT,
                body=phone_rules.message(group, name, self._link(group, person)),
                headers={"Authorization": authorization} if authorization else {},
            )  # fmt: skip
        except OSError as error:
            raise UnknownError(f"ntfy on {server.hostname} does not answer: {error}") from error
        if status != 200:
            reason = said.get("error") if isinstance(said, dict) else said
            problem = f"ntfy on {server.hostname} refuses the message (HTTP status {status}): {reason}"
            raise InputError(problem) if 400 <= status < 500 and status != 429 else UnknownError(problem)

    def _link(self, group: phone_rules.Group, person: str) -> str | None:
        if self._links is None or not group.can_be_acknowledged:
            return None
        try:
            return self._links.new(group.name, person)
        except (ResilienceError, OSError) as error:
            # Without the button, the message is still useful.
            say(f"the message about {group.name} has no button: {error}")
            return None

    def acknowledge(self, token: str) -> str:
        """Acknowledge the alert of a link on all observers.

        :raises InputError: the link does not work.
        :raises UnknownError: an Alertmanager does not answer, and the alert does not fire in the others. The link still
            works.
        """
        links = self._links
        what = links.take(token) if links else None
        if links is None or what is None:
            raise InputError("this link has expired or was used before")
        # At the same time, because the phone does not wait until lost observers have timed out one after the other.
        with ThreadPoolExecutor(len(self._alertmanagers)) as pool:
            answers = list(pool.map(functools.partial(self._silence, what), self._alertmanagers))
        ends = max(end for end, _error in answers)
        errors = [error for _end, error in answers if error]
        if errors and not ends:
            links.keep(token, what)
            raise UnknownError("; ".join(errors))
        say(f"{what['person']} acknowledges {what['alert']} by phone")
        return f"{what['alert']} is acknowledged until {ends}" if ends else f"{what['alert']} does not fire any more"

    def _silence(self, what: Mapping[str, str], alertmanager: Alertmanager) -> tuple[str, str]:
        """When the acknowledgement ends, and the error. Both are empty if the alert does not fire."""
        try:
            done = acknowledge(alertmanager, self._cluster, what["alert"], what["person"], time.time())
        except (UnknownError, RefusedError) as error:
            return "", str(error)
        return done["ends_at"], ""

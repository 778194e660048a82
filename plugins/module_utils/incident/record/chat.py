# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Creates an incident's channel in Slack or Mattermost, and posts messages there."""

from __future__ import annotations

import json
import re
import typing as t
from dataclasses import dataclass
from http.client import HTTPException
from urllib.error import HTTPError
from urllib.parse import quote, urlencode, urlsplit

from ansible.module_utils.urls import open_url

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    UnknownError,
)

#: Seconds that the server may take for each answer.
TIMEOUT = 10
#: Mattermost's limit. Slack allows 80 characters.
LONGEST = 64


@dataclass(frozen=True)
class Channel:
    """``id``: how the server names the channel in requests. ``link``: its address for people."""

    id: str
    link: str


class Chat(t.Protocol):
    """A chat server. Each method raises a ResilienceError if the server does not do what it is asked for."""

    def open(self, name: str, text: str) -> Channel:
        """Create the channel, or find the one that an interrupted run has created, and post its first message."""

    def post(self, channel: str, text: str) -> None:
        """Post a message in the channel with this id."""


def chat(url: str, team: str, token: str) -> Chat:
    """The server at this address. Only Mattermost has a team.

    :raises InputError: the token would be sent without encryption.
    """
    parts = urlsplit(url)
    if parts.scheme != "https" and parts.hostname not in ("localhost", "127.0.0.1", "::1"):
        raise InputError("resilience_incident_chat_url does not begin with https://")
    server = _Server(url.rstrip("/"), token)
    return Mattermost(server, team) if team else Slack(server)


def channel_name(incident: str) -> str:
    """The incident's ID in the characters that both servers allow."""
    return re.sub(r"[^a-z0-9_-]", "-", f"incident-{incident.lower()}")[:LONGEST].rstrip("-_")


@dataclass(frozen=True, repr=False)
class _Server:
    """Sends requests with a token."""

    url: str
    token: str

    def ask(self, path: str, body: t.Mapping[str, str] | None = None) -> tuple[int, dict[str, t.Any]]:
        """GET or, with a body, POST. Returns the status and the content of the answer."""
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json; charset=utf-8"}
        data = None if body is None else json.dumps(body)
        host = urlsplit(self.url).hostname
        try:
            # A redirect would send the token to another server, and ~/.netrc would replace the token.
            reply = open_url(
                f"{self.url}{path}", data=data, method="GET" if body is None else "POST", headers=headers,
                timeout=TIMEOUT, follow_redirects="none", use_netrc=False,
            )  # fmt: skip
            status, text = reply.getcode(), reply.read()
        except HTTPError as error:
            status, text = error.code, error.read()
        except (OSError, HTTPException) as error:
            raise UnknownError(f"{host} does not answer ({error})") from error
        except ValueError:
            # The original error contains the token.
            raise InputError("resilience_incident_chat_token has a character that no token has") from None
        try:
            content = json.loads(text)
        except ValueError:
            content = None
        return status, content if isinstance(content, dict) else {}


class Slack:
    """Slack's Web API. The token needs the scopes ``channels:manage`` and ``chat:write``."""

    def __init__(self, server: _Server) -> None:
        self._server = server

    def open(self, name: str, text: str) -> Channel:
        created = self._asked("conversations.create", {"name": name}, allowed="name_taken")
        posted = self._posted(created["channel"]["id"] if created["ok"] else name, text)
        wanted = urlencode({"channel": posted["channel"], "message_ts": posted["ts"]})
        return Channel(posted["channel"], self._asked(f"chat.getPermalink?{wanted}")["permalink"])

    def post(self, channel: str, text: str) -> None:
        self._posted(channel, text)

    def _posted(self, channel: str, text: str) -> dict[str, t.Any]:
        # Slack reads these characters as the begin of a link or of a call to everyone.
        text = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
        return self._asked("chat.postMessage", {"channel": channel, "text": text})

    def _asked(self, method: str, body: t.Mapping[str, str] | None = None, allowed: str = "") -> dict[str, t.Any]:
        status, answer = self._server.ask(f"/api/{method}", body)
        error = answer.get("error") or f"HTTP status {status}"
        if not answer.get("ok") and error != allowed:
            needed = f", needs the scope {answer['needed']}" if answer.get("needed") else ""
            raise RefusedError(f"Slack refused {method.partition('?')[0]} ({error}{needed})")
        return answer


class Mattermost:
    """Mattermost's API v4. The token's account must be a member of the team."""

    def __init__(self, server: _Server, team: str) -> None:
        self._server, self._team = server, team

    def open(self, name: str, text: str) -> Channel:
        team = f"/teams/name/{quote(self._team, safe='')}"
        found = self._asked(f"{team}/channels/name/{name}", allowed=404)
        if "id" not in found:
            wanted = {"team_id": self._asked(team)["id"], "name": name, "display_name": name, "type": "O"}
            found = self._asked("/channels", wanted)
        self.post(found["id"], text)
        return Channel(found["id"], f"{self._server.url}/{quote(self._team, safe='')}/channels/{name}")

    def post(self, channel: str, text: str) -> None:
        self._asked("/posts", {"channel_id": channel, "message": text})

    def _asked(self, path: str, body: t.Mapping[str, str] | None = None, allowed: int = 0) -> dict[str, t.Any]:
        status, answer = self._server.ask(f"/api/v4{path}", body)
        if status == allowed:
            return {}
        if status not in (200, 201) or "id" not in answer:
            raise RefusedError(f"Mattermost refused {path} ({answer.get('message') or f'HTTP status {status}'})")
        return answer

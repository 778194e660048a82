# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook incident creates a channel in a chat, and goes on without the chat server."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from chat_server import TEAM, TOKEN, ChatServer
from incident_site import KEEPERS, OPENED, Site

pytestmark = pytest.mark.slow


def with_chat(folder: Path, url: str, token: str = TOKEN) -> Site:
    """A site whose cluster has a chat server. Its variables are not known on localhost, as in group_vars/orders."""
    site = Site(folder)
    path = folder / "inventory.yml"
    inventory = yaml.safe_load(path.read_text())
    names = {"token": token, "url": url, "team": TEAM}
    inventory["all"]["children"]["orders"]["vars"] = {f"resilience_incident_chat_{k}": v for k, v in names.items()}
    path.write_text(yaml.safe_dump(inventory))
    return site


def test_an_incident_has_one_channel_with_the_runbook_and_the_all_clear(tmp_path: Path) -> None:
    server = ChatServer()
    site = with_chat(tmp_path, server.url)
    site.run("--check", **OPENED)
    assert server.channels == {}
    said = site.run("-vvv", **OPENED)
    assert len(server.channels) == 1
    name, messages = min(server.channels.items())
    link = f"{server.url}/{TEAM}/channels/{name}"
    assert f"The message is in the incident's channel: {link}" in said and TOKEN not in said
    assert all(link in site.journal(host) for host in (*KEEPERS, "evidence/incidents"))
    [first] = messages
    assert "SEV1 on orders: No order can be saved." in first and "fraiseql.resilience.detect" in first
    # Neither the same request nor a note is news for colleagues.
    site.run(**OPENED)
    site.run(resilience_incident_mode="noted", resilience_incident_note="restarted PgBouncer")
    assert messages == [first]
    assert f"Channel: {link}" in site.run()
    site.run(resilience_incident_mode="closed", resilience_incident_reached="mitigated")
    assert len(messages) == 2 and messages[1].startswith("Resolved: No order can be saved.")
    server.stop()


def test_an_incident_is_recorded_without_the_chat_server(tmp_path: Path) -> None:
    server = ChatServer()
    site = with_chat(tmp_path, server.url)
    server.stop()
    said = site.run(**OPENED)
    assert "The message may be missing in the incident's channel: 127.0.0.1 does not answer" in said
    assert "no order can be saved" in site.journal("observer")


def test_an_incident_is_recorded_without_the_vault(tmp_path: Path) -> None:
    site = with_chat(tmp_path, "http://127.0.0.1:1", token="{{ lookup('file', '/no/vault') }}")
    assert "resilience_incident_chat_token cannot be read" in site.run(**OPENED)
    assert "no order can be saved" in site.journal("observer")

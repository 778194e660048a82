# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Posts an incident's message in its chat channel. Runs on the control node, which may reach the chat server."""

from __future__ import annotations

import contextlib
import time
import typing as t
from pathlib import Path

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import instant
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import (
    chat,
    copies,
    incident_rules,
    journal_rules,
)
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented

Result = dict[str, t.Any]

ARGUMENTS: t.Final = documented("incident_channel", token={"no_log": True})


class ActionModule(ActionBase):
    """Never fails because of the chat server: an incident must go on without it."""

    TRANSFERS_FILES = False

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> Result:
        super().run(tmp, task_vars or {})
        _validation, given = self.validate_argument_spec(ARGUMENTS)
        journal = given["journal"]
        known = incident_rules.told(given["incident"], journal_rules.read(journal).entries)
        link = known.link
        try:
            server = chat.chat(given["url"], given["team"], given["token"].strip())
            if known.channel:
                server.post(known.channel, given["text"])
            else:
                channel = server.open(chat.channel_name(known.id), given["text"])
                link, now = channel.link, instant(time.time())
                entry = {"kind": "channel", "occurred_at": now, "recorded_at": now, "by": "the playbook incident"}
                journal = journal_rules.added(journal, [{**entry, "channel": channel.id, "link": link}])
                # The hosts get the journal, too.
                with contextlib.suppress(ResilienceError):
                    copies.add(Path(given["evidence"]).absolute() / "incidents", known.id, journal, {})
        except ResilienceError as error:
            said = f"The message may be missing in the incident's channel: {error.message}. Next: post it yourself."
        else:
            said = f"The message is in the incident's channel: {link}"
        return {"changed": True, "journal": journal, "link": link, "screen": ["", said]}

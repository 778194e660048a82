#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin with the same name, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: incident_channel
short_description: Post a message about an incident in its channel in Slack or Mattermost
description:
  - Creates the incident's channel with the first message, and notes its link in the incident's journal.
  - If the server does not answer or refuses a request, the module does not fail. RV(screen) says why.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  check_mode:
    support: none
  idempotent:
    support: partial
    details: Each run posts the message. Only the first one creates a channel.
options:
  token:
    description: Token of a bot. For Slack, it needs the scopes C(channels:manage) and C(chat:write).
    type: str
    required: true
  url:
    description: Address of the server.
    type: str
    default: https://slack.com
  team:
    description: The team in Mattermost that gets the channel, as in its address. Without a team, the server is Slack.
    type: str
    default: ""
  incident:
    description: ID of the incident.
    type: str
    required: true
  journal:
    description: The incident's journal, as M(fraiseql.resilience.incident) returns it.
    type: str
    required: true
  text:
    description: The message.
    type: str
    required: true
  evidence:
    description: Folder with the evidence of operations, on the control node. The own copy is in C(incidents) there.
    type: path
    default: evidence
seealso:
  - module: fraiseql.resilience.incident
"""

EXAMPLES = r"""
- name: Post the message in the incident's channel
  fraiseql.resilience.incident_channel:
    token: "{{ resilience_incident_chat_token }}"
    incident: "{{ incident.incident }}"
    journal: "{{ incident.journal }}"
    text: "{{ incident.post }}"
  no_log: true
"""

RETURN = r"""
journal:
  description: The journal, with the channel's link.
  returned: always
  type: str
link:
  description: The channel's address. Empty if there is no channel.
  returned: always
  type: str
  sample: https://chat.example.org/operations/channels/incident-20261219t031200z-orders
screen:
  description: The result as lines of text, for O(fraiseql.resilience.incident#module:screen).
  returned: always
  type: list
  elements: str
"""

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remove secrets from texts of other programs before they are kept as evidence. Pure.

Evidence holds only structured answers and no text of a statement, a log or a setting. Reasons and error messages are
the exception, and a program may quote a setting there.
"""

from __future__ import annotations

import re
import typing as t
from collections.abc import Mapping

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.topology_rules import BEFORE_COMMAND

HIDDEN = "(removed)"
#: What precedes a secret, and the secret itself.
_SECRETS = (
    # An address whose password contains a slash or an @.
    re.compile(r"(?P<kept>\b[a-z][a-z0-9+.-]*://)[^\s/:@]+:\S+(?=@)", re.IGNORECASE),
    # An address, also one that a program quotes because it is not valid.
    re.compile(r"(?P<kept>\b[a-z][a-z0-9+.-]*:/{0,2})[^\s/@]+(?=@)", re.IGNORECASE),
    # The login of curl and of its configuration.
    re.compile(r"(?P<kept>(?:--(?:proxy-)?user|\s-[uU]|\buser\s*=)[\s=]*[\"']?[^\s:]+:)\S+"),
    # pgBackRest's options, as in its configuration, its arguments or its environment. Values may contain any character.
    re.compile(
        r"(?P<kept>(?:cipher[_-]pass|(?:s3|azure|gcs)[_-](?:key|token|sse[_-]customer[_-]key)(?:[_-]secret)?)\s*[=:]\s*).+",
        re.IGNORECASE,
    ),
    re.compile(
        r"(?P<kept>(?:passw(?:or)?d|passphrase|pwd|secret|token|credential|(?:api|access|private|secret)[_-]?key)[\w.-]*[\"']?)"
        r"(?:\s*[=:]\s*(?:\"[^\"]*\"|'[^']*'|[^\s,;\"'&]+)|\s+(?:\"[^\"]*\"|'[^']*'))",
        re.IGNORECASE,
    ),
    re.compile(r"(?P<kept>\b(?:bearer|basic)\s+)[\w.~+/=-]+", re.IGNORECASE),
    re.compile(r"(?P<kept>)-----BEGIN [^-]*PRIVATE KEY-----.*?(?:-----END [^-]*-----|\Z)", re.DOTALL),
    # The usual forms of keys: AWS, GitHub, Slack, JSON web tokens.
    re.compile(r"(?P<kept>)\b(?:AKIA|ASIA)[0-9A-Z]{16}\b|\bgh[pousr]_\w{20,}|\bxox[a-z]-[\w-]+|\beyJ[\w-]+\.[\w.-]+"),
)
#: The text of a setting or of a statement that a message quotes.
_QUOTED = re.compile(rf"({re.escape(BEFORE_COMMAND)}|changed to |STATEMENT: |QUERY: |DETAIL: ).*", re.DOTALL)


def masked(text: str) -> str:
    """The text without secrets."""
    text = _QUOTED.sub(rf"\g<1>{HIDDEN}", text)
    for pattern in _SECRETS:
        text = pattern.sub(rf"\g<kept>{HIDDEN}", text)
    return text


def cleaned(value: t.Any) -> t.Any:
    """The same for all texts in a nested value."""
    if isinstance(value, str):
        return masked(value)
    if isinstance(value, Mapping):
        return {key: cleaned(one) for key, one in value.items()}
    if isinstance(value, list | tuple):
        return [cleaned(one) for one in value]
    return value

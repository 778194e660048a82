# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Secrets that programs quote do not get into the evidence of an incident."""

from __future__ import annotations

import pytest
from responder_site import planted

from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.secrets_rules import cleaned, masked

OF_BACKUPS = (
    "repo1-cipher-pass=a hunter2", "--repo2-s3-key=hunter2", "PGBACKREST_REPO2_S3_KEY_SECRET=a,hunter2",
    "curl --user name:hunter2", "curl -u name:hunter2", 'user = "name:hunter2"', "https://app:a/hunter2@db/orders",
    "postgresql://app:a@hunter2@db/orders",
)  # fmt: skip


@pytest.mark.parametrize("text", [*planted(), *OF_BACKUPS])
def test_a_secret_is_removed(text: str) -> None:
    assert "hunter2" not in masked(f"no answer: {text}, try again").lower()
    assert "hunter2" not in str(cleaned({"a": [{"b": text}]})).lower()


@pytest.mark.parametrize(
    "text",
    [
        'FATAL: password authentication failed for user "monitor"',
        "heartbeat at observer1 fails: no transaction was committed for 5 s",
        "pg-a1 cannot archive 000000010000000000000042",
        "https://docs.example.org/docs/runbooks/primary_crash.md",
    ],
)
def test_other_texts_stay(text: str) -> None:
    assert masked(text) == text

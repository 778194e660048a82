# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the module contact_trial does before it sends. roles/monitoring/test_ntfy.py sends real messages."""

from __future__ import annotations

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.acknowledgement_rules import (
    DRILL,
    Alert,
    chosen,
)
from ansible_collections.fraiseql.resilience.plugins.modules import contact_trial

GIVEN = {"url": "http://127.0.0.1:1", "ca": "", "cert": "", "key": "", "timeout": 1, "seconds": 1}


def test_check_mode_needs_no_alertmanager() -> None:
    assert contact_trial.act(GIVEN, check_mode=True) == {"changed": True, "answers": {}}


def test_contacts_need_time_to_answer() -> None:
    with pytest.raises(InputError, match="no time to answer"):
        contact_trial.act({**GIVEN, "seconds": 0}, check_mode=False)


def test_a_drill_does_not_hinder_the_acknowledgement_of_a_real_alert() -> None:
    alerts = [Alert("Drill1", "orders", labels={DRILL: "1"}), Alert("NoPrimary", "orders")]
    assert (chosen(alerts, "orders", None), chosen(alerts, "orders", "Drill1")) == ("NoPrimary", "Drill1")

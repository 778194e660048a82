# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send each contact one message, and wait until the contacts acknowledge their messages.

A temporary Alertmanager sends each message, so that only one receiver gets it. The same alert also fires in the
cluster's Alertmanager, where it is silenced. So the contacts acknowledge it exactly like a real alert. Alerts and
silences expire by themselves if the run is killed.
"""

from __future__ import annotations

import secrets
import time
import typing as t
from collections.abc import Mapping, Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Wait
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import instant
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident import receiver_trial
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.acknowledgement_rules import DRILL
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.alertmanager import Alertmanager
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.silence_rules import Matcher, Silence

#: Seconds that a receiver may take to accept its message.
ACCEPT_SECONDS = 30
#: Seconds that the silence lasts longer than its alerts. An alert without it would page the receivers of sev1.
MARGIN_SECONDS = 120


def answers(
    contacts: Sequence[receiver_trial.Receiver],
    cluster: str,
    place: receiver_trial.Place,
    alertmanager: Alertmanager,
    seconds: float,
) -> dict[str, dict[str, t.Any]]:
    """The answer of each contact, as the module contact_trial returns it."""
    run = secrets.token_hex(3)
    ends = time.time() + len(contacts) * ACCEPT_SECONDS + seconds
    muted = frozenset({Matcher(DRILL, run)})
    alertmanager.set(Silence(muted, "exercise", "communication drill", time.time(), ends + MARGIN_SECONDS))
    # A contact cannot guess the alert of another contact.
    alerts = {one.name: f"Drill{secrets.token_hex(3)}" for one in contacts}
    labels = {name: {"alertname": alert, "cluster": cluster, DRILL: run} for name, alert in alerts.items()}
    found, sent = dict[str, dict[str, t.Any]](), {}
    for one in contacts:
        said = {
            "summary": f"DRILL, no real fault. This message tests whether {one.name} can be reached.",
            "description": "The time until you acknowledge this message is recorded.",
            "next": "acknowledge this message.",
        }
        alertmanager.fire(labels[one.name], said, ends=ends)
        sent[one.name] = time.time()
        refused = receiver_trial.refusal(one, cluster, place, ACCEPT_SECONDS, alerts[one.name], said)
        found[one.name] = {"sent_utc": instant(sent[one.name]), "refused": refused, "seconds": None}
    waiting = {name: alert for name, alert in alerts.items() if found[name]["refused"] is None}
    for name, silence in _acknowledged(alertmanager, waiting, seconds):
        found[name] |= {"seconds": round(max(0, silence.starts - sent[name]), 1), "author": silence.author}
        alertmanager.end(silence)
    for own in labels.values():
        alertmanager.fire(own, {}, ends=time.time())
    return found


def _acknowledged(
    alertmanager: Alertmanager, alerts: Mapping[str, str], seconds: float
) -> t.Iterator[tuple[str, Silence]]:
    waiting, end = dict(alerts), time.monotonic() + seconds
    with Wait(seconds) as wait:
        while True:
            for silence in alertmanager.silences():
                for name in [
                    name for name, alert in waiting.items() if Matcher("alertname", alert) in silence.matchers
                ]:
                    del waiting[name]
                    yield name, silence
            if not waiting or time.monotonic() >= end:
                return
            wait.tell(f"for an answer of {', '.join(waiting)}")
            time.sleep(1)

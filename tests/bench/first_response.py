# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the time from a fault to the alert on a phone, and to the signed evidence of the incident.

    make bench ONLY=first_response LAB="-e lab_monitoring=true"       about ten minutes

PostgreSQL on the primary crashes. Later, it is frozen. Each round returns the figures of the slower fault.
"""

from __future__ import annotations

import time
import typing as t
from urllib.parse import quote

import lab_faults
from lab_faults import Fault, Stage, run
from lab_hosts import Lab, eventually
from outside import phone, prometheus

#: Alerts that tell people about these faults.
ALERTS = ("NoPrimary", "TransactionsFail", "CommitsHang")
FAULTS = (
    Fault(
        "PostgreSQL on the primary is killed",
        ALERTS,
        run("primary", "systemctl kill --signal=SIGKILL 'postgresql@*.service'"),
        run("primary", "systemctl start postgresql@$(pg_lsclusters --no-header | awk '{print $1 \"-\" $2}')"),
    ),
    Fault(
        "PostgreSQL on the primary is frozen",
        ALERTS,
        run("primary", "systemctl kill --signal=SIGSTOP 'postgresql@*.service'"),
        run("primary", "systemctl kill --signal=SIGCONT 'postgresql@*.service'"),
    ),
)
INCIDENTS = "/var/lib/fraiseql-resilience-incidents"
#: An alert waits if the same alert ended within the last minutes, joins an open incident, and may be acknowledged. So
#: each fault begins without the history of earlier ones.
FORGET = f"""
units=$(systemctl list-units --plain --no-legend 'prometheus.service' 'prometheus-alertmanager.service' \
  'resilience-responder.service' | cut -d ' ' -f 1)
systemctl stop $units
for one in /var/lib/prometheus/metrics2 /var/lib/prometheus/alertmanager {INCIDENTS}; do
  [ ! -d $one ] || find $one -mindepth 1 -delete
done
systemctl start $units
"""
#: All targets answer, clients can write, and no alert about a fault of the primary fires.
CALM = (
    "min(up) == 1 and min(resilience:transaction_good) == 1"
    f' unless on() ALERTS{{alertstate="firing",alertname=~"{"|".join(ALERTS)}"}}'
)
CALM_SECONDS, NOTICED_SECONDS = 180, 240
#: Signed evidence of incidents with these alerts. Arguments: the alerts as a pattern, and the time of the fault.
SEALED = f"""
cd {INCIDENTS} && for journal in $(grep --files-with-matches --extended-regexp %s */journal.jsonl); do
  find "${{journal%%/*}}" -path '*/first-response-*/SHA256SUMS' -newermt %s -printf '%%h\\n'
done
"""
#: As in docs/how-to/incidents.md. Argument: the folder.
VERIFY = f"""
cd {INCIDENTS}/%s && sha256sum --check --strict --quiet SHA256SUMS &&
ssh-keygen -Y verify -f /etc/fraiseql-resilience/incident_signers -I observer -n fraiseql-resilience-incident \
  -s SHA256SUMS.sig < SHA256SUMS
"""


def noticed(bench: t.Any) -> dict[str, float]:
    """One round: the slower one of both faults."""
    found = []
    for fault in FAULTS:
        on = lab_faults.stage(bench.lab)
        forget(bench.lab)
        found.append(figures(on, fault))
        lab_faults.demand_well(on)
    return {name: max(one[name] for one in found) for name in found[0]}


def forget(lab: Lab) -> None:
    """:raises AssertionError: the lab does not become calm."""
    for host in {*lab.group("observers"), *lab.group("repositories")}:
        lab.said(host, FORGET)
    assert eventually(lambda: prometheus(lab, f"query?query={quote(CALM)}")["result"], seconds=CALM_SECONDS), CALM


def figures(on: Stage, fault: Fault) -> dict[str, float]:
    """Inject the fault, and undo it when its evidence is signed.

    :raises AssertionError: no message or no evidence came in time, or its signature is not valid.
    """
    since, begin = time.time(), time.monotonic()
    try:
        fault.make(on)
        assert eventually(lambda: told(on.lab, fault.alerts, since), seconds=NOTICED_SECONDS), "no phone has the alert"
        phone_seconds = time.monotonic() - begin
        folders = eventually(lambda: sealed(on.lab, fault.alerts, since), seconds=NOTICED_SECONDS)
        evidence_seconds = time.monotonic() - begin
    finally:
        fault.undo(on)
    assert folders, "the first response has signed no evidence"
    for folder in folders:
        on.lab.said("observer", VERIFY, folder)
    print(f"  {fault.what}: phone {phone_seconds:.1f} s, evidence {evidence_seconds:.1f} s", flush=True)
    return {"fault_to_phone_seconds": phone_seconds, "evidence_ready_seconds": evidence_seconds}


def told(lab: Lab, alerts: t.Collection[str], since: float) -> bool:
    """Whether the phone of the first person has a message about one of the alerts."""
    titles = {f"sev1 lab: {name}" for name in alerts}
    return any(one.get("title") in titles for one in phone(lab, since))


def sealed(lab: Lab, alerts: t.Collection[str], since: float) -> list[str]:
    """Return the folders with signed evidence of incidents that have one of the alerts."""
    return lab.on("observer").run(SEALED, "|".join(alerts), f"@{since}").stdout.split()

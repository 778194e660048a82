# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect all signs of a fault from the observer, in parallel.

Each question has its own time limit. A host that is frozen or unreachable does not delay the others.
"""

from __future__ import annotations

import json
import threading
import time
import typing as t
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni_rules, topology_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.members_facts import (
    COMMIT_TIMEOUTS,
    Greetings,
    read_descriptor,
    read_members,
    ssh_ports,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni import etcd_problems, read_engine
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.rest import ask
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.slots import slot_name
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.network_facts import get

Record = dict[str, t.Any]
Job = Callable[[], t.Any]

#: Part of a look's time that one answer may take. The rest is for starting the question.
ANSWER_PART = 0.5


def look(places: Mapping[str, t.Any], descriptor: str, seconds: float) -> Record:
    """Look once at the agents, the hosts, the cluster's hazards, and the alerts that fire.

    :param places: ``agents``: the URL of each agent. ``hosts``: address and SSH port of each host. ``alerts``:
        Prometheus' address, the cluster's name and the TLS files; None without Prometheus. ``login``: facts that
        replace those in ``descriptor``, such as the file with the password.
    :param seconds: time limit. A primary that answers may take longer, for its test commit.
    """
    answer = seconds * ANSWER_PART
    jobs: dict[str, Job] = {
        **{f"agent {name}": _bound(_agent, url, answer) for name, url in places["agents"].items()},
        **{f"host {name}": _bound(_greeted, place, answer) for name, place in places["hosts"].items()},
        "cluster": _bound(_cluster, descriptor, places.get("login") or {}, answer),
    }
    if places["alerts"] is not None:
        jobs["alerts"] = _bound(_alerts, places["alerts"], answer)
    found = all_within(jobs, seconds, {"cluster": answer * (1 + COMMIT_TIMEOUTS) + seconds * ANSWER_PART})
    return {
        "agents": {name: _told(found[f"agent {name}"]) for name in places["agents"]},
        "hosts": {name: _told(found[f"host {name}"]) for name in places["hosts"]},
        "cluster": found["cluster"].value,
        "cluster_reason": found["cluster"].reason,
        "cluster_playbook": found["cluster"].playbook,
        "alerts": found["alerts"].value if "alerts" in found else None,
        "alerts_reason": found["alerts"].reason if "alerts" in found else "",
    }


# All at once ----------------------------------------------------------------------------------------------------------


class Outcome(t.NamedTuple):
    """A job's result, or the reason why it has none, and the playbook that repairs this."""

    value: t.Any
    reason: str
    playbook: str | None = None


def all_within(jobs: Mapping[str, Job], seconds: float, longer: Mapping[str, float]) -> dict[str, Outcome]:
    """Run all jobs in parallel. Slow jobs are abandoned, because a DNS lookup has no timeout of its own.

    :param longer: jobs with a longer time limit, in seconds.
    """
    found: dict[str, Outcome] = {}
    threads = {name: threading.Thread(target=_do, args=(name, job, found), daemon=True) for name, job in jobs.items()}
    for thread in threads.values():
        thread.start()
    deadlines = {name: Deadline(longer.get(name, seconds)) for name in jobs}
    for name, thread in threads.items():
        thread.join(deadlines[name].left())
    return {name: found.get(name, Outcome(None, f"no answer within {longer.get(name, seconds):g} s")) for name in jobs}


def _do(name: str, job: Job, found: dict[str, Outcome]) -> None:
    try:
        found[name] = Outcome(job(), "")
    except ResilienceError as error:
        found[name] = Outcome(None, error.message, error.next_playbook)
    except (OSError, ValueError, KeyError, TypeError) as error:
        found[name] = Outcome(None, f"{type(error).__name__}: {error}")


def _bound(function: Callable[..., t.Any], *given: t.Any) -> Job:
    return lambda: function(*given)


def _told(outcome: Outcome) -> Record:
    if outcome.value is None:
        return {"answered": False, "reason": outcome.reason, "components": None, "reading": None}
    return {"answered": True, "reason": "it answers", "components": None, "reading": None, **outcome.value}


# Single questions -----------------------------------------------------------------------------------------------------


def _agent(url: str, seconds: float) -> Record:
    """Ask a health agent. An answer without details still counts as an answer."""
    answer = get(f"{url}/healthz", time.monotonic() + seconds)
    try:
        return of_agent(json.loads(answer.body))
    except (ValueError, KeyError, TypeError, AttributeError) as error:
        raise UnknownError(f"{url} does not answer like a health agent: {error!r}") from error


def of_agent(body: Mapping[str, t.Any]) -> Record:
    """Return the fields of the agent's answer that detection uses."""
    components = body.get("components")
    told = components and {
        name: {key: one[key] for key in ("own", "fault", "reason", "measures")} for name, one in components.items()
    }
    return {"components": told, "reading": body.get("reading")}


def _greeted(place: t.Sequence[t.Any], seconds: float) -> Record:
    address, port = place[0], int(place[1])
    if not Greetings([(address, port)], seconds).of(0):
        raise UnknownError(f"SSH does not answer at {address}, port {' or '.join(map(str, ssh_ports(port)))}")
    return {"reason": "SSH answers"}


def _cluster(descriptor: str, login: Mapping[str, t.Any], seconds: float) -> Record:
    """Return members and hazards, by the rules of the module cluster_info, and the loss of etcd."""
    facts = {**read_descriptor(descriptor), **login}
    with ThreadPoolExecutor(max_workers=2) as pool:
        asked = pool.submit(read_engine, facts, timeout=seconds)
        of_etcd = pool.submit(etcd_problems, facts, timeout=seconds)
        members = read_members(facts, timeout=seconds, run=run)
    engine = asked.result()
    primary = topology_rules.sole_primary(members)
    found = topology_rules.hazards(members, {slot_name(name): name for name in facts.get("receivers", [])})
    found += patroni_rules.hazards(engine, primary.name if primary else None, [one.name for one in members])
    found += patroni_rules.etcd_hazards(facts.get("etcd", []), of_etcd.result() or {})
    return {
        "members": [
            {
                "name": one.name,
                "standing": one.standing.value,
                "reason": one.reason,
                "receiving_from": one.receiving_from,
            }
            for one in members
        ],
        "hazards": [hazard.as_dict() for hazard in found],
        "engine": "manual" if engine is None else "patroni",
    }


def _alerts(place: Mapping[str, t.Any], seconds: float) -> list[Record]:
    """Return the firing alerts of this cluster, and those without a cluster label."""
    status, content = ask((place["host"], int(place["port"])), "/api/v1/alerts", place["tls"], timeout=seconds)
    if status != 200:
        raise UnknownError(f"Prometheus refused the query for alerts (HTTP status {status}): {content}")
    return [
        {
            "name": one["labels"]["alertname"],
            "severity": one["labels"].get("severity", ""),
            "instance": one["labels"].get("instance", ""),
            "summary": one["annotations"].get("summary", ""),
        }
        for one in content["data"]["alerts"]
        if one["state"] == "firing"
        and one["labels"].get("cluster", place["cluster"]) == place["cluster"]
        # The watchdog alert always fires.
        and one["labels"].get("severity") != "none"
    ]

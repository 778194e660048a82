# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status of a cluster as lines of text that fit on one screen."""

from __future__ import annotations

import re
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import picture
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.client_write_rules import Answer
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence.summary import aligned

ANSWER = {
    "passed": "{} can be recovered right now",
    "failed": "{} cannot be recovered as required",
    "unknown": "Whether {} can be recovered is unknown",
}
#: How a standby is promoted when the primary is lost, by failover engine. None if the engine is unknown.
ENGINE = {
    "manual": "run the playbook failover; nothing fails over automatically",
    "patroni": "automatic, by Patroni",
    None: "unknown",
}
ALONE = "none, because the cluster has one member. After its loss, run the playbook restore"
PAGED = {
    True: "Prometheus and Alertmanager page the receivers of monitoring_receivers",
    False: "no one is paged, because the cluster has no monitoring",
}


def screen(status: t.Mapping[str, t.Any]) -> list[str]:
    """First the answers, then problems and the next command, then the facts, then missing proofs."""
    clients, problems = Answer(**status["clients_can_write"]), status.get("evidence_problems", [])
    return [
        clients.line,
        *(f"  {detail}" for detail in clients.details if detail not in clients.reason),
        f"{ANSWER[status['recoverable']].format(status['cluster'])} ({status['utc']})",
        *_wrong(status),
        f"Failover: {ALONE if len(status['members']) == 1 else ENGINE[status['engine']]}",
        *(f"  Fast failover: {line}" for line in status.get("fast_failover", [])),
        *map(_commit_wait, status.get("commit_waits", [])),
        *(f"  After a failover, {one['detail']}" for one in status.get("after_failover", [])),
        *([f"Alerts: {PAGED[status['monitored']]}"] if status.get("monitored") is not None else []),
        *_table(["member", "region", "is", "timeline", "behind", "last replayed commit"], _member, status["members"]),
        *_table(["recovery window", "timeline", "from", "to", "backups"], _window, status["windows"]),
        *_table(
            ["drilled disaster", "takes", "at most", "loses", "drills", "last", "verdict"], _disaster,
            [one for one in status["disasters"] if one["drills"]],
        ),
        *_table(
            ["last restore test", "level", "backup", "days ago", "verdict"], _verification, status["verifications"]
        ),
        *_table(
            ["next recovery", "takes", "between", "last measured", "learned from"], _forecast,
            [one for one in status["forecasts"] if one["seconds"] is not None],
        ),
        *_errors(status["forecast_errors"]),
        *(f"warning  {one['code']}: {one['detail']}" for one in status["warnings"]),
        *_unproven(status),
        *(["", "Drills without a valid result", *(f"  {one}" for one in problems)] if problems else []),
    ]  # fmt: skip


def _commit_wait(wait: t.Mapping[str, t.Any]) -> str:
    took = "unknown while no client writes" if wait["seconds"] is None else f"{1000 * wait['seconds']:.0f} ms"
    return f"  Each commit waits for {wait['member']} in region {wait['region']}: {took}"


def summary(status: t.Mapping[str, t.Any]) -> str:
    """Both answers in one line, for a run that fails."""
    return f"{Answer(**status['clients_can_write']).line}. {ANSWER[status['recoverable']].format(status['cluster'])}"


def _wrong(status: t.Mapping[str, t.Any]) -> list[str]:
    """The checks that decide the verdict and did not pass. Whether clients can write has a line of its own."""
    wrong = [
        f"  {one['verdict']:<7}  {one['name']}: {one['reason']}"
        for one in status["checks"]
        if one["verdict"] != "passed" and one["name"] not in ("clients_can_write", *status["unproven"])
    ]
    return [*wrong, *([f"Next: {status['next_command']}"] if status.get("next_command") else [])]


def _unproven(status: t.Mapping[str, t.Any]) -> list[str]:
    """Missing proofs, which a healthy cluster may have, with one line for each reason."""
    found: dict[str, list[str]] = {}
    for one in status["checks"]:
        if one["name"] in status["unproven"]:
            found.setdefault(one["reason"], []).append(_short(one))
    return (
        ["", "Not proven yet", *(f"  {', '.join(names)}: {reason}" for reason, names in found.items())] if found else []
    )


def _short(check: t.Mapping[str, t.Any]) -> str:
    """The name of a check, without what its reason already says."""
    if check.get("code") == "restore_test":
        return f"repository {check['repo']}"
    return str(check["name"]).removeprefix("recovery_from_").removeprefix("forecast_")


def _table(
    heading: list[str], row: t.Callable[[t.Mapping[str, t.Any]], list[str]], lines: t.Sequence[t.Mapping[str, t.Any]]
) -> list[str]:
    """An aligned table after an empty line. Nothing if the table has no rows."""
    return ["", *aligned([heading, *map(row, lines)])] if lines else []


def _member(one: t.Mapping[str, t.Any]) -> list[str]:
    age = one["replay_age_seconds"]
    waiting = f", {one['unreplayed_bytes']} B to replay" if one.get("unreplayed_bytes") else ""
    return [
        one["name"],
        one["region"] or "–",
        one["standing"],
        _text(one["timeline"]),
        "–" if one["lag_bytes"] is None else f"{one['lag_bytes']} B{waiting}",
        "–" if age is None else f"{picture.seconds(age)} ago",
    ]


def _window(one: t.Mapping[str, t.Any]) -> list[str]:
    begin, end = (re.sub(r"\.\d+", "", str(one[key] or "unknown")) for key in ("from_time", "to_time"))
    to = f"{end}{', then a gap' if one['ends_in_gap'] else ''}"
    return [f"repository {one['repo']}", str(one["timeline"]), begin, to, str(len(one["backups"]))]


def _disaster(one: t.Mapping[str, t.Any]) -> list[str]:
    return [
        one["scenario"],
        *("–" if one[key] is None else picture.seconds(one[key]) for key in ("expected_seconds", "longest_seconds")),
        "–" if one["expected_lost"] is None else f"{one['expected_lost']} rows",
        str(one["drills"]),
        _text(one["measured_utc"]),
        one["verdict"],
    ]


def _verification(one: t.Mapping[str, t.Any]) -> list[str]:
    age = one["age_days"]
    shown = "–" if age is None else f"{age:.1f}"
    return [f"repository {one['repo']}", one["level"], _text(one["label"]), shown, one["verdict"]]


def _forecast(one: t.Mapping[str, t.Any]) -> list[str]:
    return [
        one["kind"],
        picture.seconds(one["seconds"]),
        f"{picture.seconds(one['low'])} and {picture.seconds(one['high'])}",
        "–" if one["measured_seconds"] is None else picture.seconds(one["measured_seconds"]),
        f"{one['basis']} restores" + (f", {one['reason']}" if one["reason"] else ""),
    ]


def _errors(past: t.Mapping[str, t.Any]) -> list[str]:
    if not past.get("n"):
        return []
    said = f"{past['median_percent']:g} % off in the median, {past['max_percent']:g} % at most"
    return [f"{past['n']} forecasts were tested: {said}, {past['within_interval']} within their interval"]


def _text(value: t.Any) -> str:
    return "–" if value is None else str(value)

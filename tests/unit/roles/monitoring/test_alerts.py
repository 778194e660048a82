# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each alert fires for its fault, does not fire without it, resolves, and another alert reports missing data."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import typing as t
from pathlib import Path

import pytest
import yaml
from alert_cases import ALERTS, ALWAYS, CASES, KINDS, RECORDED, RULES, TOP, always, cases_of, rules_of

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.archived_rules import Archived, Position
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.metrics_rules import (
    Facts,
    Seen,
    metrics,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.dependencies_rules import Fault, Standing
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.member_rules import Reading, Result
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.metrics import metrics as of_health
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.status_rules import (
    Finding,
    Judged,
    Look,
    Status,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.promql import metrics as named
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe import operation_metrics

SAMPLES = TOP / "tests" / "unit" / "samples" / "scrapes"
SEVERITIES = ("sev1", "sev2", "sev3")
AT_STAKE = {"service", "data", "member", "host", "monitoring"}
#: Metrics that the sampled exporters could not show on their host, with their exporter.
NOT_SAMPLED = dict.fromkeys(
    ("node_systemd_unit_state", "node_systemd_service_restart_total"),
    "the node exporter's collector systemd, where systemd runs",
) | {"resilience_fast_failover_acted": "only after a fence"}
#: Metrics that Prometheus itself creates for each scrape.
OF_SCRAPES = {"up", "scrape_duration_seconds", "ALERTS"}

with_promtool = pytest.mark.skipif(
    not shutil.which("promtool"), reason="promtool is missing: Debian's package prometheus"
)


def promtool(folder: Path, *argv: str) -> str:
    answer = subprocess.run(["promtool", *argv], cwd=folder, check=False, capture_output=True, text=True)
    assert answer.returncode == 0, answer.stdout + answer.stderr
    return answer.stdout


@with_promtool
def test_promtool_accepts_the_rules() -> None:
    assert "SUCCESS" in promtool(RULES.parent, "check", "rules", RULES.name)


def test_each_alert_has_its_four_tests() -> None:
    assert set(CASES["alerts"]) == set(ALERTS) - {ALWAYS}
    for name in CASES["alerts"]:
        assert [test["name"].split()[1] for test in cases_of(name)["tests"]] == list(KINDS)


@with_promtool
@pytest.mark.parametrize("name", CASES["alerts"])
def test_each_alert_passes_its_tests(name: str, tmp_path: Path) -> None:
    (tmp_path / "rules.yml").write_text(yaml.safe_dump(rules_of(name)), encoding="utf-8")
    (tmp_path / "tests.yml").write_text(yaml.safe_dump(cases_of(name)), encoding="utf-8")
    promtool(tmp_path, "test", "rules", "tests.yml")


READ_ONLY = 'node_filesystem_readonly{fstype="ext4",mountpoint="/media",job="node",instance="pg-1",cluster="orders"}'
#: Series that look like the fault of an alert for a while, and the time at which it must not fire.
CALLS_NOBODY = {
    "a file system that was always read-only": (
        "DiskReadOnly",
        {READ_ONLY: "1x240"},
        "50m",
    ),
    "alerts dropped while Prometheus starts": (
        "AlertsDropped",
        {'prometheus_notifications_dropped_total{job="prometheus",instance="observer",cluster="orders"}': "0 20x60"},
        "5m",
    ),
    "the same, a while later": (
        "AlertsDropped",
        {'prometheus_notifications_dropped_total{job="prometheus",instance="observer",cluster="orders"}': "0 20x60"},
        "8m",
    ),
}


@with_promtool
@pytest.mark.parametrize(("name", "series", "at"), CALLS_NOBODY.values(), ids=CALLS_NOBODY)
def test_harmless_events_fire_no_alert(name: str, series: dict[str, str], at: str, tmp_path: Path) -> None:
    (tmp_path / "rules.yml").write_text(yaml.safe_dump(rules_of(name)), encoding="utf-8")
    case = {
        "interval": "15s",
        "input_series": [{"series": one, "values": values} for one, values in series.items()],
        "alert_rule_test": [{"eval_time": at, "alertname": name, "exp_alerts": []}],
    }
    tests = {"rule_files": ["rules.yml"], "evaluation_interval": "15s", "tests": [case]}
    (tmp_path / "tests.yml").write_text(yaml.safe_dump(tests), encoding="utf-8")
    promtool(tmp_path, "test", "rules", "tests.yml")


def of_application(host: str, endpoint: str) -> str:
    labels = f'component="application_{endpoint}",status="pass",cluster="orders",instance="{host}",job="health"'
    return f"resilience_health_status{{{labels}}}"


#: Whether the application passes at each scrape, by host and endpoint; and the alerts that fire within 10 min.
APPLICATIONS = {
    # Each host takes a minute. The second one restarts before Prometheus knows that the first one is ready.
    "a rolling restart": ({"app-1 readiness": "1x9 0x5 1x30", "app-2 readiness": "1x13 0x5 1x26"}, set()),
    "the first setup": ({"app-1 readiness": "0x20 1x20", "app-2 readiness": "0x25 1x15"}, set()),
    "a crash on one host": (
        {"app-1 readiness": "1x9 0x30", "app-1 liveness": "1x9 0x30", "app-2 readiness": "1x40"},
        {"ApplicationUnwell app-1 readiness"},
    ),
    "a host that is lost": (
        {"app-1 readiness": "1x9 _x30", "app-2 readiness": "1x40"},
        {"ApplicationUnwell app-1 readiness"},
    ),
    "an application that hangs but reports to be ready": (
        {"app-1 readiness": "1x40", "app-1 liveness": "1x9 0x30", "app-2 readiness": "1x40"},
        {"ApplicationUnwell app-1 liveness"},
    ),
    "a crash on all hosts": (
        {"app-1 readiness": "1x9 0x5 1x25", "app-2 readiness": "1x9 0x5 1x25"},
        {"ApplicationDown"},
    ),
    "an endpoint that the inventory does not name any more": ({"app-1 startup": "1x9 _x30"}, set()),
}


@with_promtool
@pytest.mark.parametrize(("told", "fire"), APPLICATIONS.values(), ids=APPLICATIONS)
def test_only_an_unplanned_failure_of_the_application_fires(
    told: dict[str, str], fire: set[str], tmp_path: Path
) -> None:
    both = [*rules_of("ApplicationDown")["groups"], {**rules_of("ApplicationUnwell")["groups"][1], "name": "more"}]
    (tmp_path / "rules.yml").write_text(yaml.safe_dump({"groups": both}), encoding="utf-8")
    lines = {of_application(*name.split()): values for name, values in told.items()}
    lines['resilience:objective_application_outage_seconds{cluster="orders"}'] = "45x40"
    for host in ("app-1", "app-2"):
        for endpoint in ("liveness", "readiness"):
            labels = f'cluster="orders",instance="{host}",endpoint="{endpoint}"'
            lines[f"resilience:objective_application_seconds{{{labels}}}"] = "105x40"
    fired = 'count by (alertname, instance, endpoint) (count_over_time(ALERTS{alertname=~"Application.+"}[10m]))'
    names = ("alertname", "instance", "endpoint")
    expected = [
        "{" + ",".join(f'{name}="{value}"' for name, value in zip(names, one.split(), strict=False)) + "}"
        for one in fire
    ]
    case = {
        "interval": "15s",
        "input_series": [{"series": one, "values": values} for one, values in lines.items()],
        "promql_expr_test": [
            {"expr": fired, "eval_time": "10m", "exp_samples": [{"labels": one, "value": 1} for one in expected]}
        ],
    }
    tests = {"rule_files": ["rules.yml"], "evaluation_interval": "5s", "tests": [case]}
    (tmp_path / "tests.yml").write_text(yaml.safe_dump(tests), encoding="utf-8")
    promtool(tmp_path, "test", "rules", "tests.yml")


OLDEST_BACKUP = 'resilience_recovery_window_start_timestamp_seconds{cluster="orders",stanza="orders",repo="2"}'
#: Faults that leave no value behind: the alert, its series, one hour before it fires, and one after.
LEAVES_NOTHING = {
    "no restore test ever passed": (
        "VerificationOld",
        {OLDEST_BACKUP: "0x200", 'resilience:objective_verification_age_seconds{repo="2"}': "129600x200"},
        ("35h", "37h"),
    ),
    "no full backup ever passed": (
        "FullBackupOld",
        {OLDEST_BACKUP: "0x200", 'resilience:objective_full_backup_age_seconds{repo="2"}': "129600x200"},
        ("35h", "37h"),
    ),
    "the catalogue was never copied": ("CatalogueCopyOld", {OLDEST_BACKUP: "0x200"}, ("25h", "27h")),
    "recovery times were never forecast": ("RecoveryForecastOld", {OLDEST_BACKUP: "0x900"}, ("215h", "217h")),
}


@with_promtool
@pytest.mark.parametrize(("name", "series", "hours"), LEAVES_NOTHING.values(), ids=LEAVES_NOTHING)
def test_a_fault_without_a_value_fires_an_alert(
    name: str, series: dict[str, str], hours: tuple[str, str], tmp_path: Path
) -> None:
    (tmp_path / "rules.yml").write_text(yaml.safe_dump(rules_of(name)), encoding="utf-8")
    counted = f'count(ALERTS{{alertname="{name}",alertstate="firing"}})'
    case = {
        "interval": "15m",
        "input_series": [{"series": one, "values": values} for one, values in series.items()],
        "promql_expr_test": [
            {"expr": counted, "eval_time": hours[0], "exp_samples": []},
            {"expr": counted, "eval_time": hours[1], "exp_samples": [{"labels": "{}", "value": 1}]},
        ],
    }
    tests = {"rule_files": ["rules.yml"], "evaluation_interval": "15m", "tests": [case]}
    (tmp_path / "tests.yml").write_text(yaml.safe_dump(tests), encoding="utf-8")
    promtool(tmp_path, "test", "rules", "tests.yml")


@with_promtool
def test_the_watchdog_always_fires(tmp_path: Path) -> None:
    (tmp_path / "rules.yml").write_text(yaml.safe_dump(rules_of(ALWAYS)), encoding="utf-8")
    (tmp_path / "tests.yml").write_text(yaml.safe_dump(always()), encoding="utf-8")
    promtool(tmp_path, "test", "rules", "tests.yml")


def test_the_alert_about_missing_data_exists() -> None:
    assert {one["alert"] for one in CASES["unseen"].values()} <= set(ALERTS)


@pytest.mark.parametrize("name", ALERTS)
def test_each_alert_has_a_severity_a_description_and_a_next_step(name: str) -> None:
    rule = ALERTS[name]
    assert set(rule["labels"]) == {"severity", "class"}
    assert rule["labels"]["severity"] in (("none",) if name == ALWAYS else SEVERITIES)
    assert rule["labels"]["class"] in AT_STAKE
    assert set(rule["annotations"]) == {"summary", "description", "next", "runbook_url"}
    assert "{{" not in rule["annotations"]["description"] + rule["annotations"]["next"]


@pytest.mark.parametrize("name", ALERTS)
def test_the_runbook_of_an_alert_exists(name: str) -> None:
    page, anchor = ALERTS[name]["annotations"]["runbook_url"].split("#")
    headings = re.findall(r"^## (.+)$", (TOP / page).read_text(encoding="utf-8"), flags=re.MULTILINE)
    assert anchor in [heading.lower() for heading in headings]


def test_an_alert_with_a_limit_shows_the_value() -> None:
    """Only alerts about a yes or no need no value."""
    silent = [
        name
        for name, rule in ALERTS.items()
        if re.search(r"[<>] (?!0|1$|bool|on .cluster, repo, level)", rule["expr"])
        and "$value" not in rule["annotations"]["summary"]
    ]
    assert silent == []


def restarting() -> dict[str, dict[str, str]]:
    """Return the settings of the collection's services that restart after a failure, by file."""
    found = {}
    for path in [*TOP.glob("roles/*/templates/*.service.j2"), *TOP.glob("roles/*/templates/*-service.conf.j2")]:
        pause = path.with_name("pause.conf.j2")
        texts = [one.read_text(encoding="utf-8") for one in (path, pause) if one.exists()]
        told = dict(re.findall(r"^(\w+)=(.+)$", "".join(texts), flags=re.MULTILINE))
        if told.get("Restart", "no") != "no" or "RestartSec" in told:
            found[path.name] = told
    return found


@pytest.mark.parametrize("told", restarting().values(), ids=restarting())
def test_a_service_with_an_invalid_configuration_does_not_restart_all_the_time(told: dict[str, str]) -> None:
    """The alert UnitFailed needs the state failed. With ``Restart=``, a service only reaches it at its start limit.

    A service without a limit needs a pause, or an exit code that ends it.
    """
    pause = time_span(told["RestartSec"])
    if told["StartLimitIntervalSec"] == "0":
        assert pause >= 1 or "RestartPreventExitStatus" in told or "sleep" in told["ExecStopPost"]
    else:
        assert int(told["StartLimitBurst"]) * pause < time_span(told["StartLimitIntervalSec"])


def time_span(text: str) -> float:
    """Return the seconds of one of systemd's time spans."""
    unit = text.lstrip("0123456789")
    return int(text.removesuffix(unit)) * {"ms": 0.001, "": 1, "s": 1, "min": 60, "h": 3600, "d": 86400}[unit]


def of_role_backup() -> set[str]:
    """Return the metrics that the role backup writes if all values are known."""
    when = {"utc": "2026-01-01T00:00:00Z"}
    run = {**when, "repo": 1, "verdict": "passed", "seconds": 1.0, "size": 1, "repository_size": 1}
    archived = Archived((), None, gaps=0, last_time=1.0, window_start=1.0, window_end=1.0)
    forecast = {**when, "recoveries": [{"kind": "restore", "seconds": 1, "low": 1, "high": 1}]}
    seen = Seen(1.0, archived, Position(1.0, 1, 0, "1:1:"), 1, 1, 1.0)
    facts = Facts("orders", 1.0, [{**run, "wanted": "full"}], [{**run, "level": "full"}], forecast, {1: seen})
    return {metric.name for metric in metrics(facts) if metric.samples}


def sampled(release: str) -> dict[str, set[str]]:
    """Return the names of a release's metrics, by target."""
    return {
        path.stem: set(re.findall(r"^[\w:]+", path.read_text(encoding="utf-8"), flags=re.MULTILINE))
        for path in (SAMPLES / release).glob("*.prom")
    }


@pytest.mark.parametrize("release", ["debian-12", "debian-13"])
def test_alerts_use_only_existing_metrics(release: str) -> None:
    by_target = {**sampled("debian-12"), **sampled("debian-13"), **sampled(release)}
    exported = set().union(*by_target.values()) | of_role_backup() | OF_SCRAPES | set(NOT_SAMPLED)
    exported |= of_agents_and_playbooks()
    recorded = {rule["record"] for rule in RECORDED} | {re.sub(r"\{.*", "", name) for name in CASES["objectives"]}
    read = set().union(*(named(rule["expr"]) for rule in [*ALERTS.values(), *RECORDED]))
    assert sorted(read - exported - recorded) == []


def test_alerts_name_only_checks_that_an_agent_has() -> None:
    defaults = yaml.safe_load((TOP / "roles/health/vars/main.yml").read_text(encoding="utf-8"))["__health_defaults"]
    checks = {name for group in defaults for name in group["checks"]}
    wanted = {name for rule in ALERTS.values() for name in re.findall(r'component[=!~]+"([^"]+)"', rule["expr"])}
    assert wanted
    assert [name for name in wanted if not any(re.fullmatch(name, check) for check in checks)] == []


def of_agents_and_playbooks() -> set[str]:
    """Return the metrics of the health agent, and those at the end of an operation."""
    report = {
        "operation": "drill", "scenario": "s", "cluster": "orders", "verdict": "passed",
        "ended_utc": "2026-01-01T00:00:00Z", "rto_seconds": 1, "rpo": {"seconds": 0, "transactions": 0},
    }  # fmt: skip
    operations = operation_metrics.metrics({"e": report})
    reading = Reading(False, 1, None, None, None, False, 0, "77", False)
    standing = Standing(Status.FAIL, Judged(Status.FAIL, "full"), Fault.OWN, ("disk",))
    look = Look(0.0, (Finding(Status.FAIL, "full", "free", 0.0),))
    health = of_health({"disk": standing, "/readyz": standing}, {"disk": look}, Result(0.0, reading, None))
    compared = (TOP / "playbooks/tasks/configure/report_drift.yml").read_text(encoding="utf-8")
    return {metric.name for metric in [*operations, *health] if metric.samples} | set(
        re.findall(r"# TYPE (\w+) gauge", compared)
    )


def asked_by_the_page() -> list[str]:
    page = (RULES.parent / "dashboard.html").read_text(encoding="utf-8")
    quoted = re.findall(r'(?:query|printf) "((?:[^"\\]|\\.)*)"', page)
    return [one.replace(r"\"", '"').replace("%q", '""') for one in quoted]


def asked_by_grafana() -> list[str]:
    dashboard = json.loads((RULES.parent / "grafana_dashboard.json").read_text(encoding="utf-8"))
    return [target["expr"] for panel in dashboard["panels"] for target in panel["targets"]]


@pytest.mark.parametrize("release", ["debian-12", "debian-13"])
@pytest.mark.parametrize("queries", [asked_by_the_page, asked_by_grafana])
def test_dashboards_use_only_existing_metrics(release: str, queries: t.Callable[[], list[str]]) -> None:
    asked = queries()
    assert len(asked) > 15
    by_target = {**sampled("debian-12"), **sampled("debian-13"), **sampled(release)}
    exported = set().union(*by_target.values()) | of_role_backup() | OF_SCRAPES | of_agents_and_playbooks()
    recorded = {rule["record"] for rule in RECORDED} | {re.sub(r"\{.*", "", name) for name in CASES["objectives"]}
    read = set().union(*(named(one) for one in asked))
    assert sorted(read - exported - recorded) == []


def test_metrics_of_members_come_from_the_roles_queries() -> None:
    queries = t.cast(
        dict[str, t.Any], yaml.safe_load((RULES.parent / "member_queries.yml").read_text(encoding="utf-8"))
    )
    ours = {
        f"{prefix}_{column}"
        for prefix, query in queries.items()
        for entry in query["metrics"]
        for column, told in entry.items()
        if told["usage"] != "LABEL"
    }
    assert ours == {name for name in sampled("debian-12")["postgresql"] if name.startswith("resilience_")}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the Prometheus of an observer scrapes, and the limits of its alerts. Pure."""

from __future__ import annotations

import typing as t
from collections.abc import Iterator, Mapping, Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.layout_rules import Host, Layout

Config = dict[str, t.Any]
#: By the name of the limit, such as backup_age_seconds, the maximum age for each repository.
Ages = Mapping[str, Mapping[t.Any, t.Any]]

#: The archive's age is only known to the minute.
LEAST_RPO_SECONDS: t.Final = 120
#: Until Prometheus surely knows that a restarted application is ready again: the intervals of the check, the scrape and
#: the rules, and a reserve. A planned restart must not fire an alert.
APPLICATION_LAG_SECONDS: t.Final = 45


class Job(t.NamedTuple):
    name: str
    hosts: Sequence[str]
    #: The setting that has each host's port.
    port: str
    interval: int
    timeout: int
    #: The module of the blackbox exporter. Without one, Prometheus asks the host itself.
    probe: str = ""
    path: str = ""


def configuration(layout: Layout, observer: Host, blackbox_port: int) -> Config:
    """The content of prometheus.yml."""
    alertmanager = f"{observer['place']}:{observer['settings']['monitoring_alertmanager_port']}"
    target = {"scheme": "https", "tls_config": client(observer), "static_configs": [{"targets": [alertmanager]}]}
    return {
        "global": {
            "scrape_interval": "15s",
            "evaluation_interval": "15s",
            "external_labels": {"cluster": layout["name"]},
        },
        "rule_files": ["/etc/prometheus/resilience-objectives.yml", "/etc/prometheus/resilience-alerts.yml"],
        "alerting": {"alertmanagers": [target]},
        "scrape_configs": [_scrape(job, layout, observer, blackbox_port) for job in _jobs(layout) if job.hosts],
    }


def client(host: Host) -> Config:
    own = host["monitoring_tls"]
    return {"ca_file": own["ca"], "cert_file": own["cert"], "key_file": own["key"]}


def objectives(layout: Layout, ages: Ages) -> list[Config]:
    """The limits as recording rules. So the alert rules are the same at every site, and are tested unchanged."""
    wanted = {name: float(value) for name, value in layout["objectives"].items()}
    return [
        _limit("failed_ratio", round(1 - wanted["availability_percent"] / 100, 8)),
        _limit("rpo_seconds", max(wanted["rpo_seconds"], LEAST_RPO_SECONDS)),
        _limit("rto_seconds", wanted["rto_seconds"]),
        _limit("retention_seconds", wanted["retention_days"] * 86400),
        _limit("gateways", len(layout["gateways"])),
        *(_limit(name, age, repo=str(repo)) for name, by_repo in ages.items() for repo, age in by_repo.items()),
        *_application_limits(layout),
    ]


def mistakes(layout: Layout, ages: Ages) -> list[str]:
    return [
        f"monitoring_{name} lacks repository {repo}, so no alert would report that age"
        for name, by_repo in ages.items()
        for repo in layout["repos"]
        if str(repo) not in map(str, by_repo)
    ]


def _jobs(layout: Layout) -> list[Job]:
    members, gateways, observers = layout["members"], layout["gateways"], layout["observers"]
    exporting = sorted(name for name, host in layout["hosts"].items() if "monitoring" in host["roles"])
    agents = list(dict.fromkeys([*members, *gateways, *observers, *layout["applications"]]))
    return [
        Job("transaction", observers, "monitoring_postgres_port", 5, 3),
        Job("postgresql", members, "monitoring_postgres_port", 10, 5),
        Job("node", exporting, "monitoring_node_port", 15, 10),
        Job("haproxy", gateways, "gateway_metrics_port", 5, 3),
        Job("prometheus", observers, "monitoring_prometheus_port", 15, 10),
        Job("alertmanager", observers, "monitoring_alertmanager_port", 15, 10),
        Job("primary", members, "health_port", 5, 3, "agent", "/primary"),
        Job("ready", members, "health_port", 5, 3, "agent", "/readyz"),
        Job("health", agents, "health_port", 15, 5),
        Job("gateway", gateways, "gateway_port", 5, 3, "port"),
        Job("certificate", exporting, "monitoring_node_port", 15, 10, "certificate"),
    ]


def _scrape(job: Job, layout: Layout, observer: Host, blackbox_port: int) -> Config:
    def target(host: Host) -> Config:
        # On a member, the exporter of the member has this port, and that of the transactions the next one.
        port = host["settings"][job.port] + (job.name == "transaction" and "members" in host["functions"])
        address = host["agent"] + job.path if job.path else f"{host['place']}:{port}"
        return {"targets": [address], "labels": {"cluster": layout["name"], "instance": host["name"]}}

    scrape = {
        "job_name": job.name,
        "scrape_interval": f"{job.interval}s",
        "scrape_timeout": f"{job.timeout}s",
        "static_configs": [target(layout["hosts"][name]) for name in job.hosts],
    }
    if job.probe:
        through_exporter = [
            {"source_labels": ["__address__"], "target_label": "__param_target"},
            {"target_label": "__address__", "replacement": f"127.0.0.1:{blackbox_port}"},
        ]
        return {
            **scrape,
            "metrics_path": "/probe",
            "params": {"module": [job.probe]},
            "relabel_configs": through_exporter,
        }
    if job.name == "health":
        return {**scrape, "scheme": "http"}
    return {**scrape, "scheme": "https", "tls_config": client(observer)}


def _application_limits(layout: Layout) -> Iterator[Config]:
    hosts = {name: layout["hosts"][name]["settings"] for name in layout["applications"]}
    for name, settings in hosts.items():
        seconds = APPLICATION_LAG_SECONDS + settings["application_ready_seconds"]
        for endpoint in layout["hosts"][name]["endpoints"]:
            yield _limit("application_seconds", seconds, cluster=layout["name"], instance=name, endpoint=endpoint)
    if hosts:
        # Hosts restart one after the other, so only a single host is an outage.
        restart = next(iter(hosts.values()))["application_ready_seconds"] if len(hosts) == 1 else 0
        yield _limit("application_outage_seconds", APPLICATION_LAG_SECONDS + restart, cluster=layout["name"])


def _limit(name: str, value: float, **labels: str) -> Config:
    return {
        "record": f"resilience:objective_{name}",
        "expr": f"vector({value})",
        **({"labels": labels} if labels else {}),
    }

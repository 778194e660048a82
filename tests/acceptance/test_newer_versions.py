# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The drills pass with PostgreSQL 18 and the newest pgBackRest and Prometheus of Debian."""

from __future__ import annotations

import typing as t

from lab_hosts import Lab
from labs import FOLDER
from series import Series

LAB = {
    "lab_name": "newer", "lab_subnet": "198.19.128.0/20", "lab_newer_versions": True, "lab_monitoring": True,
    "lab_compile_once": True, "lab_sandbox": True, "resilience_monitoring": False,
}  # fmt: skip
LOWEST = {"postgresql-18": "18", "pgbackrest": "2.60", "patroni": "4.1", "prometheus": "3.5"}


def test_the_cluster_recovers_from_every_disaster(record_property: t.Callable[[str, object], None]) -> None:
    series = Series(FOLDER / "newer", LAB)
    with series.on_new_lab():
        verdicts = series.run("disasters")
        # The role monitoring checks that Prometheus has loaded its rules, and reaches its targets.
        monitored = series.play("site", "-e", "resilience_monitoring=true")
        lab = Lab(series.folder / "lab")
        assert lab.said("pg-a1", "cat /var/lib/postgresql/*/main/PG_VERSION") == "18"
        for package, lowest in LOWEST.items():
            version = lab.on("pg-a1").package(package).version
            record_property(package, version)
            lab.said("pg-a1", "dpkg --compare-versions %s ge %s", version, lowest)
    assert monitored and len(verdicts) == 9
    assert {name: verdict for name, verdict in verdicts.items() if verdict != "passed"} == {}

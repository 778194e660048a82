# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Work that another run leaves to the next `site`."""

from __future__ import annotations

import json
from pathlib import Path

import renewal
from lab_hosts import Lab
from rounds import Bench


def test_configure_plans_no_new_certificate(lab: Lab, bench: Bench, tmp_path: Path) -> None:
    renewed = {f"resilience_{name}": path for name, path in renewal.new_certificates(lab, tmp_path).items()}
    said, _begin = bench.play("configure", "--check", "--diff", "-e", json.dumps(renewed))
    assert "/host.key" not in said


def test_a_restart_that_tags_have_skipped_comes_with_the_next_site(lab: Lab, bench: Bench) -> None:
    invocation = "systemctl show --property=InvocationID prometheus-alertmanager"
    before = lab.said("observer", f"echo '# edited' >>/etc/prometheus/alertmanager.yml; {invocation}")
    bench.play("site", "--skip-tags", "monitoring_run", "-e", "resilience_site_trial=false")
    assert lab.said("observer", invocation) == before
    bench.play("site")
    assert lab.said("observer", invocation) != before
    assert lab.said("observer", "find /run -maxdepth 1 -name 'resilience-unapplied*'") == ""


def test_site_names_a_host_that_it_has_left_out(bench: Bench) -> None:
    said, _begin = bench.play("site", "--limit", "localhost,all,!pg-b1")
    assert "WARNING: This run has left out pg-b1" in said
    assert "these roles ran" in said


def test_site_names_a_host_that_has_failed_half_way(lab: Lab, bench: Bench) -> None:
    unit = "/etc/systemd/system/resilience-health.service"
    drop_ins = "/run/systemd/system/resilience-health.service.d"
    # Ansible ends the run if all hosts of a play fail. So a second host has the same work.
    for member in ("pg-a2", "pg-b1"):
        lab.said(member, f"echo '# edited' >>{unit}")
    lab.said("pg-b1", f"mkdir -p {drop_ins} && printf '[Service]\\nExecStartPre=false\\n' >{drop_ins}/fails.conf")
    try:
        said, _begin = bench.play("site", "-e", "resilience_site_trial=false", may_fail=True)
    finally:
        lab.said("pg-b1", f"rm -r {drop_ins} && systemctl daemon-reload && systemctl reset-failed")
    assert "Failed on pg-b1" in said and "This run has left out" not in said
    bench.play("site")
    bench.play("status")

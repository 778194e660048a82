# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Disasters on an adopted cluster whose primary is pg-a2, and the playbooks that recover from them."""

from __future__ import annotations

import subprocess

import failover_slot
from foreign_site import Site
from hand_made import PRIMARY
from lab_hosts import eventually
from labs import FOLDER
from rounds import Bench

NEW = "pg-a2"
WITHOUT_COPY = "-e resilience_restore_keep=false"


def failover(site: Site) -> None:
    """The primary crashes, and then another member's host is lost."""
    refused = site.run("adoption_undo")
    assert refused.returncode != 0 and "earlier configuration fits only that role" in refused.stdout
    failover_slot.leave_unread(site, NEW, PRIMARY)
    site.shell(NEW, f"systemctl kill --signal=KILL postgresql@$V-{site.cluster.name}")
    assert "of the old primary except cdc" in site.succeed("failover", f"-e resilience_candidate={PRIMARY}")
    failover_slot.demand_continued(site, NEW, PRIMARY)
    Bench(site.lab, FOLDER).lose_host("pg-b1")
    site.play_lab("lab_up")
    site.succeed("rejoin")
    assert site.lab.client("SELECT 1", **site.cluster.client("pg-b1")).rows == [["1"]]


def failover_by_patroni(site: Site) -> None:
    """The primary's host loses its power, and starts again after Patroni's failover."""
    subprocess.run(site.lab.podman(NEW, "kill"), check=True)
    assert eventually(lambda: site.sql(PRIMARY, "SELECT pg_is_in_recovery()") == "f", seconds=600)
    site.play_lab("lab_up")
    site.succeed("rejoin")
    assert site.lab.client("SELECT count(*) FROM resilience.later", **site.cluster.client(NEW)).rows == [["0"]]


def restore(site: Site) -> None:
    site.succeed("restore", f"-e resilience_restore_type=default {WITHOUT_COPY}")


def restore_of_the_past(site: Site) -> None:
    """Restore the operator's own backup, which has neither the collection's roles nor its database."""
    target = f"-e resilience_restore_type=lsn -e resilience_restore_target={site.said['lsn']}"
    site.succeed("restore", f"{target} {WITHOUT_COPY}")
    for host in site.members:
        assert site.sql(host, "\\connect shop\nSELECT to_regclass('resilience.later'), count(*) FROM spaced") == "|100"
        assert site.shell(host, "readlink $DATA/pg_wal") == site.cluster.wal
        assert "old_" not in site.sql(host, "SHOW synchronous_standby_names")

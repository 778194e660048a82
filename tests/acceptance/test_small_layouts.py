# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/quick-start.md, from the built collection, on one, two and three hosts. Then hosts are destroyed."""

from __future__ import annotations

import contextlib
import subprocess
import time
import typing as t
from pathlib import Path

import pytest
import yaml
from lab_hosts import eventually
from labs import TOP
from small_site import HOSTS, MAIL, STORE, SmallSite, build, rented

ONE, TWO, THREE = HOSTS[:1], HOSTS[:2], HOSTS
#: Each test has its own lab, so that two can run at the same time.
SITES = {
    name: SmallSite(f"small-{name}", f"198.18.{128 + 4 * number}.0/22")
    for number, name in enumerate(("one", "two", "three", "adopted", "stores"))
}
ROWS = "CREATE TABLE invoices AS SELECT generate_series(1, 1000) AS number"
COUNT = "SELECT count(*) FROM invoices"


@pytest.fixture(scope="module")
def tarball(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return build(tmp_path_factory.mktemp("built"))


def begin(site: SmallSite, hosts: t.Sequence[str]) -> None:
    """Follow the quick start. It must end green at the first try."""
    site.init(*hosts)
    assert site.inventory.read_text(encoding="utf-8") in on_the_page(hosts)
    assert site.fill_in() <= 10
    site.succeed("site")
    site.succeed("verify")
    site.succeed("status")
    assert any("TEST" in site.lab.said(host, "cat %s || true", MAIL) for host in hosts)


def on_the_page(hosts: t.Sequence[str]) -> str:
    page = (TOP / "docs/quick-start.md").read_text(encoding="utf-8")
    for number, host in enumerate(hosts, 1):
        page = page.replace(f"    db{number}:", f"    {host}:")
    return page


def archive(site: SmallSite, primary: str) -> None:
    site.lab.said(primary, "runuser -u postgres -- pgbackrest --stanza=orders check")


def test_one_host_is_green_and_comes_back_on_an_empty_host(tarball: Path) -> None:
    [host] = ONE
    with rented(SITES["one"], tarball, host) as site:
        begin(site, ONE)
        assert "no role had work" in site.succeed("site")
        site.lab.sql(host, ROWS)
        archive(site, host)
        site.destroy(host)
        site.rent(host)
        assert "resilience_accept_loss" in site.run("restore", confirm="orders").stdout
        site.operate("restore", accept_loss="the host is lost")
        assert site.lab.value(host, COUNT) == "1000"
        site.succeed("status")


def test_two_hosts_survive_the_loss_of_the_primary(tarball: Path) -> None:
    with rented(SITES["two"], tarball, *TWO) as site:
        begin(site, TWO)
        lost, left = TWO
        with site.writer(lost, left, patience=3) as writer:
            site.destroy(lost)
            site.operate("failover")
            writer.await_acks(20, since=time.monotonic())
        assert site.lost(writer, left) == set()
        site.rent(lost)
        site.operate("rejoin")
        for host in TWO:
            site.lab.said(host, "systemctl start resilience-backup@1-incr resilience-verify@quick-1")
        assert f"{left} takes the backups" in site.lab.said(lost, "journalctl --unit resilience-backup@1-incr")
        assert f"{lost} runs the restore tests" in site.lab.said(left, "journalctl --unit resilience-verify@quick-1")
        site.succeed("status")


def test_three_hosts_switch_over_without_an_error_and_fail_over_by_themselves(tarball: Path) -> None:
    with rented(SITES["three"], tarball, *THREE) as site:
        begin(site, THREE)
        with contextlib.ExitStack() as stack:
            writers = [stack.enter_context(site.writer(gateway)) for gateway in THREE]
            site.operate("switchover")
        assert [writer.failed() for writer in writers] == [0, 0, 0]
        lost = site.primary(*THREE)
        left = [host for host in THREE if host != lost]
        with site.writer(lost, *left, patience=3) as writer:
            site.destroy(lost)
            writer.await_acks(20, since=time.monotonic(), seconds=300)
        assert site.lost(writer, eventually(lambda: site.primary(*left), seconds=60)) == set()


def test_a_running_server_without_checksums_is_adopted(tarball: Path) -> None:
    [host] = ONE
    with rented(SITES["adopted"], tarball, host) as site:
        site.lab.said(host, "pg_createcluster $(ls /usr/lib/postgresql) main --start")
        site.lab.sql(host, ROWS)
        site.init(host)
        site.fill_in()
        site.succeed("site", "-e", "postgresql_restart_allowed=true", "-e", "postgresql_restart_primary_allowed=true")
        for playbook in ("backup", "verify", "status"):
            site.succeed(playbook)
        assert site.lab.value(host, COUNT) == "1000"


def test_sftp_and_a_directory_restore_to_a_time_and_a_certificate_is_renewed(tarball: Path) -> None:
    [host] = ONE
    with rented(SITES["stores"], tarball, host) as site:
        site.init(host)
        inventory = yaml.safe_load(site.inventory.read_text(encoding="utf-8"))
        del inventory["orders"]["vars"]["monitoring_receivers"]
        inventory["orders"]["vars"]["pgbackrest_repositories"] = [sftp(site, host), {"type": "posix", "path": "/srv/b"}]
        site.inventory.write_text(yaml.safe_dump(inventory), encoding="utf-8")
        site.lab.said(host, "install -d -o postgres /srv/b")
        site.succeed("site")
        site.succeed("verify", verify_level="full")
        site.lab.sql(host, ROWS)
        for repo in (1, 2):
            before = site.lab.value(host, "SELECT now()")
            site.lab.sql(host, "DELETE FROM invoices")
            site.operate("restore", restore_type="time", restore_target=before, restore_repo=repo)
            assert site.lab.value(host, COUNT) == "1000"
        shorten_certificate(site, host)
        site.succeed("site")
        site.lab.said(
            host, "openssl s_client -starttls postgres localhost:5432 </dev/null | openssl x509 -checkend 40000000"
        )
        site.succeed("status")


def sftp(site: SmallSite, host: str) -> dict[str, str]:
    """Let postgres log in to OpenSSH on the store's host."""
    made = f"ssh-keygen -q -t ed25519 -N '' -f .ssh/id; ssh-keyscan {STORE} >.ssh/known_hosts; cat .ssh/id.pub"
    key = site.lab.said(host, "runuser --login postgres -c %s", f"mkdir -p .ssh; {made}").splitlines()[-1]
    site.lab.said(STORE, "useradd -m -p '*' keeper; mkdir ~keeper/.ssh; echo %s >~keeper/.ssh/authorized_keys", key)
    home = site.lab.said(STORE, "echo ~keeper")
    return {
        "type": "sftp",
        "endpoint": STORE,
        "user": "keeper",
        "key_file": "/var/lib/postgresql/.ssh/id",
        "path": f"{home}/b",
    }


def shorten_certificate(site: SmallSite, host: str) -> None:
    """Let PostgreSQL use a certificate of the same authority that ends in ten days."""
    path = "/etc/fraiseql-resilience/tls/host.crt"
    (site.home / "ca.key").write_text(yaml.safe_load(site.vault.read_text(encoding="utf-8"))["resilience_tls_ca_key"])
    short = subprocess.run(
        ["openssl", "x509", "-CA", "orders/ca.crt", "-CAkey", "ca.key", "-days", "10"],
        input=site.lab.said(host, "cat %s", path), cwd=site.home, capture_output=True, text=True, check=True,
    )  # fmt: skip
    site.lab.said(host, "echo %s >%s", short.stdout, path)
    site.lab.sql(host, "SELECT pg_reload_conf()")

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each certificate only gives access to what its holder needs. Tested with real servers and the files of the roles."""

from __future__ import annotations

import base64
import contextlib
import json
import os
import shutil
import subprocess
import time
import typing as t
from pathlib import Path

import loopback
import pytest
import trustme
from local_port import reserved

REQUIRE_LOGIN = Path(__file__).parents[2] / "roles/etcd/files/require_login.sh"
PROGRAMS = ("curl", "etcd", "etcdctl", "prometheus", "prometheus-alertmanager")
MISSING = [program for program in PROGRAMS if shutil.which(program) is None]
pytestmark = [pytest.mark.slow, pytest.mark.skipif(bool(MISSING), reason=f"not installed: {', '.join(MISSING)}")]

HERE = "127.0.0.1"
SECONDS_TO_START = 60


class Certificates:
    """Certificates of two hosts, of the person ``anna``, and of a ``stranger``. Each kind has its own authority."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        for authority, holders in {
            "hosts": ["member", "gateway"],
            "people": ["anna"],
            "elsewhere": ["stranger"],
        }.items():
            signed_by = trustme.CA()
            signed_by.cert_pem.write_to_path(self.file(authority))
            for name in holders:
                signed_by.issue_cert(HERE, common_name=name).private_key_and_cert_chain_pem.write_to_path(
                    self.file(name)
                )

    def file(self, name: str) -> str:
        return str(self.folder / f"{name}.pem")

    def curl(self, holder: str, url: str, *more: str) -> subprocess.CompletedProcess[str]:
        argv = ["curl", "--silent", "--show-error", "--max-time", "10", "--cacert", self.file("hosts")]
        return subprocess.run(
            [*argv, "--cert", self.file(holder), *more, url], check=False, capture_output=True, text=True
        )


@pytest.fixture(scope="module")
def certificates(tmp_path_factory: pytest.TempPathFactory) -> Certificates:
    return Certificates(tmp_path_factory.mktemp("certificates"))


@contextlib.contextmanager
def running(argv: t.Sequence[str], ready: t.Callable[[], bool], folder: Path) -> t.Iterator[None]:
    """Run a server until the end of the block. The block starts after its first answer."""
    log = folder / f"{Path(argv[0]).name}.log"
    with log.open("wb") as stream:
        process = subprocess.Popen(argv, cwd=folder, stdout=stream, stderr=stream)
    try:
        deadline = time.monotonic() + SECONDS_TO_START
        while not ready():
            assert process.poll() is None and time.monotonic() < deadline, log.read_text(encoding="utf-8")
            time.sleep(0.1)
        yield
    finally:
        process.terminate()
        process.wait(30)


@pytest.fixture(scope="module")
def observer(tmp_path_factory: pytest.TempPathFactory, certificates: Certificates) -> Path:
    """Return a folder with the configuration of an observer's Prometheus and Alertmanager."""
    folder = tmp_path_factory.mktemp("observer")
    variables = {
        "resilience_monitoring": True,
        "monitoring_watchdog_url": "http://127.0.0.1:1/",
        "monitoring_receivers": [
            {"kind": "webhook", "severities": ["sev1", "sev2", "sev3"], "url": "http://127.0.0.1:1/"}
        ],
        "monitoring_people_ca": certificates.file("people"),
        "resilience_tls_ca": certificates.file("hosts"),
    }
    for place, text in loopback.rendered(tmp_path_factory.mktemp("site"), variables)[loopback.OBSERVER].items():
        here = text.replace("/etc/fraiseql-resilience/tls", str(folder)).replace("/etc/prometheus", str(folder))
        (folder / Path(place).name).write_text(here, encoding="utf-8")
    shutil.copy(certificates.file("hosts"), folder / "ca.crt")
    for name in ("host.crt", "host.key"):
        shutil.copy(certificates.file("member"), folder / name)
    (folder / "prometheus.yml").write_text("{}")
    return folder


@pytest.mark.attack
def test_a_persons_certificate_only_opens_the_dashboard(observer: Path, certificates: Certificates) -> None:
    servers = {
        "prometheus": ("--storage.tsdb.path=series", "/-/ready"),
        "prometheus-alertmanager": ("--storage.path=alerts", "/-/ready"),
    }
    opened = {}
    for program, (storage, path) in servers.items():
        with reserved() as port:
            # Start it like the role, but with another port and other files.
            [line] = [line for line in (observer / program).read_text().splitlines() if line.startswith("ARGS=")]
            given = [
                word for word in line.removeprefix("ARGS=").strip("'").split() if "--web.listen-address" not in word
            ]
            url = f"https://{HERE}:{port}{path}"
            argv = [program, *given, f"--web.listen-address={HERE}:{port}", storage]
            with running(argv, lambda url=url: certificates.curl("member", url).returncode == 0, observer):
                opened[program] = {
                    holder
                    for holder in ("member", "anna", "stranger")
                    if certificates.curl(holder, url).returncode == 0
                }
    assert opened == {"prometheus": {"member", "anna"}, "prometheus-alertmanager": {"member"}}


@pytest.mark.attack
def test_people_and_hosts_must_have_different_authorities(tmp_path: Path, certificates: Certificates) -> None:
    same = {"monitoring_people_ca": certificates.file("hosts"), "resilience_tls_ca": certificates.file("hosts")}
    receivers = [{"kind": "webhook", "severities": ["sev1", "sev2", "sev3"], "url": "http://127.0.0.1:1/"}]
    given = {"monitoring_watchdog_url": "http://127.0.0.1:1/", "monitoring_receivers": receivers, **same}
    with pytest.raises(loopback.Refused, match="is the authority of the hosts"):
        loopback.rendered(tmp_path, given, limit=loopback.OBSERVER)


@pytest.mark.attack
def test_only_patronis_login_can_change_its_keys_in_etcd(tmp_path: Path, certificates: Certificates) -> None:
    with reserved() as client, reserved() as peer:
        url, between = f"https://{HERE}:{client}", f"http://{HERE}:{peer}"
        argv = [
            "etcd", "--name=one", "--data-dir=data", f"--listen-client-urls={url}", f"--advertise-client-urls={url}",
            f"--listen-peer-urls={between}", f"--initial-advertise-peer-urls={between}",
            f"--initial-cluster=one={between}",
            f"--cert-file={certificates.file('member')}", f"--key-file={certificates.file('member')}",
            f"--trusted-ca-file={certificates.file('hosts')}",
        ]  # fmt: skip
        own = "/service/9orders-EU.prod/config"

        def run(holder: str, *argv: str | Path, **environment: str) -> subprocess.CompletedProcess[str]:
            told = {
                "ETCDCTL_API": "3", "ETCDCTL_ENDPOINTS": url, "ETCDCTL_CACERT": certificates.file("hosts"),
                "ETCDCTL_CERT": certificates.file(holder), "ETCDCTL_KEY": certificates.file(holder), **environment,
            }  # fmt: skip
            return subprocess.run(argv, check=False, capture_output=True, text=True, env={**os.environ, **told})

        def put(holder: str, key: str, **environment: str) -> bool:
            return run(holder, "etcdctl", "put", key, "x", **environment).returncode == 0

        def require_login(root: str, patroni: str, host: str = "one") -> str:
            argv = [REQUIRE_LOGIN, "9orders-EU.prod", tmp_path / host]
            ended = run("member", *argv, ROOT_PASSWORD=root, PATRONI_PASSWORD=patroni, FENCER_PASSWORD="fence")
            assert ended.returncode == 0, ended.stderr
            return ended.stdout.strip()

        def put_as_patroni(password: str, key: str) -> bool:
            """Like Patroni, which uses the JSON API."""
            login = json.dumps({"name": "patroni", "password": password})
            answer = certificates.curl("gateway", f"{url}/v3/auth/authenticate", "--data", login)
            token = json.loads(answer.stdout).get("token", "")
            body = json.dumps({"key": base64.b64encode(key.encode()).decode(), "value": "eA=="})
            written = certificates.curl(
                "gateway", f"{url}/v3/kv/put", "--data", body, "--header", f"Authorization: {token}"
            )
            return "revision" in written.stdout

        with running(argv, lambda: put("member", "x"), tmp_path):
            assert certificates.curl("stranger", f"{url}/health").returncode != 0
            assert put("gateway", own), "without a login, every certificate changes the cluster"
            changes = [require_login("a", "first"), require_login("a", "first"), require_login("a", "second")]
            assert changes == ["changed", "", "changed"]
            assert not put("gateway", own)
            assert [put_as_patroni(password, own) for password in ("first", "second")] == [False, True]
            assert not put_as_patroni("second", "/service/another/config")
            # A host that knows root's earlier password changes it. The other hosts then accept the new one.
            assert require_login("b", "second", host="two") == "refused"
            assert [require_login("b", "second", host=host) for host in ("one", "two", "one")] == [
                "changed",
                "changed",
                "",
            ]
            assert [put("gateway", "x", ETCDCTL_USER=f"root:{password}") for password in ("a", "b")] == [False, True]

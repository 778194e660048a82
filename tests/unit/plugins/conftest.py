# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run Ansible on this host only, with a simulated recovery.

Playbooks really run, because the tests check what a run of Ansible leaves behind.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
import typing as t
from pathlib import Path

import pytest
from awx_api import Awx
from control_node import Control

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import monotonic_ns
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import clocks, report
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import Bundle
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.timeline import CONTROL


@pytest.fixture
def control(tmp_path: Path) -> Control:
    return Control(tmp_path)


# A recovery as recorded by the probe and the timeline -----------------------------------------------------------------

NANO = 1_000_000_000
#: The time of the fault on the observer's clock, and the offset of that clock. On this host's clock, the fault was two
#: minutes ago.
FAULT_NS = 5_000 * NANO
AHEAD_NS = FAULT_NS - (monotonic_ns() - 120 * NANO)


def probe_ledger(t1: float, t7: float, until: float, *, fails: bool, clients: int = 4, interval: float = 0.05) -> bytes:
    """Return a ledger:

    clients commit every ``interval`` seconds, starting 5 s before the fault, except between ``t1`` and ``t7``.
    """
    found: list[dict[str, t.Any]] = []
    for client in range(clients):
        now, seq = -5.0 + client * interval / clients, 0
        while now < until:
            seq += 1
            begin, end, outcome = now, now + 0.004 + 0.001 * (seq % 3), "acked"
            if t1 < end < t7:
                if fails:
                    end, outcome = (min(now + 0.2, t7), "unknown") if now < t1 + 0.1 else (now + 0.003, "failed")
                else:
                    end = t7 + 0.003 * client
            found.append({"client": client, "seq": seq, "outcome": outcome, **_ns(begin, end), **_answer(outcome, end)})
            now = max(now + interval, end)
    found.sort(key=lambda line: line["end_ns"])
    header = {"type": "header", "version": 1, "run": "r", "clients": clients, "interval_seconds": interval}
    clock = {"begin_ns": FAULT_NS - 5 * NANO, "boot_id": "b", "realtime_minus_monotonic_ns": 7}
    footer = {"type": "footer", "reason": "asked", "attempts": len(found), "realtime_minus_monotonic_ns": 7}
    lines = [{**header, **clock}, *found, {**footer, "end_ns": found[-1]["end_ns"]}]
    return b"".join(json.dumps(line).encode() + b"\n" for line in lines)


def _answer(outcome: str, end: float) -> dict[str, t.Any]:
    if outcome != "acked":
        return {"server": None, "timeline": None, "lsn": None, "error": "08006 server closed the connection"}
    lsn = f"0/{0x5000000 + round((end + 5) * 1000) * 64:X}"
    return {"server": "198.18.1.11", "timeline": 1 if end < 0.05 else 2, "lsn": lsn, "error": None}


def _ns(begin: float, end: float) -> dict[str, int]:
    return {"begin_ns": FAULT_NS + round(begin * NANO), "end_ns": FAULT_NS + round(end * NANO)}


HOST_LOST = {
    "rto_seconds": 4.312,
    "rpo": {"transactions": 0, "seconds": 0.0, "wal_bytes": 0},
    "probe_interval_seconds": 0.05,
    "chain": {
        "t0": 0.0, "t1": 0.021, "t2": 0.233, "t3": 1.04, "t4": 2.31, "t5": 2.62, "t6": 4.01, "t7": 4.333, "t8": 4.52,
        "t9": 31.6, "t10": 21.2, "t11": 48.9,
    },
    "chain_origin": "t0",
    "decided_seconds": 1.11,
    "outage": {"t1_ns": FAULT_NS + 21_000_000},
    "outcomes": {"acked": 4021, "acked_unsafe": 0, "failed": 231, "unknown": 4},
    "objectives": {"rto_seconds": 10, "rpo_seconds": 300, "availability_percent": 99.95},
    "checks": [
        {"name": "service_recovered", "verdict": "passed", "reason": "all commit again"},
        {"name": "no_row_lost", "verdict": "passed", "reason": "4021 acknowledged rows, all of them are there"},
        {"name": "fenced_before_promotion", "verdict": "passed", "reason": "0.310 s before"},
        {"name": "rto", "verdict": "passed", "reason": "measured 4.312, the objective is 10 s, resolution 0.05 s"},
    ],
}  # fmt: skip

#: Phases that are 0.1 s apart. No transaction fails, clients only wait.
SWITCHOVER = {
    "rto_seconds": 0.871,
    "rpo": {"transactions": 0, "seconds": 0.0, "wal_bytes": 0},
    "probe_interval_seconds": 0.05,
    "chain": {
        "t0": None, "t1": 0.0, "t2": None, "t3": None, "t4": 0.31, "t5": 0.41, "t6": 0.52, "t7": 0.871, "t8": 0.88,
        "t9": 2.9, "t10": 3.1, "t11": 9.4,
    },
    "chain_origin": "t1",
    "decided_seconds": -2.4,
    "outage": {"t1_ns": FAULT_NS},
    "outcomes": {"acked": 1200, "acked_unsafe": 0, "failed": 0, "unknown": 0},
    "checks": [
        {"name": "service_recovered", "verdict": "passed", "reason": "the probe saw no outage while it ran"},
        {"name": "no_failed_transaction", "verdict": "passed", "reason": "none of 1200 attempts failed"},
    ],
}  # fmt: skip


@pytest.fixture
def host_lost() -> dict[str, t.Any]:
    return json.loads(json.dumps(HOST_LOST))


@pytest.fixture
def switchover() -> dict[str, t.Any]:
    return json.loads(json.dumps(SWITCHOVER))


@pytest.fixture
def ledger() -> bytes:
    return probe_ledger(0.021, 4.333, 9.0, fails=True)


@pytest.fixture
def quiet_ledger() -> bytes:
    """Return a ledger in which clients wait for 0.871 s and no transaction fails."""
    return probe_ledger(0.0, 0.871, 9.0, fails=False)


def timeline_of(bundle: Bundle) -> None:
    """Return the phases that the control node records in a drill, by its own clock."""
    at = {"clock": CONTROL, "error_ns": 0}
    begin = FAULT_NS - AHEAD_NS
    bundle.timeline.append(
        "clock", other_clock=clocks.OBSERVER, host="observer", offset_ns=AHEAD_NS, offset_error_ns=20_000_000,
        monotonic_ns=begin - NANO,
    )  # fmt: skip
    for mark, seconds, detail in (
        ("fault", 0.0, "container of pg-a1 killed"),
        ("decided", 1.11, "pg-a2: 0 bytes behind, region a"),
        ("fenced", 2.31, "pg-a1: the fence agent says off"),
        ("promote_asked", 2.62, "pg-a2"),
        ("redundancy_back", 31.6, "pg-b1 streams from pg-a2"),
        ("archiving_back", 21.2, "00000002000000000000000A in repo1 and repo2"),
        ("new_backup", 48.9, "20261123-091203F_20261123-093001I"),
    ):
        stamp = {**at, "monotonic_ns": begin + round(seconds * NANO)}
        bundle.timeline.append("mark", mark=mark, detail=detail, host="localhost", **stamp)


@pytest.fixture
def bundle(tmp_path: Path) -> Bundle:
    operator = {"user": "dba", "host": "control", "awx": {}}
    made = Bundle.create(
        tmp_path / "evidence",
        "drill",
        "lab",
        "primary_host_lost",
        operator=operator,
        versions={"ansible-core": "2.19.14"},
        monotonic_ns=FAULT_NS - AHEAD_NS - 30 * NANO,
    )
    timeline_of(made)
    return made


@pytest.fixture
def about(bundle: Bundle) -> report.Circumstances:
    opening = bundle.opening()
    return report.Circumstances(
        operation="drill",
        scenario="primary_host_lost",
        cluster="lab",
        folder=bundle.path.name,
        operator=opening["operator"],
        inventory={"pg-a1": {"groups": ["members"], "region": "a", "address": "198.18.1.11"}},
        versions=opening["versions"],
        objectives={"retention_days": 30},
        key_fingerprint="SHA256:47K5BDcKwuvwQ7ICvtHhPSDndKx5mY7PJRP2VGKnN74",
    )


# AWX's API for approvals ----------------------------------------------------------------------------------------------


@pytest.fixture
def awx(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> t.Iterator[Awx]:
    monkeypatch.setenv("JOB_ID", "44")
    made = Awx(tmp_path)
    yield made
    made.close()


# An object store like the lab's ---------------------------------------------------------------------------------------

PROGRAMS = Path(sys.executable).parent
LAB = Path(__file__).resolve().parents[3] / "roles/lab"
S3_KEYS = {
    f"resilience_s3_{name}": f"secret-of-{name}".replace("_", "-")
    for name in ("key", "key_secret", "owner_key", "owner_secret")
}


class ObjectStore:
    """MinIO with TLS on loopback, and the lab's identities. Each test has its own bucket."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        certificates = folder / "certs"
        certificates.mkdir()
        self.ca = str(certificates / "public.crt")
        openssl = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"]
        openssl += ["-days", "1", "-subj", "/CN=localhost", "-addext", "subjectAltName=DNS:localhost"]
        openssl += ["-keyout", str(certificates / "private.key"), "-out", self.ca]
        subprocess.run(openssl, check=True, capture_output=True)
        # Choose a port below the range for clients.
        self.port = 10000 + os.getpid() % 20000
        argv = [str(PROGRAMS / "minio"), "server", f"--address=127.0.0.1:{self.port}", f"--certs-dir={certificates}"]
        with (folder / "log").open("wb") as log:
            self.process = subprocess.Popen(
                [*argv, str(folder / "data")],
                cwd=folder,
                env=self.environment(),
                stdout=log,
                stderr=log,
                stdin=subprocess.DEVNULL,
            )
        self.count = 0

    def environment(self) -> dict[str, str]:
        """Return the variables that the lab's unit sets for MinIO and prepare_store.sh."""
        owner, owner_secret = self.keys("owner_key", "owner_secret")
        key, secret = self.keys("key", "key_secret")
        return {
            "HOME": str(self.folder),
            "PATH": f"{PROGRAMS}:{os.environ['PATH']}",
            "SSL_CERT_FILE": self.ca,
            "MINIO_BROWSER": "off",
            "MINIO_UPDATE": "off",
            "MINIO_ROOT_USER": owner,
            "MINIO_ROOT_PASSWORD": owner_secret,
            "MC_HOST_store": f"https://{owner}:{owner_secret}@localhost:{self.port}",
            "CLUSTER_KEY": key,
            "CLUSTER_SECRET": secret,
            "BUCKET": "prepared",
            "LOCK_DAYS": "30",
        }

    @staticmethod
    def keys(*names: str) -> list[str]:
        return [S3_KEYS[f"resilience_s3_{name}"] for name in names]

    def client(self, *names: str) -> t.Any:
        """Return a client of the owner, or of the user with these keys."""
        import boto3
        from botocore.config import Config

        key, secret = self.keys(*names or ("owner_key", "owner_secret"))

        return boto3.client(
            "s3",
            endpoint_url=f"https://localhost:{self.port}",
            region_name="us-east-1",
            aws_access_key_id=key,
            aws_secret_access_key=secret,
            verify=self.ca,
            config=Config(s3={"addressing_style": "path"}),
        )

    @property
    def cluster(self) -> t.Any:
        """Return a client with pgBackRest's key."""
        return self.client("key", "key_secret")

    def prepare(self) -> None:
        """Wait for the store, and create the cluster's key as the lab does."""
        for _attempt in range(120):
            prepare = ["sh", str(LAB / "files/prepare_store.sh")]
            done = subprocess.run(prepare, env=self.environment(), capture_output=True, text=True, check=False)
            if not done.returncode:
                return
            assert self.process.poll() is None, (self.folder / "log").read_text()[-2000:]
            time.sleep(0.25)
        raise AssertionError(done.stderr + (self.folder / "log").read_text()[-2000:])

    def bucket(self, *, lock_days: int | None = 30) -> str:
        """Create a bucket, versioned and locked, or with default settings."""
        self.count += 1
        name, owner = f"bucket-{self.count}", self.client()
        owner.create_bucket(Bucket=name, ObjectLockEnabledForBucket=lock_days is not None)
        if lock_days:
            rule = {"DefaultRetention": {"Mode": "GOVERNANCE", "Days": lock_days}}
            configuration = {"ObjectLockEnabled": "Enabled", "Rule": rule}
            owner.put_object_lock_configuration(Bucket=name, ObjectLockConfiguration=configuration)
        return name

    def options(self, bucket: str, **given: t.Any) -> dict[str, t.Any]:
        """Return the options about the store that every module needs."""
        return {
            "endpoint": "localhost",
            "port": self.port,
            "ca_file": self.ca,
            "bucket": bucket,
            **dict(zip(("access_key", "secret_key"), self.keys("owner_key", "owner_secret"), strict=True)),
            **given,
        }


@pytest.fixture(scope="session")
def object_store(tmp_path_factory: pytest.TempPathFactory) -> t.Iterator[ObjectStore]:
    pytest.importorskip("boto3", reason="boto3 is not installed")
    assert (PROGRAMS / "minio").exists(), "MinIO is not installed: run make setup"
    store = ObjectStore(tmp_path_factory.mktemp("store"))
    try:
        store.prepare()
        yield store
    finally:
        store.process.kill()
        store.process.wait(30)

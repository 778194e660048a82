# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the advice of errors about the object store literally."""

from __future__ import annotations

import contextlib
import threading
import time
import typing as t
import uuid
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timezone
from pathlib import Path

import boto3
import pytest
from advice_faults import in_inventory, outside
from following import Case, Record, Scene, followed, places, play, staged
from lab_hosts import Lab


def writer(scene: Scene) -> t.Callable[[], object]:
    """Return a function that overwrites some objects beside the repository, with the cluster's access key."""

    def variable(name: str) -> str:
        return str(scene.lab.variable(scene.repository, name))

    client = boto3.client(
        "s3", endpoint_url=f"https://{variable('resilience_s3_address')}:{variable('lab_s3_port')}",
        region_name=variable("lab_s3_region"), verify=variable("resilience_tls_ca"),
        aws_access_key_id=scene.lab.secrets["lab_s3_key"],
        aws_secret_access_key=scene.lab.secrets["lab_s3_key_secret"],
    )  # fmt: skip
    bucket = variable("lab_s3_bucket")
    # So many that an attacker overwrites the first ones while the last ones are restored.
    keys = [f"{scene.path}/advice-{number}" for number in range(40)]
    return lambda: [client.put_object(Bucket=bucket, Key=key, Body=uuid.uuid4().bytes) for key in keys]


@contextlib.contextmanager
def object_overwritten(scene: Scene) -> t.Iterator[None]:
    scene.names["path"] = f"advice-{uuid.uuid4()}"
    write = writer(scene)
    write()
    # The object store records times in whole seconds.
    time.sleep(2)
    scene.names["moment"] = f"{datetime.now(timezone.utc):%Y-%m-%d %H:%M:%S}+00"
    time.sleep(2)
    write()
    yield


@contextlib.contextmanager
def attacker_at_work(scene: Scene) -> t.Iterator[None]:
    over, write = threading.Event(), writer(scene)

    def attack() -> None:
        while not over.is_set():
            write()

    with ThreadPoolExecutor() as pool:
        attacking = pool.submit(attack)
        try:
            yield
        finally:
            over.set()
            attacking.result()


@contextlib.contextmanager
def read_only(scene: Scene) -> t.Iterator[None]:
    folder = scene.said("store-b", f"echo /var/lib/minio/*/{scene.path}")
    outside(scene, "store-b", "mount", "mount", "--bind", "--read-only", folder, folder)
    try:
        yield
    finally:
        outside(scene, "store-b", "mount", "umount", "--lazy", folder)


RESTORED = {"repository_before": "$moment", "lab_s3_folder": "/$path"}
WRITER_IS_OWNER = in_inventory(
    lab_s3_key="{{ resilience_s3_owner_key }}", lab_s3_key_secret="{{ resilience_s3_owner_secret }}"
)

CASES = (
    Case(object_overwritten, asks=(
        play("repository_restore", **RESTORED, around=read_only),
        play("repository_restore", **RESTORED, around=attacker_at_work),
    )),
    Case(WRITER_IS_OWNER, name="writer_is_owner", asks=(play("drill", "repository_audit", scenario="ransomware"),)),
)  # fmt: skip


@pytest.mark.parametrize("case", CASES, ids=str)
def test_advice_leads_to_a_healthy_cluster(lab: Lab, tmp_path: Path, case: Case, record_property: Record) -> None:
    with staged(lab, tmp_path) as scene:
        record_property("advice", places(followed(scene, case)))

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""tests/acceptance/test_small_layouts.py has the cases with a real store and a firewall."""

from __future__ import annotations

import json
import socket
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.modules import prerequisites_info as module


@pytest.fixture
def unused_port() -> t.Iterator[int]:
    with socket.socket() as bound:
        bound.bind(("127.0.0.1", 0))
        yield bound.getsockname()[1]


def problems(root: Path, **given: t.Any) -> list[str]:
    usual = {name: option["default"] for name, option in module.argument_spec().items()}
    return module.problems(usual | {"root": str(root), "secrets": [{}] * len(given.get("stores", []))} | given)


def test_a_service_that_does_not_run_yet_is_no_problem(tmp_path: Path, unused_port: int) -> None:
    assert problems(tmp_path, ports=[{"host": "127.0.0.1", "port": unused_port, "variable": "health_port"}]) == []


def test_space_is_that_of_the_nearest_directory_that_exists(tmp_path: Path) -> None:
    [problem] = problems(tmp_path, space=[{"path": f"{tmp_path}/{size}/data", "bytes": size} for size in (1, 2**60)])
    assert str(2**60) in problem


def test_a_store_and_a_mail_server_are_tried_only_until_they_are_in_use(tmp_path: Path, unused_port: int) -> None:
    store = {"type": "sftp", "sftp-host": "127.0.0.1", "sftp-host-port": unused_port, "path": "/b"}
    mail = {"smarthost": f"127.0.0.1:{unused_port}", "to": "a@example.org", "from": "b", "require_tls": False}
    given = {"stores": [store], "mails": [json.dumps(mail)]}
    assert len(problems(tmp_path, **given)) == 2

    configured = "".join(f"repo1-{name}={value}\n" for name, value in store.items())
    for path, text in (("etc/pgbackrest.conf", configured), ("var/lib/fraiseql-resilience/receivers.json", "[]")):
        (tmp_path / path).parent.mkdir(parents=True)
        (tmp_path / path).write_text(text, encoding="utf-8")
    assert problems(tmp_path, **given) == []
    assert len(problems(tmp_path, stores=[store | {"path": "/other"}])) == 1

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import typing as t

import pytest
from described import STORES, described

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import store_rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inputs import declared

[S3] = STORES
WITHOUT_KEY = {name: value for name, value in S3.items() if name not in store_rules.SECRETS}


def problems(store: dict[str, t.Any]) -> list[str]:
    return list(store_rules.problems(described(pgbackrest_repositories=[store])["repositories"][-1]))


@pytest.mark.parametrize(
    ("store", "told"),
    [
        ({"bucket": "b"}, "is missing"),
        ({**S3, "bucket": "", "endpoint": None}, "needs endpoint, bucket"),
        (WITHOUT_KEY, "needs key, secret"),
        ({**S3, "container": "c"}, "cannot have container"),
        ({**S3, "endpoint": "https://store/backups"}, "must be a host name"),
        ({"type": "posix", "path": "backups"}, "must begin with a slash"),
    ],
)
def test_each_mistake_of_a_store_is_named(store: dict[str, t.Any], told: str) -> None:
    [problem] = problems(store)
    assert told in problem


def test_a_host_with_a_role_needs_no_key() -> None:
    store = WITHOUT_KEY | {"key_type": "auto"}
    assert problems(store) == []
    assert [name for name in store_rules.options(store) if "key" in name] == ["s3-key-type"]


def test_an_endpoint_may_have_its_port() -> None:
    found = store_rules.options(S3 | {"endpoint": "store:8333"})
    assert (found["s3-endpoint"], found["storage-port"]) == ("store", 8333)


def test_public_authorities_are_trusted_unless_one_is_named() -> None:
    assert "storage-ca-file" not in store_rules.options(S3 | {"ca_file": ""})
    assert store_rules.options(S3 | {"ca_file": "/ca.crt"})["storage-ca-file"] == "/ca.crt"


def test_the_declared_fields_are_those_that_reach_pgbackrest() -> None:
    fields = declared().of_roles["pgbackrest_repositories"]["options"]
    assert {*fields} == {"type", *(name for known in store_rules.TYPES.values() for name in known.options)}
    assert {name for name, field in fields.items() if field.get("no_log")} == {*store_rules.SECRETS}

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module s3_repository_info; module_utils/repository/s3_bucket_facts.py reads, s3_bucket_rules.py judges."""

from __future__ import annotations

DOCUMENTATION = r"""
module: s3_repository_info
short_description: Check whether the repository in an object store survives stolen credentials
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Reads the bucket's versioning, object lock, encryption, policy, access control list and lifecycle.
  - Tries what the store must refuse, which is reading without a key, and deleting versions with the cluster's key. If
    the store allows it, these attempts change nothing.
  - Looks in all versions of all objects for data that pgBackRest would have kept, but that were deleted or overwritten.
  - With O(window), compares the age and completeness of the repository with repository 1.
  - If the store does not answer a question, that check is V(unknown) and shows the store's own message.
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.s3
options:
  retention_days:
    description: Days for which backups are kept. Until then, nothing may delete them.
    type: float
    required: true
  writer_key:
    description: Access key with which the cluster's pgBackRest writes. The module tries what this key may delete.
    type: str
  writer_secret:
    description: Secret of O(writer_key).
    type: str
  primary_segment:
    description: The WAL segment that the primary was writing before O(window). Repository 1 is compared with it.
    type: str
    default: ""
  window:
    description: >-
      Result of M(fraiseql.resilience.recovery_window_info) for all repositories, from a host with
      pgBackRest.
    type: dict
  repo:
    description: Number of the repository in the bucket.
    type: int
    default: 2
  backup_age_days:
    description: Days that the newest backup in this repository may be old.
    type: float
    default: 8.0
  wal_age_seconds:
    description: Seconds for which this repository may lack WAL that repository 1 has.
    type: float
    default: 300.0
seealso:
  - module: fraiseql.resilience.s3_repository_restore
  - module: fraiseql.resilience.recovery_window_info
"""

EXAMPLES = r"""
- name: Read the recovery window
  fraiseql.resilience.recovery_window_info:
    stanza: orders
  delegate_to: repo-a
  register: window

- name: Require that the second repository survives a stolen key
  fraiseql.resilience.s3_repository_info:
    endpoint: s3.eu-west-3.amazonaws.com
    region: eu-west-3
    bucket: orders-backups
    access_key: "{{ vault_s3_owner_key }}"
    secret_key: "{{ vault_s3_owner_secret }}"
    writer_key: "{{ pgbackrest_repositories[0].key }}"
    writer_secret: "{{ pgbackrest_repositories[0].secret }}"
    retention_days: 30
    window: "{{ window }}"
  delegate_to: localhost
  register: audit
  failed_when: audit.verdict != 'passed'
"""

RETURN = r"""
verdict:
  description: The worst of RV(checks).
  returned: success
  type: str
  sample: passed
checks:
  description: All checks, each with name, verdict and reason.
  returned: success
  type: list
  elements: dict
  sample:
    - {name: versioning, verdict: passed, reason: "what is overwritten or deleted stays as an older version"}
    - {name: object_lock, verdict: failed, reason: "each version is locked for 7 days, and backups are kept for 30"}
damaged:
  description: >-
    Number of objects that pgBackRest would have kept, but that were deleted or overwritten. Null if the versions could
    not be read.
  returned: success
  type: int
  sample: 0
damaged_since:
  description: Time of the first damage. Everything from before it can be restored. Null if there is no damage.
  returned: success
  type: str
  sample: "2026-11-26 09:41:07+00"
"""

import time
import typing as t

from ansible.module_utils.basic import AnsibleModule, missing_required_lib

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import worst
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import (
    object_versions_rules,
    s3,
    s3_bucket_facts,
    s3_bucket_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.s3_bucket_rules import Told
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.second_repository_rules import Demand
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import target_time


def argument_spec() -> dict[str, t.Any]:
    return {
        **s3.argument_spec(),
        "retention_days": {"type": "float", "required": True},
        "writer_key": {"type": "str", "no_log": True},
        "writer_secret": {"type": "str", "no_log": True},
        "primary_segment": {"type": "str", "default": ""},
        "window": {"type": "dict"},
        "repo": {"type": "int", "default": 2},
        "backup_age_days": {"type": "float", "default": 8.0},
        "wal_age_seconds": {"type": "float", "default": 300.0},
    }


def act(params: dict[str, t.Any], now: float) -> dict[str, t.Any]:
    """The module's answer.

    :param now: seconds since 1970.
    """
    store = s3.Store.of(params)
    demand = Demand(
        primary_segment=params["primary_segment"],
        retention_days=params["retention_days"],
        prefix=store.prefix,
        repo=params["repo"],
        backup_age_days=params["backup_age_days"],
        wal_age_seconds=params["wal_age_seconds"],
    )
    problem, words = s3.reach(store)
    checks = s3_bucket_rules.reached(problem, words)
    damages: list[object_versions_rules.Damage] | None = None
    if problem:
        bucket = s3_bucket_rules.Bucket()
    else:
        bucket, damages = look(store, params, demand)
    checks += s3_bucket_rules.judge(bucket, demand, params["window"], now)
    return {
        "changed": False,
        "verdict": worst(checks).value,
        "checks": [check.as_dict() for check in checks],
        "damaged": None if damages is None else len(damages),
        "damaged_since": target_time(damages[0].at) if damages else None,
    }


def look(
    store: s3.Store, params: dict[str, t.Any], demand: Demand
) -> tuple[s3_bucket_rules.Bucket, list[object_versions_rules.Damage] | None]:
    """The settings of the bucket, and the damaged objects. These are None if the store does not list versions."""
    writer = store.asked_by(params["writer_key"], params["writer_secret"]) if params["writer_key"] else None
    try:
        objects = s3.with_origins(store, s3.objects(store))
    except UnknownError as error:
        return s3_bucket_facts.bucket_facts(store, writer, Told(known=False, words=error.message)), None
    damages = object_versions_rules.damages(objects, demand.retention_days)
    return s3_bucket_facts.bucket_facts(store, writer, Told(objects), Told(damages)), damages


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec=argument_spec(),
        required_together=[("writer_key", "writer_secret")],
        supports_check_mode=True,
    )
    if s3.MISSING is not None:
        module.fail_json(msg=missing_required_lib("boto3"), exception=s3.MISSING)
    try:
        module.exit_json(**act(module.params, time.time()))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

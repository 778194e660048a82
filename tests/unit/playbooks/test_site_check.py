# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""``site`` names all problems of an inventory before it changes a host."""

from __future__ import annotations

import json
import sys
from pathlib import Path

import pytest
import yaml
from local_play import played


@pytest.mark.parametrize("options", [[], ["--check"]])
def test_a_missing_store_and_an_unknown_system_are_named_together_before_the_first_change(
    tmp_path: Path, options: list[str]
) -> None:
    secrets = ["replication_password", "monitor_password", "probe_password", "cipher_passphrase"]
    variables = {
        "ansible_connection": "local", "ansible_python_interpreter": sys.executable, "resilience_cluster": "orders",
        "resilience_region": "a", "resilience_monitoring": True, "resilience_postgresql_version": 17,
        **{f"resilience_{secret}": "0123456789abcdef" for secret in secrets},
    }  # fmt: skip
    hosts = {"hosts": {"a1": {}, "a2": {}}}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"orders": {**hosts, "vars": variables}, "members": hosts}))
    # Without the refusal, the run must not set up this machine.
    only_first_play = ["--tags", "always", "-e", f"__resilience_root={tmp_path}/host"]
    system = ["-e", json.dumps({"ansible_facts": {"distribution": "Rocky", "distribution_version": "9.4"}})]
    said = played(tmp_path, "fraiseql.resilience.site", *only_first_play, *system, *options).stdout
    for told in ("Backups need a bucket", "runs Rocky 9.4"):
        assert told in said, said
    assert "Nothing was changed." in said and not (tmp_path / "host").exists()

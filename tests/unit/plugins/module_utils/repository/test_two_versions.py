# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The real pgBackRest meets a host that greets it with another version."""

from __future__ import annotations

import typing as t

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client, demand_readable

pytestmark = [pytest.mark.slow, pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")]

OTHER = """#!/bin/sh
echo '{"name":"pgBackRest","service":"remote","version":"2.01"}'
head --bytes=1 >/dev/null
"""


@pytest.mark.parametrize(
    ("host", "act"),
    [
        ("repo1", lambda client: client.call("check")),
        ("repo1", lambda client: demand_readable(client.info(), [1])),
        ("pg1", lambda client: client.call("backup")),
    ],
    ids=["check", "info", "backup"],
)
def test_the_error_names_both_versions(host: str, act: t.Callable[[Client], object]) -> None:
    with real.real_cluster() as cluster:
        ssh = cluster.folder / "ssh"
        cluster.write(ssh, OTHER)
        ssh.chmod(0o755)
        options = (f"--config={cluster.conf}", f"--{host}-host=other", f"--cmd-ssh={ssh}")
        with pytest.raises(ResilienceError, match=r"differ: 2\.[\d.]+ on this host, 2\.01 on the other host"):
            act(Client(command.run, real.STANZA, user=real.become_user(), options=options))

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real pgBackRest takes a backup although a member hangs. A silent socket and a silent ssh stand in for that host."""

from __future__ import annotations

import socket

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import backup
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import hanging_members
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client


@pytest.mark.slow
@pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")
def test_a_backup_does_not_wait_for_a_frozen_member(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(hanging_members, "ANSWER_SECONDS", 0.2)
    with real.real_cluster() as cluster, socket.create_server(("127.0.0.1", 0)) as frozen:
        cluster.write(cluster.folder / "ssh", "#!/bin/sh\nexec cat 3>&1 >/dev/null\n")
        (cluster.folder / "ssh").chmod(0o755)
        member = f"cmd-ssh={cluster.folder}/ssh\npg2-host=127.0.0.1\npg2-path=/data\npg2-port={frozen.getsockname()[1]}"
        cluster.write(cluster.conf, f"{cluster.conf.read_text()}{member}\n")
        client = Client(command.run, real.STANZA, real.become_user(), options=(f"--config={cluster.conf}",))
        taken = backup.take(client, 1, "full", deadline=Deadline(60), timeout=60)
    assert any("no-answer-from/127.0.0.1" in warning for warning in taken.warnings)


def test_a_member_is_left_out_only_if_the_port_of_pgbackrest_is_closed_too() -> None:
    with socket.socket() as closed, socket.create_server(("127.0.0.1", 0)) as server:
        closed.bind(("127.0.0.1", 0))
        address, port = closed.getsockname()
        assert hanging_members.hangs(address, port, port)
        assert not hanging_members.hangs(address, port, server.getsockname()[1])

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only a host whose kernel answers nothing is silent. A full queue of connections stands in for one that drops them."""

from __future__ import annotations

import contextlib
import select
import socket
import threading
import typing as t
from unittest import mock

import local_port
import pytest
from waiting import eventually

from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import witness

HERE = "127.0.0.1"


def fill(listening: socket.socket, stack: contextlib.ExitStack) -> None:
    for _client in range(3):
        client = stack.enter_context(socket.socket())
        client.setblocking(False)
        client.connect_ex(listening.getsockname())


def test_a_host_is_silent_only_if_no_port_accepts_or_refuses() -> None:
    with contextlib.ExitStack() as stack, local_port.reserved() as refusing:
        dropping, frozen = (stack.enter_context(socket.create_server((HERE, 0), backlog=0)) for _port in range(2))
        fill(dropping, stack)
        silent = dropping.getsockname()[1]
        assert witness.is_silent(HERE, [silent], 0.2)
        assert not witness.is_silent(HERE, [silent, refusing], 5)
        assert not witness.is_silent(HERE, [silent, frozen.getsockname()[1]], 5)
    assert not witness.is_silent("", [silent], 0.2), "an error of this host is no silence"


class Attempts:
    """Counts the attempts of a line, none of which is answered. The line ends after the last one."""

    def __init__(self, line: witness.Line) -> None:
        self.line, self.seen = line, []

    def __call__(self, *_given: t.Any) -> bool:
        self.seen.append(self.line.silent_seconds)
        if len(self.seen) > 6:
            raise SystemExit
        threading.Event().wait(0.3)  # An acknowledgement may be delayed.
        return True


@pytest.mark.parametrize(("acknowledges", "silent"), [(True, False), (False, True)])
def test_a_frozen_host_that_only_keeps_its_connections_is_not_silent(
    monkeypatch: pytest.MonkeyPatch, acknowledges: bool, silent: bool
) -> None:
    with socket.create_server((HERE, 0)) as frozen:
        line = witness.Line(HERE, [frozen.getsockname()[1]])
        line.silent_seconds = 0.0
        if acknowledges:
            line._connect()
        monkeypatch.setattr(witness, "is_silent", Attempts(line))
        with pytest.raises(SystemExit):
            line.run()
        line._close()
    assert (line.silent_seconds > 0) is silent


@pytest.mark.parametrize(
    ("answer", "counts"), [({"silent": {"a1": 2.5, "a2": None}}, True), ({}, False), ({"silent": {"a1": "9"}}, False)]
)
def test_only_a_proper_answer_counts(answer: dict[str, t.Any], counts: bool) -> None:
    with local_port.reserved() as port:
        witness.serve(HERE, port, lambda: answer)
        assert eventually(lambda: witness.ask(HERE, port, 5) == (answer if counts else None))


@pytest.mark.parametrize(("its_port", "tried"), [("refuses", False), ("only accepts", False), ("drops", True)])
def test_ssh_and_postgresql_are_tried_only_if_the_port_of_the_witness_is_silent(
    monkeypatch: pytest.MonkeyPatch, its_port: str, tried: bool
) -> None:
    with contextlib.ExitStack() as stack, local_port.reserved() as refusing:
        ssh, frozen = (stack.enter_context(socket.create_server((HERE, 0))) for _port in range(2))
        dropping = stack.enter_context(socket.create_server((HERE, 0), backlog=0))
        fill(dropping, stack)
        ports = {"refuses": refusing, "only accepts": frozen.getsockname()[1], "drops": dropping.getsockname()[1]}
        line = witness.Line(HERE, [ports[its_port], ssh.getsockname()[1]])
        line.silent_seconds = 0.0
        four_real_attempts = [mock.DEFAULT] * 4 + [SystemExit]
        monkeypatch.setattr(witness, "is_silent", mock.Mock(wraps=witness.is_silent, side_effect=four_real_attempts))
        with pytest.raises(SystemExit):
            line.run()
        line._close()
        was_tried = bool(select.select([ssh], [], [], 0)[0])
    assert (was_tried, line.silent_seconds) == (tried, 0)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A stranger must not keep the responder from answering, because messages to phones pass through it."""

from __future__ import annotations

import contextlib
import socket
from pathlib import Path

import pytest
from responder_site import HASTY, Site, alert

ATTACKER = "127.0.0.2"


@pytest.mark.slow
@pytest.mark.attack
def test_alerts_arrive_while_one_address_holds_silent_connections(tmp_path: Path) -> None:
    # No connection of the attacker times out during the test, so the answer does not depend on the machine's speed.
    patient = {**HASTY, "STRANGER_SECONDS": "600.0", "SILENT_SECONDS": "600.0"}
    with contextlib.ExitStack() as stack:
        observer = Site(tmp_path, stack, constants=patient).observer
        observer.start()
        for _connection in range(400):
            place = ("127.0.0.1", observer.settings["port"])
            stack.enter_context(socket.create_connection(place, source_address=(ATTACKER, 0)))
        assert observer.send(alert())[0] == 200

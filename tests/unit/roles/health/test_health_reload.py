# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A reload of the health agent: a new process takes over, and no request fails or waits for its start."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import time

import pytest
from real_agent import Agent, agent_of, why_not

REASON = why_not()
pytestmark = [pytest.mark.slow, pytest.mark.skipif(REASON is not None, reason=REASON or "")]
TOKEN = {"Authorization": "Bearer s3cret"}
#: Normally, a new agent needs less than a second to start.
SECONDS = 30.0


def configuration(*checks: str) -> str:
    known = {name: {"kind": "filesystem", "paths": ["/"]} for name in checks}
    return json.dumps({"access": {"token": "s3cret"}, "checks": known})


def started_by(agent: Agent) -> list[int]:
    """The process ids of agents that this agent has started."""
    assert agent.process is not None
    found = subprocess.run(["pgrep", "--parent", str(agent.process.pid)], capture_output=True, text=True, check=False)
    return [int(line) for line in found.stdout.split()]


def asked_to_reload(agent: Agent) -> int:
    """Ask for a reload. Returns the process id of the new agent."""
    assert agent.process is not None
    agent.process.send_signal(signal.SIGHUP)
    end = time.monotonic() + SECONDS
    while not (found := started_by(agent)):
        assert time.monotonic() < end, "the agent has started no other one"
    return found[0]


def test_a_reload_takes_over_the_settings_without_a_gap() -> None:
    with agent_of(json.loads(configuration("disk"))) as agent:
        assert agent.process is not None
        agent.path.write_text(configuration("disk", "later"))
        begin, answers, longest = time.monotonic(), 0, 0.0
        new = asked_to_reload(agent)
        try:
            while agent.process.poll() is None:
                code, _body, seconds = agent.ask("/livez")
                answers, longest = answers + (code == 200), max(longest, seconds)
                assert code == 200
                assert time.monotonic() < begin + SECONDS, "the old agent continues"
            took = time.monotonic() - begin
            assert "later" in agent.ask("/healthz", **TOKEN)[1]["components"]
            assert agent.process.returncode == 0
            # A client that had to wait for the start of the new agent would get one answer in all this time.
            assert answers > 10 and longest < took / 2, (
                f"{answers} answers in {took:.2f} s, the slowest in {longest:.2f} s"
            )
        finally:
            os.kill(new, signal.SIGTERM)


def test_an_agent_with_wrong_settings_replaces_nothing() -> None:
    with agent_of(json.loads(configuration("disk"))) as agent:
        assert agent.process is not None
        agent.path.write_text('{"checks": {"disk": {"kind": "nothing"}}}')
        asked_to_reload(agent)
        end = time.monotonic() + SECONDS
        while started_by(agent):
            assert time.monotonic() < end
            time.sleep(0.02)
        assert agent.process.poll() is None
        assert "disk" in agent.ask("/healthz", **TOKEN)[1]["components"]

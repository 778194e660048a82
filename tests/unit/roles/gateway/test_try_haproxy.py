# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test the role's configuration file with a real HAProxy and an agent that answers like the health agent."""

from __future__ import annotations

import contextlib
import http.server
import importlib.util
import os
import re
import shutil
import socket
import socketserver
import subprocess
import sys
import tempfile
import threading
import time
import typing as t
from pathlib import Path

import pytest

PROGRAM = Path(__file__).resolve().parents[4] / "roles/gateway/files/try_haproxy.py"
HAPROXY = shutil.which("haproxy", path="/usr/sbin:/usr/bin")
GATE = "0gate"
SECONDS = 60.0
pytestmark = [pytest.mark.slow, pytest.mark.skipif(HAPROXY is None, reason="HAProxy is not installed")]


class Agent(http.server.BaseHTTPRequestHandler):
    """Says that the member is the primary."""

    def do_OPTIONS(self) -> None:
        self.send_response(200 if self.path == "/primary" else 503)
        self.end_headers()

    def do_GET(self) -> None:
        """Answer as a host of the application."""
        self.send_response(200 if self.path in ("/ready?all=1", "/orders") else 404)
        self.end_headers()

    def log_message(self, *_given: t.Any) -> None:
        """Say nothing."""


@pytest.fixture
def port() -> t.Iterator[int]:
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Agent) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server.server_port
        server.shutdown()


@pytest.fixture(scope="module")
def program() -> t.Any:
    spec = importlib.util.spec_from_file_location("try_haproxy", PROGRAM)
    assert spec is not None and spec.loader is not None
    loaded = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(loaded)
    return loaded


def rendered(site: t.Any) -> str:
    text: str = site.rendered("gateway")[GATE]["/etc/haproxy/haproxy.cfg"]
    return text.replace("lua-load /usr/local/lib/fraiseql-resilience", f"lua-load {PROGRAM.parent}")


def test_a_configuration_that_loses_the_primary_is_refused(
    site: t.Any, program: t.Any, port: int, tmp_path: Path
) -> None:
    text = rendered(site)
    text = re.sub(r"(\tserver \S+ )\S+:(\d+)", r"\g<1>127.0.0.1:\2", text)
    good, wrong, broken = (tmp_path / name for name in ("good.cfg", "wrong.cfg", "broken.cfg"))
    good.write_text(re.sub(r"default-server port \d+", f"default-server port {port}", text), encoding="utf-8")
    wrong.write_text(re.sub(r"default-server port \d+", "default-server port 1", text), encoding="utf-8")
    broken.write_text(good.read_text(encoding="utf-8").replace("mode tcp", "mode tcpp", 1), encoding="utf-8")

    def command(candidate: Path, current: Path, deadline: float = SECONDS) -> list[str]:
        options = ["--current", str(current), "--program", str(HAPROXY), "--deadline", str(deadline)]
        return [sys.executable, str(PROGRAM), str(candidate), *options]

    def tried(candidate: Path, current: Path) -> subprocess.CompletedProcess[str]:
        argv = command(candidate, current, 3 if candidate == wrong else SECONDS)
        return subprocess.run(argv, capture_output=True, text=True, check=False, timeout=2 * SECONDS)

    with program.beside(good.read_text(encoding="utf-8"), HAPROXY) as current:
        end = time.monotonic() + SECONDS
        while not program.has_primary(current) and time.monotonic() < end:
            time.sleep(0.05)
        accepted = tried(good, current)
        assert (accepted.returncode, accepted.stderr) == (0, "")
        refused = tried(wrong, current)
        assert refused.returncode == 1
        assert "does not reach a primary" in refused.stderr and "L4CON" in refused.stderr
        assert tried(broken, current).returncode == 1
        # A stopped trial leaves no HAProxy and no directory. The path of a socket must be short.
        with tempfile.TemporaryDirectory() as folder:
            trial = subprocess.Popen(command(wrong, current), env={**os.environ, "TMPDIR": folder})
            while not program.members(next(Path(folder).glob("*/stats"), Path(folder))):
                assert trial.poll() is None
                time.sleep(0.05)
            trial.terminate()
            trial.wait()
            assert os.listdir(folder) == []
    elsewhere = tmp_path / "elsewhere.cfg"
    elsewhere.write_text(re.sub(r"(\tbind )\S+(:5000)", r"\g<1>192.0.2.1\2", text), encoding="utf-8")
    assert "does not have the address 192.0.2.1" in tried(elsewhere, current).stderr
    # A new gateway has no clients yet, and its members may not run.
    assert tried(wrong, current).returncode == 0


def test_requests_reach_the_application_while_one_of_its_hosts_is_down(site: t.Any, program: t.Any, port: int) -> None:
    for name, own in (("app-1", 1), ("app-2", port)):
        url = f"http://127.0.0.1:{own}/ready?all=1"
        site.hosts[name] = {"resilience_region": "a", "application_readiness_url": url}
    site.groups["applications"] = ["app-1", "app-2"]
    site.everywhere["gateway_application_port"] = 8080
    text = rendered(site)
    with program.beside(re.sub(r"(\tserver \S+ )\S+:", r"\g<1>127.0.0.1:", text), HAPROXY) as stats:
        end = time.monotonic() + SECONDS
        while not program.members(stats) or not re.search("app-2,.*L7OK", answer(stats, "show stat\n")):
            assert time.monotonic() < end, text
            time.sleep(0.1)
        front = stats.with_name(str(program.BIND.findall(text).index("*:8080")))
        assert {answer(front, "GET /orders HTTP/1.0\r\n\r\n").split()[1] for _once in range(4)} == {"200"}


def answer(path: Path, request: str) -> str:
    with socket.socket(socket.AF_UNIX) as asked:
        asked.settimeout(SECONDS)
        asked.connect(str(path))
        asked.sendall(request.encode())
        return b"".join(iter(lambda: asked.recv(65536), b"")).decode()


# Sessions of a member whose health agent is silent --------------------------------------------------------------------


class Member(contextlib.ExitStack):
    """An agent that answers with ``status``, and a server that answers with its letter. None: no answer."""

    def __init__(self, letter: bytes, status: int) -> None:
        super().__init__()
        self.letter: bytes | None = letter
        self.status: int | None = status
        #: Requests for TLS that the server has answered.
        self.asked = 0
        self.agent, self.server = self.serving(self.check), self.serving(self.session)

    def serving(self, handle: t.Callable[[socket.socket], None]) -> int:
        server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), lambda client, *_more: handle(client))
        server.daemon_threads = True
        self.enter_context(server)
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        self.callback(server.shutdown)
        return server.server_address[1]

    def check(self, client: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while client.recv(4096):
                if self.status is not None:
                    client.sendall(f"HTTP/1.0 {self.status} Said\r\n\r\n".encode())
                    return

    def session(self, client: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while said := client.recv(4096):
                if self.letter is not None:
                    client.sendall(self.letter)
                    self.asked += len(said) == 8


def said_by(session: socket.socket) -> bytes:
    """The letter of the member behind this session; empty if the session is closed."""
    with contextlib.suppress(ConnectionError):
        session.sendall(b"?")
        return session.recv(1)
    return b""


def until(condition: t.Callable[[], object]) -> None:
    end = time.monotonic() + SECONDS
    while not condition():
        assert time.monotonic() < end
        time.sleep(0.02)


def test_a_silent_agent_alone_closes_no_session(site: t.Any, program: t.Any) -> None:
    text = re.sub(r"\tserver .*\n", "", rendered(site))
    one, other = re.findall(r"use-server (\S+)", text)[:2]
    text = re.sub(rf"\tuse-server (?!({one}|{other}) ).*\n", "", text)
    with contextlib.ExitStack() as end:
        a, b = end.enter_context(Member(b"a", 200)), end.enter_context(Member(b"b", 503))
        servers = "".join(
            f"\tserver {name} 127.0.0.1:{member.server} check port {member.agent}\n"
            for name, member in ((one, a), (other, b))
        )
        stats = end.enter_context(program.beside(text.replace("listen replicas", f"{servers}listen replicas"), HAPROXY))

        def opened() -> socket.socket:
            session = end.enter_context(socket.socket(socket.AF_UNIX))
            session.settimeout(SECONDS)
            session.connect(str(stats.with_name("0")))
            return session

        def outlasts_silence_of(member: Member) -> socket.socket:
            until(lambda: program.has_primary(stats) and said_by(opened()) == member.letter)
            session = opened()
            assert said_by(session) == member.letter
            member.status = None
            until(lambda: re.search("primary,BACKEND.*,DOWN,", answer(stats, "show stat\n")))
            member.asked = 0
            until(lambda: member.asked >= 2)
            assert (said_by(session), said_by(opened())) == (member.letter, member.letter)
            return session

        session = outlasts_silence_of(a)
        b.status = 200
        assert session.recv(1) == b"", "another member is primary"

        session = outlasts_silence_of(b)
        b.status = 503
        assert (session.recv(1), said_by(opened())) == (b"", b""), "the member is no longer primary"

        b.status = 200
        session = outlasts_silence_of(b)
        b.letter = None
        assert session.recv(1) == b"", "PostgreSQL is silent, too"

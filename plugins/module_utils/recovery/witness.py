# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out for how long other hosts have been silent, and tells the hosts that ask.

Only a host whose kernel answers nothing is silent. So a slow or frozen primary never is, nor one that refuses
connections, nor one that only serves the connections that it has.
"""

from __future__ import annotations

import contextlib
import errno
import fcntl
import json
import select
import socket
import socketserver
import struct
import termios
import threading
import time
import typing as t

#: Seconds between two questions, and seconds that each attempt waits for an answer.
PAUSE_SECONDS, ATTEMPT_SECONDS = 0.1, 0.5
#: What a host has told counts for this many seconds.
CURRENT_SECONDS = 1.0
#: The results of a connection attempt that tell nothing from the host. All others may be an error of this host.
UNANSWERED = (errno.EINPROGRESS, errno.EHOSTUNREACH, errno.ENETUNREACH, errno.EHOSTDOWN)
LONGEST_ANSWER = 65536
#: Hosts that ask keep their connection. The server closes an idle one after this many seconds.
IDLE_SECONDS = 60
#: More clients would use the file descriptors that this host needs for its own attempts.
MOST_CLIENTS = 200


class Line(threading.Thread):
    """A lasting connection to the witness of another host.

    :param ports: that of the witness first. All are tried before the host's first answer, and while that one neither
        accepts nor refuses.
    """

    def __init__(self, address: str, ports: t.Sequence[int]) -> None:
        super().__init__(daemon=True)
        self._address, self._ports = address, ports
        self._connection: socket.socket | None = None
        self._asked: float | None = None
        self._told: tuple[float, dict[str, t.Any]] | None = None
        #: The sum of the attempts since the last answer, so a pause of this process does not count. None before the
        #: first answer.
        self.silent_seconds: float | None = None

    def told(self) -> dict[str, t.Any] | None:
        """The host's last answer, if it is current."""
        told = self._told
        return told[1] if told and time.monotonic() - told[0] <= CURRENT_SECONDS else None

    def run(self) -> None:
        while True:
            waited = ATTEMPT_SECONDS if self._connection and not self.silent_seconds else 0
            # Each connection to another port starts a process of sshd or PostgreSQL, and a refusal comes at once.
            ports = self._ports[:1] if self.silent_seconds == 0 else self._ports
            if self._answers(waited):
                self.silent_seconds = 0.0
            elif not is_silent(self._address, ports, ATTEMPT_SECONDS):
                self.silent_seconds = 0.0
                self._connect()
            elif self._acknowledges():
                self.silent_seconds = 0.0
            else:
                if self.silent_seconds is not None:
                    self.silent_seconds += waited + ATTEMPT_SECONDS
                continue
            time.sleep(PAUSE_SECONDS)

    def _acknowledges(self) -> bool:
        """Whether the host's kernel has received all bytes. Sends one more, for the next attempt."""
        if self._connection is None:
            return False
        try:
            [unacknowledged] = struct.unpack("i", fcntl.ioctl(self._connection, termios.TIOCOUTQ, bytes(4)))
            self._connection.sendall(b".")
        except OSError:
            self._close()
            return False
        return bool(unacknowledged == 0)

    def _connect(self) -> None:
        self._close()
        with contextlib.suppress(OSError):
            self._connection = socket.create_connection((self._address, self._ports[0]), ATTEMPT_SECONDS)

    def _close(self) -> None:
        if self._connection:
            self._connection.close()
        self._connection = self._asked = None

    def _answers(self, seconds: float) -> bool:
        """Ask, unless a question is open. A late answer also proves that the host runs."""
        if self._connection is None:
            return False
        try:
            if self._asked is None:
                self._asked = time.monotonic()
                self._connection.sendall(b"?")
            if not select.select([self._connection], [], [], seconds)[0]:
                return False
            self._told, self._asked = (self._asked, _answer(self._connection)), None
        except (OSError, ValueError):
            self._close()
            return False
        return True


def _answer(connection: socket.socket) -> dict[str, t.Any]:
    with connection.makefile("rb") as stream:
        answer = json.loads(stream.readline(LONGEST_ANSWER))
    silent = answer.get("silent") if isinstance(answer, dict) else None
    if not isinstance(silent, dict) or not all(isinstance(one, float | None) for one in silent.values()):
        raise ValueError("this is no answer of a witness")
    return dict(answer)


def ask(address: str, port: int, timeout: float) -> dict[str, t.Any] | None:
    """The answer of a witness; None if it gives none."""
    with contextlib.suppress(OSError, ValueError), socket.create_connection((address, port), timeout) as connection:
        connection.sendall(b"?")
        return _answer(connection)
    return None


def is_silent(address: str, ports: t.Iterable[int], seconds: float) -> bool:
    """Whether the host neither accepts nor refuses a connection on any port. A silent one takes the whole time."""
    end = time.monotonic() + seconds
    try:
        with contextlib.ExitStack() as stack:
            waiting = []
            for port in ports:
                for family, kind, _protocol, _name, place in socket.getaddrinfo(address, port, type=socket.SOCK_STREAM):
                    waiting.append(stack.enter_context(socket.socket(family, kind)))
                    waiting[-1].setblocking(False)
                    if (result := waiting[-1].connect_ex(place)) not in UNANSWERED:
                        return False
                    if result != errno.EINPROGRESS:
                        waiting.pop()
            while ended := select.select([], waiting, [], max(0, end - time.monotonic()))[1]:
                if any(one.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR) not in UNANSWERED for one in ended):
                    return False
                waiting = [one for one in waiting if one not in ended]
    except (OSError, ValueError):
        return False
    return True


def serve(address: str, port: int, answer: t.Callable[[], t.Mapping[str, t.Any]]) -> None:
    """In a thread, answer each question mark with one line of JSON.

    :raises OSError: the port is taken.
    """
    seats = threading.Semaphore(MOST_CLIENTS)

    class Handler(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            if not seats.acquire(blocking=False):
                return
            self.request.settimeout(IDLE_SECONDS)
            with contextlib.suppress(OSError):
                while byte := self.request.recv(1):
                    self.request.sendall(json.dumps(answer()).encode() + b"\n" if byte == b"?" else b"")
            seats.release()

    class Server(socketserver.ThreadingTCPServer):
        address_family = socket.getaddrinfo(address, port, type=socket.SOCK_STREAM)[0][0]
        allow_reuse_address = daemon_threads = True

    threading.Thread(target=Server((address, port), Handler).serve_forever, daemon=True).start()

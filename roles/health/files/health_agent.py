#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Report the health of this host and its member over HTTP, for load balancers, Prometheus and people.

Threads run the checks and keep their last results. The HTTP server only reads these results and their age. So it
answers at once even if PostgreSQL is stopped, storage is frozen, or all connection slots are taken. An unknown status
is never reported as healthy.

    Watcher, Checker (threads) --results--> Answers --ASGI--> HAProxy, pg_receivewal, Prometheus, people
"""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import functools
import ipaddress
import os
import re
import resource
import signal
import socket
import ssl
import subprocess
import sys
import threading
import time
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import prometheus
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.health import metrics
from ansible_collections.fraiseql.resilience.plugins.module_utils.health import settings as configured
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.answers import Access, Answers
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.member_facts import Descriptor, Member
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.member_rules import Result
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.recording import Recording
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.settings import Check, Settings
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.status_rules import Look
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.watch import Checker, Looker, Watcher, say
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.availability_facts import Recorder

CONFIGURATION = "/etc/fraiseql-resilience/health.json"
#: The first file descriptor of the listening sockets that systemd passes on (sd_listen_fds(3)).
FIRST_INHERITED_SOCKET = 3
#: How long a new agent waits for the end of the one that it replaces. A check on frozen storage can delay that end.
REPLACED_SECONDS = 2.0
#: Seconds after which a connection without a request is closed.
SILENT_SECONDS = 10.0
#: An agent that ends still answers its connected clients for this long.
LAST_REQUEST_SECONDS = 1.0
#: A request as load balancers send it: complete, without a body, and the last one of its connection.
PLAIN = re.compile(
    rb"(GET|HEAD|OPTIONS) (/[\w/-]*)(?:\?([\w=&-]*))? HTTP/1\.(?:0|1(?=[^\0]*\nconnection: *close\r))\r\n"
    rb"((?:[^\r\n]+\r\n)*)\r\n",
    re.IGNORECASE,
)
#: Headers that make a request more than that.
NOT_PLAIN = re.compile(
    rb"(?im)^(?:authorization|connection: *keep-alive|content-length|transfer-encoding|upgrade|expect)"
)
#: The longest request that is looked at, and the longest answer that surely fits into a socket's buffer.
REQUEST_BYTES, ANSWER_BYTES = 4096, 16384
#: How many new connections are accepted at once, before the open ones are served again.
ACCEPTED_AT_ONCE = 64
#: Seconds between two checks whether the certificate was replaced.
RENEWAL_SECONDS = 30.0
#: Seconds between two DNS lookups of the hosts that may see details; the second value counts while a lookup fails.
NAMES_SECONDS, NAMELESS_SECONDS = 60.0, 5.0
#: Exit code for a wrong configuration (EX_CONFIG). systemd does not restart the agent after it.
WRONG_CONFIGURATION = 78

Scope = t.MutableMapping[str, t.Any]
Send = t.Callable[[dict[str, t.Any]], t.Awaitable[None]]
AtOnce = t.Callable[[bytes, str], "bytes | None"]


class Looking:
    """The threads that run the checks, one for each check and one for the member."""

    def __init__(self, settings: Settings) -> None:
        self.descriptor: Descriptor | None = None
        self.watcher: Watcher | None = None
        if settings.member is not None:
            known = settings.member
            self.descriptor = Descriptor(known["descriptor"], known["user"])
            member = Member(self.descriptor, known["fenced_marker"], deadline=known["stale_after"] * 0.8)
            self.watcher = Watcher(member.look, known["poll_seconds"])
        self.checkers = {name: self._checker(check) for name, check in settings.checks.items()}

    def _checker(self, check: Check) -> Checker:
        look = check.kind.make(check.options, self.descriptor)
        folder = check.options.get("record")
        record = Recording(Recorder(Path(folder)), 2 * check.stale_after, say) if folder else None
        return Checker(check.name, lambda: look(time.monotonic() + check.deadline), check.every, record)

    def watch(self, patience: float) -> None:
        """Start to read the member, and wait up to ``patience`` seconds for the first reading.

        Requests wait in the socket's queue meanwhile, so a restart of the agent never reports a healthy primary as
        unknown.
        """
        if self.watcher is not None:
            self.watcher.start()
            self.watcher.looked.wait(patience)

    def check(self) -> None:
        """Start all checks."""
        for checker in self.checkers.values():
            checker.start()

    def latest(self) -> Result | None:
        return None if self.watcher is None else self.watcher.latest

    def look(self, name: str) -> Look | None:
        return self.checkers[name].latest


def exposition(answers: Answers, looking: Looking) -> t.Callable[[], bytes]:
    """Returns a function for the body of /metrics: the health, and this process's memory, CPU and file descriptors."""
    from prometheus_client import CollectorRegistry, ProcessCollector, generate_latest

    registry = CollectorRegistry()
    ProcessCollector(registry=registry)

    def body() -> bytes:
        looks = {name: answers.fresh(name) for name in looking.checkers}
        health = metrics.metrics(answers.standings(), looks, looking.latest())
        return prometheus.exposition(health).encode() + t.cast("bytes", generate_latest(registry))

    return body


# --- answering -------------------------------------------------------------------------------------------------------


class Application:
    """The ASGI application."""

    def __init__(self, answers: Answers, access: Access) -> None:
        self._answers = answers
        self._access = access

    async def __call__(self, scope: Scope, _receive: t.Any, send: Send) -> None:
        if scope["type"] != "http":
            return
        authorization = next((value for name, value in scope["headers"] if name == b"authorization"), b"")
        caller = self._access.caller(scope["client"][0] if scope["client"] else "", authorization)
        query = scope["query_string"].decode("latin-1")
        answer = self._answers.respond(scope["method"], scope["path"], query, caller)
        headers = [(name.lower().encode(), value.encode()) for name, value in answer.headers]
        await send({"type": "http.response.start", "status": answer.code, "headers": headers})
        await send({"type": "http.response.body", "body": answer.body})

    def at_once(self, request: bytes, address: str) -> bytes | None:
        """The complete answer to a plain request. None leaves it to uvicorn, which needs several times the CPU time."""
        asked = plain(request)
        if asked is None:
            return None
        whole = self._answers.respond(*asked, self._access.caller(address, b"")).whole
        return whole if len(whole) <= ANSWER_BYTES else None


@functools.lru_cache(maxsize=64)
def plain(request: bytes) -> tuple[str, str, str] | None:
    """Method, path and query of a plain request; None for another one. Load balancers always send the same bytes."""
    found = PLAIN.fullmatch(request)
    if found is None or NOT_PLAIN.search(found[4]):
        return None
    return found[1].decode(), found[2].decode(), (found[3] or b"").decode()


def protocol() -> t.Any:
    """uvicorn's protocol class for one HTTP connection, with a timeout for silent clients."""
    from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol

    class Impatient(HttpToolsProtocol):  # type: ignore[misc,no-any-unimported]
        """Closes a connection without requests, so that it does not hold a file descriptor for ever."""

        def connection_made(self, transport: t.Any) -> None:
            super().connection_made(transport)
            self.gone = asyncio.Event()
            self._heard = self.loop.time()
            self._patience = self.loop.call_later(SILENT_SECONDS, self._close_if_silent)

        def connection_lost(self, error: Exception | None) -> None:
            super().connection_lost(error)
            self._patience.cancel()
            self.gone.set()

        def on_headers_complete(self) -> None:
            self._heard = self.loop.time()
            super().on_headers_complete()

        def _close_if_silent(self) -> None:
            if self.transport.is_closing():
                return
            if self.loop.time() - self._heard >= SILENT_SECONDS:
                self.transport.close()
            else:
                self._patience = self.loop.call_later(SILENT_SECONDS, self._close_if_silent)

    return Impatient


def server(application: Application, tls: t.Mapping[str, t.Any] | None, ended: asyncio.Event) -> t.Any:
    """A uvicorn server without access log, signal handlers, and trust in forwarded addresses."""
    import uvicorn

    class Server(uvicorn.Server):  # type: ignore[misc,no-any-unimported]
        def install_signal_handlers(self) -> None:
            """Do nothing: :func:`serve` handles signals for all servers."""

        @contextlib.contextmanager
        def capture_signals(self) -> t.Iterator[None]:
            """The same for newer versions of uvicorn."""
            yield

        async def main_loop(self) -> None:
            """Wait for the end without uvicorn's ten ticks a second. They only keep a header with the date current."""
            await ended.wait()
            # uvicorn would reset a connection that was just accepted, and whose request is still on its way.
            for door in self.servers:
                door.close()
            await asyncio.gather(*(door.emptied() for door in self.servers))

    config = uvicorn.Config(
        application,
        http=protocol(),
        ws="none",
        lifespan="off",
        log_config=None,
        access_log=False,
        proxy_headers=False,
        server_header=False,
    )
    config.load()
    if tls is not None:
        config.ssl = encrypted(tls)
    return Server(config)


class Crowd:
    """The open connections of all clients. Above ``most``, the address with the most connections loses its oldest one.

    So no client can lock a gateway out: a gateway has few connections, and each is answered before it is the oldest.
    """

    def __init__(self, most: int) -> None:
        self._most = most
        self._count = 0
        self._held: dict[str, dict[socket.socket, asyncio.Task[None]]] = {}

    def add(self, address: str, connection: socket.socket, serving: asyncio.Task[None]) -> None:
        self._held.setdefault(address, {})[connection] = serving
        self._count += 1
        serving.add_done_callback(lambda _serving: self._forget(address, connection))
        if self._count > self._most:
            fullest = max(self._held, key=lambda one: len(self._held[one]))
            oldest = next(iter(self._held[fullest]))
            self._forget(fullest, oldest)
            # This looks as if the client had disconnected, so its task ends by itself.
            with contextlib.suppress(OSError):
                oldest.shutdown(socket.SHUT_RDWR)

    async def gone(self, seconds: float) -> None:
        """Wait until the present clients have disconnected, but no longer than this."""
        if serving := [task for held in self._held.values() for task in held.values()]:
            await asyncio.wait(serving, timeout=seconds)

    def _forget(self, address: str, connection: socket.socket) -> None:
        held = self._held.get(address, {})
        if held.pop(connection, None) is not None:
            self._count -= 1
            if not held:
                del self._held[address]


class Door:
    """A listening socket. Each client counts in :class:`Crowd` before its TLS handshake begins."""

    def __init__(
        self,
        listening: socket.socket,
        crowd: Crowd,
        serve: t.Callable[[socket.socket], t.Coroutine[t.Any, t.Any, None]],
        at_once: AtOnce | None,
    ) -> None:
        self._at_once = at_once
        self._listening = listening
        self._crowd = crowd
        self._serve = serve
        self._loop = asyncio.get_running_loop()
        listening.setblocking(False)
        self._loop.add_reader(listening, self._accept)

    def close(self) -> None:
        self._loop.remove_reader(self._listening)

    async def emptied(self) -> None:
        await self._crowd.gone(LAST_REQUEST_SECONDS)

    async def wait_closed(self) -> None:
        """Do nothing: uvicorn closes the connections."""

    def _accept(self) -> None:
        for _connection in range(ACCEPTED_AT_ONCE):
            try:
                connection, address = self._listening.accept()
            except OSError:  # no more clients, or the client has disconnected
                return
            connection.setblocking(False)
            if self._at_once is not None and self._answered(connection, address[0]):
                return  # Load balancers come one by one. If another client waits, the event loop calls again.
            self._crowd.add(address[0], connection, self._loop.create_task(self._serve(connection)))

    def _answered(self, connection: socket.socket, address: str) -> bool:
        """Answer a request that has arrived already. A socket that is closed with unread data sends a reset."""
        assert self._at_once is not None
        try:
            request = connection.recv(REQUEST_BYTES, socket.MSG_PEEK)
            answer = self._at_once(request, address)
            if answer is None:
                return False
            connection.recv(len(request))
            # close() then sends the answer and the end of the connection in one packet.
            connection.send(answer, socket.MSG_MORE)
        except BlockingIOError:  # the request has not arrived yet
            return False
        except OSError:  # the client has disconnected
            pass
        connection.close()
        return True


def new_loop(at_once: AtOnce | None = None) -> asyncio.AbstractEventLoop:
    """A uvloop event loop with a :class:`Door` for each server.

    :param at_once: answers plain requests of clients without TLS.

    Clients may use half of the file descriptors. The other half is left for the agent's own checks.
    """
    import uvloop

    crowd = Crowd(resource.getrlimit(resource.RLIMIT_NOFILE)[0] // 2)

    class Loop(uvloop.Loop):  # type: ignore[misc,no-any-unimported]
        async def create_server(self, make: t.Any, *, sock: socket.socket, ssl: t.Any, **_more: t.Any) -> Door:
            patience = {"ssl_handshake_timeout": SILENT_SECONDS} if ssl else {}

            async def serve(connection: socket.socket) -> None:
                made = make()
                with contextlib.suppress(OSError):  # the TLS handshake failed, or the client has disconnected
                    await self.connect_accepted_socket(lambda: made, connection, ssl=ssl, **patience)
                    await made.gone.wait()

            return Door(sock, crowd, serve, None if ssl else at_once)

    return t.cast("asyncio.AbstractEventLoop", Loop())


def encrypted(tls: t.Mapping[str, t.Any]) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    context.load_cert_chain(tls["certificate"], tls["key"])
    return context


async def renew(context: ssl.SSLContext, tls: t.Mapping[str, t.Any]) -> None:
    """Load the certificate again whenever its files are replaced. New connections get the new one."""
    seen = _written(tls)
    while True:
        await asyncio.sleep(RENEWAL_SECONDS)
        now = _written(tls)
        if now == seen:
            continue
        try:
            context.load_cert_chain(tls["certificate"], tls["key"])
            seen = now
            say("the certificate was replaced")
        except (OSError, ssl.SSLError) as error:
            # Perhaps only one of the two files was replaced so far. The next check tries again.
            say(f"the new certificate cannot be used: {error}")


def _written(tls: t.Mapping[str, t.Any]) -> list[int]:
    with contextlib.suppress(OSError):
        return [os.stat(tls[name]).st_mtime_ns for name in ("certificate", "key")]
    return []


class Names(Looker):
    """Looks up the addresses of hosts that may see details, again and again: DNS may fail at boot, and may change."""

    def __init__(self, hosts: t.Sequence[str], access: Access) -> None:
        super().__init__("names")
        self._hosts = hosts
        self._access = access

    def step(self) -> float:
        found, nameless = [], []
        for host in self._hosts:
            try:
                known = socket.getaddrinfo(host, None)
            except OSError:
                nameless.append(host)
                continue
            found += [ipaddress.ip_network(one[4][0].partition("%")[0]) for one in known]
        self._access.also(found)
        self.tell(
            f"no address, so it gets no details: {', '.join(nameless)}" if nameless else "observers have addresses"
        )
        return NAMELESS_SECONDS if nameless else NAMES_SECONDS


# --- running ---------------------------------------------------------------------------------------------------------


def predecessor(environ: t.Mapping[str, str]) -> int | None:
    """The process id of the running agent if that agent has started this one (:func:`start_successor`)."""
    return os.getppid() if environ.get("LISTEN_PID") == str(os.getppid()) else None


def start_successor(sockets: t.Iterable[socket.socket]) -> None:
    """Start the agent once more, with new settings and the same sockets. It ends this one when it can answer.

    So gateways never wait for an answer. During a restart, a busy host needs longer than they do.
    """
    environ = {**os.environ, "LISTEN_PID": str(os.getpid())}
    inherited = [one.fileno() for one in sockets]
    ended = subprocess.run([sys.executable, *sys.argv], env=environ, pass_fds=inherited, check=False)
    say(f"the new agent ended with exit code {ended.returncode}, so this one continues with the old settings")


def replace(old: int) -> None:
    """End the agent with the process id ``old``, whose place this one takes. Requests wait in the sockets' queue."""
    if "NOTIFY_SOCKET" in os.environ:
        subprocess.run(["systemd-notify", f"MAINPID={os.getpid()}"], check=True)
    os.kill(old, signal.SIGTERM)
    end = time.monotonic() + REPLACED_SECONDS
    while os.getppid() == old and time.monotonic() < end:
        time.sleep(0.01)


def listening_sockets(addresses: t.Sequence[tuple[str, int]], environ: t.Mapping[str, str]) -> list[socket.socket]:
    """The sockets that systemd keeps open while the agent restarts, or new ones if the agent was started by hand."""
    receivers = (str(os.getpid()), str(os.getppid()))
    if environ.get("LISTEN_PID") in receivers and environ.get("LISTEN_FDS") == str(len(addresses)):
        return [socket.socket(fileno=FIRST_INHERITED_SOCKET + number) for number in range(len(addresses))]
    return [socket.create_server(address) for address in addresses]


async def serve(settings: Settings, application: Application, sockets: t.Sequence[socket.socket]) -> None:
    ended = asyncio.Event()
    servers = [server(application, tls, ended) for tls in ([None, settings.tls] if settings.tls else [None])]
    loop = asyncio.get_running_loop()

    for number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(number, ended.set)
    loop.add_signal_handler(
        signal.SIGHUP, lambda: threading.Thread(target=start_successor, args=[sockets], daemon=True).start()
    )
    renewal = asyncio.ensure_future(renew(servers[-1].config.ssl, settings.tls)) if settings.tls else None
    await asyncio.gather(*(one.serve(sockets=[own]) for one, own in zip(servers, sockets, strict=True)))
    if renewal is not None:
        renewal.cancel()


def main(argv: t.Sequence[str] | None = None) -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--configuration", default=CONFIGURATION)
    parser.add_argument("--check", action="store_true", help="validate the configuration, and exit")
    parser.add_argument("--port", type=int, default=8008, help="on loopback; used only without socket activation")
    given = parser.parse_args(argv)
    try:
        settings = configured.read(given.configuration)
    except ResilienceError as error:
        print(f"{given.configuration}: {error.as_result()['msg']}", file=sys.stderr)
        return WRONG_CONFIGURATION
    if given.check:
        return 0

    # On a busy host, this import takes longer than a check may. So it comes before the first check.
    import psycopg  # noqa: F401

    looking = Looking(settings)
    answers = Answers(settings, looking.latest, looking.look)
    answers.metrics = exposition(answers, looking)
    access = Access(settings.access["networks"], settings.access["token"])
    if settings.access["hosts"]:
        Names(settings.access["hosts"], access).start()
    addresses = [("127.0.0.1", given.port)]
    if settings.tls is not None:
        addresses.append((settings.tls["address"] or "127.0.0.1", settings.tls["port"]))
    sockets = listening_sockets(addresses, os.environ)
    looking.watch(settings.member["stale_after"] if settings.member else 0.0)
    old = predecessor(os.environ)
    if old is not None:
        replace(old)
    looking.check()
    application = Application(answers, access)
    with asyncio.Runner(loop_factory=lambda: new_loop(application.at_once)) as runner:
        runner.run(serve(settings, application, sockets))
    return 0


if __name__ == "__main__":
    sys.exit(main())

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changed files must do what they are needed for later."""

from __future__ import annotations

import http.server
import itertools
import threading
import typing as t

import pytest
import real_cluster

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import uses
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed, run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandFailed

ABOUT = {"bin_dir": "/pg/bin", "socket_dir": "/run", "port": 5432, "os_user": "postgres", "stanza": "orders"}
SENDER = "host=pg-a1,pg-a2 user=replicator"

#: After a rotation, the second login role has a file of its own.
PASSWORDS = "/etc/fraiseql-resilience/gateway_b.pgpass"


class Host:
    """A standby and gateway. ``answers``: output by a word of the command; None if the command fails."""

    def __init__(self, **answers: str | None) -> None:
        self.answers = answers
        self.ran: list[str] = []

    def __call__(self, argv: t.Sequence[str], *, check: bool = True, **_more: t.Any) -> Completed:
        self.ran.append(" ".join(argv))
        [answer] = [text for word, text in self.answers.items() if word in self.ran[-1]] or [""]
        if answer is None and check:
            raise CommandFailed("it failed", stderr="first line\nFATAL: no entry for it\n")
        return Completed(tuple(argv), 0 if answer is not None else 1, answer or "", "", 0.0)


def problems(host: Host, *changed: str) -> list[str]:
    return uses.problems(ABOUT, changed, timeout=0.1, run=host)


def test_only_what_needs_the_changed_files_is_tried() -> None:
    host = Host()
    assert problems(host, "/etc/postgresql/17/main/conf.d/resilience.conf") == []
    assert host.ran == []


def test_a_standby_logs_in_to_its_primary_again() -> None:
    host = Host(primary_conninfo=SENDER)
    assert problems(host, "/etc/fraiseql-resilience/replication.pgpass") == []
    assert f"{SENDER} replication=true" in host.ran[-1]
    refused = Host(primary_conninfo=SENDER, IDENTIFY_SYSTEM=None)
    assert problems(refused, "replication.conf") == [
        "this standby could not reconnect to its primary: FATAL: no entry for it"
    ]
    # A primary has no primary.
    assert problems(Host(IDENTIFY_SYSTEM=None), "replication.conf") == []


@pytest.mark.slow
@pytest.mark.parametrize("broken", ["", "option", "passphrase", "folder"])
def test_pgbackrest_of_a_standby_uses_its_repositories(broken: str) -> None:
    """With a real pgBackRest, because its commands and exit codes are what matters."""
    with real_cluster.real_cluster() as cluster:
        cluster.add_standby()
        standby = {"stanza": real_cluster.STANZA, "data_dir": f"{cluster.folder}/standby", "bin_dir": str(cluster.bin),
                   "socket_dir": str(cluster.folder), "port": cluster.standby_port, "os_user": "postgres"}  # fmt: skip
        text = cluster.conf.read_text()
        text = text.replace(f"pg1-path={cluster.folder}/data", f"pg1-path={cluster.folder}/standby")
        lines = [line for line in text.splitlines() if not line.startswith("pg2-")]
        text = "\n".join(lines).replace(f"pg1-port={cluster.port}", f"pg1-port={cluster.standby_port}")
        wrong = {
            "option": ("compress-level=3", "compress-level=99"), "passphrase": (real_cluster.PASSPHRASE, "not the one"),
            "folder": (f"repo2-path={cluster.folder}/repo2", "repo2-path=/nothing"),
        }  # fmt: skip
        cluster.write(cluster.conf, text.replace(*wrong[broken], 1) if broken else text)

        def its_own(argv: t.Sequence[str], **more: t.Any) -> Completed:
            own = [f"--config={cluster.conf}"] if argv[0] == "pgbackrest" else []
            return run([argv[0], *own, *argv[1:]], **more)

        found = uses.problems(standby, ["/etc/pgbackrest.conf"], timeout=1, run=its_own)
    assert bool(found) is bool(broken), found


@pytest.mark.parametrize(
    ("look", "works"), [('{"primary": "pg-a1"}', True), ('{"primary": null}', False), (None, False)]
)
def test_the_gateway_looks_for_the_primary(look: str | None, works: bool) -> None:
    assert (problems(Host(hold_clients=look), "/etc/haproxy/haproxy.cfg") == []) is works


@pytest.mark.parametrize("answer", ["", None])
def test_the_gateway_logs_in_again_to_look_up_passwords(answer: str | None) -> None:
    found = problems(Host(hold_clients='{"primary": "pg-a1"}', login_secrets=answer), PASSWORDS)
    assert (found == []) is (answer is not None)


@pytest.mark.parametrize(
    ("statuses", "works"),
    [([503, 200], True), ([503, 503], False), ([503, 200, 503, 200, 503, 503], False)],
    ids=["a replica", "neither", "changing"],
)
def test_the_health_agent_must_steadily_report_the_role(statuses: list[int], works: bool) -> None:
    """``statuses``: the answers to the questions for the primary and for a replica, in turn."""
    left = itertools.cycle(statuses)

    class Agent(http.server.BaseHTTPRequestHandler):
        def do_OPTIONS(self) -> None:
            self.send_response(next(left))
            self.end_headers()

        def log_message(self, *_args: t.Any) -> None:
            pass

    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Agent)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    try:
        listen = f"Listen=[::]:{server.server_address[1]} (Stream)\n"
        found = uses.problems(
            ABOUT, ["/etc/fraiseql-resilience/health.json"], timeout=10 if works else 2, run=Host(Listen=listen)
        )
    finally:
        server.shutdown()
        server.server_close()
    assert (found == []) is works


@pytest.mark.parametrize(("pid", "state", "good"), [(7, "enabled", True), (0, "enabled", False), (0, "", True)])
def test_a_restarted_service_must_keep_running(
    monkeypatch: pytest.MonkeyPatch, pid: int, state: str, good: bool
) -> None:
    monkeypatch.setattr(uses, "SAME_ANSWERS", 1)
    found = problems(Host(alertmanager=f"MainPID={pid}\nUnitFileState={state}"), "/etc/prometheus/alertmanager.yml")
    assert [one.partition(" (")[0] for one in found] == (
        [] if good else ["prometheus-alertmanager.service does not keep running"]
    )

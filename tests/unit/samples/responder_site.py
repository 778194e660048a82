# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An observer with a real Alertmanager and the packed responder, and a repository host. For tests to import.

Health agents and the receiver of messages are small HTTP servers. PostgreSQL does not answer.
"""

from __future__ import annotations

import contextlib
import http.client
import http.server
import json
import re
import shutil
import signal
import socket
import ssl
import subprocess
import threading
import typing as t
from datetime import datetime, timedelta, timezone
from pathlib import Path

import local_port
import yaml
from waiting import eventually

from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import copies, incident_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import journal_rules as journals
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.packed import pack
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

TOP = Path(__file__).resolve().parents[3]
PROGRAM = TOP / "roles/responder/files/responder.py"
ALERTMANAGER = shutil.which("prometheus-alertmanager")
NAMESPACE = "fraiseql-resilience-incident"
#: Shorter waits than in production.
HASTY = {"COLLECT_SECONDS, ONE_LOOK_SECONDS": "1.5, 0.5", "TURN_SECONDS": "5.0"}


def alert(name: str = "NoPrimary", *, ago: float = 5, ended: bool = False, **labels: str) -> dict[str, t.Any]:
    """An alert in a message of Alertmanager, which began to fire some seconds ago."""
    now = datetime.now(timezone.utc)
    own = {"alertname": name, "severity": "sev1", "cluster": "orders", **labels}
    return {
        "status": "resolved" if ended else "firing", "labels": own, "annotations": {"summary": f"{name} of orders"},
        "startsAt": (now - timedelta(seconds=ago)).isoformat(),
        "endsAt": now.isoformat() if ended else "0001-01-01T00:00:00Z",
        "fingerprint": "-".join(own.values()),
    }  # fmt: skip


class Certificates:
    """A certificate authority, with certificates for hosts."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self._openssl("req", "-x509", *self._KEY, "-subj", "/CN=authority", "-keyout", "ca.key", "-out", "ca.crt",
                      "-addext", "keyUsage=critical,keyCertSign")  # fmt: skip

    _KEY = ("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes")

    def of(self, name: str, alternative: str) -> dict[str, str]:
        """The files of a host's certificate with this alternative name."""
        self._openssl("req", *self._KEY, "-subj", f"/CN={name}", "-keyout", f"{name}.key", "-out", f"{name}.csr")
        (self.folder / f"{name}.ext").write_text(f"subjectAltName={alternative}\n")
        self._openssl(
            "x509", "-req", "-in", f"{name}.csr", "-CA", "ca.crt", "-CAkey", "ca.key", "-CAcreateserial", "-days", "1",
            "-extfile", f"{name}.ext", "-out", f"{name}.crt",
        )  # fmt: skip
        return {"ca": str(self.folder / "ca.crt"), **{end: str(self.folder / f"{name}.{short}") for end, short in
                                                      (("cert", "crt"), ("key", "key"))}}  # fmt: skip

    def _openssl(self, *argv: str) -> None:
        subprocess.run(["openssl", *argv], cwd=self.folder, check=True, capture_output=True)


class Received:
    """An HTTP server that keeps what it gets, and has an answer for each path."""

    def __init__(self, answers: t.Mapping[str, t.Any] | None = None) -> None:
        self.bodies: list[t.Any] = []
        bodies, known = self.bodies, answers or {}

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                self._answer(json.dumps(known[self.path]).encode())

            def do_POST(self) -> None:
                bodies.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
                self._answer(b"{}")

            def _answer(self, body: bytes) -> None:
                self.send_response(200)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_args: t.Any) -> None:
                pass

        self._server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.port = self._server.server_address[1]
        threading.Thread(target=self._server.serve_forever, daemon=True).start()

    def close(self) -> None:
        self._server.shutdown()
        self._server.server_close()


class Host:
    """A host with the responder."""

    def __init__(self, folder: Path, settings: dict[str, t.Any], constants: t.Mapping[str, str]) -> None:
        self.folder, self.settings = folder, settings
        self.incidents = Path(settings["directory"])
        source = PROGRAM.read_text(encoding="utf-8")
        for name, value in constants.items():
            source, count = re.subn(rf"^{name} = .+$", f"{name} = {value}", source, flags=re.MULTILINE)
            assert count == 1, name
        (folder / "responder").write_bytes(pack(source.encode()))
        self._process: subprocess.Popen[bytes] | None = None

    def start(self) -> None:
        path = self.folder / "responder.json"
        path.write_text(json.dumps(self.settings))
        with (self.folder / "responder.log").open("a") as log:
            self._process = subprocess.Popen(
                ["/usr/bin/python3", self.folder / "responder", "--configuration", path], stderr=log, stdout=log
            )
        eventually(lambda: self.ask("GET", "/livez")[0] == 200)

    def kill(self) -> None:
        if self._process is not None:
            self._process.send_signal(signal.SIGKILL)
            self._process.wait()
            self._process = None

    def ask(
        self, method: str, path: str, body: t.Any = None, tls: t.Mapping[str, str] | None = None
    ) -> tuple[int, str]:
        """Send a request with the host's own certificate, or with another one."""
        files = tls or self.settings["tls"]
        context = ssl.create_default_context(cafile=files["ca"])
        if "cert" in files:
            context.load_cert_chain(files["cert"], files["key"])
        connection = http.client.HTTPSConnection("127.0.0.1", self.settings["port"], timeout=30, context=context)
        with contextlib.closing(connection):
            connection.request(method, path, body if isinstance(body, str | None) else json.dumps(body))
            answer = connection.getresponse()
            return answer.status, answer.read().decode()

    def send(self, *alerts: dict[str, t.Any]) -> tuple[int, str]:
        """Send alerts as Alertmanager does."""
        return self.ask("POST", "/alerts", {"version": "4", "alerts": alerts})

    def found(self) -> list[incident_rules.Incident]:
        """The incidents of this host's copy. Their journals must be intact."""
        told = []
        for name, text in sorted(copies.read(self.incidents, "orders").items()):
            journal = journals.read(text)
            assert journal.problems == ()
            told.append(incident_rules.told(name, journal.entries))
        return told

    def kinds(self, kind: str) -> list[journals.Entry]:
        return [entry for one in self.found() for entry in one.entries if entry["kind"] == kind]


class Site:
    """``observer`` and ``repository``: hosts with the responder. ``phone``: gets the messages."""

    def __init__(
        self, folder: Path, stack: contextlib.ExitStack, *, constants: t.Mapping[str, str] | None = None
    ) -> None:
        constants = HASTY if constants is None else constants
        self.folder, self._stack = folder, stack
        self.certificates = Certificates(folder)
        self.tls = self.certificates.of("observer", "IP:127.0.0.1")
        ports = [stack.enter_context(local_port.reserved()) for _once in range(4)]
        self.alertmanager_port, self.phones_port, observer, repository = ports
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder / "key"], check=True)
        public = " ".join((folder / "key.pub").read_text().split()[:2])
        (folder / "signers").write_text(f'observer namespaces="{NAMESPACE}" {public}\n')
        self.phone = Received()
        stack.callback(self.phone.close)
        self.frozen = stack.enter_context(socket.create_server(("127.0.0.1", 0)))
        common = {
            "cluster": "orders", "address": "127.0.0.1", "listen": "127.0.0.1", "tls": self.tls, "turn": 0,
            "observers": ["127.0.0.1"], "signers": str(folder / "signers"), "response": None,
        }  # fmt: skip
        self.repository = self._host("backup1", {**common, "port": repository}, constants)
        response = self._response(repository)
        self.observer = self._host("observer1", {**common, "port": observer, "response": response}, constants)
        self._constants = constants

    def second_observer(self) -> Host:
        """Another observer. Both copy their incidents to each other."""
        first = self.observer.settings
        port = self._stack.enter_context(local_port.reserved())
        copies_of = {"observer1": ["127.0.0.1", first["port"]], **first["response"]["copies"]}
        response = {**first["response"], "copies": copies_of}
        first["response"]["copies"] = {**first["response"]["copies"], "observer2": ["127.0.0.1", port]}
        return self._host("observer2", {**first, "port": port, "turn": 1, "response": response}, self._constants)

    def _host(self, name: str, settings: dict[str, t.Any], constants: t.Mapping[str, str]) -> Host:
        folder = self.folder / name
        folder.mkdir()
        host = Host(folder, {**settings, "host": name, "directory": str(folder / "incidents")}, constants)
        self._stack.callback(host.kill)
        return host

    def _response(self, repository: int) -> dict[str, t.Any]:
        folder = self.folder
        documents = [source.document for source in catalogue.sources()]
        (folder / "runbooks.json").write_text(json.dumps(documents))
        pages = {
            f"docs/{name}": (TOP / "docs" / name).read_text(encoding="utf-8") for name in ("README.md", "alerts.md")
        }
        (folder / "pages.json").write_text(json.dumps(pages))
        facts = {
            "cluster": "orders", "receivers": [], "patroni": None, "monitor_user": "monitor", "ca": self.tls["ca"],
            "pgpass": str(folder / "pgpass"),
            # Connections are accepted, and nothing answers: the database hangs.
            "members": [{"name": "pg-a1", "address": "127.0.0.1", "port": self.frozen.getsockname()[1], "region": "a",
                         "ssh_port": 1}],
        }  # fmt: skip
        (folder / "observer.json").write_text(json.dumps(facts))
        agents = {}
        for host, components in self.components().items():
            agent = Received({"/healthz": {"components": components, "reading": None}})
            self._stack.callback(agent.close)
            agents[host] = f"http://127.0.0.1:{agent.port}"
        return {
            "runbooks": str(folder / "runbooks.json"), "descriptor": str(folder / "observer.json"),
            "kinds": {"pg-a1": ["member"], "observer1": ["observer"]},
            "places": {"agents": agents, "hosts": {}, "alerts": None, "login": {}},
            "key": str(folder / "key"), "documentation": "https://docs.example.org/",
            "alertmanager": ["127.0.0.1", self.alertmanager_port],
            "copies": {"backup1": ["127.0.0.1", repository]},
            "phones": {
                "url": f"https://127.0.0.1:{self.phones_port}", "listen": "127.0.0.1", "port": self.phones_port,
                "tls": {"cert": self.tls["cert"], "key": self.tls["key"]}, "directory": str(folder / "links"),
                "pages": str(folder / "pages.json"),
                "alertmanagers": [f"https://127.0.0.1:{self.alertmanager_port}"],
            },
        }  # fmt: skip

    def components(self) -> dict[str, t.Any]:
        """What the health agents say: PostgreSQL does not answer. Their reasons quote secrets."""

        def failed(reason: str) -> dict[str, t.Any]:
            return {"own": "fail", "fault": "own", "reason": reason, "measures": []}

        return {
            "pg-a1": {"postgresql": failed("no answer for 3 s"), "login": failed(f"no answer; {' '.join(planted())}")},
            "observer1": {"heartbeat": failed("no transaction was committed for 5 s")},
        }

    # Alertmanager -----------------------------------------------------------------------------------------------------

    def configure(self) -> None:
        """The routes of role monitoring, with shorter intervals."""
        client = {"ca_file": self.tls["ca"], "cert_file": self.tls["cert"], "key_file": self.tls["key"]}
        place = f"https://127.0.0.1:{self.observer.settings['port']}/alerts"
        responder = {"url": place, "send_resolved": True, "http_config": {"tls_config": client}}
        phone = {"url": f"http://127.0.0.1:{self.phone.port}/", "send_resolved": False}
        files = {
            "web.yml": {"tls_server_config": {
                "cert_file": client["cert_file"], "key_file": client["key_file"], "client_ca_file": client["ca_file"],
                "client_auth_type": "RequireAndVerifyClientCert"}},
            "alertmanager.yml": {
                "route": {
                    "receiver": "responder", "group_by": ["cluster", "alertname"], "group_wait": "0s",
                    "group_interval": "1s", "repeat_interval": "1h",
                    "routes": [{"receiver": "phone", "matchers": ['alertname="FirstResponse"'],
                                "group_by": ["incident"]}],
                },
                "receivers": [{"name": "responder", "webhook_configs": [responder]},
                              {"name": "phone", "webhook_configs": [phone]}],
            },
        }  # fmt: skip
        for name, content in files.items():
            (self.folder / name).write_text(yaml.safe_dump(content))

    def start_alertmanager(self, configuration: str | None = None) -> subprocess.Popen[bytes]:
        """:param configuration: instead of the routes in :meth:`configure`."""
        self.configure()
        if configuration is not None:
            (self.folder / "alertmanager.yml").write_text(configuration, encoding="utf-8")
        with (self.folder / "alertmanager.log").open("a") as log:
            process = subprocess.Popen(
                [str(ALERTMANAGER), f"--web.config.file={self.folder}/web.yml", "--cluster.listen-address=",
                 f"--web.listen-address=127.0.0.1:{self.alertmanager_port}", f"--storage.path={self.folder}/data",
                 f"--config.file={self.folder}/alertmanager.yml", "--data.maintenance-interval=1s"],
                stdout=log, stderr=log,
            )  # fmt: skip
        self._stack.callback(process.wait)
        self._stack.callback(process.kill)
        eventually(lambda: self.alertmanager("GET", "/api/v2/status"))
        return process

    def alertmanager(self, method: str, path: str, body: t.Any = None) -> t.Any:
        context = ssl.create_default_context(cafile=self.tls["ca"])
        context.load_cert_chain(self.tls["cert"], self.tls["key"])
        connection = http.client.HTTPSConnection("127.0.0.1", self.alertmanager_port, timeout=10, context=context)
        with contextlib.closing(connection):
            connection.request(method, path, json.dumps(body), {"Content-Type": "application/json"})
            answer = connection.getresponse()
            assert answer.status == 200, answer.read()
            return json.loads(answer.read() or "null") or True

    def fire(self, *names: str, **labels: str) -> None:
        """Report firing alerts to Alertmanager, as Prometheus does."""
        self.alertmanager("POST", "/api/v2/alerts", [
            {"labels": {"alertname": name, "severity": "sev1", "cluster": "orders", **labels}} for name in names
        ])  # fmt: skip


def planted() -> list[str]:
    """Secrets in the forms in which programs quote them."""
    named = (
        "password", "PGPASSWORD", "db_password", "passwd", "pwd", "passphrase", "cipher_passphrase", "secret",
        "client_secret", "secret-access-key", "AWS_SECRET_ACCESS_KEY", "token", "access_token", "api_key", "X-API-Key",
        "private_key", "credentials",
    )  # fmt: skip
    texts = [f"{name}{sign}hunter2-{name}" for name in named[:8] for sign in ("=", ": ")]
    texts += [f'"{name}": "hunter2 {name}"' for name in named[8:]]
    return [
        *texts, "PASSWORD 'hunter2'", "postgresql://app:hunter2@db/orders", "https://hunter2@git.example.org/x",
        'could not parse LDAP URL "ldap:/reader:hunter2@ldap.example.org"',
        "Authorization: Bearer hunter2", "Basic hunter2==", "AKIAHUNTER2HUNTER2AB",
        'parameter "app.key" changed to "hunter2"', "STATEMENT: ALTER ROLE app LOGIN hunter2",
    ]  # fmt: skip

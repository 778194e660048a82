# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts outside the lab: containers of its image without a network. SSH connects through ``podman exec``."""

from __future__ import annotations

import contextlib
import json
import os
import re
import subprocess
import sys
import time
import typing as t
from pathlib import Path
from unittest import mock

import labs
import trustme

ANSIBLE = Path(sys.executable).parent / "ansible-playbook"
TOP = Path(__file__).resolve().parents[2]
REPOSITORY = "localhost/fraiseql-resilience-lab"
#: Timeout for a host's boot on a busy machine.
BOOT_SECONDS = 300
SSHD = (
    "/usr/sbin/sshd -i -f /dev/null -o HostKey=/etc/lab-host/key -o AuthorizedKeysFile=/etc/lab-host/key.pub"
    " -o StrictModes=no -o PermitRootLogin=yes"
)
SSH = "-F /dev/null -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o ControlMaster=no"


class Hosts:
    """Containers that boot like hosts. Their keys are in ``folder``."""

    def __init__(self, folder: Path, environment: dict[str, str], image: str) -> None:
        self.folder, self.environment, self.image = folder, environment, image
        self.prefix = f"single-{os.getpid()}"
        self.made: list[str] = []
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder / "key"], check=True)
        self.authority = trustme.CA()
        self.authority.cert_pem.write_to_path(folder / "ca.crt")

    @classmethod
    @contextlib.contextmanager
    def of(cls, folder: Path) -> t.Iterator[Hosts]:
        """Provide containers of the lab's image, and remove them at the end. No lab is started."""
        lab, log = labs.LAB | {"lab_directory": f"{folder}/lab"}, folder / "lab_up.log"
        with mock.patch.dict(os.environ, ANSIBLE_LOG_PATH=str(log)):
            labs.play("lab_up", "localhost,", lab, "--skip-tags", "lab_run", "--verbose")
        # Other labs have left images with other packages.
        [image] = set(re.findall(rf"{REPOSITORY}:\w+-\w+", log.read_text(encoding="utf-8")))
        made = cls(folder, {**os.environ, "CONTAINERS_CONF": f"{folder}/lab/containers.conf"}, image)
        try:
            yield made
        finally:
            made.remove()

    def podman(self, *words: str, check: bool = True) -> str:
        ended = subprocess.run(["podman", *words], env=self.environment, check=False, capture_output=True, text=True)
        assert ended.returncode == 0 or not check, ended.stderr
        return ended.stdout.strip()

    def boot(self, name: str, *options: str) -> None:
        self.made.append(name)
        self.podman(
            "run", "--detach", "--quiet", "--name", f"{self.prefix}-{name}", "--hostname", name, "--systemd=always",
            "--network", "none", "--security-opt", "label=disable", "--volume", f"{self.folder}:/etc/lab-host:ro",
            *options, self.image,
        )  # fmt: skip
        end = time.monotonic() + BOOT_SECONDS
        state = ""
        while state not in ("running", "degraded"):
            assert time.monotonic() < end, f"{name} did not boot: {state}"
            time.sleep(0.5)
            state = self.podman("exec", f"{self.prefix}-{name}", "systemctl", "is-system-running", check=False)
        # Without keys, the unit ssh fails some times, and removes this folder each time.
        self.run(name, "systemctl stop ssh; install -d /run/sshd")

    def run(self, name: str, script: str) -> str:
        return self.podman("exec", f"{self.prefix}-{name}", "bash", "-c", script)

    def remove(self) -> None:
        for name in self.made:
            self.podman("rm", "--force", "--time", "0", "--volumes", f"{self.prefix}-{name}")
        self.made.clear()

    def play(self, playbook: str, groups: dict[str, dict[str, str]], *options: str) -> tuple[int, str]:
        """Run a playbook. Returns exit code and output. ``groups``: by host, its container."""
        proxy = f"podman exec -i {self.prefix}-{{{{ container }}}} {SSHD}"
        variables = {
            "ansible_user": "root", "ansible_ssh_private_key_file": str(self.folder / "key"),
            "ansible_ssh_args": f"{SSH} -o ProxyCommand='{proxy}'",
            "ansible_python_interpreter": "/usr/bin/python3", "resilience_cluster": "orders",
            **{f"resilience_{word}_password": "0123456789abcdef" for word in ("replication", "monitor", "probe")},
            "resilience_cipher_passphrase": "0123456789abcdef",
            "resilience_tls_ca": str(self.folder / "ca.crt"),
            "resilience_tls_ca_key": self.authority.private_key_pem.bytes().decode(),
        }  # fmt: skip
        containers = {host: of for group in groups.values() for host, of in group.items()}
        hosts = {
            host: {"container": of, "resilience_region": "a", "resilience_address": f"127.0.1.{number}"}
            for number, (host, of) in enumerate(containers.items(), 1)
        }
        children = {name: {"hosts": {host: {} for host in group}} for name, group in groups.items()}
        inventory = {"all": {"vars": variables, "children": {"orders": {"hosts": hosts}, **children}}}
        (self.folder / "inventory.yml").write_text(json.dumps(inventory))
        ended = subprocess.run(
            [ANSIBLE, "-i", self.folder / "inventory.yml", playbook, *options],
            env={
                **self.environment, "ANSIBLE_CONFIG": str(TOP / "ansible.cfg"), "ANSIBLE_NOCOLOR": "1",
                "ANSIBLE_FORCE_COLOR": "0",
            },
            cwd=self.folder,
            check=False, capture_output=True, text=True, stdin=subprocess.DEVNULL,
        )  # fmt: skip
        return ended.returncode, " ".join(f"{ended.stdout} {ended.stderr}".split())

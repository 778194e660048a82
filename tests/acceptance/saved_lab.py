# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Save a lab after `site`, and start tests from that copy while the product's files are unchanged.

A copy is one image for each host, and an archive of the lab's directory. Each lab name has at most one copy.
"""

from __future__ import annotations

import hashlib
import json
import os
import shutil
import subprocess
import time
import typing as t
from dataclasses import dataclass
from pathlib import Path

from lab_hosts import Lab, eventually
from labs import TOP, play

#: What users run, and the timers with which labs are set up.
PRODUCT = ("awx", "meta", "playbooks", "plugins", "roles", "extensions/molecule/vars/timers.yml")
IMAGES = "localhost/fraiseql-resilience-saved"
#: Podman cannot list its images while it removes those of another lab, which may be of another checkout.
ALONE = ("flock", "/run/lock/fraiseql-resilience-images")
#: The backups in a copy age, and health checks warn about old backups.
USABLE_SECONDS = 6 * 3600
#: The standbys stream some seconds after the boot.
HEALTHY_SECONDS = 300
#: An overlay file system cannot rename a directory of its image, but PostgreSQL and a restore rename directories. So a
#: host copies its data into its own layer before its first boot.
FIRST_BOOT = """
set -e
if [ ! -e /var/lib/own-layer ]; then
  for folder in /etc/postgresql /var/lib/etcd /var/lib/fraiseql-resilience /var/lib/minio /var/lib/pgbackrest \\
    /var/lib/postgresql /var/lib/prometheus; do
    [ -d $folder ] || continue
    cp -a $folder $folder.own; rm -r $folder; mv $folder.own $folder
  done
  touch /var/lib/own-layer
fi
exec /sbin/init
"""


def fingerprint(top: Path, variables: t.Mapping[str, t.Any], paths: t.Sequence[str] = PRODUCT) -> str:
    """Return a hash of the lab's variables and the product's files, committed or not."""
    listing = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", *paths]
    names = subprocess.run(listing, cwd=top, check=True, capture_output=True, text=True).stdout.split("\0")
    files = {name: hashlib.sha256((top / name).read_bytes()).hexdigest() for name in names if (top / name).is_file()}
    return hashlib.sha256(json.dumps([variables, files], sort_keys=True).encode()).hexdigest()[:12]


def product() -> str:
    """Return the hash that each recorded result carries."""
    return fingerprint(TOP, {})


@dataclass(frozen=True)
class SavedLab:
    """The copy of the lab with these variables of the role lab. ``version``: see :func:`fingerprint`."""

    variables: dict[str, t.Any]
    version: str

    @classmethod
    def of(cls, variables: dict[str, t.Any]) -> SavedLab:
        return cls(variables, fingerprint(TOP, variables))

    def ensure(self) -> None:
        """Leave a usable copy, and no lab. A new copy takes minutes."""
        usable = self.usable()
        if self._directory.exists() or not usable:
            self.remove_lab()
        if not usable:
            self.build()
            self.save()
            self.remove_lab()

    def build(self) -> None:
        """Create the lab that is saved."""
        play("lab_up", "localhost,", self.variables)
        play("site", str(self._directory / "inventory.yml"), self.variables)

    def usable(self) -> bool:
        """Whether the copy is complete, recent, and of this version."""
        if not self._archive.exists() or time.time() - self._archive.stat().st_mtime > USABLE_SECONDS:
            return False
        return any(image.startswith(self._prefix) for image in self._images())

    def save(self) -> None:
        """Switch the lab off, and save it in place of the earlier copy. The archive comes last, and completes it."""
        lab = Lab(self._directory)
        containers = {host: f"{self._name}-{host}" for host in lab.group("all")}
        shutil.rmtree(self._archive.parent, ignore_errors=True)
        self._archive.parent.mkdir()
        if earlier := self._images():
            as_root(*ALONE, "podman", "rmi", *earlier)
        # The members stop first, so that the repositories take their last WAL.
        for hosts in (lab.members, containers):
            self._podman("stop", "--time", "60", *(containers[host] for host in hosts))
        boot = f"CMD {json.dumps(['/bin/sh', '-c', FIRST_BOOT])}"
        for host, container in containers.items():
            self._podman("commit", "--quiet", "--change", boot, container, f"{self._prefix}-{host}")
        unfinished = self._archive.with_suffix(".unfinished")
        as_root("tar", "--create", "--file", unfinished, "--directory", self._directory, ".")
        unfinished.replace(self._archive)

    def restore(self) -> Lab:
        """Start the copy, and wait until it serves. The lab must not exist."""
        self._directory.mkdir()
        as_root("tar", "--extract", "--file", self._archive, "--directory", self._directory)
        play("lab_up", "localhost,", {**self.variables, "lab_saved_images": self._prefix}, "--tags", "lab_run")
        lab = Lab(self._directory)
        assert eventually(lambda: serves(lab), seconds=HEALTHY_SECONDS), f"the copy of {self._name} does not serve"
        return lab

    def remove_lab(self) -> None:
        """Remove the lab, but not its copy."""
        play("lab_down", "localhost,", self.variables)

    @property
    def _name(self) -> str:
        return str(self.variables["lab_name"])

    @property
    def _directory(self) -> Path:
        return Path(self.variables["lab_directory"])

    @property
    def _archive(self) -> Path:
        return self._directory.with_suffix(".saved") / f"{self.version}.tar"

    @property
    def _prefix(self) -> str:
        return f"{IMAGES}/{self._name}:{self.version}"

    def _images(self) -> list[str]:
        listed = as_root(*ALONE, "podman", "images", "--format", "{{.Repository}}:{{.Tag}}").split()
        return [image for image in listed if image.startswith(f"{IMAGES}/{self._name}:")]

    def _podman(self, *words: str) -> None:
        as_root("env", f"CONTAINERS_CONF={self._directory / 'containers.conf'}", "podman", *words)


def serves(lab: Lab) -> bool:
    """Whether pg_receivewal and each standby stream, and a client reaches the primary through the gateway."""
    login = {**lab.login("probe"), **lab.entrance, "dbname": "resilience"}
    streams = lab.client("SELECT count(*) FROM pg_stat_replication", **login)
    return streams.rows == [[str(len(lab.members) - 1 + len(lab.group("repositories")))]] and has_successor(lab)


def has_successor(lab: Lab) -> bool:
    """After a boot, Patroni needs some seconds to name a synchronous standby. Until then, it promotes no member."""
    host, configuration = lab.on(lab.members[0]), "/etc/patroni/config.yml"
    if not host.file(configuration).exists:
        return True
    members = json.loads(host.run("patronictl -c %s list --format json", configuration).stdout or "[]")
    return ("Sync Standby", "streaming") in [(one["Role"], one["State"]) for one in members]


def as_root(*command: str | Path) -> str:
    become = [] if os.geteuid() == 0 else ["sudo", "-n"]
    return subprocess.run([*become, *command], check=True, stdout=subprocess.PIPE, text=True, timeout=600).stdout

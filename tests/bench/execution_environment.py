# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the image of awx/execution-environment.yml, and measure it.

The build needs neither an image registry nor Galaxy: it takes the collections from this checkout and from the PyPI
package ansible. The lab's base image with this machine's Python stands in for the image python:3.15-slim-trixie.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
import sysconfig
import tempfile
from pathlib import Path

import yaml
from lab_hosts import Lab
from rounds import TOP, Bench, Samples

IMAGE = "localhost/fraiseql-resilience-ee:test"
DEBIAN, BASE = "localhost/fraiseql-resilience-lab-base:trixie", "localhost/fraiseql-resilience-ee-base:test"
#: The build trusts the same authorities as this machine, whose package mirror may have a private one.
AUTHORITIES = "/etc/ssl/certs/ca-certificates.crt"
BUILD_SECONDS = 3600
PROGRAMS = Path(sysconfig.get_path("scripts"))


def podman_settings(lab: Lab) -> dict[str, str]:
    """The environment variable that lets Podman run as it does for the lab."""
    return {"CONTAINERS_CONF": str(lab.directory.absolute() / "containers.conf")}


def run(lab: Lab, *command: str | Path) -> str:
    environment = {**os.environ, **podman_settings(lab)}
    ended = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=BUILD_SECONDS, check=False)
    assert ended.returncode == 0, ended.stdout[-3000:] + ended.stderr[-3000:]
    return ended.stdout


def build_base(lab: Lab) -> None:
    with tempfile.TemporaryDirectory(prefix="ee-base-") as context:
        # The official image has neither compiled files nor manuals.
        unwanted = shutil.ignore_patterns("__pycache__", "share")
        shutil.copytree(sys.base_prefix, Path(context, "python"), symlinks=True, ignore=unwanted)
        Path(context, "Containerfile").write_text(f"FROM {DEBIAN}\nCOPY python /usr/local\n", encoding="utf-8")
        run(lab, "podman", "build", f"--tag={BASE}", context)


def build(lab: Lab) -> None:
    build_base(lab)
    installed = Path(sysconfig.get_path("purelib"), "ansible_collections")
    needed = yaml.safe_load((TOP / "galaxy.yml").read_text(encoding="utf-8"))["dependencies"]
    with tempfile.TemporaryDirectory(prefix="ee-") as context:
        files = Path(context, "_build")
        definition = shutil.copy(TOP / "awx/execution-environment.yml", context)
        run(lab, PROGRAMS / "ansible-galaxy", "collection", "build", "--output-path", context, TOP)
        run(lab, PROGRAMS / "ansible-builder", "create", "-f", definition, "-c", context)
        sources = yaml.safe_load((files / "requirements.yml").read_text(encoding="utf-8"))["collections"]
        sources += [{"name": f"/mnt/{name.replace('.', '/')}", "type": "dir"} for name in needed]
        (files / "requirements.yml").write_text(yaml.safe_dump({"collections": sources}), encoding="utf-8")
        run(
            lab, "podman", "build", "--network=host", "--security-opt=label=disable", f"--tag={IMAGE}",
            f"--volume={installed}:/mnt:ro", f"--volume={AUTHORITIES}:{AUTHORITIES}:ro",
            f"--build-arg=EE_BASE_IMAGE={BASE}", "--build-arg=ANSIBLE_GALAXY_CLI_COLLECTION_OPTS=--offline", context,
        )  # fmt: skip


def megabytes(lab: Lab) -> float:
    return int(run(lab, "podman", "image", "inspect", "--format={{.Size}}", IMAGE)) / 1e6


def size(bench: Bench) -> Samples:
    build(bench.lab)
    return {"ee_size_mb": megabytes(bench.lab)}

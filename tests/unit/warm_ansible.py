# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run ansible-playbook without loading Ansible each time, which takes longer than most plays of the tests.

This file is also a server. It loads Ansible once, and each playbook runs in a new fork of it.
"""

from __future__ import annotations

import atexit
import functools
import json
import os
import subprocess
import sys
import tempfile
import typing as t
from pathlib import Path

ANSIBLE = Path(sys.executable).parent / "ansible-playbook"
OUTPUT = ("stdout", "stderr")
Settings = tuple[tuple[str, str], ...]


def ansible_playbook(folder: Path, *options: str, environment: dict[str, str]) -> subprocess.CompletedProcess[str]:
    """Run ansible-playbook in a folder, and return the result.

    ANSIBLE_HOME applies only to programs that the play starts. The folder's ansible.cfg is not read.
    """
    settings = {key: value for key, value in environment.items() if key.startswith("ANSIBLE_")}
    settings.pop("ANSIBLE_HOME", None)
    server = _server(tuple(sorted(settings.items())))
    argv = [str(ANSIBLE), *options]
    with tempfile.TemporaryDirectory() as place:
        asked = {"argv": argv, "folder": str(folder), "environment": environment, "place": place}
        print(json.dumps(asked), file=server.stdin, flush=True)
        code = int(t.cast("t.IO[str]", server.stdout).readline())
        return subprocess.CompletedProcess(argv, code, *(Path(place, name).read_text() for name in OUTPUT))


@functools.cache
def _server(settings: Settings) -> subprocess.Popen[str]:
    """Start a server. Ansible reads its settings only when it is loaded, so each set of settings needs a server."""
    home = tempfile.TemporaryDirectory()
    # By default, Ansible looks 1000 times a second whether a task has ended. Tests read the fields of errors.
    configuration = Path(home.name, "ansible.cfg")
    configuration.write_text("[defaults]\ninternal_poll_interval = 0.01\ncallback_result_format = json\n")
    given = {key: value for key, value in os.environ.items() if not key.startswith("ANSIBLE_")}
    server = subprocess.Popen(
        [sys.executable, "-P", __file__], cwd=home.name, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
        env={
            **given, **dict(settings), "LC_ALL": "C.UTF-8", "ANSIBLE_HOME": home.name,
            "ANSIBLE_CONFIG": str(configuration),
        },
    )  # fmt: skip

    @atexit.register
    def end() -> None:
        server.communicate()
        home.cleanup()

    return server


def serve() -> None:
    from ansible import cli, constants
    from ansible.cli import playbook
    from ansible.plugins import loader

    # Each start of Ansible parses the documentation of these plugins, which takes longer than a play's tasks.
    loader.init_plugin_loader()
    for name in constants.INVENTORY_ENABLED:
        loader.inventory_loader.get(name)
    for kind in (loader.callback_loader, loader.connection_loader, loader.shell_loader, loader.become_loader):
        list(kind.all(class_only=True))
    # Ansible warns if it initializes the loader again.
    vars(cli)["init_plugin_loader"] = lambda _paths: None

    for line in sys.stdin:
        asked = json.loads(line)
        child = os.fork()
        if not child:
            # The collection keeps what tasks of one run share in this folder, so each run needs its own.
            constants.DEFAULT_LOCAL_TMP = asked["place"]
            play(playbook.main, **asked)
        print(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]), flush=True)


def play(main: t.Callable[[], None], argv: list[str], folder: str, environment: dict[str, str], place: str) -> None:
    """Run a playbook in this fork, and end it."""
    for number, path in enumerate((os.devnull, *(f"{place}/{name}" for name in OUTPUT))):
        os.close(number)
        os.open(path, os.O_RDWR | os.O_CREAT)  # gets the number that was closed
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(environment)
    sys.argv = argv
    code: t.Any = 1
    try:
        main()
    except SystemExit as ended:
        code = ended.code
    finally:
        sys.stdout.flush()
        sys.stderr.flush()
        # A usual exit would delete temporary files of the server.
        os._exit(code or 0)


if __name__ == "__main__":
    serve()

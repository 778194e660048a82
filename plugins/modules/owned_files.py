#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module owned_files: writes and removes files as the owner of their directory."""

from __future__ import annotations

DOCUMENTATION = r"""
module: owned_files
short_description: Write files as the owner of their directory
description:
  - Writes and removes files and directories. Root acts as the owner of the directory, for example as C(postgres).
    Otherwise this owner could use a link to make root write to any file on the host.
  - The login must be able to become root, but not to become the owner.
  - M(fraiseql.resilience.files) renders files on the control node, and passes those that differ to this module.
  - The module records the hashes of these files in C(/etc/fraiseql-resilience/written.json). With them, the health
    agent finds files that were changed by hand.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  diff_mode:
    support: full
options:
  files:
    description: The files and directories, in the order in which they are written.
    type: list
    elements: dict
    required: true
    suboptions:
      dest:
        description: Path of the file or directory.
        type: path
        required: true
      state:
        description:
          - V(file) and V(directory) create or update the path. V(absent) removes a file, but no directory.
          - V(block) writes O(files[].content) as one part of an existing file, between two marker lines. The other
            lines, the owner and the permissions do not change.
          - V(link) creates a symbolic link to O(files[].src), also in place of a file. It has no permissions.
        type: str
        choices: [file, block, directory, link, absent]
        default: file
      content:
        description: Content of the file, in Base64.
        type: str
        default: ""
      src:
        description: The path to which a link leads.
        type: path
      owner:
        description:
          - Name of the owner. The default is the owner of the parent directory.
          - If the parent directory belongs to a user other than root, no other owner is possible.
        type: str
      group:
        description: Name of the group. The default is the owner's group.
        type: str
      mode:
        description: Permissions in octal.
        type: str
        default: "0644"
      validate:
        description: >-
          A command that checks the new file before the module puts it in place. C(%s) stands for the file's path.
        type: str
seealso:
  - module: fraiseql.resilience.files
"""

EXAMPLES = r"""
- name: Remove a file from the configuration of PostgreSQL
  fraiseql.resilience.owned_files:
    files:
      - {dest: /etc/postgresql/17/main/conf.d/replication.conf, state: absent}
"""

RETURN = r"""
ansible_facts:
  description: In check mode, the fact C(resilience_differs) is true if a file would change.
  returned: in check mode, if a file would change
  type: dict
  sample: {resilience_differs: true}
changed_files:
  description: The files that were written or removed; in check mode, those that would be.
  returned: success
  type: list
  elements: str
  sample: [/etc/postgresql/17/main/conf.d/replication.conf]
"""

import base64
import contextlib
import grp
import os
import pwd
import re
import shlex
import shutil
import stat
import tempfile
import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import written_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command, owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    ResilienceError,
)

#: The collection's block in a file, with its marker lines.
BLOCK = re.compile(rb"^# BEGIN fraiseql\.resilience\n.*?^# END fraiseql\.resilience\n", re.MULTILINE | re.DOTALL)
#: Seconds that the validation of a file may take.
VALIDATION_SECONDS = 60


def argument_spec() -> dict[str, t.Any]:
    options = {
        "dest": {"type": "path", "required": True},
        "state": {"type": "str", "choices": ["file", "block", "directory", "link", "absent"], "default": "file"},
        # The content may be a secret, and is too long for a log.
        "content": {"type": "str", "default": "", "no_log": True},
        "src": {"type": "path"},
        "owner": {"type": "str"},
        "group": {"type": "str"},
        "mode": {"type": "str", "default": "0644"},
        "validate": {"type": "str"},
    }
    needed = [("state", "link", ("src",))]
    return {"files": {"type": "list", "elements": "dict", "required": True, "options": options, "required_if": needed}}


class There(t.NamedTuple):
    """A file, or a directory if ``content`` is None. In a wanted state, owner and group may be None."""

    owner: str | None
    group: str | None
    mode: int
    content: bytes | None

    def completed(self, there: There) -> There:
        return self._replace(owner=self.owner or there.owner, group=self.group or there.group)


def look(path: Path, *, follow: bool) -> There | None:
    """The current state; None if the path does not exist. A path that cannot be read has an empty owner."""
    with owned_files.as_owner(path, reading=True):
        try:
            status = path.stat(follow_symlinks=follow)
            content = path.read_bytes() if stat.S_ISREG(status.st_mode) else None
        except FileNotFoundError:
            return None
        except OSError:
            return There("", "", 0, None)
    if content is None and not stat.S_ISDIR(status.st_mode):
        return There("", "", 0, None)
    return There(user_name(status.st_uid), group_name(status.st_gid), stat.S_IMODE(status.st_mode), content)


def user_name(uid: int) -> str:
    with contextlib.suppress(KeyError):
        return pwd.getpwuid(uid).pw_name
    return str(uid)


def group_name(gid: int) -> str:
    with contextlib.suppress(KeyError):
        return grp.getgrgid(gid).gr_name
    return str(gid)


def asked(file: t.Mapping[str, t.Any], there: There | None) -> There | None:
    """The wanted state; None if the file is to be removed.

    :raises InputError: the file does not exist, so a block cannot be added.
    """
    state, content = file["state"], base64.b64decode(file["content"])
    if state == "absent":
        return None
    if state == "block":
        if there is None or there.content is None:
            raise InputError(
                f"a block cannot be added to {file['dest']}, because this file does not exist",
                next_step="in the option 'files', add an item with state=file for this path before this item",
            )
        return there._replace(content=with_block(there.content, content))
    return There(file["owner"], file["group"], int(file["mode"], 8), content if state == "file" else None)


def place(file: t.Mapping[str, t.Any], check_mode: bool) -> dict[str, str] | None:
    """Update one file. Returns the diff, or None if nothing changes.

    :raises ResilienceError: the file cannot be written, or its validation fails.
    """
    path = Path(file["dest"])
    if file["state"] == "link":
        return place_link(path, file["src"], check_mode)
    there = look(path, follow=file["state"] == "directory")
    wanted = asked(file, there)
    same = there == wanted or bool(there and wanted and there == wanted.completed(there))
    tried = file["validate"] if not same and wanted and wanted.content is not None else None
    # In check mode, the program that validates may not be installed yet.
    if tried and (not check_mode or Path(shlex.split(tried)[0]).exists()):
        accept(path, t.cast(bytes, t.cast(There, wanted).content), tried)
    if not check_mode:
        if not same:
            put(path, wanted)
        if file["state"] != "block":  # The other lines of such a file belong to others.
            written_files.keep(str(path))
    if same:
        return None
    before, after = (shown(one.content) if one else "" for one in (there, wanted))
    return {"before_header": str(path), "before": before, "after_header": str(path), "after": after}


def place_link(path: Path, target: str, check_mode: bool) -> dict[str, str] | None:
    """Create one link. Returns the diff, or None if nothing changes."""
    with owned_files.as_owner(path, reading=True):
        before = os.readlink(path) if path.is_symlink() else ""
    if before == target:
        return None
    if not check_mode:
        link(path, target)
    return {"before_header": str(path), "before": before, "after_header": str(path), "after": target}


def link(path: Path, target: str) -> None:
    """Make ``path`` a symbolic link, also in place of a file or another link.

    :raises RefusedError: the link cannot be created.
    """
    with owned_files.as_owner(path), owned_files.refusing(path, "linked"):
        fresh = Path(tempfile.mkdtemp(prefix=f".{path.name}.", dir=path.parent))
        try:
            (fresh / path.name).symlink_to(target)
            (fresh / path.name).replace(path)
        finally:
            shutil.rmtree(fresh)


def with_block(text: bytes, block: bytes) -> bytes:
    """The text with this block, which replaces the collection's old block or is added at the end."""
    marked = b"# BEGIN fraiseql.resilience\n" + block + b"# END fraiseql.resilience\n"
    if BLOCK.search(text):
        return BLOCK.sub(lambda _found: marked, text)
    return text + (b"" if text.endswith(b"\n") or not text else b"\n") + marked


def put(path: Path, wanted: There | None) -> None:
    if wanted is None:
        owned_files.remove(path)
    elif wanted.content is None:
        owned_files.make_directory(path, wanted.owner, wanted.mode)
        owned_files.permit(path, wanted.owner, wanted.group, wanted.mode)
    else:
        owned_files.write(path, wanted.content, mode=wanted.mode, user=wanted.owner, group=wanted.group)


def accept(path: Path, content: bytes, validate: str) -> None:
    """Validate the new content with a program.

    :raises RefusedError: the program finds an error.
    """
    with tempfile.NamedTemporaryFile() as file:
        file.write(content)
        file.flush()
        argv = shlex.split(validate % shlex.quote(file.name))
        done = command.run(argv, timeout=VALIDATION_SECONDS, check=False)
    if done.rc != 0:
        said = "; ".join((done.stderr or done.stdout or f"exit code {done.rc}").splitlines())
        raise RefusedError(
            f"{path} keeps its old content, because {argv[0]} found an error in the new content: {said}",
            next_step="correct the setting with this error in the inventory, then run this playbook again",
        )


def shown(content: bytes | None) -> str:
    try:
        return (content or b"").decode()
    except UnicodeDecodeError:
        return "(a program)"


def main() -> None:
    command.set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    changes: list[dict[str, str]] = []
    try:
        for file in module.params["files"]:
            change = place(file, module.check_mode)
            changes += [change] if change else []
    except ResilienceError as error:
        error.changed = bool(changes) and not module.check_mode
        module.fail_json(**error.as_result())
    names = [change["after_header"] for change in changes]
    # A file may contain a secret, so show its diff only on request.
    facts = {"ansible_facts": {"resilience_differs": True}} if changes and module.check_mode else {}
    module.exit_json(changed=bool(changes), changed_files=names, diff=changes if module._diff else [], **facts)


if __name__ == "__main__":
    main()

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the files of a role. One command checks all of them, and one module writes those that differ."""

from __future__ import annotations

import base64
import hashlib
import json
import shlex
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible.plugins.loader import lookup_loader
from ansible.utils.display import Display

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import placing, written_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.places_rules import OWN, PROGRAMS
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ADVICE, InputError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice, piped, unapplied
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.packed import pack
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.shell import ask

PROGRAM = piped.Program(placing.act)
#: Fields of a host's answer. With others, it could set facts or add hosts.
ANSWER = ("changed", "changed_files", "diff", "failed", "msg", "problem", "error", "next_step", *ADVICE)
#: With no_log, Ansible shows neither the diff nor the path.
HIDDEN = "{host}: {dest} changes. The diff is hidden, because it may contain secrets"
#: Programs and pages of the collection. Their diffs would push the site's own configuration off the screen.
BUNDLED = (f"{PROGRAMS}/", f"{OWN}/runbooks.json", "/etc/prometheus/resilience-consoles/")
#: Each entry has exactly one of these options. All but ``directory`` name the source of a file.
KINDS = ("template", "copy", "program", "content", "directory")
ENTRY: dict[str, t.Any] = {
    "dest": {"type": "path", "required": True},
    "template": {"type": "str"},
    "vars": {"type": "dict", "default": {}},
    "copy": {"type": "str"},
    "program": {"type": "str"},
    "content": {"type": "raw"},
    "directory": {"type": "bool"},
    "owner": {"type": "str", "default": "root"},
    "group": {"type": "str", "default": "root"},
    "mode": {"type": "str", "default": "0644"},
    "validate": {"type": "str"},
}
FILES: dict[str, t.Any] = {
    "type": "list",
    "elements": "dict",
    "required": True,
    "options": ENTRY,
    "mutually_exclusive": [KINDS],
    "required_one_of": [KINDS],
}


@dataclass(frozen=True)
class Wanted:
    """A file, or a directory if ``content`` is None."""

    dest: str
    owner: str
    group: str
    mode: str
    content: bytes | None
    validate: str | None = None

    def stat(self) -> tuple[str, ...]:
        kind = "directory" if self.content is None else "regular file" if self.content else "regular empty file"
        return self.mode.lstrip("0"), self.owner, self.group, kind, self.dest

    def recorded(self) -> written_files.Entry | None:
        """This file in the host's record of written files."""
        if self.content is None:
            return None
        return written_files.entry(self.dest, self.owner, self.group, int(self.mode, 8), self.content)

    def as_argument(self) -> dict[str, t.Any]:
        """This entry as module owned_files takes it."""
        own = {name: getattr(self, name) for name in ("dest", "owner", "group", "mode", "validate")}
        if self.content is None:
            return {**own, "state": "directory", "content": ""}
        return {**own, "state": "file", "content": base64.b64encode(self.content).decode()}


def look(wanted: t.Sequence[Wanted]) -> str:
    """The shell command whose output :func:`differing` reads."""
    stat = "LC_ALL=C stat --printf='%a\\t%U\\t%G\\t%F\\t%n\\n' -- " + shlex.join(one.dest for one in wanted)
    files = [one.dest for one in wanted if one.content is not None]
    return "; ".join(
        [stat, *([f"sha256sum -- {shlex.join(files)}"] if files else []), f"cat {written_files.RECORD}", "true"]
    )


def differing(wanted: t.Sequence[Wanted], told: str) -> list[Wanted]:
    """The files and directories that differ from the command's output, or are missing in it or in the host's record."""
    lines = told.splitlines()
    stats = {tuple(line.split("\t")) for line in lines}
    hashes = {tuple(line.split("  ", 1)) for line in lines}
    record = record_in(told)
    return [
        one
        for one in wanted
        if one.stat() not in stats
        or (one.content is not None and (hashlib.sha256(one.content).hexdigest(), one.dest) not in hashes)
        or one.recorded() != record.get(one.dest)
    ]


def record_in(told: str) -> dict[str, written_files.Entry]:
    return next((written_files.parse(line) for line in told.splitlines() if line.startswith("{")), {})


def is_revised(wanted: Wanted, told: str) -> bool:
    """Whether a file that differs gets a new content. Otherwise, it is created or gets back what Ansible last wrote."""
    if wanted.content is None or not exists(wanted, told):
        return False
    content = hashlib.sha256(wanted.content).hexdigest()
    return f"{content}  {wanted.dest}" not in told.splitlines() and content not in record_in(told).get(wanted.dest, [])


def exists(wanted: Wanted, told: str) -> bool:
    return any(line.endswith(f"\t{wanted.dest}") for line in told.splitlines())


def planned(wanted: Wanted) -> dict[str, t.Any]:
    """The diff of a new file in check mode. Its directory or owner may not exist yet, and owned_files needs both."""
    try:
        after = (wanted.content or b"").decode()
    except UnicodeDecodeError:
        after = "(a program)"
    return {"before": "", "after": after, "after_header": wanted.dest}


def shortened(diff: dict[str, t.Any]) -> dict[str, t.Any]:
    """Only the name of a bundled file."""
    dest = diff["after_header"]
    return {"prepared": f"{dest}: as in the collection\n"} if dest.startswith(BUNDLED) else diff


class ActionModule(ActionBase):
    """Renders and compares on the control node. Module owned_files writes on the host."""

    # If no file differs, the host needs no temporary directory.
    TRANSFERS_FILES = False
    _supports_check_mode = True
    _supports_diff = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> dict[str, t.Any]:
        super().run(tmp, task_vars or {})
        _validation, given = self.validate_argument_spec({"files": FILES})
        try:
            wanted = [self._wanted(entry, task_vars or {}) for entry in given["files"]]
        except AnsibleError as error:
            return {"failed": True, **InputError(str(error)).as_result()}
        # Only a task that notifies or registers can cause a restart.
        kept = unapplied.lists_of(task_vars or {}) if self._task.notify or self._task.register else None
        try:
            told = ask(self, look(wanted) + (f"; echo; cat {kept.applied}" if kept else "")).stdout
            differ = differing(wanted, told)
            if kept and differ and not self._task.check_mode:
                unapplied.add(self, kept, (one.dest for one in differ))
        except ResilienceError as error:
            return {"failed": True, **error.as_result()}
        new = [one for one in differ if self._task.check_mode and not exists(one, told)]
        done = self._placed([one for one in differ if one not in new], task_vars or {})
        if done.get("failed"):
            return done
        changed = [one.dest for one in new] + done["changed_files"]
        changed += [one.dest for one in wanted if one.dest in unapplied.listed(told) - set(changed)]
        if self._task.diff and self._task.no_log:
            for dest in changed:
                Display().display(HIDDEN.format(host=(task_vars or {}).get("inventory_hostname"), dest=dest))
        revised = [one.dest for one in differ if one.dest in changed and is_revised(one, told)]
        earlier = (task_vars or {}).get("ansible_facts", {}).get("resilience_revised", [])
        facts = {"resilience_differs": True, "resilience_revised": sorted({*earlier, *revised})}
        differs = {"ansible_facts": facts} if changed and self._task.check_mode else {}
        return {
            **differs,
            "changed": bool(changed),
            "changed_files": [one.dest for one in wanted if one.dest in changed],
            "diff": [shortened(one) for one in (*map(planned, new), *done["diff"])],
        }

    def _wanted(self, entry: dict[str, t.Any], variables: dict[str, t.Any]) -> Wanted:
        """:raises AnsibleError: the source is missing, or cannot be rendered."""
        content: bytes | None = None
        if entry["template"] is not None:
            lookup = lookup_loader.get("ansible.builtin.template", loader=self._loader, templar=self._templar)
            content = str(lookup.run([entry["template"]], variables=variables, template_vars=entry["vars"])[0]).encode()
        elif entry["copy"] is not None:
            content = Path(self._find_needle("files", entry["copy"])).read_bytes()
        elif entry["program"] is not None:
            content = pack(Path(self._find_needle("files", entry["program"])).read_bytes())
        elif entry["content"] is not None:
            text = entry["content"]
            # As the module copy does.
            content = (text if isinstance(text, str) else json.dumps(text)).encode()
        given = {name: entry[name] for name in ("dest", "owner", "group", "mode", "validate")}
        return Wanted(content=content, **given)

    def _placed(self, files: t.Sequence[Wanted], variables: dict[str, t.Any]) -> dict[str, t.Any]:
        """Write the files on the host, and return the result of module owned_files."""
        if not files:
            return {"changed_files": [], "diff": []}
        arguments = {"files": [one.as_argument() for one in files]}
        modes = {"check_mode": bool(self._task.check_mode), "diff": bool(self._task.diff)}
        if answer := piped.call(self, PROGRAM, arguments | modes, variables):
            answer = {name: answer[name] for name in ANSWER if name in answer}
        else:
            answer = self._execute_module("fraiseql.resilience.owned_files", arguments, task_vars=variables)
            # The call without an answer may have written the files. Their handlers must run all the same.
            if piped.is_possible(self) and not self._task.check_mode:
                answer |= {"changed": True, "changed_files": [one.dest for one in files]}
        return advice.completed(answer, variables)

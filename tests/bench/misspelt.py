# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Change one letter of each declared variable, and count the names that a real run refuses."""

from __future__ import annotations

import json
import secrets
import string
import subprocess

from rounds import Bench

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inputs import declared

FIGURE = "misspelt_inputs_refused"


def refused(bench: Bench) -> dict[str, float]:
    """Each wrong name must be refused on the command line, and in the inventory."""
    wrong = {misspelt(name): "1" for name in declared().options}
    inventory = bench.folder / "misspelt.json"
    inventory.write_text(json.dumps({"orders": {"hosts": {"db1": wrong}}}), encoding="utf-8")
    run = ["ansible-playbook", "fraiseql.resilience.restore", "-e", "resilience_cluster=orders", "--check"]
    ended = [
        subprocess.run([*run, *more], capture_output=True, text=True, check=False)
        for more in (["-e", json.dumps(wrong)], ["-i", str(inventory)])
    ]
    said = [one.stderr if one.returncode and "TASK [" not in one.stdout else "" for one in ended]
    return {FIGURE: sum(all(f" {name} is not known" in text for text in said) for name in wrong)}


def total(_bench: Bench) -> dict[str, float]:
    return {FIGURE: len(declared().options)}


def misspelt(name: str) -> str:
    place = secrets.randbelow(len(name))
    return name[:place] + secrets.choice(string.ascii_lowercase.replace(name[place], "")) + name[place + 1 :]

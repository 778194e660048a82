# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Converts Patroni's YAML in a process of its own: modules may not import PyYAML, which Patroni's package installs."""

from __future__ import annotations

import json
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner

SECONDS = 30.0
AS_JSON = "import json, sys, yaml; json.dump(dict(yaml.safe_load(sys.stdin) or {}), sys.stdout, default=str)"
AS_YAML = "import json, sys, yaml; yaml.safe_dump(json.load(sys.stdin), sys.stdout, sort_keys=False)"


def load(text: str, run: Runner) -> dict[str, t.Any]:
    """The mapping in a YAML text; empty for an empty text.

    :raises CommandError: the text is no mapping in YAML.
    """
    return dict(json.loads(run(["/usr/bin/python3", "-Ic", AS_JSON], timeout=SECONDS, stdin=text).stdout))


def dump(config: t.Mapping[str, t.Any], run: Runner) -> str:
    """The YAML text of a mapping, with its keys in their order."""
    return run(["/usr/bin/python3", "-Ic", AS_YAML], timeout=SECONDS, stdin=json.dumps(config)).stdout

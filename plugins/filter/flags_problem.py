# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks feature flags before an application reads them."""

from __future__ import annotations

DOCUMENTATION = r"""
name: flags_problem
short_description: Find the first error in a file of feature flags
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Checks each flag of a file in flagd's format. flagd itself finds a missing variant only when an application asks for
    the flag.
  - Then resolves each flag with the Python package C(openfeature-flagd-core), which the control node needs. This also
    finds operators that do not exist in each part of the targeting.
  - Returns the first error with the name of its flag, or an empty text.
positional: _input
options:
  _input:
    description: The text of the file.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Require valid feature flags
  ansible.builtin.assert:
    that: lookup('ansible.builtin.file', 'flags.json') | fraiseql.resilience.flags_problem | length == 0
"""

RETURN = r"""
_value:
  description: The error, or an empty text.
  type: str
  sample: "flag new_checkout: the default variant 'of' does not exist. Possible: on, off"
"""

import json
import logging
import re
import typing as t

from ansible.errors import AnsibleFilterError

#: The begin of a flag in a text that is no valid JSON.
FLAG = re.compile(r'"([^"]+)"\s*:\s*\{\s*"(?:state|variants|defaultVariant|targeting|metadata)"')


class Invalid(ValueError):
    """Python would read this text, but other programs would refuse it, or silently use only a part of it."""


def flags_problem(text: str) -> str:
    try:
        document = json.loads(text, object_pairs_hook=_once, parse_constant=_no_number)
    except json.JSONDecodeError as error:
        begun = FLAG.findall(text[: error.pos])
        flag = f"flag {begun[-1]}: " if begun else ""
        return f"{flag}invalid JSON at line {error.lineno}, column {error.colno}: {error.msg}"
    except Invalid as error:
        return str(error)
    flags = document.get("flags") if isinstance(document, dict) else None
    if not isinstance(flags, dict):
        return 'the file has no object "flags"'
    shared = document.get("$evaluators", {})
    if not isinstance(shared, dict):
        return '"$evaluators" is not an object'
    found = (f"flag {name}: {problem}" for name, flag in flags.items() if (problem := _problem(flag, shared)))
    return next(found, "") or _unresolved(document)


def _no_number(word: str) -> t.NoReturn:
    raise Invalid(f"{word} is not valid in JSON")


def _once(pairs: list[tuple[str, t.Any]]) -> dict[str, t.Any]:
    found = dict(pairs)
    if len(found) < len(pairs):
        names = [name for name, _value in pairs]
        raise Invalid(f"{next(name for name in names if names.count(name) > 1)} occurs twice")
    return found


def _problem(flag: t.Any, shared: dict[str, t.Any]) -> str:
    """What is wrong with one flag; empty if it is valid."""
    if not isinstance(flag, dict) or flag.get("state") not in ("ENABLED", "DISABLED"):
        return "state must be ENABLED or DISABLED"
    variants = flag.get("variants")
    if not isinstance(variants, dict) or not variants:
        return "it has no variants"
    if len({{int: float}.get(kind, kind) for kind in map(type, variants.values())}) > 1:
        return f"its variants have values of different types: {json.dumps(variants)}"
    if not isinstance(flag.get("defaultVariant"), str):
        return "defaultVariant is missing"
    possible = f"Possible: {', '.join(variants)}"
    if flag["defaultVariant"] not in variants:
        return f"the default variant '{flag['defaultVariant']}' does not exist. {possible}"
    unknown = [name for name in _chosen(flag.get("targeting"), shared) if name not in variants]
    return f"targeting chooses the variant '{unknown[0]}', which does not exist. {possible}" if unknown else ""


def _unresolved(document: dict[str, t.Any]) -> str:
    """The first flag that flagd's own code cannot resolve; empty if it resolves all of them."""
    try:
        from openfeature.contrib.tools.flagd.core import FlagdCore
        from openfeature.exception import OpenFeatureError, ParseError
    except ImportError as error:
        raise AnsibleFilterError(
            f"Feature flags cannot be checked: {error}. Next: pip install openfeature-flagd-core."
        ) from error
    # flagd writes warnings about rules that need attributes of a user, because there is no user here.
    logging.getLogger("openfeature.contrib").addHandler(logging.NullHandler())
    flagd = FlagdCore()
    for name, flag in document["flags"].items():
        # flagd reads only the parts of a rule that it needs for an answer, so each part is also resolved alone.
        parts = [*_operations(flag.get("targeting")), flag.get("targeting")]
        for part in parts:
            alone = {name: {**flag, "state": "ENABLED", "targeting": part}}
            try:
                flagd.set_flags(json.dumps({**document, "flags": alone}))
            except ParseError as error:
                why = str(error) or "possible keys: state, variants, defaultVariant, targeting, metadata"
                return f"flag {name}: flagd cannot read it: {why}"
            try:
                flagd.resolve_object_value(name, {})
            except ParseError:
                return f"flag {name}: flagd does not know the operator in {json.dumps(part)}"
            except (OpenFeatureError, ArithmeticError, AttributeError, LookupError, TypeError, ValueError):
                # A part alone has no variant as its result, and some rules fail without a user's attributes.
                continue
    return ""


def _operations(rule: t.Any) -> t.Iterator[dict[str, t.Any]]:
    """The operations within a targeting rule, innermost first."""
    if isinstance(rule, (dict, list)):
        for part in rule.values() if isinstance(rule, dict) else rule:
            yield from _operations(part)
    if isinstance(rule, dict) and len(rule) == 1:
        yield rule


def _chosen(rule: t.Any, shared: dict[str, t.Any]) -> t.Iterator[str]:
    """The variants that a targeting rule names as its results. ``shared``: the rules that ``$ref`` can name."""
    if isinstance(rule, str):
        yield rule
    elif isinstance(rule, dict):
        if "$ref" in rule:
            # A shared rule cannot name another one.
            yield from _chosen(shared.get(str(rule["$ref"])), {})
        branches, shares = rule.get("if"), rule.get("fractional")
        if isinstance(branches, list):
            # Condition, result, condition, result, …, result of "else".
            for result in branches[1::2] + (branches[-1:] if len(branches) % 2 else []):
                yield from _chosen(result, shared)
        if isinstance(shares, list):
            yield from (share[0] for share in shares if isinstance(share, list) and share and isinstance(share[0], str))


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[[str], str]]:
        return {"flags_problem": flags_problem}

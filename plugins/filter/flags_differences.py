# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the feature flags that a service uses with their file."""

from __future__ import annotations

DOCUMENTATION = r"""
name: flags_differences
short_description: Find feature flags whose value in a service differs from their file
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Resolves each flag of a file in flagd's format with the Python package C(openfeature-flagd-core), and compares the
    value with the answer of a service.
  - A flag that is disabled, or not in the file, must have no value in the service.
positional: answer, context
options:
  _input:
    description: The text of a file in which P(fraiseql.resilience.flags_problem#filter) finds no error.
    type: str
    required: true
  answer:
    description: The service's answer to a bulk evaluation of the OpenFeature Remote Evaluation Protocol (OFREP).
    type: raw
    required: true
  context:
    description: The attributes of the user for whom the service has resolved the flags.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Require that the service uses the new feature flags
  ansible.builtin.assert:
    that: lookup('ansible.builtin.file', 'flags.json') | fraiseql.resilience.flags_differences(answer.json, {}) == []
"""

RETURN = r"""
_value:
  description: A text for each flag that differs.
  type: list
  elements: str
  sample: ["flag new_checkout is false in the service, but true in the file"]
"""

import json
import typing as t


def flags_differences(text: str, answer: t.Any, context: dict[str, t.Any]) -> list[str]:
    flags = answer.get("flags") if isinstance(answer, dict) else None
    if not isinstance(flags, list) or not all(isinstance(one, dict) and "key" in one for one in flags):
        return ['the answer has no list "flags" with a "key" in each entry']
    used = {one["key"]: one.get("value") for one in flags if one.get("reason") != "DISABLED"}
    wanted = dict(_resolved(json.loads(text), context))
    return [
        f"flag {name} is {_shown(used.get(name))} in the service, but {_shown(wanted.get(name))} in the file"
        for name in sorted({*used, *wanted})
        if used.get(name) != wanted.get(name)
    ]


def _resolved(document: dict[str, t.Any], context: dict[str, t.Any]) -> t.Iterator[tuple[str, t.Any]]:
    """Name and value of each flag that has a value for this user."""
    from openfeature.contrib.tools.flagd.core import FlagdCore
    from openfeature.evaluation_context import EvaluationContext
    from openfeature.exception import OpenFeatureError

    flagd, user = FlagdCore(), EvaluationContext(context.get("targetingKey"), dict(context))
    for name, flag in document["flags"].items():
        # flagd has one function for each type of value. With names as values, the function for texts fits every flag.
        named = {**flag, "variants": {variant: variant for variant in flag["variants"]}}
        flagd.set_flags(json.dumps({**document, "flags": {name: named}}))
        try:
            variant = flagd.resolve_string_value(name, "", user).variant
        except (OpenFeatureError, ArithmeticError, AttributeError, LookupError, TypeError, ValueError):
            # The rule needs an attribute that this user does not have.
            continue
        yield name, flag["variants"].get(variant)


def _shown(value: t.Any) -> str:
    return "without a value" if value is None else json.dumps(value)


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., list[str]]]:
        return {"flags_differences": flags_differences}

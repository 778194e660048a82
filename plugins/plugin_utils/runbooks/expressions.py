# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tests with which a playbook makes a decision by itself: Jinja expressions over ``steps``. Control node only."""

from __future__ import annotations

import contextlib
import itertools
import typing as t
from collections.abc import Collection, Iterator, Mapping

import jinja2
import jinja2.sandbox
from ansible.plugins.test.core import TestModule as AnsibleTests
from jinja2 import nodes

from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import OUTCOMES
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.known import Expression

#: Fields of a step that a test can use.
ATTRIBUTES = ("outcome", "said", "codes")
#: Ansible's own tests for texts.
_TEXT_TESTS = ("match", "search", "regex")
#: Output of steps that have found no fact: nothing, or only a hyphen.
_NO_FACT: t.Final = ((), ("-",))


def read(text: str) -> Expression:
    """The steps that a test names, and why the test cannot be evaluated, if so."""
    try:
        # Parse the test in brackets, as Jinja compiles it. An incomplete expression fails then.
        tree = _environment().parse("{{ (" + text + ") }}")
        _environment().compile_expression(text)
    except jinja2.TemplateError as error:
        return Expression(wrong=f"the test is not a valid Jinja expression: {error.message}")
    looked_at = [node for node in tree.find_all(nodes.Getattr) if _is_steps(node.node)]
    steps, wrong = frozenset(node.attr for node in looked_at), next(_wrong(tree), "")
    return Expression(steps, wrong, factless=not wrong and _holds_without_fact(text, steps))


def holds(text: str, steps: Mapping[str, Mapping[str, t.Any]]) -> bool:
    """Whether a test is true.

    :param steps: by ID, each with ``outcome``, ``said`` and ``codes``. All are empty for a step that was not done yet.
    :raises jinja2.TemplateError: the test cannot be evaluated.
    """
    expression = _environment().compile_expression(text, undefined_to_none=False)
    return bool(expression(steps=steps))


def _holds_without_fact(text: str, steps: Collection[str]) -> bool:
    """Whether the test can be true although no step has found a fact."""
    for outcomes in itertools.product(OUTCOMES, repeat=len(steps)):
        for said in _NO_FACT:
            known = {
                step: {"outcome": one, "said": [*said], "codes": []} for step, one in zip(steps, outcomes, strict=True)
            }
            with contextlib.suppress(jinja2.TemplateError):
                if holds(text, known):
                    return True
    return False


def _environment() -> jinja2.Environment:
    environment = jinja2.sandbox.SandboxedEnvironment(undefined=jinja2.StrictUndefined, autoescape=False)
    known = AnsibleTests().tests()
    environment.tests.update({name: known[name] for name in _TEXT_TESTS})
    return environment


def _is_steps(node: nodes.Node) -> bool:
    return isinstance(node, nodes.Name) and node.name == "steps"


def _wrong(tree: nodes.Template) -> Iterator[str]:
    for name in tree.find_all(nodes.Name):
        if name.name != "steps" and name.ctx == "load":
            yield f"the test uses {name.name}, but only steps is defined"
    for node in tree.find_all(nodes.Getattr):
        if isinstance(node.node, nodes.Getattr) and _is_steps(node.node.node) and node.attr not in ATTRIBUTES:
            yield f"the test reads {node.attr} of a step, but a step has only {', '.join(ATTRIBUTES)}"
    for comparison in tree.find_all(nodes.Compare):
        yield from _never(comparison)


def _never(comparison: nodes.Compare) -> Iterator[str]:
    """Comparisons of an outcome with a word that is not an outcome."""
    if isinstance(comparison.expr, nodes.Getattr) and comparison.expr.attr == "outcome":
        for operand in comparison.ops:
            for word in [operand.expr, *operand.expr.find_all(nodes.Const)]:
                if isinstance(word, nodes.Const) and word.value not in OUTCOMES:
                    yield f"{word.value!r} is not an outcome; possible outcomes are {', '.join(OUTCOMES)}"

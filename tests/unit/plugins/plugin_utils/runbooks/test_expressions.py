# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The test of a decision is checked in advance, and evaluated with the results of earlier steps."""

from __future__ import annotations

import jinja2
import pytest

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import expressions

STEPS = {
    "look": {"outcome": "failure", "said": ["pg-a1: connection refused"]},
    "plan": {"outcome": "", "said": []},
}


@pytest.mark.parametrize(
    ("text", "holds"),
    [
        ("steps.look.outcome == 'failure'", True),
        ("steps.look.outcome != 'success' and steps.plan.outcome != 'failure'", True),
        ("steps.plan.outcome == 'success'", False),
        ("steps.look.said | select('search', 're.used') | list | length > 0", True),
        ("'refused' in steps.look.said | join", True),
        ("steps.plan.said", False),
    ],
)
def test_an_expression_is_true_or_false(text: str, holds: bool) -> None:
    found = expressions.read(text)
    assert not found.wrong and found.steps <= set(STEPS)
    assert expressions.holds(text, STEPS) is holds


@pytest.mark.parametrize(
    ("text", "wrong"),
    [
        ("steps.look.outcome ==", "the test is not a valid Jinja expression"),
        ("true) }}{{ (true", "the test is not a valid Jinja expression"),
        ("steps.look.said | frobnicate", "No filter named 'frobnicate'"),
        ("look.outcome == 'failure'", "the test uses look, but only steps is defined"),
        (
            "steps.look.verdict == 'failed'",
            "the test reads verdict of a step, but a step has only outcome, said, codes",
        ),
        (
            "steps.look.outcome in ['failure', 'unknow']",
            "'unknow' is not an outcome; possible outcomes are success, failure, unknown",
        ),
    ],
)
def test_an_invalid_expression_is_found_in_advance(text: str, wrong: str) -> None:
    assert wrong in expressions.read(text).wrong


def test_an_expression_without_its_data_has_no_result() -> None:
    with pytest.raises(jinja2.TemplateError):
        expressions.holds("steps.attic.outcome == 'failure'", STEPS)
    with pytest.raises(jinja2.TemplateError):
        expressions.holds("steps.look.said.__class__.__mro__", STEPS)

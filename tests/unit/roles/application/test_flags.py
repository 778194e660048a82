# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Feature flags: each error is found before an application reads the file, and names its flag."""

from __future__ import annotations

import json
import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.filter.flags_differences import flags_differences
from ansible_collections.fraiseql.resilience.plugins.filter.flags_problem import flags_problem

GOOD: dict[str, t.Any] = {
    "state": "ENABLED",
    "variants": {"on": True, "off": False},
    "defaultVariant": "off",
    "targeting": {"if": [{"ends_with": [{"var": "email"}, "@example.org"]}, "on", None]},
}


def problem(**changed: t.Any) -> str:
    flag = {name: value for name, value in {**GOOD, **changed}.items() if value is not ...}
    return flags_problem(json.dumps({"flags": {"search": GOOD, "checkout": flag}}))


def test_valid_flags_have_no_problem() -> None:
    assert problem() == ""
    assert problem(targeting={"fractional": [{"var": "email"}, ["on", 10], ["off", 90]]}) == ""
    staff = {"if": [{"in": [{"var": "group"}, ["staff"]]}, "on", None]}
    flags = {"search": {**GOOD, "targeting": {"$ref": "staff"}}}
    assert flags_problem(json.dumps({"flags": flags, "$evaluators": {"staff": staff}})) == ""


@pytest.mark.parametrize(
    "rule", [{"/": [1, {"var": "age"}]}, {"sem_ver": [{"var": "version"}, ">=", "1.2.0"]}, {">": [{"var": "age"}, 18]}]
)
def test_rules_that_need_attributes_of_a_user_are_valid(rule: t.Any, capfd: pytest.CaptureFixture[str]) -> None:
    assert problem(targeting={"if": [rule, "on", "off"]}) == ""
    assert capfd.readouterr() == ("", "")


@pytest.mark.parametrize(
    ("changed", "told"),
    [
        ({"defaultVariant": ...}, "defaultVariant is missing"),
        ({"defaultVariant": "of"}, "the default variant 'of' does not exist. Possible: on, off"),
        ({"state": "enabled"}, "state must be ENABLED or DISABLED"),
        ({"variants": {}}, "it has no variants"),
        ({"variants": {"on": True, "off": "false"}}, "its variants have values of different types"),
        ({"targetting": {}}, "flagd cannot read it"),
        ({"metadata": 3}, "flagd cannot read it"),
        ({"targeting": {"if": [True, "on", True, {"if": [True, "no"]}]}}, "targeting chooses the variant 'no'"),
        ({"targeting": {"if": [True, "on", "no"]}}, "targeting chooses the variant 'no'"),
        ({"targeting": {"fractional": [["on", 10], ["no", 90]]}}, "targeting chooses the variant 'no'"),
        ({"targeting": {"$ref": "staff"}}, 'flagd does not know the operator in {"$ref": "staff"}'),
        (
            {"targeting": {"if": [False, "on", {"end_with": ["a", "b"]}, "on"]}},
            'flagd does not know the operator in {"end_with": ["a", "b"]}',
        ),
    ],
)
def test_an_invalid_flag_is_named(changed: dict[str, t.Any], told: str) -> None:
    assert problem(**changed).startswith(f"flag checkout: {told}")


def test_a_shared_rule_must_choose_variants_that_exist() -> None:
    flags = {"search": {**GOOD, "targeting": {"$ref": "staff"}}}
    text = json.dumps({"flags": flags, "$evaluators": {"staff": {"if": [{"var": "staff"}, "no", None]}}})
    assert flags_problem(text).startswith("flag search: targeting chooses the variant 'no'")


def test_numbers_are_one_type_and_must_be_valid_json() -> None:
    assert problem(variants={"on": 1, "off": 0.5}) == ""
    assert problem(variants={"on": 1, "off": float("nan")}) == "NaN is not valid in JSON"


def test_invalid_json_is_refused_with_its_line_and_flag() -> None:
    text = json.dumps({"flags": {"search": GOOD, "checkout": GOOD, "later": GOOD}}, indent=1)
    broken = text.replace('"checkout": {\n   "state": "ENABLED",', '"checkout": {\n   "state": "ENABLED"')
    assert flags_problem(broken).startswith("flag checkout: invalid JSON at line 27, column 4: Expecting ','")
    assert flags_problem("{").startswith("invalid JSON at line 1")
    assert flags_problem("[]") == flags_problem('{"flags": []}') == 'the file has no object "flags"'


def test_a_flag_that_is_there_twice_is_refused() -> None:
    """Programs would silently use one of the two."""
    assert flags_problem('{"flags": {"a": {}, "b": {}, "b": {}}}') == "b occurs twice"


@pytest.mark.parametrize(
    ("state", "email", "used", "told"),
    [
        ("ENABLED", "a@example.com", {"search": False}, ""),
        ("ENABLED", "a@example.org", {"search": True}, ""),
        ("ENABLED", "a@example.org", {"search": False}, "flag search is false in the service, but true in the file"),
        ("ENABLED", "", {}, "flag search is without a value in the service, but false in the file"),
        ("DISABLED", "", {}, ""),
        ("DISABLED", "", {"search": False}, "flag search is false in the service, but without a value in the file"),
        ("DISABLED", "", {"old": 3}, "flag old is 3 in the service, but without a value in the file"),
    ],
)
def test_the_values_of_a_service_are_compared(state: str, email: str, used: dict[str, t.Any], told: str) -> None:
    text = json.dumps({"flags": {"search": {**GOOD, "state": state}}})
    answer = {"flags": [{"key": name, "value": value} for name, value in used.items()]}
    assert "".join(flags_differences(text, answer, {"email": email})) == told


@pytest.mark.parametrize("answer", [None, {"flags": {}}, {"flags": ["search"]}])
def test_an_answer_of_another_protocol_is_a_difference(answer: t.Any) -> None:
    assert flags_differences('{"flags": {}}', answer, {})

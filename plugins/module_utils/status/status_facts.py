# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read everything that a status needs from one host, with the options of the module status_info."""

from __future__ import annotations

import contextlib
import math
import time
import typing as t
from collections.abc import Iterator
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed, Runner, run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import copies
from ansible_collections.fraiseql.resilience.plugins.module_utils.health import client_write_options

Result = dict[str, t.Any]
#: The fields of a result, besides the evidence in ``folders``.
PARTS: t.Final = ("writes", "cluster", "window", "forecast", "problems")
#: A repository that has not answered by then does not delay the status.
ANSWER_SECONDS: t.Final = 20.0
#: Longer than an election of etcd.
ETCD_SECONDS: t.Final = 5.0


def argument_spec() -> Result:
    return {
        **client_write_options.argument_spec(),
        "function": {"type": "list", "elements": "str", "required": True, "choices": ["observer", "repository"]},
        "cluster": {"type": "str", "required": True},
        "stanza": {"type": "str"},
        "objectives": {"type": "dict", "default": {}},
        "repository_within": {"type": "float"},
        "evidence": {"type": "path", "default": "evidence"},
        "copies": {"type": "path"},
        "known": {"type": "list", "elements": "str", "default": []},
    }


# A host compiles each import at each start. So each function imports only what its hosts need.
def of_observer(params: Result) -> Iterator[tuple[str, Result]]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import members_facts, patroni, state_facts
    from ansible_collections.fraiseql.resilience.plugins.module_utils.health import client_write_facts
    from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import witness

    yield "writes", client_write_facts.look_as_asked(params, run)
    facts = members_facts.read_descriptor(params["descriptor"])
    cluster = state_facts.as_result(facts, *state_facts.read(facts, state_facts.TIMEOUT, run))
    # No hazard of the cluster: a recovery must go on while etcd lacks one host.
    cluster["etcd_problems"] = patroni.etcd_problems(facts, timeout=ETCD_SECONDS)
    cluster["etcd_lost"] = bool(patroni_rules.etcd_hazards(facts.get("etcd", []), cluster["etcd_problems"] or {}))
    cluster["fencers"] = {
        one["name"]: witness.ask(one["address"], one["port"], state_facts.TIMEOUT)
        for one in facts.get("fast_failover", [])
    }
    yield "cluster", cluster | {"across_regions": facts.get("across_regions", False)}


def of_repository(params: Result) -> Iterator[tuple[str, Result]]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import asked_forecast
    from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import asked_window, lost_repository

    given = {"stanza": params["stanza"] or params["cluster"]}
    asked = given | {"answer_within": ANSWER_SECONDS}
    window = asked_window.act(defaults(asked_window.argument_spec()) | asked, run_until(params["deadline"]))
    yield "window", window | {"has_two_keys": lost_repository.has_two_keys(asked_window.configuration())}
    given |= {"objectives": params["objectives"], "windows": window["windows"]}
    yield "forecast", asked_forecast.act(defaults(asked_forecast.argument_spec()) | given, time.time())


def run_until(deadline: float) -> Runner:
    """Run programs, but end each at this time of the monotonic clock."""

    def run_in_time(argv: t.Sequence[str], *, timeout: float, **options: t.Any) -> Completed:
        return run(argv, timeout=min(timeout, max(0.1, deadline - time.monotonic())), **options)

    return run_in_time


def defaults(spec: Result) -> Result:
    return {name: option.get("default") for name, option in spec.items()}


@contextlib.contextmanager
def noted(problems: list[str], what: str) -> Iterator[None]:
    """Note the error of the block. A damaged file must not hide the parts that were read."""
    try:
        yield
    except ResilienceError as error:
        problems.append(f"{what}: {error.as_result()['msg']}")
    except (OSError, ValueError, LookupError, TypeError) as error:
        problems.append(f"{what}: {error!r}")


def act(params: Result) -> Result:
    found: Result = {"problems": []}
    params = {**params, "deadline": time.monotonic() + (params["repository_within"] or math.inf)}
    for function in params["function"]:
        read = of_observer if function == "observer" else of_repository
        with noted(found["problems"], "the status is incomplete"):
            found.update(read(params))
    if params["copies"]:
        with noted(found["problems"], "the evidence was not read"):
            found["folders"] = copies.missing(Path(params["copies"]), params["cluster"], ["drill"], params["known"])
    return found

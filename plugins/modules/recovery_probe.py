#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module recovery_probe; module_utils/probe/control.py runs the probe, and probe/account_rules.py judges its ledger."""

from __future__ import annotations

DOCUMENTATION = r"""
module: recovery_probe
short_description: Commit rows as a client does, and check that none is lost
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Runs on an observer that role P(fraiseql.resilience.observer#role) has set up.
  - The probe is a service with several clients. Each client commits one row per O(interval_seconds) through the
    gateway, and writes the outcome to disk before its next attempt.
  - Fields that end in C(_ns) are times of the observer's monotonic clock, in nanoseconds. Durations are in seconds,
    with the resolution O(interval_seconds).
  - The probe stops by itself after O(max_seconds), even if the playbook was interrupted.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
options:
  state:
    description:
      - V(prepared) creates the probe's schema and tables through the gateway.
      - V(started) starts a new run, and returns when every client has an acknowledged commit. If the probe already runs
        with the same settings, nothing changes.
      - V(reconnected) lets the clients of the running probe log in with the present login of O(descriptor). Each client
        ends its transaction before.
      - V(outage_awaited) waits until the probe has detected an outage (T3).
      - V(recovered_awaited) waits until every client has acknowledged commits again (T8). It also returns if there was
        no outage.
      - V(reported) only returns the status of the probe.
      - V(stopped) ends the run.
      - V(collected) ends the run, reads the rows from the primary, and compares them with the probe's ledger.
    type: str
    choices: [prepared, started, reconnected, outage_awaited, recovered_awaited, reported, stopped, collected]
    default: reported
  name:
    description: Name of the probe. Several probes can run at the same time.
    type: str
    default: probe
  descriptor:
    description: JSON file that describes this observer. Role P(fraiseql.resilience.observer#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/observer.json
  clients:
    description: Number of clients, for O(state=started).
    type: int
    default: 4
  interval_seconds:
    description: >-
      Seconds from the beginning of one attempt of a client to the beginning of its next one, for O(state=started).
    type: float
    default: 0.05
    aliases: [interval]
  attempt_deadline_seconds:
    description: Seconds after which an attempt that hangs is ended by killing its client, for O(state=started).
    type: float
    default: 3.0
  detect_after_seconds:
    description:
      - Seconds without any acknowledged commit after which the probe declares an outage, for O(state=started). At least
        three attempts must have failed or hang.
      - The probe declares an outage at once if every client was refused five times in a row.
    type: float
    default: 1.0
  max_seconds:
    description: >-
      Seconds after which the run ends by itself, for O(state=started). The ledger of such a run proves nothing.
    type: float
    default: 7200.0
  api:
    description:
      - Requests to the application, for O(state=started). The probe sends each of them every 100 ms, as users of the
        API do.
      - They do not count for the verdict. Their result is RV(api).
    type: list
    elements: dict
    default: []
    suboptions:
      url:
        description: Web address. Evidence contains it without its query.
        type: str
        required: true
      body:
        description: JSON to send with POST, for example a GraphQL query. If it is empty, the request is a GET.
        type: dict
        default: {}
  timeout:
    description: Seconds to wait at most for the result of O(state).
    type: float
    default: 30.0
  since_ns:
    description:
      - Only outages that were detected after this time count, for O(state=outage_awaited) and
        O(state=recovered_awaited). Use RV(clock.monotonic_ns) of a task before the fault.
      - By default, an outage counts if it is not over when the task begins, or begins later.
    type: int
  cut:
    description:
      - Where a restore to a point in time ended, for O(state=collected).
      - Rows before this point must exist. Rows after it were discarded on purpose, and must not exist.
    type: dict
    suboptions:
      lsn:
        description: WAL position (LSN) where the recovery stopped.
        type: str
        required: true
      timeline:
        description: Number of the timeline that O(cut.lsn) belongs to. This is the timeline before the restore.
        type: int
        required: true
      inclusive:
        description: Value of C(recovery_target_inclusive) in that recovery.
        type: bool
        default: true
      new_timeline:
        description:
          - Number of the timeline that the restore began.
          - Rows of the timelines between O(cut.timeline) and this one were committed after the cut.
          - Without it, such rows count as lost.
        type: int
  read_from:
    description: >-
      Name of the member from which to read the rows, for O(state=collected). By default, they are read through the
      gateway.
    type: str
attributes:
  idempotent:
    support: partial
    details: With O(state=collected), a second run judges the same ledger again and changes nothing.
seealso:
  - module: fraiseql.resilience.recovery_objectives_info
  - module: fraiseql.resilience.recovery_marker
"""

EXAMPLES = r"""
- name: Start the clients
  fraiseql.resilience.recovery_probe:
    state: started
    name: drill
  register: probe_started

- name: Wait until the outage is detected
  fraiseql.resilience.recovery_probe:
    state: outage_awaited
    name: drill
    since_ns: "{{ probe_started.clock.monotonic_ns }}"
    timeout: 60
  register: detected

- name: Wait until all clients commit again
  fraiseql.resilience.recovery_probe:
    state: recovered_awaited
    name: drill
    since_ns: "{{ probe_started.clock.monotonic_ns }}"
    timeout: 120

- name: Compare the acknowledged rows with the rows on the primary
  fraiseql.resilience.recovery_probe:
    state: collected
    name: drill
  register: collected

- name: Compare the rows after a restore to a point in time
  fraiseql.resilience.recovery_probe:
    state: collected
    name: drill
    cut:
      lsn: 0/5000148
      timeline: 3
"""

RETURN = r"""
active:
  description: Whether the probe runs now.
  returned: always
  type: bool
clock:
  description: The observer's clocks at the end of the task.
  returned: always
  type: dict
  contains:
    monotonic_ns:
      description: The monotonic clock in nanoseconds.
      returned: always
      type: int
    boot_id:
      description: ID of the boot since which this clock counts.
      returned: always
      type: str
    utc:
      description: The wall clock, only as a label.
      returned: always
      type: str
status:
  description: Last status that the probe wrote, with C(run), C(outcomes), C(last_error), C(outages) and more.
  returned: if there was ever a run since the observer booted
  type: dict
ledger:
  description: Path of the ledger of the newest run, on the observer.
  returned: if there was ever a run
  type: str
outage:
  description: >-
    The outage, with its times. C(t1_ns) is the last acknowledged commit before it, C(t2_ns) the first failed attempt,
    C(t3_ns) the detection by C(rule), C(t7_ns) the first acknowledged commit after it. At C(t8_ns), every client
    commits again.
  returned: for outage_awaited and recovered_awaited
  type: dict
lost_rows:
  description: Path of a file on the observer with all lost rows, one line of JSON for each.
  returned: for collected, if rows are lost
  type: str
probe:
  description:
    - Summary of the ledger, as input for M(fraiseql.resilience.recovery_objectives_info). It has C(run),
      C(interval_seconds), C(clients), C(outcomes), C(gaps), C(longest_stall_seconds), C(rows), C(rpo) and C(sets).
    - C(rpo) is the loss, as C(transactions), C(seconds) and C(wal_bytes).
    - C(sets) counts rows. C(lost) were acknowledged and do not exist. C(phantom) exist although they were refused or
      never tried. C(hole) are lost although a later row of the same client exists. C(in_doubt) got no answer.
    - After a restore to O(cut), C(discarded) are later rows that do not exist, C(undead) are later rows that exist, and
      C(at_cut) cannot be placed before or after it.
  returned: for collected
  type: dict
api:
  description:
    - The outage as users of the application's API felt it, for each address of O(api).
    - C(seconds_without_answer) is the longest time that a user waited who repeated a request until it succeeded.
    - A request without an answer within 5 seconds has failed, and so has an answer with a GraphQL error.
  returned: for collected, if requests were sent until the probe ended
  type: list
  elements: dict
api_ledger:
  description: Path of a file on the observer with all requests, one line of JSON for each.
  returned: with RV(api)
  type: str
checks:
  description: All checks, each with name, verdict and reason.
  returned: for collected
  type: list
  elements: dict
verdict:
  description: V(passed), V(failed) or V(unknown).
  returned: for collected
  type: str
"""

import contextlib
import typing as t
from functools import partial
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command, owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import monotonic_ns
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    InputError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe import account_rules, api_rules, rows_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.control import ProbeControl, clock_now
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.ledger_rules import Cut

#: Timeout in seconds to look for the probe's tables before it starts.
PREPARE_SECONDS = 5.0
RUN_OPTIONS = ("clients", "interval_seconds", "attempt_deadline_seconds", "detect_after_seconds", "max_seconds")


def argument_spec() -> dict[str, t.Any]:
    states = [
        "prepared", "started", "reconnected", "outage_awaited", "recovered_awaited", "reported", "stopped", "collected",
    ]  # fmt: skip
    return {
        "state": {"type": "str", "choices": states, "default": "reported"},
        "name": {"type": "str", "default": "probe"},
        "descriptor": {"type": "path", "default": rows_facts.DESCRIPTOR},
        "clients": {"type": "int", "default": 4},
        "interval_seconds": {"type": "float", "default": 0.05, "aliases": ["interval"]},
        "attempt_deadline_seconds": {"type": "float", "default": 3.0},
        "detect_after_seconds": {"type": "float", "default": 1.0},
        "max_seconds": {"type": "float", "default": 7200.0},
        "api": {
            "type": "list",
            "elements": "dict",
            "default": [],
            "options": {"url": {"type": "str", "required": True}, "body": {"type": "dict", "default": {}}},
        },
        "timeout": {"type": "float", "default": 30.0},
        "since_ns": {"type": "int"},
        "cut": {
            "type": "dict",
            "options": {
                "lsn": {"type": "str", "required": True},
                "timeline": {"type": "int", "required": True},
                "inclusive": {"type": "bool", "default": True},
                "new_timeline": {"type": "int"},
            },
        },
        "read_from": {"type": "str"},
    }


def prepared(module: AnsibleModule, observer: rows_facts.Observer) -> dict[str, t.Any]:
    made = rows_facts.prepare(
        command.run, observer.connection(), timeout=module.params["timeout"], check_mode=module.check_mode
    )
    return {"changed": made}


def started(module: AnsibleModule, control: ProbeControl, observer: rows_facts.Observer) -> dict[str, t.Any]:
    settings = {option: module.params[option] for option in RUN_OPTIONS}
    for option, value in settings.items():
        if value <= 0:
            raise InputError(f"{option} must be more than 0", given=value)
    if module.params["api"]:
        settings["api"] = module.params["api"]
    settings["connection"] = login(control, observer)
    # Restored data can lack the probe's tables. If no primary answers, the probe reports that.
    with contextlib.suppress(CommandError):
        rows_facts.prepare(command.run, observer.connection(), timeout=PREPARE_SECONDS, check_mode=module.check_mode)
    changed = control.start(settings, check_mode=module.check_mode, timeout=module.params["timeout"])
    return {"changed": changed}


def login(control: ProbeControl, observer: rows_facts.Observer) -> dict[str, t.Any]:
    return {**observer.connection(), "application_name": f"probe-{control.name}"}


def awaited(module: AnsibleModule, control: ProbeControl) -> dict[str, t.Any]:
    if module.check_mode:
        return {"changed": False, "outage": None}
    since_ns = module.params["since_ns"]
    wait = control.await_outage if module.params["state"] == "outage_awaited" else control.await_recovery
    since_ns = monotonic_ns() if since_ns is None else since_ns
    return {"changed": False, "outage": wait(since_ns=since_ns, timeout=module.params["timeout"])}


def collected(module: AnsibleModule, control: ProbeControl, observer: rows_facts.Observer) -> dict[str, t.Any]:
    cut = None
    if module.params["cut"] is not None:
        try:
            cut = Cut.of(module.params["cut"])
        except ValueError as error:
            raise InputError(
                f"the option 'cut' does not say where the restore ended: {error}",
                given=module.params["cut"],
                possible="the LSN where recovery stopped and its timeline, such as {lsn: 0/5000148, timeline: 3}",
            ) from error
    path = control.ledger_path()
    if path is None:
        raise InputError(
            f"this host has no probe named {control.name}",
            next_step="start the probe with the module recovery_probe and state=started",
        )
    connection = observer.connection(module.params["read_from"])
    changed = control.stop(check_mode=module.check_mode)
    if module.check_mode:
        return {"changed": changed}
    lost = control.lost_path(path)
    owned_files.remove(lost)
    answer = judged(path, connection, cut, module.params["timeout"], lost)
    if lost.exists():
        answer["lost_rows"] = str(lost)
    asked = path.with_name(f"{path.stem}-api.jsonl")
    if api := api_rules.felt((owned_files.read(asked) or "").splitlines()):
        answer.update(api=api, api_ledger=str(asked))
    return {"changed": changed, **answer}


def judged(path: Path, connection: dict[str, t.Any], cut: Cut | None, timeout: float, lost: Path) -> dict[str, t.Any]:
    """Compare the ledger with the rows. If the rows cannot be read, the verdict is unknown and the task does not fail.

    :raises UnknownError: the ledger cannot be read.
    """
    try:
        with owned_files.opened(path) as file:
            lines = file.read().decode(errors="replace").splitlines()
    except OSError as error:
        raise UnknownError(
            f"it is unknown whether acknowledged rows were lost: the probe's list of its commits cannot be read"
            f" ({path}: {error.strerror})",
            next_step="run the playbook status, which shows whether the cluster is healthy",
            next_playbook="status",
            changed=True,
        ) from error
    run_id = account_rules.run_of(lines)
    rows, why_unread = None, "the ledger does not name its run, so its rows cannot be found"
    if run_id is not None:
        try:
            rows = rows_facts.read_rows(command.run, connection, run_id, timeout=timeout)
        except ResilienceError as error:
            why_unread = f"the rows could not be read: {error.message}"
    keep = partial(owned_files.write, lost)
    return account_rules.account(lines, rows, cut=cut, why_unread=why_unread, keep_lost=keep)


def act(module: AnsibleModule) -> dict[str, t.Any]:
    state = module.params["state"]
    control = ProbeControl(module.params["name"], command.run)
    if state == "prepared":
        answer = prepared(module, rows_facts.Observer.read(module.params["descriptor"]))
    elif state == "started":
        answer = started(module, control, rows_facts.Observer.read(module.params["descriptor"]))
    elif state == "reconnected":
        connection = login(control, rows_facts.Observer.read(module.params["descriptor"]))
        answer = {"changed": control.log_in_anew(connection, check_mode=module.check_mode)}
    elif state == "collected":
        answer = collected(module, control, rows_facts.Observer.read(module.params["descriptor"]))
    elif state == "stopped":
        answer = {"changed": control.stop(check_mode=module.check_mode)}
    elif state == "reported":
        answer = {"changed": False}
    else:
        answer = awaited(module, control)
    ledger = control.ledger_path()
    told = {"status": control.status(), "ledger": None if ledger is None else str(ledger)}
    answer.update({key: value for key, value in told.items() if value is not None})
    return {**answer, "active": control.active(), "clock": clock_now()}


def main() -> None:
    command.set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**act(module))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

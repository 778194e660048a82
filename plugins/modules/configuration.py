#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module configuration; module_utils/configuration/pending.py keeps the old files."""

from __future__ import annotations

DOCUMENTATION = r"""
module: configuration
short_description: Change the configuration of a host so that it undoes itself unless confirmed
description:
  - V(armed) keeps a copy of the configuration files that this collection writes on the host, and starts a deadline.
    Then other tasks change the files.
  - At the deadline, or after a restart of the host, the host restores the old files and reloads its services. It needs
    neither the playbook nor the control node for that.
  - V(confirmed) ends this, and the change stays.
  - V(tried) and V(effective) check the host's configuration.
  - Role P(fraiseql.resilience.configuration#role) installs the program that restores the files.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: partial
    details: Each run of O(state=armed) and O(state=checked) starts the deadline again. They change nothing else.
options:
  state:
    description:
      - V(armed) keeps the old files and starts the deadline. If the change of the same O(token) is armed already, only
        the deadline starts again. If another run has armed a change, the module first waits for its end.
      - V(checked) requires that PostgreSQL and PgBouncer use the settings in their files, and starts the deadline
        again. Settings that need a restart are returned in RV(waiting).
      - V(tried) requires the same as V(checked), and also tests what depends on the changed files. That is
        the next login of a standby at its primary, the repositories of pgBackRest, the gateway's way to the primary,
        the health agent's answer to HAProxy, and that restarted services keep running.
      - V(restarted) restarts PostgreSQL if a setting waits for that, and requires that it then uses all settings in its
        files. If the old files are restored before the next V(checked), PostgreSQL restarts once more.
      - V(shared) changes Patroni's dynamic configuration, which all members share in etcd. Unless the change is
        confirmed, this host also restores the old values. If its own Patroni does not answer, it uses the Patroni of
        another member.
      - V(confirmed) requires the same as V(checked), and then forgets the old files.
      - V(returned) restores the old files now.
      - V(effective) requires the same as V(checked) of a host without a change.
      - V(listed) returns the settings of PostgreSQL that others added, in RV(unexpected). It changes nothing.
    type: str
    required: true
    choices: [armed, checked, tried, restarted, shared, confirmed, returned, effective, listed]
  token:
    description: >-
      Name of the run that makes the change. Not required for V(effective), V(listed), V(returned), and V(shared) in
      check mode. Without it, V(returned) undoes the change of any run.
    type: str
  deadline:
    description: >-
      Seconds after which the host restores the old files, for O(state=armed), O(state=checked), O(state=tried) and
      O(state=restarted).
    type: float
    default: 180
  timeout:
    description: Seconds that PostgreSQL may take to read its files, or to answer after a restart.
    type: float
    default: 20
  shared:
    description: >-
      Settings for Patroni's dynamic configuration, for O(state=shared). All other settings in it stay.
    type: dict
  application:
    description: The application's systemd unit, for O(state=armed) on a host that runs it.
    type: str
    default: ""
  application_files:
    description: Files that the application reads, for O(state=armed).
    type: list
    elements: path
    default: []
"""

EXAMPLES = r"""
- name: Keep the old configuration, and restore it after two minutes unless the change is confirmed
  fraiseql.resilience.configuration:
    state: armed
    token: "{{ token }}"
    deadline: 120

- name: Confirm the change
  fraiseql.resilience.configuration:
    state: confirmed
    token: "{{ token }}"
"""

RETURN = r"""
changed_files:
  description: Files that the change wrote or removed. For O(state=returned), the files that were restored.
  returned: success
  type: list
  elements: str
  sample: [/etc/postgresql/17/main/pg_hba.conf]
previous:
  description: The values that O(state=shared) replaced. Null for a setting that was missing.
  returned: O(state=shared)
  type: dict
unexpected:
  description: Settings of C(ALTER SYSTEM) and of other files in C(conf.d) that the collection's files do not have.
  returned: O(state=listed) on a member
  type: list
  elements: str
  sample: [fsync in /var/lib/postgresql/17/main/postgresql.auto.conf]
waiting:
  description: Settings of PostgreSQL that need a restart.
  returned: all states but O(state=armed), O(state=shared), O(state=returned) and O(state=listed)
  type: list
  elements: str
  sample: [max_connections]
"""

import json
import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni, patroni_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.operation_lock import alone
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import (
    pending,
    places_rules,
    settings_facts,
    settings_rules,
    uses,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    InputError,
    RefusedError,
    ResilienceError,
    UnknownError,
)

MEMBER = Path(places_rules.OWN, "member.json")
GATEWAY = Path(places_rules.OWN, "gateway.json")
REPOSITORY = Path(places_rules.REPOSITORY)
MONITORING = Path("/etc/prometheus/resilience-web.yml")
AGENT = Path(places_rules.OWN, "health.json")
PGBOUNCER = Path("/etc/pgbouncer/pgbouncer.ini")
POLL_SECONDS = 0.2


def member() -> dict[str, t.Any] | None:
    text = owned_files.read(MEMBER)
    facts: dict[str, t.Any] | None = None if text is None else json.loads(text)
    return facts


def arm(given: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    """:raises InputError: the host has no function whose configuration can change."""
    about, gateway, application = member(), GATEWAY.exists(), given["application"]
    if about is None and not gateway and not application and not any(map(Path.exists, (REPOSITORY, MONITORING, AGENT))):
        raise InputError("this host is not set up for a cluster", next_playbook="site")
    if check_mode:
        return {"changed": True, "changed_files": []}
    pending.await_others(given["token"])
    with alone("configuration", "configuration", wait=pending.RETURN_SECONDS):
        places = places_rules.places(
            about,
            gateway=gateway,
            repository=REPOSITORY.exists(),
            monitoring=MONITORING.exists(),
            application=application,
            application_files=given["application_files"],
        )
        armed = pending.arm(given["token"], given["deadline"], places, run=run)
        return {"changed": True, "changed_files": pending.changed(armed)}


def judge(timeout: float, tried: t.Collection[str] = (), *, on_trial: bool = True) -> dict[str, t.Any]:
    """Require that the services use the settings in their files.

    :param tried: changed files that must also do what they are needed for later.
    :param on_trial: whether the playbook undoes the configuration after an error.

    :raises RefusedError: a service does not use them.
    """
    about, found, waiting = member(), [], ()
    it = "the new configuration is undone, because it" if on_trial else "the present configuration"
    if about is not None:
        server = read_server(about, timeout)
        waiting = server.waiting
        found += settings_rules.problems(server)
        if settings_rules.too_low(server):
            allowed = {"postgresql_restart_allowed": True, "postgresql_restart_primary_allowed": True}
            raise RefusedError(
                f"{it} needs a restart of PostgreSQL: {'; '.join(found)}",
                next_step="let the playbook configure restart PostgreSQL, first on the primary: run it with"
                " postgresql_restart_allowed=true and postgresql_restart_primary_allowed=true",
                next_playbook="configure", next_variables=allowed, changed=on_trial,
            )  # fmt: skip
    if GATEWAY.exists():
        used = settings_facts.pgbouncer(run=run)
        found += settings_rules.unused_by_pgbouncer(owned_files.read(PGBOUNCER) or "", used).values()
    if not found and tried:
        found += uses.problems(about, tried, timeout=timeout, run=run)
    if found:
        raise RefusedError(
            f"{it} does not work on this host: {'; '.join(found)}",
            next_step="correct these settings in the inventory. If another file on this host overrides a setting,"
            " remove the setting from that file",
            changed=on_trial,
        )  # fmt: skip
    return {"waiting": list(waiting)}


def read_server(about: dict[str, t.Any], timeout: float) -> settings_rules.Server:
    """The server's configuration, once the server has read its files. A file with an error may never be read.

    Patroni writes the shared settings into the server's last file some seconds after they changed in etcd.
    """
    seen: list[settings_rules.Server] = []

    def is_read() -> settings_rules.Server | None:
        seen[:] = [settings_facts.server(about, run=run)]
        [server] = seen
        old = server.unread or (about.get("patroni") and server.overridden)
        return server if server.wrong or not old else None

    try:
        return poll(is_read, timeout=timeout, interval=POLL_SECONDS, what="PostgreSQL reads its new files")
    except UnknownError as error:
        if seen and not seen[0].unread:
            return seen[0]
        error.next_shell, error.changed = f"systemctl reload {about['unit']}", True
        raise


def trial(given: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    """Check the change on trial, and confirm it if that is asked."""
    with alone("configuration", "configuration", wait=pending.RETURN_SECONDS, needed=not check_mode):
        if given["state"] == "confirmed" and pending.is_confirmed(given["token"]):
            return {"changed": False, "changed_files": [], **judge(given["timeout"])}
        armed = pending.held(given["token"], given["deadline"])
        answer = {"changed": given["state"] == "confirmed", "changed_files": pending.changed(armed)}
        answer |= judge(given["timeout"], answer["changed_files"] if given["state"] == "tried" else ())
        if not check_mode:
            if given["state"] == "confirmed":
                pending.confirm(armed, run=run)
            else:
                armed = pending.arm(armed.token, given["deadline"], armed.places, run=run)
                if given["state"] == "checked":  # The restart has proven good.
                    pending.with_restart(armed)
        return answer


def restart(given: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    """Restart PostgreSQL if a setting of the change on trial waits for it.

    :raises RefusedError: PostgreSQL does not start, or still does not use the settings in its files.
    """
    with alone("configuration", "configuration", wait=pending.RETURN_SECONDS, needed=not check_mode):
        armed = pending.held(given["token"], given["deadline"])
        answer = {"changed": False, "changed_files": pending.changed(armed), **judge(given["timeout"])}
        about = member()
        if about is None or not answer["waiting"]:
            return answer
        if check_mode:
            return {**answer, "changed": True}
        armed = pending.arm(armed.token, given["deadline"], armed.places, run=run)
        pending.with_restart(armed, about["unit"])
        await_restart(about, answer["waiting"], given["timeout"])
        return {**answer, "changed": True, **judge(given["timeout"])}


def await_restart(about: dict[str, t.Any], waiting: t.Sequence[str], timeout: float) -> None:
    def uses_all() -> bool | None:
        try:
            return None if settings_facts.server(about, run=run).waiting else True
        except CommandError:
            return None

    what = f"PostgreSQL answers with its new {', '.join(waiting)}"
    try:
        if about.get("patroni"):
            patroni.Api(about).change("restart", "POST", {}, timeout)
        else:
            run(["systemctl", "restart", about["unit"]], timeout=timeout)
        poll(uses_all, timeout=timeout, interval=POLL_SECONDS, what=what)
    except ResilienceError as error:
        raise RefusedError(
            f"the new configuration is undone, because PostgreSQL did not restart with its new {', '.join(waiting)}:"
            f" {error.message}",
            next_step=f"read the cause on this host: journalctl --unit {about['unit']}, and PostgreSQL's log",
            changed=True,
        ) from error


def share(given: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    """Change Patroni's shared configuration. All members use it within seconds, so its return is armed before."""
    about = member()
    if about is None:
        raise InputError("this host is not a member of a cluster", next_playbook="site")
    api = patroni.Api(about)
    with alone("configuration", "configuration", wait=pending.RETURN_SECONDS, needed=not check_mode):
        there = api.config(pending.SHARED_SECONDS)
        found = patroni.differences(given["shared"], there)
        back = patroni.inverse(found, there)
        answer = {"changed": bool(found), "changed_files": [], "previous": back, "diff": as_diff(back, found)}
        if check_mode:
            return {**answer, **({"ansible_facts": {"resilience_differs": True}} if found else {})}
        if found:
            pending.with_shared(pending.held(given["token"], given["deadline"]), about, back)
            api.change("config", "PATCH", {**found, patroni_rules.TRIAL: given["token"]}, pending.SHARED_SECONDS)
        return answer


def as_diff(before: t.Any, after: t.Any) -> dict[str, str]:
    names = {f"{side}_header": "Patroni's dynamic configuration" for side in ("before", "after")}
    return {**names, "before": as_text(before), "after": as_text(after)}


def as_text(settings: t.Any) -> str:
    return json.dumps(settings, indent=2, sort_keys=True) + "\n"


def look(given: dict[str, t.Any], _check_mode: bool) -> dict[str, t.Any]:
    return {"changed": False, "changed_files": [], **judge(given["timeout"], on_trial=False)}


def listed(_given: dict[str, t.Any], _check_mode: bool) -> dict[str, t.Any]:
    about = member()
    found = {} if about is None else {"unexpected": settings_facts.unexpected(about, run=run)}
    return {"changed": False, "changed_files": [], **found}


def give_back(given: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    armed = pending.load()
    if armed is None or given["token"] not in (None, armed.token):
        return {"changed": False, "changed_files": []}
    if check_mode:
        return {"changed": True, "changed_files": pending.changed(armed)}
    with alone("configuration", "configuration", wait=pending.RETURN_SECONDS):
        there = pending.expire(given["token"])
    files = pending.start_return(run=run)["files"] if there else []
    return {"changed": there, "changed_files": sorted(files)}


STATES: t.Final = {
    "armed": arm, "checked": trial, "tried": trial, "restarted": restart, "shared": share, "confirmed": trial,
    "returned": give_back, "effective": look, "listed": listed,
}  # fmt: skip
WITHOUT_TOKEN = ("returned", "effective", "listed", "shared")


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "required": True, "choices": list(STATES)},
            "token": {"type": "str", "no_log": False},
            "deadline": {"type": "float", "default": 180},
            "timeout": {"type": "float", "default": 20},
            "shared": {"type": "dict"},
            "application": {"type": "str", "default": ""},
            "application_files": {"type": "list", "elements": "path", "default": []},
        },
        required_if=[
            ("state", "shared", ("shared",)),
            *(("state", state, ("token",)) for state in STATES if state not in WITHOUT_TOKEN),
        ],
        supports_check_mode=True,
    )
    try:
        module.exit_json(**STATES[module.params["state"]](module.params, module.check_mode))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

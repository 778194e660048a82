# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads Patroni's state and changes it, over its REST API and with patronictl. Each step has a timeout."""

from __future__ import annotations

import json
import time
import typing as t
from concurrent.futures import ThreadPoolExecutor
from http import HTTPStatus
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni_yaml
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.etcd import Etcd
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni_rules import (
    REMOTE,
    RESERVE,
    TRIAL,
    Engine,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.rest import Ask, ask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    ResilienceError,
    UnknownError,
)

CONFIG = "/etc/patroni/config.yml"
#: Root does not run patronictl, because this user may own the configuration.
USER = "postgres"
#: ``patronictl remove`` wants this sentence as its confirmation.
AWARE = "Yes I am aware"
#: Its question if the cluster has a leader, and the seconds until the next attempt.
LED = "currently is healthy"
LEASE_LOOK_SECONDS = 1.0
#: Removes a setting that no configuration has. Patroni reads etcd for this request, but writes nothing.
NO_CHANGE: t.Final = {"fraiseql_resilience_none": None}


def read_engine(facts: t.Mapping[str, t.Any], *, timeout: float, ask: Ask = ask) -> Engine | None:
    """The cluster as Patroni sees it; None if Patroni does not manage it. Asks all members at the same time.

    :param facts: the description of the cluster that role observer wrote.
    """
    if not facts.get("patroni"):
        return None
    members = facts["members"]
    with ThreadPoolExecutor(max_workers=len(members) or 1) as pool:
        said = list(pool.map(lambda one: _said(one["address"], facts, timeout, ask), members))
    known = [one for one in said if one is not None]
    if not known:
        return Engine(seen=False)
    cluster, own, config = known[0]
    return Engine(
        seen=True,
        version=str(own.get("patroni", {}).get("version", "")),
        paused=bool(cluster.get("pause", False)),
        synchronous=bool(config.get("synchronous_mode", False)),
        members={
            one["name"]: {"role": one["role"], "state": one["state"], "tags": one.get("tags", {})}
            for one in cluster.get("members", [])
        },
    )


def _said(
    address: str, facts: t.Mapping[str, t.Any], timeout: float, ask: Ask
) -> tuple[dict[str, t.Any], dict[str, t.Any], dict[str, t.Any]] | None:
    """One member's answers: the cluster, the member, the shared configuration. None if Patroni does not answer."""
    found = []
    tls = None if facts["patroni"].get("plain") else {"ca": facts["ca"]}
    for path in ("/cluster", "/patroni", "/config"):
        try:
            _status, content = ask((address, facts["patroni"]["port"]), path, tls, timeout=timeout)
        except OSError:
            return None
        if not isinstance(content, dict):
            return None
        found.append(content)
    return found[0], found[1], found[2]


def etcd_problems(facts: t.Mapping[str, t.Any], *, timeout: float) -> dict[str, str] | None:
    """By host, why its etcd does not count for the quorum. Asks all hosts at the same time.

    :param facts: the description of the cluster that role observer wrote.
    :return: None if Patroni manages the cluster, but the description says nothing about etcd.
    """
    if "etcd" not in facts:
        return None if facts.get("patroni") else {}
    folder = Path(facts["ca"]).parent
    tls = {"ca": facts["ca"], "cert": str(folder / "host.crt"), "key": str(folder / "host.key")}

    def problem(host: t.Mapping[str, t.Any]) -> str:
        try:
            status, content = ask((host["address"], host["port"]), "/health", tls, timeout=timeout)
        except OSError as error:
            return str(error)
        return "" if status == HTTPStatus.OK else str(content)

    hosts = facts["etcd"]
    with ThreadPoolExecutor(max_workers=len(hosts) or 1) as pool:
        return {host["name"]: why for host, why in zip(hosts, pool.map(problem, hosts), strict=True) if why}


class Api:
    """The REST API of this host's Patroni. Changes need a password, and a certificate of the cluster's authority.

    An adopted Patroni keeps its API, which may have no TLS (``plain``) and no password.
    """

    def __init__(self, member: t.Mapping[str, t.Any], ask: Ask = ask) -> None:
        if not member.get("patroni"):
            raise InputError(
                f"{member['name']} is not managed by Patroni",
                next_step="to let Patroni manage this cluster, run the playbook site with resilience_ha_engine=patroni",
                next_playbook="site",
                next_variables={"resilience_ha_engine": "patroni"},
            )
        self._member = member
        self._ask = ask

    def get(self, path: str, timeout: float = 5) -> t.Any:
        """The content of the answer to GET.

        :raises UnknownError: Patroni does not answer.
        """
        return self._asked(path, "GET", None, timeout)[1]

    def config(self, timeout: float) -> dict[str, t.Any]:
        """The shared configuration that is in etcd now. GET answers from a cache, which may be some seconds old."""
        return t.cast("dict[str, t.Any]", self._changed("config", "PATCH", NO_CHANGE, timeout))

    def change(self, path: str, method: str, body: t.Any, timeout: float) -> str:
        """Request a change, and wait until Patroni reports that it is done.

        :raises RefusedError: Patroni refuses the change.
        """
        return str(self._changed(path, method, body, timeout))

    def _changed(self, path: str, method: str, body: t.Any, timeout: float) -> t.Any:
        status, content = self._asked(path, method, body, timeout)
        if status not in (200, 202):
            raise RefusedError(
                f"Patroni on {self._member['name']} refused {method} /{path} (HTTP status {status}): {content}",
                next_playbook="detect",
            )
        return content

    def _asked(self, path: str, method: str, body: t.Any, timeout: float) -> tuple[int, t.Any]:
        api = self._member["patroni"]
        place = (self._member["address"], api["port"])
        login = owned_files.read(Path(api["authorization"])) if "authorization" in api else api.get("login")
        request = {"method": method, "body": body, **({"headers": {"Authorization": login}} if login else {})}
        try:
            return self._ask(place, f"/{path}", None if api.get("plain") else api, timeout=timeout, **request)
        except OSError as error:
            raise UnknownError(
                f"Patroni on {self._member['name']} does not answer: {error}",
                given=f"{method} {place[0]}:{place[1]}/{path}",
                changed=method != "GET",
                next_shell=f"systemctl start {self._member.get('unit', 'patroni').removesuffix('.service')}",
                next_host=self._member["name"],
                next_variables={},
            ) from error


def differences(wanted: t.Mapping[str, t.Any], there: t.Mapping[str, t.Any]) -> dict[str, t.Any]:
    """The part of ``wanted`` that differs from ``there``, in the form that PATCH /config takes."""
    found: dict[str, t.Any] = {}
    for key, value in wanted.items():
        if isinstance(value, dict) and isinstance(there.get(key), dict):
            if inner := differences(value, there[key]):
                found[key] = inner
        elif there.get(key) != value:
            # Patroni would store None within a part that it does not have yet.
            found[key] = merged({}, value) if isinstance(value, dict) else value
    return found


def merged(there: t.Mapping[str, t.Any], change: t.Mapping[str, t.Any]) -> dict[str, t.Any]:
    """The configuration after a change. None removes a setting (RFC 7386)."""
    found = dict(there)
    for key, value in change.items():
        if value is None:
            found.pop(key, None)
        elif isinstance(value, dict):
            found[key] = merged(found[key] if isinstance(found.get(key), dict) else {}, value)
        else:
            found[key] = value
    return found


def inverse(change: t.Mapping[str, t.Any], there: t.Mapping[str, t.Any]) -> dict[str, t.Any]:
    """The change that undoes ``change`` in the configuration ``there``. None removes a setting."""
    return {
        key: inverse(value, there[key])
        if isinstance(value, dict) and isinstance(there.get(key), dict)
        else there.get(key)
        for key, value in change.items()
    }


def end_trial(
    member: t.Mapping[str, t.Any], token: str, change: t.Mapping[str, t.Any], timeout: float, ask: Ask = ask
) -> None:
    """End the trial of a change of the shared configuration, unless it has ended already.

    A host may do this days later, if it was down. By then, the configuration may belong to another run.

    Any Patroni of the cluster can write to etcd, so ask one after the other.

    :param token: the run that made the change.
    :param change: what :func:`inverse` returned, to undo the change; empty to keep it.
    :raises ResilienceError: no Patroni could write to etcd.
    """
    addresses = [member["address"], *(peer["address"] for peer in member["peers"] if peer["name"] != member["name"])]
    for address in addresses:
        api = Api({**member, "address": address}, ask)
        try:
            if api.config(timeout).get(TRIAL) == token:
                api.change("config", "PATCH", {**change, TRIAL: None}, timeout)
            return
        except ResilienceError:
            if address == addresses[-1]:
                raise


def demand_listed(member: t.Mapping[str, t.Any], run: Runner) -> None:
    """:raises ResilienceError: etcd has no quorum. Patroni's REST API would still answer from its cache."""
    if "config" in member["patroni"]:
        run(["patronictl", "--config-file", member["patroni"]["config"], "list"], timeout=30, user=USER)
    else:
        Etcd.of_patroni(CONFIG, run).read()


def pause(cluster: str, timeout: float, *, run: Runner, config: str = CONFIG) -> None:
    """Pause Patroni's automatic failover, and wait some seconds until every member knows it.

    A second call changes nothing.

    :raises UnknownError: no member accepted the pause.
    """
    argv = ["patronictl", "--config-file", config, "pause", "--wait", cluster]
    answer = run(argv, timeout=timeout, user=USER, check=False)
    if answer.rc != 0 and "already paused" not in answer.stdout + answer.stderr:
        raise UnknownError(
            f"could not pause Patroni in {cluster}: {(answer.stderr or answer.stdout).strip()[-500:]}",
            changed=True,
            next_step="see with the command below whether etcd answers, and on which members Patroni runs. Start what"
            " does not run, then run this playbook again",
            next_shell=f"patronictl --config-file {config} list",
        )


def keep_dynamic(cluster: str, data_dir: str, *, run: Runner, config: str) -> None:
    """Copy the configuration in etcd into restored data. Without one in etcd, Patroni would use the backup's copy."""
    shown = run(["patronictl", "--config-file", config, "show-config", cluster], timeout=30, user=USER).stdout
    dynamic = patroni_yaml.load(shown, run)
    # An earlier run may have removed the configuration from etcd already.
    if dynamic:
        owned_files.write(
            Path(data_dir, "patroni.dynamic.json"), json.dumps(merged(dynamic, {"pause": None})), mode=0o600
        )


def admit(member: t.Mapping[str, t.Any], *, admitted: bool, run: Runner, config: str = CONFIG) -> bool:
    """Lift or restore the tags of a member outside of the home region. Returns whether they were changed.

    Patroni reads them in its next loop.
    """
    own = patroni_yaml.load(owned_files.read(Path(config)) or "", run)
    tags = {**dict.fromkeys(RESERVE, not admitted), REMOTE: "admitted" if admitted else "excluded"}
    if changed := REMOTE in own.get("tags", {}) and not tags.items() <= own["tags"].items():
        owned_files.write(Path(config), patroni_yaml.dump(merged(own, {"tags": tags}), run), mode=0o640, group=USER)
    # A killed run may have written the file, so this is done in any case.
    run(["systemctl", "reload", member["unit"]], timeout=10, check=False)
    return changed


def forget(cluster: str, timeout: float, fenced: t.Sequence[str] = (), *, run: Runner, config: str = CONFIG) -> None:
    """Remove a cluster's state from etcd, if the cluster has no leader, or if that leader is ``fenced``.

    If Patroni was paused when it stopped, the leader lock stays in etcd. This function waits for the lock of
    another member: an expired lock proves that no member renews it.

    :raises RefusedError: a member still holds the lock after ``timeout`` seconds, so Patroni runs there.
    """
    deadline = Deadline(timeout)
    while not any(_removed(cluster, leader, run, config) for leader in fenced or [""]):
        if deadline.expired():
            raise RefusedError(
                f"Patroni still has a leader in {cluster}, so the state of the cluster in etcd was not removed",
                next_step="stop Patroni on every member, then run this command again",
            )
        time.sleep(LEASE_LOOK_SECONDS)


def _removed(cluster: str, leader: str, run: Runner, config: str) -> bool:
    """Whether the state was removed. False if another member than ``leader`` holds the leader lock.

    :raises UnknownError: Patroni could not remove the state.
    """
    answer = run(
        ["patronictl", "--config-file", config, "remove", cluster],
        timeout=30,
        user=USER,
        stdin=f"{cluster}\n{AWARE}\n{leader}\n",
        check=False,
    )
    if answer.rc != 0 and LED in answer.stdout + answer.stderr:
        return False
    if answer.rc != 0:
        raise UnknownError(
            f"could not remove the state of {cluster} from etcd: {(answer.stderr or answer.stdout).strip()[-500:]}",
            next_step=f"run patronictl --config-file {config} list. If it fails, too, repair etcd. Then run this"
            " command again",
            next_shell=f"patronictl --config-file {config} list",
        )
    return True

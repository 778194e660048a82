# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether enough people other than the requester approved exactly this operation, and recently. Pure.

An approval is for a *subject*: the operation, the cluster, and the parameters that decide what happens to data. A
request holds a subject, its requester, and when it expires. Approvers sign its bytes, so every field is bound.
"""

from __future__ import annotations

import hashlib
import json
import re
import typing as t
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta, timezone

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.key_id import key_id

SCHEMA = "fraiseql.resilience/approval/1"
#: The namespace of ``ssh-keygen -Y``: a signature for evidence, for a commit or for a login is not an approval.
NAMESPACE = "resilience-approval@fraiseql"
#: The next step if a request cannot be used.
NEW_REQUEST = (
    "run the same command again without resilience_approval: it writes a new request, which the approvers must sign"
)

UNFENCED = "resilience_accept_unfenced"
AUTHORITY = "resilience_tls_ca"
#: A variable, or a part of one, that holds a secret.
SECRET = re.compile(
    r"(?:password|passphrase|secret|token|s3_key|ca_key|application_environment|application_secret_files"
    r"|monitoring_receivers|monitoring_watchdog_url)$"
)
#: Variables with free text, which may hold a secret under any name: those of the roles, and the escrow's command.
FREE_TEXT: t.Final = re.compile(r"(?!resilience_)|resilience_key_escrow")
#: In them, approvers can read amounts and switches, and plain words under keys that say what the word is.
AMOUNT = re.compile(r"-?[0-9]{1,9}(?:\.[0-9]+)? ?(?:[kMGT]?B|[um]?s|min|h|d)?|on|off|true|false|yes|no", re.IGNORECASE)
WORD = re.compile(r"[\w./:*,-]*")
TELLING = re.compile(
    r"(?:\w+_)?(?:address(?:es)?|bucket|databases?|dest|directory|endpoint|file|kind|level|member|method|mode|name"
    r"|networks|path|region|service|type|user)"
)

#: Operations and drill scenarios that may lose data with any parameters.
LOSING = frozenset({"restore_commit", "retire_repository_key"})
LOSING_SCENARIOS = frozenset({
    "cross_region_restore", "data_loss", "members_lost", "ransomware", "region_lost", "repository_lost",
})  # fmt: skip
#: Operations that promote a standby while the old primary may still run.
PROMOTING = frozenset({"drill", "failover"})
#: The approval of the first operation covers the others, since its playbook runs them. A drill's approval covers all.
CONTAINS: t.Final = {"failback": frozenset({"rejoin", "switchover"}), "respond": frozenset({"rejoin"})}
#: Operations that a drill still runs after its own evidence is sealed, by scenario.
AFTER_DRILL: t.Final = {scenario: frozenset({"failback"}) for scenario in ("cross_region_restore", "region_lost")}
#: Restore parameters that may stop the replay before the newest WAL.
CHOOSING = ("resilience_restore_target", "resilience_restore_timeline", "resilience_restore_repo")
#: Values that Ansible's filter ``bool`` reads as true. All other values are false.
YES = frozenset({"true", "yes", "on", "1"})
#: Values that only say yes or no: :func:`break_glass` does not accept them as a reason.
ANSWERS = YES | {"", "y", "t", "false", "no", "n", "off", "0", "f"}

Approval = dict[str, t.Any]


@dataclass(frozen=True)
class Subject:
    """What is approved. ``parameters``: the bound variables and their values, from :func:`bound`."""

    operation: str
    cluster: str
    parameters: Mapping[str, t.Any]

    def as_dict(self) -> dict[str, t.Any]:
        return {"operation": self.operation, "cluster": self.cluster, "parameters": dict(self.parameters)}

    @property
    def sha256(self) -> str:
        return hashlib.sha256(_text(self.as_dict())).hexdigest()

    @property
    def needed(self) -> int:
        """How many people must approve: two if data may be lost."""
        return 2 if may_lose_data(self) else 1

    @property
    def overrides_fence(self) -> bool:
        """Whether the operation promotes a standby without proof that the old primary is fenced."""
        return self.operation in PROMOTING and bool(self.parameters.get(UNFENCED))

    def __str__(self) -> str:
        given = "".join(f" {name}={_shown(value)}" for name, value in sorted(self.parameters.items()))
        return f"{self.operation} of {self.cluster}{given}"


@dataclass(frozen=True)
class Request:
    """What approvers sign. Times are in UTC, to the second."""

    subject: Subject
    requester: str
    requested_at: datetime
    expires_at: datetime

    def as_bytes(self) -> bytes:
        """The canonical form: sorted keys, indented for the people who sign it, ASCII without invisible characters."""
        moments = {"requested_at": stamp(self.requested_at), "expires_at": stamp(self.expires_at)}
        about = {"schema": SCHEMA, "requester": self.requester, "needed": self.subject.needed}
        return _text({**self.subject.as_dict(), **about, **moments, "subject_sha256": self.subject.sha256})


@dataclass(frozen=True)
class Signed:
    """A signature file that was verified.

    ``principals``: the names of the key in the approvers' list; empty if the signature is not valid. ``fingerprint``:
    the key's SHA256 fingerprint. ``problem``: why the signature is not valid.
    """

    name: str
    principals: tuple[str, ...] = ()
    fingerprint: str = ""
    problem: str | None = None


@dataclass(frozen=True)
class Node:
    """An approval node before this job in an AWX workflow: its name, its status, who decided and when (UTC)."""

    name: str
    status: str
    approver: str | None
    finished: datetime | None


@dataclass(frozen=True)
class Workflow:
    """The AWX workflow that runs this job.

    ``requester``: who launched it. ``nodes``: the approval nodes before this job. ``plans``: what earlier jobs planned
    in check mode, by operation.
    """

    job: str
    requester: str
    variables: Mapping[str, t.Any]
    nodes: Sequence[Node]
    plans: Mapping[str, t.Any] = field(default_factory=dict)


# bound parameters -----------------------------------------------------------------------------------------------------


def bound(variables: Mapping[str, t.Any], is_bound: Callable[[str], bool] = bool) -> dict[str, t.Any]:
    """The bound parameters in ``variables``, in canonical form: ``-e x=true`` gives the same as ``-e '{"x": true}'``.

    Secrets are replaced by their ID. Booleans that decide about data are written as the playbook reads them.

    :param is_bound: by default, each variable is.
    """
    wanted = {str(name): value for name, value in variables.items() if is_bound(str(name))}
    found = {
        name: _plain(
            WRITTEN[name](value) if name in WRITTEN else _without_secrets(name, value, bool(FREE_TEXT.match(name)))
        )
        for name, value in wanted.items()
    }
    return {name: value for name, value in sorted(found.items()) if value not in (None, "", {}, [])}


def _without_secrets(name: str, value: t.Any, free: bool) -> t.Any:
    """The value with the ID of each secret in it, such as the password of a user in a list.

    :param free: the value belongs to a variable with free text.
    """
    if SECRET.search(name):
        return _ids(value)
    if isinstance(value, Mapping):
        return {key: _without_secrets(str(key), part, free) for key, part in value.items()}
    if isinstance(value, list | tuple):
        return [_without_secrets(name, part, free) for part in value]
    return _id(str(value)) if free and value is not None and not _readable(name, str(value)) else value


def _readable(name: str, text: str) -> bool:
    if TELLING.fullmatch(name) and WORD.fullmatch(text) and "://" not in text:
        return True
    # A setting with a dot belongs to an application or an extension, whose secret may be a number.
    return "." not in name and AMOUNT.fullmatch(text) is not None


def _id(secret: t.Any) -> t.Any:
    return f"key {key_id(str(secret))}" if secret else None


def _ids(secrets: t.Any) -> t.Any:
    """The ID of a secret, or of each secret in a mapping by number or by host."""
    return {key: _ids(one) for key, one in secrets.items()} if isinstance(secrets, Mapping) else _id(secrets)


def _agent(agent: t.Any) -> t.Any:
    """The path of a fence agent, and the ID of its options, since they contain a password. Or the agents by host."""
    if not isinstance(agent, Mapping):
        return agent
    if not isinstance(agent.get("path"), str):
        return {host: _agent(one) for host, one in agent.items()}
    options = json.dumps(_plain(agent.get("options") or {}), sort_keys=True)
    return {"path": agent["path"], "options": _id(options)}


def _yes(value: t.Any) -> t.Any:
    """The value as a boolean, or booleans by host."""
    if isinstance(value, Mapping):
        return {host: _yes(one) for host, one in value.items()}
    return str(value).lower() in YES


#: How the values of these variables are written in a request.
WRITTEN: t.Final[Mapping[str, Callable[[t.Any], t.Any]]] = {
    "resilience_cipher_passphrase": _ids,
    "resilience_cipher_passphrases_old": _ids,
    "resilience_fence_agent": _agent,
    "resilience_rejoin_keep": _yes,
    "resilience_restore_keep": _yes,
}


def _plain(value: t.Any) -> t.Any:
    if value is None:
        return None
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, Mapping):
        return {str(key): _plain(part) for key, part in value.items()}
    if isinstance(value, list | tuple):
        return [_plain(part) for part in value]
    return str(value)


def may_lose_data(subject: Subject) -> bool:
    """Whether the operation may lose acknowledged rows or their last copy."""
    given = subject.parameters
    if subject.operation in LOSING or given.get("resilience_accept_loss") or subject.overrides_fence:
        return True
    if subject.operation == "drill":
        return given.get("resilience_scenario") in LOSING_SCENARIOS
    if subject.operation == "restore":
        newest = given.get("resilience_restore_type", "default") == "default" and not any(map(given.get, CHOOSING))
        return not newest or not _kept(given.get("resilience_restore_keep"))
    rejoins = subject.operation == "rejoin" or "rejoin" in CONTAINS.get(subject.operation, ())
    return rejoins and not _kept(given.get("resilience_rejoin_keep"))


def _kept(keep: t.Any) -> bool:
    """Whether the data of every host is kept, which is the default."""
    return all(one in (None, "true") for one in (keep.values() if isinstance(keep, Mapping) else [keep]))


def covers(under_way: Sequence[str], operation: str) -> bool:
    """Whether the approval of an outer operation covers this one. ``under_way``: the operations that have not ended."""
    return any(outer == "drill" or operation in CONTAINS.get(outer, ()) for outer in under_way)


def ends_drill(drill: Subject, subject: Subject) -> bool:
    """Whether this operation is the part of an approved drill that runs after the drill's evidence is sealed."""
    scenario = str(drill.parameters.get("resilience_scenario"))
    return subject.cluster == drill.cluster and subject.operation in AFTER_DRILL.get(scenario, ())


# requests -------------------------------------------------------------------------------------------------------------


def ask(subject: Subject, requester: str, now: datetime, valid_minutes: int) -> Request:
    """Make a request that is valid from ``now`` on.

    :raises InputError: ``valid_minutes`` is below 1.
    """
    if valid_minutes < 1:
        raise InputError(
            "an approval must be valid for at least one minute",
            given=f"resilience_approval_valid_minutes={valid_minutes}",
        )
    begin = now.astimezone(timezone.utc).replace(microsecond=0)
    return Request(subject, requester, begin, begin + timedelta(minutes=valid_minutes))


def read(content: bytes, path: str) -> Request:
    """Parse the content of a request file.

    :raises InputError: the file is not a request.
    :raises RefusedError: the file is not in canonical form, so approvers may have read something else than it means.
    """
    try:
        found = json.loads(content)
        operation, cluster, requester = (str(found[name]) for name in ("operation", "cluster", "requester"))
        subject = Subject(operation, cluster, dict(found["parameters"]))
        request = Request(subject, requester, moment(found["requested_at"]), moment(found["expires_at"]))
        written = request.as_bytes()
    except (ValueError, KeyError, TypeError, AttributeError, OverflowError, RecursionError) as error:
        raise InputError(
            f"this file is not an approval request ({type(error).__name__}: {error})",
            given=f"resilience_approval={path}",
            next_step=NEW_REQUEST,
            next_variables={"resilience_approval": None},
        ) from error
    if written != content:
        raise RefusedError(
            "the request was changed after it was written, or another version of this collection wrote it",
            given=f"resilience_approval={path}",
            next_step=NEW_REQUEST,
            next_variables={"resilience_approval": None},
        )
    return request


def _text(record: Mapping[str, t.Any]) -> bytes:
    return (json.dumps(record, sort_keys=True, indent=2, ensure_ascii=True, allow_nan=False) + "\n").encode("ascii")


def _shown(value: t.Any) -> str:
    if isinstance(value, str) and value.isalnum():
        return value
    return "not set" if value is None else json.dumps(value, ensure_ascii=False, sort_keys=True)


def stamp(when: datetime) -> str:
    return when.astimezone(timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")


def moment(text: str) -> datetime:
    """Parse a time in ISO 8601.

    :raises ValueError: the text is not a time, or has no time zone.
    """
    found = datetime.fromisoformat(text)
    if found.tzinfo is None:
        raise ValueError(f"{text} has no time zone")
    return found


# verdicts -------------------------------------------------------------------------------------------------------------


def judge_signatures(
    request: Request,
    subject: Subject,
    signatures: Sequence[Signed],
    now: datetime,
    valid_minutes: int,
) -> list[Approval]:
    """The approvals that count, for the report.

    Any user may run an operation that the requester and the approvers signed, so login names do not matter.

    :param subject: what this run is about to do.
    :param valid_minutes: how long an approval is valid at this site; the request cannot extend it.
    :raises RefusedError: the request is for another operation, or not valid now; its requester did not sign it, or too
        few other people did.
    """
    again: dict[str, t.Any] = {"next_step": NEW_REQUEST, "next_variables": {"resilience_approval": None}}
    refuse_differences(request.subject, subject, "was approved", **again)
    _refuse_other_times(request, subject, now, valid_minutes)
    counted, problems = _count(signatures)
    asked = [name for name, signed in counted.items() if _is_by(signed, request.requester)]
    if not asked:
        raise RefusedError(
            f"{request.requester} requested the operation but did not sign the request"
            f"{': ' if problems else ''}{'; '.join(problems)}",
            given=str(subject),
            possible=f"a signature that {request.requester} makes with ssh-keygen -Y sign -n {NAMESPACE}",
        )
    requester_signature = counted[asked[0]].name
    problems += [f"{counted.pop(name).name}: {name} requested the operation and cannot approve it" for name in asked]
    if len(counted) < subject.needed:
        raise RefusedError(
            f"the operation has {len(counted)} of {subject.needed} required approvals"
            f"{' (' + ', '.join(counted) + ')' if counted else ''}: {'; '.join(problems)}",
            given=str(subject),
            possible="a signature by another person on the approvers' list",
        )
    moments = {"requested_at": stamp(request.requested_at), "expires_at": stamp(request.expires_at)}
    digest = hashlib.sha256(request.as_bytes()).hexdigest()
    return [
        {
            "kind": "ssh",
            "approver": approver,
            "key_fingerprint": signed.fingerprint,
            "signature": signed.name,
            "requester_signature": requester_signature,
            **_about(subject, asked[0]),
            "request_sha256": digest,
            **moments,
        }
        for approver, signed in counted.items()
    ]


def _refuse_other_times(request: Request, subject: Subject, now: datetime, valid_minutes: int) -> None:
    expires_at = min(request.expires_at, request.requested_at + timedelta(minutes=valid_minutes))
    if now >= expires_at:
        problem = f"the approval expired at {stamp(expires_at)}, and it is {stamp(now)}"
    elif now < request.requested_at:
        problem = f"the request is dated {stamp(request.requested_at)}, but this host's clock shows {stamp(now)}"
    else:
        return
    raise RefusedError(
        f"the operation needs a new approval, because {problem}",
        given=str(subject),
        next_step=NEW_REQUEST,
        next_variables={"resilience_approval": None},
    )


def refuse_unknown(requester: str, known: Sequence[str]) -> None:
    """Require that the approvers' list contains the requester, since the requester signs the request, too.

    :raises InputError: the list does not contain this name.
    """
    if not any(same_person(requester, name) for name in known):
        raise InputError(
            f"{requester} is not on the approvers' list, but the requester must sign the request",
            given=f"resilience_requester={requester}",
            possible=", ".join(known) or "the list contains no names",
            next_variables={"resilience_requester": "<your name in the list>"},
        )


def judge_workflow(
    workflow: Workflow,
    subject: Subject,
    launched: Mapping[str, t.Any],
    now: datetime,
    valid_minutes: int,
    *,
    is_bound: Callable[[str], bool],
) -> list[Approval]:
    """The approvals in AWX that count, for the report.

    Approvers see the workflow's variables only. So every bound variable that this job was launched with must be in the
    workflow, with the same value. Variables of the inventory need not be there: the requester cannot choose them.

    :param launched: this job's extra variables.
    :raises RefusedError: a variable differs, or too few people approved in time.
    """
    told = workflow.variables
    shown = Subject(subject.operation, str(told.get("resilience_cluster", "")), bound(told, is_bound))
    refuse_differences(
        shown,
        Subject(subject.operation, subject.cluster, bound(launched, is_bound)),
        "in the workflow's variables, which approvers see",
        next_step="launch the workflow again, with the same variables for the workflow and this job",
    )
    counted: dict[str, Node] = {}
    problems = []
    for node in workflow.nodes:
        problem = _node_problem(node, workflow.requester, now, valid_minutes)
        if problem is not None:
            problems.append(f"'{node.name}' {problem}")
        else:
            counted.setdefault(str(node.approver).casefold(), node)
    if len(counted) < subject.needed:
        raise RefusedError(
            f"workflow job {workflow.job} has {len(counted)} of {subject.needed} required approvals:"
            f" {'; '.join(problems) or 'too few approval nodes or approvers precede this job'}",
            given=str(subject),
            possible="approval nodes before this job, approved by people other than the one who launched it",
        )
    return [
        {
            "kind": "awx",
            "approver": node.approver,
            "node": node.name,
            "workflow_job": workflow.job,
            **_about(subject, workflow.requester),
            "approved_at": stamp(t.cast(datetime, node.finished)),
            "expires_at": stamp(t.cast(datetime, node.finished) + timedelta(minutes=valid_minutes)),
        }
        for node in counted.values()
    ]


def _node_problem(node: Node, requester: str, now: datetime, valid_minutes: int) -> str | None:
    if node.status != "successful" or node.finished is None:
        return f"is {node.status}, not approved"
    if not node.approver:
        return "does not say who approved it"
    if same_person(node.approver, requester):
        return f"was approved by {node.approver}, who launched the workflow"
    if now >= node.finished + timedelta(minutes=valid_minutes):
        return f"was approved at {stamp(node.finished)}, more than {valid_minutes} minutes ago"
    return None


def break_glass(subject: Subject, requester: str, reason: str, now: datetime) -> Approval:
    """The record of an operation that runs without approval.

    :raises InputError: the reason is empty, or only says yes or no.
    """
    if reason.strip().lower() in ANSWERS:
        raise InputError(
            "resilience_break_glass must be a reason, because the report shows it",
            given=f"resilience_break_glass={reason}",
            possible="a text such as -e 'resilience_break_glass=\"region a is gone, no approver answers\"'",
        )
    about = _about(subject, requester)
    return {"kind": "break_glass", "reason": reason.strip(), **about, "needed": subject.needed, "at": stamp(now)}


def unsigned_override(subject: Subject) -> RefusedError:
    """The error for a promotion without proof of the fence while approvals are switched off."""
    return RefusedError(
        "the old primary could still accept writes. A promotion without a proven fence needs the approval of two"
        " people, but approvals are switched off",
        given=f"resilience_approval_mode=none, {subject}",
        next_step="switch the old primary's host off at its power supply or hypervisor. Then run the same command again"
        " without resilience_accept_unfenced: the playbook asks the fence agent (resilience_fence_agent) whether the"
        " host is off. To promote without this proof, set resilience_approval_mode to ssh or awx; in an emergency, add"
        " -e resilience_break_glass=<reason>",
    )


def refuse_differences(approved: Subject, subject: Subject, what: str, **advice: t.Any) -> None:
    """Require that ``subject`` equals ``approved``.

    :param advice: the next step after a difference, as for :class:`RefusedError`.
    :raises RefusedError: a field differs. The message shows each difference with both values.
    """
    differences = [
        f"{name} is {_shown(mine)} here, and {_shown(theirs)} {what}"
        for name, mine, theirs in (
            ("the operation", subject.operation, approved.operation),
            ("the cluster", subject.cluster, approved.cluster),
            *(
                (name, subject.parameters.get(name), approved.parameters.get(name))
                for name in sorted({*subject.parameters, *approved.parameters})
            ),
        )
        if mine != theirs
    ]
    if differences:
        raise RefusedError(
            f"the approval is for a different operation: {'; '.join(differences)}",
            given=str(subject),
            possible=str(approved),
            **advice,
        )


def same_person(one: str, other: str) -> bool:
    """Whether two names may mean the same person: ``anna``, ``Anna`` and ``anna@example.org`` do.

    A name without a domain matches every domain.
    """
    left, right = one.strip().casefold(), other.strip().casefold()
    if "@" in left and "@" in right:
        return left == right
    return left.partition("@")[0] == right.partition("@")[0]


def _about(subject: Subject, requester: str) -> Approval:
    """The fields that every kind of approval has: the subject as text, and all that its hash is made of."""
    return {
        "subject": str(subject),
        "operation": subject.operation,
        "parameters": dict(subject.parameters),
        "requester": requester,
        "subject_sha256": subject.sha256,
    }


def _count(signatures: Sequence[Signed]) -> tuple[dict[str, Signed], list[str]]:
    """The signatures that count, one for each person and key, and why the others do not count."""
    counted: dict[str, Signed] = {}
    problems = []
    for signed in signatures:
        problem = signed.problem or _matches_every_name(signed) or _again(signed, counted)
        if problem is not None:
            problems.append(f"{signed.name}: {problem}")
        else:
            counted[signed.principals[0]] = signed
    return counted, problems


def _matches_every_name(signed: Signed) -> str | None:
    patterns = [name for name in signed.principals if any(letter in name for letter in "*?!")]
    return f"the approvers' list names '{patterns[0]}' for its key, which matches every name" if patterns else None


def _is_by(signed: Signed, person: str) -> bool:
    return any(same_person(name, person) for name in signed.principals)


def _again(signed: Signed, counted: Mapping[str, Signed]) -> str | None:
    for name, other in counted.items():
        if signed.fingerprint == other.fingerprint or any(
            same_person(mine, theirs) for mine in signed.principals for theirs in other.principals
        ):
            return f"{name} has already signed"
    return None

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Statements that create PostgreSQL's roles, databases and privileges. Pure: no I/O."""

from __future__ import annotations

import base64
import hashlib
import hmac
import secrets
import stringprep
import typing as t
import unicodedata

#: PostgreSQL's own numbers.
ITERATIONS: t.Final = 4096
SALT_BYTES: t.Final = 16
#: PgBouncer gets a role's SCRAM secret from this function. The function runs as a superuser, so it looks up names only
#: in pg_catalog. It never returns the secret of a superuser or of a replication role: an attacker who controls a
#: gateway must not get those.
LOOKUP: t.Final = """
DROP SCHEMA IF EXISTS resilience_lookup CASCADE;
CREATE SCHEMA resilience_lookup;
CREATE FUNCTION resilience_lookup.secret_of(text) RETURNS TABLE (name text, secret text)
LANGUAGE sql STABLE STRICT SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
  SELECT rolname::text, rolpassword FROM pg_catalog.pg_authid
  WHERE rolname = $1 AND rolcanlogin AND NOT rolsuper AND NOT rolreplication
  AND (rolvaliduntil IS NULL OR rolvaliduntil > now()) AND pg_has_role(oid, {group}, 'MEMBER')
$$;
REVOKE ALL ON FUNCTION resilience_lookup.secret_of(text) FROM PUBLIC;
GRANT USAGE ON SCHEMA resilience_lookup TO {role};
GRANT EXECUTE ON FUNCTION resilience_lookup.secret_of(text) TO {role};
"""
#: Characters that a normalised password must not have (RFC 4013, 2.3). A password with one of them is hashed as it is.
PROHIBITED: t.Final = (
    stringprep.in_table_c12, stringprep.in_table_c21_c22, stringprep.in_table_c3, stringprep.in_table_c4,
    stringprep.in_table_c5, stringprep.in_table_c6, stringprep.in_table_c7, stringprep.in_table_c8,
    stringprep.in_table_c9, stringprep.in_table_a1,
)  # fmt: skip


#: Reads application databases. The role has no password, so it can log in only over the local socket.
READER: t.Final[dict[str, t.Any]] = {
    "name": "resilience_reader",
    "bypass_rls": True,
    "in_english": True,
    "member_of": ["pg_read_all_data"],
}
#: For a role whose errors a program reads. A database may have another lc_messages than the server.
IN_ENGLISH: t.Final = "SET lc_messages = 'C'"
ATTRIBUTES: t.Final = {
    "login": "LOGIN", "replication": "REPLICATION", "bypass_rls": "BYPASSRLS", "in_english": IN_ENGLISH,
}  # fmt: skip


class Role(t.NamedTuple):
    """A role as it is on the server. ``verifier`` is its stored password hash."""

    verifier: str = ""
    login: bool = False
    replication: bool = False
    bypass_rls: bool = False
    in_english: bool = False
    acts_as: str = ""
    member_of: t.Sequence[str] = ()


def identifier(name: str) -> str:
    return '"' + name.replace('"', '""') + '"'


def literal(text: str) -> str:
    return "'" + text.replace("'", "''") + "'"


def prepared(password: str) -> bytes:
    """The password in the normalised form that SCRAM hashes (RFC 4013)."""
    mapped = "".join(
        " " if stringprep.in_table_c12(sign) else sign for sign in password if not stringprep.in_table_b1(sign)
    )
    normal = unicodedata.normalize("NFKC", mapped)
    usable = normal and not any(prohibits(sign) for sign in normal for prohibits in PROHIBITED)
    return (normal if usable else password).encode()


def verifier(password: str, salt: bytes | None = None, iterations: int = ITERATIONS) -> str:
    """The SCRAM-SHA-256 secret that PostgreSQL stores for a password."""
    salt = secrets.token_bytes(SALT_BYTES) if salt is None else salt
    salted = hashlib.pbkdf2_hmac("sha256", prepared(password), salt, iterations)
    stored = hashlib.sha256(hmac.digest(salted, b"Client Key", "sha256")).digest()
    parts = (base64.b64encode(part).decode() for part in (salt, stored, hmac.digest(salted, b"Server Key", "sha256")))
    return "SCRAM-SHA-256${}:{}${}:{}".format(iterations, *parts)


def matches(password: str, kept: str) -> bool:
    """Whether ``kept`` is a SCRAM-SHA-256 secret of this password."""
    method, _dollar, rest = kept.partition("$")
    iterations, _colon, salt = rest.partition("$")[0].partition(":")
    if method != "SCRAM-SHA-256" or not iterations.isdigit():
        return False
    return hmac.compare_digest(verifier(password, base64.b64decode(salt), int(iterations)), kept)


def replaces(wanted: t.Mapping[str, t.Any], found: Role | None) -> bool:
    """Whether the role gets another password, so that clients with the present one could not log in any more."""
    if found is None or not found.verifier or not found.login or wanted.get("login", "allowed") != "allowed":
        return False
    return wanted.get("password") is not None and not matches(wanted["password"], found.verifier)


def for_role(wanted: t.Mapping[str, t.Any], found: Role | None) -> t.Iterator[str]:
    """Statements for one role. Additional attributes and memberships stay. An additional password is removed."""
    name, login = identifier(wanted["name"]), wanted.get("login", "allowed")
    if login == "refused":
        # Another role may have the same name.
        ours = found is not None and found.acts_as == (wanted.get("acts_as") or found.acts_as)
        if found is not None and ours and (found.login or found.verifier):
            yield f"ALTER ROLE {name} NOLOGIN PASSWORD NULL"
        return
    if found is None:
        yield f"CREATE ROLE {name}"
        found = Role()
    needed = {**wanted, "login": login == "allowed"}
    for attribute, word in ATTRIBUTES.items():
        if needed.get(attribute) and not getattr(found, attribute):
            yield f"ALTER ROLE {name} {word}"
    if login == "allowed":
        yield from _password(name, wanted.get("password"), found.verifier)
    yield from _rights(name, wanted, found)


def refused_clients(
    wanted: t.Sequence[t.Mapping[str, t.Any]], found: t.Mapping[str, Role], clients: t.Collection[str]
) -> set[str]:
    """The wanted roles that :data:`LOOKUP` refuses because someone has given them REPLICATION."""
    served = {role["name"] for role in wanted if (role.get("acts_as") or role["name"]) in clients}
    served -= {role["name"] for role in wanted if role.get("replication")}
    return {name for name in served if found.get(name, Role()).replication}


def _password(name: str, password: str | None, kept: str) -> t.Iterator[str]:
    if password is None:
        if kept:
            yield f"ALTER ROLE {name} PASSWORD NULL"
    elif not matches(password, kept):
        yield f"ALTER ROLE {name} PASSWORD {literal(verifier(password))}"


def _rights(name: str, wanted: t.Mapping[str, t.Any], found: Role) -> t.Iterator[str]:
    acts_as = wanted.get("acts_as")
    for group in [*wanted["member_of"], *([acts_as] if acts_as else [])]:
        if group not in found.member_of:
            yield f"GRANT {identifier(group)} TO {name}"
    if acts_as and acts_as != found.acts_as:
        yield f"ALTER ROLE {name} SET role = {literal(acts_as)}"


def for_lookup(group: str, role: str) -> tuple[str, str]:
    """The statements that create the lookup function for ``role``, and the checksum that they store as its comment."""
    text = LOOKUP.format(group=literal(group), role=identifier(role))
    mark = hashlib.sha256(text.encode()).hexdigest()
    comment = f"COMMENT ON FUNCTION resilience_lookup.secret_of(text) IS {literal(mark)}"
    return f"BEGIN;{text}{comment};\nCOMMIT", mark


def for_database(name: str, owner: str, found: str | None) -> t.Iterator[str]:
    """Statements for one database. ``found`` is its present owner, or None if the database does not exist."""
    if found is None:
        yield f"CREATE DATABASE {identifier(name)} OWNER {identifier(owner)}"
    elif found != owner:
        yield f"ALTER DATABASE {identifier(name)} OWNER TO {identifier(owner)}"

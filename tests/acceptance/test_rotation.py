# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""New keys for the lab's repositories, new certificates, and requests that must be refused."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

import pytest
import renewal
from lab_hosts import Lab

SECONDS = 600


def report(evidence: Path, operation: str) -> dict[str, t.Any]:
    [path] = evidence.glob(f"*-{operation}-lab/report.json")
    return t.cast(dict[str, t.Any], json.loads(path.read_text(encoding="utf-8")))


def info(lab: Lab) -> dict[str, t.Any]:
    [repository] = lab.group("repositories")
    said = lab.said(repository, "cd / && runuser -u postgres -- pgbackrest --stanza=lab --output=json info")
    [stanza] = json.loads(said)
    return t.cast(dict[str, t.Any], stanza)


@pytest.fixture(scope="module")
def key(lab: Lab) -> t.Iterator[renewal.NextKey]:
    """The next key is in the inventory, but not yet in escrow."""
    with renewal.planned(lab, in_escrow=False) as planned:
        yield planned


def authorities(lab: Lab, host: str) -> int:
    return int(lab.said(host, "grep -c BEGIN /etc/fraiseql-resilience/tls/ca.crt"))


def test_site_does_not_change_the_key(lab: Lab, key: renewal.NextKey, tmp_path: Path) -> None:
    played = lab.play("site", tmp_path, seconds=SECONDS)
    assert played.rc != 0 and "rotate_repository_key" in played.said, played.said
    assert renewal.serving(lab) == key.earlier


def test_a_key_that_is_not_in_escrow_is_refused(lab: Lab, key: renewal.NextKey, tmp_path: Path) -> None:
    played = lab.play("rotate_repository_key", tmp_path)
    assert played.rc != 0 and f"escrow has no key {key.key_id}" in played.said, played.said
    assert renewal.serving(lab) == key.earlier
    renewal.into_escrow(lab.directory / "escrow.yml", lab.secrets["resilience_cipher_passphrase"])


def test_check_mode_changes_nothing(lab: Lab, key: renewal.NextKey, tmp_path: Path) -> None:
    played = lab.play("rotate_repository_key", tmp_path, "--check", confirm=None)
    assert played.rc == 0, played.said
    assert f"Key {key.earlier_id}" in played.said and f"followed by key {key.key_id}" in played.said
    assert renewal.serving(lab) == key.earlier


def test_after_a_rotation_old_backups_stay_readable(lab: Lab, key: renewal.NextKey, tmp_path: Path) -> None:
    before = {backup["label"] for backup in info(lab)["backup"]}
    played = lab.play("rotate_repository_key", tmp_path, seconds=SECONDS)
    assert played.rc == 0, played.said
    found = report(tmp_path, "rotate_repository_key")
    rotated = found["details"]["key_rotation"]
    assert found["verdict"] == "passed"
    assert (rotated["from"]["key_id"], rotated["to"]["key_id"]) == (key.earlier_id, key.key_id)
    stanza = info(lab)
    earlier = rotated["earlier_repositories"]
    assert {repo["status"]["code"] for repo in stanza["repo"]} == {0}
    held = {backup["label"]: backup["database"]["repo-key"] for backup in stanza["backup"]}
    assert before <= set(held) and {held[label] for label in before} <= set(earlier) | set(range(11, 256))
    assert {repo for label, repo in held.items() if label not in before} == {1, 2}
    again = lab.play("rotate_repository_key", tmp_path / "again", seconds=SECONDS)
    assert again.rc == 0, again.said


def test_every_member_can_fetch_wal_of_the_old_key(lab: Lab, key: renewal.NextKey) -> None:
    """The members' ``restore_command`` names no repository, so it also finds segments of the old key."""
    stanza = info(lab)
    [first] = [a["min"] for a in stanza["archive"] if a["database"]["repo-key"] > 10][:1]
    for member in lab.members:
        target = f"/tmp/{first}"
        lab.said(
            member,
            "cd / && runuser -u postgres -- pgbackrest --stanza=lab archive-get %s %s && rm %s",
            first,
            target,
            target,
        )


def test_a_key_is_not_retired_too_early(lab: Lab, key: renewal.NextKey, tmp_path: Path) -> None:
    played = lab.play("retire_repository_key", tmp_path, retire_generation=key.earlier)
    assert played.rc != 0 and "it is long enough from" in played.said, played.said


def test_escrow_has_all_keys(lab: Lab, key: renewal.NextKey, tmp_path: Path) -> None:
    played = lab.play("keys", tmp_path)
    assert played.rc == 0 and f"escrow has key {key.earlier_id}" in played.said, played.said


def test_a_certificate_of_another_host_is_refused(lab: Lab, tmp_path: Path) -> None:
    given = renewal.new_certificates(lab, tmp_path)
    other = {name: path.replace("{{ inventory_hostname }}", lab.members[0]) for name, path in given.items()}
    played = lab.play("rotate_certificates", tmp_path, "--check", confirm=None, **other)
    assert played.rc != 0 and f"is for DNS:{lab.members[0]}" in played.said, played.said


def test_a_certificate_that_expires_sooner_is_refused(lab: Lab, tmp_path: Path) -> None:
    given = renewal.new_certificates(lab, tmp_path, days=40)
    played = lab.play("rotate_certificates", tmp_path, **given)
    assert played.rc != 0 and "earlier than the installed one" in played.said, played.said


def test_certificates_are_rotated_and_no_client_fails(lab: Lab, tmp_path: Path) -> None:
    given = renewal.new_certificates(lab, tmp_path)
    played = lab.play("rotate_certificates", tmp_path, seconds=SECONDS, **given)
    assert played.rc == 0, played.said
    found = report(tmp_path, "rotate_certificates")
    assert found["verdict"] == "passed"
    shown = [check["name"] for check in found["checks"] if "shows it" in check["name"]]
    assert len(shown) == 2 * len(lab.members) + 2, shown
    renewal.keep(lab, tmp_path)


def test_the_old_authority_stays_trusted_if_the_store_needs_it(lab: Lab, tmp_path: Path) -> None:
    known = {host: authorities(lab, host) for host in lab.members}
    given = renewal.new_certificates(lab, tmp_path, authority=True)
    played = lab.play("rotate_certificates", tmp_path, seconds=SECONDS, **given)
    assert played.rc != 0 and "shows a certificate that the new authority did not sign" in played.said, played.said
    for host in lab.members:
        assert authorities(lab, host) == known[host] + 1
        issuer = lab.said(host, "openssl x509 -noout -issuer -in /etc/fraiseql-resilience/tls/host.crt")
        assert "the next authority" in issuer
    back = renewal.new_certificates(lab, tmp_path)
    played = lab.play("rotate_certificates", tmp_path / "back", seconds=SECONDS, **back)
    assert played.rc == 0, played.said
    renewal.keep(lab, tmp_path)
    assert authorities(lab, lab.members[0]) == 1

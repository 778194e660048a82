# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import json
import re
import subprocess
import typing as t
from html import unescape
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import junit, report, signature, verification
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import Bundle
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.proof import Trusted
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.report import Circumstances
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.signature import Signer
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import html

NO_TRUSTED_KEY = Trusted(None)

PAGE = Path(__file__).resolve().parents[5] / "docs/how-to/evidence.md"


@pytest.fixture
def signer(tmp_path: Path) -> Signer:
    key = tmp_path / "key"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(key)], check=True)
    return signature.signer(key, run)


@pytest.fixture
def trusted(tmp_path: Path, signer: Signer) -> Trusted:
    path = tmp_path / "trusted"
    path.write_text(signer.allowed_signers)
    return Trusted(path)


@pytest.fixture
def folder(about: Circumstances, bundle: Bundle, host_lost: dict[str, t.Any], ledger: bytes, signer: Signer) -> Path:
    """A sealed and signed drill. Its files are writable, so that tests can forge them."""
    bundle.add("ledger.jsonl", ledger)
    bundle.timeline.append("sealed")
    found = report.assemble(about, report.of_judged(host_lost), bundle.timeline.read(), "2026-11-23T09:40:00Z")
    contents = {
        "report.json": report.as_text(found),
        "report.html": html.page(found, ledger),
        "junit.xml": junit.junit(found),
        "report.schema.json": report.SCHEMA_FILE.read_bytes(),
    }
    bundle.seal(contents, signer, run)
    for path in bundle.path.iterdir():
        path.chmod(0o644)
    return bundle.path


def verdicts(folder: Path, trusted: Trusted) -> dict[str, str]:
    return {check.name: check.verdict.value for check in verification.verify(folder, trusted, run)}


def reasons(folder: Path, trusted: Trusted = NO_TRUSTED_KEY) -> str:
    return "; ".join(check.reason for check in verification.verify(folder, trusted, run) if check.verdict == "failed")


def test_unchanged_evidence_passes(folder: Path, trusted: Trusted) -> None:
    assert set(verdicts(folder, trusted).values()) == {"passed"}


def test_without_a_trusted_key_the_signer_is_unknown(folder: Path) -> None:
    found = verdicts(folder, NO_TRUSTED_KEY)
    assert found.pop("signer_trusted") == "unknown"
    assert set(found.values()) == {"passed"}


@pytest.mark.parametrize(
    "name",
    [
        "report.json",
        "report.html",
        "timeline.jsonl",
        "ledger.jsonl",
        "junit.xml",
        "report.schema.json",
        "allowed_signers",
    ],
)
def test_a_single_changed_byte_is_found_by_its_file(folder: Path, trusted: Trusted, name: str) -> None:
    data = bytearray((folder / name).read_bytes())
    data[len(data) // 2] ^= 1
    (folder / name).write_bytes(bytes(data))
    assert verdicts(folder, trusted)["files_as_sealed"] == "failed"
    assert f"{name} was changed" in reasons(folder)


def test_a_changed_manifest_fails(folder: Path, trusted: Trusted) -> None:
    (folder / "report.html").write_text("all is well")
    (folder / signature.MANIFEST).write_text(signature.manifest(folder))
    found = verdicts(folder, trusted)
    assert found["files_as_sealed"] == "passed"
    assert found["signature_good"] == "failed"
    assert found["signer_trusted"] == "failed"


def test_a_signature_with_the_forgers_key_is_not_trusted(folder: Path, trusted: Trusted, tmp_path: Path) -> None:
    key = tmp_path / "forger"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(key)], check=True)
    forger = signature.signer(key, run)
    (folder / "report.html").write_text("all is well")
    (folder / signature.ALLOWED_SIGNERS).write_text(forger.allowed_signers)
    (folder / signature.MANIFEST).write_text(signature.manifest(folder))
    signature.sign(folder, forger, run)
    found = verdicts(folder, trusted)
    assert found["signature_good"] == "passed"
    assert found["signer_trusted"] == "failed"


def rewrite(folder: Path, change: t.Callable[[dict[str, t.Any]], None]) -> None:
    """Forge evidence as the key's owner could: change report.json, and update all hashes and the signature."""
    found = json.loads((folder / "report.json").read_text())
    change(found)
    (folder / "report.json").write_bytes(report.as_text(found))


def better_verdict(found: dict[str, t.Any]) -> None:
    found["checks"][0]["verdict"] = "failed"


def better_figure(found: dict[str, t.Any]) -> None:
    found["summary"]["rto_seconds"] = 0.1


def other_schema(found: dict[str, t.Any]) -> None:
    del found["not_tested"]


def other_timeline(found: dict[str, t.Any]) -> None:
    found["evidence"]["timeline_head"] = "0" * 64


@pytest.mark.parametrize(
    ("change", "said"),
    [
        (better_verdict, "the verdict in report.json is passed, but its checks result in failed"),
        (better_figure, "the summary in report.json contradicts its other fields"),
        (other_schema, "not_tested: it is missing"),
        (other_timeline, "report.json belongs to another timeline.jsonl"),
    ],
)
def test_a_report_that_contradicts_itself_fails(
    folder: Path, change: t.Callable[[dict[str, t.Any]], None], said: str
) -> None:
    rewrite(folder, change)
    assert verdicts(folder, NO_TRUSTED_KEY)["report_agrees"] == "failed"
    assert said in reasons(folder)


def test_a_changed_event_is_found(folder: Path) -> None:
    timeline = folder / "timeline.jsonl"
    timeline.write_bytes(timeline.read_bytes().replace(b"says off", b"says on!"))
    assert verdicts(folder, NO_TRUSTED_KEY)["timeline_whole"] == "failed"
    assert "does not follow from line" in reasons(folder)


def test_a_replaced_ledger_is_found(folder: Path) -> None:
    (folder / "ledger.jsonl").write_bytes(b"")
    (folder / signature.MANIFEST).write_text(signature.manifest(folder))
    assert "ledger.jsonl differs from the file that was added in line" in reasons(folder)


def test_a_folder_without_a_seal_fails(bundle: Bundle) -> None:
    [check] = verification.verify(bundle.path, NO_TRUSTED_KEY, run)
    assert check.verdict == "failed"
    assert "has no SHA256SUMS" in check.reason


def test_an_unsigned_folder_is_unknown_and_a_removed_signature_fails(folder: Path, trusted: Trusted) -> None:
    (folder / signature.SIGNATURE).unlink()
    found = verdicts(folder, trusted)
    assert found["signature_good"] == "unknown"
    assert found["signer_trusted"] == "unknown"
    assert found["report_agrees"] == "failed"
    assert "says that it is signed" in reasons(folder)


def test_a_report_without_its_break_glass_entry_fails(bundle: Bundle, about: Circumstances) -> None:
    broken = {"kind": "break_glass", "reason": "nobody answers"}
    bundle.timeline.append("approval", approval=broken)
    for approvals, said in (([broken], ""), ([], "lacks an approval or a break-glass entry")):
        found = report.assemble(about, {"approvals": approvals}, bundle.timeline.read(), "2026-11-23T09:40:00Z")
        bundle.seal({"report.json": report.as_text(found)}, None, run)
        assert (said in reasons(bundle.path)) if said else "lacks an approval" not in reasons(bundle.path)


def test_the_printed_commands_verify_the_evidence(folder: Path) -> None:
    """They only need coreutils, OpenSSH and Python's standard library."""
    for command in html.verify_commands():
        done = subprocess.run(command, shell=True, cwd=folder, check=False, capture_output=True, text=True)
        assert done.returncode == 0, done.stderr


def test_the_printed_commands_find_a_change(folder: Path) -> None:
    timeline = folder / "timeline.jsonl"
    timeline.write_bytes(timeline.read_bytes().replace(b"says off", b"says on!"))
    sums, _signed, chain = html.verify_commands()
    assert subprocess.run(sums, shell=True, cwd=folder, check=False, capture_output=True).returncode != 0
    assert subprocess.run(chain, shell=True, cwd=folder, check=False, capture_output=True).returncode != 0


@pytest.mark.parametrize("source", ["report.html", PAGE], ids=["report", "page"])
def test_the_copied_block_of_commands_fails_if_any_file_was_changed(folder: Path, source: str | Path) -> None:
    [block] = re.findall(r"(?s)sha256sum --check.*?OK\"\)'", unescape((folder / source).read_text(encoding="utf-8")))
    assert subprocess.run(block, shell=True, cwd=folder, check=False, capture_output=True).returncode == 0
    (folder / "report.html").write_text("forged", encoding="utf-8")
    assert subprocess.run(block, shell=True, cwd=folder, check=False, capture_output=True).returncode != 0


def test_the_printed_command_accepts_a_marked_incomplete_line(bundle: Bundle) -> None:
    with bundle.timeline.path.open("ab") as file:
        file.write(b'{"clock":"control","operator":{"awx":{}}')
    bundle.timeline.append("sealed")
    (bundle.path / "report.json").write_text(json.dumps({"evidence": {"timeline_head": bundle.timeline.read().head}}))
    done = subprocess.run(html.CHAIN_COMMAND, shell=True, cwd=bundle.path, check=False, capture_output=True, text=True)
    assert done.stdout == "timeline.jsonl: OK\n", done.stderr

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a sealed evidence folder can be trusted. All code that reads evidence checks this first."""

from __future__ import annotations

import json
import shlex
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import signature
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import REPORT

LIST = "resilience_evidence_allowed_signers"
KEY = "resilience_evidence_key"
NAME_SIGNERS = f"run this command again with -e {LIST}=<file>, a list of the keys that you trust"


@dataclass(frozen=True)
class Trusted:
    """The keys whose signatures count.

    ``signers``: an allowed_signers file for ``ssh-keygen -Y verify``; if ``None``, ``missing`` says why.
    ``temporary``: the file is removed when the run ends, so no advice may name it.
    """

    signers: Path | None
    missing: str = f"neither {LIST} nor {KEY} is set"
    temporary: bool = False


@dataclass(frozen=True)
class Doubt:
    """Why a folder cannot be trusted, and what to do next.

    ``changed``: a file was changed, added or removed after sealing. If false, the signer is not known or not trusted.
    """

    reason: str
    next_step: str
    changed: bool = False

    def __str__(self) -> str:
        return f"{self.reason}. Next: {self.next_step}"


def doubt(folder: Path, trusted: Trusted, run: Runner) -> Doubt | None:
    """Why a sealed folder cannot be trusted; ``None`` if a trusted key signed it and no file was changed since.

    :raises OSError: the folder cannot be read.
    """
    here = shlex.quote(str(folder.absolute()))
    changed = signature.differences(folder)
    if changed:
        return Doubt("; ".join(changed), f"cd {here} && sha256sum --check --quiet {signature.MANIFEST}", changed=True)
    if not (folder / signature.SIGNATURE).exists():
        return Doubt(
            f"the evidence is not signed: {signature.SIGNATURE} is missing",
            f"run the drill again with -e {KEY}=<private key>",
        )
    if trusted.signers is None:
        return Doubt(f"the signature cannot be verified: {trusted.missing}", NAME_SIGNERS)
    problem = signature.verify(folder, trusted.signers, run)
    if problem:
        verify = (
            f"ssh-keygen -Y verify -f {shlex.quote(str(trusted.signers))} -I {signature.IDENTITY}"
            f" -n {signature.NAMESPACE} -s {here}/{signature.SIGNATURE} < {here}/{signature.MANIFEST}"
        )
        return Doubt(f"no trusted key signed the evidence ({problem})", NAME_SIGNERS if trusted.temporary else verify)
    sealed_as = _sealed_as(folder)
    if sealed_as not in (None, folder.name):
        return Doubt(
            f"the folder is a copy of {sealed_as}",
            f"mv -nT {here} {shlex.quote(str(folder.with_name(str(sealed_as))))}",
        )
    return None


def _sealed_as(folder: Path) -> str | None:
    """The folder's name when it was sealed. Without this check, a copy under another name would count as a drill."""
    if not (folder / REPORT).exists():
        return None
    report: t.Any = json.loads((folder / REPORT).read_text(encoding="utf-8"))
    name = report.get("evidence", {}).get("folder") if isinstance(report, dict) else None
    return None if name is None else str(name)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carry sealed evidence folders between the control node and a host that keeps copies.

Neither side trusts the other one: only regular files travel, and no name leads out of its folder.
"""

from __future__ import annotations

import base64
import re
import tempfile
import zlib
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from fnmatch import fnmatchcase
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import bundle, signature

DIRECTORY = "/var/lib/fraiseql-resilience-evidence"
#: Number of folders of each operation to read, the newest first.
NEWEST = 100
#: Bytes of the largest file that is unpacked.
LARGEST = 2**30
FOLDER = re.compile(r"\d{8}T\d{6}Z-(?P<operation>\w+)-(?P<cluster>[\w.-]+)")

#: The files of a folder by their path in it, compressed and in Base64.
Packed = Mapping[str, str]


def newest(directory: Path, cluster: str, operations: Sequence[str], since: str | None = None) -> list[Path]:
    """The cluster's newest sealed folders of each operation that matches a pattern in ``operations``.

    :param since: a day such as 2027-01-04. All folders from this day on count as newest.
    """
    found = []
    counted: Counter[str] = Counter()
    for manifest in sorted(directory.glob(f"*/{signature.MANIFEST}"), reverse=True):
        name = FOLDER.fullmatch(manifest.parent.name)
        if name and name["cluster"] == cluster and any(fnmatchcase(name["operation"], one) for one in operations):
            counted[name["operation"]] += 1
            if counted[name["operation"]] <= NEWEST or (since and name[0] >= since.replace("-", "")):
                found.append(manifest.parent)
    return found


def missing(
    directory: Path, cluster: str, operations: Sequence[str], known: Collection[str], since: str | None = None
) -> dict[str, Packed]:
    """The folders of :func:`newest` that the control node does not have, by name."""
    with owned_files.refusing(directory, "read"), owned_files.as_owner(directory / "folder", reading=True):
        return {
            path.name: pack(path) for path in newest(directory, cluster, operations, since) if path.name not in known
        }


def receive(directory: Path, cluster: str, folders: Mapping[str, Packed]) -> list[str]:
    """Add the folders that a host of the cluster has sent. Returns the names of the new folders.

    :raises InputError: a folder belongs to another cluster. In a fleet, it would change that cluster's status.
    """
    for name in filter(None, map(FOLDER.fullmatch, folders)):
        if name["cluster"] != cluster:
            raise InputError(f"a host of {cluster} has sent evidence of another cluster", given=name[0])
    return [name for name, packed in folders.items() if add(directory, name, packed)]


def pack(folder: Path) -> Packed:
    """:raises RefusedError: a file cannot be read."""
    with owned_files.refusing(folder, "read"):
        paths = [path for path in folder.rglob("*") if path.is_file() and not path.is_symlink()]
        return {
            path.relative_to(folder).as_posix(): base64.b64encode(zlib.compress(path.read_bytes(), 1)).decode("ascii")
            for path in paths
        }


def add(directory: Path, name: str, packed: Packed) -> bool:
    """Write a folder completely or not at all. Returns false if the directory already has it.

    :raises InputError: a name would lead out of the folder, or a file cannot be unpacked.
    :raises RefusedError: the directory has other evidence of this name, or cannot be written.
    """
    if not FOLDER.fullmatch(name) or any({"", ".", ".."} & set(path.split("/")) or "\0" in path for path in packed):
        raise InputError("the evidence folder or one of its files has an invalid name", given=repr(name))
    target = directory / name
    owned_files.make_directory(directory, mode=0o700)
    with owned_files.refusing(target, "written"), owned_files.as_owner(target):
        if target.exists():
            if (target / signature.MANIFEST).read_bytes() != _unpacked(packed.get(signature.MANIFEST, "")):
                raise RefusedError("other evidence already has this name", given=str(target))
            return False
        with tempfile.TemporaryDirectory(prefix=".new-", dir=directory) as fresh:
            for path, text in packed.items():
                file = Path(fresh, name, path)
                file.parent.mkdir(parents=True, exist_ok=True)
                bundle.write(file, _unpacked(text))
                file.chmod(0o444)
            Path(fresh, name).rename(target)
        owned_files.sync(directory)
    return True


def _unpacked(text: str) -> bytes:
    stream = zlib.decompressobj()
    try:
        content = stream.decompress(base64.b64decode(text), LARGEST)
    except (ValueError, zlib.error) as error:
        raise InputError(f"a file of the evidence cannot be unpacked: {error}") from error
    if not stream.eof:
        raise InputError(f"a file of the evidence is incomplete, or has more than {LARGEST} bytes")
    return content

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Store the collection's own files in a repository. pgBackRest 2.60 has no command that writes a file of any name.

Encrypted files go where ``archive-push`` puts a file that is no segment: ``archive/<stanza>/<id>/<name>``. pgBackRest
ignores them there. Files in plain text need direct access to the repository. See decision 0043.
"""

from __future__ import annotations

import base64
import hashlib
import json
import os
import re
import shlex
import typing as t
from pathlib import Path
from urllib.parse import quote, urlsplit

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

CONFIGURATION = "/etc/pgbackrest.conf"
#: The folder of an archive: PostgreSQL's version, and a number that grows with each upgrade.
ARCHIVE = re.compile(r"[\d.]+-(\d+)")
#: pgBackRest says this while another archive-push holds the lock on the repository host. Its exit code varies.
LOCKED = "unable to acquire lock"
#: Ends the shell after any other error.
RETRY = f'code=$?; case $said in *"{LOCKED}"*) sleep 0.2 ;; *) echo "$said" >&2; exit $code ;; esac'
#: TMPDIR may name a directory of root.
WRITE_AND_PUSH = 'set -e; here=$(mktemp -dp /tmp); trap \'rm -r "$here"\' EXIT; FILE=$here/$1; cat >"$FILE"; '
#: Other users could read the key in an argument.
CURL = 'exec curl --config <(printf "%s\\n" "$S3_LOGIN") "$@"'


def configuration(client: Client) -> Path:
    """Return the file from which pgBackRest reads its configuration."""
    given = [one.removeprefix("--config=") for one in client.options if one.startswith("--config=")]
    return Path(given[-1] if given else {**os.environ, **client.env}.get("PGBACKREST_CONFIG", CONFIGURATION))


def section(client: Client, name: str) -> dict[str, str]:
    """Return the options in one section of this host's configuration."""
    text = owned_files.read(configuration(client)) or ""
    lines = "".join(re.findall(rf"(?ms)^\[{re.escape(name)}\]$(.*?)(?=^\[|\Z)", text))
    return dict(re.findall(r"(?m)^([\w-]+)=(.*?)\s*$", lines))


def options(client: Client, repo: int) -> dict[str, str]:
    """Return this host's options for writing to one repository, from the section ``global`` of its configuration.

    :raises UnknownError: the configuration has no such repository.
    """
    wanted = re.compile(rf"repo{repo}-.*|io-timeout|lock-path|log-path")
    found = {name: value for name, value in section(client, "global").items() if wanted.fullmatch(name)}
    if not any(name.startswith("repo") for name in found):
        raise UnknownError(
            f"{configuration(client)} has no repository {repo} to write to. The playbook site writes this file"
        )
    return found


def pushing(client: Client, repo: int) -> tuple[str, dict[str, str]]:
    """Return a shell command that stores the file ``$FILE`` in this repository only, and the command's environment."""
    argv = [client.program, "--no-config", f"--stanza={client.stanza}", "--log-level-console=off"]
    push = shlex.join([*argv, "--log-level-stderr=warn", "archive-push"])
    command = f'until said=$({push} "$FILE" 2>&1); do {RETRY}; done'
    own = {f"PGBACKREST_{name.upper().replace('-', '_')}": value for name, value in options(client, repo).items()}
    return command, {**client.env, **own}


def put(client: Client, repo: int, name: str, text: str) -> None:
    """Store a text in the archive's folder, encrypted like WAL.

    :raises CommandError: pgBackRest did not store it.
    """
    command, env = pushing(client, repo)
    argv = ["bash", "-c", WRITE_AND_PUSH + command, "put", name]
    client.run(argv, timeout=client.timeout, user=client.user, env=env, stdin=text)


def listed(client: Client, repo: int, prefix: str) -> dict[str, str]:
    """Return the paths of the files in the newest archive's folder that begin with ``prefix``, sorted by name."""
    top = f"archive/{client.stanza}"
    found = filter(None, map(ARCHIVE.fullmatch, client.files(repo, top, recurse=False)))
    newest = max(found, key=lambda one: int(one[1]), default=None)
    names = client.files(repo, f"{top}/{newest[0]}", recurse=False) if newest else {}
    return {name: f"{top}/{newest[0]}/{name}" for name in sorted(names) if newest and name.startswith(prefix)}


def takes_plain(client: Client, repo: int) -> bool:
    """Whether :func:`put_plain` can write to this repository."""
    known = options(client, repo)
    return known.get(f"repo{repo}-type", "posix") in ("posix", "cifs") or f"repo{repo}-s3-key" in known


def put_plain(client: Client, repo: int, path: str, text: str) -> None:
    """Store a text at a path of the repository, without encryption. See :func:`takes_plain`.

    :raises ResilienceError: the file system or the object store refuses it.
    """
    known = {name.removeprefix(f"repo{repo}-"): value for name, value in options(client, repo).items()}
    place = Path(known["path"], path)
    if known.get("type") == "s3":
        login = f"user = {json.dumps(known['s3-key'] + ':' + known['s3-key-secret'])}"
        argv = ["bash", "-c", CURL, "put", *_upload(known, str(place), text.encode())]
        client.run(argv, timeout=client.timeout, user=client.user, env={"S3_LOGIN": login}, stdin=text)
    else:
        # Never write to an empty mount point: the disk would later hide the file.
        if not (backups := Path(known["path"], "backup")).is_dir():
            raise UnknownError(f"the directory {backups} of repository {repo} is missing. Is its disk mounted?")
        owned_files.make_directory(place.parent, client.user, mode=0o750)
        owned_files.write(place, text, mode=0o640, user=client.user)


def _upload(known: t.Mapping[str, str], key: str, content: bytes) -> list[str]:
    """The arguments with which curl sends its standard input to the bucket."""
    # pgBackRest also accepts an endpoint with a scheme or a port.
    endpoint = urlsplit("//" + known["s3-endpoint"].removeprefix("https://"))
    host = endpoint.netloc if endpoint.port else f"{endpoint.netloc}:{known.get('storage-port', 443)}"
    bucket = known["s3-bucket"]
    root = f"{host}/{bucket}" if known.get("s3-uri-style") == "path" else f"{bucket}.{host}"
    # A bucket with object lock requires this checksum.
    md5 = base64.b64encode(hashlib.md5(content, usedforsecurity=False).digest()).decode()
    return [
        "--silent", "--show-error", "--fail", "--noproxy", "*", "--aws-sigv4", f"aws:amz:{known['s3-region']}:s3",
        *(["--cacert", known["storage-ca-file"]] if "storage-ca-file" in known else []),
        "--header", f"x-amz-content-sha256: {hashlib.sha256(content).hexdigest()}", "--header", f"Content-MD5: {md5}",
        "--header", "Content-Type: text/plain", "--request", "PUT", "--data-binary", "@-", f"https://{root}{quote(key)}",
    ]  # fmt: skip

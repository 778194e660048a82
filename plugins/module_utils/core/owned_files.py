# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads and writes files in other users' directories with the rights of those users, although this process is root.

The owner of a directory can replace a file in it by a link at any time, also between two system calls. A check before
the write therefore does not help. Root takes the owner's identity first, as sshd does before it reads a user's
authorized_keys. A link then leads only to files that the owner can change without root.

The identity applies to the whole process: threads that need root must not run at the same time. :func:`command.run`
starts programs as the same user. This module is not for directories of root in which other users may write, such as
/tmp.
"""

from __future__ import annotations

import contextlib
import errno
import functools
import grp
import io
import os
import pwd
import shutil
import stat
import tempfile
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError

#: The kernel follows at most this many links in one path.
MOST_LINKS = 40


class _Way(t.NamedTuple):
    """The first directory on a path that does not belong to root, with its owner's uid.

    ``beyond`` are the names of the directories below it. ``uid`` is 0 if all directories belong to root.
    """

    uid: int
    directory: Path
    beyond: tuple[str, ...] = ()


def owner(path: Path) -> int:
    """The uid of the user who can replace ``path``: the first owner other than root on the way to it.

    Only root can change the way up to that directory, so the answer stays true.
    """
    return _way(path).uid


def _way(path: Path) -> _Way:
    at, links = Path("/"), 0
    ahead = list(reversed(Path(os.path.abspath(path)).parts[1:-1]))
    while ahead:
        step = at / ahead.pop()
        try:
            status = step.lstat()
        except FileNotFoundError:
            break
        if status.st_uid != 0:
            return _Way(status.st_uid, step, tuple(reversed(ahead)))
        if not stat.S_ISLNK(status.st_mode):
            at = Path(os.path.normpath(step))
            continue
        links += 1
        if links > MOST_LINKS:
            raise RefusedError(f"the path {path} contains too many symbolic links", given=str(step))
        target = step.readlink()
        at = Path("/") if target.is_absolute() else at
        ahead += reversed([part for part in target.parts if part != "/"])
    return _Way(0, at)


@contextlib.contextmanager
def as_owner(path: Path, *, reading: bool = False) -> t.Iterator[None]:
    """Act as the user who can replace ``path``, or as root if only root can.

    :param reading: without it, the user first gets the files that root created there (:func:`_hand_over`).
    """
    way = _way(path) if os.geteuid() == 0 else _Way(0, path)
    if way.uid != 0:
        _demand_user(way)
        if not reading:
            _hand_over(way, path.name)
    with _as_uid(way.uid):
        yield


@contextlib.contextmanager
def as_user(name: str | None) -> t.Iterator[None]:
    """Act as the user ``name``. With None, or if this process is not root, the user does not change.

    :raises InputError: this host has no such user.
    """
    try:
        uid = pwd.getpwnam(name).pw_uid if name and os.geteuid() == 0 else 0
    except KeyError as error:
        raise InputError("this host has no such user", given=name, next_playbook="site") from error
    with _as_uid(uid):
        yield


@contextlib.contextmanager
def _as_uid(uid: int) -> t.Iterator[None]:
    if uid == 0:
        yield
        return
    gid, groups = _groups(uid)
    before = os.getegid(), os.getgroups()
    os.setgroups(groups)
    os.setegid(gid)
    os.seteuid(uid)
    try:
        yield
    finally:
        os.seteuid(0)
        os.setegid(before[0])
        os.setgroups(before[1])


@functools.cache
def _groups(uid: int) -> tuple[int, list[int]]:
    """The user's primary group, and all groups. Cached, because a directory service that is down answers slowly.

    :raises KeyError: this host has no such user.
    """
    entry = pwd.getpwuid(uid)
    return entry.pw_gid, os.getgrouplist(entry.pw_name, entry.pw_gid)


def _demand_user(way: _Way) -> None:
    """:raises RefusedError: the directory's owner is not a user of this host."""
    try:
        _groups(way.uid)
    except KeyError as error:
        raise RefusedError(
            f"{way.directory} belongs to uid {way.uid}, but this host has no user with that uid",
            next_step=f"with chown, give {way.directory} to the user whose service uses it, for example postgres. The"
            " command below lists what else belongs to that uid",
            next_shell=f"find /etc /var/lib -xdev -maxdepth 4 -uid {way.uid}",
        ) from error


def _hand_over(way: _Way, name: str) -> None:
    """Give the user two things that root created in the user's directory: ``name``, and the directory around it.

    pg_createcluster leaves such directories. No step follows a link.
    Root keeps a file with a second hard link, because the other name may be anywhere. Root also keeps a file that not
    every user may read, because it may hold a secret.
    """
    nothing_followed = os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK
    with contextlib.ExitStack() as opened, contextlib.suppress(OSError):
        at = os.open(way.directory, nothing_followed | os.O_DIRECTORY)
        opened.callback(os.close, at)
        gid = os.fstat(at).st_gid
        for step in way.beyond:
            at = os.open(step, nothing_followed | os.O_DIRECTORY, dir_fd=at)
            opened.callback(os.close, at)
        if os.fstat(at).st_uid == 0:
            os.fchown(at, way.uid, gid)
        if os.stat(name, dir_fd=at, follow_symlinks=False).st_uid == 0:
            file = os.open(name, nothing_followed, dir_fd=at)
            opened.callback(os.close, file)
            status = os.fstat(file)
            harmless = stat.S_ISDIR(status.st_mode) or (status.st_nlink == 1 and status.st_mode & stat.S_IROTH)
            if status.st_uid == 0 and harmless:
                os.fchown(file, way.uid, gid)


class NotAFileError(OSError):
    """The path leads to a directory, a pipe or a device."""


@contextlib.contextmanager
def opened(path: Path) -> t.Iterator[t.BinaryIO]:
    """Open a file for reading. Another user may have put a pipe in its place, which would block this process for ever.

    :raises OSError: the file cannot be read, or is no regular file (:class:`NotAFileError`).
    """
    with os.fdopen(os.open(path, os.O_RDONLY | os.O_NONBLOCK | os.O_NOCTTY), "rb") as file:
        if not stat.S_ISREG(os.fstat(file.fileno()).st_mode):
            raise NotAFileError(errno.EINVAL, "this is no regular file", str(path))
        yield file


def read_bytes(path: Path) -> bytes:
    """The bytes of a file, if the user who can replace it may read them.

    :raises OSError: the file cannot be read, or is no regular file.
    """
    with as_owner(path, reading=True), opened(path) as file:
        return file.read()


def read(path: Path) -> str | None:
    """The text of a file; None if the file does not exist.

    :raises RefusedError: the file cannot be read.
    """
    with refusing(path, "read"):
        try:
            return io.TextIOWrapper(io.BytesIO(read_bytes(path)), encoding="utf-8").read()
        except FileNotFoundError:
            return None


def write(
    path: Path,
    content: str | bytes = b"",
    *,
    mode: int = 0o644,
    user: str | None = None,
    group: str | None = None,
    durable: bool = True,
) -> None:
    """Write a file atomically. It belongs to the owner of its directory.

    :param user: the owner of the file, if only root can change the directory.
    :param durable: wait until the file is on disk, which can take long on a busy disk.
    :raises RefusedError: the file cannot be written. Its old content is still there.
    """
    data = content.encode("utf-8") if isinstance(content, str) else content
    with as_owner(path), refusing(path, "written"):
        descriptor, name = tempfile.mkstemp(prefix=f".{path.name}.", dir=path.parent)
        try:
            with os.fdopen(descriptor, "wb") as file:
                _permit(descriptor, user, group, mode)
                file.write(data)
                file.flush()
                if durable:
                    os.fsync(descriptor)
            os.replace(name, path)
        except BaseException:
            os.unlink(name)
            raise
        if durable:
            sync(path.parent)


def remove(path: Path) -> None:
    """Remove a file, or the link in its place. A missing file is no error.

    :raises RefusedError: the file cannot be removed.
    """
    with as_owner(path), refusing(path, "removed"):
        path.unlink(missing_ok=True)


def remove_tree(directory: Path) -> None:
    """Remove a directory with its content.

    :raises RefusedError: the directory cannot be removed. A part of its content may be gone.
    """
    with as_owner(directory), refusing(directory, "removed"):
        shutil.rmtree(directory)


def make_directory(path: Path, user: str | None = None, mode: int = 0o755) -> None:
    """Create a directory and its parent directories. An existing directory keeps its mode.

    :param user: the owner, if only root can replace the directory. Otherwise the owner of the parent directory owns it.
    :raises RefusedError: the directory cannot be created.
    """
    with as_owner(path), refusing(path, "made"):
        if path.is_dir():
            return
        path.parent.mkdir(parents=True, exist_ok=True)
        try:
            path.mkdir(mode=mode)
        except FileExistsError:
            if path.is_dir():
                return  # Another process created it in this moment.
            raise
        if user is not None and os.geteuid() == 0:
            os.chown(path, *_ids(user, None))


def permit(directory: Path, user: str | None, group: str | None, mode: int) -> None:
    """Set owner, group and mode of a directory.

    :raises RefusedError: the user who owns the directory may not make this change.
    """
    # root may own the link while another user owns the directory that it leads to.
    with as_owner(directory / "entry" if directory.is_symlink() else directory), refusing(directory, "changed"):
        descriptor = os.open(directory, os.O_RDONLY | os.O_DIRECTORY)
        try:
            _permit(descriptor, user, group, mode)
        finally:
            os.close(descriptor)


def _permit(descriptor: int, user: str | None, group: str | None, mode: int) -> None:
    if user is not None or group is not None:
        os.fchown(descriptor, *_ids(user, group))
    os.fchmod(descriptor, mode)


def _ids(user: str | None, group: str | None) -> tuple[int, int]:
    """uid and gid. Without ``group``, gid is the user's primary group. -1 leaves the owner or the group unchanged.

    :raises InputError: the host has no such user or group.
    """
    try:
        entry = pwd.getpwnam(user) if user else None
        gid = grp.getgrnam(group).gr_gid if group else entry.pw_gid if entry else -1
    except KeyError as error:
        raise InputError(f"a user or group is missing on this host: {error.args[0]}", next_playbook="site") from error
    return entry.pw_uid if entry else -1, gid


def sync(directory: Path) -> None:
    """Wait until new, renamed and removed names in the directory are on disk."""
    descriptor = os.open(directory, os.O_RDONLY | os.O_DIRECTORY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


@contextlib.contextmanager
def refusing(path: Path, done: str) -> t.Iterator[None]:
    try:
        yield
    except OSError as error:
        raise RefusedError(
            f"{path} cannot be {done}: {error.strerror}",
            next_step=f"find the reason with ls -ld {path}, and move that file or directory away",
        ) from error

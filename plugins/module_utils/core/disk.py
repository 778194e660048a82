# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The disk on which a path is, or will be once its folders are made. A new disk has none of them."""

from __future__ import annotations

import shutil
from pathlib import Path


def free_bytes(path: Path) -> int:
    return shutil.disk_usage(_existing(path)).free


def device(path: Path) -> int:
    """A number that is the same for all paths on one file system."""
    return _existing(path).stat().st_dev


def _existing(path: Path) -> Path:
    return next(one for one in (path, *path.parents) if one.exists())

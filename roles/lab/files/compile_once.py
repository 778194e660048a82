# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the compiled code of Ansible's modules on a host of the lab. With lab_compile_once, root's Python loads this.

Ansible sends each module as a zip file, and Python compiles all of its sources again for each task.
"""

import contextlib
import marshal
import os
import zipimport
from importlib.util import source_hash
from types import CodeType

#: Only root can write here.
CACHE = os.path.join(os.path.dirname(__file__), "compiled")
compile_source = zipimport._compile_source


def compile_once(path: str, source: bytes) -> CodeType:
    # The zip file has another path in each task, so only the name within it counts.
    kept = os.path.join(CACHE, source_hash(os.fsencode(path.rpartition(".zip/")[2]) + source).hex())
    with contextlib.suppress(OSError, EOFError, ValueError), open(kept, "rb") as file:
        return marshal.loads(file.read())  # noqa: S302
    code = compile_source(path, source)
    with contextlib.suppress(OSError):
        os.makedirs(CACHE, mode=0o700, exist_ok=True)
        with open(f"{kept}.{os.getpid()}", "wb") as file:
            marshal.dump(code, file)
        os.replace(file.name, kept)
    return code


zipimport._compile_source = compile_once

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Count and hash the rows that psql copies to standard input. psql starts this program, see content_sql.

    \{"begin": "public.t"}                     the rows of this relation follow, as COPY writes them
    \{"end": {"public.t": {"bytes": 8192}}}    all rows have arrived; the output also gets "rows" and "hash"
    \{"wanted": ["public.t"]}                  any other object is passed on

No row begins with these two characters, because COPY writes a backslash as two. A relation without ``end`` was not
read.
"""

from __future__ import annotations

import hashlib
import json
import sys
import typing as t

BLOCK_BYTES = 2**20
SIGN = b"\n\\{"


class Rows:
    """The rows of one relation: their number and their hash."""

    def __init__(self) -> None:
        self.count = 0
        self.digest = hashlib.blake2b(digest_size=16)

    def take(self, text: bytes) -> None:
        self.count += text.count(b"\n")
        self.digest.update(text)


def main(source: t.BinaryIO, answer: t.TextIO) -> None:
    rows, text = Rows(), b"\n"
    while block := source.read(BLOCK_BYTES):
        text += block
        while (begin := text.find(SIGN)) >= 0 and (end := text.find(b"\n", begin + 1)) >= 0:
            rows.take(text[:begin])
            said = json.loads(text[begin + 2 : end])
            for name, facts in said.get("end", {}).items():
                hashed = rows.digest.hexdigest() if facts.pop("hashed") else None
                said = {"relations": {name: {"rows": rows.count, "hash": hashed, **facts}}}
            if "begin" not in said:
                answer.write(json.dumps(said) + "\n")
                answer.flush()
            rows, text = Rows(), text[end:]
        if begin < 0:
            # Keep the last two characters: they may begin a SIGN.
            rows.take(text[:-2])
            text = text[-2:]


if __name__ == "__main__":
    main(sys.stdin.buffer, sys.stdout)

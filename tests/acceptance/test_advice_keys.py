# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the advice of errors about the repositories' encryption key literally, until the new key is in use."""

from __future__ import annotations

from pathlib import Path

import renewal
from advice_faults import changed, person, stopped
from following import Fault, Record, Scene, follow, places, play, provoked, staged
from lab_hosts import Lab, eventually

ROTATE = "rotate_repository_key"
#: A stand-in for df: all hosts of the lab share the machine's disk, which must not become full.
DISK_FULL = changed(
    "repository", "echo -e '#!/bin/sh\\necho 4096' | install /dev/stdin /usr/local/bin/df", "rm /usr/local/bin/df"
)


def lose_wal(scene: Scene) -> None:
    """Let repository 1 lack a WAL segment since its last backup. The end of the test puts the segment back."""

    def ended() -> str:
        scene.sql("primary", "SELECT pg_logical_emit_message(false, 'resilience', 'one more segment')")
        return scene.lab.value(scene.primary, "SELECT pg_walfile_name(pg_switch_wal())")

    def archived(segment: str) -> str:
        return scene.said("repository", f"find /var/lib/pgbackrest -name '{segment}-*'")

    lost, later = ended(), ended()
    assert eventually(lambda: archived(lost) and archived(later), seconds=120)
    path = Path(archived(lost))
    # A new backup may expire this WAL. Then its folder is gone.
    scene.end.callback(scene.said, "repository", f"mv /root/{path.name} {path} || rm /root/{path.name}")
    scene.said("repository", f"mv {path} /root/{path.name}")


def archive_hidden(scene: Scene, condition: str) -> Fault:
    """The present repository 1 lacks its WAL as soon as the shell's condition is true."""
    path = scene.said("repository", "sed -n 's/^repo1-path=//p' /etc/pgbackrest.conf").split()[0]
    return person(
        "repository",
        f"until {condition}; do sleep 0.1; done; mkdir /var/lib/advice; mv {path}/archive/lab/*/0*/ /var/lib/advice",
        f"cp -a /var/lib/advice/* {path}/archive/lab/*/ && rm -r /var/lib/advice",
    )


def test_advice_leads_to_a_new_encryption_key(lab: Lab, tmp_path: Path, record_property: Record) -> None:
    with staged(lab, tmp_path) as scene, renewal.planned(lab) as key:
        with stopped("near")(scene):
            advised = provoked(scene, play(ROTATE, "rejoin"))
        advised += follow(scene, advised[-1].command)
        advised += provoked(scene, play("retire_repository_key", ROTATE, retire_generation=key.earlier))
        advised += provoked(scene, play(ROTATE, around=DISK_FULL))
        lose_wal(scene)
        found = provoked(scene, play("site", ROTATE))
        # The rotation asks for a full backup first, and then has to be run again.
        advised += found + follow(scene, found[-1].command)
        for moment in ("pgrep -f 'type=ful[l]'", f"grep -q 'Serves generation {key.generation}' /etc/pgbackrest.conf"):
            advised += provoked(scene, play(ROTATE, around=archive_hidden(scene, moment)))
        advised += follow(scene, advised[-1].command)
        assert renewal.serving(lab) == key.generation
        record_property("advice", places(advised))

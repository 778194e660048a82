#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module recovery_window_info; module_utils/repository/window_rules.py judges."""

from __future__ import annotations

DOCUMENTATION = r"""
module: recovery_window_info
short_description: Read which times can be restored, and check a target
version_added: 0.1.0
author: FraiseQL contributors (@fraiseql)
description:
  - Checks the names of all WAL segments in every repository. This finds gaps that C(pgbackrest info), C(verify) and
    C(check) do not see. At such a gap, PostgreSQL by itself would end a recovery without an error and without the later
    rows.
  - A recovery window reaches from the end of a backup to the first missing WAL segment, along a timeline and its
    ancestors.
  - If C(pg_waldump) is available, the module reads the time of the last archived commit from the WAL. PostgreSQL cannot
    recover to a later time.
  - If a repository cannot be read, the verdict is never V(passed).
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
options:
  stanza:
    description: Name of the stanza.
    type: str
    required: true
  target:
    description: Recovery target to check.
    type: dict
    suboptions:
      type:
        description: >-
          Type of the target. V(default) is the end of the archived WAL, V(immediate) the end of the newest backup.
        type: str
        choices: [default, immediate, time, lsn, name, xid]
        default: default
      value:
        description: The time, LSN, restore point or transaction ID. A time needs its offset from UTC.
        type: str
        default: ""
      exclusive:
        description: Whether recovery stops just before the target.
        type: bool
        default: false
      timeline:
        description:
          - Number of the timeline to follow.
          - By default, a time means the timeline that was current at that time, also if a restore has abandoned it
            since. If an LSN, a restore point or a transaction exists in several histories, the module fails.
        type: int
      current:
        description: Number of the timeline that the cluster writes. By default the one that was archived last.
        type: int
      set:
        description: >-
          Label of the only backup to use. Without it, the WAL is searched for a restore point or a transaction.
        type: str
      repo:
        description: Number of the only repository to use. The module does not read the others.
        type: int
  promotion:
    description: A promotion to check. The WAL must have no gap since the last backup before it.
    type: dict
    suboptions:
      timeline:
        description: Number of the timeline that the promotion began.
        type: int
        required: true
      repos:
        description: Numbers of the repositories to check.
        type: list
        elements: int
        required: true
  require:
    description: Whether the task fails if the target is outside the recovery window. The error names the window.
    type: bool
    default: false
  answer_within:
    description: >-
      Seconds within which each repository must answer. They are then asked separately, so that one that hangs does not
      delay the others.
    type: float
  segment:
    description: >-
      Name of the WAL segment that the primary has just completed. If O(target) needs it, the module waits until one
      repository has it.
    type: str
  segment_within:
    description: Seconds to wait at most for O(segment).
    type: float
    default: 180.0
  read_wal:
    description: Whether to read the last WAL segments to find the last archived commit.
    type: bool
    default: true
  bin_dir:
    description: Directory of C(pg_waldump). By default the one in this host's descriptor.
    type: path
  user:
    description: Operating system user that runs pgBackRest on this host.
    type: str
    default: postgres
  timeout:
    description: Seconds that each pgBackRest command may take.
    type: float
    default: 120.0
seealso:
  - module: fraiseql.resilience.pgbackrest_info
  - module: fraiseql.resilience.pgbackrest_restore
"""

EXAMPLES = r"""
- name: Require that the target can be restored
  fraiseql.resilience.recovery_window_info:
    stanza: orders
    target:
      type: time
      value: 2026-11-23 09:41:00+00
    require: true
  register: window

- name: Restore to the target from the repository that has it
  fraiseql.resilience.pgbackrest_restore:
    type: time
    target: 2026-11-23 09:41:00+00
    repo: "{{ window.target.repo }}"
    set: "{{ window.target.set | default(omit, true) }}"
    timeline: "{{ window.target.timeline }}"
"""

RETURN = r"""
verdict:
  description: >-
    V(passed) if every repository is complete, V(failed) if one has a gap or another fault, V(unknown) if one cannot be
    read.
  returned: success
  type: str
  sample: passed
checks:
  description: All checks, each with name, verdict and reason. Select by code and repo, because a name may change.
  returned: success
  type: list
  elements: dict
  sample: [{name: "repository 1: WAL has no gap", verdict: passed, reason: "", code: wal_gap, repo: 1}]
windows:
  description:
    - Each continuous range that can be restored, with its backups.
    - C(exact) says whether the end was read from the WAL. Otherwise C(to_time) is when the last segment was archived.
    - C(last_backup_time) is the end of the last backup. The time in a backup's name is in its host's time zone.
  returned: success
  type: list
  elements: dict
  sample:
    - repo: 1
      timeline: 1
      from_lsn: 0/9000158
      from_time: "2026-11-23 09:42:04+00"
      to_lsn: 0/13000000
      to_time: "2026-11-23 09:48:23.125000+00"
      exact: true
      first_missing: "000000010000000000000013"
      ends_in_gap: false
      backups: [20261123-094201F]
      last_backup_time: "2026-11-23 09:42:04+00"
gaps:
  description: Each gap in the WAL, with its first and last missing segment.
  returned: success
  type: list
  elements: dict
  sample: [{repo: 1, timeline: 1, first: "00000001000000000000000C", last: "00000001000000000000000C", segments: 1}]
timelines:
  description: >-
    For each repository, the timeline that was archived last (C(newest)), and the timelines that recovery along it does
    not read (C(aside)).
  returned: success
  type: list
  elements: dict
  sample:
    - {repo: 1, newest: 2, aside: [], last_segment: "000000020000000000000014", last_time: "2026-11-23 09:48:25+00"}
target:
  description: Whether O(target) can be restored, and how.
  returned: when O(target) was given
  type: dict
  contains:
    inside:
      description: Whether the target is inside the recovery window. None if only the recovery itself can tell.
      type: bool
    verdict:
      description: V(passed) if the target is inside, V(failed) if it is outside, else V(unknown).
      type: str
    reason:
      description: The reason for the verdict, with the recovery window.
      type: str
    repo:
      description: Number of the repository to restore from.
      type: int
    set:
      description: Label of the backup to restore.
      type: str
    timeline:
      description: Number of the timeline to follow.
      type: int
    last_record:
      description: For the type V(default), the LSN of the last archived record.
      type: str
    end_lsn:
      description: For the type V(default), the end of the archived WAL.
      type: str
promotion:
  description: One check for each repository of O(promotion), with name, verdict and reason.
  returned: when O(promotion) was given
  type: list
  elements: dict
unusable:
  description: The repositories that cannot be read or hold another cluster. A recovery must leave them out.
  returned: when O(target) was given
  type: list
  elements: dict
  sample: [{repo: 2, reason: repository 2 gave no answer within 15 s}]
"""


from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import asked_window


def main() -> None:
    command.set_common_umask()
    module = AnsibleModule(argument_spec=asked_window.argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**asked_window.act(module.params, command.run))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option that the modules adoption and adoption_info share."""

from __future__ import annotations


class ModuleDocFragment:
    """Describes a member that is to be adopted."""

    DOCUMENTATION = r"""
options:
  member:
    description: What the inventory says about PostgreSQL on this host. Leave it out on the repository host.
    type: dict
    suboptions:
      config_dir:
        description: Configuration directory in Debian's layout, such as C(/etc/postgresql/17/main).
        type: path
        required: true
      data_dir:
        description: Data directory.
        type: path
        required: true
      port:
        description: TCP port.
        type: int
        required: true
      stanza:
        description: Name of the pgBackRest stanza.
        type: str
        required: true
      roles:
        description: PostgreSQL roles that get a password from the inventory. The first one is the probe's.
        type: list
        elements: str
        required: true
      database:
        description: Database of the probe.
        type: str
        required: true
      slots:
        description: The collection's replication slots for all members and for pg_receivewal.
        type: list
        elements: str
        default: []
      settings:
        description: Names of the settings in C(postgresql_settings).
        type: list
        elements: str
        default: []
      archive_also:
        description: The operator's command that also gets each WAL segment.
        type: str
        default: ""
      patroni:
        description: >-
          The member's C(name) and C(address), the C(engine), and for Patroni its C(unit), its file C(config), and the
          C(port) of its REST API. C(tls) says whether this API uses TLS, and C(authority) is the certificate of its
          authority. C(members) are the names of all members.
        type: dict
        required: true
"""

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of the modules that try whether clients can write."""

from __future__ import annotations


class ModuleDocFragment:
    """Gateways and login."""

    DOCUMENTATION = r"""
options:
  gateways:
    description: The gateways to test. The default is the gateway that the observer uses.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Name of the gateway in the result.
        type: str
        required: true
      host:
        description: Name or address of the gateway.
        type: str
        required: true
      port:
        description: TCP port of the gateway.
        type: int
        required: true
      agent:
        description: URL of the gateway's health agent, which reports pools whose clients wait too long.
        type: str
        default: ""
  login:
    description: The PostgreSQL login. The default is the login of the observer's probe.
    type: dict
    suboptions:
      user:
        description: Name of the role.
        type: str
        required: true
      password:
        description: Password of the role.
        type: str
      database:
        description: A database that the role may connect to.
        type: str
        required: true
      sslmode:
        description: libpq's C(sslmode) for the connection to the gateway.
        type: str
        default: require
  roles:
    description: PostgreSQL roles that applications use.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds to wait for a commit. A commit that takes longer has failed.
    type: float
    default: 10
  descriptor:
    description: File that describes the cluster. Role P(fraiseql.resilience.observer#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/observer.json
"""

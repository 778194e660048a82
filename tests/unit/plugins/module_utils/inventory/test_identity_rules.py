# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from described import described


def test_with_issued_certificates_monitoring_has_another_key_and_logs_in_only_on_observers() -> None:
    hosts = described(resilience_tls_ca_key="key")["hosts"]
    own, monitoring = hosts["a1"]["tls"], hosts["a1"]["monitoring_tls"]
    assert [name for name in ("key", "group", "common_name") if own[name] == monitoring[name]] == []
    assert f"DNS:{own['shared_name']}" not in monitoring["alternative_names"]
    assert [name for name, host in hosts.items() if host["monitoring_tls"]["is_client"]] == ["obs"]


def test_a_host_with_its_own_certificate_has_one_key() -> None:
    host = described({"a1": {"resilience_tls_cert": "/a1.crt"}}, resilience_tls_ca_key="key")["hosts"]["a1"]
    assert not host["issued"] and host["monitoring_tls"] == host["tls"]


def test_only_gateways_are_certified_for_the_virtual_address() -> None:
    hosts = described(gateways=["obs", "a2"], gateway_virtual_address="192.0.2.9")["hosts"]
    assert {name for name, host in hosts.items() if "IP:192.0.2.9" in host["tls"]["alternative_names"]} == {"obs", "a2"}

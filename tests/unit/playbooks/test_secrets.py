# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Examples of docs/how-to/setup.md work with real vaults. Secrets stay out of the output; missing ones are named."""

from __future__ import annotations

import getpass
import json
import os
import re
import subprocess
import sys
import time
import typing as t
import urllib.request
from pathlib import Path

import pytest
import yaml
from local_play import played
from local_port import reserved

TOP = Path(__file__).resolve().parents[3]
PAGE = (TOP / "docs/how-to/setup.md").read_text(encoding="utf-8")
PROGRAMS = Path(sys.executable).parent
SECRETS = {
    name: f"the-{name.replace(' ', '-')}-4711"
    for name in ("replication password", "monitor password", "probe password", "cipher passphrase")
}


def example(kind: str, holds: str) -> str:
    """Return the example of the page that holds these words, with a value for each secret."""
    blocks = re.findall(rf"^```{kind}\n(.*?)^```", PAGE, flags=re.MULTILINE | re.DOTALL)
    (found,) = (block for block in blocks if holds in block)
    for name, value in SECRETS.items():
        found = found.replace(f"<{name}>", value)
    return str(found)


def written(folder: Path) -> list[dict[str, t.Any]]:
    """Return the tasks of the roles that write passwords on a host, for files in this folder."""
    tasks = []
    for role, name in (("replication", "passfile"), ("gateway", "configure")):
        text = (TOP / f"roles/{role}/tasks/{name}.yml").read_text(encoding="utf-8")
        text = text.replace("/etc/fraiseql-resilience/", f"{folder}/")
        text = text.replace(": postgres\n", f": {getpass.getuser()}\n")
        tasks += [task for task in yaml.safe_load(text) if "pgpass" in str(task.get("fraiseql.resilience.files"))][:1]
    return tasks


def run(folder: Path, secrets: str, *options: str, **environment: str) -> subprocess.CompletedProcess[str]:
    """Run the first checks of the playbook site on a member, and write its passwords into the folder."""
    site = yaml.safe_load((TOP / "playbooks/site.yml").read_text(encoding="utf-8"))[0]
    play = {
        **{key: site[key] for key in ("name", "any_errors_fatal", "pre_tasks", "roles")},
        "tasks": written(folder),
    }
    return play_on_member(folder, play, secrets, *options, **environment)


def play_on_member(
    folder: Path, play: dict[str, t.Any], secrets: str, *options: str, **environment: str
) -> subprocess.CompletedProcess[str]:
    (folder / "group_vars/orders").mkdir(parents=True, exist_ok=True)
    (folder / "group_vars/orders/secrets.yml").write_text(secrets)
    play = {"hosts": "pg-a1", "gather_facts": False, **play}
    (folder / "play.yml").write_text(yaml.safe_dump([play]))
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    orders: dict[str, t.Any] = {
        "hosts": {"pg-a1": {"resilience_region": "a"}},
        "vars": {**local, "resilience_cluster": "orders"},
    }
    groups = {"orders": orders, **{name: {"hosts": {"pg-a1": {}}} for name in ("members", "gateways", "observers")}}
    groups["repositories"] = {"hosts": {"repo": {}}}
    orders["hosts"]["repo"] = {"resilience_region": "a"}
    (folder / "inventory.yml").write_text(yaml.safe_dump({"all": {"children": groups}}))
    return played(folder, "play.yml", *options, **environment)


def check(folder: Path, ended: subprocess.CompletedProcess[str]) -> None:
    output = ended.stdout + ended.stderr
    assert ended.returncode == 0, output
    assert f":{SECRETS['replication password']}\n" in (folder / "replication.pgpass").read_text()
    assert f":{SECRETS['monitor password']}\n" in (folder / "gateway.pgpass").read_text()
    assert [value for value in SECRETS.values() if value in output] == []


def test_secrets_come_from_ansible_vault(tmp_path: Path) -> None:
    (tmp_path / "password").write_text("opens the vault")
    secrets = tmp_path / "group_vars/orders/secrets.yml"
    secrets.parent.mkdir(parents=True)
    secrets.write_text(example("yaml", "<replication password>"))
    opened = ["--vault-password-file", str(tmp_path / "password")]
    encrypt = example("console", "ansible-vault encrypt").split()
    subprocess.run([PROGRAMS / encrypt[0], *encrypt[1:], *opened], cwd=tmp_path, check=True)
    assert secrets.read_text().startswith("$ANSIBLE_VAULT")
    check(tmp_path, run(tmp_path, secrets.read_text(), *opened, "--diff", "-vvv"))


def test_the_end_of_a_failover_needs_no_secrets(tmp_path: Path) -> None:
    """After a disaster, their vault may not answer."""
    seconds = "{{ lookup('fraiseql.resilience.layout').objectives.rto_seconds }} s"
    read = {"ansible.builtin.debug": {"msg": seconds}}
    lost = {"VAULT_ADDR": "http://127.0.0.1:1", "VAULT_TOKEN": "none", "ANSIBLE_HASHI_VAULT_RETRIES": "0"}
    ended = play_on_member(tmp_path, {"tasks": [read]}, example("yaml", "vault_kv2_get"), **lost)
    assert ended.returncode == 0 and "3600 s" in ended.stdout, ended.stdout


@pytest.fixture
def openbao(tmp_path: Path) -> t.Iterator[dict[str, str]]:
    """Start OpenBao, and return the variables with which programs find it."""
    with reserved() as port:
        found = {"VAULT_ADDR": f"http://127.0.0.1:{port}", "VAULT_TOKEN": "a-token-of-this-test"}
        argv = [PROGRAMS / "bao", "server", "-dev", "-dev-no-store-token", f"-dev-root-token-id={found['VAULT_TOKEN']}"]
        with (tmp_path / "openbao.log").open("w") as log:
            server = subprocess.Popen([*argv, f"-dev-listen-address=127.0.0.1:{port}"], stdout=log, stderr=log)
        try:
            while not answers(f"{found['VAULT_ADDR']}/v1/sys/health"):
                assert server.poll() is None, (tmp_path / "openbao.log").read_text()
                time.sleep(0.05)
            yield found
        finally:
            server.terminate()
            server.wait()


def answers(url: str) -> bool:
    try:
        with urllib.request.urlopen(url, timeout=5) as answer:
            return bool(answer.status == 200)
    except OSError:
        return False


def store(folder: Path, openbao: dict[str, str], secrets: dict[str, str]) -> None:
    (folder / "secrets.json").write_text(json.dumps(secrets))
    command = example("console", "bao kv put").split()
    subprocess.run([PROGRAMS / command[0], *command[1:]], cwd=folder, env={**os.environ, **openbao}, check=True)


@pytest.mark.slow
def test_secrets_come_from_openbao_and_a_missing_one_is_named(tmp_path: Path, openbao: dict[str, str]) -> None:
    variables = example("yaml", "vault_kv2_get")
    secrets = json.loads(example("json", "replication_password"))
    store(tmp_path, openbao, secrets)
    check(tmp_path, run(tmp_path, variables, "--diff", "-vvv", **openbao))
    (tmp_path / "replication.pgpass").unlink()

    store(tmp_path, openbao, {**secrets, "probe_password": "", "monitor_password": ""})
    refused(tmp_path, "resilience_monitor_password, resilience_probe_password (empty or not set)", variables, openbao)
    del secrets["probe_password"]
    store(tmp_path, openbao, secrets)
    refused(tmp_path, "resilience_probe_password (object of type 'dict' has no attribute", variables, openbao)
    refused(tmp_path, "Invalid or missing path", variables.replace("'orders'", "'order'"), openbao)
    refused(tmp_path, "Permission Denied", variables, {**openbao, "VAULT_TOKEN": "old"})


def refused(folder: Path, reason: str, variables: str, openbao: dict[str, str]) -> None:
    said = run(folder, variables, **openbao).stdout
    assert "pg-a1 needs secrets that have no value: " in said, said
    assert reason in said, said
    assert "store each secret in Ansible Vault or OpenBao" in said and "changed=0" in said
    assert not (folder / "replication.pgpass").exists()

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Objects that the second run of the playbook awx changes, against a real AWX.

    RESILIENCE_AWX=awx.yml make bench ONLY=awx_objects

The file has the variables of docs/how-to/awx.md, and resilience_cluster. Every object is read back from the API, and
must equal the data file.
"""

from __future__ import annotations

import json
import os
import re
import ssl
import subprocess
import tempfile
import typing as t
import urllib.parse
import urllib.request
from pathlib import Path

import yaml
from rounds import TOP

#: Fewer objects that were read back would prove little.
LEAST = 40
#: Seconds for an answer of the API.
TIMEOUT = 60
PROGRAM = TOP / ".venv" / "bin" / "ansible-playbook"
CHANGED = re.compile(r"^changed: \[localhost\]", re.MULTILINE)
#: Fields whose value in AWX is another object with a name.
NAMED = ("organization", "project", "inventory", "execution_environment", "unified_job_template", "credential_type")
#: AWX does not return secrets, and a credential's update is only an instruction to the module.
UNREAD = ("inputs", "update_secrets", "simplified_workflow_nodes", "approval_node")
ENDPOINTS = {
    "controller_execution_environments": "execution_environments",
    "controller_credential_types": "credential_types",
    "controller_credentials": "credentials",
    "controller_templates": "job_templates",
    "controller_workflows": "workflow_job_templates",
    "controller_schedules": "schedules",
}

Plain = dict[str, t.Any]


def changed(_bench: t.Any = None) -> dict[str, float]:
    path = os.environ.get("RESILIENCE_AWX")
    if not path:
        print("awx_objects: left out, because RESILIENCE_AWX names no file with the variables of an AWX")
        return {}
    settings = Path(path).resolve()
    play("fraiseql.resilience.awx", settings)
    second = play("fraiseql.resilience.awx", settings)
    read, wrong = compared(wanted(settings), Api(yaml.safe_load(settings.read_text(encoding="utf-8"))))
    if wrong or read < LEAST:
        raise AssertionError(f"{read} objects were read back, and these differ from the data file: {wrong}")
    return {"awx_objects_idempotent": len(CHANGED.findall(second)), "awx_objects": read}


def play(name: str, settings: Path) -> str:
    command = [str(PROGRAM), "-i", "localhost,", name, "-e", f"@{settings}"]
    ended = subprocess.run(command, cwd=TOP, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    if ended.returncode:
        raise AssertionError(ended.stdout[-4000:])
    return ended.stdout


def wanted(settings: Path) -> Plain:
    """The data file, with the values of its variables."""
    objects = TOP / "awx" / "controller" / "objects.yml"
    with tempfile.TemporaryDirectory(prefix="awx-") as folder:
        content = "{{ {" + ", ".join(f"'{name}': {name}" for name in ENDPOINTS) + "} | to_json }}"
        copy = {"ansible.builtin.copy": {"content": content, "dest": f"{folder}/objects.json", "mode": "0600"}}
        own = {"hosts": "localhost", "connection": "local", "gather_facts": False, "vars_files": [str(objects)]}
        python = {"ansible_python_interpreter": "{{ ansible_playbook_python }}"}
        Path(folder, "own.yml").write_text(yaml.safe_dump([{**own, "vars": python, "tasks": [copy]}]), encoding="utf-8")
        play(f"{folder}/own.yml", settings)
        found: Plain = json.loads(Path(folder, "objects.json").read_text(encoding="utf-8"))
        return found


class Api:
    """Reads from AWX's API."""

    def __init__(self, settings: Plain) -> None:
        self.url, self.token = str(settings["aap_hostname"]), str(settings["aap_token"])
        self.tls = ssl.create_default_context() if settings.get("aap_validate_certs", True) else None

    def get(self, path: str) -> Plain:
        address = f"{self.url}/api/v2/{path}" if not path.startswith("/") else self.url + path
        request = urllib.request.Request(address, headers={"Authorization": f"Bearer {self.token}"})
        context = self.tls or ssl._create_unverified_context()
        with urllib.request.urlopen(request, context=context, timeout=TIMEOUT) as answer:
            found: Plain = json.load(answer)
            return found

    def named(self, endpoint: str, **query: t.Any) -> Plain:
        found = self.get(f"{endpoint}/?{urllib.parse.urlencode(query)}")["results"]
        if len(found) != 1:
            raise AssertionError(f"AWX has {len(found)} objects instead of one in {endpoint} with {query}")
        return t.cast("Plain", found[0])


def compared(objects: Plain, api: Api) -> tuple[int, list[str]]:
    """The number of objects that were read, and each difference. A survey and a workflow's step are objects, too."""
    read, wrong = 0, []
    for kind, endpoint in ENDPOINTS.items():
        for one in objects[kind]:
            found = api.named(endpoint, name=one["name"])
            read += 1 + ("survey_spec" in one)
            wrong += differences(one["name"], one, found, api)
            for node in one.get("simplified_workflow_nodes", []):
                there = api.named(
                    "workflow_job_template_nodes", workflow_job_template=found["id"], identifier=node["identifier"]
                )
                read += 1
                wrong += differences(f"{one['name']}, {node['identifier']}", node, there, api)
                approval = node.get("approval_node", {})
                made = api.get(there["related"]["unified_job_template"]) if approval else {}
                wrong += [f"{one['name']}: {field}" for field, value in approval.items() if made[field] != value]
    return read, wrong


def differences(name: str, given: Plain, found: Plain, api: Api) -> list[str]:
    return [
        f"{name}: {field} is {there!r}, not {value!r}"
        for field, value in given.items()
        if field not in UNREAD
        and (field != OF_TEMPLATE or field in found["summary_fields"])
        and (there := value_of(field, found, api)) != (sorted(value) if field in LISTS else value)
    ]


LISTS = ("credentials", "success_nodes")
#: A schedule has no organization of its own: the module uses it to find the template.
OF_TEMPLATE = "organization"


def value_of(field: str, found: Plain, api: Api) -> t.Any:
    """The value of a field as the data file writes it."""
    if field in NAMED:
        return found["summary_fields"][field]["name"]
    if field == "credentials":
        return sorted(one["name"] for one in found["summary_fields"]["credentials"])
    if field == "success_nodes":
        return sorted(api.get(f"workflow_job_template_nodes/{one}/")["identifier"] for one in found["success_nodes"])
    if field == "injectors":
        return json.loads(json.dumps(found[field]).replace("{{", "{  {"))
    if field == "survey_spec":
        return api.get(found["related"]["survey_spec"])
    return json.loads(found[field]) if field == "extra_vars" else found[field]

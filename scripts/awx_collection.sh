#!/usr/bin/env bash
# Install the collection awx.awx for the linter and the tests of the playbook awx: scripts/awx_collection.sh <python>
# It comes from the last release of the PyPI package ansible that has it, so the tests need no access to Galaxy.
set -euo pipefail
python=$1
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

"$python" -m pip download --quiet --disable-pip-version-check --no-deps --dest "$folder" ansible==13.8.0
"$python" - "$folder"/*.whl <<'PYTHON'
import sys, sysconfig, zipfile

with zipfile.ZipFile(sys.argv[1]) as wheel:
    wanted = [name for name in wheel.namelist() if name.startswith("ansible_collections/awx/")]
    wheel.extractall(sysconfig.get_path("purelib"), wanted)
PYTHON

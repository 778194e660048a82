---
# The quick start for one host, on a real Ubuntu. The lab has neither its packages nor those of postgresql.org.
name: ubuntu
on:  # yamllint disable-line rule:truthy
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read

jobs:
  one-host:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        packages:
          - {postgresql_org: false, version: 16}
          - {postgresql_org: true, version: 18}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with:
          python-version-file: .python-version
      - name: Remove the runner's own PostgreSQL
        run: |
          sudo apt-get purge --yes 'postgresql*'
          sudo rm -rf /etc/postgresql /var/lib/postgresql /etc/apt/sources.list.d/pgdg.*
      - name: Install the collection
        run: |
          python3 -m venv "$RUNNER_TEMP/venv"
          "$RUNNER_TEMP/venv/bin/pip" install -r requirements.txt
          "$RUNNER_TEMP/venv/bin/ansible-galaxy" collection install .
          echo "$RUNNER_TEMP/venv/bin" >>"$GITHUB_PATH"
      - name: Follow the quick start, with a directory in place of the bucket
        working-directory: ${{ runner.temp }}
        run: |
          sudo useradd --system --user-group --home-dir /var/lib/postgresql postgres || id postgres
          sudo install --directory --owner postgres /srv/backups
          sudo apt-get update && sudo DEBIAN_FRONTEND=noninteractive apt-get install --yes postfix
          cat >own.yml <<EOF
          ansible_connection: local
          resilience_cluster: orders
          resilience_postgresql_org_packages: ${{ matrix.packages.postgresql_org }}
          resilience_postgresql_version: ${{ matrix.packages.version }}
          pgbackrest_repositories: [{type: posix, path: /srv/backups}]
          monitoring_receivers: [{kind: mail, to: runner@localhost}]
          EOF
          ansible-playbook -i db1, fraiseql.resilience.init -e @own.yml
          for playbook in site verify status; do
            ansible-playbook -i orders/inventory.yml "fraiseql.resilience.$playbook" -e @own.yml
          done

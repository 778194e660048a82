namespace: fraiseql
name: resilience
version: 1.0.0
readme: README.md
authors:
  - FraiseQL contributors
description: Sets up, operates and proves the recovery of a PostgreSQL-backed service, with measured and signed drills.
license:
  - GPL-3.0-or-later
tags:
  - database
  - postgresql
  - backup
  - recovery
  - failover
  - disaster_recovery
  - monitoring
  - infrastructure
# What each one is for: docs/dependencies.md. A test holds this list against what is really called.
dependencies:
  community.crypto: ">=2.21.0"
# A user needs meta/, plugins/, roles/, playbooks/ and the pages of docs/; the rest is for those who change the collection.
# .ansible-lint stays, because Galaxy's linter needs its variables.
build_ignore:
  - after.json
  - before.json
  - .ansible
  - .ci
  - .gitattributes
  - .github
  - .gitignore
  - .hypothesis
  - .lab
  - .mypy_cache
  - .node-version
  - .pytest_cache
  - .python-version
  - .ruff_cache
  - .venv
  - .yamllint
  - "*.tar.gz"
  - LICENSES
  - Makefile
  - REUSE.toml
  - ansible.cfg
  - build
  - evidence
  - extensions/molecule
  - make
  - pyproject.toml
  - records
  - reports
  - requirements-dev.txt
  - requirements.txt
  - scripts
  - tests
